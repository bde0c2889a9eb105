import type { CaseResult, Redesign } from "../../../result/capacity/order.ts";
import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import { type Change, changeRecord, stacked } from "../../ask/change.ts";
import { findRepair } from "../../ask/failures/find-repair.ts";
import { windowOf } from "../../ask/trials/base-run.ts";
import { RunFailed, Trials } from "../../ask/trials/trials.ts";
import { type Case, type CaseSimulator, FAILURE, PLANNED, TooCoarse } from "./cases.ts";
import type { Purchase } from "./purchases.ts";
import { isFound, type Recommendation } from "./recommend.ts";

/** After this many runs, the search tries no further change. */
const RUNS_MAX = 24;
/** Maximum number of failures that get a search. The change against the worst failure usually helps against the others. */
const SEARCHES_MAX = 2;

/** A change of design on top of the recommendation, if none of the tried purchases survives a lost campus. */
export async function redesignOf(
  { purchases: { simulator, layouts }, chosen, more }: Recommendation,
  tried: readonly Purchase[],
): Promise<Redesign | undefined> {
  const isCampusFatal = tried.some(
    (one) => !isFound(one) && one.outcome.caseResult.failure?.id.startsWith("campus/"),
  );
  if (chosen === undefined || !isCampusFatal) return undefined;
  try {
    return await survivingChange(simulator, layouts.overridesOf(chosen.layout), more);
  } catch (error) {
    // The plan is complete without a change that cannot be simulated.
    if (error instanceof TooCoarse || error instanceof RunFailed) return undefined;
    throw error;
  }
}

async function survivingChange(
  simulator: CaseSimulator,
  sizes: Overrides,
  more: Case,
): Promise<Redesign | undefined> {
  const made: Change[] = [];
  let sets = [...sizes];
  const cellIn = async (column: Case) => (await simulator.outcome(sets, column, "clear")).caseResult;
  let failure = await cellIn(FAILURE);
  while (failure.verdict !== "met") {
    const change = made.length < SEARCHES_MAX ? await changeAgainst(simulator, sets, failure) : undefined;
    if (change === undefined) return undefined;
    made.push(change);
    sets = mergeOverrides(sets, change.overrides);
    failure = await cellIn(FAILURE);
  }
  // A change may move the times that the case with more work names.
  if (made.length === 0 || !simulator.trials.isValid(mergeOverrides(sets, more.overrides))) return undefined;
  const planned = await simulator.outcome(sets, PLANNED, "clear");
  if (!planned.isEnough) return undefined;
  const { changes, conditions = [] } = changeRecord(stacked(made));
  return { sets, changes, conditions, cells: [planned.caseResult, await cellIn(more), failure] };
}

async function changeAgainst(
  simulator: CaseSimulator,
  sets: Overrides,
  cell: CaseResult,
): Promise<Change | undefined> {
  const { setup, options } = simulator.trials.on(sets);
  const scenario = simulator.read(sets);
  const repair = await findRepair(
    // Separate trials keep the limit of this search from marking the whole plan as limited.
    new Trials({ ...setup, window: windowOf(scenario, setup.window) }, options),
    simulator.failuresWith(sets).flatMap(({ id, failure }) => (id === cell.failure?.id ? failure : [])),
    { seed: setup.seeds[0] ?? scenario.run.seed, seeds: 1, runsMax: RUNS_MAX },
  );
  return repair?.change;
}
