import { enlarge } from "./enlarge.ts";
import type { EventSlots } from "./event-slots.ts";
import { NONE } from "./event-slots.ts";

/** The pile for everything beyond the others. */
export const FAR_PILE = 0;

/** Handler of an entry that refers to a slot; the slot is its argument. */
const IN_SLOT = -1;

/**
 * Unordered heaps of events: one for distant events, and one for each bucket of a coarse row. They are chunks of 64
 * doubles in one array: 21 events of three doubles each (time, tie key, handler and argument), and a link to the previous
 * chunk.
 *
 * Events are stored here by value, so adding writes next to the last write, and taking reads whole cache lines in
 * order. Only an event that may be cancelled also has a slot, which shows whether it was.
 *
 * Offsets are written as literals below, as in `EventSlots`.
 */
export class Piles {
  /**
   * Time [ms] and tie key for the next `add`. As arguments they would be boxed on the heap, because `add` is too
   * large to be inlined everywhere.
   */
  timeMs = -0;
  tieKey = -0;
  /** Earliest and latest time [ms] of the pile that was scanned last. */
  minMs = 0;
  maxMs = 0;

  private doubles = new Float64Array(64 * 64);
  private words = new Int32Array(this.doubles.buffer);
  private used = 0;
  private freeChunk = NONE;
  /** By pile: where its next event goes; NONE when it is empty. */
  private ends: Int32Array = new Int32Array(1).fill(NONE);

  /** Makes room for the piles FAR_PILE and 1 to `piles`. */
  open(piles: number): void {
    if (this.ends.length > piles) return;
    const ends = new Int32Array(2 * piles + 1).fill(NONE);
    ends.set(this.ends);
    this.ends = ends;
  }

  /** Adds the event of `timeMs` and `tieKey`. */
  add(pile: number, handler: number, arg: number): void {
    let end = this.ends[pile];
    // The last double of a chunk is its link.
    if ((end & 63) === 63) end = this.takeChunk(end);
    const { doubles, words } = this;
    doubles[end] = this.timeMs;
    doubles[end + 1] = this.tieKey;
    words[2 * end + 4] = handler;
    words[2 * end + 5] = arg;
    this.ends[pile] = end + 3;
  }

  /** Adds an event that keeps its slot because it may be cancelled. */
  addSlot(pile: number, timeMs: number, slot: number): void {
    this.timeMs = timeMs;
    this.tieKey = 0;
    this.add(pile, IN_SLOT, slot);
  }

  isEmpty(pile: number): boolean {
    return this.ends[pile] === NONE;
  }

  /** Number of events in a pile, cancelled ones included. */
  count(pile: number): number {
    let count = 0;
    for (let end = this.ends[pile]; end !== NONE; end = this.words[2 * (end | 63)]) count += (end & 63) / 3;
    return count;
  }

  /**
   * Empties a pile. Gives its events slots and writes the live ones to `into`, which has room for all; returns their
   * number.
   */
  unpack(pile: number, slots: EventSlots, into: Int32Array): number {
    const { doubles, words } = this;
    let count = 0;
    let end = this.ends[pile];
    this.ends[pile] = NONE;
    while (end !== NONE) {
      const begin = end & ~63;
      for (let at = begin; at < end; at += 3) {
        const handler = words[2 * at + 4];
        const arg = words[2 * at + 5];
        if (handler !== IN_SLOT) into[count++] = slots.take(doubles[at], doubles[at + 1], handler, arg);
        else if (slots.isLive(arg)) into[count++] = arg;
        else slots.dropDead(arg);
      }
      end = this.freeChunkOf(begin);
    }
    return count;
  }

  /** Finds the earliest and latest time in a pile of `count` events, and fills `sample` with evenly chosen times. */
  scan(pile: number, count: number, sample: Float64Array): void {
    const { doubles } = this;
    let minMs = Number.POSITIVE_INFINITY;
    let maxMs = 0;
    let seen = 0;
    let sampled = 0;
    let end = this.ends[pile];
    while (end !== NONE) {
      for (let at = end & ~63; at < end; at += 3) {
        const timeMs = doubles[at];
        if (timeMs < minMs) minMs = timeMs;
        if (timeMs > maxMs) maxMs = timeMs;
        if (seen++ === Math.floor((sampled * count) / sample.length)) sample[sampled++] = timeMs;
      }
      end = this.words[2 * (end | 63)];
    }
    this.minMs = minMs;
    this.maxMs = maxMs;
  }

  /**
   * Spreads the events of FAR_PILE over piles 1 to `piles`, by (time - startMs) x perMs. Later events stay; returns their
   * number.
   */
  deal(startMs: number, perMs: number, piles: number): number {
    let far = 0;
    let end = this.ends[FAR_PILE];
    this.ends[FAR_PILE] = NONE;
    while (end !== NONE) {
      const begin = end & ~63;
      for (let at = begin; at < end; at += 3) {
        const timeMs = this.doubles[at];
        const place = (timeMs - startMs) * perMs;
        const pile = place < piles ? 1 + (place | 0) : FAR_PILE;
        if (pile === FAR_PILE) far++;
        this.addAsAt(at, pile);
      }
      end = this.freeChunkOf(begin);
    }
    return far;
  }

  /**
   * Moves the events of piles 1 to `piles` to FAR_PILE and drops all entries that refer to slots. Returns how many events
   * are in FAR_PILE.
   */
  gather(piles: number): number {
    let count = 0;
    // FAR_PILE comes first: its old events are checked, those added to it are not.
    for (let pile = FAR_PILE; pile <= piles; pile++) {
      let end = this.ends[pile];
      this.ends[pile] = NONE;
      while (end !== NONE) {
        const begin = end & ~63;
        for (let at = begin; at < end; at += 3) {
          if (this.words[2 * at + 4] === IN_SLOT) continue;
          count++;
          this.addAsAt(at, FAR_PILE);
        }
        end = this.freeChunkOf(begin);
      }
    }
    return count;
  }

  /** Adds the event at this double to a pile. */
  private addAsAt(at: number, pile: number): void {
    const { doubles, words } = this;
    this.timeMs = doubles[at];
    this.tieKey = doubles[at + 1];
    this.add(pile, words[2 * at + 4], words[2 * at + 5]);
  }

  /** Frees a chunk; returns where the one before it ends, or NONE. */
  private freeChunkOf(begin: number): number {
    const before = this.words[2 * (begin + 63)];
    this.words[2 * (begin + 63)] = this.freeChunk;
    this.freeChunk = begin;
    return before;
  }

  /** Adds a chunk after the one that ends at `end`; NONE for the first. */
  private takeChunk(end: number): number {
    let chunk = this.freeChunk;
    if (chunk === NONE) {
      if (this.used === this.doubles.length) {
        this.doubles = enlarge(this.doubles, 2 * this.used);
        this.words = new Int32Array(this.doubles.buffer);
      }
      chunk = this.used;
      this.used += 64;
    } else {
      this.freeChunk = this.words[2 * (chunk + 63)];
    }
    this.words[2 * (chunk + 63)] = end;
    return chunk;
  }
}
