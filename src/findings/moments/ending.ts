import { range, sum } from "d3-array";
import { hasLateCredits, type LateQueue, lateQueues } from "../../result/derived/late-messages.ts";
import { offeredUntil, REPORTED_MIN, WINDOW_MS, type Window } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { repeatedMessages } from "../../result/derived/people-of.ts";
import { unansweredForChart } from "../../result/derived/unanswered.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { minus, msg, type SourcedNumber, sumAt, withText, withTimeText } from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { approximateCountIn, countIn } from "../form/cells.ts";
import { inNumber } from "../run/count-text.ts";
import type { Moment } from "../run/finding.ts";
import { isAfterTraffic } from "../run/outage.ts";
import { GAP_MS } from "../run/outage-times.ts";
import { lossWords, unprocessedMessages } from "../undelivered.ts";
import { lostBetween, type Trouble } from "./losses.ts";
import { answeredIn, moment, requests, startOf, windowAt } from "./moment.ts";

/** The end of the trouble: for requests, for payments, and for each of the scenario's own queues. */
export const ends = (result: Result, windows: readonly Window[], trouble: Trouble): Moment[] => [
  ...requestsEnd(result, windows, trouble),
  ...moneyEnd(result),
  ...lateQueues(result).map((queue) => queueEnd(result, queue)),
];

function requestsEnd(result: Result, windows: readonly Window[], { troubled, lost }: Trouble): Moment[] {
  const { clock } = result;
  const last = troubled.at(-1);
  if (last === undefined) return [];
  const end = endOfLosses(result, last);
  const at = startOf(result, "stepWindowMs", end);
  const hasTrafficEnd = ({ atMs }: Window) => atMs < clock.toMs && atMs + WINDOW_MS >= clock.toMs;
  // After an outage that hit most requests, a calm second is enough.
  const hasEnded =
    lost?.isOpenEnded === false &&
    lost.share.value > LOSS_SHARES.most &&
    at.value < clock.toMs &&
    at.value - (lost.spells.at(-1)?.toMs.value ?? 0) <= QUIET.ms;
  const isOver = hasEnded || isQuiet(result, troubled, last, at.value);
  const waiting = sumAt(result, "totals", "*", "inFlight");
  const isWaiting = last === windows.at(-1) && waiting.value / result.scale.k >= REPORTED_MIN;
  const text = msg`the run ends while ${countIn(result, waiting, countText)} requests are still waiting for a response`;
  const stillWaiting = [moment(result, sumAt(result, "clock", "endedMs"), "unrecovered", text)];
  // Waiting requests count as lost in the last window, although none of them has failed.
  if (isWaiting && 2 * waiting.value >= last.lost) return stillWaiting;
  const isLater = lost !== undefined && isAfterTraffic(result, lost);
  const crowd = sumAt(result, "series", "steps", "*", "inFlight", windowAt(result, clock.toMs) - 1);
  // Some requests are in flight at any time.
  if (isLater && Math.abs(crowd.value - lost.count.value) <= lost.count.value / 2) {
    const waits = msg`the traffic ends while ${countIn(result, crowd, roundedCountText)} requests are still waiting for a response`;
    return [moment(result, sumAt(result, "clock", "toMs"), "unrecovered", waits)];
  }
  if (!isLater && (lost?.isOpenEnded === true || (troubled.some(hasTrafficEnd) && !isOver)))
    return [stillFailing(result, lost)];
  if (isWaiting) return stillWaiting;
  const trafficEnd = windowAt(result, clock.toMs);
  const next = windows[windows.indexOf(last) + 1];
  const after = isOver ? { span: [end, trafficEnd] as const } : next;
  if (after === undefined || requests(result, after.span, "full", "degraded").value === 0)
    return lostBetween(result, at.value, clock.endedMs).value > 0
      ? []
      : [
          moment(result, at, "recovery", [
            at.value > clock.toMs ? "the last errors occur, after the traffic has ended" : "errors stop",
          ]),
        ];
  const share = answeredIn(result, after);
  const isNearlyAll = share.value >= LOSS_SHARES.nearlyAll;
  // The first finding leaves out the few losses after an outage.
  const main = lost?.spells.at(-1)?.toMs ?? at;
  const since = lostBetween(result, main.value, at.value);
  const hasTail = at.value - main.value > GAP_MS && since.value > 0;
  const tail = answeredIn(result, { span: [windowAt(result, main.value), end] });
  // The losses of a later fault are no tail of this outage.
  const hasLaterFault = result.incidents?.some(({ atMs }) => main.value < atMs && atMs < at.value) === true;
  if ((!isNearlyAll || hasLaterFault) && hasTail && tail.value > LOSS_SHARES.most)
    return [moment(result, main, "recovery", ["most requests succeed again"])];
  if (isNearlyAll && hasTail) {
    if (goesOnFailing(result, [end, trafficEnd])) return [];
    const which = tail.value >= LOSS_SHARES.nearlyAll ? "nearly all" : "most";
    const more = msg`${countIn(result, since, roundedCountText)} more ${inNumber(since, ["errors"])} until ${withTimeText(result, at)}`;
    return tail.value > LOSS_SHARES.most
      ? [moment(result, main, "recovery", msg`${which} requests succeed again; ${more}`)]
      : [moment(result, at, "recovery", ["nearly all requests succeed again"])];
  }
  const wasDown = troubled.some((window) => answeredIn(result, window).value < 1 - LOSS_SHARES.most);
  if (!wasDown) {
    if (isNearlyAll && goesOnFailing(result, [end, trafficEnd])) return [];
    const part = isNearlyAll ? "nearly all" : withText(share, (share) => `about ${percentText(share, 2)}`);
    return [moment(result, at, "recovery", msg`${part}${isNearlyAll ? "" : " of"} requests succeed again`)];
  }
  const detail = isNearlyAll
    ? []
    : msg`${withText(share, (share) => `about ${percentText(share, 2)}`)} of them`;
  return [moment(result, firstAnswer(result, end), "recovery", ["requests succeed again"], detail)];
}

