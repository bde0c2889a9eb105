import { sum } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import { FIRST_SIZE, SCALING_TOLERANCE } from "../../scenario/parts/scaling-policies.ts";

/** Kubernetes' default for `behavior.scaleUp`, which it fills in only if there is a `behavior`. */
const USUAL_GROWTH: Ceilings["policies"] = [
  { servers: 4, share: 0, perMs: 15_000 },
  { servers: 0, share: 1, perMs: 15_000 },
];

/** When and how fast an autoscaler changes a size. */
export interface ScalingPace {
  readonly everyMs: number;
  /** It shrinks only if less would have been enough for this time [ms]. */
  readonly calmMs: number;
  /** It grows only if more has been needed for this time [ms]. */
  readonly waitMs: number;
  /** Whether Kubernetes' limits on growth apply, and whether the rule says how to scale up or down, as its `behavior` does. */
  readonly followsKubernetes: boolean;
  readonly hasBehavior: boolean;
  readonly up: Ceilings;
  readonly down: Ceilings;
}

/** Limits on the changes in one direction. Each policy allows a number of servers, or a share of them, within a period. */
export interface Ceilings {
  readonly policies: readonly { readonly servers: number; readonly share: number; readonly perMs: number }[];
  readonly select: "max" | "min" | "disabled";
}

/** What one check finds. */
export interface Reading {
  /** The present size, with what is still starting. */
  readonly size: number;
  /** The size that the load asks for, before any limit. */
  readonly recommended: number;
  readonly min: number;
  readonly max: number;
  /** How much may be added, apart from `max`. */
  readonly room: number;
}

/** Servers or consumers. */
export interface Scaled<Own extends Reading> {
  /** Undefined while the autoscaler is to leave them alone. */
  read(): Own | undefined;
  /**
   * Called after each check, even if the size stays.
   *
   * @param needed the size within the limits, before waiting times and policies
   */
  resize(size: number, reading: Own, needed: number): void;
}

/** The size for a load that needs this much, unless the present size is close enough. */
export const sizeFor = (needed: number, size: number): number =>
  Math.abs(needed / size - 1) <= SCALING_TOLERANCE ? size : Math.ceil(needed);

interface AutoscalerOptions<Own extends Reading> {
  sim: Simulation;
  pace: ScalingPace;
  scaled: Scaled<Own>;
  firstSize: number;
  /** When the simulated traffic begins [ms]. */
  trafficFromMs: number;
}

/**
 * Kubernetes' HorizontalPodAutoscaler, whatever it measures: at each check it moves a size towards the recommended one, as far as its limits,
 * waiting times and policies allow.
 */
export class Autoscaler<Own extends Reading> {
  private readonly options: AutoscalerOptions<Own>;
  /** Sizes that would have been enough at the latest checks. */
  private recommendations: { atMs: number; count: number }[];
  /** What checks have added, or removed if negative. */
  private readonly changes: { atMs: number; count: number }[] = [];
  private readonly handler: number;

  constructor(options: AutoscalerOptions<Own>) {
    this.options = options;
    const { sim, pace, firstSize } = options;
    this.recommendations = [{ atMs: sim.now, count: firstSize }];
    this.handler = sim.register(() => this.evaluate(), "autoscaler looks");
    sim.post(sim.now + pace.everyMs, this.handler);
  }

  private evaluate(): void {
    const { sim, pace, scaled, trafficFromMs } = this.options;
    sim.post(sim.now + pace.everyMs, this.handler);
    const reading = scaled.read();
    if (reading === undefined) return;
    const { size, recommended, min, max } = reading;
    // A run skips the traffic before its warm-up, so being idle in that time is no reason to shrink.
    const isMeasured = sim.now >= trafficFromMs + pace.everyMs;
    const needed = Math.min(max, Math.max(min, recommended, isMeasured ? 0 : size));
    const newSize = this.allowedSize(needed, reading);
    if (newSize !== size) this.changes.push({ atMs: sim.now, count: newSize - size });
    scaled.resize(newSize, reading, needed);
  }

  /** The size that waiting times and policies allow now, if `count` is needed. */
  private allowedSize(count: number, { size, min, max, room }: Reading): number {
    const { sim, pace } = this.options;
    const { calmMs, waitMs, followsKubernetes, hasBehavior, up, down } = pace;
    const within = (ms: number) => this.recommendations.filter(({ atMs }) => atMs > sim.now - ms);
    const recentMax = Math.max(count, ...within(calmMs).map((check) => check.count));
    const recentMin = Math.min(count, ...within(waitMs).map((check) => check.count));
    this.recommendations = [...within(Math.max(calmMs, waitMs)), { atMs: sim.now, count }];
    // No policy keeps a size outside its minimum and maximum.
    if (recentMax < size)
      return Math.max(recentMax, Math.min(max, size - this.allowedChange(down, size, -1)));
    // Without a `behavior`, Kubernetes also grows to the highest recommendation of its window.
    const wanted = (followsKubernetes && hasBehavior) || waitMs > 0 ? Math.max(size, recentMin) : recentMax;
    const policies = followsKubernetes && up.policies.length === 0 ? USUAL_GROWTH : up.policies;
    const allowed =
      followsKubernetes && !hasBehavior
        ? Math.max(size, FIRST_SIZE - size)
        : this.allowedChange({ ...up, policies }, size, 1);
    return Math.max(min, Math.min(wanted, size + Math.min(room, allowed)));
  }

  /** How much may be added (1) or removed (-1) now. A policy counts from the size at the beginning of its period. */
  private allowedChange({ policies, select }: Ceilings, size: number, direction: 1 | -1): number {
    if (select === "disabled") return 0;
    if (policies.length === 0) return Number.POSITIVE_INFINITY;
    const { sim } = this.options;
    const allowed = policies.map(({ servers, share, perMs }) => {
      const changed = sum(this.changes, ({ atMs, count }) => (atMs > sim.now - perMs ? count : 0));
      return servers + Math.ceil(share * (size - changed)) - direction * changed;
    });
    return Math.max(0, Math[select](...allowed));
  }
}
