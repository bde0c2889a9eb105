import type { Overrides } from "../../../../result/override-path.ts";
import type { Window } from "../../../execute/task.ts";
import type { Change } from "../../change.ts";
import { SEEDS } from "../../trials/base-run.ts";
import type { TrialOutcome } from "../../trials/outcome.ts";
import type { Trials } from "../../trials/trials.ts";
import { changesTrouble } from "../quiet-day.ts";
import { changeOf } from "./design.ts";
import { findDesign, type LoopTerms } from "./loop.ts";

/** A variant of the scenario, such as a failure with its budgets. Without overrides, it is the file itself. */
export interface Situation {
  readonly overrides: Overrides;
  /** The scale and period; default those of the trials. */
  readonly window?: Window;
}

export const trialsIn = (trials: Trials, { overrides, window }: Situation): Trials =>
  trials.on(overrides).in({ ...trials.setup.window, ...window });

export interface SharedFix {
  /** All changes as one, with their conditions and price. */
  readonly change: Change;
  readonly changes: readonly Change[];
  /** The runs of each situation with the changes, with all seeds. A fix may leave budgets missed. */
  readonly outcomes: readonly TrialOutcome[];
}

/**
 * Searches for changes of the system that help in these situations, and do harm in none. It changes no fault, action, switch or traffic.
 * Undefined if it finds none; `trials.end` then says whether a limit has ended the search.
 *
 * @throws Stopped, RunFailed
 */
export async function sharedFix(
  trials: Trials,
  situations: readonly Situation[],
  { seeds = SEEDS, allows = () => true, ...terms }: Pick<LoopTerms, "runsMax"> & Partial<LoopTerms>,
): Promise<SharedFix | undefined> {
  const all = situations.map((situation) => trialsIn(trials, situation));
  const design = await findDesign(all, {
    ...terms,
    seeds,
    allows: (change, made) => !changesTrouble(change.overrides) && allows(change, made),
  });
  if (design === undefined) return undefined;
  const change = changeOf(design.changes);
  const outcomes: TrialOutcome[] = [];
  for (const one of all) {
    const outcome = await one.runIfAffordable({ overrides: change.overrides, k: one.setup.window.k, seeds });
    if (outcome === undefined) return undefined;
    outcomes.push(outcome);
  }
  return { change, changes: design.changes, outcomes };
}
