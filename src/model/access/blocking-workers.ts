import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { NOBODY, WaitingLines } from "../../kernel/waiting-lines.ts";
import type { RequestSlot } from "../base/numbers.ts";
import { Gauges } from "../services/levels.ts";
import type { AccessServer } from "./access-server.ts";

interface HeldWorkersOptions {
  sim: Simulation;
  servers: readonly AccessServer[];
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
  readonly workers: readonly number[];
  /** By server: busy workers. */
  readonly held: Gauges;
  private readonly options: HeldWorkersOptions;
  private readonly queueMax: readonly number[];
  /** By server: requests that wait for a worker. */
  private readonly queue: WaitingLines;
  private readonly freeHandler: number;
  /** By request: the server whose worker it holds. */
  private holds = new Int32Array(1024).fill(NOBODY);

  constructor(options: HeldWorkersOptions) {
    const { servers, workers, queueMax, sim } = options;
    this.options = options;
    this.servers = servers;
    for (const [number, server] of servers.entries()) server.number = number;
    // Whole workers, distributed so that the total equals that of the real servers.
    let workersBefore = 0;
    this.workers = servers.map(({ speed }) => {
      const before = Math.round(workersBefore);
      workersBefore += workers * speed;
      return Math.max(1, Math.round(workersBefore) - before);
    });
    this.queueMax = servers.map(({ speed }) =>
      queueMax === 0 ? 0 : Math.max(1, Math.round(queueMax * speed)),
    );
    this.held = new Gauges(servers.length);
    this.queue = new WaitingLines(servers.length);
    this.freeHandler = sim.register((server) => {
      options.catchUp();
      this.free(server);
    }, "worker free");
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

  /**
   * Frees a request's worker at `leaveMs`, when the answer leaves or the work ends. Returns the server; undefined if the request
   * had no worker.
   */
  leave(slot: RequestSlot, leaveMs: number): AccessServer | undefined {
    const number = this.holds[slot] ?? NOBODY;
    if (number === NOBODY) return undefined;
    this.holds[slot] = NOBODY;
    // The next request begins in an event of its own, before which all earlier traffic catches up.
    const { sim } = this.options;
    sim.post(Math.max(leaveMs, sim.now), this.freeHandler, number);
    return this.servers[number];
  }

  /** Requests that wait for a worker, over all servers. */
  get waiting(): number {
    return this.servers.reduce((sum, { number }) => sum + this.queue.length(number), 0);
  }

  private begin(slot: RequestSlot, number: number, nowMs: number, fromMs: number): void {
    this.holds[slot] = number;
    this.held.change(number, 1, fromMs);
    this.options.begin(slot, this.servers[number], nowMs);
  }

  private free(number: number): void {
    this.held.change(number, -1, this.options.sim.now);
    while (this.queue.length(number) > 0 && this.held.value[number] < this.workers[number]) {
      const slot = this.queue.take(number);
      if (this.servers[number]?.isGone) this.options.lost(slot);
      else this.begin(slot, number, this.options.sim.now, this.options.sim.now);
    }
  }
}
