import { Table } from "../../kernel/table.ts";

/** One attempt of a client's request, on all parallel ways together. */
interface Attempt {
  /** Identifies the request; all its attempts share it. */
  readonly of: object;
  /** How often it has grabbed so far. */
  grabs: number;
}

/** The requests under way in a lab, as numbers: a slot is taken when one begins and given back when it ends. */
export class RequestSlots extends Table {
  source = new Int32Array(this.room);
  /** The stop that the request is at, and the node of its source's itinerary after that. */
  stop = new Int32Array(this.room);
  next = new Int32Array(this.room);
  /** 1 if nobody waits for the request any more. */
  isGone = new Uint8Array(this.room);
  /** Class of its source. */
  priority = new Int32Array(this.room);
  /** The user, the same for all attempts of a request; 0 in labs that do not need it. */
  user = new Int32Array(this.room);
  /** 1 where the request counts. */
  counts = new Uint8Array(this.room);
  /** Its place in the order in which requests began, and when that was [ms]. */
  number = new Float64Array(this.room);
  beganMs = new Float64Array(this.room);
  /** The client's number for the request, if clients have a deadline; else -1. */
  owner = new Int32Array(this.room);
  /** The attempt; undefined without retries. */
  attempt: (Attempt | undefined)[] = [];
  /** Total wait so far [ms]. */
  waitedMs = new Float64Array(this.room);
  /** When a slot was given back last [ms]. */
  givenBackMs = -0;

  private free = new Int32Array(this.room);
  private freeCount = 0;
  private used = 0;

  constructor(room = 64) {
    super(room);
  }

  take(source: number, priority: number, user: number, counts: boolean, nowMs: number): number {
    const slot = this.freeCount > 0 ? this.free[--this.freeCount] : this.fresh();
    this.source[slot] = source;
    this.isGone[slot] = 0;
    this.priority[slot] = priority;
    this.user[slot] = user;
    this.owner[slot] = -1;
    this.attempt[slot] = undefined;
    this.counts[slot] = counts ? 1 : 0;
    this.beganMs[slot] = nowMs;
    this.waitedMs[slot] = 0;
    return slot;
  }

  /** Takes a slot for one of several parallel ways of a request. */
  takeLike(slot: number, nowMs: number): number {
    const counts = this.counts[slot] === 1;
    const { source, priority, user } = this;
    const like = this.take(source[slot], priority[slot], user[slot], counts, nowMs);
    this.attempt[like] = this.attempt[slot];
    return like;
  }

  giveBack(slot: number, nowMs: number): void {
    this.givenBackMs = nowMs;
    this.free[this.freeCount++] = slot;
  }

  /** The slots of all requests under way. */
  taken(): number[] {
    const free = new Set(this.free.subarray(0, this.freeCount));
    return Array.from({ length: this.used }, (_, slot) => slot).filter((slot) => !free.has(slot));
  }

  private fresh(): number {
    if (this.used === this.room) this.moveInto(new RequestSlots(2 * this.room));
    return this.used++;
  }
}
