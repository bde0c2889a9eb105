import type { Overrides } from "../../result/override-path.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import { Trials } from "../ask/trials/trials.ts";
import { caseJudgement } from "./order/verdict.ts";
import type { SearchContext } from "./trying.ts";

/** The search at the end of `workRange` that needs the most CPU time, because a check passes only if that end does. */
export function atMostWork(searching: SearchContext): SearchContext {
  const { setup, options } = searching.trials;
  const own = architectureOf(searching.trials.scenarioAt([]));
  if (Object.values(own?.services ?? {}).every(({ workRange }) => workRange === undefined)) return searching;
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
 * Completes the result of a search `atMostWork`. Its proof stays only if the whole range passes: a single request type may be slowest at the other end.
 *
 * @param searching the search with the times as written
 * @param answer the overrides of the value that the result names
 */
export async function inWholeWorkRange<Found extends { proven: object | null; notes: string[] }>(
  found: Found,
  { trials }: SearchContext,
  answer: Overrides,
): Promise<Found> {
  const scenario = architectureOf(trials.scenarioAt(answer));
  const range = scenario && workRangeOf(scenario);
  if (scenario === undefined || range === undefined) return found;
  const notes = [MOST_WORK, ...found.notes];
  if (found.proven === null) return { ...found, notes };
  const { window, seeds } = trials.setup;
  const task = { scenario, seed: seeds[0] ?? scenario.run.seed, ...window };
  const { state } = await caseJudgement(trials, task, false, "check");
  return state === "met" ? { ...found, notes } : { ...found, proven: null, notes: [range.why, ...notes] };
}
