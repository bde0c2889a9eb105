import { sort } from "d3-array";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { ServerIndex } from "../base/numbers.ts";
import type { StartTerms } from "./graph.ts";
import type { Processes } from "./processes.ts";
import type { ServerState, Servers } from "./servers.ts";

/** Absorbs rounding errors in sums of times [ms]. */
const SAME_INSTANT_MS = 1e-6;

/** Time between two attempts of a fleet that a failure keeps from changing [ms]. */
const RETRY_MS = 1000;

/** Terms of a rolling update, as of a Deployment in Kubernetes. */
export interface UpdateTerms {
  /** Servers that may run beyond the wanted number, and servers of the wanted number that may be missing. */
  readonly surge: (servers: number) => number;
  readonly unavailable: (servers: number) => number;
  /** How long an old server keeps its connections after its last request [ms]. */
  readonly drainMs: number;
}

interface FleetOptions {
  sim: Simulation;
  servers: Servers;
  processes: Processes;
  /** Group of the servers: those of one shard. */
  group: number;
  terms: StartTerms;
  /** Draws how long a start takes. */
  stream: RandomStream;
  /** Builds a server on a new machine; by default, in the campus whose turn it is. */
  build: (campus?: number) => ServerIndex;
  /** Real servers that each simulated server represents. */
  serverSize: number;
  /** Whether any campus may get another server. Only a zone spread forbids that. */
  hasPlace: () => boolean;
  /** Whether a campus is neither down nor isolated, and a zone spread allows another server there. */
  isOpen: (campus: number) => boolean;
  /** Whether a server is down or lost, or fails its health checks. */
  hasFailed: (server: ServerIndex) => boolean;
  /** Whether the machine of a removed server is as good as a new machine. */
  isReusable: (server: ServerIndex) => boolean;
  /** Whether a server's campus keeps its minimum without it. */
  isDispensable: (server: ServerIndex) => boolean;
  /** Whether health checks keep requests away from a server. */
  isOut: (server: ServerIndex) => boolean;
  /** Tells the balancer that the group's servers have changed. */
  deal: () => void;
  /** Called when the number of `unstarted` servers has changed. */
  unstartedChanged: (by: number) => void;
}

/**
 * The servers of one shard. Only this class changes their states during a run, and only `reconcile` decides how many there are.
 * It may have to wait: for a zone spread, or because its servers start in order.
 *
 *     absent -> starting -> running -> stopped -> starting      added, then restarted
 *               running -> down -> recovering -> running        an outage, and its end
 *               starting -> pending -> starting                 an outage before the server is ready
 */
export class Fleet {
  /** Wanted number of servers, in any state. */
  size: number;
  /** When each rolling update began and ended; null if it has not ended [ms]. */
  readonly updates: { readonly atMs: number; untilMs: number | null }[] = [];
  private readonly options: FleetOptions;
  /** The servers that are not absent. The server that has last begun or completed a planned start is at the end. */
  private readonly present: Set<ServerIndex>;
  /** Absent servers whose machines may be used again. */
  private readonly freeList: ServerIndex[] = [];
  /** By starting or recovering server: when it will be ready [ms]. */
  private readonly readyMs = new Map<ServerIndex, number>();
  /** By server that was started during the run: when it became ready [ms]. */
  private readonly startedMs = new Map<ServerIndex, number>();
  /** By stopped server: the number of restarts that keep it stopped. */
  private readonly stops = new Map<ServerIndex, number>();
  /** The campus of each lost or outdated server whose replacement has not been added yet. */
  private vacancies: number[] = [];
  /** The rolling update in progress, and the servers that it still has to replace. */
  private rollout: UpdateTerms | undefined;
  private readonly outdated = new Set<ServerIndex>();
  /** `unstarted` after the last change. */
  private lastUnstarted = 0;
  private isRetryDue = false;
  private isReconciling = false;

  constructor(options: FleetOptions) {
    this.options = options;
    const { servers, group } = options;
    this.present = new Set(servers.members[group]);
    this.size = this.present.size;
  }

