import type { Distribution } from "../../kernel/distribution.ts";
import { enlarge } from "../../kernel/enlarge.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { AirPath } from "../base/numbers.ts";

/** The way of a member's attempt to its carrier. One object is reused for all members, so that a draw allocates nothing. */
export class DrawnAttempt {
  /** Index of the carrier entry. */
  entry = 0;
  airPath: AirPath = -0;
  /** Time in the access network [ms]. */
  airMs = -0;
  /** Whether the attempt was sent more than once in the access network. */
  isRetransmitted = false;
}

export interface AttemptDraw {
  /** Fills in `attempt` for a member who taps `idleMs` after the packet was shown. */
  draw(idleMs: number, attempt: DrawnAttempt): void;
}

/** Receives a member's attempt, which was sent at sentMs, when it leaves the access network. */
interface AttemptReceiver {
  startAtCarrier(
    packet: number,
    member: number,
    entry: number,
    airPath: AirPath,
    sentMs: number,
    isRetransmitted: boolean,
  ): void;
}

/**
 * A member's record has four fields of 8 bytes:
 * - when its attempt leaves the access network [ms]; later the packet's order,
 * - when it was sent [ms],
 * - its air path,
 * - two int32: the member's number with entry and `isRetransmitted`, and the field of the packet's next member.
 *
 * Two members share a cache line, which is freed when both have asked for their share.
 */
const FIELDS = 4;
const PAIR = 2 * FIELDS;
/** Large buffers begin 16 bytes into a cache line. */
const FIRST = 6;
const ENTRY = 255;
/** The member's number, below 2^23, is stored above entry and `isRetransmitted`. */
const MEMBER_SHIFT = 9;
const MEMBERS_MAX = 2 ** 23;
/** Maximum number of members that are sorted while they are drawn. */
const INSERT_MAX = 128;

/**
 * Members of groups in one region who were shown a packet, and will try to get a share of it. Each reacts after a time
 * drawn from one distribution, so a packet that is shown to many members causes a burst.
 *
 * All members are drawn when the packet is shown, and sorted by when their attempts leave the access network. So a
 * packet has one pending event for a group of any size. A member's data is in one place: seconds pass between two
 * members, and every further place would cost another cache miss. Records are freed early, because half of the members
 * react long before the last.
 */
export class Crowd {
  /** A checksum that keeps the compiler from removing the prefetching reads. */
  prefetchChecksum = 0;
  private live = 0;
  private fields = new Float64Array(CAPACITY * PAIR);
  private words = new Int32Array(this.fields.buffer);
  private fieldsUsed = FIRST;
  /** The first field of a free pair of records; its last word links to the next. */
  private freePair = NONE;
  /**
   * Members of the packet that is being shown, in the same format, sorted by when their attempts leave the access
   * network.
   */
  private drawn = new Float64Array(INSERT_MAX * FIELDS);

  private readonly sim: Simulation;
  private readonly reaction: Distribution;
  private readonly stream: RandomStream;
  private readonly attemptDraw: AttemptDraw;
  private readonly attempt = new DrawnAttempt();
  private readonly receiver: AttemptReceiver;
  private readonly handler: number;

  constructor(
    sim: Simulation,
    reaction: Distribution,
    stream: RandomStream,
    attemptDraw: AttemptDraw,
    receiver: AttemptReceiver,
  ) {
    this.sim = sim;
    this.reaction = reaction;
    this.stream = stream;
    this.attemptDraw = attemptDraw;
    this.receiver = receiver;
    this.handler = sim.register(
      (at) => this.react(at),
      "crowd",
      (at, count) => this.prefetch(at, count),
    );
  }

  /** Number of packets for which members are still to react. */
  get size(): number {
    return this.live;
  }

  /**
   * Shows a packet now to `members` members, whose numbers begin at `firstMember`.
   *
   * @throws RangeError for numbers of 2^23 or more
   */
  show(packet: number, members: number, firstMember: number): void {
    if (members <= 0) return;
    if (firstMember + members > MEMBERS_MAX)
      throw new RangeError(`a packet is shown to ${firstMember + members} people: ${MEMBERS_MAX} at most`);
    this.live++;
    this.draw(members, firstMember);
    const { drawn } = this;
    let first = NONE;
    let before = NONE;
    for (let from = 0; from < members * FIELDS; from += FIELDS) {
      const at = (from & FIELDS) === 0 ? this.allocatePair() : before + FIELDS;
      const { fields, words } = this;
      fields[at] = drawn[from];
      fields[at + 1] = drawn[from + 1];
      fields[at + 2] = drawn[from + 2];
      words[at * 2 + 6] = drawn[from + 3];
      words[at * 2 + 7] = NONE;
      if (before === NONE) first = at;
      else words[before * 2 + 7] = at;
      before = at;
    }
    this.waitFor(first, packet);
  }

