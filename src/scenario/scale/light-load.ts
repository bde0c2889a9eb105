/** When a resource counts as light, by estimate and in a run. */
import { range } from "d3-array";
import { rareWaitMs } from "./pools.ts";

/** The highest utilisation of a light resource: in a run, and by the estimate, which must leave a margin for chance. */
const LIGHT_MAX = 0.75;
const ESTIMATED_MAX = 0.6;

/** A resource is busy once its use beyond the light load exceeds both this number of simulated uses, and this time of all its places [ms]. */
export const EXCESS_USES = 12;
export const EXCESS_MS = 250;

/** With this many uses for each unit of load / (loadMax - load), chance reaches the excess in one of 20,000 attempts. */
const CHANCE_USES = 7.5;

/** The estimated load of some consumers or locks. */
export interface ResourceLoad {
  /** Real uses at the peak [1/s], and the utilisation that they cause. */
  readonly rateRps: number;
  readonly load: number;
  /** The highest utilisation at which uses hardly wait for each other. */
  readonly loadMax: number;
}

/** Marks a component that is light at no scale. */
export const NEVER_LIGHT = 0;

/** The coarsest scale at which a run still tells a light resource from a busy one. */
export function lightScaleOf({ rateRps, load, loadMax }: ResourceLoad): number {
  if (load === 0) return Number.POSITIVE_INFINITY;
  if (load > ESTIMATED_MAX || load >= loadMax) return NEVER_LIGHT;
  const capacityRps = rateRps / load;
  const usesByChance = (CHANCE_USES * load) / (loadMax - load);
  // An excess that goes unnoticed must be less than the work of one second.
  if (usesByChance <= EXCESS_USES) return capacityRps / EXCESS_USES;
  return (capacityRps * EXCESS_MS) / 1000 / usesByChance;
}

/** The waits that a light resource leaves out may reach this share of a deadline, at their p99. */
const WAIT_SHARE = 0.1;
const LOAD_STEPS = 30;

/**
 * The highest light load of one owner or lock; 0 if it has none.
 *
 * @param heldMs the mean time for which a use holds it, by load
 */
export function loadWithShortWaits(heldMs: (load: number) => number, deadlineMs: number): number {
  const loads = range(1, LOAD_STEPS + 1).map((step) => (LIGHT_MAX * step) / LOAD_STEPS);
  return loads.findLast((load) => rareWaitMs(1, heldMs(load), load) <= WAIT_SHARE * deadlineMs) ?? 0;
}