  /** Number of servers that the balancer knows. */
  get serving(): number {
    return this.options.servers.members[this.options.group].length;
  }

  /** Number of wanted servers that may not be added yet. */
  get unstarted(): number {
    return Math.max(0, this.size - this.present.size);
  }

  /** Whether the fleet has the wanted number of servers, apart from the surge of an update. */
  get isResized(): boolean {
    return this.unstarted === 0 && (this.present.size === this.size || this.rollout !== undefined);
  }

  get all(): ServerIndex[] {
    return [...this.present];
  }

  /** Number of servers that get requests, and have been ready since a time [ms]. */
  readySince(atMs: number): number {
    const isOld = (server: ServerIndex) => (this.startedMs.get(server) ?? atMs) <= atMs + SAME_INSTANT_MS;
    const isReady = (server: ServerIndex) =>
      this.is(server, "running") && !this.options.isOut(server) && isOld(server);
    return this.all.filter(isReady).length;
  }

  /** Sets the wanted number of servers, at least 1. */
  resize(count: number): void {
    this.size = Math.max(1, count);
    this.reconcile();
  }

  /** Replaces some servers at once, up to the size that `sizeMax` allows once they are gone. */
  replace(lost: readonly ServerIndex[], sizeMax: () => number): void {
    const { size } = this;
    // An outdated server already has a vacancy, or a replacement.
    this.vacancies.unshift(...this.campusesOf(lost.filter((server) => !this.outdated.has(server))));
    for (const server of lost) this.remove(server);
    this.size = Math.min(size, this.present.size);
    this.resize(Math.max(this.size, Math.min(size, sizeMax())));
  }

  /** Replaces all servers, a few at a time. An earlier update that is still in progress ends with this update. */
  update(terms: UpdateTerms): void {
    this.updates.push({ atMs: this.options.sim.now, untilMs: null });
    this.rollout = terms;
    for (const server of this.present) this.outdated.add(server);
    this.vacancies = this.campusesOf(this.inUpdateOrder(this.all.slice(0, this.size)));
    this.reconcile();
  }

  /**
   * Stops a server until `start` is called. It finishes its requests.
   *
   * @param drainMs how long it keeps its connections after its last request [ms]
   */
  stop(server: ServerIndex, drainMs = 0): void {
    this.completeDueStarts();
    if (this.is(server, "absent")) return;
    this.stops.set(server, (this.stops.get(server) ?? 0) + 1);
    this.shutDown(server, "stopped", drainMs);
    this.reconcile();
  }

  /**
   * Starts a stopped server as soon as its old process has ended.
   *
   * @param ended is called at that time, even if the server was removed, or another restart keeps it stopped
   */
  start(server: ServerIndex, ended?: () => void): void {
    if (!this.is(server, "stopped")) ended?.();
    else
      this.options.processes.awaitEnd(server, () => {
        const stops = this.stops.get(server) ?? 0;
        if (stops > 1) this.stops.set(server, stops - 1);
        else if (this.stops.delete(server)) this.launch(server);
        this.reconcile();
        ended?.();
      });
  }

  /** Adds one reason for an outage of a server's machine, which kills its process. */
  lose(server: ServerIndex): void {
    const { sim, servers, processes } = this.options;
    if (!servers.isDown(server)) servers.downSinceMs[server] = sim.now;
    servers.outages[server]++;
    if (this.is(server, "running", "recovering")) this.setState(server, "down");
    else if (this.is(server, "starting")) this.setState(server, "pending");
    processes.kill(server);
    this.reconcile();
  }

  /** Removes one reason for an outage. After the last, the server starts, unless it was stopped or removed meanwhile. */
  restore(server: ServerIndex): void {
    if (--this.options.servers.outages[server] > 0) return;
    if (this.is(server, "down")) this.startProcess(server, "recovering");
    else if (this.is(server, "pending")) this.launch(server);
    this.reconcile();
  }

