import { doubleRing } from "../../kernel/enlarge.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { PACKET_BYTES } from "../../scenario/places/tcp.ts";
import { BUFFERED_MIN } from "../../scenario/reasoning/tested/links.ts";
import { type Impairment, Impairments } from "../network/impairments.ts";
import { Link, type LinkParams } from "../network/link.ts";
import { during, type Steps } from "../network/step-function.ts";

/** What messages on a line are for, in the order of `Line.bytesFor`. */
export const LINE_USES = [
  "calls",
  "answers",
  "shown",
  "transit",
  "probes",
  "copies",
  "keepAlive",
  "messages",
] as const;
/** Calls from access servers to sets of the other region, and the answers. */
export const USE_CALLS = 0;
export const USE_ANSWERS = 1;
/** Packets shown to members of a group in the other region. */
export const USE_SHOWN = 2;
/** Messages between two other regions. */
export const USE_TRANSIT = 3;
/** Probes of the line's quality, and their echoes. */
export const USE_PROBES = 4;
/** Writes to a replica in the other region. */
export const USE_COPIES = 5;
/** Keep-alives of idle connections between layers. */
export const USE_KEEP_ALIVE = 6;
/** Messages for a queue in the other region. */
export const USE_MESSAGES = 7;

/** Parameters of one direction of a line. Its name is such as "sz-sh-main from sz". */
export interface LineParams extends LinkParams {
  /** One-way delay [ms]. */
  delay: number;
  /** Share of messages lost, 0..1. The line does not resend them. */
  loss: number;
  /** 1 while the line will be cut; default: never. */
  plannedCuts?: Steps;
}

/**
 * One direction of a dedicated line between two regions: a queue of bytes, then propagation, loss and cuts.
 *
 * This is the sender's side, and `send` knows only the present cuts. A cut loses the messages that are on their way. The
 * receiver finds out at delivery, by `diedIn` of its own copy of the cuts. Not modelled: packets, protection switching
 * below the route.
 */
export class Line {
  readonly name: string;
  readonly link: Link;
  readonly cuts = new CutLog();
  /** Messages sent, without probes, and how many of them a full buffer, random loss or a cut has lost. */
  offered = 0;
  lostByFull = 0;
  lostByLoss = 0;
  lostByCut = 0;
  /** Messages that were on their way when a cut began. The other messages in `lostByCut` were sent during a cut. */
  lostInFlight = 0;
  /** Bytes accepted, by purpose (`LINE_USES`). */
  readonly bytesFor = new Float64Array(LINE_USES.length);

  private readonly impairments = new Impairments();
  private readonly delay: number;
  private readonly loss: number;
  private readonly plannedCuts: Steps;
  private delayMs = -0;
  private currentLoss = -0;
  /** Messages on their way, in a ring: when each arrives [ms]. */
  private dueMs = new Float64Array(64);
  private head = 0;
  private inTransit = 0;

  constructor(params: LineParams) {
    const { name, delay, loss } = params;
    if (!(delay >= 0 && loss >= 0 && loss <= 1)) {
      throw new RangeError(
        `${name}: delay is ${delay} ms and loss ${loss}, but they must be at least 0, and loss at most 1`,
      );
    }
    this.name = name;
    this.delay = delay;
    this.loss = loss;
    this.plannedCuts = params.plannedCuts ?? during([]);
    this.link = new Link(params);
    this.recompute();
  }

  /** One-way delay with the current impairments [ms]. */
  get oneWayMs(): number {
    return this.delayMs;
  }

  /** Current share of messages lost, without cuts. */
  get lossShare(): number {
    return this.currentLoss;
  }

  /** Whether no message passes now. */
  get losesAll(): boolean {
    return this.cuts.isCut || this.currentLoss === 1;
  }

  /** Simulated bytes that the line carries in a time, at its current bandwidth. */
  bytesIn(ms: number): number {
    return this.link.bytesIn(ms, this.impairments.capacityShare);
  }

  /** Largest piece of a stream that the line takes at a time: a small part of its buffer, but at least a packet [simulated bytes]. */
  get pieceBytes(): number {
    const { link } = this;
    return Math.ceil(Math.max(PACKET_BYTES / link.k, this.bytesIn(link.buffer / BUFFERED_MIN)));
  }

  /**
   * When a stream may send its next piece, if the last one leaves at `leftMs` [ms]. At a coarse scale a piece leaves before its capacity is
   * free again, so the stream must not get far ahead of that.
   */
  nextPieceMs(leftMs: number): number {
    const { link } = this;
    return leftMs + Math.max(0, link.backlogMs(leftMs) - link.buffer / BUFFERED_MIN);
  }

  /**
   * When the first cut from `sentMs` on begins [ms]. A sender may use this only to plan the next try of a message that the cut will lose,
   * which saves an event for each message.
   */
  nextCutMs(sentMs: number): number {
    return this.plannedCuts.at(sentMs) === 1 ? sentMs : this.plannedCuts.untilMs(sentMs);
  }

  /**
   * Sends a message now, for a purpose in `LINE_USES`. Returns when it arrives [ms]; Infinity if it is already lost by
   * a full buffer, random loss or a cut. The sender does not learn of a loss. Takes a random number only if the line
   * loses messages.
   */
  send(nowMs: number, bytes: number, stream: RandomStream, use = USE_CALLS): number {
    this.offered++;
    if (this.cuts.isCut) {
      this.lostByCut++;
      return Number.POSITIVE_INFINITY;
    }
    const transmittedMs = this.link.send(nowMs, bytes);
    if (transmittedMs === Number.POSITIVE_INFINITY) {
      this.lostByFull++;
      return transmittedMs;
    }
    this.bytesFor[use] = this.bytesFor[use] + bytes;
    if (this.currentLoss > 0 && stream.uniform() < this.currentLoss) {
      this.lostByLoss++;
      return Number.POSITIVE_INFINITY;
    }
    const dueMs = transmittedMs + this.delayMs;
    this.addToTransit(nowMs, dueMs);
    return dueMs;
  }

