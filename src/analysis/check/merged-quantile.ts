/** A quantile of the histograms of several runs, and its bounds. */

import { bisect } from "../../result/bisect.ts";
import type { Observation } from "../../result/figures/figure.ts";
import { binStart, LogBinSum, positionOf, ZEROS } from "../../stats/log-bins.ts";
import {
  type Bounds,
  jackknifeError,
  largestCluster,
  type Reach,
  shareBounds,
  TOGETHER,
  valueBounds,
} from "./bounds.ts";

/** The precision of a bound, as a share of a bin. */
const PRECISION = 1e-3;

type Times = Extract<Observation, { kind: "times" }>;

/** A quantile of all runs, without each run, and of each run. */
interface Scatter {
  readonly value: number;
  readonly without: number[];
  readonly each: number[];
}

/**
 * From this number of runs, the largest of their own quantiles caps the jackknife's bound. That bound does not shrink with more runs if
 * the quantile lies at a step, as between one retransmission and two.
 */
const RUNS_FOR_MAXIMUM = 20;

/**
 * A quantile of the merged histograms and its bounds. The quantile lies above x if a share of more than 1 - p lies
 * above x; the error of that share is the jackknife's over replications (Woodruff 1952 did so for clustered samples).
 * The upper bound is the least x above which surely at most 1 - p lie, but at least the bound from the quantile's own jackknife. Each
 * alone is too low: the first if all runs lack a long queue, the second if a few more timeouts would move the quantile.
 */
export function quantileOf(runs: readonly Times[], p: number) {
  const binsAnOctave = runs[0]?.binsAnOctave ?? 1;
  const merged = new LogBinSum(binsAnOctave);
  for (const observation of runs) merged.add(observation);
  const value = merged.quantile(p);
  /** The quantile of a sum with each run added to it, or taken from it. */
  const withEach = (sum: LogBinSum, sign: 1 | -1, at = p) =>
    runs.map((observation) => {
      sum.add(observation, sign);
      const quantile = sum.quantile(at);
      sum.add(observation, sign === 1 ? -1 : 1);
      return Number.isNaN(quantile) ? value : quantile;
    });
  const without = () => withEach(merged, -1);
  // A verdict asks for bounds twice, and most other callers never do.
  let spread: { tails: Tails; wanted: Scatter; higher: Scatter } | undefined;
  const scatterAt = (at: number): Scatter => ({
    value: merged.quantile(at),
    without: withEach(merged, -1, at),
    each: withEach(new LogBinSum(binsAnOctave), 1, at),
  });
  return {
    value,
    without,
    bounds: (reach: Reach): Bounds => {
      spread ??= { tails: new Tails(runs, p), wanted: scatterAt(p), higher: scatterAt((1 + p) / 2) };
      const { wanted, higher } = spread;
      const largestOfRuns =
        runs.length >= RUNS_FOR_MAXIMUM ? Math.max(...wanted.each) : Number.POSITIVE_INFINITY;
      // A quantile at a step leaps from run to run. A higher one bounds it, too, and may lie beyond the step.
      const highs = [wanted, higher].map(
        ({ value, without, each }) => valueBounds(value, without, reach, each).high,
      );
      return {
        low: spread.tails.leastWhere(reach, ({ low }) => low < 1 - p),
        high: Math.max(
          spread.tails.leastWhere(reach, ({ high }) => high <= 1 - p),
          Math.min(...highs.filter((high) => !Number.isNaN(high)), largestOfRuns),
        ),
      };
    },
  };
}

/**
 * How many values of each run lie above a position. Positions count bins from the first that is not empty; within a
 * bin values are spread evenly. If there are zeros, they are the first bin, which has no width.
 */
class Tails {
  private readonly binsAnOctave: number;
  private readonly samples: readonly number[];
  private readonly whole: number;
  /** Number of bins for zeros. */
  private readonly zeros: 0 | 1;
  /** Position of the least value above zero, as in `positionOf`. */
  private readonly first: number;
  private readonly bins: number;
  /**
   * For each run, how many values lie above the start of each bin from the first on, and above the end of the last.
   */
  private readonly above: readonly Float64Array[];