  /** Schedules the member in this record, whose attempt is the next to leave the access network. */
  private waitFor(at: number, packet: number): void {
    const offAirMs = this.fields[at];
    this.fields[at] = packet;
    this.sim.post(offAirMs, this.handler, at);
  }

  private react(at: number): void {
    const { fields, words } = this;
    const packet = fields[at];
    const sentMs = fields[at + 1];
    const airPath = fields[at + 2];
    const code = words[at * 2 + 6];
    const next = words[at * 2 + 7];
    if (next !== NONE) this.waitFor(next, packet);
    else this.live--;
    const isSecond = ((at - FIRST) & FIELDS) !== 0;
    if (isSecond || next === NONE) this.releasePair(isSecond ? at - FIELDS : at);
    this.receiver.startAtCarrier(
      packet,
      code >>> MEMBER_SHIFT,
      (code >> 1) & ENTRY,
      airPath,
      sentMs,
      (code & 1) === 1,
    );
  }

  /** Prefetches the records of the next members and their successors. */
  private prefetch(ats: Int32Array, count: number): void {
    const { words } = this;
    let checksum = 0;
    for (let i = 0; i < count; i++) {
      const next = words[(ats[i] << 1) + 7];
      if (next !== NONE) checksum ^= words[next << 1];
    }
    this.prefetchChecksum = checksum;
  }

  /** Draws all members of a packet, sorted by when their attempts leave the access network. */
  private draw(members: number, firstMember: number): void {
    const { now } = this.sim;
    const { attemptDraw, attempt } = this;
    if (this.drawn.length < members * FIELDS) this.drawn = new Float64Array(members * FIELDS);
    for (let i = 0; i < members; i++) {
      const reactionMs = this.reaction.quantile(Math.min(this.stream.uniform(), QUANTILE_MAX));
      const sentMs = now + reactionMs;
      attemptDraw.draw(reactionMs, attempt);
      const at = this.placeFor(sentMs + attempt.airMs, members > INSERT_MAX ? 0 : i, i);
      this.drawn[at + 1] = sentMs;
      this.drawn[at + 2] = attempt.airPath;
      this.drawn[at + 3] =
        ((firstMember + i) << MEMBER_SHIFT) | (attempt.entry << 1) | (attempt.isRetransmitted ? 1 : 0);
    }
    if (members > INSERT_MAX) this.sort(members);
  }

  /**
   * Inserts a new member among the last `ordered` of the first `drawn` members, which are sorted. Returns its first
   * field.
   */
  private placeFor(offAirMs: number, ordered: number, drawn: number): number {
    const fields = this.drawn;
    const first = (drawn - ordered) * FIELDS;
    let at = drawn * FIELDS;
    while (at > first && fields[at - FIELDS] > offAirMs) {
      // A loop, because V8 does not inline `copyWithin`, which is slow for four numbers.
      fields[at] = fields[at - 4];
      fields[at + 1] = fields[at - 3];
      fields[at + 2] = fields[at - 2];
      fields[at + 3] = fields[at - 1];
      at -= FIELDS;
    }
    fields[at] = offAirMs;
    return at;
  }

  private sort(members: number): void {
    const fields = this.drawn.slice(0, members * FIELDS);
    const order = Array.from({ length: members }, (_, i) => i * FIELDS);
    order.sort((a, b) => fields[a] - fields[b]);
    order.forEach((from, i) => {
      this.drawn.set(fields.subarray(from, from + FIELDS), i * FIELDS);
    });
  }

  private releasePair(pair: number): void {
    this.words[pair * 2 + 7] = this.freePair;
    this.freePair = pair;
  }

  private allocatePair(): number {
    const free = this.freePair;
    if (free !== NONE) {
      this.freePair = this.words[free * 2 + 7];
      return free;
    }
    const pair = this.fieldsUsed;
    this.fieldsUsed += PAIR;
    if (this.fieldsUsed > this.fields.length) {
      this.fields = enlarge(this.fields, 2 * this.fields.length);
      this.words = new Int32Array(this.fields.buffer);
    }
    return pair;
  }
}

const CAPACITY = 1024;
const NONE = -1;
/** Maximum quantile, which keeps the values of an unbounded distribution finite. */
const QUANTILE_MAX = 1 - 2 ** -32;
