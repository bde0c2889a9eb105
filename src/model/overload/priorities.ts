import type { OrderNumber, StepNumber } from "../base/numbers.ts";

/**
 * How important a request is to a control that uses priorities: first by its step, then by its user. Priority 0 is the
 * most important, `businesses` x `users` - 1 the least.
 */
export class Priorities {
  /** Number of business priorities. */
  readonly businesses: number;
  private readonly businessOf: readonly number[];
  private readonly users: number;

  /**
   * @param businessOf business priority by step
   * @param users number of user priorities within each business priority
   */
  constructor(businessOf: readonly number[], users: number) {
    // Counted from the most important priority in use: otherwise a level could reject all requests.
    const first = Math.min(...businessOf);
    this.businessOf = businessOf.map((business) => business - first);
    this.businesses = 1 + Math.max(...this.businessOf);
    this.users = users;
  }

  /** The least important priority. */
  get levelMax(): number {
    // A control needs at least two levels.
    return Math.max(2, this.businesses * this.users) - 1;
  }

  /**
   * @param order the packet that the request is about; -1 without a packet
   * @param member number of the member in the packet's group; without a packet, number of the user
   */
  of(step: StepNumber, order: OrderNumber, member: number, nowMs: number): number {
    // Avoids a hash for every shake.
    if (this.users === 1) return this.businessOf[step];
    const user = order < 0 ? member : Math.imul(order % MODULUS, 31) ^ member;
    return this.businessOf[step] * this.users + userPriority(user, nowMs, this.users);
  }
}

/** Reduces order numbers, which do not fit into an int32. */
const MODULUS = 2147483647;

/** How often users change priorities [ms], so that no user is rejected first for a whole evening. */
const RESHUFFLE_MS = 3_600_000;

/**
 * DAGOR's user priority, 0 to `users` - 1: a hash of the user that changes every hour. All calls and attempts of a
 * user have the same priority, so a request admitted by one server is admitted by the next, too.
 */
export function userPriority(user: number, nowMs: number, users: number): number {
  let hash = Math.imul(user ^ Math.imul(Math.floor(nowMs / RESHUFFLE_MS) + 1, 0x9e3779b1), 0x85ebca6b);
  // The finisher of MurmurHash3 (Appleby 2011).
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) % users;
}
