import { enlarge } from "./enlarge.ts";

/** No slot: the end of a list. */
export const NONE = -1;

/**
 * The records of pending events. A slot is 32 bytes of one buffer, seen as float64 and as int32, so that an event
 * touches one cache line:
 *
 *     bytes  0..7  float64  time [ms]
 *            8..15 float64  tie key
 *           16..19 int32    next slot of the list that it is in
 *           20..23 int32    handler; -1 when free, or cancelled
 *           24..27 int32    argument
 *           28..31 int32    generation
 *
 * Offsets stand as literals below: V8 reads a module's constants from memory, checks and all, at every use, which
 * cost a quarter of the event list's speed.
 */
export class EventSlots {
  /** Number of slots that were ever used; slots above have not been used yet. */
  used = 0;
  /** Cancelled events that have not been removed from their lists yet. */
  dead = 0;
  private floats: Float64Array;
  private ints: Int32Array;
  private freeHead = -1;

  constructor(capacity: number) {
    this.floats = new Float64Array(capacity << 2);
    this.ints = new Int32Array(this.floats.buffer);
  }

  get capacity(): number {
    return this.floats.length >> 2;
  }

  /** Fills a free slot and returns it. */
  take(timeMs: number, tieKey: number, handler: number, arg: number): number {
    let slot = this.freeHead;
    if (slot === -1) slot = this.takeNew();
    else this.freeHead = this.ints[(slot << 3) + 4];
    const { floats, ints } = this;
    floats[slot << 2] = timeMs;
    floats[(slot << 2) + 1] = tieKey;
    ints[(slot << 3) + 5] = handler;
    ints[(slot << 3) + 6] = arg;
    return slot;
  }

  timeMs(slot: number): number {
    return this.floats[slot << 2];
  }

  tieKey(slot: number): number {
    return this.floats[(slot << 2) + 1];
  }

  next(slot: number): number {
    return this.ints[(slot << 3) + 4];
  }

  setNext(slot: number, next: number): void {
    this.ints[(slot << 3) + 4] = next;
  }

  handler(slot: number): number {
    return this.ints[(slot << 3) + 5];
  }

  arg(slot: number): number {
    return this.ints[(slot << 3) + 6];
  }

  /** False once the event has fired or was cancelled. */
  isLive(slot: number): boolean {
    return this.ints[(slot << 3) + 5] >= 0;
  }

  /** Whether `a` comes before `b` in the order of (time, tie key). */
  isBefore(a: number, b: number): boolean {
    const { floats } = this;
    const aMs = floats[a << 2];
    const bMs = floats[b << 2];
    if (aMs !== bMs) return aMs < bMs;
    return floats[(a << 2) + 1] < floats[(b << 2) + 1];
  }

  /** Generation * 2^26 + slot: never reused, exact in a float64. */
  id(slot: number): number {
    return this.ints[(slot << 3) + 7] * 0x4000000 + slot;
  }

  /** The live slot with this id, or NONE. */
  find(id: number): number {
    const slot = id % 0x4000000;
    if (!(slot >= 0 && slot < this.used) || (slot | 0) !== slot) return NONE;
    return this.isLive(slot) && this.id(slot) === id ? slot : NONE;
  }

  /** Makes the slot's id invalid: its event has fired or was cancelled. */
  kill(slot: number): void {
    const { ints } = this;
    ints[(slot << 3) + 5] = -1;
    ints[(slot << 3) + 7] = ints[(slot << 3) + 7] + 1;
  }

  /** Frees a dead slot that is in no list any more. */
  free(slot: number): void {
    const { ints } = this;
    // A slot that has used up its 2^27 generations is retired, so that no id ever comes back.
    if (ints[(slot << 3) + 7] >= 0x7ffffff) return;
    ints[(slot << 3) + 4] = this.freeHead;
    this.freeHead = slot;
  }

  /** Frees the slot of a cancelled event that has been removed from its list. */
  dropDead(slot: number): void {
    this.free(slot);
    this.dead--;
  }

  /** Frees all dead slots. Writes the live slots to `into` and returns their number. */
  collectLive(into: Int32Array): number {
    let count = 0;
    this.freeHead = -1;
    this.dead = 0;
    for (let slot = 0; slot < this.used; slot++) {
      if (this.isLive(slot)) into[count++] = slot;
      else this.free(slot);
    }
    return count;
  }

  private takeNew(): number {
    if (this.used === this.capacity) {
      const capacity = Math.min(this.capacity * 2, 0x4000000);
      if (capacity === this.capacity)
        throw Object.assign(new RangeError(`more than ${capacity} pending events`), {
          name: "TableFullError",
        });
      this.floats = enlarge(this.floats, capacity << 2);
      this.ints = new Int32Array(this.floats.buffer);
    }
    return this.used++;
  }
}
