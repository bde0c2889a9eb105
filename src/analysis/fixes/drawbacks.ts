import { sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import type { Drawback, TriedChange } from "../../result/schema/trials.ts";
import { halvesImpact } from "../search/halved-impact.ts";
import { brokenGoals, reducedImpacts, type TrialOutcome } from "../search/outcome.ts";

/** The stock limits sales, so chance moves them by less than this share. */
const SALES_CHANCE_SHARE = 0.02;
/** Late messages that a change may add for each error that it avoids: the request may publish a late message, and delay another one. */
const LATE_PER_AVOIDED_ERROR = 2;
/** Responses slower than 10 s that a change may add for each error that it avoids, usually and if it ends an outage. */
const WAITS_PER_AVOIDED_ERROR = { usual: 0.2, endsOutage: 0.5 };

/**
 * Compares the runs before and after a change, and returns the first drawback for which the change is not advised. Undefined if it has none.
 *
 * @param refusedTypes request types that the change refuses on purpose
 */
export function drawbackOf(
  before: TrialOutcome,
  after: TrialOutcome,
  refusedTypes: readonly string[] = [],
): Drawback | undefined {
  const goals = regressedGoals(before, after);
  if (goals.length > 0) return { kind: "breaksGoals", goals };
  if (sellsLess(before, after)) return { kind: "sellsLess" };
  if (after.losesMoreMessages(before)) return { kind: "losesMessages" };
  if (losesWrites(before, after) && !after.allowsLostWrites) return { kind: "losesWrites" };
  if (isUnrecovered(after) && !isUnrecovered(before)) return { kind: "staysDown" };
  // The remaining rules count errors, which such a change causes on purpose.
  if (refusedTypes.length > 0) return undefined;
  if (addsErrors(before, after)) return { kind: "moreUnanswered" };
  if (addsLateMessages(before, after)) return { kind: "moreLate" };
  if (addsLongWaits(before, after)) return { kind: "longWaits" };
  return undefined;
}

const isUnrecovered = ({ caveats }: TrialOutcome): boolean =>
  caveats.some(({ kind }) => kind === "unrecovered");

/** The mean number of errors that a change avoids; negative if it adds errors. */
const avoidedErrors = (before: TrialOutcome, after: TrialOutcome): number =>
  before.affectedCount("unanswered") - after.affectedCount("unanswered");

/** Whether there are clearly more errors over all seeds, or with the first seed, whose counts the output shows. */
function addsErrors(before: TrialOutcome, after: TrialOutcome): boolean {
  if (reducedImpacts(after, before).includes("unanswered")) return true;
  const firstSeedErrors = ({ peopleBySeed }: TrialOutcome) =>
    sum(Object.values(peopleBySeed[0]?.unanswered ?? {}));
  return (
    avoidedErrors(before, after) < 0 &&
    isClearlyMore(firstSeedErrors(after), firstSeedErrors(before), before.trial.k)
  );
}

/** More late messages are accepted in proportion to the avoided errors. Any number is accepted if fewer messages are lost, or an outage ends. */
function addsLateMessages(before: TrialOutcome, after: TrialOutcome): boolean {
  if (before.losesMoreMessages(after) || endsOutage(before, after)) return false;
  const added = after.affectedCount("late") - before.affectedCount("late");
  return (
    added > Math.max(REPORTED_MIN * before.trial.k, LATE_PER_AVOIDED_ERROR * avoidedErrors(before, after))
  );
}

/** A very slow response is no worse than an error. But a change that turns many errors into such responses is no fix. */
function addsLongWaits(before: TrialOutcome, after: TrialOutcome): boolean {
  if (after.allowsLongWaits) return false;
  const added = after.affectedCount("waited") - before.affectedCount("waited");
  const share = WAITS_PER_AVOIDED_ERROR[endsOutage(before, after) ? "endsOutage" : "usual"];
  return added > Math.max(REPORTED_MIN * before.trial.k, share * avoidedErrors(before, after));
}

/** Whether a change meets a missed goal on availability, and misses none on late messages. */
function endsOutage(before: TrialOutcome, after: TrialOutcome): boolean {
  if (after.goalsThatAre("missed").some((goal) => figureHas(after.budgetOf(goal), "about", "messages")))
    return false;
  return before
    .goalsThatAre("missed")
    .some((goal) => countsErrors(before.budgetOf(goal)) && after.stateOf(goal) === "kept");
}

/** Whether a change loses more acknowledged writes. Where none were lost, a single one counts. */
export function losesWrites(before: TrialOutcome, after: TrialOutcome): boolean {
  const lostBefore = before.totalOf("lostWrites");
  const lostAfter = after.totalOf("lostWrites");
  return lostBefore === 0 ? lostAfter > 0 : isClearlyMore(lostAfter, lostBefore, before.trial.k);
}

/** Whether a change sells fewer units, if an item sold out without it. “Sold out” is a response, not an error, so such a change would seem to help. */
export function sellsLess(before: TrialOutcome, after: TrialOutcome): boolean {
  const hasSoldOut = before.totalOf("sold") > 0;
  const salesAfter = after.totalOf("kept");
  const chance = Math.max(SALES_CHANCE_SHARE * salesAfter, REPORTED_MIN * before.trial.k);
  return hasSoldOut && before.totalOf("kept") - salesAfter > chance;
}

/** Goals that a change breaks, without those that were met only because requests or messages were lost. */
export const regressedGoals = (before: TrialOutcome, after: TrialOutcome): string[] =>
  brokenGoals(before, after).filter(
    (goal) => !isMetByOutage(before, after, goal) && !isMetByLosses(before, after, goal),
  );

/**
 * Whether a goal was met only because of an outage that the change mostly ends. A request that fails is not slow, and publishes no message that
 * could be late.
 */
function isMetByOutage(before: TrialOutcome, after: TrialOutcome, goal: string): boolean {
  const errorsBefore = before.affectedCount("unanswered");
  const avoided = avoidedErrors(before, after);
  if (2 * avoided <= errorsBefore) return false;
  if (isOn(before.budgetOf(goal), "response time")) return 2 * errorsBefore > before.affectedCount("asked");
  if (!figureHas(before.budgetOf(goal), "about", "messages")) return false;
  const addedMessages = (after.peopleBySeed[0]?.messages ?? 0) - (before.peopleBySeed[0]?.messages ?? 0);
  const addedLate = after.affectedCount("late") - before.affectedCount("late");
  return addedMessages >= REPORTED_MIN * before.trial.k && addedLate < avoided;
}

/** A goal on the age of messages may be met only because many were lost. A late message is better than a lost one. */
function isMetByLosses(before: TrialOutcome, after: TrialOutcome, goal: string): boolean {
  const lostBefore = before.totalOf("missing");
  const savesMost = lostBefore >= REPORTED_MIN * before.trial.k && 2 * after.totalOf("missing") < lostBefore;
  return savesMost && isOn(before.budgetOf(goal), "message age", "peak");
}

/** Whether a change has any drawback. */
export const isRegression = (...runs: Parameters<typeof drawbackOf>): boolean =>
  drawbackOf(...runs) !== undefined;

/** What a change gains, and why it is not advised. */
export type Effect = Pick<TriedChange, "meets" | "helps" | "drawback">;

export function effectOf(before: TrialOutcome, after: TrialOutcome, drawback?: Drawback): Effect {
  const meets = before
    .goalsThatAre("missed")
    .filter((goal) => after.stateOf(goal) === "kept" && !after.isClose(goal));
  const helps = halvesImpact(before, after) || 2 * after.totalOf("missing") < before.totalOf("missing");
  return drawback === undefined ? { meets, helps } : { meets, helps, drawback };
}
