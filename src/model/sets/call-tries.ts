import type { RequestSlot, SetIndex } from "../base/numbers.ts";

/** By request: sets that have failed for its new order. Few orders need an entry. */
export class SetsTried {
  /** Maximum number of sets that one order has tried. */
  most = 1;

  private readonly triesMax: number;
  private readonly failed = new Map<number, number[]>();

  /** @param triesMax sets that a new order may try */
  constructor(triesMax: number) {
    this.triesMax = triesMax;
  }

  has(slot: RequestSlot): boolean {
    return this.failed.has(slot);
  }

  /** Adds a failed set. Returns all failed sets, or undefined if the order may not try another one; then its entry is deleted. */
  next(slot: RequestSlot, set: SetIndex): readonly number[] | undefined {
    const failed = this.failed.get(slot) ?? [];
    failed.push(set);
    if (failed.length >= this.triesMax) {
      this.failed.delete(slot);
      return undefined;
    }
    this.failed.set(slot, failed);
    this.most = Math.max(this.most, failed.length + 1);
    return failed;
  }

  /** Deletes the entry of an order that is created or given up. */
  forget(slot: RequestSlot): void {
    if (this.failed.size > 0) this.failed.delete(slot);
  }
}

/** By request: number of retried calls. Few requests need an entry. */
export class CallRetries {
  /** Maximum number of tries for one call. */
  most = 1;

  private readonly retriesMax: number;
  private readonly made = new Map<number, number>();

  /** @param retriesMax maximum number of retries for a call */
  constructor(retriesMax: number) {
    this.retriesMax = retriesMax;
  }

  /** Whether a call of the request has been retried. */
  has(slot: RequestSlot): boolean {
    return this.made.has(slot);
  }

  /** Counts a retry; false if none is left. If true, the retry must be made. */
  take(slot: RequestSlot): boolean {
    const made = this.made.get(slot) ?? 0;
    if (made >= this.retriesMax) return false;
    this.made.set(slot, made + 1);
    this.most = Math.max(this.most, made + 2);
    return true;
  }

  /** Deletes the entry of a request that has ended. */
  forget(slot: RequestSlot): void {
    if (this.made.size > 0) this.made.delete(slot);
  }
}
