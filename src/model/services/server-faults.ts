import { range, sort } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import { combinedEffect, type FaultEffect } from "./fault-effect.ts";
import type { Servers } from "./servers.ts";

/** An outage or a gray failure of servers. */
export interface ServerFault {
  /** Its index in the scenario's faults. */
  readonly index?: number;
  readonly effect: FaultEffect | "outage";
  readonly groups: readonly number[];
  /** The campus of the servers; default: any. */
  readonly location?: number | undefined;
  /** Number of servers. They are chosen when the fault begins; default: all, including servers that are added later. */
  readonly count?: number | undefined;
  /** When the fault will end, if that is known [ms]. */
  readonly untilMs?: number | undefined;
}

interface ServerFaultsOptions {
  sim: Simulation;
  servers: Servers;
  /** Add and remove one reason for a server's outage. */
  lose: (server: ServerIndex) => void;
  restore: (server: ServerIndex) => void;
}

/** The servers that a fault holds, with its effect on each. */
type Victims = Map<ServerIndex, ServerFault["effect"]>;

/** Chooses the victims of each fault of servers, and remembers them. */
export class ServerFaults {
  /** By index: the victims of each fault that has begun, also after its end. */
  readonly history = new Map<number, Victims>();
  private readonly options: ServerFaultsOptions;
  private readonly active = new Map<ServerFault, Victims>();

  constructor(options: ServerFaultsOptions) {
    this.options = options;
  }

  begin(fault: ServerFault): void {
    this.liftEndingFaults();
    const chosen = this.choose(fault);
    const victims: Victims = new Map();
    this.active.set(fault, victims);
    if (fault.index !== undefined) this.history.set(fault.index, victims);
    for (const server of chosen) this.strike(server, fault.effect, victims);
  }

  end(fault: ServerFault): void {
    const victims = this.active.get(fault) ?? [];
    this.active.delete(fault);
    for (const [server, effect] of victims)
      if (effect === "outage") this.options.restore(server);
      else this.options.servers.mend(server, effect);
  }

  /** Gives a new server the faults of its whole group or campus. */
  extendTo(server: ServerIndex): void {
    for (const [fault, victims] of this.active)
      if (fault.count === undefined && this.covers(fault, server)) this.strike(server, fault.effect, victims);
  }

  /** A freeze of single servers ends with their processes. A freeze of all servers hits each new process, too. */
  endFreeze(server: ServerIndex): void {
    for (const [{ count }, victims] of this.active) {
      const effect = victims.get(server);
      if (count === undefined || effect === "outage" || !effect?.frozen) continue;
      this.replaceEffect(server, { ...effect, frozen: false }, victims);
    }
  }

  /** Whether a server has a fault that a new server would not get. */
  isSingledOut(server: ServerIndex): boolean {
    return this.faultsOf(server).some(({ count }) => count !== undefined);
  }

  /**
   * Adjacent faults overlap for an instant, in which work may begin, for example after a lock. So a gray failure that ends now keeps only
   * its victims and their freeze, and its slowdown does not multiply with the next.
   */
  private liftEndingFaults(): void {
    for (const [{ untilMs }, victims] of this.active) {
      if (untilMs !== this.options.sim.now) continue;
      for (const [server, effect] of victims)
        if (effect !== "outage")
          this.replaceEffect(server, { ...combinedEffect([]), frozen: effect.frozen }, victims);
    }
  }

  private replaceEffect(server: ServerIndex, effect: FaultEffect, victims: Victims): void {
    const before = victims.get(server) as FaultEffect;
    this.strike(server, effect, victims);
    this.options.servers.mend(server, before);
  }

  private strike(server: ServerIndex, effect: ServerFault["effect"], victims: Victims): void {
    victims.set(server, effect);
    if (effect === "outage") this.options.lose(server);
    else this.options.servers.impair(server, effect);
  }

  private choose(fault: ServerFault): ServerIndex[] {
    const { servers } = this.options;
    const inTurn = servers.inTurn(fault.groups).filter((server) => this.covers(fault, server));
    if (fault.count !== undefined)
      return sort(inTurn, (server) => this.rank(server, fault)).slice(0, fault.count);
    // Removed servers may still have requests, or be added again.
    return [...new Set([...inTurn, ...range(servers.count).filter((server) => this.covers(fault, server))])];
  }

  /** A fault takes the servers with the lowest rank. It continues an adjacent fault of its kind, and otherwise adds the most damage. */
  private rank(server: ServerIndex, { effect }: ServerFault): number {
    const { sim, servers } = this.options;
    const endsNow = ({ untilMs }: ServerFault) => untilMs === sim.now;
    const faults = this.faultsOf(server);
    const ofKind = faults.filter(
      (other) => other.count !== undefined && (other.effect === "outage") === (effect === "outage"),
    );
    const isFree = ofKind.every(endsNow);
    const hasMachine = faults.every((other) => other.effect !== "outage" || endsNow(other));
    const isRunning = servers.state[server] === "running" || (servers.state[server] === "down" && hasMachine);
    return [ofKind.length > 0 && isFree, isRunning && isFree, isRunning, hasMachine, isFree, true].indexOf(
      true,
    );
  }

  private faultsOf(server: ServerIndex): ServerFault[] {
    return [...this.active].flatMap(([fault, victims]) => (victims.has(server) ? fault : []));
  }

  private covers({ groups, location }: ServerFault, server: ServerIndex): boolean {
    const { servers } = this.options;
    return (
      (location === undefined || location === servers.location[server]) &&
      groups.includes(servers.group[server])
    );
  }
}
