import { enlarge } from "./enlarge.ts";
import { InvariantError } from "./invariant.ts";
import type { Simulation } from "./simulation.ts";
import { WaitingLines } from "./waiting-lines.ts";

export interface QueueStationOptions {
  /** Number of servers; default 1. */
  servers?: number;
  /** Places to wait, without the places at the servers; default unlimited. For M/M/c/K it is K - c. */
  waitingMax?: number | undefined;
  /**
   * Which customer is served next: the first to arrive, the last to arrive, or the lowest class (first come, first served within a class).
   */
  order?: "fifo" | "lifo" | "priority";
  /** Number of priority classes; class 0 is served first. Default 1. */
  classes?: number;
  /**
   * The simulation whose events end patience; default the station's. With a simulation of a higher id on the same clock, a service can
   * still begin at exactly the time at which the customer would leave.
   */
  patience?: Simulation;
  /** How errors name this station. */
  name?: string;
  /**
   * Called before a customer's service begins, with its wait in `waitMs`. If it returns false, the customer is shed
   * and leaves unserved.
   */
  mayStart?: ((customer: number) => boolean) | undefined;
  /** A customer's service begins; `waitMs` is how long it waited. */
  onStart?: (customer: number) => void;
  /** A customer was served and leaves; `sojournMs` is how long it was here. */
  onDone?: (customer: number) => void;
  /** A customer's patience ended before its service began. */
  onAbandoned?: (customer: number) => void;
  /** A waiting customer was shed. A customer that would not have to wait is refused by `arrive` instead. */
  onShed?: (customer: number) => void;
}

/**
 * A station of c servers that runs on a simulation's events. It has limited places, FIFO, LIFO or non-preemptive
 * priority, patience, and a callback that decides who is served. A customer is an int32 of the caller's; nothing is
 * allocated for it.
 */
export class QueueStation {
  readonly servers: number;
  readonly waitingMax: number;
  /** Number of customers that wait now, and of servers that are busy. */
  waiting = 0;
  busy = 0;
  arrived = 0;
  refused = 0;
  abandoned = 0;
  /** Number of customers that `mayStart` turned away. */
  shed = 0;
  done = 0;
  /** The ticket of the last accepted customer, for `withdraw`; valid until the customer leaves. */
  ticket = NONE;
  /** Wait [ms] of the last customer passed to mayStart, onStart, onDone, onAbandoned or onShed. */
  waitMs = 0;
  /** Time in the station [ms] of the last customer passed to onDone, onAbandoned or onShed. */
  sojournMs = 0;

  /** Servers that take customers: all of them, or none while paused. */
  private open: number;
  /** Work that a server does in a millisecond [ms], and since when. */
  private speed = 1;
  private speedSinceMs = 0;
  private readonly sim: Simulation;
  private readonly patience: Simulation;
  private readonly name: string;
  private readonly mayStart: ((customer: number) => boolean) | undefined;
  private readonly onShed: ((customer: number) => void) | undefined;
  private readonly onStart: ((customer: number) => void) | undefined;
  private readonly onDone: ((customer: number) => void) | undefined;
  private readonly onAbandoned: ((customer: number) => void) | undefined;
  private readonly doneHandler: number;
  private readonly abandonHandler: number;
  /** Waiting customers by class, and in an additional line the customers that are being shed. */
  private readonly lines: WaitingLines;
  private readonly classes: number;
  private readonly isLifo: boolean;
  private readonly slots = new CustomerSlots();
  private changedMs = 0;
  private waitingIntegral = 0;
  private busyIntegral = 0;

