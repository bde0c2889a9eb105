import type { Simulation } from "../../kernel/simulation.ts";
import { SCALING_TOLERANCE } from "../../scenario/parts/scaling-policies.ts";
import { type Reading, type Scaled, sizeFor } from "../base/autoscaler.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { Fleet } from "./fleet.ts";
import type { ScalingTerms } from "./graph.ts";
import type { ScalingEvents } from "./scaling-events.ts";

interface ServerReading extends Reading {
  /** Servers that the load would keep at the target. */
  readonly serversAtTarget: number;
  /** Mean number of servers that got requests. */
  readonly running: number;
}

/**
 * The servers of a shard, as an autoscaler sees them: it divides the amount in use by what each server should have in use. Starting
 * servers count as idle, and so do lost servers until they are replaced. With `request` it follows Kubernetes' rules for new and lost pods.
 * With `add` it works in steps, like AWS' simple scaling, and counts only servers that have started.
 */
export class ServerScaling implements Scaled<ServerReading> {
  private readonly options: {
    sim: Simulation;
    fleet: Fleet;
    terms: ScalingTerms;
    /** Cores or threads of each server, of which `target` is a share. */
    capacity: number;
    /** Cores or threads in use, and servers that got requests, summed since the last check [ms]. */
    usedMs: () => number;
    serversMs: () => number;
    /** How many more servers the campuses that work may have; Infinity if only `max` limits them. */
    room: () => number;
    /** How many servers these campuses need to reach their own minimum. */
    lack: () => number;
    hasWorkingPlace: () => boolean;
    /** Infinity for a server that is not lost [ms]. */
    lostSinceMs: (server: ServerIndex) => number;
    events: ScalingEvents;
  };
  /** Whether the last check changed nothing, and no server was starting then. */
  private wasSteady = true;
  private hasMissed = false;

  constructor(options: ServerScaling["options"]) {
    this.options = options;
  }

  /** The rule's limits, as far as the campuses that work have room, and with the servers that they lack. */
  private get limits(): { min: number; max: number } {
    const { terms, fleet, room, lack } = this.options;
    const max = Math.min(terms.max, fleet.size + room());
    const lacking = lack();
    const min = Math.max(terms.min, lacking > 0 ? fleet.all.length + lacking : 0);
    return { min: Math.min(min, max), max };
  }

  private replaceLost(): void {
    const { sim, fleet, terms, lostSinceMs, hasWorkingPlace, events } = this.options;
    if (terms.replaceMs === Number.POSITIVE_INFINITY || !hasWorkingPlace()) return;
    const before = fleet.size;
    const overdue = fleet.all.filter((server) => lostSinceMs(server) + terms.replaceMs <= sim.now);
    const lost = overdue.length;
    if (lost === 0) return;
    const downForMs = overdue.map((server) => sim.now - lostSinceMs(server));
    fleet.replace(overdue, () => this.limits.max);
    this.wasSteady = false;
    events.replaced(sim.now, downForMs, lost + fleet.size - before, fleet.isResized);
  }

  read(): ServerReading {
    const { fleet, terms, capacity, usedMs, serversMs, room } = this.options;
    this.replaceLost();
    const serversAtTarget = usedMs() / terms.everyMs / (capacity * terms.target);
    const running = serversMs() / terms.everyMs;
    const recommended = this.recommendedSize(serversAtTarget, running);
    return { ...this.limits, size: fleet.size, room: room(), recommended, serversAtTarget, running };
  }

  resize(newSize: number, reading: ServerReading, needed: number): void {
    const { sim, fleet, terms, events } = this.options;
    const { size: oldSize, min, max, recommended, serversAtTarget, running } = reading;
    const isSteady = newSize === oldSize && needed <= oldSize && fleet.serving === oldSize;
    if (isSteady && this.wasSteady) this.reportMissedOverload(serversAtTarget, running);
    this.wasSteady = isSteady;
    if (newSize === oldSize) return;

    const wasResized = fleet.isResized;
    fleet.resize(newSize);
    const added = newSize - oldSize;
    // Growth is explained by the running servers, as in the series. Shrinking counts the starting servers too, which may be its cause.
    const measuredServers = added > 0 && running > 0 ? running : oldSize;
    const percent = Math.round((100 * serversAtTarget * terms.target) / measuredServers);
    let reason = `${percent} % of its ${terms.request === undefined ? "" : "requested "}${terms.by} in use`;
    if (added > 0 && newSize === min && recommended < min)
      reason =
        min > terms.min ? "a data centre is below its minimum" : `its minimum is ${events.countText(min)}`;
    else if (added < 0 && newSize === max && recommended > max)
      reason = `its maximum is ${events.countText(max)}`;
    events.resized(sim.now, oldSize, newSize, wasResized && fleet.isResized, reason);
  }

  /**
   * The size that one evaluation asks for, before any limit.
   *
   * @param serversAtTarget servers that the load would keep at the target
   * @param running mean number of servers that got requests
   */
  private recommendedSize(serversAtTarget: number, running: number): number {
    const { sim, fleet, terms, lostSinceMs } = this.options;
    const { size } = fleet;
    if (terms.add !== undefined && serversAtTarget > fleet.serving) return size + terms.add;
    if (!terms.followsKubernetes) return sizeFor(serversAtTarget, size);
    // A lost pod has no metrics. It is no reason to grow, but before Kubernetes shrinks, it counts as using its whole request.
    const lost = fleet.all.filter((server) => Number.isFinite(lostSinceMs(server))).length;
    const withLost = (servers: number) =>
      Math.max(
        sizeFor(servers, size),
        Math.min(size, sizeFor(servers + lost * Math.max(1, 1 / terms.target), size)),
      );
    if (running === 0) return withLost(serversAtTarget);
    // Kubernetes ignores what a pod uses until it has been ready for a whole window of the metrics.
    const measured = fleet.readySince(sim.now - terms.everyMs);
    const ratio = serversAtTarget / running;
    // The ignored pods can hold growth back, but are no reason to shrink.
    const mayShrink = measured > 0 && ratio < 1 - SCALING_TOLERANCE;
    return Math.max(withLost(ratio * measured), mayShrink ? 0 : size);
  }

  /**
   * Reports once that the servers in use are above the target, while lost ones keep the mean of all below it.
   *
   * @param serversAtTarget servers that the load would keep at the target
   * @param running mean number of servers that got requests
   */
  private reportMissedOverload(serversAtTarget: number, running: number): void {
    const { sim, fleet, events } = this.options;
    const isMissed =
      fleet.size < this.limits.max &&
      Math.round(running) < fleet.size &&
      serversAtTarget > (1 + SCALING_TOLERANCE) * running;
    if (isMissed && !this.hasMissed) events.missedOverload(sim.now);
    this.hasMissed ||= isMissed;
  }
}
