import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { CallDeadlines } from "../base/call-deadlines.ts";
import type { FailureReason, RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { accessOf } from "../carriers/air-path.ts";
import { FAILED_TIMEOUT } from "../measure/step-counts.ts";
import type { Client } from "../traffic/client.ts";

interface AttemptsOptions {
  sim: Simulation;
  requests: RequestTable;
  /** By step: retry policy of its clients. */
  clients: readonly Client[];
  /** How long a user waits for the answer to one attempt, by step and access type [ms]. */
  timeoutsMs: readonly (readonly number[])[];
  stream: RandomStream;
  /** Sends the next attempt from the client, now. */
  send: (slot: RequestSlot) => void;
  /** Called when a user gives up an attempt while servers still work on it in `slot`. The request continues in `next`. */
  left: (slot: RequestSlot, next: number) => void;
  /** Called when a request fails at `atMs`, after its last attempt. */
  gaveUp: (slot: RequestSlot, why: FailureReason, atMs: number) => void;
}

/**
 * How users react to missing answers: they wait for the timeout, pause and retry, or give up.
 *
 * Servers do not notice a timeout. They finish the work in the attempt's slot of the request table, and the answer is dropped.
 * The request continues in another slot, so its next attempt is new work.
 */
export class Attempts {
  private readonly sim: Simulation;
  private readonly requests: RequestTable;
  private readonly clients: readonly Client[];
  private readonly timeoutsMs: readonly (readonly number[])[];
  private readonly stream: RandomStream;
  private readonly options: AttemptsOptions;
  private readonly open: CallDeadlines;
  private readonly retryHandler: number;
  private readonly timeoutHandler: number;

  constructor(options: AttemptsOptions) {
    const { sim, requests, timeoutsMs } = options;
    this.options = options;
    this.sim = sim;
    this.requests = requests;
    this.clients = options.clients;
    this.timeoutsMs = timeoutsMs;
    this.stream = options.stream;
    this.retryHandler = sim.register((slot) => options.send(slot), "retry");
    this.timeoutHandler = sim.register((slot) => this.timeOut(slot), "timeout");
    // Nearly all requests are answered long before. Only those still open after half of the shortest timeout need an event.
    this.open = new CallDeadlines(
      sim,
      Math.min(...timeoutsMs.flat()) / 2,
      (slot, tag) => requests.isAwaited(slot) && this.tagOf(slot) === tag,
      (slot) => sim.post(Math.max(sim.now, this.deadlineMs(slot)), this.timeoutHandler, slot),
    );
  }

  /** When the user gives up the attempt under way [ms]. */
  deadlineMs(slot: RequestSlot): number {
    const { requests } = this;
    const timeouts = this.timeoutsMs[requests.step(slot)];
    return requests.attemptMs(slot) + timeouts[accessOf(requests.airPath(slot))];
  }

  /** Starts the timeout of an attempt that an access server has accepted. */
  begin(slot: RequestSlot): void {
    const deadlineMs = this.deadlineMs(slot);
    this.requests.setAwaited(slot);
    if (deadlineMs === Number.POSITIVE_INFINITY) return;
    if (deadlineMs - this.sim.now > this.open.lengthMs) this.open.set(slot, this.tagOf(slot));
    else this.sim.post(Math.max(this.sim.now, deadlineMs), this.timeoutHandler, slot);
  }

  /** Whether the user retries after an attempt without an answer. If true, the retry must be made. */
  triesAgain(slot: RequestSlot): boolean {
    const { requests, clients } = this;
    return clients[requests.step(slot)].triesAgain(requests.attempts(slot));
  }

  /** Whether the user retries after a busy page. If true, the retry must be made. */
  triesAgainWhenBusy(slot: RequestSlot): boolean {
    const { requests, clients } = this;
    return clients[requests.step(slot)].triesAgainWhenBusy(requests.attempts(slot));
  }

  /**
   * Handles an attempt whose answer will not reach the client in time: it retries after the deadline, or gives up. A client without
   * a deadline notices at once that its connection is broken.
   */
  unanswered(slot: RequestSlot, why: FailureReason): void {
    const deadlineMs = this.deadlineMs(slot);
    const noticedMs = deadlineMs === Number.POSITIVE_INFINITY ? this.sim.now : deadlineMs;
    if (this.triesAgain(slot)) this.again(slot, noticedMs);
    else this.options.gaveUp(slot, why, Math.max(noticedMs, this.sim.now));
  }

  /** Schedules a retry, after a pause from `atMs` on. */
  again(slot: RequestSlot, atMs: number, isBusy = false): void {
    const { requests, sim } = this;
    requests.rest(slot);
    const pauseMs = this.clients[requests.step(slot)].pauseMs(requests.attempts(slot), this.stream, isBusy);
    // An answer may be read later than its client's deadline, and events cannot be in the past.
    sim.post(Math.max(atMs + pauseMs, sim.now), this.retryHandler, slot);
  }

  private timeOut(slot: RequestSlot): void {
    const { requests, sim, options } = this;
    // The request was answered, and its slot may belong to another request.
    if (!requests.isAwaited(slot) || this.deadlineMs(slot) > sim.now) return;
    const next = requests.leave(slot);
    options.left(slot, next);
    this.unanswered(next, FAILED_TIMEOUT);
  }

  /** Distinguishes an attempt from later attempts in the same slot. */
  private tagOf(slot: RequestSlot): number {
    return (this.requests.attemptMs(slot) * 1024) | 0;
  }
}
