import { min, sum } from "d3-array";
import type { Paths } from "../network/paths.ts";

/** Kubernetes evicts the pods of a failed node after about this time, unless they have their own `tolerationSeconds` [ms]. */
export const EVICTION_MS = 360_000;

/** A hard `topologySpreadConstraint` on zones. */
export interface ZoneSpread {
  readonly maxSkew: number;
  /** How long the pods of a lost zone still count [ms]. */
  readonly evictionMs: number;
  /** The locations of the zones. */
  readonly zones: readonly number[];
  /** Real pods that each simulated server represents. */
  readonly size: number;
}

/** A pod was added that Kubernetes would have left pending until a lost zone is back. */
export interface SpreadExcess {
  readonly atMs: number;
  readonly untilMs: number;
  /** Real pods in the working zones, and the most that the spread allows there. */
  readonly pods: number;
  readonly allowed: number;
}

/**
 * Whether the working zones have more pods than a spread allows. The scheduler still counts a lost zone, and lets no other zone get more than
 * `maxSkew` pods ahead of it. Only the sum is compared, because the simulation does not keep zones even.
 *
 * @param pods the location of each simulated server
 */
export function excessOver(
  { maxSkew, evictionMs, zones, size }: ZoneSpread,
  pods: readonly number[],
  paths: Paths,
  atMs: number,
): SpreadExcess | undefined {
  const podsIn = (zone: number) => size * pods.filter((location) => location === zone).length;
  const working = zones.filter((zone) => paths.isPresent(zone, atMs));
  const lost = zones.filter((zone) => !working.includes(zone));
  const fewest = min(lost, (zone) =>
    paths.gone[zone].sinceMs(atMs) + evictionMs <= atMs ? 0 : podsIn(zone),
  );
  if (fewest === undefined) return undefined;
  const excess = {
    atMs,
    untilMs: Math.max(...lost.map((zone) => paths.gone[zone].untilMs(atMs))),
    pods: Math.round(sum(working, podsIn)),
    allowed: Math.round(working.length * (fewest + maxSkew)),
  };
  return excess.pods > excess.allowed ? excess : undefined;
}
