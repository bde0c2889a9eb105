import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import type { TrialOutcome } from "./outcome.ts";

/** Placeholder goal for runs without a missed goal, or without a fix for one: to answer most of the unanswered requests, or to have most late messages in time. */
export const MOST_ANSWERED_GOAL = "";

/** Maximum share of unanswered requests that may remain. */
const SPARES = 0.5;
/** Factor on the number of requests that shows that clients are no longer stuck. */
const MORE_SENT = 1.5;

/** Whether an outcome meets a goal. */
export type IsKept = (outcome: TrialOutcome, goal: string) => boolean;

/** The impact of a run: unanswered requests, or else late messages. Few may be chance. */
export const mainImpactKind = (before: TrialOutcome): "unanswered" | "late" | undefined =>
  (["unanswered", "late"] as const).find(
    (impactKind) => before.affectedCount(impactKind) >= REPORTED_MIN * before.trial.k,
  );

/** @param asItWas returns the unchanged run at scale 1/k */
export const keptOrSpared =
  (asItWas: (k: number) => TrialOutcome | undefined): IsKept =>
  (outcome, goal) => {
    const before = asItWas(outcome.trial.k);
    if (before !== undefined && outcome.losesMoreMessages(before)) return false;
    if (goal !== MOST_ANSWERED_GOAL) return outcome.stateOf(goal) === "kept";
    return (
      before !== undefined &&
      outcome.replications.every(({ complete }) => complete) &&
      halvesImpact(before, outcome)
    );
  };

/** Whether a change halves the impact: the losses, or else the late messages or slow answers by which a goal is missed. */
export function halvesImpact(before: TrialOutcome, after: TrialOutcome): boolean {
  const isHalved = (was: number, is: number) => was >= REPORTED_MIN * before.trial.k && is <= SPARES * was;
  const impactKind = mainImpactKind(before);
  if (impactKind !== undefined && isHalved(before.affectedCount(impactKind), after.affectedCount(impactKind)))
    return true;
  // Closed clients that wait for lost answers lose one request each, and never send the others.
  const sendsMore = after.affectedCount("asked") >= MORE_SENT * before.affectedCount("asked");
  if (
    sendsMore &&
    before.affectedCount("unanswered") > 0 &&
    after.affectedCount("unanswered") <= before.affectedCount("unanswered")
  )
    return true;
  // A late message is better than a lost one.
  if (impactKind === "late" && isHalved(before.totalOf("missing"), after.totalOf("missing"))) return true;
  if (impactKind === undefined && isHalved(before.totalOf("twice"), after.totalOf("twice"))) return true;
  const countOf = (outcome: TrialOutcome, goal: string) =>
    figureHas(outcome.budgetOf(goal), "about", "messages")
      ? outcome.affectedCount("late")
      : (outcome.peopleBySeed[0]?.tooSlow?.[goal] ?? 0);
  return (
    after.affectedCount("unanswered") < before.affectedCount("unanswered") + REPORTED_MIN * before.trial.k &&
    before
      .goalsThatAre("missed")
      .some(
        (goal) =>
          countOf(before, goal) > before.affectedCount("unanswered") &&
          isHalved(countOf(before, goal), countOf(after, goal)),
      )
  );
}
