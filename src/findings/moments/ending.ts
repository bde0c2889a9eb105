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
import { minus, msg, sumAt, withText, withTimeText } from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { countIn } from "../form/cells.ts";
import { kinds } from "../run/count-text.ts";
import { lossWords, unprocessedMessages } from "../undelivered.ts";
import { type Moment, moment, startOf, timesOf } from "./moment.ts";

/** The end of each outage, and of the lag of payments and of each of the scenario's own queues. */
export function ends(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const all = [
    ...recoveries(result, outages),
    ...noRecovery(result, outages),
    ...moneyEnd(result),
    ...lateQueues(result).map((queue) => queueEnd(result, queue)),
  ];
  // A run that was cut short does not show what fails to recover.
  return result.complete ? all : all.filter(({ event }) => event !== "unrecovered");
}

/** While messages expire, the oldest that are left have at least this share of the `ttl`. */
const NEARLY_EXPIRED = 0.9;

/** Outages that end within this time share a recovery [ms]. */
const TOGETHER_MS = 5000;

/** An outage is dated by when its requests began, but its recovery follows their errors. */
function recoveries(result: Result, begun: readonly ErrorPeriod[]): Moment[] {
  const endOf = (outage: ErrorPeriod) => startOf(result, "stepWindowMs", errorsEndOf(result, outage));
  const outages = begun.map((outage) => ({ ...outage, toMs: endOf(outage).value }));
  const ended = outages.filter((one) => !one.isOpenEnded && !outages.some((later) => continues(later, one)));
  const groups: [last: ErrorPeriod, ...others: ErrorPeriod[]][] = [];
  for (const outage of sort(ended, ({ toMs }) => -toMs)) {
    const group = groups.find(([last]) => last.toMs - outage.toMs <= TOGETHER_MS);
    if (group === undefined) groups.push([outage]);
    else group.push(outage);
  }
  return groups.map((group) => {
    const [last] = group;
    const { toMs, spell } = last;
    const steps = stepsIn(group);
    const remaining = outages.filter((other) => other.fromMs <= toMs && toMs < other.toMs);
    const which = remaining.length > 0 ? kinds(result, steps) : ["requests"];
    const text = steps.some((step) => offeredUntil(result, step) > spell[1])
      ? msg`nearly all ${which} succeed again`
      : msg`errors end with the last ${kinds(result, steps)}`;
    const until = withTimeText(result, timesOf(result, spell).until);
    const late =
      toMs - until.value > TOGETHER_MS ? msg`the last requests to fail were sent before ${until}` : [];
    const isDetail = remaining.some(({ isOpenEnded }) => !isOpenEnded);
    return { ...moment(result, endOf(last), "recovery", text, late), isDetail };
  });
}

const stepsIn = (outages: readonly ErrorPeriod[]) => [...new Set(outages.flatMap(({ steps }) => steps))];

function noRecovery(result: Result, outages: readonly ErrorPeriod[]): Moment[] {
  const lasting = outages.filter(({ isOpenEnded }) => isOpenEnded);
  const waiting = sumAt(result, "totals", "*", "inFlight");
  // Waiting requests count as errors, although none of them has failed.
  if (waiting.value >= Math.max(REPORTED_MIN * result.scale.k, sum(lasting, ({ errors }) => errors) / 2)) {
    const text = msg`the run ends while ${countIn(result, waiting, countText)} requests are still waiting for a response`;
    return [moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text)];
  }
  if (lasting.length === 0) return [];
  const text = msg`${kinds(result, stepsIn(lasting))} are still failing when the traffic ends`;
  return [moment(result, sumAt(result, "clock", "toMs"), "unrecovered", text)];
}

function moneyEnd(result: Result): Moment[] {
  const { rightAgainAtMs } = result.money;
  if (rightAgainAtMs === null) {
    const text = msg`the run ends before all payments have arrived`;
    return [moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text)];
  }
  if (!hasLateCredits(result) || rightAgainAtMs === 0) return [];
  const right = sumAt(result, "money", "rightAgainAtMs");
  return [moment(result, right, "caughtUp", msg`all payments have reached the users' wallets`)];
}

/**
 * The window from which a queue's messages are neither late nor old enough to expire, if that is under traffic. Expired messages stay missing by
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
  const name = { name: queue };
  const onTimeWindow = windowAfterExpiry(result, queue);
  if (onTimeWindow !== undefined) {
    const at = startOf(result, "partWindowMs", onTimeWindow);
    return moment(result, at, "caughtUp", msg`the queue ${name} is on time again`);
  }
  if (result.books?.[queue]?.rightAgainAtMs === null) {
    const missing = sumAt(result, "books", queue, "missing");
    const left = unprocessedMessages(result, queue);
    const [noun, verb] = left.value === 1 ? ["message", "is"] : ["messages", "are"];
    const endedMs = sumAt(result, "clock", "endedMs");
    const waited = withText(minus(endedMs, sumAt(result, "clock", "toMs")), durationText);
    // The period of a run is that of its traffic, so a later time needs its reason.
    const ends = msg`the run ends${endedMs.value > result.clock.toMs ? msg`, ${waited} after the traffic` : []}`;
    const lost = left.value > 0 ? lossWords(result, queue) : undefined;
    const state =
      lost !== undefined || missing.value > 0
        ? msg`${countIn(result, left, roundedCountText)} ${noun} in the queue ${name} ${verb} ${lost ?? "still unprocessed"}`
        : repeatedMessages(result, queue).value > 0
          ? msg`some messages in the queue ${name} were processed twice`
          : msg`some records of ${name} are still wrong`;
    return moment(result, endedMs, "unrecovered", msg`${ends}; ${state}`);
  }
  const right = sumAt(result, "books", queue, "rightAgainAtMs");
  const text =
    right.value > result.clock.toMs
      ? msg`the queue ${name} catches up only after the traffic has ended`
      : msg`the queue ${name} is on time again`;
  return moment(result, right, "caughtUp", text);
}
