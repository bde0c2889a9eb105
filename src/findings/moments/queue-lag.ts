import { least, max } from "d3-array";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { allowedLagMs, type PartLoad, partLoads } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { type Moment, moment, sinceFault, startOf } from "./moment.ts";
import { isStruck, UTILISATION_QUEUEING } from "./saturation.ts";

/** When the messages of these queues began to be late, unless a fault of the queue explains it. */
export function queueLags(result: Result, queues: readonly string[]): Moment[] {
  const loads = partLoads(result);
  return queues.flatMap((name) => {
    const inSets = loads.flatMap((load) =>
      load.name === name ? { load, window: firstLateWindow(result, load) } : [],
    );
    const first = least(
      inSets.filter(({ window }) => window >= 0),
      ({ window }) => window,
    );
    if (first === undefined) return [];
    const { load, window } = first;
    const why = whyLate(result, load, window);
    // Any backlog shrinks once the traffic is over.
    const isCatchingUp = window <= lastPartWindow(result) && isShrinking(result, load, window);
    // Without a reason for a backlog, messages may be late only because their work takes long.
    const lagging = why.length > 0 ? "so far behind that messages are late" : "late with its messages";
    const state = isCatchingUp ? "catching up, but its messages are still late" : lagging;
    const at = sinceFault(result, startOf(result, "partWindowMs", window), result.series.partWindowMs);
    return moment(result, at, "queueLag", msg`the queue ${{ name }} is ${state}`, why, name);
  });
}

const firstLateWindow = (result: Result, load: PartLoad): number =>
  (load.late ?? []).findIndex(
    (age, w) =>
      (age ?? 0) > 1 &&
      !isStruck(result, load.name, w) &&
      !catchesUp(result, load, w) &&
      hasBacklog(result, load, w),
  );

/** A backlog is past its peak below this share of it. */
const PAST_PEAK = 0.75;

/** Messages may become late only when the backlog of a past spike has been shrinking for a while. */
function isShrinking(
  { series, clock, incidents = [] }: Result,
  { kind, part }: PartLoad,
  window: number,
): boolean {
  const { depth = [] } = series.parts[kind.family]?.[part] ?? {};
  const last = lastPartWindow({ series, clock });
  const hasLaterFault = incidents.some(({ atMs }) => atMs > series.fromMs + window * series.partWindowMs);
  // Other partitions may catch up while a hot one falls behind for good.
  if (window < last && !hasLaterFault && (depth[last] ?? 0) > (depth[window] ?? 0)) return false;
  const isFalling = [0, 1].every((back) => (depth[window - back] ?? 0) < (depth[window - back - 1] ?? 0));
  return isFalling || (depth[window] ?? 0) < PAST_PEAK * (max(depth.slice(0, window), Number) ?? 0);
}

const isDuringFault = (result: Result, window: number): boolean =>
  (result.incidents ?? []).some(({ part }) => isStruck(result, part, window));

/** Whether the backlog is no longer than when a fault of the part ended: its messages are late, but it is catching up. */
function catchesUp(
  { incidents = [], series }: Result,
  { kind, part, name }: PartLoad,
  window: number,
): boolean {
  const { depth = [] } = series.parts[kind.family]?.[part] ?? {};
  return incidents.some((incident) => {
    const end = Math.floor(
      ((incident.untilMs ?? Number.POSITIVE_INFINITY) - series.fromMs) / series.partWindowMs,
    );
    return incident.part === name && end <= window && (depth[window] ?? 0) <= (depth[end] ?? 0);
  });
}

/** Single messages may be late, as those that always fail are. A backlog holds at least this share of what is published in the allowed lag. */
const BACKLOG_MIN = 0.25;

function hasBacklog(result: Result, { kind, part, name }: PartLoad, window: number): boolean {
  const { depth = [], publishedRps = [] } = result.series.parts[kind.family]?.[part] ?? {};
  const published = ((publishedRps[window] ?? 0) * allowedLagMs(result, name).value) / 1000;
  return (
    Math.max(depth[window - 1] ?? 0, depth[window] ?? 0) >=
    Math.max(BACKLOG_MIN * published, REPORTED_MIN / 2)
  );
}

/** Why the messages of a queue are late; empty if the series show no reason. */
function whyLate(result: Result, load: PartLoad, window: number): Sentence {
  const { kind, name, full } = load;
  if (isShrinking(result, load, window)) return [];
  const has = (key: string) => Number(scenarioValue(result, "queues", name, key) ?? 0) > 0;
  // Beside a hot partition, only a run without one of them tells which it is.
  if (has("poison") && !isDuringFault(result, window))
    return has("largest") ? [] : ["messages that always fail hold up the others"];
  if ((max(full.slice(window, window + 2), Number) ?? 0) >= UTILISATION_QUEUEING)
    return msg`its ${kind.what ?? "work"} cannot keep up`;
  if (has("largest") && !isDuringFault(result, window)) return [];
  const {
    byRetry = 0,
    dead = 0,
    late = 0,
    duplicatesStopped = 0,
    writtenTwice = 0,
  } = result.books?.[name] ?? {};
  // A message that outlasts its visibility timeout is tried again, although it does not fail.
  const failed = dead + Math.max(0, byRetry - duplicatesStopped - writtenTwice);
  // A few messages fail in any queue. They are the reason only if they can be most of the late ones.
  return 2 * failed > late ? ["messages fail, and wait for a retry"] : [];
}
