import { enlarge } from "../../kernel/enlarge.ts";
import { insertTime, replaceEarliest } from "../../kernel/time-heap.ts";

/**
 * Counts requests that were admitted and have not left. Ends may be reported in advance and in any order. A binary
 * heap keeps them, the earliest first.
 */
export class InFlight {
  /** Admitted requests that have not left, including those whose end is known. */
  private inside = 0;
  private endsMs = new Float64Array(64);
  private size = 0;

  /** Number of requests inside at nowMs. Calls must be in the order of time. */
  at(nowMs: number): number {
    while (this.size > 0 && this.endsMs[0] <= nowMs) {
      const last = this.endsMs[--this.size];
      replaceEarliest(this.endsMs, this.size, last);
      this.inside--;
    }
    return this.inside;
  }

  /** Number of requests whose end has not been reported. */
  get open(): number {
    return this.inside - this.size;
  }

  /** The earliest known end [ms]; Infinity if no end is known. */
  get nextMs(): number {
    return this.size > 0 ? this.endsMs[0] : Number.POSITIVE_INFINITY;
  }

  enter(): void {
    this.inside++;
  }

  /** A request leaves at endMs. */
  leave(endMs: number): void {
    if (this.size === this.endsMs.length) this.endsMs = enlarge(this.endsMs, 2 * this.size);
    insertTime(this.endsMs, this.size++, endMs);
  }
}