  constructor(sim: Simulation, options: QueueStationOptions = {}) {
    this.sim = sim;
    this.patience = options.patience ?? sim;
    this.name = options.name ?? "queue station";
    this.servers = options.servers ?? 1;
    this.open = this.servers;
    this.waitingMax = options.waitingMax ?? Number.POSITIVE_INFINITY;
    this.isLifo = options.order === "lifo";
    this.classes = options.order === "priority" ? (options.classes ?? 1) : 1;
    this.lines = new WaitingLines(this.classes + 1);
    this.mayStart = options.mayStart;
    this.onShed = options.onShed;
    this.onStart = options.onStart;
    this.onDone = options.onDone;
    this.onAbandoned = options.onAbandoned;
    this.changedMs = sim.now;
    this.doneHandler = sim.register((slot) => this.finish(slot), `${this.name} done`);
    this.abandonHandler = sim.register((slot) => this.abandon(slot), `${this.name} patience`);
  }

  /**
   * A customer arrives now and needs serviceMs of one server. It leaves if its service has not begun within
   * patienceMs. Returns false when no place is free or it is shed at once.
   */
  arrive(customer: number, serviceMs: number, priority = 0, patienceMs = Number.POSITIVE_INFINITY): boolean {
    if (!(serviceMs >= 0)) this.refuse(`cannot serve for ${serviceMs} ms`);
    this.integrate();
    this.arrived++;
    // A server can be free while customers wait only during a callback.
    if (this.busy < this.open && this.waiting === 0) {
      if (this.mayStart !== undefined && !this.starts(this.mayStart, customer, this.sim.now)) return false;
      this.begin(this.admit(customer, serviceMs));
      return true;
    }
    if (this.waiting >= this.waitingMax + Math.max(0, this.open - this.busy)) {
      this.refused++;
      return false;
    }
    if (!(priority >= 0 && priority < this.classes))
      this.refuse(`has no class ${priority} of ${this.classes}`);
    const slot = this.admit(customer, serviceMs);
    this.slots.setPriority(slot, priority);
    this.lines.join(priority, slot);
    this.waiting++;
    if (patienceMs < Number.POSITIVE_INFINITY) {
      this.slots.setPatience(slot, this.patience.after(patienceMs, this.abandonHandler, slot));
    }
    return true;
  }

  /**
   * The customer with this ticket gives up waiting: it leaves like one that abandoned, without a callback. False, and
   * nothing changes, when its service has begun.
   */
  withdraw(ticket: number): boolean {
    if (this.slots.startedMs(ticket) !== WAITS) return false;
    this.integrate();
    this.abandoned++;
    const patience = this.slots.patience(ticket);
    if (patience !== NONE) this.sim.cancel(patience);
    this.leaveLine(ticket);
    this.slots.setStartedMs(ticket, LEAVES);
    this.slots.release(ticket);
    this.report(this.slots.arrivedMs(ticket), this.sim.now);
    return true;
  }

  /** Lets no further service begin. Services in progress end as planned. */
  pause(): void {
    this.open = 0;
  }

  /** Lets services begin again. */
  resume(): void {
    this.integrate();
    this.open = this.servers;
    this.serveWaiting();
  }

  /**
   * Sets how much work a server does in a millisecond: 1 at first, 0 stops it. Services in progress become correspondingly longer or
   * shorter.
   */
  setSpeed(speed: number): void {
    if (!(speed >= 0 && speed < Number.POSITIVE_INFINITY))
      this.refuse(`cannot work at ${speed} times its speed`);
    const { now } = this.sim;
    for (let slot = 0; slot < this.slots.used; slot++) {
      const startedMs = this.slots.startedMs(slot);
      if (startedMs < 0) continue;
      const sinceMs = Math.max(startedMs, this.speedSinceMs);
      this.slots.setNeedMs(slot, Math.max(0, this.slots.needMs(slot) - (now - sinceMs) * this.speed));
      if (this.speed > 0) this.sim.cancel(this.slots.doneEvent(slot));
      this.serve(slot, speed);
    }
    this.speed = speed;
    this.speedSinceMs = now;
  }

  /** Integral of the number of waiting customers from the start until now [ms]. */
  waitingMs(): number {
    this.integrate();
    return this.waitingIntegral;
  }

