/** Tells consumers that work off a backlog from consumers that are overloaded. Both are busy all the time, and so is the service that they call. */
import { range, sum } from "d3-array";
import { callEnds, calleeOf, unqualified } from "../component-id.ts";
import { lastPartWindow } from "../derived/last-window.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { FULL, type PartLoad } from "./part-loads.ts";
import { consumerRows, metricsOfRow, type UtilisationRow } from "./utilisation.ts";

/** Number of windows before the end of the traffic in which a backlog must have shrunk. */
const WINDOWS = 3;
/** It must have shrunk by this many standard deviations of the number of messages. */
const DEVIATIONS = 3;

const lastWindows = (result: Result): number[] =>
  range(lastPartWindow(result) + 1 - WINDOWS, lastPartWindow(result) + 1);

/**
 * Whether consumers processed clearly more messages than arrived at the end. After a spike, the age of the oldest message peaks much later than
 * the depth. So the age counts only if one partition or user can fall behind while the others catch up.
 */
export function isDraining(result: Result, row: UtilisationRow): boolean {
  const { publishedRps = [], doneRps = [], oldestAgeMs = [] } = metricsOfRow(result, row);
  const windows = lastWindows(result);
  const messagesIn = (rates: typeof doneRps, window: number) =>
    (Number(rates[window]) * result.series.partWindowMs) / 1000 / result.scale.k;
  const surpluses = windows.map((window) => messagesIn(doneRps, window) - messagesIn(publishedRps, window));
  const messages = sum(windows, (window) => messagesIn(doneRps, window) + messagesIn(publishedRps, window));
  const isShrinking =
    surpluses.every((surplus) => surplus > 0) && sum(surpluses) > DEVIATIONS * Math.sqrt(messages);
  const last = lastPartWindow(result);
  const isYounger = Number(oldestAgeMs[last]) < Number(oldestAgeMs[last - 1]);
  return isShrinking && (isYounger || !hasSeparateBacklogs(result, row.name));
}

function hasSeparateBacklogs(result: Result, queue: string): boolean {
  const setting = (key: string) => scenarioValue(result, "queues", queue, key);
  return setting("largest") !== undefined || setting("readBy") === "owner" || setting("order") === "user";
}

/** Whether a service or pool is busy only because consumers work off a backlog through it. */
export function isOnlyCatchingUp(result: Result, load: PartLoad): boolean {
  const [caller = ""] = callEnds(load.name);
  const queues = Object.keys(result.books ?? {}).filter((queue) => calledBy(result, queue).has(caller));
  const saturated = queues
    .flatMap((queue) => consumerRows(result, queue))
    .filter(({ busy }) => Number(busy[lastPartWindow(result)]) > FULL);
  return (
    saturated.length > 0 && saturated.every((row) => isDraining(result, row)) && !isPilingUp(result, load)
  );
}

/** The services and external services that the consumers of a queue call, directly or through others. */
function calledBy(result: Result, queue: string): Set<string> {
  const first = scenarioValue(result, "queues", queue, "calls");
  const called = new Set(typeof first === "string" ? [unqualified(first)] : []);
  const calls = Object.keys(result.series.parts.calls ?? {});
  // The loop also visits the names that it adds.
  for (const caller of called)
    for (const call of calls) if (callEnds(call)[0] === caller) called.add(calleeOf(call));
  return called;
}

/** A wait or a number of busy threads that grows by this factor does not do so by chance. */
const GROWTH_MIN = 1.2;

/** Consumers wait for each response, so only other callers can make calls pile up, or be refused. */
function isPilingUp(result: Result, load: PartLoad): boolean {
  const { waitMeanMs = [], poolWaitMeanMs = [], threadsUtilisation = [] } = metricsOfRow(result, load);
  const windows = lastWindows(result);
  const [first = 0, last = 0] = [windows[0], windows.at(-1)];
  return (
    windows.some((window) => Number(load.lost[window]) > 0) ||
    [waitMeanMs, poolWaitMeanMs, threadsUtilisation].some(
      (values) => Number(values[last]) > GROWTH_MIN * Number(values[first]),
    )
  );
}
