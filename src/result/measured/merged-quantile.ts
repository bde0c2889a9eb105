import { bisect } from "../bisect.ts";

/** The latencies of requests that began in one window: their number, and some quantiles in ascending order. */
export interface KnownQuantiles {
  readonly answers: number;
  readonly known: readonly (readonly [quantile: number, ms: number])[];
}

/** How often the range around the quantile is halved: more precise than a histogram's bins. */
const HALVINGS = 40;

/**
 * A quantile of all latencies in several windows. It is not a mean of quantiles, but the latency at which the distributions of the
 * windows together leave the right share above. Between two known quantiles, the share above is assumed to fall with the square root
 * of the latency, which is slower than an exponential distribution and close to real latencies.
 */
export function mergedQuantile(windows: readonly KnownQuantiles[], quantile: number): number | null {
  const counted = windows.filter(({ answers }) => answers > 0);
  const own = counted.flatMap(({ known }) => known.find(([at]) => at === quantile)?.[1] ?? []);
  if (own.length < counted.length || own.length === 0) return null;
  const ends = { fails: Math.min(...own), holds: Math.max(...own) };
  const answers = counted.reduce((sum, window) => sum + window.answers, 0);
  const above = (ms: number) =>
    counted.reduce((sum, window) => sum + window.answers * shareAbove(window.known, ms), 0) / answers;
  return bisect(ends, (ms) => above(ms) <= 1 - quantile, { halvings: HALVINGS });
}

/** The share of latencies above a value, from the two nearest known quantiles. */
function shareAbove(known: readonly (readonly [quantile: number, ms: number])[], ms: number): number {
  const next = known.findIndex(([, at]) => at > ms);
  // Beyond the last quantile the curve continues as between the last two quantiles.
  const [a, b] = next < 0 ? known.slice(-2) : known.slice(Math.max(0, next - 1), next + 1);
  if (a === undefined) return 0;
  if (next === 0) return 1 - a[0] * (ms / a[1]);
  if (b === undefined || a[1] === b[1]) return ms > a[1] ? 0 : 1 - (b ?? a)[0];
  const way = (Math.sqrt(ms) - Math.sqrt(a[1])) / (Math.sqrt(b[1]) - Math.sqrt(a[1]));
  return (1 - a[0]) * ((1 - b[0]) / (1 - a[0])) ** way;
}
