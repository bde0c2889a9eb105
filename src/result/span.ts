/** Simulated time from one moment up to another, [fromMs, toMs) since the start [ms]. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The times covered by any of the spans: in order, without overlaps. */
export function mergedSpans(spans: readonly Span[]): Span[] {
  const all: Span[] = [];
  for (const span of spans.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = all.at(-1);
    if (last !== undefined && span.fromMs <= last.toMs)
      all[all.length - 1] = { ...last, toMs: Math.max(last.toMs, span.toMs) };
    else all.push({ fromMs: span.fromMs, toMs: span.toMs });
  }
  return all;
}

/** The time that two spans have in common, as a share of the longer span. */
export const overlapShare = (a: Span, b: Span): number =>
  Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs)) /
  Math.max(a.toMs - a.fromMs, b.toMs - b.fromMs);
