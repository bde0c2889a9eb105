import { openStream, type RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { Table } from "../../kernel/table.ts";
import { Client, RetryBudget } from "../../model/traffic/client.ts";
import type { LabSourcePlan } from "../../scenario/lab/lab-scenario.ts";
import type { LabClock } from "./lab-clock.ts";
import type { LostHow, Origin, PassageEnd } from "./passage.ts";

export interface LabClientOptions {
  clock: LabClock;
  source: Origin;
  id: string;
  plan: NonNullable<LabSourcePlan["client"]>;
  seed: string;
  /** Called when an attempt is sent. It must call `sent` with the attempt's slot before the attempt can be refused. */
  onAttempt: (request: number, user: number, counts: boolean) => void;
  /** A request has ended without an answer. */
  onLost: (ending: PassageEnd) => void;
  /** The client withdraws the attempt in this slot. */
  onWithdrawn: (slot: number) => void;
  /** Whether the attempt in this slot arrives at a stop at this instant, and could still be answered in time. */
  isArriving: (slot: number) => boolean;
}

/** The client waits for no attempt. */
const NONE = -1;

/** Clients' requests that have not ended. */
class ClientTable extends Table {
  /** The slot of its latest attempt, attempts so far, whether it counts, and its user. */
  protected waitsFor = new Int32Array(this.room);
  protected tries = new Int32Array(this.room);
  protected counts = new Uint8Array(this.room);
  protected user = new Int32Array(this.room);
  protected number = new Float64Array(this.room);
  protected beganMs = new Float64Array(this.room);
  protected deadline = new Float64Array(this.room);
  /** Numbers of ended requests, which are used again. */
  protected free = new Int32Array(this.room);
}

/**
 * Clients with the same deadlines and retries as users' devices. After a client gives up, the stations still serve the attempt,
 * unless the plan says that clients withdraw.
 */
export class LabClient extends ClientTable {
  /** Number of attempts sent, and of those attempts whose requests count. */
  attempts = 0;
  attemptsCounted = 0;

  /** The last request that ended without an answer. */
  private readonly ending: PassageEnd;
  /** Clocks that decide the order within an instant (see `LabClock`): for sending, for giving up, and after all others. */
  private readonly sim: Simulation;
  private readonly givesUp: Simulation;
  private readonly last: Simulation;
  private readonly isArriving: LabClientOptions["isArriving"];
  private readonly client: Client;
  private readonly stream: RandomStream;
  private readonly onAttempt: LabClientOptions["onAttempt"];
  private readonly onLost: LabClientOptions["onLost"];
  private readonly onWithdrawn: LabClientOptions["onWithdrawn"] | undefined;
  /** Retries that all clients of the source together may still send. */
  private readonly budget: RetryBudget | undefined;
  private readonly deadlineHandler: number;
  private readonly giveUpHandler: number;
  private readonly retryHandler: number;
  /** An object that all attempts of a request share, so that a stop can recognise a retry. */
  private readonly identity: object[] = [];
  private freeCount = 0;
  private used = 0;

  constructor(options: LabClientOptions) {
    super(64);
    const { clock, source, id, plan, seed, onAttempt, onLost, onWithdrawn, isArriving } = options;
    const sim = clock.arrivalsOf(id);
    this.sim = sim;
    this.givesUp = clock.givesUp;
    this.last = clock.last;
    this.isArriving = isArriving;
    this.ending = {
      source,
      user: 0,
      number: 0,
      beganMs: 0,
      waitedMs: Number.NaN,
      attempts: 0,
      outcome: "timedOut",
      at: "",
    };
    this.client = new Client({
      timeoutMs: [plan.timeout],
      retries: plan.retries,
      retryPause: plan.pause,
      backOff: plan.growth,
      retryPauseMax: plan.pauseMax,
      jitter: plan.jitter,
      retryWhenBusy: plan.retryWhenRefused,
    });
    this.stream = openStream(seed, `retries/${id}`);
    this.onAttempt = onAttempt;
    this.onLost = onLost;
    this.onWithdrawn = plan.withdraw ? onWithdrawn : undefined;
    this.budget = plan.retryBudget && new RetryBudget(plan.retryBudget);
    this.deadlineHandler = sim.register((request) => this.endWaiting(request), `${id} deadline`);
    this.giveUpHandler = sim.register((request) => this.giveUp(request), `${id} gives up`);
    this.retryHandler = sim.register((request) => this.attempt(request), `${id} retries`);
  }

  /** A client makes a new request now. */
  begin(number: number, user: number, counts: boolean): void {
    const request = this.freeCount > 0 ? this.free[--this.freeCount] : this.fresh();
    this.tries[request] = 0;
    this.counts[request] = counts ? 1 : 0;
    this.user[request] = user;
    this.identity[request] = {};
    this.number[request] = number;
    this.beganMs[request] = this.sim.now;
    this.budget?.earn();
    this.attempt(request);
  }

  /** Reports the slot of the attempt that was just sent. */
  sent(request: number, slot: number): void {
    this.waitsFor[request] = slot;
  }

  /** A request's place in the order in which they began. */
  numberOf(request: number): number {
    return this.number[request];
  }

  identityOf(request: number): object | undefined {
    return this.identity[request];
  }

  /** An attempt was answered. Completes `ending` with the client's data. Returns false if the client has given up the attempt. */
  answered(request: number, slot: number, ending: PassageEnd): boolean {
    if (this.waitsFor[request] !== slot) return false;
    this.sim.cancel(this.deadline[request]);
    this.tell(request, ending);
    this.end(request);
    return true;
  }

  /** An attempt was refused, and the client knows. */
  refused(request: number, slot: number, why: LostHow, at: string): void {
    if (this.waitsFor[request] !== slot) return;
    this.sim.cancel(this.deadline[request]);
    this.waitsFor[request] = NONE;
    if (this.client.triesAgainWhenBusy(this.tries[request]) && this.mayRetry()) this.pause(request);
    else this.lose(request, why, at);
  }

  /** An attempt was lost silently. The client still waits, but has nothing to withdraw. */
  fellSilent(request: number, slot: number): void {
    if (this.waitsFor[request] === slot) this.waitsFor[request] = NONE;
  }

  private attempt(request: number): void {
    const counts = this.counts[request] === 1;
    this.tries[request] = this.tries[request] + 1;
    this.attempts++;
    if (counts) this.attemptsCounted++;
    const deadlineMs = this.client.deadlineMs(this.sim.now, 0);
    this.deadline[request] = this.givesUp.at(deadlineMs, this.deadlineHandler, request);
    this.onAttempt(request, this.user[request], counts);
  }

  /** The deadline is reached. An answer at exactly this time is still in time. */
  private endWaiting(request: number): void {
    const slot = this.waitsFor[request];
    if (slot === NONE || !this.isArriving(slot)) this.giveUp(request);
    else this.deadline[request] = this.last.at(this.last.now, this.giveUpHandler, request);
  }

  private giveUp(request: number): void {
    const slot = this.waitsFor[request];
    if (slot !== NONE) this.onWithdrawn?.(slot);
    this.waitsFor[request] = NONE;
    if (this.client.triesAgain(this.tries[request]) && this.mayRetry()) this.pause(request);
    else this.lose(request, "timedOut", "");
  }

  private mayRetry(): boolean {
    return this.budget?.spend() ?? true;
  }

  private pause(request: number): void {
    const pauseMs = this.client.pauseMs(this.tries[request], this.stream);
    this.sim.after(pauseMs, this.retryHandler, request);
  }

  private lose(request: number, why: LostHow | "timedOut", at: string): void {
    const { ending } = this;
    ending.outcome = why;
    ending.at = at;
    this.tell(request, ending);
    this.end(request);
    this.onLost(ending);
  }

  private tell(request: number, ending: PassageEnd): void {
    ending.user = this.user[request];
    ending.number = this.number[request];
    ending.beganMs = this.beganMs[request];
    ending.attempts = this.tries[request];
  }

  private end(request: number): void {
    this.waitsFor[request] = NONE;
    this.free[this.freeCount++] = request;
  }

  private fresh(): number {
    if (this.used === this.room) this.moveInto(new ClientTable(2 * this.room));
    return this.used++;
  }
}
