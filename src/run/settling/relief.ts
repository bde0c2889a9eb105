/**
 * Whether a late event has ended the growth of a wait. The kind of an event only says that it may have: more servers do not help if a pool is
 * the bottleneck. So the run must also show that the wait has stopped rising.
 */

import { max, range } from "d3-array";
import type { TimelineEvent } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { SteadySpan } from "./steady-span.ts";

export interface RelievablePeriod extends SteadySpan {
  /** When the last event that may have ended the growth in this period takes effect. */
  readonly reliefMs?: number | undefined;
}

export const ROUTE_CHANGES: readonly TimelineEvent["kind"][] = ["switch", "switchBack"];

/** Kinds of events that can add capacity or shed load at once. */
const RELIEVING: readonly TimelineEvent["kind"][] = ["action", "rung", "join", ...ROUTE_CHANGES];

/** When an event adds capacity or sheds load. Undefined if it cannot, like an autoscaler that stops or replaces servers. */
export function reliefMsOf(event: TimelineEvent, { services, queues }: Scenario): number | undefined {
  const { kind, part, atMs, servers = 0, consumers = 0 } = event;
  if (kind === "scale" && servers > 0) return atMs + (services?.[part]?.start?.takes ?? 0);
  if (consumers > 0) return atMs + (queuesByName(queues).get(part)?.start?.takes ?? 0);
  return RELIEVING.includes(kind) ? atMs : undefined;
}

/**
 * An autoscaler or a degradation rule lets a wait rise and fall, so only a new maximum at the end of the run shows that it still grows.
 *
 * @param levelIn the wait, or the number of waiting calls, in a window of the components' series
 */
export function isRelieved(
  { fromMs, reliefMs, repeatsMs = 0 }: RelievablePeriod,
  run: Span,
  levelIn: (window: number) => number,
): boolean {
  if (reliefMs === undefined) return false;
  const windowsUntil = (ms: number) => (ms - run.fromMs) / PART_WINDOW_MS;
  const highestIn = (from: number, to: number) => max(range(from, to), levelIn) ?? Number.NaN;
  const end = Math.floor(windowsUntil(run.toMs));
  const lastCycle = end - Math.max(1, Math.round(repeatsMs / PART_WINDOW_MS));
  const firstRelieved = Math.min(lastCycle, Math.ceil(windowsUntil(reliefMs)));
  return highestIn(lastCycle, end) <= highestIn(Math.floor(windowsUntil(fromMs)), firstRelieved);
}
