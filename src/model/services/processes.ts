import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import { createOverloadControl } from "../overload/create-overload-control.ts";
import type { Calls } from "./calls.ts";
import type { FaultEffect } from "./fault-effect.ts";
import type { FrozenServers } from "./frozen.ts";
import type { ServiceGraph, ServicePlan } from "./graph.ts";
import type { HealthChecks } from "./health-checks.ts";
import { ServerConnections } from "./server-connections.ts";
import type { ServerFaults } from "./server-faults.ts";
import type { Servers } from "./servers.ts";
import type { Work } from "./work.ts";

interface ProcessesOptions {
  sim: Simulation;
  graph: ServiceGraph;
  servers: Servers;
  calls: Calls;
  work: Work;
  frozen: FrozenServers;
  faults: ServerFaults;
  /** Health checks, by service. */
  checks: readonly (HealthChecks | undefined)[];
  /** Service of each group of servers. */
  serviceOf: (group: number) => number;
}

/**
 * Everything that begins and ends with a server's process: overload control, pools, breakers, caches in its memory, warm-up and tasks.
 * Added, restarted and restored servers all go through `start`, so they are equal afterwards.
 */
export class Processes {
  private readonly options: ProcessesOptions;
  private readonly connections: ServerConnections;
  /** By server: the slowdown of its warm-up. */
  private readonly warmUps = new Map<ServerIndex, FaultEffect>();

  /** The servers with which a run begins are warm, and have full caches. */
  constructor(options: ProcessesOptions) {
    this.options = options;
    const { sim, servers, calls, serviceOf } = options;
    this.connections = new ServerConnections({
      sim,
      servers,
      limits: calls.limits,
      serviceOf,
      isIdle: (server) => this.isIdle(server),
    });
    for (const server of servers.members.flat()) this.equip(server);
  }

  /** Begins a new process on an idle server. */
  start(server: ServerIndex): void {
    const { sim, servers, calls, faults } = this.options;
    this.endWarmUp(server);
    faults.endFreeze(server);
    this.equip(server);
    const service = this.serviceOf(server);
    for (const { plan, cache, breakers } of calls.links) {
      if (plan.from !== service) continue;
      cache?.serverStarts(servers.index[server]);
      breakers?.serverStarts(server, sim.now);
    }
  }

  /** Slows a server that has just become ready. */
  warmUp(server: ServerIndex): void {
    const { sim, servers } = this.options;
    const { slower, coldMs } = this.planOf(server).start;
    if (slower === 1 || coldMs === 0) return;
    const warmUp = { slower, delayMs: 0, failShare: 0, silentShare: 0 };
    this.warmUps.set(server, warmUp);
    servers.impair(server, warmUp);
    sim.callAt(sim.now + coldMs, () => {
      if (this.warmUps.get(server) === warmUp) this.endWarmUp(server);
    });
  }

  /** Lets a process finish its requests, and end `drainMs` after the last. */
  stop(server: ServerIndex, drainMs: number): void {
    this.connections.stop(server, drainMs);
  }

  /** Ends a process with all its tasks. Callers notice the closed connections at once. */
  kill(server: ServerIndex): void {
    const { work, calls, checks } = this.options;
    work.loseTasks(server);
    calls.loseConnections(server);
    this.connections.end(server);
    checks[this.serviceOf(server)]?.serverChanged(server);
  }

  /** Whether a server that is out of service has no task left. */
  isIdle(server: ServerIndex): boolean {
    const { servers, frozen } = this.options;
    return servers.busy[server] + servers.queue.length(server) + frozen.waitingFor(server) === 0;
  }

  private equip(server: ServerIndex): void {
    const { overload } = this.planOf(server);
    this.options.servers.controls[server] = overload && createOverloadControl(overload);
    this.connections.start(server);
  }

  private endWarmUp(server: ServerIndex): void {
    const warmUp = this.warmUps.get(server);
    this.warmUps.delete(server);
    if (warmUp !== undefined) this.options.servers.mend(server, warmUp);
  }

  private serviceOf(server: ServerIndex): number {
    return this.options.serviceOf(this.options.servers.group[server]);
  }

  private planOf(server: ServerIndex): ServicePlan {
    return this.options.graph.services[this.serviceOf(server)];
  }
}
