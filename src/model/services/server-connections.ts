import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { ConnectionLimit } from "./connection-limit.ts";
import type { Servers } from "./servers.ts";

/** Interval at which a server that was stopped is checked for remaining requests [ms]. */
const CHECK_MS = 1000;

interface ServerConnectionsOptions {
  sim: Simulation;
  servers: Servers;
  limits: readonly ConnectionLimit[];
  /** Service of each group of servers. */
  serviceOf: (group: number) => number;
  isIdle: (server: ServerIndex) => boolean;
}

/** Opens and closes the pools of servers that start and end, if the services that they call limit connections. */
export class ServerConnections {
  private readonly options: ServerConnectionsOptions;
  /** Servers that were stopped and may still have requests. */
  private readonly stopping = new Map<number, { drainMs: number }>();

  constructor(options: ServerConnectionsOptions) {
    this.options = options;
    const { servers, limits } = options;
    servers.changes = () => {
      for (const limit of limits) limit.scheduleDeal();
    };
  }

  /** A server begins to start. It opens its pools before it serves requests. */
  start(server: ServerIndex): void {
    this.stopping.delete(server);
    const { servers, limits, serviceOf } = this.options;
    const group = servers.group[server];
    const service = serviceOf(group);
    for (const limit of limits) limit.start(service, servers.index[server], servers.location[server], group);
  }

  /**
   * A server gets no more requests. It keeps its connections until its last request has ended.
   *
   * @param drainMs how much longer it keeps them [ms]
   */
  stop(server: ServerIndex, drainMs = 0): void {
    if (this.options.limits.length === 0) return;
    const stop = { drainMs };
    this.stopping.set(server, stop);
    this.endIfIdle(server, stop);
  }

  private endIfIdle(server: ServerIndex, stop: { drainMs: number }): void {
    const { sim, isIdle } = this.options;
    // The server may have started again meanwhile.
    if (this.stopping.get(server) !== stop) return;
    if (!isIdle(server)) sim.callAt(sim.now + CHECK_MS, () => this.endIfIdle(server, stop));
    else if (stop.drainMs === 0) this.end(server);
    else
      sim.callAt(sim.now + stop.drainMs, () => {
        if (this.stopping.get(server) === stop) this.end(server);
      });
  }

  /** A server's process has ended. */
  end(server: ServerIndex): void {
    this.stopping.delete(server);
    const { servers, limits, serviceOf } = this.options;
    for (const limit of limits) limit.end(serviceOf(servers.group[server]), servers.index[server]);
  }
}
