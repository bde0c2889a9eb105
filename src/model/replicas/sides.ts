/**
 * The two sides of a divided replica group. Replicas and callers reach only their own side. Side 1 is cut off; without a division
 * all are on side 0.
 *
 * The _main_ side, with more than half of the replicas, continues. The other side stops, and misses new writes. Of two halves, none
 * has a majority: both stop if the copies must elect a leader, and otherwise side 0 continues.
 */
export class Sides {
  /** By replica: its side. */
  readonly sideOf: Uint8Array;
  /** Start of the division [ms]; NaN without one. */
  dividedMs = Number.NaN;
  /** The side that continues. */
  main = 0;
  /** Whether more than half of the replicas are on the main side. */
  hasMajority = true;

  constructor(count: number) {
    this.sideOf = new Uint8Array(count);
  }

  get areDivided(): boolean {
    return !Number.isNaN(this.dividedMs);
  }

  /** Whether a replica is not on the main side. */
  isApart(replica: number): boolean {
    return this.sideOf[replica] !== this.main;
  }

  /** @param mayTakeOver false if a separate system chooses the leader, and no caller reaches the replicas that are cut off */
  divide(cutOff: readonly number[], nowMs: number, mayTakeOver: boolean): void {
    this.sideOf.fill(0);
    for (const replica of cutOff) this.sideOf[replica] = 1;
    const size = new Set(cutOff).size;
    const half = this.sideOf.length / 2;
    this.main = size > half && mayTakeOver ? 1 : 0;
    this.hasMajority = size !== half;
    if (!this.areDivided) this.dividedMs = nowMs;
  }

  heal(): void {
    this.sideOf.fill(0);
    this.main = 0;
    this.hasMajority = true;
    this.dividedMs = Number.NaN;
  }
}
