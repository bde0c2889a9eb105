import { sum } from "d3-array";
import { lostInCrowd } from "../../result/derived/unanswered.ts";
import type { Result, Step } from "../../result/result.ts";

/** A step's requests over time by how they ended, in columns wide enough for a chart. Requests in flight at the end are in none. */
export interface Columns {
  readonly fromMs: number;
  readonly toMs: number;
  readonly columnMs: number;
  /** Requests a second with a full answer, with a degraded answer, and without an answer. */
  readonly whole: readonly number[];
  readonly reduced: readonly number[];
  readonly lost: readonly number[];
}

const COLUMNS_MAX = 320;
/** Minimum number of simulated requests in a column, on average. Fewer would show chance. */
const REQUESTS_MIN = 150;
const WIDTHS = [1, 2, 4, 6, 12, 30, 60, 120, 300, 600, 1200, 3600];
/** The chart ends when this share of the requests has ended. */
const SHOWN = 0.995;
/** After the traffic's end this share is enough, so that the tail does not look like a collapse. */
const SHOWN_LATER = 0.95;

/** @param untilMs the chart covers at least the time until then */
export function columnsOf(result: Result, step: Step, untilMs: number): Columns {
  const { series, scale, clock } = result;
  const { full, degraded, refused, failed } = series.steps[step];
  const lost = lostInCrowd(result, step) ?? refused.map((count, w) => count + (failed[w] ?? 0));
  const windowMs = series.stepWindowMs;
  const windows = windowsUntil(
    full.map((count, w) => count + (degraded[w] ?? 0) + (lost[w] ?? 0)),
    lost,
    Math.ceil((Math.min(untilMs, clock.endedMs) - series.fromMs) / windowMs),
    Math.ceil((clock.toMs - series.fromMs) / windowMs),
  );
  const total = sum([full, degraded, lost].flatMap((counts) => counts.slice(0, windows)));
  const isEnough = (width: number) =>
    windows / width <= COLUMNS_MAX && (total / scale.k / windows) * width >= REQUESTS_MIN;
  const fits = WIDTHS.find(isEnough) ?? WIDTHS.find((width) => windows / width <= COLUMNS_MAX) ?? windows;
  // With few requests, a dozen columns still show the course.
  const width = Math.max(1, Math.min(fits, Math.ceil(windows / 12)));
  return {
    fromMs: series.fromMs,
    toMs: series.fromMs + Math.ceil(windows / width) * width * windowMs,
    columnMs: width * windowMs,
    whole: ratesInColumns(full, width, windows, windowMs),
    reduced: ratesInColumns(degraded, width, windows, windowMs),
    lost: ratesInColumns(lost, width, windows, windowMs),
  };
}

/** Counts per window, as requests a second in columns of `width` windows. */
function ratesInColumns(counts: readonly number[], width: number, windows: number, eachMs: number): number[] {
  return Array.from({ length: Math.ceil(windows / width) }, (_, column) => {
    const from = column * width;
    const to = Math.min(windows, from + width);
    return (sum(counts.slice(from, to)) * 1000) / ((to - from) * eachMs);
  });
}

/** Number of windows that hold nearly all requests, and at least `least`. Traffic arrives before window `asked`. */
function windowsUntil(
  ended: readonly number[],
  lost: readonly number[],
  least: number,
  asked: number,
): number {
  const total = sum(ended);
  let seen = 0;
  let badLeft = sum(lost);
  let w = 0;
  const isTail = () =>
    seen >= SHOWN * total ||
    // Late answers alone do not extend the chart, late losses do.
    (w >= asked && seen >= SHOWN_LATER * total && badLeft <= (1 - SHOWN) * total);
  while (w < ended.length && !isTail()) {
    seen += ended[w] ?? 0;
    badLeft -= lost[w++] ?? 0;
  }
  return Math.max(1, Math.min(ended.length, Math.max(w, least)));
}
