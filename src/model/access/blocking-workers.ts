import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { NOBODY, WaitingLines } from "../../kernel/waiting-lines.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { Gauges } from "../services/levels.ts";
import type { AccessLayer } from "./access-layer.ts";
import type { AccessServer } from "./access-server.ts";

interface HeldWorkersOptions {
  sim: Simulation;
  requests: RequestTable;
  access: AccessLayer;
  /** Workers of each real server, and requests that may wait for one. Further requests are rejected. */
  workers: number;
  queueMax: number;
  /** Called when a request gets a worker, at `nowMs`. */
  begin: (slot: RequestSlot, server: AccessServer, nowMs: number) => void;
  /** Called for a waiting request whose server is lost. */
  lost: (slot: RequestSlot) => void;
  /** Lets late-processed traffic catch up before a worker is reused. */
  catchUp: () => void;
}

/**
 * Workers of access servers that stay busy until their requests are answered by sets, partners and services. While all workers of
 * a server are busy, every new request has to wait, even if the server could answer it itself.
 */
export class BlockingWorkers {
  readonly servers: readonly AccessServer[];
  /** Workers of each simulated server. */
  readonly workers: number[] = [];
  /** By server: busy workers. */
  readonly held: Gauges;
  private readonly options: HeldWorkersOptions;
  private readonly queueMax: number[] = [];
  /** By server: requests that wait for a worker. */
  private readonly queue: WaitingLines;
  private readonly freeHandler: number;
  /** By request: the server whose worker it holds. */
  private holds = new Int32Array(1024).fill(NOBODY);

  constructor(options: HeldWorkersOptions) {
    const { access, sim } = options;
    const servers = [...new Set(access.clusters.flatMap(({ lanes }) => lanes))];
    this.options = options;
    this.servers = servers;
    for (const [number, server] of servers.entries()) server.number = number;
    this.held = new Gauges(servers.length);
    this.queue = new WaitingLines(servers.length);
    this.freeHandler = sim.register((server) => {
      options.catchUp();
      this.held.change(server, -1, sim.now);
      this.serveWaiting(server);
    }, "worker free");
    this.resize();
  }

  /** Gives each simulated server the workers and the queue of its real servers that are up. */
  resize(): void {
    const { workers, queueMax } = this.options;
    // Whole workers, distributed so that the total equals that of the real servers.
    let workersBefore = 0;
    for (const { number, pace } of this.servers) {
      const before = Math.round(workersBefore);
      workersBefore += workers * pace;
      this.workers[number] = Math.max(1, Math.round(workersBefore) - before);
      this.queueMax[number] = queueMax === 0 ? 0 : Math.max(1, Math.round(queueMax * pace));
      this.serveWaiting(number);
    }
  }

  /** Gives a request, which reaches its server at `enteredMs`, a worker now or later; false if the queue is full. */
  enter(slot: RequestSlot, server: AccessServer, nowMs: number, enteredMs: number): boolean {
    const { number } = server;
    const before = this.holds.length;
    if (slot >= before) this.holds = enlarge(this.holds, 2 * slot).fill(NOBODY, before);
    if (this.held.value[number] < this.workers[number]) {
      this.begin(slot, number, nowMs, enteredMs);
      return true;
    }
    if (this.queue.length(number) >= this.queueMax[number]) return false;
    this.queue.join(number, slot);
    return true;
  }

  /** Returns the worker of a served request, and its place in the overload control, at `leaveMs` or when its server crashes. */
  finish(slot: RequestSlot, leaveMs: number): void {
    const number = this.holds[slot] ?? NOBODY;
    if (number === NOBODY) return;
    const { requests, access } = this.options;
    const enteredMs = requests.enteredMs(slot);
    const endMs = Math.min(leaveMs, access.crashMs(slot, enteredMs));
    this.leave(slot, endMs);
    this.servers[number].left(endMs - enteredMs, endMs);
  }

  /** Frees a request's worker at `leaveMs`. */
  leave(slot: RequestSlot, leaveMs: number): void {
    // The next request begins in an event of its own, before which all earlier traffic catches up.
    const { sim } = this.options;
    sim.post(Math.max(leaveMs, sim.now), this.freeHandler, this.holds[slot]);
    this.holds[slot] = NOBODY;
  }

  /** Removes the requests of real servers that are down now from the workers and the queues. */
  dropCrashed(): void {
    const { sim, requests, access } = this.options;
    const isCrashed = (slot: RequestSlot) => access.crashMs(slot, sim.now) === sim.now;
    for (const slot of this.holds.keys())
      if (isCrashed(slot)) this.finish(slot, Math.max(sim.now, requests.enteredMs(slot)));
    for (const { number } of this.servers)
      for (let waiting = this.queue.length(number); waiting > 0; waiting--) {
        const slot = this.queue.take(number);
        if (isCrashed(slot)) this.drop(slot, number);
        else this.queue.join(number, slot);
      }
  }

  /** Requests that wait for a worker, over all servers. */
  get waiting(): number {
    return this.servers.reduce((sum, { number }) => sum + this.queue.length(number), 0);
  }

  /** Contradictions between the requests in progress and the counts of the overload controls, in words. */
  audit(): string[] {
    const working = new Int32Array(this.servers.length);
    for (const number of this.holds) if (number !== NOBODY) working[number]++;
    return this.servers.flatMap(({ name, number, occupancy }) => {
      const queued = this.queue.length(number);
      const all = queued + working[number];
      const { waiting = queued, inside = all } = occupancy;
      if (waiting === queued && inside === all) return [];
      return `access server ${name}: ${queued} of ${all} requests wait, but its overload control counts ${waiting} of ${inside}`;
    });
  }

  private begin(slot: RequestSlot, number: number, nowMs: number, fromMs: number): void {
    this.holds[slot] = number;
    this.held.change(number, 1, fromMs);
    this.options.begin(slot, this.servers[number], nowMs);
  }

  private drop(slot: RequestSlot, number: number): void {
    this.servers[number].leftUnserved(this.options.sim.now);
    this.options.lost(slot);
  }

  private serveWaiting(number: number): void {
    while (this.queue.length(number) > 0 && this.held.value[number] < this.workers[number]) {
      const slot = this.queue.take(number);
      if (this.servers[number].isGone) this.drop(slot, number);
      else this.begin(slot, number, this.options.sim.now, this.options.sim.now);
    }
  }
}
