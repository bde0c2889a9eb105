import { sum } from "d3-array";
import { MINOR } from "../../findings/run/main-change.ts";
import { EXPLAINED } from "../../result/derived/losses.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { keptOrSpared, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";

/** A run without several suspects. */
export interface Together {
  readonly suspects: readonly number[];
  readonly outcome: TrialOutcome;
  /** Whether it spares most of the impact. */
  readonly helps: boolean;
}

/** A suspect hardly matters if this share of the effect remains when it is put back. */
const REMAINING_EFFECT_MIN = 0.95;

export const goalsMetIn = (as: TrialOutcome, outcome: TrialOutcome): string[] =>
  as.goalsThatAre("missed").filter((goal) => outcome.stateOf(goal) === "kept");

/** Whether runs without single suspects spare most of the losses in all; without losses, whether one of them meets a goal. */
export function explainImpact(as: TrialOutcome, alone: readonly TrialOutcome[]): boolean {
  const impact = mainImpactKind(as);
  if (impact === undefined) return alone.some((outcome) => goalsMetIn(as, outcome).length > 0);
  const spared = sum(alone, (outcome) =>
    Math.max(0, as.affectedCount(impact) - outcome.affectedCount(impact)),
  );
  return spared >= EXPLAINED * as.affectedCount(impact);
}

/**
 * Whether a goal has no cause yet, while a fault seems to have little impact. Beside one that caused most of the impact, it may be enough to miss that goal.
 *
 * @param faults the runs without each fault
 * @param all the runs without each suspect
 */
export function hidesSecondFault(
  as: TrialOutcome,
  faults: readonly TrialOutcome[],
  all: readonly TrialOutcome[],
): boolean {
  const impactsOf = (run: TrialOutcome) => [
    run.affectedCount("unanswered"),
    run.affectedCount("late"),
    run.totalOf("missing"),
  ];
  const isCause = (run: TrialOutcome) =>
    impactsOf(as).some((impact, at) => {
      const left = impactsOf(run)[at] ?? impact;
      return isClearlyMore(impact, left, as.trial.k) && impact - left >= MINOR * impact;
    });
  return (
    !faults.every(isCause) &&
    as.goalsThatAre("missed").some((goal) => all.every((run) => run.stateOf(goal) === "missed"))
  );
}

/**
 * Leaves out all these suspects. If that helps, it puts back those that hardly matter.
 *
 * @param runWithout returns undefined if no more runs are allowed
 */
export async function smallestGroup(
  as: TrialOutcome,
  all: readonly number[],
  runWithout: (group: readonly number[]) => Promise<TrialOutcome | undefined>,
): Promise<Together | undefined> {
  const whole = await runWithout(all);
  if (whole === undefined) return undefined;
  const impact = mainImpactKind(as);
  const goals = goalsMetIn(as, whole);
  const helps = goals.length > 0 || keptOrSpared(() => as)(whole, MOST_ANSWERED_GOAL);
  const savedBy = (outcome: TrialOutcome) =>
    impact === undefined ? 0 : as.affectedCount(impact) - outcome.affectedCount(impact);
  let found: Together = { suspects: all, outcome: whole, helps };
  for (const suspect of helps ? all : []) {
    if (found.suspects.length === 2) break;
    const suspects = found.suspects.filter((other) => other !== suspect);
    const outcome = await runWithout(suspects);
    if (outcome === undefined) break;
    const isAsGood =
      savedBy(outcome) >= REMAINING_EFFECT_MIN * savedBy(whole) &&
      goalsMetIn(as, outcome).length >= goals.length;
    if (isAsGood) found = { suspects, outcome, helps };
  }
  return found;
}
