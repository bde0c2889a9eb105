/**
 * The coarsest scale for a *sample station*: a row or an external service that keeps its real size, and learns the rate of its requests
 * from the simulated ones (`model/services/sample/feed.ts`).
 */
import { BUSY_MIN, CAPACITY_MIN, ofBacklog } from "./pools.ts";

/** Real requests at the peak, and those that the station can serve [1/s]. */
export interface StationLoad {
  readonly rateRps: number;
  readonly capacityRps: number;
}

/** A quiet station may get very few simulated requests. It takes this many times as many of them for chance. */
const QUIET_TOGETHER = 8;

export const isBusy = ({ rateRps, capacityRps }: StationLoad): boolean => rateRps >= BUSY_MIN * capacityRps;

/** How many simulated requests may come together without being a real burst. */
export const togetherAt = (load: StationLoad): number => (isBusy(load) ? 1 : QUIET_TOGETHER);

/** A backlog must count in full before it misses a budget. In an overload, it grows with the requests rather than with the capacity. */
export const ofWaits = ({ rateRps, capacityRps }: StationLoad, patienceMs: number): number =>
  ofBacklog(Math.max(rateRps, capacityRps), patienceMs);

/** An overload must show within a second or two. */
export const ofRate = ({ rateRps, capacityRps }: StationLoad): number =>
  Math.max(rateRps, capacityRps) / CAPACITY_MIN;
