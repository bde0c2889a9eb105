import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import type { Overrides } from "../../result/override-path.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { Trials } from "../search/trials.ts";
import { notPassedIn, printedCheck } from "./printed-check.ts";
import { faultlessOverrides, type SearchContext } from "./trying.ts";

export const hasWorkRange = (scenario: Scenario | undefined): boolean =>
  Object.values(scenario?.services ?? {}).some(({ workRange }) => workRange !== undefined);

/** The search at the end of `workRange` that needs the most CPU time, because a check passes only if that end does. */
export function atMostWork(context: SearchContext): SearchContext {
  const { setup, options } = context.trials;
  if (!hasWorkRange(architectureOf(context.trials.scenarioAt([])))) return context;
  const read = (overrides: Overrides) => {
    const scenario = setup.read(overrides);
    const architecture = architectureOf(scenario);
    return (architecture && workRangeOf(architecture)?.ends[1]) ?? scenario;
  };
  return { ...context, trials: new Trials({ ...setup, read }, options), trialsAsWritten: context.trials };
}

const MOST_WORK_NOTE =
  "the search uses the end of workRange that needs the most CPU time, so `hongbao run` shows other values";

/**
 * Completes the result of a search `atMostWork`. As in a check, a verdict counts only if it is the same in the whole `workRange`. Otherwise
 * the result is marked as undecided.
 *
 * @param context the search with the times as written
 * @param values the overrides of the proven value; without one, of each value that may be the best
 */
export async function inWholeWorkRange<Found extends CapacityResult | MixResult>(
  result: Found,
  context: SearchContext,
  values: readonly Overrides[],
): Promise<Found> {
  const { trials } = context;
  const isWithoutFaults = "system" in result && result.system?.withoutFaults !== undefined;
  const faultless = isWithoutFaults ? faultlessOverrides(trials.scenarioAt([]), trials.setup.window) : [];
  let { notes } = result;
  for (const overrides of values) {
    const all = [...faultless, ...overrides];
    const scenario = architectureOf(trials.scenarioAt(all));
    const workRange = scenario && workRangeOf(scenario);
    if (scenario === undefined || workRange === undefined) continue;
    notes = [MOST_WORK_NOTE, ...result.notes];
    if (!(await isVerdictConfirmed(result, context, all)))
      return { ...result, notes, proven: null, workRangeDoubt: workRange.why };
  }
  return { ...result, notes };
}

/** A pass with the most CPU time in all is not enough: a single request type can be slowest at the other end of the range. */
async function isVerdictConfirmed(
  { status, proven, excluded }: CapacityResult | MixResult,
  { trials }: SearchContext,
  overrides: Overrides,
): Promise<boolean> {
  if (status !== "none holds" && proven === null) return true;
  if (status === "none holds" && excluded?.some(({ cause }) => cause === "gate")) return true;
  const { ofRuns } = notPassedIn(
    await printedCheck(trials, overrides, "budgets"),
    trials.scenarioAt(overrides),
  );
  return status === "none holds" ? ofRuns.some(({ verdict }) => verdict === "fail") : ofRuns.length === 0;
}
