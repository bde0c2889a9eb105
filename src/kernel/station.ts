import { doubleRing, enlarge } from "./enlarge.ts";
import { InvariantError } from "./invariant.ts";
import { insertTime, replaceEarliest } from "./time-heap.ts";

export interface FcfsStationOptions {
  /** Number of servers; default 1. */
  servers?: number;
  /** Places to wait, without the places at the servers; default unlimited. For M/M/c/K it is K - c. */
  waitingMax?: number;
  /** How errors name this station. */
  name?: string;
}

/** V8 keeps arrays of up to this many numbers on its own heap, where they are far cheaper. Most stations never need longer ones. */
const SHORT = 8;

/**
 * First come, first served by c servers. Customers arrive in the order of time with a known service time. So the start of a service is
 * computed from the earliest free server, without an event (Lindley 1952 for one server, Kiefer and Wolfowitz 1955 for c).
 *
 * Not modelled: other orders, patience, servers that fail (see `QueueStation`).
 */
export class FcfsStation {
  readonly servers: number;
  readonly waitingMax: number;
  /** When the customer that arrived last leaves [ms]; NaN if it was refused. */
  departureMs = 0;
  /** Customers that arrived, including refused ones. */
  arrived = 0;
  /** Customers that were refused because no place was free. */
  refused = 0;
  /** Service time of all accepted customers [ms]. */
  serviceMs = 0;

  private readonly name: string;
  /** When servers become free [ms]: a binary heap, the earliest first. Only its first `used` servers have ever been needed at once. */
  private freeMs = new Float64Array(SHORT);
  private used = 1;
  private readonly bounded: boolean;
  /** Starts of service [ms], in the order of arrival: all future ones and some past ones, in a ring. */
  private starts = new Float64Array(SHORT);
  private startsHead = 0;
  private startsCount = 0;
  private lastMs = 0;

  constructor(options: FcfsStationOptions = {}) {
    this.servers = options.servers ?? 1;
    this.waitingMax = options.waitingMax ?? Number.POSITIVE_INFINITY;
    this.name = options.name ?? "station";
    if (!Number.isInteger(this.servers) || this.servers < 1) {
      throw new InvariantError(this.name, `cannot have ${this.servers} servers`);
    }
    this.bounded = this.waitingMax < Number.POSITIVE_INFINITY;
  }

  /**
   * A customer arrives at timeMs and needs serviceMs. Arrivals must come in the order of time. Returns the start of
   * its service [ms], or NaN if no place is free.
   */
  arrive(timeMs: number, serviceMs: number): number {
    if (!(timeMs >= this.lastMs) || !(serviceMs >= 0)) this.refuseInput(timeMs, serviceMs);
    this.lastMs = timeMs;
    this.arrived++;
    const freeMs = this.freeMs[0];
    let startMs = timeMs;
    const isSpare = this.used < this.servers && freeMs > timeMs;
    if (freeMs > timeMs && !isSpare) {
      // `startsCount` may include customers that have been served. They are removed only if the number reaches the limit.
      if (this.bounded && this.startsCount >= this.waitingMax && this.isFull(timeMs)) {
        this.refused++;
        this.departureMs = Number.NaN;
        return Number.NaN;
      }
      startMs = freeMs;
      this.rememberStart();
    }
    this.departureMs = startMs + serviceMs;
    this.serviceMs += serviceMs;
    if (this.servers === 1) this.freeMs[0] = this.departureMs;
    else if (isSpare) this.useSpare();
    else replaceEarliest(this.freeMs, this.used, this.departureMs);
    return startMs;
  }

  /**
   * How long an arrival at timeMs would wait [ms] if a place is free. timeMs must not lie before the last arrival.
   */
  waitMs(timeMs: number): number {
    const waitMs = this.freeMs[0] - timeMs;
    return waitMs > 0 && this.used === this.servers ? waitMs : 0;
  }

  /**
   * When the service of an arrival at timeMs would begin [ms] if a place is free. timeMs must not lie before the last
   * arrival.
   */
  startMs(timeMs: number): number {
    return this.used < this.servers ? timeMs : Math.max(timeMs, this.freeMs[0]);
  }

  /**
   * Whether an arrival at timeMs would have to wait and find no free place. timeMs must not lie before the last
   * arrival.
   */
  refuses(timeMs: number): boolean {
    if (!this.bounded || this.waitMs(timeMs) === 0) return false;
    return this.startsCount >= this.waitingMax && this.isFull(timeMs);
  }

  /** A customer arrives at timeMs that will leave unserved when its turn comes: it takes a place but no service. */
  passBy(timeMs: number): void {
    if (this.waitMs(timeMs) > 0) this.rememberStart();
  }

  /** Customers that wait at timeMs. timeMs must not lie before the last arrival. */
  waitingAt(timeMs: number): number {
    let low = 0;
    let high = this.startsCount;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.start(middle) > timeMs) high = middle;
      else low = middle + 1;
    }
    return this.startsCount - low;
  }

  /** Busy servers at timeMs. timeMs must not lie before the last arrival. */
  busyAt(timeMs: number): number {
    let busy = 0;
    for (let i = 0; i < this.used; i++) if (this.freeMs[i] > timeMs) busy++;
    return busy;
  }

  /** Integral of the number of busy servers over [0, timeMs] [ms]. timeMs must not lie before the last arrival. */
  busyMs(timeMs: number): number {
    // A server that is busy after the last arrival is busy without a gap until it is free.
    let ahead = 0;
    for (let i = 0; i < this.used; i++) if (this.freeMs[i] > timeMs) ahead += this.freeMs[i] - timeMs;
    return this.serviceMs - ahead;
  }

  /** The last arrival takes a server that has never been needed. */
  private useSpare(): void {
    if (this.used === this.freeMs.length) this.freeMs = enlarge(this.freeMs, 2 * this.used);
    insertTime(this.freeMs, this.used++, this.departureMs);
  }

  private isFull(timeMs: number): boolean {
    this.forgetStartsUntil(timeMs);
    return this.startsCount >= this.waitingMax;
  }

  private start(i: number): number {
    return this.starts[(this.startsHead + i) & (this.starts.length - 1)];
  }

  private forgetStartsUntil(timeMs: number): void {
    while (this.startsCount > 0 && this.starts[this.startsHead] <= timeMs) {
      this.startsHead = (this.startsHead + 1) & (this.starts.length - 1);
      this.startsCount--;
    }
  }

  /** The last arrival begins when the next server becomes free. */
  private rememberStart(): void {
    if (this.startsCount === this.starts.length) this.roomForStarts();
    this.starts[(this.startsHead + this.startsCount) & (this.starts.length - 1)] = this.freeMs[0];
    this.startsCount++;
  }

  private roomForStarts(): void {
    this.forgetStartsUntil(this.lastMs);
    // The ring is enlarged if it is more than half full, so that old entries are seldom removed.
    if (this.startsCount <= this.starts.length / 2) return;
    this.starts = doubleRing(this.starts);
  }

  private refuseInput(timeMs: number, serviceMs: number): never {
    throw new InvariantError(
      this.name,
      `cannot take an arrival at ${timeMs} ms with a service of ${serviceMs} ms after one at ${this.lastMs} ms`,
      { timeMs },
    );
  }
}