  /** Contradictions between the servers and their wanted number, in words. */
  audit(): string[] {
    const { all, size, rollout, options } = this;
    if (this.isRetryDue || (this.unstarted > 0 && this.awaitsStart)) return [];
    if (rollout === undefined)
      return all.length === size ? [] : [`fleet ${options.group}: ${all.length} servers, ${size} wanted`];
    const isAtRest = all.every((server) => this.is(server, "running"));
    return isAtRest ? [`fleet ${options.group}: all servers run, but the update has not ended`] : [];
  }

  /** Adds and removes servers until the fleet has its wanted size, or has to wait for a start. */
  private reconcile(): void {
    // A server that needs no time to start calls this from within `adjust`.
    if (this.isReconciling) return;
    this.isReconciling = true;
    while (this.adjust());
    this.isReconciling = false;
    this.reportUnstarted();
    this.retryIfBlocked();
    if (this.outdated.size > 0 || this.unstarted > 0) return;
    this.vacancies = [];
    if (this.rollout === undefined) return;
    if (this.all.some((server) => this.is(server, "starting", "pending"))) return;
    this.rollout = undefined;
    for (const update of this.updates) update.untilMs ??= this.options.sim.now;
  }

  private reportUnstarted(): void {
    const change = this.unstarted - this.lastUnstarted;
    this.lastUnstarted = this.unstarted;
    if (change !== 0) this.options.unstartedChanged(change);
  }

  /** Nothing tells the fleet that a server passes its checks again, or that a campus is no longer isolated. */
  private retryIfBlocked(): void {
    const { sim, hasPlace } = this.options;
    const isComplete = this.present.size === this.size && this.outdated.size === 0;
    if (isComplete || this.isRetryDue || (hasPlace() && !this.awaitsRepair)) return;
    this.isRetryDue = true;
    sim.callAt(sim.now + RETRY_MS, () => {
      this.isRetryDue = false;
      this.reconcile();
    });
  }

  /** An ordered StatefulSet neither adds, removes nor updates a pod while one has failed. */
  private get awaitsRepair(): boolean {
    const { terms, hasFailed } = this.options;
    return terms.isOrdered && this.all.some(hasFailed);
  }

  /** An ordered StatefulSet adds a pod only when all others are ready. */
  private get awaitsStart(): boolean {
    return this.options.terms.isOrdered && this.all.some((server) => !this.is(server, "running"));
  }

  /** Adds or removes one server; false if neither is needed or allowed now. */
  private adjust(): boolean {
    if (this.awaitsRepair) return false;
    const { size, present, outdated, rollout } = this;
    const sizeMax = size + (rollout?.surge(size) ?? 0);
    const upToDate = present.size - outdated.size;
    const needsServer = present.size < sizeMax && upToDate < size;
    if (needsServer && !this.awaitsStart && this.options.hasPlace()) this.add();
    else if (rollout !== undefined && this.canSpareOutdated(rollout))
      this.remove(this.inUpdateOrder(outdated)[0], rollout.drainMs);
    else if (present.size > sizeMax || upToDate > size) {
      const server = this.nextToRemove();
      this.remove(server);
      this.freeList.push(server);
    } else return false;
    return true;
  }

  /** As in Kubernetes, old servers count in any state, because the unavailable ones among them go first. */
  private canSpareOutdated({ surge, unavailable }: UpdateTerms): boolean {
    const { size, outdated } = this;
    const counted = this.all.filter((server) => outdated.has(server) || this.is(server, "running"));
    // If no server may be added or missing, the update would never begin.
    const missingMax = Math.max(surge(size) === 0 ? 1 : 0, unavailable(size));
    return outdated.size > 0 && counted.length > size - missingMax;
  }

  /** At a coarse scale, the real servers behind an ordered server start one after another. */
  private add(): void {
    const { terms, serverSize } = this.options;
    this.launch(this.nextToAdd(), terms.isOrdered ? Math.max(1, serverSize) : 1);
  }

