import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { FaultEffect } from "./fault-effect.ts";
import { RollingUpdate, type UpdateTerms } from "./rolling-update.ts";
import type { Servers } from "./servers.ts";

/** How long a server takes to start, and how slow it is at first. */
export interface StartTerms {
  readonly takesMs: number;
  /** Maximum random extra time [ms]. */
  readonly spreadMs: number;
  /** Factor on the duration of all work after a start, and how long it applies [ms]. */
  readonly slower: number;
  readonly coldMs: number;
}

interface FleetOptions {
  sim: Simulation;
  servers: Servers;
  /** Group of the servers: those of one shard. */
  group: number;
  terms: StartTerms;
  /** Draws how long a start takes. */
  stream: RandomStream;
  /** Builds another server, which gets no requests yet. */
  build: () => number;
  /** Whether a removed server can be added again, which it cannot while its campus is gone or full. */
  isReusable: (server: ServerIndex) => boolean;
  /** Whether a server's campus keeps its minimum without it. */
  isDispensable: (server: ServerIndex) => boolean;
  /** Called when a server has started. */
  started: (server: ServerIndex) => void;
  /** Tells the balancer that the group's servers have changed. */
  deal: (group: number) => void;
  /** Connections that servers open when they start, and close when they end. */
  connections: {
    start: (server: ServerIndex) => void;
    stop: (server: ServerIndex, drainMs?: number) => void;
  };
}

/**
 * The servers of one shard, whose number can change during a run. A removed server finishes its requests and gets no new ones. An
 * added server needs time to start, and is slow at first.
 */
export class Fleet {
  /** Wanted number of servers, including starting ones. */
  size: number;
  /** When each starting server will be ready [ms]. */
  private readonly starting = new Map<number, number>();
  /** Removed servers, which can be added again. */
  private readonly spare: number[] = [];
  /** Servers that were stopped for a restart. */
  private readonly stopped = new Set<number>();
  /** Lost servers that were given up. They stay away when their fault ends. */
  private readonly discarded = new Set<number>();
  private rollingUpdate: RollingUpdate | undefined;
  /** When each rolling update began and ended; null if it has not ended [ms]. */
  readonly updates: { readonly atMs: number; untilMs: number | null }[] = [];
  private readonly options: FleetOptions;

  constructor(options: FleetOptions) {
    this.options = options;
    this.size = this.members.length;
  }

  private get members(): number[] {
    return this.options.servers.members[this.options.group];
  }

  /** Servers that have started. */
  get serving(): number {
    return this.members.length;
  }

  /** Servers that serve, start, or wait for their restart. */
  get all(): number[] {
    return [...this.members, ...this.starting.keys(), ...this.stopped];
  }

  private another(): number {
    const at = this.spare.findLastIndex(this.options.isReusable);
    return at < 0 ? this.options.build() : this.spare.splice(at, 1)[0];
  }

  /** The youngest server that its campus can do without, or else the youngest of all. */
  private nextToRemove(): number | undefined {
    const { isDispensable } = this.options;
    const starting = [...this.starting.keys()];
    return (
      starting.findLast(isDispensable) ??
      this.members.findLast(isDispensable) ??
      starting.at(-1) ??
      this.members.at(-1)
    );
  }

  /** Sets the wanted number of servers, at least 1. */
  resize(count: number): void {
    const target = Math.max(1, count);
    for (; this.size < target; this.size++) this.enter(this.another());
    for (; this.size > target; this.size--) {
      const youngest = this.nextToRemove();
      if (youngest === undefined) return;
      this.starting.delete(youngest);
      if (!this.leave(youngest)) this.options.connections.stop(youngest);
      this.spare.push(youngest);
    }
  }

  /** Removes the started servers that pass a test, for good. Returns their number. */
  discard(isLost: (server: ServerIndex) => boolean): number {
    const lost = this.members.filter(isLost);
    for (const server of lost) {
      this.leave(server);
      this.discarded.add(server);
    }
    this.size -= lost.length;
    return lost.length;
  }

  /**
   * Stops a running server until `start` is called.
   *
   * @param drainMs how long it keeps its connections after its last request [ms]
   */
  stop(server: ServerIndex, drainMs = 0): void {
    if (this.leave(server, drainMs)) this.stopped.add(server);
  }

  /** Replaces all servers, a few at a time. */
  update(terms: UpdateTerms): void {
    const { sim } = this.options;
    const span: Fleet["updates"][number] = { atMs: sim.now, untilMs: null };
    this.updates.push(span);
    this.rollingUpdate = new RollingUpdate({
      terms,
      old: [...this.members, ...this.starting.keys()],
      wanted: () => this.size,
      serving: () => this.members,
      starting: () => this.starting,
      add: () => this.enter(this.options.build()),
      remove: (server, drainMs) => {
        this.starting.delete(server);
        if (!this.leave(server, drainMs)) this.options.connections.stop(server);
      },
      ended: () => {
        span.untilMs = sim.now;
      },
    });
    this.rollingUpdate.goOn();
  }

  start(server: ServerIndex): void {
    if (this.stopped.delete(server)) this.enter(server);
  }

  /** Takes a server out of service. It finishes its requests. */
  private leave(server: ServerIndex, drainMs = 0): boolean {
    const { sim, servers, deal, group, connections } = this.options;
    if (!servers.leave(server, sim.now)) return false;
    connections.stop(server, drainMs);
    deal(group);
    return true;
  }

  /** Starts a server, which then enters service. */
  private enter(server: ServerIndex): void {
    const { sim, servers, group, deal, connections } = this.options;
    connections.start(server);
    const startMs = this.drawStartMs();
    const readyMs = sim.now + startMs;
    this.starting.set(server, readyMs);
    this.after(startMs, () => {
      // The server may have been removed meanwhile, and started again.
      if (this.starting.get(server) !== readyMs) return;
      this.starting.delete(server);
      servers.enter(server, sim.now);
      deal(group);
      this.warm(server);
      this.rollingUpdate?.goOn();
    });
  }

  /** Removes one reason for a server's outage. It starts, and answers again if no other reason is left. */
  restore(server: ServerIndex): void {
    if (this.discarded.has(server)) return;
    const { sim, servers, connections } = this.options;
    if (servers.away[server] === 1) connections.start(server);
    this.after(this.drawStartMs(), () => {
      servers.lose(server, -1, sim.now);
      this.warm(server);
    });
  }

  private drawStartMs(): number {
    const { terms, stream } = this.options;
    const { takesMs, spreadMs } = terms;
    return spreadMs === 0 ? takesMs : takesMs + spreadMs * stream.uniform();
  }

  private warm(server: ServerIndex): void {
    const { sim, servers, terms, started } = this.options;
    started(server);
    if (terms.slower === 1 || terms.coldMs === 0) return;
    const cold: FaultEffect = { slower: terms.slower, delayMs: 0, failShare: 0, silentShare: 0 };
    servers.impair(server, cold);
    sim.callAt(sim.now + terms.coldMs, () => servers.mend(server, cold));
  }

  private after(ms: number, act: () => void): void {
    const { sim } = this.options;
    if (ms === 0) act();
    else sim.callAt(sim.now + ms, act);
  }
}
