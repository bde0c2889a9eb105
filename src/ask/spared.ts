import { REPORTED_MIN } from "../result/loss-windows.ts";
import type { TrialOutcome } from "./outcome.ts";

/** Placeholder goal for runs without a missed goal, or without a fix for one: to answer most of the unanswered requests, or to have most late messages in time. */
export const MOST_ANSWERED_GOAL = "";

/** Maximum share of unanswered requests that may remain. */
const SPARES = 0.5;

/** Whether an outcome meets a goal. */
export type IsKept = (outcome: TrialOutcome, goal: string) => boolean;

/** The harm that a run did: unanswered requests, or else late messages. Few may be chance. */
export const lossOf = (before: TrialOutcome): "unanswered" | "late" | undefined =>
  (["unanswered", "late"] as const).find((harm) => before.people(harm) >= REPORTED_MIN * before.trial.k);

/** @param asItWas returns the unchanged run at scale 1/k */
export const keptOrSpared =
  (asItWas: (k: number) => TrialOutcome | undefined): IsKept =>
  (outcome, goal) => {
    const before = asItWas(outcome.trial.k);
    if (before !== undefined && outcome.losesMoreMessages(before)) return false;
    if (goal !== MOST_ANSWERED_GOAL) return outcome.stateOf(goal) === "kept";
    const harm = before && lossOf(before);
    if (!outcome.replications.every(({ complete }) => complete)) return false;
    if (before === undefined || harm === undefined) return false;
    // A late message is better than a lost one.
    const [missing, left] = [before.totalOf("missing"), outcome.totalOf("missing")];
    const savesMessages =
      harm === "late" && missing >= REPORTED_MIN * before.trial.k && left <= SPARES * missing;
    return savesMessages || outcome.people(harm) <= SPARES * before.people(harm);
  };
