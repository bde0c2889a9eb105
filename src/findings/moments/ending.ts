import { sort, sum } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { hasLateCredits, type LateQueue, lateQueues } from "../../result/derived/late-messages.ts";
import { offeredUntil, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { continues, type ErrorPeriod, errorsEndOf } from "../../result/derived/outages.ts";
import { repeatedMessages } from "../../result/derived/people-of.ts";
import { countText, durationText } from "../../result/number-text.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import {
  minus,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
  withTimeText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { countIn } from "../form/cells.ts";
import { kinds } from "../run/count-text.ts";
import { isAfterTraffic } from "../run/outage.ts";
import { lossWords, unprocessedMessages } from "../undelivered.ts";
import { type Moment, moment, startOf, timesOf } from "./moment.ts";

/** While messages expire, the oldest that are left have at least this share of the `ttl`. */
const NEARLY_EXPIRED = 0.9;

/** Outages that end within this time share a recovery [ms]. */
const TOGETHER_MS = 5000;

/** The timeline's entries for how things ended: each outage, the lag of payments, and the lag of each of the scenario's own queues. */
export function ends(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const moments = [
    ...recoveries(result, outages),
    ...noRecovery(result, outages),
    ...paymentsEnd(result),
    ...lateQueues(result).map((queue) => queueEnd(result, queue)),
  ];
  // A run that was cut short does not show what fails to recover.
  return result.complete ? moments : moments.filter(({ event }) => event !== "unrecovered");
}

/** Outages that end together, the latest first. */
type Recovery = [last: ErrorPeriod, ...others: ErrorPeriod[]];

const lastErrorAt = (result: Result, outage: ErrorPeriod): SourcedNumber =>
  startOf(result, "stepWindowMs", errorsEndOf(result, outage));

function recoveries(result: Result, outagesBySendTime: readonly ErrorPeriod[]): Moment[] {
  // An outage is dated by when its requests were sent. But the system has recovered only when the last of them has failed.
  const outages = outagesBySendTime.map((outage) => ({ ...outage, toMs: lastErrorAt(result, outage).value }));
  const ended = outages.filter(
    (outage) => !outage.isOpenEnded && !outages.some((later) => continues(later, outage)),
  );
  const groups: Recovery[] = [];
  for (const outage of sort(ended, ({ toMs }) => -toMs)) {
    const group = groups.find(([last]) => last.toMs - outage.toMs <= TOGETHER_MS);
    if (group === undefined) groups.push([outage]);
    else group.push(outage);
  }
  return groups.map((recovery) => recoveryMoment(result, recovery, outages));
}

function recoveryMoment(result: Result, recovery: Recovery, outages: readonly ErrorPeriod[]): Moment {
  const [last] = recovery;
  const [, endWindow] = last.spell;
  const steps = requestTypesOf(recovery);
  const ongoing = outages.filter(({ fromMs, toMs }) => fromMs <= last.toMs && last.toMs < toMs);
  const recovered = ongoing.length > 0 ? kinds(result, steps) : ["requests"];
  const hasLaterTraffic = steps.some((step) => offeredUntil(result, step) > endWindow);
  const text = hasLaterTraffic
    ? msg`nearly all ${recovered} succeed again`
    : msg`errors end with the last ${kinds(result, steps)}`;
  const lastSent = withTimeText(result, timesOf(result, last.spell).until);
  const failedMuchLater = last.toMs - lastSent.value > TOGETHER_MS;
  const detail = failedMuchLater ? msg`the last requests to fail were sent before ${lastSent}` : [];
  // A partial recovery is a detail if another recovery follows.
  const isDetail = ongoing.some(({ isOpenEnded }) => !isOpenEnded);
  return { ...moment(result, lastErrorAt(result, last), "recovery", text, detail), isDetail };
}

const requestTypesOf = (outages: readonly ErrorPeriod[]) => [
  ...new Set(outages.flatMap(({ steps }) => steps)),
];

function noRecovery(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const lasting = outages.filter((outage) => outage.isOpenEnded && !isAfterTraffic(result, outage));
  const waiting = sumAt(result, "totals", "*", "inFlight");
  const lastingErrors = sum(lasting, ({ errors }) => errors);
  // Requests that still wait count as errors. If they are most of the errors, "failing" would be the wrong word.
  if (waiting.value >= Math.max(REPORTED_MIN * result.scale.k, lastingErrors / 2)) {
    const text = msg`the run ends while ${countIn(result, waiting, countText)} requests are still waiting for a response`;
    return [moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text)];
  }
  if (lasting.length === 0) return [];
  const text = msg`${kinds(result, requestTypesOf(lasting))} are still failing when the traffic ends`;
  return [moment(result, sumAt(result, "clock", "toMs"), "unrecovered", text)];
}

