import { enlarge } from "./enlarge.ts";
import type { EventSlots } from "./event-slots.ts";
import { NONE } from "./event-slots.ts";
import type { Prefetcher } from "./foresight.ts";
import { FAR_PILE, Piles } from "./piles.ts";

const ROWS_MAX = 12;
const BUCKETS_MAX = 2 ** 22;
/**
 * Buckets per event when a row is opened, and events per bucket over the nearer three quarters of them. Other values
 * up to 4 are as fast within a tenth, and need more memory.
 */
const BUCKETS_PER_EVENT = 1;
const EVENTS_PER_BUCKET = 3;
/** Piles for each pile that the nearer three quarters of the events would fill. */
const PILES_PER_NEAR_ONE = 3;
const SAMPLE = 32;
/**
 * With at least this many events the first row is coarse: it has piles of `EVENTS_PER_PILE` events, and at most `PILES_MAX`
 * piles. Fewer events fit into the caches and are faster without piles. Piles of 1,024 events are no faster, piles of 4,096 are a
 * third slower.
 */
const COARSE_FROM = 16_384;
const EVENTS_PER_PILE = 256;
const PILES_MAX = 16_384;
/** Number of events that are prefetched together. Their data fits into the nearest cache. */
const PREFETCH_EVENTS = 128;
/** With fewer slots, the data of all pending events is in the processor's caches anyway. */
const PREFETCH_SLOTS_MIN = 4096;
/** The rows are rebuilt when there are this many times more events than they were built for. */
const CROWDED = 4;

/**
 * Events that are not due at once: an unsorted heap of distant ones, before it the first row's buckets, then deeper
 * rows, each of which divides the bucket before it. They leave in batches, earliest first.
 *
 * With more events than the nearest caches hold, the first row is coarse: its buckets are piles. A distant event that
 * nobody will cancel has no slot until its pile's turn comes.
 */
export class LaterEvents {
  /** Slots that are being moved, in no order. */
  batch = new Int32Array(64);
  /** Number of open rows. */
  depth = 0;
  /** With more pending events than this, the rows should be rebuilt. */
  crowdedAbove = COARSE_FROM;

  private readonly slots: EventSlots;
  private readonly foresight: Prefetcher | undefined;
  private readonly first = new BucketRow();
  private readonly rows: BucketRow[] = [this.first];
  /** Distant events, and those in the first row's buckets while it is coarse: bucket b is pile b + 1. */
  private readonly piles = new Piles();
  private isCoarse = false;
  private farCount = 0;
  private readonly sample = new Float64Array(SAMPLE);

  /** @param foresight prefetches what coming events will need */
  constructor(slots: EventSlots, foresight?: Prefetcher) {
    this.slots = slots;
    this.foresight = foresight;
  }

  /** Takes an event without a slot if it is distant or belongs to a pile; false otherwise. */
  keep(timeMs: number, tieKey: number, handler: number, arg: number): boolean {
    const { first } = this;
    const bucket = (timeMs - first.startMs) * first.perMs;
    if (bucket < first.firstOpen) return false;
    const isFar = bucket >= first.buckets;
    if (!isFar && !this.isCoarse) return false;
    if (isFar) this.farCount++;
    const { piles } = this;
    piles.timeMs = timeMs;
    piles.tieKey = tieKey;
    piles.add(isFar ? FAR_PILE : (bucket | 0) + 1, handler, arg);
    return true;
  }

  /** Takes the event; false if it is due before all open buckets. */
  place(slot: number, timeMs: number): boolean {
    const { first } = this;
    const bucket = (timeMs - first.startMs) * first.perMs;
    if (bucket < first.firstOpen) return this.depth > 1 && this.placeDeeper(slot, timeMs);
    if (bucket >= first.buckets) {
      this.farCount++;
      this.piles.addSlot(FAR_PILE, timeMs, slot);
    } else if (this.isCoarse) {
      this.piles.addSlot((bucket | 0) + 1, timeMs, slot);
    } else {
      const { heads } = first;
      this.slots.setNext(slot, heads[bucket | 0]);
      heads[bucket | 0] = slot;
    }
    return true;
  }

  /**
   * Removes the earliest bucket that is not empty and returns the head of its list; NONE when all are empty or piles.
   * After that, the caller has to order whatever lies before the first open bucket.
   */
  takeBucket(): number {
    const lists = this.isCoarse ? 1 : 0;
    while (this.depth > lists) {
      const row = this.rows[this.depth - 1];
      if (row.firstOpen >= row.seen) this.prefetch(row);
      const head = row.takeNext();
      if (head !== NONE) return head;
      row.close();
      this.depth--;
    }
    return NONE;
  }