  private nextToAdd(): ServerIndex {
    const { build, isOpen, isReusable, processes } = this.options;
    const vacancy = this.vacancies.findIndex(isOpen);
    if (vacancy >= 0) return build(this.vacancies.splice(vacancy, 1)[0]);
    if (this.rollout !== undefined) return build();
    const at = this.freeList.findLastIndex((server) => isReusable(server) && processes.hasEnded(server));
    return at < 0 ? build() : this.freeList.splice(at, 1)[0];
  }

  /** An update takes unavailable servers first, and then the oldest. */
  private inUpdateOrder(old: Iterable<ServerIndex>): ServerIndex[] {
    return sort(old, (server) =>
      [!this.is(server, "running"), this.options.isOut(server), true].indexOf(true),
    );
  }

  private campusesOf(servers: readonly ServerIndex[]): number[] {
    return servers.map((server) => this.options.servers.location[server]);
  }

  /** Failed servers go first. Then campuses keep their minimum, running servers stay, and the youngest server goes. */
  private nextToRemove(): ServerIndex {
    const { servers, isOut, isDispensable } = this.options;
    const all = this.all.filter((server) => !this.outdated.has(server));
    const unready = all.filter((server) => !this.is(server, "running"));
    return (
      all.findLast((server) => servers.outages[server] > 0) ??
      all.findLast((server) => servers.isDown(server) || isOut(server)) ??
      unready.findLast(isDispensable) ??
      all.findLast(isDispensable) ??
      unready.at(-1) ??
      all[all.length - 1]
    );
  }

  /**
   * Starts a server that the balancer does not know, as soon as its machine works.
   *
   * @param starts number of consecutive starts that it needs
   */
  private launch(server: ServerIndex, starts = 1): void {
    this.markYoungest(server);
    if (this.options.servers.outages[server] > 0) this.setState(server, "pending");
    else this.startProcess(server, "starting", starts);
  }

  private startProcess(server: ServerIndex, state: "starting" | "recovering", starts = 1): void {
    const { sim, processes, terms, stream } = this.options;
    this.setState(server, state);
    processes.start(server);
    const startMs = terms.takesMs + (terms.spreadMs === 0 ? 0 : terms.spreadMs * stream.uniform());
    const readyMs = sim.now + starts * startMs;
    this.readyMs.set(server, readyMs);
    if (startMs === 0) this.completeStart(server);
    else
      sim.callAt(readyMs, () => {
        if (this.readyMs.get(server) === readyMs) this.completeStart(server);
      });
  }

  private completeStart(server: ServerIndex): void {
    if (this.is(server, "starting")) this.markYoungest(server);
    this.setState(server, "running");
    this.startedMs.set(server, this.options.sim.now);
    this.options.processes.warmUp(server);
    this.reconcile();
  }

  /** A batch that is ready at this instant serves before the next batch stops, whichever event comes first. */
  private completeDueStarts(): void {
    for (const [server, readyMs] of this.readyMs)
      if (readyMs <= this.options.sim.now + SAME_INSTANT_MS) this.completeStart(server);
  }

  private markYoungest(server: ServerIndex): void {
    this.present.delete(server);
    this.present.add(server);
  }

  private remove(server: ServerIndex, drainMs = 0): void {
    for (const records of [this.present, this.outdated, this.stops]) records.delete(server);
    this.shutDown(server, "absent", drainMs);
  }

  private shutDown(server: ServerIndex, state: "stopped" | "absent", drainMs: number): void {
    const before = this.options.servers.state[server];
    this.setState(server, state);
    if (before !== "stopped") this.options.processes.stop(server, before === "running" ? drainMs : 0);
  }

  /** Any change of state cancels a start that is in progress. */
  private setState(server: ServerIndex, state: ServerState): void {
    const { sim, servers, deal } = this.options;
    const wasMember = servers.isMember(server);
    this.readyMs.delete(server);
    servers.setState(server, state, sim.now);
    if (servers.isMember(server) !== wasMember) deal();
  }

  private is(server: ServerIndex, ...states: ServerState[]): boolean {
    return states.includes(this.options.servers.state[server]);
  }
}
