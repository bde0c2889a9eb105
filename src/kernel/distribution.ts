import type { RandomStream } from "./random.ts";

/** How a distribution is written down: plain data without units. All values are >= 0. */
export type DistributionSpec =
  | { kind: "constant"; value: number }
  | { kind: "exponential"; mean: number }
  | { kind: "uniform"; min: number; max: number }
  /** A normal distribution cut off below 0; mean and sd are those before the cut. */
  | { kind: "normal"; mean: number; sd: number }
  /** exp(ln(median) + sigma Z). */
  | { kind: "lognormal"; median: number; sigma: number }
  /** P(X > x) = (xm / x)^alpha for x >= xm. */
  | { kind: "pareto"; xm: number; alpha: number }
  /** Sum of k exponentials. */
  | { kind: "erlang"; k: number; mean: number }
  | { kind: "gamma"; shape: number; mean: number }
  /** A mixture of exponentials, chosen by weight. Its coefficient of variation is 1 or more. */
  | { kind: "hyperexponential"; parts: readonly { weight: number; mean: number }[] }
  | { kind: "mixture"; parts: readonly { weight: number; of: DistributionSpec }[] }
  /** Measured values, all equally likely. */
  | { kind: "empirical"; values: readonly number[] }
  /** Points [p, value] of a measured distribution function, joined by straight lines; p runs from 0 to 1. */
  | { kind: "quantiles"; points: readonly (readonly [p: number, value: number])[] }
  | { kind: "shifted"; by: number; of: DistributionSpec };

/** A probability distribution to draw from. */
export interface Distribution {
  /**
   * Draws one value. The number of uniform numbers that it uses depends only on the distribution, except for gamma and distributions built on
   * it.
   */
  sample(stream: RandomStream): number;
  /** Infinity for a Pareto distribution with alpha <= 1. */
  readonly mean: number;
  /** The p-quantile, 0 <= p <= 1: in closed form if possible, otherwise found numerically. */
  quantile(p: number): number;
  /** P(X <= x). */
  cdf(x: number): number;
}
