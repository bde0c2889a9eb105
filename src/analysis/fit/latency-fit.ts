/**
 * Fits the unknown times of one request type to its measured latency, by the secant method: one step after each simulation. The times have
 * lognormal distributions, whose two parameters follow two metrics of the latency:
 *
 *     medians   follow `middle`, usually the median or mean latency. Those that CPU use leaves free are scaled by the same factor
 *     sigma     follows the *tail*: the logarithm of `slow`, a high quantile, over `middle`. All times get the same sigma
 *
 * Errors are differences of logarithms, so 0.05 is about 5 %.
 */
import { max } from "d3-array";
import { normalQuantile } from "../../kernel/special-functions.ts";
import { type Adjustment, adjusted, type Comparison, sumOfMedians } from "./adjustment.ts";
import type { Gauge } from "./dashboard.ts";
import type { Latency } from "./stretches.ts";
import type { Distributions, Lognormal, RequestTime } from "./times.ts";

/** In early rounds, sigma is adjusted only if the error of `middle` is at most this. */
const MIDDLE_ERROR_MAX = 0.3;
/** A smaller error of the tail may be chance. */
const TAIL_ERROR_MIN = 0.05;
const SIGMA: Bounds = { min: 0.02, max: 2.5 };
/** A step leaves the sum of the medians at no less than these shares of its old value and of the measured latency. */
const SUM_MIN = { ofOldSum: 0.05, ofLatency: 0.001 };
/** After a smaller relative change of a parameter, a new slope would be mostly noise. */
const SECANT_STEP_MIN = 0.02;

export class LatencyFit {
  private readonly latency: Latency;
  private readonly times: readonly RequestTime[];
  /** The times whose length may change. The means of the others are fixed by measured CPU use. */
  private readonly freeTimes: readonly RequestTime[];
  private readonly middleSecant = new Secant({ min: 0.3, max: 50 });
  private readonly tailSecant = new Secant({ min: 0.4, max: 2 });

  constructor(latency: Latency, times: readonly RequestTime[], freeTimes: readonly RequestTime[]) {
    this.latency = latency;
    this.times = times;
    this.freeTimes = freeTimes;
  }

  adjust(
    distributions: Distributions,
    compare: Comparison,
    { isEarlyRound }: { isEarlyRound: boolean },
  ): Adjustment {
    const hasResponses = compare(this.latency.middle).simulated > 0;
    if (!hasResponses) return this.shortenSharply(distributions);
    const medians = this.adjustMedians(distributions, compare);
    if (isEarlyRound && medians.error > MIDDLE_ERROR_MAX) return medians;
    const spread = this.adjustSigma(medians.distributions, compare);
    if (spread === undefined) return medians;
    // A high quantile is noisier, so its error counts half.
    return { distributions: spread.distributions, error: Math.max(medians.error, spread.error / 2) };
  }

  /** If no simulated request got a response, the times are far too long. */
  private shortenSharply(distributions: Distributions): Adjustment {
    const shorten = ({ median, sigma }: Lognormal) => ({ median: median / 4, sigma });
    return {
      distributions: adjusted(distributions, this.freeTimes, shorten),
      error: Number.POSITIVE_INFINITY,
    };
  }

  private adjustMedians(distributions: Distributions, compare: Comparison): Adjustment {
    const { measured, simulated } = compare(this.latency.middle);
    const oldSum = sumOfMedians(distributions, this.freeTimes);
    const step = (measured - simulated) / this.middleSecant.nextSlope(oldSum, simulated);
    const newSum = Math.max(SUM_MIN.ofOldSum * oldSum, SUM_MIN.ofLatency * measured, oldSum + step);
    const scale = ({ median, sigma }: Lognormal) => ({ median: (median * newSum) / oldSum, sigma });
    return {
      distributions: adjusted(distributions, this.freeTimes, scale),
      error: Math.abs(Math.log(simulated / measured)),
    };
  }

  /** Undefined if the tail is unknown, or fits already. */
  private adjustSigma(distributions: Distributions, compare: Comparison): Adjustment | undefined {
    const tail = tailOf(this.latency, compare);
    if (tail === undefined) return undefined;
    const tailError = tail.measured - tail.simulated;
    if (Math.abs(tailError) < TAIL_ERROR_MIN) return undefined;

    // The tail of a lognormal distribution is sigma * z.
    const z = zBetween(this.latency.middle, this.latency.slow);
    const oldSigma = max(this.times, (time) => distributions.get(time)?.sigma) ?? 0;
    const step = tailError / z / this.tailSecant.nextSlope(oldSigma * z, tail.simulated);
    const sigma = clamp(oldSigma + step, SIGMA);
    const setSigma = (old: Lognormal, time: RequestTime) =>
      this.freeTimes.includes(time) ? { median: old.median, sigma } : withSameMean(old, sigma);
    // At a bound of sigma, further rounds cannot reduce the error.
    const isAtBound = sigma === oldSigma;
    return {
      distributions: adjusted(distributions, this.times, setSigma),
      error: isAtBound ? 0 : Math.abs(tailError),
    };
  }
}

/** Undefined if no high quantile is measured, or if there are too few responses for it. */
function tailOf(latency: Latency, compare: Comparison): ReturnType<Comparison> | undefined {
  if (latency.slow === undefined) return undefined;
  const middle = compare(latency.middle);
  const slow = compare(latency.slow);
  if (!(slow.simulated > 0 && slow.measured > 0)) return undefined;
  return {
    measured: Math.log(slow.measured / middle.measured),
    simulated: Math.log(slow.simulated / middle.simulated),
  };
}

const withSameMean = (old: Lognormal, sigma: number): Lognormal => ({
  median: old.median * Math.exp((old.sigma ** 2 - sigma ** 2) / 2),
  sigma,
});

/** The distance of two quantiles in standard deviations of a normal distribution. */
export const zBetween = (middle: Gauge, slow: Gauge | undefined): number =>
  normalQuantile(slow?.quantile ?? 0.99) - normalQuantile(middle.quantile ?? 0.5);

interface Bounds {
  readonly min: number;
  readonly max: number;
}

const clamp = (value: number, bounds: Bounds): number => Math.min(bounds.max, Math.max(bounds.min, value));

/** Estimates the slope of a metric y over a parameter x from the last two points. Bounds on the slope limit the effect of noise. */
class Secant {
  private readonly bounds: Bounds;
  private last: readonly [x: number, y: number] | undefined;
  private slope = 1;

  constructor(bounds: Bounds) {
    this.bounds = bounds;
  }

  /** Records a point, and returns the new estimate. */
  nextSlope(x: number, y: number): number {
    const [x0, y0] = this.last ?? [x, y];
    if (Math.abs(x - x0) > SECANT_STEP_MIN * Math.abs(x))
      this.slope = clamp((y - y0) / (x - x0), this.bounds);
    this.last = [x, y];
    return this.slope;
  }
}
