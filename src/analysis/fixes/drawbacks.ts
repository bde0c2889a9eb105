import { sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import type { Drawback, TriedChange } from "../../result/schema/trials.ts";
import { halvesImpact } from "../search/halved-impact.ts";
import { brokenGoals, reducedImpacts, type TrialOutcome } from "../search/outcome.ts";

/**
 * The drawback for which a change is not advised. Undefined if it has none.
 *
 * @param refuses requests that the change refuses on purpose
 */
export function drawbackOf(
  before: TrialOutcome,
  after: TrialOutcome,
  refuses: readonly string[] = [],
): Drawback | undefined {
  const { k } = before.trial;
  const spared = before.affectedCount("unanswered") - after.affectedCount("unanswered");
  const broken = regressedGoals(before, after);
  if (broken.length > 0) return { kind: "breaksGoals", goals: broken };
  if (sellsLess(before, after)) return { kind: "sellsLess" };
  if (after.losesMoreMessages(before)) return { kind: "losesMessages" };
  if (losesWrites(before, after) && !after.allowsLostWrites) return { kind: "losesWrites" };
  if (isUnrecovered(after) && !isUnrecovered(before)) return { kind: "staysDown" };
  if (refuses.length > 0) return undefined;
  // The reader is told the counts of the first seed.
  const isWorseFirst = spared < 0 && isClearlyMore(lostWithFirstSeed(after), lostWithFirstSeed(before), k);
  if (isWorseFirst || reducedImpacts(after, before).includes("unanswered")) return { kind: "moreUnanswered" };
  const late = after.affectedCount("late") - before.affectedCount("late");
  // Late messages that miss no goal do not stand in the way of a change that ends an outage.
  const endsOutage =
    after.goalsThatAre("missed").every((goal) => !after.isOf("queueAge", goal)) &&
    before
      .goalsThatAre("missed")
      .some((goal) => before.isOf("availability", goal) && after.stateOf(goal) === "kept");
  if (late > Math.max(REPORTED_MIN * k, LATE * spared) && !before.losesMoreMessages(after) && !endsOutage)
    return { kind: "moreLate" };
  // A request that waits long with the change, but had no answer without it, fares no worse. Many of them are no cure.
  const waiting = after.affectedCount("waited") - before.affectedCount("waited");
  const share = endsOutage ? WAITING_FOR_GOAL : WAITING;
  return waiting > Math.max(REPORTED_MIN * k, share * spared) && !after.allowsLongWaits
    ? { kind: "longWaits" }
    : undefined;
}

/** Whether a change loses more acknowledged writes. Where none were lost, a single one counts. */
export function losesWrites(before: TrialOutcome, after: TrialOutcome): boolean {
  const was = before.totalOf("lostWrites");
  const is = after.totalOf("lostWrites");
  return was === 0 ? is > 0 : isClearlyMore(is, was, before.trial.k);
}

/** “Sold out” is an answer, too: a change that sells less would seem to help. */
export function sellsLess(before: TrialOutcome, after: TrialOutcome): boolean {
  const sells = after.totalOf("kept");
  const chance = Math.max(SOLD * sells, REPORTED_MIN * before.trial.k);
  return before.totalOf("sold") > 0 && before.totalOf("kept") - sells > chance;
}

/** Goals that a change breaks, without those that were met only because requests or messages were lost. */
export const regressedGoals = (before: TrialOutcome, after: TrialOutcome): string[] =>
  brokenGoals(before, after).filter(
    (goal) => !isMetByOutage(before, after, goal) && !isMetByLosses(before, after, goal),
  );

/** What a change gains, and why it is not advised. */
export type Effect = Pick<TriedChange, "meets" | "helps" | "drawback">;

export const effectOf = (before: TrialOutcome, after: TrialOutcome, drawback?: Drawback): Effect => ({
  meets: before
    .goalsThatAre("missed")
    .filter((goal) => after.stateOf(goal) === "kept" && !after.isClose(goal)),
  helps: halvesImpact(before, after) || 2 * after.totalOf("missing") < before.totalOf("missing"),
  ...(drawback && { drawback }),
});

export const isRegression = (...runs: Parameters<typeof drawbackOf>): boolean =>
  drawbackOf(...runs) !== undefined;

/**
 * A goal on latency may be met only because most requests had no answer, and one on messages because unanswered requests published none. It does not
 * stand in the way of a change that answers most of them.
 */
function isMetByOutage(before: TrialOutcome, after: TrialOutcome, goal: string): boolean {
  const lost = before.affectedCount("unanswered");
  const spared = lost - after.affectedCount("unanswered");
  if (2 * spared <= lost) return false;
  const isOfMessages = before.isOf("queueAge", goal) || before.isOf("lateRecords", goal);
  const [was = 0, is = 0] = [before, after].map(({ peopleBySeed }) => peopleBySeed[0]?.messages);
  return isOfMessages
    ? is - was >= REPORTED_MIN * before.trial.k &&
        after.affectedCount("late") - before.affectedCount("late") < spared
    : before.isOf("latency", goal) && 2 * lost > before.affectedCount("asked");
}

/** A goal on the age of messages may be met only because many were lost. A late message is better than a lost one. */
function isMetByLosses(before: TrialOutcome, after: TrialOutcome, goal: string): boolean {
  const lost = before.totalOf("missing");
  return (
    before.isOf("queueAge", goal) &&
    lost >= REPORTED_MIN * before.trial.k &&
    2 * after.totalOf("missing") < lost
  );
}

const isUnrecovered = ({ caveats }: TrialOutcome): boolean =>
  caveats.some(({ kind }) => kind === "unrecovered");

const lostWithFirstSeed = ({ peopleBySeed: [first] }: TrialOutcome): number =>
  sum(Object.values(first?.unanswered ?? {}));

/** The stock limits sales, so chance moves them by less than this share. */
const SOLD = 0.02;
/** Each spared request may publish a late message, and delay another one. */
const LATE = 2;
/** Of the requests that a change spares, at most this share may wait for more than 10 s. */
const WAITING = 0.2;
/** Replaces `WAITING` if the change meets a budget on availability. */
const WAITING_FOR_GOAL = 0.5;