  /** Integral of the number of busy servers from the start until now [ms]. */
  busyMs(): number {
    this.integrate();
    return this.busyIntegral;
  }

  /** Call this before `waiting` or `busy` changes. */
  private integrate(): void {
    const now = this.sim.now;
    const elapsedMs = now - this.changedMs;
    this.waitingIntegral += elapsedMs * this.waiting;
    this.busyIntegral += elapsedMs * this.busy;
    this.changedMs = now;
  }

  private admit(customer: number, serviceMs: number): number {
    const { slots } = this;
    if (slots.isFull) slots.grow();
    const slot = slots.take(customer, serviceMs, this.sim.now);
    this.ticket = slot;
    return slot;
  }

  private begin(slot: number): void {
    this.busy++;
    const now = this.sim.now;
    this.slots.setStartedMs(slot, now);
    this.serve(slot, this.speed);
    if (this.onStart !== undefined) {
      this.waitMs = now - this.slots.arrivedMs(slot);
      this.onStart(this.slots.customer(slot));
    }
  }

  private serve(slot: number, speed: number): void {
    let needMs = this.slots.needMs(slot);
    if (speed !== 1) needMs /= speed;
    if (speed > 0) this.slots.setDoneEvent(slot, this.sim.after(needMs, this.doneHandler, slot));
  }

  private finish(slot: number): void {
    this.integrate();
    this.busy--;
    this.done++;
    const customer = this.slots.customer(slot);
    const arrivedMs = this.slots.arrivedMs(slot);
    const startedMs = this.slots.startedMs(slot);
    this.slots.setStartedMs(slot, LEAVES);
    // The server goes to a waiting customer before onDone can bring the next arrival.
    if (this.waiting > 0) this.serveWaiting();
    this.slots.release(slot);
    if (this.onDone === undefined) return;
    this.report(arrivedMs, startedMs);
    this.onDone(customer);
  }

  private serveWaiting(): void {
    if (this.mayStart === undefined) {
      while (this.waiting > 0 && this.busy < this.open) this.begin(this.takeNext());
    } else {
      this.serveOrShed(this.mayStart);
    }
  }

  private serveOrShed(mayStart: (customer: number) => boolean): void {
    while (this.waiting > 0 && this.busy < this.open) {
      const slot = this.takeNext();
      const customer = this.slots.customer(slot);
      if (this.starts(mayStart, customer, this.slots.arrivedMs(slot))) {
        this.begin(slot);
        continue;
      }
      this.lines.join(this.classes, slot);
      this.slots.setStartedMs(slot, LEAVES);
    }
    // Called only when all servers are busy, so that a shed customer that returns at once does not overtake waiting customers.
    while (this.lines.length(this.classes) > 0) this.send(this.lines.take(this.classes));
  }

  private starts(mayStart: (customer: number) => boolean, customer: number, arrivedMs: number): boolean {
    this.waitMs = this.sim.now - arrivedMs;
    if (mayStart(customer)) return true;
    this.shed++;
    return false;
  }

  private send(slot: number): void {
    const customer = this.slots.customer(slot);
    const arrivedMs = this.slots.arrivedMs(slot);
    this.slots.release(slot);
    this.report(arrivedMs, this.sim.now);
    if (this.onShed !== undefined) this.onShed(customer);
  }

  private abandon(slot: number): void {
    this.integrate();
    this.abandoned++;
    const customer = this.slots.customer(slot);
    this.leaveLine(slot);
    this.slots.setStartedMs(slot, LEAVES);
    this.slots.release(slot);
    this.report(this.slots.arrivedMs(slot), this.sim.now);
    if (this.onAbandoned !== undefined) this.onAbandoned(customer);
  }

  private report(arrivedMs: number, waitedUntilMs: number): void {
    this.waitMs = waitedUntilMs - arrivedMs;
    this.sojournMs = this.sim.now - arrivedMs;
  }

