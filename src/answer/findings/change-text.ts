import { NO_ANSWER_COUNTS } from "../../result/figure-text.ts";
import { LONG_MS } from "../../result/loss-windows.ts";
import {
  capitalised,
  constant,
  minus,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import { repeatedMessages } from "../../result/people-of.ts";
import { textMember } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { budgetOf, figureOfGoal } from "../first/goal-words.ts";
import { requestNoun } from "../first/words.ts";
import { type Comparison, isRefuted, savedBy } from "./comparison.ts";
import { areManyRequests, count, inNumber, kinds, lateWords, pairOf, TENTH } from "./count-text.ts";
import type { Change, Worse } from "./run-pair.ts";
import { goalsText } from "./verdict-text.ts";

/** What makes an answer slow: "over 1 s at the servers". */
export const overText = ({ limit }: Pick<Comparison, "limit">): Sentence =>
  msg`over ${withText(limit?.limitMs ?? constant(LONG_MS), (ms) => durationText(ms))}${limit?.isAtServers ? " at the servers" : ""}`;

/** What changed requests would have gone through: "1,200 requests would have gone unanswered instead of 11,000". */
export function outcome(result: Result, comparison: Comparison): Sentence {
  const { measure, only } = comparison;
  // The counts of another seed are those of all queues.
  const inQueue = measure === "late" && comparison.doubt === undefined ? comparison.inQueue : undefined;
  const { before, after } = inQueue ?? comparison;
  const [is, was] = pairOf(after, before);
  const about = comparison.isEstimate === true ? "about " : "";
  const counted = (noun: Sentence) =>
    msg`${after.value === 0 ? "no" : msg`${about}${is}`} ${inNumber(after, noun)}`;
  const which = only === undefined ? ["requests"] : kinds(result, only);
  const isNone = after.value === 0;
  const troubled = Object.values(result.books ?? {}).filter(({ late, missing }) => late + missing > 0);
  const messages = counted(["messages"]);
  const queues = Object.keys(result.books ?? {});
  const [repeating, ...alsoRepeating] = queues.filter((queue) => repeatedMessages(result, queue).value > 0);
  const ofQueue =
    repeating && queues.length > 1 && alsoRepeating.length === 0 && !hasPackets(result)
      ? msg` in the queue ${{ name: repeating }}`
      : [];
  const ofAll = inQueue
    ? msg`${messages} in the queue ${{ name: inQueue.queue }}`
    : troubled.length > 1 && !hasPackets(result) && !isNone
      ? msg`${messages} in all queues`
      : messages;
  switch (measure) {
    case "answered":
      return msg`${counted(which)} would have been answered instead of ${was}${after.value > sumAt(result, "totals", "*", "offered").value ? ", because clients would have sent more" : ""}`;
    case "degraded":
      return isNone
        ? msg`the ${was} degraded answers would have been complete`
        : msg`${counted(["answers"])} would have been degraded instead of ${was}`;
    case "late":
      return msg`${ofAll} would have been ${lateWords(result)}${isNone ? [] : msg` instead of ${was}`}`;
    case "missing":
      return isNone
        ? msg`the ${was} missing messages would have arrived`
        : msg`${ofAll} would have been missing at the end instead of ${was}`;
    case "twice":
      return msg`${messages}${ofQueue} would have been handled twice${isNone ? [] : msg` instead of ${was}`}`;
    case "slow": {
      const { limit } = comparison;
      const noun = limit === undefined ? ["answers"] : requestNoun(result, limit.step);
      // Only the limit of a goal has a sentence with its count before this one.
      if (isNone && limit === undefined)
        return msg`the ${was} ${inNumber(before, ["answers"])} that took ${overText(comparison)} would have been faster`;
      // After the time limit, a reader would take the old count for a second time.
      const slow = isNone ? counted(noun) : msg`${about}${is} instead of ${was} ${inNumber(before, noun)}`;
      return msg`${slow} would have taken ${overText(comparison)}`;
    }
    case "unanswered":
      return isNone
        ? msg`all ${which} would have been answered`
        : msg`${counted(which)} would have gone unanswered instead of ${was}`;
  }
}

/** What the count of a change hides: requests that it saves, which a goal may be about, and messages that it does not save. The verdicts follow the gains. */
export function alsoText(
  result: Result,
  { fewerLost, fewerMissing, stillLost, limit: _, ...comparison }: Comparison,
  verdicts: readonly Sentence[],
): Sentence[] {
  const answered = fewerLost && outcome(result, { ...comparison, ...fewerLost, measure: "unanswered" });
  const gain = [
    ...(answered === undefined ? [] : [msg`Also, ${answered}.`]),
    ...(fewerMissing === undefined || comparison.measure === "missing"
      ? []
      : [msg`Also, ${outcome(result, { ...comparison, ...fewerMissing, measure: "missing" })}.`]),
    ...otherRecordsText(result, comparison),
    ...verdicts,
  ];
  if (stillLost === undefined) return gain;
  const { before, after } = stillLost;
  if (after.value <= (1 + TENTH) * before.value) return [stillMissingText(after, comparison.after), ...gain];
  // "Still" must not hide that more messages are missing than before. After "but", "also" would announce another harm.
  const [is, was] = pairOf(after, before);
  return [...gain, msg`But ${is} messages would have been missing at the end instead of ${was}.`];
}

/** A goal on wrong records counts both missing and repeated messages, so one of these counts does not explain its verdict. */
function otherRecordsText(result: Result, { otherRecords }: Pick<Comparison, "otherRecords">): Sentence[] {
  const isJudged = result.goals?.some(
    (goal) => goal.isKept === false && figureOfGoal(result, goal) === "wrongRecords",
  );
  if (otherRecords === undefined || !isJudged) return [];
  const { after, measure } = otherRecords;
  const how = measure === "twice" ? "handled twice" : "missing at the end";
  return after.value === 0
    ? [[`Also, no messages would have been ${how}.`]]
    : [msg`${count(after)} ${inNumber(after, ["messages"])} would still have been ${how}.`];
}

function stillMissingText(after: SourcedNumber, late: SourcedNumber): Sentence {
  return count(after).text === count(late).text
    ? msg`These ${count(after)} would still have been missing at the end.`
    : msg`Of these messages, ${count(after)} would still have been missing at the end.`;
}

/** "This meets the goal “up”." No sentence without a verdict. */
export const verdict = (text: string): Sentence[] => (text === "" ? [] : [msg`This ${{ name: text }}.`]);

const COUNTED = {
  unanswered: "unanswered requests",
  answered: "answered requests",
  late: "late messages",
  missing: "missing messages",
  slow: "slow answers",
  twice: "repeated messages",
  degraded: "degraded answers",
};

/** Whether another seed has hardly any harm without the change. */
export const hasSeedWithoutHarm = (comparison: Comparison): boolean =>
  comparison.doubt !== undefined &&
  !isRefuted(comparison) &&
  comparison.measure !== "answered" &&
  comparison.doubt.before.value <= TENTH * comparison.before.value;

/** Whether another seed keeps most of the harm, which "missed a goal" would understate. */
export const hasSeedWithOutage = ({ doubt, before, measure }: Comparison): boolean =>
  doubt !== undefined && measure !== "answered" && 2 * doubt.after.value > before.value;

/** Whether hardly any request is lost without a cause in this run, but most of them are with another seed. */
export const isOnlyTrigger = (comparison: Comparison): boolean =>
  comparison.measure === "unanswered" &&
  comparison.after.value <= TENTH * comparison.before.value &&
  hasSeedWithOutage(comparison);

/** The effect with another seed that did not confirm it; no sentence if there is none. */
export function doubtText(comparison: Comparison, of: "cause" | "remedy"): Sentence[] {
  const { doubt, measure, only } = comparison;
  if (doubt === undefined) return [];
  const { before, after } = doubt;
  const isOfSome = only !== undefined && measure === "unanswered";
  const ofKinds = isOfSome ? ` of ${only.length > 1 ? "those kinds" : "that kind"}` : "";
  // After a verdict, a bare "problem" or "effect" would seem to be about the goal.
  const counted = `${COUNTED[measure]}${ofKinds}`;
  if (hasSeedWithoutHarm(comparison))
    return [
      msg`The number of ${counted} depends on chance: the unchanged system had ${count(comparison.before)} in this run, and ${before.value === 0 ? "none" : msg`only ${count(before)}`} in another run.`,
    ];
  // Two counts would leave it to the reader to see that the cause is only a trigger.
  if (of === "cause" && isOnlyTrigger(comparison))
    return [
      msg`But the system can also fail without it: a run with other random numbers still had ${count(after)} ${inNumber(after, [COUNTED[measure]])}${ofKinds}.`,
    ];
  // The changed run comes first, as in the sentence about this run.
  const [is, was] = pairOf(after, before);
  const [what, unchanged, changed] =
    of === "cause" ? ["cause", "with", "without"] : ["change", "without", "with"];
  // A count of the runs that miss a goal may come before, and most of them may have had the full effect.
  const when =
    of === "remedy" && comparison.unconfirmedGoals?.length ? "In one run" : "With other random numbers";
  return [
    msg`${when}, this ${what} had ${effectWords(comparison, doubt)} on ${counted}: ${after.value === 0 ? "none" : is} ${changed} it, and ${after.value === before.value ? "as many" : was} ${unchanged} it.`,
  ];
}

/** The effect of a change with another seed, compared with that in this run. */
function effectWords(own: Comparison, other: Pick<Change, "before" | "after">): string {
  const saved = savedBy({ measure: own.measure, ...other });
  if (Math.abs(saved) <= TENTH * other.before.value) return saved === 0 ? "no effect" : "little effect";
  if (own.effect === "none") return "a clear effect";
  const ratio = saved / savedBy(own);
  return ratio < 0 ? "the opposite effect" : ratio < 1 ? "less effect" : "more effect";
}

/** A harm that grows, or that is new. */
function increaseText(
  who: Sentence,
  fared: Sentence,
  { before, after, isMost }: Pick<Worse, "before" | "after" | "isMost">,
): Sentence {
  const [is, was] = pairOf(after, before);
  return before.value === 0 && !isMost
    ? msg`${is} ${inNumber(after, who)} would have ${fared}, instead of none.`
    : msg`${isMost ? "most" : "more"} ${who} would have ${fared}: ${is} instead of ${was}.`;
}

/** The messages that arrive late with a change that saves missing ones. A count of both would make the change look like a harm. */
function onlyLateText(lateOrMissing: Change, missing: Change): Sentence {
  const [before, after] = [
    minus(lateOrMissing.before, missing.before),
    minus(lateOrMissing.after, missing.after),
  ];
  const saved = minus(missing.before, missing.after);
  // If no other message is late because of the change, a second pair of counts would read as a new harm.
  return Math.abs(after.value - before.value - saved.value) <= TENTH * saved.value && saved.value > 1
    ? msg`those ${count(saved)} messages would have come late.`
    : increaseText(["messages"], ["arrived late"], { before, after });
}

/** "But more pay requests would have gone unanswered: 5,100 instead of 4,000." No sentence if no kind fares worse. */
export function worseText(
  result: Result,
  { worse, moreLate, moreLost, fewerMissing, effect, measure, after }: Comparison,
  word = "But",
): Sentence[] {
  const each = worse.map(({ step, how, ...change }) => {
    // A reader would take a repeated count for a second harm.
    const areAllLeft =
      effect === "better" &&
      measure === "unanswered" &&
      how === measure &&
      change.after.value === after.value;
    if (areAllLeft && change.before.value > 0) {
      const [is, was] = pairOf(change.after, change.before);
      const kind = requestNoun(result, step);
      return msg`the remaining losses are ${change.isMost ? msg`most of the ${kind}` : msg`all ${kind}, which fare worse`}: ${is} unanswered instead of ${was}.`;
    }
    const fared = how === "unanswered" ? ["gone unanswered"] : msg`taken ${overText(change)}`;
    return increaseText(requestNoun(result, step), fared, change);
  });
  const messages = (change: Change | undefined, how: string) =>
    change === undefined ? [] : [increaseText(["messages"], [`been ${how}`], change)];
  // Missing messages count as late, too.
  const added = (change?: Change) => (change === undefined ? 0 : change.after.value - change.before.value);
  const areAllMissing =
    moreLost !== undefined &&
    (moreLost.after.value >= (1 - TENTH) * (moreLate?.after.value ?? 0) ||
      added(moreLost) >= (1 - TENTH) * added(moreLate));
  const late = areAllMissing
    ? []
    : moreLate !== undefined && fewerMissing !== undefined
      ? [onlyLateText(moreLate, fewerMissing)]
      : messages(moreLate, lateWords(result));
  return [...each, ...late, ...messages(moreLost, "missing at the end")].map(
    (one, i) => msg`${i === 0 ? word : "And"} ${one}`,
  );
}

/** Why a goal on the age of messages is met, although messages are late by the same limit. A message is late by the time at which its work is done. */
export function onlyWaitsText(
  result: Result,
  met: readonly string[],
  queue?: string,
  verdict = "",
): Sentence[] {
  const goal = result.goals?.find((one) => {
    const watched = textMember(budgetOf(result, one) ?? {}, "queue");
    return (
      met.includes(one.id) &&
      figureOfGoal(result, one) === "queueAge" &&
      (queue === undefined ? Object.keys(result.books ?? {}).length === 1 : watched === queue) &&
      (one.max ?? Number.POSITIVE_INFINITY) <= allowedLagMs(result, watched).value
    );
  });
  return goal === undefined || hasPackets(result)
    ? []
    : [msg`${{ name: capitalised(goalsText([goal.id])) }}${verdict} counts only the wait for a consumer.`];
}

/** Why a change meets a goal on the age of messages, although it leaves some messages late. */
export const lateButMetText = (result: Result, changed: Comparison, met: readonly string[]): Sentence[] =>
  changed.measure === "late" && changed.after.value > 0 && !changed.stillLost && !changed.moreLost
    ? onlyWaitsText(result, met, changed.inQueue?.queue)
    : [];

/** Why a goal on latency is still missed, although hardly any answer is slow. */
export function byLossesText(
  { goals = [] }: Result,
  changed: Comparison,
  missed: readonly string[],
): Sentence[] {
  const goal = goals.find(({ id }) => id === changed.limit?.id && missed.includes(id));
  return goal?.text.includes(NO_ANSWER_COUNTS) && changed.after.value < TENTH * changed.before.value
    ? [["Unanswered requests count as too slow."]]
    : [];
}

/** A change that meets a goal or ends slow answers, but leaves an outage as it is, has to say so. */
export function stillLostText(result: Result, { sameLost: after, worse }: Comparison): Sentence[] {
  // A reader would add up two sentences with the same requests.
  const isTold = worse.some((one) => one.how === "unanswered" && one.after.value === after?.value);
  return after !== undefined && !isTold && areManyRequests(result, after)
    ? [msg`${count(after)} requests would still have gone unanswered.`]
    : [];
}
