import { durationText } from "../../result/number-text.ts";
import { SEEDS_MAX } from "../../result/seeds.ts";
import { tQuantile } from "../../stats/student.ts";
import type { Bounds } from "./bounds.ts";

/** The first half of a sentence: why a verdict is open because of chance. */
export const WITHIN = "the limit is inside the confidence interval";

interface Open extends Bounds {
  readonly value: number;
  readonly limit: number;
  /** Number of seeds so far. */
  readonly seeds: number;
  /** The probability with which each bound may be wrong. */
  readonly alpha: number;
  readonly isShare?: boolean;
}

/**
 * Why a verdict is open, and what would decide it.
 *
 * @param ofSeeds how to get a number of seeds, in words: "--seeds 40"
 * @param runMs length of a run, if a longer run has more requests of the same kind [ms]
 */
export function openText(open: Open, ofSeeds: (seeds: number) => string, runMs?: number): string {
  if (!Number.isFinite(open.value <= open.limit ? open.high : open.low)) {
    const more = open.seeds < SEEDS_MAX ? ofSeeds(Math.min(SEEDS_MAX, MORE * open.seeds)) : "a longer run";
    return `there are too few samples for a confidence interval; ${more} may give a verdict`;
  }
  const enough = seedsToSettle(open);
  if (enough <= SEEDS_MAX) return `${WITHIN}; ${ofSeeds(enough)} would probably give a verdict`;
  // There is no forecast for a limit of 0 % or 100 % that a few exceptions miss.
  return runMs === undefined || Number.isNaN(enough) || enough > LONGER_MAX * open.seeds
    ? `${WITHIN}, and more seeds would hardly help`
    : `${WITHIN}; a run of ${durationText((runMs * enough) / open.seeds, 2)}, with any faults longer in proportion, would probably give a verdict`;
}

/** An open interval cannot be extrapolated, so the advice is this many times the seeds. */
const MORE = 6;

/** A run that would have to be longer by a larger factor is no advice. */
const LONGER_MAX = 1000;

/**
 * Number of seeds that would probably decide the verdict, if the value does not change. The interval shrinks with Student's t and the
 * square root of the number of seeds. For shares it is Wilson's interval, which near 0 and 1 shrinks in proportion to the number.
 *
 * @returns Infinity if it takes more seeds than allowed. For shares it may be any number
 */
function seedsToSettle({ value, low, high, limit, seeds, alpha, isShare }: Open): number {
  const isBelow = value <= limit;
  const reached = isBelow ? high - value : value - low;
  const wanted = Math.abs(limit - value);
  if (isShare) {
    const rare = Math.min(value, 1 - value);
    const sign = isBelow === value < 0.5 ? 1 : -1;
    // Wilson's half width h, solved for z^2 over the number of trials.
    const perTrial = (h: number) => h ** 2 / ((rare + sign * h) * (1 - rare - sign * h));
    return Math.max(seeds + 1, Math.ceil((seeds * perTrial(reached)) / perTrial(wanted)));
  }
  const halfWidth = (n: number) => tQuantile(1 - alpha, n - 1) / Math.sqrt(n);
  for (let n = seeds + 1; n <= SEEDS_MAX; n++)
    if (halfWidth(n) <= (wanted / reached) * halfWidth(seeds)) return n;
  return Number.POSITIVE_INFINITY;
}
