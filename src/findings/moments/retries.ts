/** The entries of a run's timeline ("moments") that are about retries, of clients and of services. */
import { greatest } from "d3-array";
import { callEnds } from "../../result/component-id.ts";
import { busyWindows, LOSS_WINDOW_MS, REPORTED_MIN, type Window } from "../../result/derived/loss-windows.ts";
import { factorText } from "../../result/number-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { type Moment, moment, requests, sinceFault, startOf } from "./moment.ts";

/** Minimum number of attempts per request for retries to be reported. */
const RETRIES_MIN = 1.5;
/** Reported retries count as begun once there are this many attempts per request. */
const RETRIES_BEGIN = 1.1;

const attemptsPerRequest = ({ offered, attempts }: Window): number => attempts / offered;

const withFactorText = (factor: SourcedNumber) => withText(factor, (value) => factorText(value, 2));

/** A timeline entry for when clients began to retry, if they retry much. */
export function retries(result: Result, allWindows: readonly Window[]): Moment[] {
  const windows = busyWindows(allWindows);
  const firstReported = windows.findIndex((window) => attemptsPerRequest(window) >= RETRIES_MIN);
  if (firstReported < 0) return [];
  // Retries may build up for minutes before they are many.
  const lastQuiet = windows
    .slice(0, firstReported)
    .findLastIndex((window) => attemptsPerRequest(window) < RETRIES_BEGIN);
  const firstWindow = windows[lastQuiet + 1] as Window;
  const start = startOf(result, "stepWindowMs", firstWindow.span[0]);
  const worstWindow = greatest(windows, attemptsPerRequest) as Window;
  const detail = clientAttemptsText(result, worstWindow);
  return [moment(result, sinceFault(result, start, LOSS_WINDOW_MS), "retries", ["clients retry"], detail)];
}

function clientAttemptsText(result: Result, { span }: Window): Sentence {
  const inWindow = dividedBy(requests(result, span, "attempts"), requests(result, span, "offered"));
  const inRun = dividedBy(sumAt(result, "totals", "*", "attempts"), sumAt(result, "totals", "*", "offered"));
  // Take the run's mean if it is higher. Retries after a long pause may fall into quiet windows, which were left out.
  const attempts = inRun.value > inWindow.value ? inRun : inWindow;
  const attemptsMax = 1 + clientRetriesMax(result);
  // When few requests begin, the attempts of earlier ones push the ratio above the limit, which would read as a bug.
  if (!hasPackets(result) && attemptsMax > 1 && attempts.value > attemptsMax)
    return msg`each request makes up to ${withText(constant(attemptsMax), String)} attempts`;
  return msg`up to ${withFactorText(attempts)} attempts per new request`;
}

function clientRetriesMax(result: Result): number {
  const paths = [["client"], ...stepsOf(result).map((step) => ["requests", step])];
  return Math.max(...paths.map((path) => Number(scenarioValue(result, ...path, "retries") ?? 0)));
}

/** A call from one service to another that is retried much. */
interface RetriedCall {
  readonly call: string;
  readonly firstWindow: number;
  /** The window with the most attempts per call, and the number of all its attempts. */
  readonly worstWindow: number;
  readonly attempts: number;
}

/** A timeline entry for the service whose retries put most load on another service, and may keep it down. */
export function serviceRetries(result: Result): Moment[] {
  const { parts, partWindowMs } = result.series;
  const retriedCalls = Object.keys(parts.calls ?? {})
    .map((call) => retriesOfCall(result, call))
    .filter((retried) => retried !== undefined);
  const heaviest = greatest(retriedCalls, ({ attempts }) => attempts);
  if (heaviest === undefined) return [];
  const { call, firstWindow, worstWindow } = heaviest;
  const [caller = "", callee = ""] = callEnds(call);
  const attemptsPerCall = sumAt(result, "series", "parts", "calls", call, "tries", worstWindow);
  const text = msg`${{ name: caller }} retries calls to ${{ name: callee }}`;
  const detail = msg`up to ${withFactorText(attemptsPerCall)} attempts per call on average`;
  const at = sinceFault(result, startOf(result, "partWindowMs", firstWindow), partWindowMs);
  return [moment(result, at, "retries", text, detail)];
}

/** Undefined if the call is never retried enough to be reported. */
function retriesOfCall(result: Result, call: string): RetriedCall | undefined {
  const { parts, partWindowMs } = result.series;
  const { tries = [], callsRps = [] } = parts.calls?.[call] ?? {};
  const [caller = "", callee = ""] = callEnds(call);
  const retriesMax = scenarioValue(result, "services", caller, "calls", callee, "retries");
  const attemptsMax = typeof retriesMax === "number" ? retriesMax + 1 : Number.POSITIVE_INFINITY;
  const windows = tries
    .map((attemptsPerCall, index) => ({
      index,
      attemptsPerCall: attemptsPerCall ?? 0,
      calls: ((callsRps[index] ?? 0) * partWindowMs) / 1000,
    }))
    .filter(({ calls }) => calls >= REPORTED_MIN * result.scale.k)
    // When few calls begin, the attempts of earlier ones push the ratio above the limit.
    .filter(({ attemptsPerCall }) => attemptsPerCall >= RETRIES_MIN && attemptsPerCall <= attemptsMax);
  const worst = greatest(windows, ({ attemptsPerCall }) => attemptsPerCall);
  const [first] = windows;
  if (first === undefined || worst === undefined) return undefined;
  const attempts = worst.calls * worst.attemptsPerCall;
  return { call, firstWindow: first.index, worstWindow: worst.index, attempts };
}