  /** Prefetches the next few dozen events of a row. */
  private prefetch(row: BucketRow): void {
    const { foresight, slots } = this;
    const { heads, buckets } = row;
    let bucket = row.firstOpen;
    // Events in the piles of a coarse row may have no slots yet.
    const hasFewEvents = !this.isCoarse && slots.used < PREFETCH_SLOTS_MIN;
    if (foresight === undefined || hasFewEvents) bucket = buckets;
    else {
      for (let left = PREFETCH_EVENTS; left > 0 && bucket < buckets; bucket++) {
        for (let slot = heads[bucket]; slot >= 0; slot = slots.next(slot)) {
          if (slots.isLive(slot)) foresight.add(slots.handler(slot), slots.arg(slot));
          left--;
        }
      }
      foresight.prefetch();
    }
    row.seen = bucket;
  }

  /**
   * After `takeBucket`: moves the live events of the next pile, or else all distant ones, into the batch and returns
   * their number; -1 when nothing is left.
   */
  takePile(): number {
    for (;;) {
      if (this.isCoarse) {
        const { first, piles } = this;
        while (first.firstOpen < first.buckets) {
          const pile = ++first.firstOpen;
          if (!piles.isEmpty(pile)) return this.unpack(pile, piles.count(pile));
        }
        first.close();
        this.depth = 0;
        this.isCoarse = false;
      }
      if (this.farCount === 0) return -1;
      if (this.farCount < COARSE_FROM || !this.dealFar()) return this.unpackFar();
    }
  }

  /** Makes room in `batch`, which the caller fills before `divide`. */
  roomInBatch(count: number): Int32Array {
    if (this.batch.length < count) this.batch = enlarge(this.batch, 2 ** Math.ceil(Math.log2(count)));
    return this.batch;
  }

  /** Spreads the batch over a new row; false when times are equal or there are too many rows. */
  divide(count: number): boolean {
    if (this.depth === ROWS_MAX) return false;
    const { batch, slots, sample } = this;
    let minMs = Number.POSITIVE_INFINITY;
    let maxMs = 0;
    for (let i = 0; i < count; i++) {
      const timeMs = slots.timeMs(batch[i]);
      if (timeMs < minMs) minMs = timeMs;
      if (timeMs > maxMs) maxMs = timeMs;
    }
    for (let k = 0; k < SAMPLE; k++) sample[k] = slots.timeMs(batch[Math.floor((k * count) / SAMPLE)]);
    const buckets = Math.min(Math.max(16, count * BUCKETS_PER_EVENT), BUCKETS_MAX);
    const perMs = this.bucketsPerMs(minMs, maxMs, Math.min(0.75 * (count / EVENTS_PER_BUCKET), buckets));
    if (!(perMs < 1e300)) return false;
    const isFirst = this.depth === 0;
    let row = this.rows[this.depth];
    if (row === undefined) {
      row = new BucketRow();
      this.rows.push(row);
    }
    row.open(minMs, perMs, buckets);
    if (isFirst) this.openFirst(count);
    this.depth++;
    for (let i = 0; i < count; i++) {
      const slot = batch[i];
      const timeMs = slots.timeMs(slot);
      if (isFirst) this.place(slot, timeMs);
      else this.link(row, Math.min((timeMs - minMs) * perMs, buckets - 1) | 0, slot);
    }
    return true;
  }

  /** Forgets all places. Events without a slot become distant; the caller has all others in its batch. */
  gather(): void {
    const piles = this.isCoarse ? this.first.buckets : 0;
    for (let i = this.isCoarse ? 1 : 0; i < this.depth; i++) this.rows[i].clear();
    this.first.close();
    this.isCoarse = false;
    this.depth = 0;
    this.farCount = this.piles.gather(piles);
  }

  /**
   * After `gather`: makes the first `count` events of the batch distant, too, and spreads all distant events over piles. If there are
   * too few events for piles, or if their times are equal, all of them are in the batch afterwards. Returns their number.
   */
  dealAll(count: number): number {
    const { batch, slots, piles } = this;
    for (let i = 0; i < count; i++) {
      const slot = batch[i];
      piles.addSlot(FAR_PILE, slots.timeMs(slot), slot);
    }
    this.farCount += count;
    return this.farCount >= COARSE_FROM && this.dealFar() ? 0 : this.unpackFar();
  }

