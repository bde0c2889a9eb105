import type { Redesign } from "../../../result/capacity/order.ts";
import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import { changeRecord } from "../../ask/change.ts";
import { findRepair } from "../../ask/failures/find-repair.ts";
import { windowOf } from "../../ask/trials/base-run.ts";
import { RunFailed, Trials } from "../../ask/trials/trials.ts";
import { type Case, type CaseSimulator, FAILURE, PLANNED, TooCoarse } from "./cases.ts";
import type { Purchase } from "./purchases.ts";
import { isFound, type Recommendation } from "./recommend.ts";

/** After this many runs, the search tries no further change. */
const RUNS_MAX = 24;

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
  const { trials } = simulator;
  const scenario = simulator.read(sizes);
  const repair = await findRepair(
    // Trials of its own keep the limit of this search from marking the plan's as limited.
    new Trials({ ...trials.setup, window: windowOf(scenario, trials.setup.window) }, trials.options).on(
      sizes,
    ),
    simulator.failuresWith(sizes).map(({ failure }) => failure),
    { seed: trials.setup.seeds[0] ?? scenario.run.seed, runsMax: RUNS_MAX },
  );
  if (repair === undefined) return undefined;
  const sets = [...mergeOverrides(sizes, repair.change.overrides)];
  // A change may move the times that the case with more work names.
  if (!simulator.isValid(mergeOverrides(sets, more.overrides))) return undefined;
  const cellIn = async (column: Case) => (await simulator.outcome(sets, column, "clear")).caseResult;
  const failure = await cellIn(FAILURE);
  if (failure.verdict !== "met") return undefined;
  const planned = await simulator.outcome(sets, PLANNED, "clear");
  if (!planned.isEnough) return undefined;
  const { changes, conditions = [] } = changeRecord(repair.change);
  return { sets, changes, conditions, cells: [planned.caseResult, await cellIn(more), failure] };
}
