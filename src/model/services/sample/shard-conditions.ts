import { greatest, range, sort, sum } from "d3-array";
import type { ServerIndex } from "../../base/numbers.ts";
import { LimitedPool } from "../connection-limit.ts";
import type { PartRung } from "../work.ts";
import type { SampleHost } from "./sample-host.ts";

/** What is known to make the shards of some services differ. A *condition* is a text that is equal for equal shards, or servers. */
export class ShardConditions {
  private readonly host: SampleHost;
  private readonly services: readonly number[];
  private readonly isInCells: boolean;
  /** By shard: the condition of its servers, until they change. */
  private readonly ofServers: (string | undefined)[] = [];
  /** By place of the work: its service. */
  private readonly serviceAt: number[] = [];

  constructor(host: SampleHost, services: readonly number[]) {
    this.host = host;
    this.services = services;
    this.isInCells = host.graph.services[services[0]].isInCells === true;
  }

  /** Call this when the servers of a shard have changed; default: of all. */
  outdate(shard?: number): void {
    if (shard === undefined) this.ofServers.length = 0;
    else this.ofServers[shard] = undefined;
  }

  hasOtherServers(shard: number): boolean {
    return this.ofServers[shard] === undefined;
  }

  /** Returns the present condition of each shard. */
  current(): (shard: number) => string {
    // A limit gives its last connections to the servers that ask first.
    if (this.mayLackConnections()) return (shard) => `${this.serversOf(shard)} shard ${shard}`;
    if (!this.isInCells) return (shard) => this.serversOf(shard);
    const { sim, setFaults, setShares, firstGroup } = this.host;
    const faults = setFaults.filter(({ fromMs, toMs }) => fromMs <= sim.now && sim.now < toMs);
    const rungs = this.rungs();
    return (set) => {
      let condition = this.serversOf(set);
      // The share of the ring is known only for the sets that are there from the start.
      if (setShares[set] === undefined) condition += ` set ${set}`;
      for (const fault of faults)
        if (fault.sets.includes(set)) condition += ` fault ${setFaults.indexOf(fault)}`;
      for (const { place, service, rung } of rungs)
        if (rung.isOff(firstGroup[service] + set)) condition += ` rule ${place}`;
      return condition;
    };
  }

  /** Gives each server of some shards its twin: the server of the first shard that is in the same condition. */
  pairServers(shards: readonly number[], twins: ServerIndex[]): void {
    const { servers, firstGroup } = this.host;
    for (const service of this.services) {
      const sorted = shards.map((shard) =>
        sort(servers.members[firstGroup[service] + shard], (server) => this.ofServer(server)),
      );
      for (const ofShard of sorted) for (const [i, server] of ofShard.entries()) twins[server] = sorted[0][i];
    }
  }

  private mayLackConnections(): boolean {
    return this.host
      .links()
      .some(
        ({ plan, pool }) =>
          pool instanceof LimitedPool &&
          this.services.includes(plan.from) &&
          range(pool.shards).some((shard) => pool.isShortTo(shard)),
      );
  }

  private rungs(): { place: number; service: number; rung: PartRung }[] {
    const { start, serviceOf } = this.host.graph;
    const kindAt = (place: number) =>
      greatest(range(start.length), (kind) => (start[kind] <= place ? start[kind] : -1)) as number;
    return [...this.host.parts.rungs].flatMap(([place, rung]) => {
      this.serviceAt[place] ??= serviceOf[kindAt(place)];
      const service = this.serviceAt[place];
      return this.services.includes(service) ? { place, service, rung } : [];
    });
  }

  private serversOf(shard: number): string {
    this.ofServers[shard] ??= this.services.map((service) => this.ofGroup(service, shard)).join();
    return this.ofServers[shard];
  }

  private ofGroup(service: number, shard: number): string {
    const { host } = this;
    const servers = host.servers.members[host.firstGroup[service] + shard];
    const isLargest = shard === 0 && host.graph.services[service].largest !== undefined;
    // The nearest instance of a database, and so the pool that a set uses, depends on its data centre.
    const callsDatabase = host.links().some(({ plan }) => plan.from === service && host.isDatabase(plan.to));
    const campus = this.isInCells && callsDatabase && host.servers.location[servers[0]];
    return `${isLargest} ${campus} ${servers.map((server) => this.ofServer(server)).sort()}`;
  }

  private ofServer(server: ServerIndex): string {
    const { servers } = this.host;
    const state = [
      servers.open[servers.group[server]].includes(server),
      servers.isDown(server),
      this.host.reaches(server),
    ];
    return `${sum(state, (is, i) => Number(is) << i)}${JSON.stringify(servers.effectsOn(server))}`;
  }
}