function paymentsEnd(result: Result): Moment[] {
  const { rightAgainAtMs: caughtUpMs } = result.money;
  if (caughtUpMs === null) {
    const text = msg`the run ends before all payments have arrived`;
    return [moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text)];
  }
  if (!hasLateCredits(result) || caughtUpMs === 0) return [];
  const at = sumAt(result, "money", "rightAgainAtMs");
  return [moment(result, at, "caughtUp", msg`all payments have reached the users' wallets`)];
}

/**
 * The window from which a queue's messages are neither late nor old enough to expire, if traffic still runs then. Expired messages stay missing by
 * design, so they do not keep a queue from recovering. Undefined if none expired, or if other messages are wrong.
 */
function windowAfterExpiry(result: Result, queue: string): number | undefined {
  const { expired = 0 } = result.books?.[queue] ?? {};
  const hasOnlyExpired =
    expired > 0 &&
    expired === unprocessedMessages(result, queue).value &&
    repeatedMessages(result, queue).value === 0;
  if (!hasOnlyExpired) return undefined;
  const ttlMs = Number(scenarioValue(result, "queues", queue, "ttl"));
  const limitMs = Math.min(NEARLY_EXPIRED * ttlMs, allowedLagMs(result, queue).value);
  const { peakAgeMs = [] } = result.series.parts.queues?.[queue] ?? {};
  const window = peakAgeMs.findLastIndex((ageMs) => (ageMs ?? 0) >= limitMs) + 1;
  return window > 0 && window <= lastPartWindow(result) ? window : undefined;
}

function queueEnd(result: Result, { queue }: LateQueue): Moment {
  const onTime = msg`the queue ${{ name: queue }} is on time again`;
  const onTimeWindow = windowAfterExpiry(result, queue);
  if (onTimeWindow !== undefined)
    return moment(result, startOf(result, "partWindowMs", onTimeWindow), "caughtUp", onTime);
  const neverCaughtUp = result.books?.[queue]?.rightAgainAtMs === null;
  if (neverCaughtUp) {
    const text = msg`${runEndsText(result)}; ${leftOverText(result, queue)}`;
    return moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text);
  }
  const at = sumAt(result, "books", queue, "rightAgainAtMs");
  const afterTraffic = msg`the queue ${{ name: queue }} catches up only after the traffic has ended`;
  return moment(result, at, "caughtUp", at.value > result.clock.toMs ? afterTraffic : onTime);
}

/** Readers know the period of a run as that of its traffic, so a later end is explained. */
function runEndsText(result: Result): Sentence {
  const extraMs = minus(sumAt(result, "clock", "endedMs"), sumAt(result, "clock", "toMs"));
  if (extraMs.value <= 0) return msg`the run ends`;
  return msg`the run ends, ${withText(extraMs, durationText)} after the traffic`;
}

/** What is still wrong with a queue's messages when the run ends. */
function leftOverText(result: Result, queue: string): Sentence {
  const name = { name: queue };
  const unprocessed = unprocessedMessages(result, queue);
  const fate = unprocessed.value > 0 ? lossWords(result, queue) : undefined;
  if (fate !== undefined || sumAt(result, "books", queue, "missing").value > 0) {
    const [noun, verb] = unprocessed.value === 1 ? ["message", "is"] : ["messages", "are"];
    return msg`${countIn(result, unprocessed, roundedCountText)} ${noun} in the queue ${name} ${verb} ${fate ?? "still unprocessed"}`;
  }
  if (repeatedMessages(result, queue).value > 0)
    return msg`some messages in the queue ${name} were processed twice`;
  return msg`some records of ${name} are still wrong`;
}
