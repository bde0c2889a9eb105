/** When a sample is *calm*, so that its clock may be slow. `model/services/sample/pace.ts` decides by these rules, and `sample-calls.ts` forecasts. */
import type { Overload } from "../../parts/overload.ts";

/** A calm sample may take this time of the run to follow a change of its load [ms]. */
export const STALE_MS = 2000;
/** A sample is calm if its clock may be this many times as slow. */
export const SLOWDOWN_MIN = 4;
/** At this rate of simulated calls, a calm sample has as many. At a higher rate, several simulated calls may copy each [1/ms]. */
export const CALM_RATE = 0.03;
/** Sample calls of a calm sample whose threads or connections may run short [1/ms]. */
export const CROWDED_RATE = 0.3;
/** Threads and connections may run short from this load, or from this number of standard deviations below their limit. */
export const CROWDED_LOAD = 0.25;
const SPARE_DEVIATIONS = 10;
/** A token bucket may act from this load, or if chance empties it for this share of the calls. */
const BUCKET = { load: 0.85, emptyShare: 1e-6 };

export const mayRunShort = (used: number, places: number): boolean =>
  used > CROWDED_LOAD * places || used + SPARE_DEVIATIONS * Math.sqrt(used) > places;

/** The relaxation time of a queue (Morse 1955): how long its waits take to follow a change [ms]. */
export function relaxationMs(used: number, places: number, heldMs: number): number {
  const ofQueue = heldMs / places / Math.max(0, 1 - Math.sqrt(used / places)) ** 2 || 0;
  return Math.max(ofQueue, mayRunShort(used, places) ? heldMs : 0);
}

/** A server's calls as a share of the rate of its token bucket; 0 without a bucket. */
export const bucketLoad = (control: Overload | undefined, ratePerMs: number): number =>
  control?.kind === "tokenBucket" ? (1000 * ratePerMs) / control.rate : 0;

/**
 * Whether a server's overload control may refuse a call.
 *
 * @param mayBeShort whether its threads or connections may run short. A `concurrencyLimit` counts as that many threads.
 */
export function mayAct(control: Overload | undefined, ratePerMs: number, mayBeShort: boolean): boolean {
  if (control === undefined) return false;
  switch (control.kind) {
    case "none":
      return false;
    case "dagor":
    case "codel":
    case "queueWait":
    case "boundedQueue":
    case "concurrencyLimit":
      return mayBeShort;
    case "tokenBucket": {
      // The loss of M/M/1/K is an upper bound.
      const load = bucketLoad(control, ratePerMs);
      return load > BUCKET.load || (control.burst - 1) * Math.log(load) > Math.log(BUCKET.emptyShare);
    }
    // These move their limit with the response times, which no load shows.
    case "adaptiveLimit":
    case "gradient":
      return true;
  }
}
