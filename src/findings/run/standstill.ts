import { greatest, max, median, sum } from "d3-array";
import { LONG_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { minus, msg, type Sentence, withText, withTimeText } from "../../result/text/message.ts";
import { requestNoun } from "../first-screen/words.ts";
import { startOf, windowAt } from "../moments/moment.ts";
import { hasClosedClients } from "./closed-clients.ts";

/** Minimum duration of a standstill of closed clients [ms]. */
const DURATION_MIN_MS = 3000;
/** Minimum number of simulated responses that would usually fall into a standstill. */
const RESPONSES_MIN = 30;
/** Clients are failing rather than waiting if each has more errors than this during a standstill. */
const ERRORS_PER_CLIENT_MAX = 2;

/** A time in which requests of one type (`step`) are in flight, and none gets a response. */
interface Standstill {
  readonly step: Step;
  /** Indexes of time windows; `to` is excluded. */
  readonly from: number;
  to: number;
}

/**
 * Describes the longest standstill of a run; undefined if it has none. Budgets may overlook one: *closed* clients wait for a response
 * before they send the next request, so error rates and percentiles hardly change (coordinated omission).
 */
export function standstillText(result: Result): Sentence | undefined {
  const standstills = stepsOf(result).flatMap((step) => notableStandstills(result, step));
  const longest = greatest(standstills, ({ from, to }) => to - from);
  if (longest === undefined) return undefined;

  const noun = requestNoun(result, longest.step);
  const start = startOf(result, "stepWindowMs", longest.from);
  const end = startOf(result, "stepWindowMs", windowAfterWaiting(result, longest));
  const startText = withTimeText(result, start);
  const duration = withText(minus(end, start), (ms) => durationText(ms));
  const isClosed = hasClosedClients(result, longest.step);
  if (isClosed && areClientsFailing(result, longest))
    return msg`all ${noun} failed for ${duration}, starting at ${startText}. Each client waits for one request to fail before it sends the next, so the budgets may count too few errors`;
  const warning = isClosed
    ? ". Their clients sent few other requests meanwhile, so the budgets hardly count this wait (coordinated omission)"
    : "";
  return msg`from ${startText} to ${withTimeText(result, end)}, ${noun} had to wait: no response came for ${duration}${warning}`;
}

/** The standstills of a request type that are too long to be chance. */
function notableStandstills(result: Result, step: Step): Standstill[] {
  const { series, clock, scale } = result;
  const { full, degraded, inFlight } = series.steps[step];
  const responses = full
    .slice(0, windowAt(result, clock.toMs))
    .map((count, window) => count + (degraded[window] ?? 0));
  const usualResponses = (median(responses.filter((count) => count > 0)) ?? 0) / scale.k;
  const standstills = standstillsIn(step, responses, inFlight).filter(
    ({ from, to }) => (to - from) * usualResponses >= RESPONSES_MIN,
  );
  const durationMs = ({ from, to }: Standstill) => (to - from) * series.stepWindowMs;
  if (hasClosedClients(result, step))
    return standstills.filter((standstill) => durationMs(standstill) >= DURATION_MIN_MS);

  // Open clients keep sending. If many of their requests fail, another finding reports that.
  const hasManyErrors = unansweredRequests(result, step).value >= REPORTED_MIN * scale.k;
  if (hasPackets(result) || hasManyErrors) return [];
  return standstills.filter((standstill) => {
    const hadResponses = responses.slice(0, standstill.from).some((count) => count > 0);
    const areManyWaiting = (inFlight[standstill.to - 1] ?? 0) >= RESPONSES_MIN * scale.k;
    return durationMs(standstill) >= LONG_MS && hadResponses && areManyWaiting;
  });
}

/** Only a response ends a standstill. A window without requests in flight does not, because clients that gave up may pause. */
function standstillsIn(step: Step, responses: readonly number[], inFlight: readonly number[]): Standstill[] {
  const standstills: Standstill[] = [];
  let current: Standstill | undefined;
  for (const [window, count] of responses.entries()) {
    if (count > 0) current = undefined;
    if (count > 0 || (inFlight[window] ?? 0) === 0) continue;
    if (current === undefined) {
      current = { step, from: window, to: window };
      standstills.push(current);
    }
    current.to = window + 1;
  }
  return standstills;
}

/** The window in which the wait is over. Clients may go on waiting after the traffic has ended. */
function windowAfterWaiting({ series }: Result, { step, to }: Standstill): number {
  const { full, degraded, inFlight } = series.steps[step];
  const responsesIn = (window: number) => (full[window] ?? 0) + (degraded[window] ?? 0);
  let window = to;
  while ((inFlight[window] ?? 0) > 0 && responsesIn(window) === 0) window++;
  return window;
}

/** Whether closed clients give up again and again, instead of waiting for the whole standstill. */
function areClientsFailing({ series }: Result, { step, from, to }: Standstill): boolean {
  const { refused, failed, inFlight } = series.steps[step];
  const errors = sum([...refused.slice(from, to), ...failed.slice(from, to)]);
  const clients = max(inFlight.slice(from, to)) ?? 0;
  return errors > ERRORS_PER_CLIENT_MAX * clients;
}