  private takeNext(): number {
    let priority = 0;
    while (this.lines.length(priority) === 0) priority++;
    const slot = this.isLifo ? this.lines.last(priority) : this.lines.first(priority);
    this.leaveLine(slot);
    const patience = this.slots.patience(slot);
    if (patience !== NONE) this.sim.cancel(patience);
    return slot;
  }

  private leaveLine(slot: number): void {
    this.lines.leave(this.slots.priority(slot), slot);
    this.waiting--;
  }

  private refuse(problem: string): never {
    throw new InvariantError(this.name, problem, { timeMs: this.sim.now });
  }
}

/** No slot, no event. */
const NONE = -1;
/** Values instead of the start of service, for a customer that waits, or that is about to leave. */
const WAITS = -1;
const LEAVES = -2;

/**
 * The records of a station's customers. A slot is 64 bytes of one buffer, seen as float64 and as int32, so that a
 * customer touches one cache line:
 *
 *     bytes  0..7  float64  service needed when it began, or when the speed changed last [ms]
 *            8..15 float64  time of arrival [ms]
 *           16..23 float64  start of service [ms]; WAITS, LEAVES
 *           24..31 float64  event that ends the service; unused while the servers are stopped
 *           32..39 float64  event that ends the patience, or NONE
 *           40..43 int32    customer
 *           44..47 int32    class of the customer; in a free slot, the next free slot
 *
 * Offsets are written as literals below, for the reason given in `EventSlots`.
 */
class CustomerSlots {
  /** Number of slots that were ever used. */
  used = 0;
  private floats = new Float64Array(16 << 3);
  private ints = new Int32Array(this.floats.buffer);
  private freeHead = NONE;

  /** Whether `grow` has to make room before the next `take`. */
  get isFull(): boolean {
    return this.freeHead === NONE && this.used === this.floats.length >> 3;
  }

  grow(): void {
    this.floats = enlarge(this.floats, 2 * this.floats.length);
    this.ints = new Int32Array(this.floats.buffer);
  }

  /** Fills a free slot with a customer that arrives and waits, and returns the slot. */
  take(customer: number, serviceMs: number, nowMs: number): number {
    const { floats, ints } = this;
    let slot = this.freeHead;
    if (slot === -1) slot = this.used++;
    else this.freeHead = ints[(slot << 4) + 11];
    const at = slot << 3;
    floats[at] = serviceMs;
    floats[at + 1] = nowMs;
    floats[at + 2] = -1;
    floats[at + 4] = -1;
    ints[(slot << 4) + 10] = customer;
    return slot;
  }

  release(slot: number): void {
    this.ints[(slot << 4) + 11] = this.freeHead;
    this.freeHead = slot;
  }

  needMs(slot: number): number {
    return this.floats[slot << 3];
  }

  setNeedMs(slot: number, needMs: number): void {
    this.floats[slot << 3] = needMs;
  }

  arrivedMs(slot: number): number {
    return this.floats[(slot << 3) + 1];
  }

  startedMs(slot: number): number {
    return this.floats[(slot << 3) + 2];
  }

  setStartedMs(slot: number, startedMs: number): void {
    this.floats[(slot << 3) + 2] = startedMs;
  }

  doneEvent(slot: number): number {
    return this.floats[(slot << 3) + 3];
  }

  setDoneEvent(slot: number, event: number): void {
    this.floats[(slot << 3) + 3] = event;
  }

  patience(slot: number): number {
    return this.floats[(slot << 3) + 4];
  }

  setPatience(slot: number, event: number): void {
    this.floats[(slot << 3) + 4] = event;
  }

  customer(slot: number): number {
    return this.ints[(slot << 4) + 10];
  }

  priority(slot: number): number {
    return this.ints[(slot << 4) + 11];
  }

  setPriority(slot: number, priority: number): void {
    this.ints[(slot << 4) + 11] = priority;
  }
}
