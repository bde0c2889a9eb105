import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import { createOverloadControl } from "../overload/create-overload-control.ts";
import type { Calls } from "./calls.ts";
import type { FaultEffect } from "./fault-effect.ts";
import type { FrozenServers } from "./frozen.ts";
import type { ServiceGraph, ServicePlan } from "./graph.ts";
import type { HealthChecks } from "./health-checks.ts";
import type { ServerFaults } from "./server-faults.ts";
import type { Servers } from "./servers.ts";
import { Shutdown } from "./shutdown.ts";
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
  /** Whether a server's machine is without power, or cannot be reached. */
  isNodeLost: (server: ServerIndex) => boolean;
}

/**
 * Everything that begins and ends with a server's process: overload control, pools, breakers, caches in its memory, warm-up, tasks and
 * health history. Added, restarted and restored servers all go through `start`, so they are equal afterwards. A server has one process at a time.
 */
export class Processes {
  private readonly options: ProcessesOptions;
  /** By server whose process was stopped, and has not ended yet. */
  private readonly shutdowns = new Map<ServerIndex, Shutdown>();
  /** By server: the slowdown of its warm-up. */
  private readonly warmUps = new Map<ServerIndex, FaultEffect>();

  /** The servers with which a run begins are warm, and have full caches. */
  constructor(options: ProcessesOptions) {
    this.options = options;
    const { servers, calls } = options;
    servers.changes = () => {
      for (const limit of calls.limits) limit.scheduleDeal();
    };
    for (const server of servers.members.flat()) this.equip(server);
  }

  /** Begins a new process on a server whose last process has ended. */
  start(server: ServerIndex): void {
    const { sim, servers, calls, faults } = this.options;
    this.endWarmUp(server);
    faults.endFreeze(server);
    this.equip(server);
    const service = this.serviceOf(server);
    for (const { plan, cache, breakers } of calls.links) {
      if (plan.from !== service) continue;
      cache?.serverStarts(servers.index[server]);
      breakers?.forget(server, sim.now, "has restarted");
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

  /** Lets a process that the balancer no longer knows finish its requests, and end `drainMs` after the last. */
  stop(server: ServerIndex, drainMs: number): void {
    const { sim, checks, isNodeLost } = this.options;
    checks[this.serviceOf(server)]?.forget(server);
    const shutdown = new Shutdown({
      sim,
      drainMs,
      isIdle: () => this.isIdle(server),
      failRequests: () => this.failRequests(server),
      // A lost node cannot tell its callers that their connections are closed.
      exit: () => (isNodeLost(server) && this.isIdle(server) ? this.end(server) : this.kill(server)),
    });
    this.shutdowns.set(server, shutdown);
    shutdown.begin();
  }

  /** Calls `restart` as soon as a stopped process has ended. A restart does not wait for the requests of a frozen process. */
  awaitEnd(server: ServerIndex, restart: () => void): void {
    if (this.options.servers.isFrozen(server)) this.failRequests(server);
    // A request that was on its way may have arrived after the end.
    if (!this.shutdowns.has(server) && !this.isIdle(server)) this.stop(server, 0);
    const shutdown = this.shutdowns.get(server);
    if (shutdown === undefined) restart();
    else shutdown.onEnd(restart);
  }

  /** Ends a process with all its tasks. Callers notice the closed connections at once. */
  kill(server: ServerIndex): void {
    this.failRequests(server);
    this.end(server);
  }

  /** Whether nothing is left of the process of a server that is out of service. */
  hasEnded(server: ServerIndex): boolean {
    return !this.shutdowns.has(server) && this.isIdle(server);
  }

  private failRequests(server: ServerIndex): void {
    const { work, calls } = this.options;
    work.loseTasks(server);
    calls.loseConnections(server);
  }

  private end(server: ServerIndex): void {
    const { sim, servers, calls, checks } = this.options;
    const service = this.serviceOf(server);
    for (const limit of calls.limits) limit.end(service, servers.index[server]);
    if (servers.state[server] === "absent")
      for (const { breakers } of calls.links) breakers?.forget(server, sim.now, "was removed");
    checks[service]?.processEnded(server);
    const shutdown = this.shutdowns.get(server);
    this.shutdowns.delete(server);
    shutdown?.complete();
  }

  private isIdle(server: ServerIndex): boolean {
    const { servers, frozen } = this.options;
    return servers.busy[server] + servers.queue.length(server) + frozen.waitingFor(server) === 0;
  }

  private equip(server: ServerIndex): void {
    const { overload, isSampled } = this.planOf(server);
    const { servers, calls } = this.options;
    servers.controls[server] =
      overload === undefined || isSampled ? undefined : createOverloadControl(overload);
    for (const limit of calls.limits)
      limit.start(
        this.serviceOf(server),
        servers.index[server],
        servers.location[server],
        servers.group[server],
      );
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
