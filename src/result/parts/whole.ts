import { endMsOf } from "../derived/end-of-fault.ts";
import { windowsWithLosses } from "../derived/loss-windows.ts";
import type { Result } from "../result.ts";

interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Each fault with the losses that began during it. Load in this time says nothing about headroom. */
function disturbedSpans(result: Result): Span[] {
  const endMs = result.clock.endedMs;
  const lossWindows = windowsWithLosses(result).map(({ atMs, toMs }) => ({ fromMs: atMs, toMs }));
  return result.timeline.flatMap(({ kind, part, atMs, untilMs }) => {
    if (kind !== "fault") return [];
    let toMs = Math.min(endMsOf(result, { part, atMs, untilMs }) ?? endMs, endMs);
    for (const losses of lossWindows)
      if (losses.fromMs <= toMs && losses.toMs > atMs) toMs = Math.max(toMs, losses.toMs);
    return [{ fromMs: atMs, toMs }];
  });
}

/** Returns whether no fault, nor its aftermath, touched a window. Undefined if every window with traffic was touched. */
export function faultFreeWindowFilter(result: Result): ((window: number) => boolean) | undefined {
  const { fromMs, partWindowMs } = result.series;
  const spans = disturbedSpans(result);
  const isWhole = (window: number): boolean => {
    const atMs = fromMs + window * partWindowMs;
    return !spans.some((span) => span.fromMs < atMs + partWindowMs && span.toMs > atMs);
  };
  const windows = Math.ceil((result.clock.toMs - fromMs) / partWindowMs);
  return Array.from({ length: windows }, (_, window) => window).some(isWhole) ? isWhole : undefined;
}