  /** Sends a probe. It travels like a message, but is not counted, even if it is lost. */
  probe(nowMs: number, bytes: number, stream: RandomStream): number {
    if (this.cuts.isCut) return Number.POSITIVE_INFINITY;
    const transmittedMs = this.link.send(nowMs, bytes);
    if (transmittedMs === Number.POSITIVE_INFINITY) return transmittedMs;
    this.bytesFor[USE_PROBES] = this.bytesFor[USE_PROBES] + bytes;
    if (this.currentLoss > 0 && stream.uniform() < this.currentLoss) return Number.POSITIVE_INFINITY;
    return transmittedMs + this.delayMs;
  }

  /** Sends bytes that take bandwidth but are not simulated as messages. Returns when they have left; Infinity if they are dropped [ms]. */
  fill(nowMs: number, bytes: number, use: number): number {
    const leftMs = this.cuts.isCut ? Number.POSITIVE_INFINITY : this.link.send(nowMs, bytes);
    if (leftMs < Number.POSITIVE_INFINITY) this.bytesFor[use] = this.bytesFor[use] + bytes;
    return leftMs;
  }

  /** Cuts the line. Messages on their way are lost, and so are new messages. */
  cut(nowMs: number): void {
    this.cuts.cut(nowMs);
    for (; this.inTransit > 0; this.removeFirst()) {
      if (this.dueMs[this.head] <= nowMs) continue;
      this.lostByCut++;
      this.lostInFlight++;
    }
  }

  /** A cut ends. */
  mend(nowMs: number): void {
    this.cuts.mend(nowMs);
  }

  /** The line degrades. Its link knows the loss of bandwidth in advance, from `capacity`. */
  impair(impairment: Impairment): void {
    this.impairments.add(impairment);
    this.recompute();
  }

  /** An impairment ends. It must be the object that was passed to `impair`. */
  unimpair(impairment: Impairment): void {
    this.impairments.remove(impairment);
    this.recompute();
  }

  private recompute(): void {
    this.delayMs = this.delay + this.impairments.extraRttMs / 2;
    this.currentLoss = 1 - (1 - this.loss) * this.impairments.survival;
  }

  private addToTransit(nowMs: number, dueMs: number): void {
    while (this.inTransit > 0 && this.dueMs[this.head] <= nowMs) this.removeFirst();
    if (this.inTransit === this.dueMs.length) this.dueMs = doubleRing(this.dueMs);
    this.dueMs[(this.head + this.inTransit) & (this.dueMs.length - 1)] = dueMs;
    this.inTransit++;
  }

  private removeFirst(): void {
    this.head = (this.head + 1) & (this.dueMs.length - 1);
    this.inTransit--;
  }
}

/**
 * A line's direction towards a region, as the receiving end knows it: its cuts, delay and loss. The sending end has
 * its own `Line`, in another district. Both ends receive the faults, so neither reads the other's state.
 */
export class IncomingLine {
  readonly cuts = new CutLog();
  private readonly impairments = new Impairments();
  private readonly delay: number;
  private readonly loss: number;

  constructor(params: { delay: number; loss: number }) {
    this.delay = params.delay;
    this.loss = params.loss;
  }

  /** One-way delay with the current impairments [ms]. */
  get oneWayMs(): number {
    return this.delay + this.impairments.extraRttMs / 2;
  }

  /** Current share of messages lost, without cuts. */
  get lossShare(): number {
    return 1 - (1 - this.loss) * this.impairments.survival;
  }

  cut(nowMs: number): void {
    this.cuts.cut(nowMs);
  }

  mend(nowMs: number): void {
    this.cuts.mend(nowMs);
  }

  impair(impairment: Impairment): void {
    this.impairments.add(impairment);
  }

  unimpair(impairment: Impairment): void {
    this.impairments.remove(impairment);
  }
}

/**
 * When a line was cut and restored. Each end has its own copy.
 *
 * A message that is on its way during a cut is lost. `diedIn` finds that out at delivery, so `send` needs no knowledge
 * of future cuts. The line works again when all overlapping cuts have ended.
 */
export class CutLog {
  private depth = 0;
  /** Start and end of each cut [ms]; the last end is Infinity while the line is cut. */
  private readonly cutMs: number[] = [];
  private readonly mendedMs: number[] = [];

  get isCut(): boolean {
    return this.depth > 0;
  }

  cut(nowMs: number): void {
    if (this.depth++ > 0) return;
    this.cutMs.push(nowMs);
    this.mendedMs.push(Number.POSITIVE_INFINITY);
  }

  /** Ends a cut. */
  mend(nowMs: number): void {
    if (--this.depth === 0) this.mendedMs[this.mendedMs.length - 1] = nowMs;
  }

  /**
   * Whether a cut lost a message that was sent at sentMs and is due at arriveMs: it was sent during the cut, or was on
   * its way.
   */
  diedIn(sentMs: number, arriveMs: number): boolean {
    for (let i = this.cutMs.length - 1; i >= 0; i--) {
      if (this.mendedMs[i] <= sentMs) return false;
      if (this.cutMs[i] < arriveMs) return true;
    }
    return false;
  }
}
