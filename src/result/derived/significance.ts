/**
 * How precise is one run? Another seed loses other requests, and often clearly more or fewer: a full queue rejects many at once. All texts about
 * single runs follow these rules. `test/study/seeds.study.ts` measures the differences between seeds.
 */
import type { Result } from "../result.ts";

/** A difference of this many standard deviations is no chance. For independent events, two would be enough. */
const SIGMAS = 4;
/** Counts of failures are precise to a tenth at best, however many requests were simulated. */
const TENTH = 0.1;

/**
 * Whether two runs differ by more than chance.
 *
 * @param k the scale, 1/k
 */
export const isSignificant = (a: number, b: number, k: number): boolean =>
  Math.abs(a - b) > maxSeedDifference(a + b, k);

/** How far another seed's count may differ. */
export const maxSeedDifference = (count: number, k = 1): number => SIGMAS * Math.sqrt(k * count);

/** At a coarse scale, shares are within this of those at a nine times finer scale: `test/study/scale.study.ts`. */
export const SCALE_ERROR = 0.013;

/** The first multiple of a step that is within a distance of the value, or else the value. */
const roundedWithin = (value: number, distance: number, steps: readonly number[]): number =>
  steps
    .map((step) => Number((step * Math.round(value / step)).toPrecision(3)))
    .find((near) => Math.abs(near - value) <= distance) ?? value;

/** The roundest number within a tenth of the value: 50,000 for 53,300, 2.5 million for 2,630,000. */
export function approximate(value: number): number {
  const size = 10 ** Math.ceil(Math.log10(Math.abs(value)));
  return roundedWithin(value, TENTH * Math.abs(value), [size, size / 2, size / 10, size / 20, size / 100]);
}

/**
 * A count or rate without the digits that its samples do not carry. With n samples, its relative error is about 1/sqrt(n). The result is the
 * roundest number within twice this error, and has at least one digit.
 */
export function significant(value: number, samples: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return roundedWithin(value, (2 * value) / Math.sqrt(samples), [unit, unit / 2, unit / 10]);
}

/**
 * A scaled count as people read it: 100,000 for 110,240 at 1/1060.
 *
 * @param k the scale, 1/k. Counts at 1/1 stay as they are.
 */
export const significantCount = (count: number, k: number): number =>
  k > 1 && count > 0 ? significant(count, count / k) : count;

/** The number of real messages that one message of a queue stands for in a run. */
export const messageWeight = ({ books, scale }: Pick<Result, "books" | "scale">, queue: string): number =>
  books?.[queue]?.weight ?? scale.k;

/**
 * In a scaled run, a count of fewer simulated requests than this can be off severalfold, because errors come in bursts: one decision of a
 * simulated server refuses a hundred. `test/study/night-scale.study.ts` measures this on a congested carrier.
 */
export const ROUGH_BELOW = 300;
/** Stands before a rough count. */
export const ROUGH_MARK = "~";

/** Whether a count at scale 1/k rests on few simulated requests or messages. */
export const isRoughCount = (count: number, k: number): boolean =>
  k > 1 && count > 0 && count < ROUGH_BELOW * k;

/** A count at scale 1/k with its significant digits, marked if it is rough: "~60,000". */
export const scaledCountText = (count: number, k: number, text: (value: number) => string): string =>
  `${isRoughCount(count, k) ? ROUGH_MARK : ""}${text(significantCount(count, k))}`;

/** Whether a count is larger than another one beyond chance. */
export const isClearlyMore = (count: number, other: number, k: number): boolean =>
  count > other && isSignificant(other, count, k);