  /**
   * The least size of a cluster of values: as at the quantile, but at most `TOGETHER`. After a stall the share above the quantile varies
   * widely although the quantile hardly moves, which is no reason to expect such clusters far above it.
   */
  private readonly clustering: number;

  constructor(runs: readonly Times[], p: number) {
    this.binsAnOctave = runs[0]?.binsAnOctave ?? 1;
    this.samples = runs.map(({ samples }) => samples);
    this.whole = this.samples.reduce((sum, n) => sum + n, 0);
    this.zeros = runs.some(({ bins }) => bins[0] === ZEROS) ? 1 : 0;
    let first = Number.POSITIVE_INFINITY;
    let last = Number.NEGATIVE_INFINITY;
    for (const { bins } of runs) {
      const least = bins[0] === ZEROS ? bins[2] : bins[0];
      if (least === undefined) continue;
      first = Math.min(first, positionOf(least));
      last = Math.max(last, positionOf(bins.at(-2) as number));
    }
    this.first = first;
    this.bins = this.zeros + Math.max(0, last - first + 1);
    this.above = runs.map((observation) => this.tailOf(observation));
    const quantile = this.bisect((place) => this.at(place).part <= (1 - p) * this.whole);
    this.clustering = Math.min(TOGETHER, this.clusteringAt(quantile));
  }

  /** The smallest x for which `holds` accepts the share of values above x. It must accept the share for any larger x, too. */
  leastWhere(reach: Reach, holds: (share: Bounds) => boolean): number {
    const holdsAt = (place: number) => {
      const { part, without, largest } = this.at(place);
      const least = this.clustering;
      const clusters = { least, most: Math.max(least, largest) };
      return holds(shareBounds(part, this.whole, without, reach, clusters));
    };
    if (holdsAt(0)) return 0;
    if (!holdsAt(this.bins)) return Number.POSITIVE_INFINITY;
    const place = this.bisect(holdsAt) - this.zeros;
    // No value lies between zero and the smallest positive value.
    if (this.zeros === 1 && place <= PRECISION) return 0;
    const bin = Math.min(this.bins - this.zeros - 1, Math.floor(place));
    const start = binStart(this.first + bin, this.binsAnOctave);
    return start + (place - bin) * (binStart(this.first + bin + 1, this.binsAnOctave) - start);
  }

  /** The least position from which `holds` is true, to the precision. */
  private bisect(holds: (place: number) => boolean): number {
    return bisect({ fails: 0, holds: this.bins }, holds, { precision: PRECISION });
  }

  /** The jackknife's variance of the share above a position, relative to that of independent values. */
  private clusteringAt(place: number): number {
    const { part, without } = this.at(place);
    const share = part / this.whole;
    const variance = (share * (1 - share)) / this.whole;
    return variance > 0 ? Math.max(1, jackknifeError(without) ** 2 / variance) : 1;
  }

  private tailOf({ bins, samples }: Times): Float64Array {
    const above = new Float64Array(this.bins + 1);
    let binned = 0;
    for (let i = 0; i < bins.length; i += 2) {
      const bin = bins[i] as number;
      above[bin === ZEROS ? 0 : this.zeros + positionOf(bin) - this.first] = bins[i + 1] as number;
      binned += bins[i + 1] as number;
    }
    // Values without a bin lie above all that have one.
    above[this.bins] = Math.max(0, samples - binned);
    for (let bin = this.bins - 1; bin >= 0; bin--)
      above[bin] = (above[bin] as number) + (above[bin + 1] as number);
    return above;
  }

  /** The number of values above a position, their share without each single run, and the largest possible cluster. */
  private at(place: number): { part: number; without: number[]; largest: number } {
    const bin = Math.min(this.bins - 1, Math.floor(place));
    const within = place - bin;
    const above = this.above.map(
      (counts) => (1 - within) * (counts[bin] as number) + within * (counts[bin + 1] as number),
    );
    const part = above.reduce((sum, count) => sum + count, 0);
    const { whole, samples } = this;
    const without = samples.map((n, run) =>
      whole > n ? (part - (above[run] as number)) / (whole - n) : part / whole,
    );
    // If nearly all values are above the limit, the few values below it come in clusters.
    const rare = 2 * part > whole ? samples.map((n, run) => n - (above[run] as number)) : above;
    return { part, without, largest: largestCluster(rare) };
  }
}
