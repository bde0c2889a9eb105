/** The input and output of one step in fitting service times to measurements. A step returns new distributions, and leaves the old ones intact. */
import { sum } from "d3-array";
import type { Gauge } from "./dashboard.ts";
import type { Distributions, Lognormal, RequestTime } from "./times.ts";

/** Returns a metric's value on the user's dashboard and in the latest simulation. A missing value is 0. */
export type Comparison = (gauge: Gauge) => { readonly measured: number; readonly simulated: number };

export interface Adjustment {
  /** The distributions of all unknown times after the step. */
  readonly distributions: Distributions;
  /** The relative difference between simulation and measurement before the step. */
  readonly error: number;
}

/** A copy of the distributions, in which `adjust` has been applied to some times. */
export function adjusted(
  distributions: Distributions,
  times: readonly RequestTime[],
  adjust: (distribution: Lognormal, time: RequestTime) => Lognormal,
): Distributions {
  const copy = new Map(distributions);
  for (const time of times) copy.set(time, adjust(copy.get(time) as Lognormal, time));
  return copy;
}

export const sumOfMedians = (distributions: Distributions, times: readonly RequestTime[]): number =>
  sum(times, (time) => distributions.get(time)?.median);
