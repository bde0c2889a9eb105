import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { MixResult } from "../../result/capacity/mix-result.ts";
import type { Overrides } from "../../result/override-path.ts";
import { overloadsOf } from "../../run/settling/overload.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import { Trials } from "../search/trials.ts";
import { caseJudgement } from "./order/verdict.ts";
import { faultlessOverrides, type SearchContext } from "./trying.ts";

export const hasWorkRange = (scenario: Scenario | undefined): boolean =>
  Object.values(scenario?.services ?? {}).some(({ workRange }) => workRange !== undefined);

/** The search at the end of `workRange` that needs the most CPU time, because a check passes only if that end does. */
export function atMostWork(searching: SearchContext): SearchContext {
  const { setup, options } = searching.trials;
  if (!hasWorkRange(architectureOf(searching.trials.scenarioAt([])))) return searching;
  const read = (overrides: Overrides) => {
    const scenario = setup.read(overrides);
    const architecture = architectureOf(scenario);
    return (architecture && workRangeOf(architecture)?.ends[1]) ?? scenario;
  };
  return { ...searching, trials: new Trials({ ...setup, read }, options) };
}

const MOST_WORK =
  "the search uses the end of workRange that needs the most CPU time, so `hongbao run` shows other values";

/**
 * Completes the result of a search `atMostWork`. As in a check, a pass or a miss must hold in the whole range. A pass may not, because a
 * single request type can be slowest at the other end.
 *
 * @param searching the search with the times as written
 * @param values the overrides of the proven value; without one, of each value that may be the best
 */
export async function inWholeWorkRange<Found extends CapacityResult | MixResult>(
  found: Found,
  { trials }: SearchContext,
  values: readonly Overrides[],
): Promise<Found> {
  const { window, seeds } = trials.setup;
  const stateOf = async (scenario: Scenario) => {
    const task = { scenario, seed: seeds[0] ?? scenario.run.seed, ...window };
    return (await caseJudgement(trials, task, overloadsOf(scenario).length > 0, "check")).state;
  };
  const misses = async (scenario: Scenario) => ["missed", "overloaded"].includes(await stateOf(scenario));
  const faultless =
    "system" in found && found.system?.withoutFaults ? faultlessOverrides(trials.scenarioAt([]), window) : [];
  let { notes } = found;
  for (const overrides of values) {
    const scenario = architectureOf(trials.scenarioAt([...faultless, ...overrides]));
    const range = scenario && workRangeOf(scenario);
    if (scenario === undefined || range === undefined) continue;
    notes = [MOST_WORK, ...found.notes];
    const isSame =
      found.status === "none holds"
        ? (await misses(scenario)) && (await misses(range.ends[0]))
        : found.proven === null || (await stateOf(scenario)) === "met";
    if (!isSame) return { ...found, notes, proven: null, workRangeDoubt: range.why };
  }
  return { ...found, notes };
}
