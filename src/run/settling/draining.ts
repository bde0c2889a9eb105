/** Tells whether a queue's backlog is draining at the end of a period. */
import { max, pairs } from "d3-array";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";

/** One value for each time window of the period. */
type Series = readonly number[];

interface Backlog {
  /** Number of waiting messages. */
  readonly depths: Series;
  /** Age of the oldest message [ms]. */
  readonly ages: Series;
}

/** A backlog has shrunk if it ends below this share of its first depth. */
const SHRUNK_SHARE = 0.9;
/** A series is past its peak if it ends below this share of the peak. */
const PAST_PEAK_SHARE = 0.97;
/** Number of windows at the end in which a falling series does not rise. */
const FALLING_WINDOWS = 3;
/** If the age grows by this share of the time, the oldest message may be stuck. */
const STUCK_GROWTH = 0.9;

/** The depth and the age must both show it. There are three independent patterns, and any one of them is enough. */
export const isDraining = (backlog: Backlog): boolean =>
  drainsSteadily(backlog) || drainsSlowly(backlog) || drainsAfterBurst(backlog);

/** Depth and age both fall. A backlog that arose within the period, as after a replay, is compared with its peak instead of its start. */
function drainsSteadily({ depths, ages }: Backlog): boolean {
  const hasMadeProgress = hasShrunk(depths) || (hasHalvedSincePeak(depths) && hasHalvedSincePeak(ages));
  return hasMadeProgress && isFalling(depths) && isFalling(ages);
}

/** A backlog that drains slowly grows in some windows by chance, so it need not fall in the last ones. */
function drainsSlowly({ depths, ages }: Backlog): boolean {
  return hasShrunk(depths) && isPastPeak(ages);
}

/** The age rises until the consumers reach the last message of a burst, so its first drop is enough. */
function drainsAfterBurst({ depths, ages }: Backlog): boolean {
  return hasHalvedSincePeak(depths) && isFalling(depths) && hasJustDropped(ages);
}

/**
 * Whether the backlog will be gone before any message can reach an age, although the age may still rise. It is assumed to shrink as in the whole
 * period or as in the last windows, whichever is slower.
 */
export function emptiesInTime({ depths, ages }: Backlog, ageMaxMs: number): boolean {
  const isMoving = last(ages) - (ages.at(-2) ?? 0) < STUCK_GROWTH * PART_WINDOW_MS;
  if (!(isMoving && hasShrunk(depths) && isFalling(depths))) return false;
  const perWindow = Math.min(fallPerWindow(depths), fallPerWindow(depths.slice(-FALLING_WINDOWS)));
  return last(ages) + (PART_WINDOW_MS * last(depths)) / perWindow <= ageMaxMs;
}

const last = (series: Series): number => series.at(-1) ?? 0;
const peak = (series: Series): number => max(series) ?? 0;

const fallPerWindow = (series: Series): number => ((series[0] ?? 0) - last(series)) / (series.length - 1);
const hasShrunk = (series: Series): boolean => last(series) < SHRUNK_SHARE * (series[0] ?? 0);
const hasHalvedSincePeak = (series: Series): boolean => last(series) <= peak(series) / 2;
const isPastPeak = (series: Series): boolean => last(series) < PAST_PEAK_SHARE * peak(series);
const hasJustDropped = (series: Series): boolean => last(series) < (series.at(-2) ?? 0);
const isFalling = (series: Series): boolean =>
  series.length >= FALLING_WINDOWS &&
  pairs(series.slice(-FALLING_WINDOWS)).every(([before, after]) => after <= before);
