import { group } from "d3-array";
import { withEnds } from "../result/derived/event-facts.ts";
import type { Result, TimelineEvent } from "../result/result.ts";
import type { Span } from "../result/span.ts";

/** Something that lasted: a fault, a mask, a round. */
export interface Interval extends Span {
  readonly part: string;
  readonly text: string;
}

/** When one part was on one rung of its ladder. */
export interface RungSpan extends Interval {
  readonly rung: string;
}

/** Makes a span of each rung that a part took and gave back. One that was never given back ends with the run. */
export function rungSpans(timeline: Result["timeline"], toMs: number): RungSpan[] {
  const rungs = timeline.filter(({ kind }) => kind === "rung").sort((a, b) => a.atMs - b.atMs);
  return withEnds(rungs).flatMap((event) => {
    const { atMs, untilMs, part, text, rung } = event;
    if (untilMs === undefined || rung === undefined) return [];
    return [{ fromMs: atMs, toMs: untilMs ?? toMs, part, text, rung }];
  });
}

/**
 * The events of a kind as intervals. An interval ends at the event's `untilMs`. Without `untilMs`, it ends at the next event of the
 * kind `endedBy` with the same part and observer, or at the end of the charts.
 */
export function intervals(
  result: Result,
  kind: TimelineEvent["kind"],
  toMs: number,
  endedBy?: TimelineEvent["kind"],
): Interval[] {
  const partAndObserver = (event: TimelineEvent) => JSON.stringify([event.part, event.observer]);
  const ends = group(
    result.timeline.filter((event) => event.kind === endedBy),
    partAndObserver,
  );
  const found = result.timeline
    .filter((event) => event.kind === kind)
    .map((event) => {
      const end = ends.get(partAndObserver(event))?.find(({ atMs }) => atMs > event.atMs);
      const until = event.untilMs ?? end?.atMs ?? toMs;
      return { fromMs: event.atMs, toMs: Math.min(until, toMs), part: event.part, text: event.text };
    })
    .sort((a, b) => a.fromMs - b.fromMs);
  // Two districts may have recorded the same fault.
  const seen = new Set<string>();
  return found.filter(({ fromMs, part, text }) => {
    const key = JSON.stringify([fromMs, part, text]);
    return !seen.has(key) && seen.add(key);
  });
}
