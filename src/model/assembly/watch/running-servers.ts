import type { Attempts } from "../../../result/schema/attempts.ts";
import type { ServerIndex } from "../../base/numbers.ts";
import { around } from "../../measure/around.ts";
import type { Services } from "../../services/services.ts";

/** A service with more servers counts as a single server, because each server would need series of its own. */
const SERVERS_MAX = 50;

type Server = NonNullable<Attempts["servers"]>[number];

/** A server, or all servers of a large service. */
export interface Process {
  readonly name: string;
  readonly number: number;
}

/** Records when the servers of a region's services run. A lost or frozen server does not report its metrics. */
export class RunningServers {
  readonly periods: Server[] = [];
  private readonly services: Services;
  private readonly prefix: string;
  private readonly secondOf: (ms: number) => number;
  /** The process of each server, by its number. */
  private readonly processes: Process[] = [];
  private readonly byName = new Map<
    string,
    { readonly process: Process; readonly period: Server; readonly running: Set<number> }
  >();
  private readonly frozen = new Set<number>();

  /** @param prefix distinguishes the regions */
  constructor(services: Services, prefix: string, secondOf: (ms: number) => number) {
    this.services = services;
    this.prefix = prefix;
    this.secondOf = secondOf;
    const { servers } = services;
    for (const server of servers.members.flat()) this.update(server);
    around(servers, "setState", (go, server) => {
      const wasMember = servers.isMember(server);
      go();
      if (wasMember || servers.isMember(server)) this.update(server);
    });
    around(servers, "freezes", (go, server, isFrozen) => {
      go();
      if (isFrozen) this.frozen.add(server);
      else this.frozen.delete(server);
      this.update(server);
    });
  }

  /** The process that reports a server's metrics; undefined if there is no such server. */
  processOf(server: ServerIndex): Process | undefined {
    const known = this.processes[server];
    if (known !== undefined) return known;
    const { graph, servers, firstGroup } = this.services;
    if (server < 0 || server >= servers.count) return undefined;
    const group = servers.group[server];
    const { name: service, servers: sizes } =
      graph.services[firstGroup.findLastIndex((first) => first <= group)];
    const isSingle = sizes.reduce((sum, size) => sum + size, 0) <= SERVERS_MAX;
    const name = `${this.prefix}${service}${isSingle ? `-${servers.index[server]}` : ""}`;
    const process = this.byName.get(name)?.process ?? { name, number: server };
    this.processes[server] = process;
    if (this.byName.has(name)) return process;
    const period = { service, server: name, runs: [] };
    this.periods.push(period);
    this.byName.set(name, { process, period, running: new Set() });
    return process;
  }

  private update(server: ServerIndex): void {
    const { servers, sim } = this.services;
    const found = this.byName.get(this.processOf(server)?.name ?? "");
    if (found === undefined) return;
    const { running, period } = found;
    const wasRunning = running.size > 0;
    if (servers.state[server] === "running" && !this.frozen.has(server)) running.add(server);
    else running.delete(server);
    const isRunning = running.size > 0;
    if (isRunning === wasRunning) return;
    const second = Math.max(0, this.secondOf(sim.now));
    const last = period.runs.at(-1);
    if (isRunning) period.runs.push([second, null]);
    else if (last !== undefined) last[1] = second;
  }
}
