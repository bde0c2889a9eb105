import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { Servers } from "./servers.ts";

/** The kubelet lists its containers once in this time [ms]. */
const RELIST_MS = 1000;

interface PodStatusOptions {
  sim: Simulation;
  servers: Servers;
  /** The groups whose servers are pods. */
  groups: readonly number[];
  /** Kubernetes' `node-monitor-grace-period` [ms]. */
  graceMs: number;
  /** Share of the interval by which all updates come earlier, 0..1. */
  phase: number;
  isNodeLost: (server: ServerIndex) => boolean;
  /** Called after a server has entered or left `notReady`. */
  changed: (server: ServerIndex) => void;
}

/**
 * What Kubernetes knows about pods without a probe. The kubelet reports a process that has ended, but not one that hangs. A lost node
 * reports nothing, so its pods keep their status until the grace period is over.
 */
export class PodStatus {
  readonly notReady = new Set<number>();
  /** By server: since when its node has been lost [ms]. */
  private readonly lostSinceMs = new Map<number, number>();
  private readonly options: PodStatusOptions;
  private readonly handler: number;

  constructor(options: PodStatusOptions) {
    this.options = options;
    const { sim, phase } = options;
    this.handler = sim.register(() => this.update(), "status of pods");
    sim.post(sim.now + RELIST_MS * (1 - phase), this.handler, 0);
  }

  /** Infinity if the pod's node is not lost [ms]. */
  nodeLostSinceMs(server: ServerIndex): number {
    return this.lostSinceMs.get(server) ?? Number.POSITIVE_INFINITY;
  }

  forget(server: ServerIndex): void {
    this.notReady.delete(server);
    this.lostSinceMs.delete(server);
  }

  private update(): void {
    const { sim, servers, groups } = this.options;
    sim.post(sim.now + RELIST_MS, this.handler, 0);
    for (const group of groups)
      for (const server of servers.members[group]) this.setReady(server, this.isReady(server));
  }

  private isReady(server: ServerIndex): boolean {
    const { sim, servers, graceMs, isNodeLost } = this.options;
    if (!isNodeLost(server)) {
      this.lostSinceMs.delete(server);
      return servers.state[server] === "running";
    }
    const sinceMs = this.lostSinceMs.get(server) ?? sim.now;
    this.lostSinceMs.set(server, sinceMs);
    return !this.notReady.has(server) && sim.now < sinceMs + graceMs;
  }

  private setReady(server: ServerIndex, isReady: boolean): void {
    if (this.notReady.has(server) !== isReady) return;
    if (isReady) this.notReady.delete(server);
    else this.notReady.add(server);
    this.options.changed(server);
  }
}
