import type { StepNumber } from "../../base/numbers.ts";
import { scattered } from "../../services/scattered.ts";

/** The user has no entry. */
export const NOT_DONE = -1;

/**
 * Results of work done for each user, so that a retry gets the same answer and nothing is done twice. Entries last between
 * `keepMs`, which is longer than any user retries, and twice that.
 */
export class IdempotencyStore {
  private readonly keepMs: number;
  private recent = new Notes(CAPACITY);
  private older = new Notes(CAPACITY);
  private turnMs: number;

  constructor(keepMs: number) {
    this.keepMs = keepMs;
    this.turnMs = keepMs;
  }

  /** The result stored for a user, or `NOT_DONE`. */
  find(user: number): number {
    const result = this.recent.find(user);
    return result === NOT_DONE ? this.older.find(user) : result;
  }

  note(user: number, result: number, nowMs: number): void {
    if (nowMs >= this.turnMs) {
      this.older = this.recent;
      this.recent = new Notes(CAPACITY);
      this.turnMs = nowMs + this.keepMs;
    }
    this.recent.set(user, result);
  }
}

/** Initial size. Each place of a program has a store in each set, and most stores hold few entries. */
const CAPACITY = 16;

/**
 * A hash table from user to number. Consecutive users have adjacent slots. With a Map, requests that write would take a sixth
 * longer to simulate.
 */
class Notes {
  private users: Float64Array;
  private results: Float64Array;
  private count = 0;

  /** @param capacity a power of two */
  constructor(capacity: number) {
    this.users = new Float64Array(capacity).fill(Number.NaN);
    this.results = new Float64Array(capacity).fill(NOT_DONE);
  }

  find(user: number): number {
    return this.results[this.slotOf(user)];
  }

  set(user: number, result: number): void {
    const at = this.slotOf(user);
    const isNew = this.users[at] !== user;
    this.users[at] = user;
    this.results[at] = result;
    if (isNew && ++this.count > this.users.length / 2) this.grow();
  }

  /**
   * Slot of a user's number, or the free slot for it. After a collision it probes far away, because the neighbouring slots are
   * taken, too.
   */
  private slotOf(user: number): number {
    const { users } = this;
    const indexMask = users.length - 1;
    // An odd step reaches every slot.
    const jump = Math.imul(user, 0x9e3779b1) | 1;
    let at = user & indexMask;
    while (users[at] !== user && !Number.isNaN(users[at])) at = (at + jump) & indexMask;
    return at;
  }

  private grow(): void {
    const { users, results: whats } = this;
    this.users = new Float64Array(2 * users.length).fill(Number.NaN);
    this.results = new Float64Array(2 * users.length).fill(NOT_DONE);
    for (let i = 0; i < users.length; i++) {
      if (Number.isNaN(users[i])) continue;
      const at = this.slotOf(users[i]);
      this.users[at] = users[i];
      this.results[at] = whats[i];
    }
  }
}

/** The golden ratio x 2^32, which spreads numbers. */
const SPREAD = 0x9e3779b9;

/** The key of one call that a request or a message of a user causes. */
export function keyOfCall(user: number, step: StepNumber, call: number): number {
  // Unique for a user's calls, and for a call's users. The other half of the number distinguishes nearly all other pairs.
  const half = scattered(user ^ Math.imul(call, SPREAD));
  return half + (scattered(call + step + Math.imul(user, 31)) >>> 11) * 2 ** 32;
}
