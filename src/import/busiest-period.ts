/** Finds the peak of measured traffic, with a sliding window over the readings of request counters. */
import { greatest, pairs, rollup, sort, sum } from "d3-array";
import { type Counter, growth, type Period } from "./saved-counters.ts";

/** Length of the busiest period that counts as a peak [ms]. */
const PEAK_MS = 5 * 60_000;
/** A peak below this multiple of the mean is chance. */
const PEAK_MIN = 1.1;

/** The busiest part of a period, and its rate as a multiple of the mean. Without a clear peak, it is the whole period. */
export function busiestPeriod(
  counters: readonly Counter[],
  period: Period,
): { peak: number; busiest: Period } {
  const { fromMs, toMs } = period;
  const increments = counters.flatMap(({ readings }) =>
    pairs(readings).map(([[, before], [at, value]]) => ({ at, requests: growth(before, value) })),
  );
  const requestsByTime = rollup(
    increments,
    (same) => sum(same, (increment) => increment.requests),
    ({ at }) => at,
  );
  const times = sort(requestsByTime.keys());
  const meanRate = sum(requestsByTime.values()) / (toMs - fromMs);
  const windows = times.flatMap((end) => {
    const within = times.filter((at) => at > end - PEAK_MS && at <= end);
    // A reading counts the requests since the previous reading, so the window begins there.
    const begin = times[times.indexOf(within[0] ?? end) - 1] ?? fromMs;
    const peak = sum(within, (at) => requestsByTime.get(at) ?? 0) / (end - begin) / meanRate;
    const isPeak = end - begin >= PEAK_MS && peak >= PEAK_MIN;
    return isPeak ? { peak, busiest: { fromMs: begin, toMs: end } } : [];
  });
  return greatest(windows, ({ peak }) => peak) ?? { peak: 1, busiest: period };
}