/** If the first finding has an end time, the losses after that time are counted. Otherwise the two sentences would disagree. */
function stillFailing(result: Result, lost: Trouble["lost"]): Moment {
  const end = endOfTraffic(result);
  const since = lost?.isOpenEnded || lost?.rest ? undefined : lost?.spells.at(-1)?.toMs;
  const later = since && lostBetween(result, since.value, end.value);
  const text =
    since && later?.value
      ? msg`the traffic ends, with ${countIn(result, later, roundedCountText)} more ${inNumber(later, ["errors"])} since ${withTimeText(result, since)}`
      : ["requests are still failing when the traffic ends"];
  return moment(result, end, "unrecovered", text);
}

/** If requests are rare, or clients wait for their answers, the last failure may come long before the first answer. */
function firstAnswer(result: Result, from: number): SourcedNumber {
  const later = range(from, windowAt(result, result.clock.toMs));
  const first = later.find((window) => requests(result, [window, window + 1], "full", "degraded").value > 0);
  return startOf(result, "stepWindowMs", first ?? from);
}

/** The end of the simulated period, or the last request if that came long before. */
function endOfTraffic(result: Result): SourcedNumber {
  const until = Math.max(...stepsOf(result).map((step) => offeredUntil(result, step)));
  const last = startOf(result, "stepWindowMs", until);
  return last.value + WINDOW_MS < result.clock.toMs ? last : sumAt(result, "clock", "toMs");
}

/** Whether some kind of request goes on failing. If it is rare, nearly all requests of the whole system are answered nevertheless. */
const goesOnFailing = (result: Result, span: readonly [number, number]): boolean =>
  stepsOf(result).some((step) => {
    const { full, degraded } = result.series.steps[step];
    const [lost = 0, ...answered] = [unansweredForChart(result, step), full, degraded].map((counts) =>
      sum(counts.slice(...span)),
    );
    const isMany = lost / result.scale.k >= REPORTED_MIN;
    return isMany && lost > (1 - LOSS_SHARES.nearlyAll) * (lost + sum(answered));
  });

/** Minimum time without losses before the end of the traffic [ms], and number of losses that it would have had, for the trouble to be over. */
const QUIET = { ms: 2000, losses: 5 };

/** Whether no requests were lost for long enough before the traffic ended, compared with the usual time between losses. */
function isQuiet(result: Result, troubled: readonly Window[], last: Window, endMs: number): boolean {
  const { clock, scale } = result;
  const recent = troubled.filter(({ toMs }) => toMs >= last.atMs);
  const lost = recent.reduce((sum, window) => sum + window.lost, 0);
  const beginMs = startOf(result, "stepWindowMs", startOfLosses(result, recent[0] ?? last)).value;
  const everyMs = (endMs - beginMs) / (lost / scale.k);
  const quietMs = clock.toMs - endMs;
  return quietMs >= QUIET.ms && quietMs >= QUIET.losses * everyMs;
}

/** The first step window with an unanswered request. */
function startOfLosses(result: Result, { span: [from, to] }: Window): number {
  const lost = stepsOf(result).map((step) => unansweredForChart(result, step));
  for (let begin = from; begin < to; begin++)
    if (lost.some((counts) => (counts[begin] ?? 0) > 0)) return begin;
  return from;
}

/** The step window after the last one with an unanswered request. */
function endOfLosses(result: Result, { span: [from, to] }: Window): number {
  const lost = stepsOf(result).map((step) => unansweredForChart(result, step));
  for (let end = to; end > from; end--) if (lost.some((counts) => (counts[end - 1] ?? 0) > 0)) return end;
  return to;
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

function queueEnd(result: Result, { queue, late }: LateQueue): Moment {
  const name = { name: queue };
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
  const came = msg`${approximateCountIn(result, late)} messages were late`;
  const text =
    right.value > result.clock.toMs
      ? msg`the queue ${name} catches up only after the traffic has ended`
      : msg`the queue ${name} is on time again`;
  return moment(result, right, "caughtUp", text, came);
}
