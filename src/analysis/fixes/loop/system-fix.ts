import type { Change } from "../../changes/change.ts";
import { SEEDS } from "../../search/base-run.ts";
import type { Trials } from "../../search/trials.ts";
import { changesDisturbance } from "../quiet-day.ts";
import { changeOf } from "./design.ts";
import { findDesign, type LoopTerms } from "./loop.ts";

/**
 * Searches for changes of the system that help, although they may leave budgets missed. It changes no fault, action, switch or traffic.
 * Undefined if it finds none; `trials.end` then says whether a limit has ended the search.
 *
 * @throws Stopped, RunFailed
 */
export async function systemFix(
  trials: Trials,
  { seeds = SEEDS, allows = () => true, ...terms }: Pick<LoopTerms, "runsMax"> & Partial<LoopTerms>,
): Promise<readonly Change[] | undefined> {
  const design = await findDesign(trials, {
    ...terms,
    seeds,
    allows: (change, made) => !changesDisturbance(change.overrides) && allows(change, made),
  });
  if (design === undefined) return undefined;
  const { overrides } = changeOf(design.changes);
  // A design is dropped if the limits do not allow its runs with all seeds.
  const outcome = await trials.runIfAffordable({ overrides, k: trials.setup.window.k, seeds });
  return outcome && design.changes;
}
