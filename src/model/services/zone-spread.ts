import { min } from "d3-array";
import type { Paths } from "../network/paths.ts";

/** Kubernetes evicts the pods of a failed node after about this time, unless they have their own `tolerationSeconds` [ms]. */
export const EVICTION_MS = 360_000;

interface ZoneSpreadOptions {
  paths: Paths;
  /** 0 allows no pod at all while a zone is lost. */
  maxSkew: number;
  /** How long the pods of a lost zone still count [ms]. */
  evictionMs: number;
  /** The locations of the zones. */
  zones: readonly number[];
  /** Real pods that each simulated server represents. */
  size: number;
  /** The location of each simulated server. */
  pods: () => readonly number[];
}

/**
 * A hard `topologySpreadConstraint` on zones. The scheduler still counts a lost zone, and lets no other zone get more than `maxSkew` pods
 * ahead of it. While all zones work, one of them always has room, so servers are placed as without a spread.
 */
export class ZoneSpread {
  private readonly options: ZoneSpreadOptions;

  constructor(options: ZoneSpreadOptions) {
    this.options = options;
  }

  /** Whether a zone may get another simulated server. */
  allows(zone: number, atMs: number): boolean {
    const { paths, maxSkew, zones, size } = this.options;
    const lost = zones.filter((other) => !paths.isPresent(other, atMs));
    const fewest = min(lost, (other) => (this.isEvicted(other, atMs) ? 0 : this.podsIn(other)));
    if (fewest === undefined) return true;
    if (maxSkew === 0 || lost.includes(zone)) return false;
    // At a coarse scale, the lost zone may be a simulated server ahead although the real zones are even.
    const rounding = size > 1 ? size : 0;
    return Math.round(this.podsIn(zone) + size) <= Math.round(fewest + maxSkew - rounding);
  }

  private isEvicted(lostZone: number, atMs: number): boolean {
    const { paths, evictionMs } = this.options;
    return paths.gone[lostZone].sinceMs(atMs) + evictionMs <= atMs;
  }

  private podsIn(zone: number): number {
    const { size, pods } = this.options;
    return size * pods().filter((location) => location === zone).length;
  }
}