  /**
   * Opens the first row as a coarse one and spreads all distant events over its piles; false when times are equal.
   */
  private dealFar(): boolean {
    const { piles, sample, farCount } = this;
    piles.scan(FAR_PILE, farCount, sample);
    const { minMs, maxMs } = piles;
    const buckets = Math.min(Math.ceil((farCount * PILES_PER_NEAR_ONE) / EVENTS_PER_PILE), PILES_MAX);
    const perMs = this.bucketsPerMs(minMs, maxMs, Math.min(0.75 * (farCount / EVENTS_PER_PILE), buckets));
    if (!(perMs < 1e300)) return false;
    this.first.openCoarse(minMs, perMs, buckets);
    piles.open(buckets);
    this.isCoarse = true;
    this.depth = 1;
    this.openFirst(farCount);
    this.farCount = piles.deal(minMs, perMs, buckets);
    return true;
  }

  private openFirst(count: number): void {
    this.crowdedAbove = Math.max(COARSE_FROM, CROWDED * count, this.slots.used >> 2);
  }

  private unpackFar(): number {
    const { farCount } = this;
    this.farCount = 0;
    return this.unpack(FAR_PILE, farCount);
  }

  private unpack(pile: number, count: number): number {
    return this.piles.unpack(pile, this.slots, this.roomInBatch(count));
  }

  /**
   * The width of buckets follows from the time before which three quarters of the events lie, estimated from a
   * sample. A few distant outliers do not stretch it, as they would stretch the range.
   *
   * @param nearer number of buckets for those three quarters
   */
  private bucketsPerMs(minMs: number, maxMs: number, nearer: number): number {
    const { sample } = this;
    for (let k = 1; k < SAMPLE; k++) {
      const timeMs = sample[k];
      let i = k;
      while (i > 0 && sample[i - 1] > timeMs) {
        sample[i] = sample[i - 1];
        i--;
      }
      sample[i] = timeMs;
    }
    const spanMs = sample[(SAMPLE * 3) / 4] - minMs;
    return spanMs > 0 ? nearer / spanMs : nearer / (maxMs - minMs);
  }

  private placeDeeper(slot: number, timeMs: number): boolean {
    for (let depth = 1; depth < this.depth; depth++) {
      const row = this.rows[depth];
      // The last bucket of a deeper row reaches to the end of the bucket that it divides.
      const bucket = Math.min((timeMs - row.startMs) * row.perMs, row.buckets - 1);
      if (bucket >= row.firstOpen) {
        this.link(row, bucket | 0, slot);
        return true;
      }
    }
    return false;
  }

  private link(row: BucketRow, bucket: number, slot: number): void {
    this.slots.setNext(slot, row.heads[bucket]);
    row.heads[bucket] = slot;
  }
}

/**
 * A row of buckets of equal width from `startMs` on, each a linked list of slots. Buckets below `firstOpen` have been
 * emptied. An event's bucket is floor((time - startMs) * perMs), which never falls as time rises, so comparing
 * buckets is comparing times.
 */
class BucketRow {
  startMs = 0;
  /** Buckets per millisecond: 1 / width. */
  perMs = 0;
  /** Number of buckets in use. */
  buckets = 1;
  firstOpen = 1;
  /** Buckets below this have been prefetched. */
  seen = 0;
  /** First slot of each bucket; NONE where it is empty. A coarse row has piles instead. */
  heads: Int32Array = new Int32Array(1).fill(NONE);

  open(startMs: number, perMs: number, buckets: number): void {
    this.openCoarse(startMs, perMs, buckets);
    if (this.heads.length < buckets)
      this.heads = new Int32Array(2 ** Math.ceil(Math.log2(buckets))).fill(NONE);
  }

  /** Opens the row; the caller keeps the contents of its buckets elsewhere. */
  openCoarse(startMs: number, perMs: number, buckets: number): void {
    this.startMs = startMs;
    this.perMs = perMs;
    this.buckets = buckets;
    this.firstOpen = 0;
    this.seen = 0;
  }

  /** As if one endless bucket had been emptied: no time lies in an open one. */
  close(): void {
    this.startMs = 0;
    this.perMs = 0;
    this.buckets = 1;
    this.firstOpen = 1;
  }

  /** Empties the buckets. */
  clear(): void {
    this.heads.fill(NONE, 0, this.buckets);
    this.close();
  }

  /** Removes the list of the next bucket that has one; NONE when there is none. */
  takeNext(): number {
    const { heads, buckets } = this;
    for (let i = this.firstOpen; i < buckets; i++) {
      const head = heads[i];
      if (head >= 0) {
        heads[i] = NONE;
        this.firstOpen = i + 1;
        return head;
      }
    }
    this.firstOpen = buckets;
    return NONE;
  }
}
