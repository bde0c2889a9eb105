import type { Distribution } from "../../../kernel/distribution.ts";
import { enlarge } from "../../../kernel/enlarge.ts";
import type { RandomStream } from "../../../kernel/random.ts";
import type { Simulation } from "../../../kernel/simulation.ts";
import type { RequestSlot } from "../../base/numbers.ts";

/** Clients of one carrier entry that repeat the same request. */
export interface ClientGroup {
  clients: number;
  think: Distribution;
  stream: RandomStream;
}

const NOBODY = -1;

/** Clients that pause, send a request, and pause again after its answer or failure. */
export class ClosedClients {
  private readonly sim: Simulation;
  private readonly askers: readonly (ClientGroup | undefined)[];
  private readonly untilMs: number;
  private readonly handler: number;
  /** By slot: index of the group whose client waits for this request. */
  private waiting = new Int32Array(1024).fill(NOBODY);

  /** @param ask sends a request for a group now, and returns its slot */
  constructor(
    sim: Simulation,
    askers: readonly (ClientGroup | undefined)[],
    untilMs: number,
    ask: (asker: number) => number,
  ) {
    this.sim = sim;
    this.askers = askers;
    this.untilMs = untilMs;
    this.handler = sim.register((asker) => this.expect(ask(asker), asker), "client asks");
  }

  /** Starts all clients. Each is somewhere in a pause, because clients with equal pauses would all ask at once. */
  start(fromMs: number): void {
    for (const [asker, group] of this.askers.entries()) {
      if (group === undefined) continue;
      const { clients, think, stream } = group;
      for (let client = 0; client < clients; client++) {
        let atMs = fromMs - stream.uniform() * think.mean;
        while (atMs < fromMs) atMs += think.sample(stream);
        this.ask(asker, atMs);
      }
    }
  }

  /** Lets the client pause and continue after a request that ended at `atMs`. */
  ended(slot: RequestSlot, atMs: number): void {
    const asker = this.waiting[slot] ?? NOBODY;
    if (asker === NOBODY) return;
    this.waiting[slot] = NOBODY;
    this.pause(asker, Math.max(atMs, this.sim.now));
  }

  /** Records that a request continues in another slot. */
  continueInSlot(slot: RequestSlot, next: number): void {
    const asker = this.waiting[slot] ?? NOBODY;
    if (asker === NOBODY) return;
    this.waiting[slot] = NOBODY;
    this.expect(next, asker);
  }

  private expect(slot: RequestSlot, asker: number): void {
    const before = this.waiting.length;
    if (slot >= before) this.waiting = enlarge(this.waiting, 2 * slot).fill(NOBODY, before);
    this.waiting[slot] = asker;
  }

  private pause(asker: number, fromMs: number): void {
    const { think, stream } = this.askers[asker] as ClientGroup;
    this.ask(asker, fromMs + think.sample(stream));
  }

  private ask(asker: number, atMs: number): void {
    if (atMs < this.untilMs) this.sim.post(atMs, this.handler, asker);
  }
}
