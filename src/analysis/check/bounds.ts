/** Bounds of the true value. The probabilities of t and z apply to each side. */
export interface Bounds {
  low: number;
  high: number;
}

/** Quantiles of Student's t and of the normal distribution for the probability of one bound. */
export interface Reach {
  t: number;
  z: number;
}

/** The jackknife's standard error: sqrt((n - 1)/n sum (x_(i) - mean)^2), x_(i) without the i-th replication (Efron 1982). NaN for n < 2. */
export function jackknifeError(without: readonly number[]): number {
  const n = without.length;
  if (n < 2) return Number.NaN;
  const mean = without.reduce((sum, x) => sum + x, 0) / n;
  return Math.sqrt(((n - 1) / n) * without.reduce((sum, x) => sum + (x - mean) ** 2, 0));
}

/** Clusters of counted events, which rarely come alone. Sizes are in the unit of the counts. */
export interface Clusters {
  /** The least average size. */
  least: number;
  /** The largest size. */
  most: number;
}

/**
 * Largest assumed cluster, as a multiple of the count in the worst run. Other runs may be worse than the few that were simulated. With
 * 1, 5 of 100 figures that were 3 % beyond their limit passed if rates differed by 150 % between runs; with 2.5, fewer than 1.
 */
const LARGER_THAN_SEEN = 2.5;

/** @param counts of each run */
export function largestCluster(counts: readonly number[]): number {
  return LARGER_THAN_SEEN * Math.max(0, ...counts);
}

/**
 * Bounds of a positive mean or rate, from its value and its values without each run.
 *
 * Figures of queues and failures are skewed. Low values also scatter less, so the upper end of a plain interval is too low exactly when
 * the figure looks good. This is therefore the union of the plain interval and an interval on a logarithmic scale, with Johnson's
 * correction.
 *
 * @param runs the value of each run, if the figure is their mean; they limit the influence of single runs
 */
export function valueBounds(
  value: number,
  without: readonly number[],
  { t, z }: Reach,
  runs: readonly number[] = [],
): Bounds {
  const cluster = largestCluster(runs);
  const unit = cluster / runs.length;
  const { low, high } = rareCount(value / unit, z);
  const clustered = cluster > 0 ? { low: unit * low, high: unit * high } : undefined;
  const { low: least, high: most } = union(
    plain(value, without, t),
    scaled(value, without, LOGARITHMIC, t, clustered),
  );
  return { low: Math.max(0, least), high: most };
}

/**
 * Bounds of a share, likewise on the logistic scale. They are never narrower than for trials that come in clusters of
 * the smallest size, which also bounds the share if nothing was counted.
 */
export function shareBounds(
  part: number,
  whole: number,
  without: readonly number[],
  { t, z }: Reach,
  { least, most }: Clusters,
): Bounds {
  const share = part / whole;
  const clustered = wilson(part / most, whole / most, z);
  const ofRuns = union(plain(share, without, t), scaled(share, without, LOGISTIC, t, clustered));
  const { low, high } = union(ofRuns, wilson(part / least, whole / least, z));
  return { low: Math.max(0, low), high: Math.min(1, high) };
}

interface Scale {
  to(x: number): number;
  from(y: number): number;
}

const LOGARITHMIC: Scale = { to: Math.log, from: Math.exp };
const LOGISTIC: Scale = { to: (x) => Math.log(x / (1 - x)), from: (y) => 1 / (1 + Math.exp(-y)) };

function plain(value: number, without: readonly number[], t: number): Bounds {
  const half = t * jackknifeError(without);
  return { low: value - half, high: value + half };
}

/**
 * t standard errors on a scale, plus s g (1 + 2 t^2) / (6 n) with g = 2 s: Johnson's (1978) correction for skewness, here that of a gamma
 * distribution whose runs have the standard deviation s. If most runs have counted hardly any events, `clustered` limits this interval. Without
 * `clustered`, a value of 0 has no interval, because 0 has no logarithm.
 */
function scaled(
  value: number,
  without: readonly number[],
  scale: Scale,
  t: number,
  clustered: Bounds | undefined,
): Bounds {
  const middle = scale.to(value);
  const error = jackknifeError(without.map(scale.to));
  const half = t * error + (error ** 2 * (1 + 2 * t * t)) / 3;
  if (!Number.isFinite(middle) || !Number.isFinite(half)) return clustered ?? { low: value, high: value };
  const low = scale.from(middle - half);
  const high = scale.from(middle + half);
  return clustered === undefined
    ? { low, high }
    : { low: Math.max(low, clustered.low), high: Math.min(high, clustered.high) };
}

/** Wilson's interval of a rare count, by the normal distribution of its square root: for the mean of a Poisson count. */
export function rareCount(count: number, z: number): Bounds {
  const centre = count + (z * z) / 2;
  const half = z * Math.sqrt(count + (z * z) / 4);
  return { low: Math.max(0, centre - half), high: centre + half };
}

/** Wilson's interval of a proportion (1927): right near 0 and 1, and where nothing was counted. */
export function wilson(part: number, whole: number, z: number): Bounds {
  const share = part / whole;
  const centre = (part + (z * z) / 2) / (whole + z * z);
  const half = (z / (whole + z * z)) * Math.sqrt(Math.max(0, whole * share * (1 - share)) + (z * z) / 4);
  return { low: Math.max(0, centre - half), high: Math.min(1, centre + half) };
}

/** From the lower low to the higher high. */
export function union(a: Bounds, b: Bounds | undefined): Bounds {
  return b === undefined ? a : { low: Math.min(a.low, b.low), high: Math.max(a.high, b.high) };
}

/**
 * Assumed size of a cluster of failures until the runs show it, because a failed set, line or queue causes many failures. Otherwise a
 * few runs without failures would pass a figure that breaks in every tenth run. It is smaller if all runs show that the system is idle
 * between most requests.
 */
export const TOGETHER = 20;
