import type { Simulation } from "../../kernel/simulation.ts";
import { type ConsumerScaling, KEDA } from "../../scenario/parts/queues.ts";
import { Autoscaler, type Reading, type Scaled, type ScalingPace, sizeFor } from "../base/autoscaler.ts";
import type { ConsumerFleet } from "./consumer-fleet.ts";

/** KEDA creates an autoscaler of Kubernetes without any `behavior`. */
const PACE: ScalingPace = {
  everyMs: KEDA.everyMs,
  calmMs: KEDA.calmMs,
  waitMs: 0,
  followsKubernetes: true,
  hasBehavior: false,
  up: { policies: [], select: "max" },
  down: { policies: [], select: "max" },
};

/** A change of the wanted consumers, and its cause: the backlog now or at an earlier check, a limit of the rule, or a queue that is idle. */
export interface ConsumersChange {
  readonly from: number;
  readonly to: number;
  readonly cause: "backlog" | "earlier" | "min" | "max" | "idle";
  readonly backlog: number;
}

interface ConsumerScalingOptions {
  sim: Simulation;
  fleet: ConsumerFleet;
  rule: ConsumerScaling;
  /** Undefined for a queue without any. */
  partitions: number | undefined;
  /** When the simulated traffic begins [ms], and whether the queue gets no messages then. */
  trafficFromMs: number;
  beginsIdle: boolean;
  /** The real messages that are not acknowledged now. */
  backlog: () => number;
  changed?: (change: ConsumersChange) => void;
}

interface BacklogReading extends Reading {
  readonly backlog: number;
}

/** Scales consumers as KEDA does. Kubernetes' autoscaler divides the backlog by its target, and KEDA itself goes from and to 0. */
export function scaleConsumers(options: ConsumerScalingOptions): void {
  const { sim, fleet, rule, trafficFromMs } = options;
  const scaled = new ScaledConsumers(options);
  new Autoscaler({ sim, pace: PACE, scaled, firstSize: fleet.size, trafficFromMs });
  if (rule.min === 0) scaled.stopWhileIdle();
}

class ScaledConsumers implements Scaled<BacklogReading> {
  private readonly options: ConsumerScalingOptions;

  constructor(options: ConsumerScalingOptions) {
    this.options = options;
  }

  read(): BacklogReading | undefined {
    const { fleet, rule, partitions = Number.POSITIVE_INFINITY } = this.options;
    const { size } = fleet;
    if (size === 0) return undefined;
    const backlog = this.options.backlog();
    // KEDA reports no more lag than would give each partition a consumer.
    const recommended = sizeFor(Math.min(partitions, backlog / rule.backlog), size);
    const limits = { min: Math.max(1, rule.min), max: rule.max, room: Number.POSITIVE_INFINITY };
    return { ...limits, size, recommended, backlog };
  }

  resize(to: number, { size, recommended, min, max, backlog }: BacklogReading): void {
    const isGrowth = to > size;
    if (isGrowth && to > recommended) this.change(to, to === min ? "min" : "earlier", backlog);
    else this.change(to, !isGrowth && to < recommended && to === max ? "max" : "backlog", backlog);
  }

  /** Polls the queue: a backlog starts the first consumer, and a long time without one stops all. */
  stopWhileIdle(): void {
    const { sim, fleet, trafficFromMs, beginsIdle } = this.options;
    let activeMs = trafficFromMs;
    const poll = () => {
      sim.callAt(sim.now + KEDA.pollMs, poll);
      const backlog = this.options.backlog();
      if (backlog > 0) activeMs = sim.now;
      if (backlog > 0 && fleet.size === 0) this.change(1, "backlog", backlog);
      else if (sim.now >= activeMs + KEDA.cooldownMs) this.change(0, "idle", backlog);
    };
    sim.callAt(sim.now + KEDA.pollMs, poll);
    if (beginsIdle) sim.callAt(sim.now, () => this.change(0, "idle", 0));
  }

  private change(to: number, cause: ConsumersChange["cause"], backlog: number): void {
    const { fleet, changed } = this.options;
    const from = fleet.size;
    if (to === from) return;
    fleet.resize(to);
    changed?.({ from, to, cause, backlog });
  }
}
