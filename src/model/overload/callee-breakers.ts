import type { SetIndex } from "../base/numbers.ts";
import type { CircuitBreaker } from "./breaker.ts";

/**
 * Circuit breakers for calls about existing orders, shared by all access servers of a region. An order lives in one
 * set, so a mask cannot divert these calls.
 */
export class CalleeBreakers {
  readonly breakers: readonly CircuitBreaker[];
  /** Index of the breaker of each set; -1 for a set without a breaker. */
  private readonly breakerOf: Int16Array;

  constructor(breakers: readonly CircuitBreaker[], breakerOf: readonly number[]) {
    this.breakers = breakers;
    this.breakerOf = Int16Array.from(breakerOf);
  }

  /** Whether a call to this set may be made at nowMs. If so, its outcome must be reported. */
  admits(set: SetIndex, nowMs: number): boolean {
    return this.breakers[this.breakerOf[set]]?.admits(nowMs) ?? true;
  }

  /** Whether the breaker for this set is closed. */
  isClosed(set: SetIndex): boolean {
    return this.breakers[this.breakerOf[set]]?.isClosed ?? true;
  }

  /** Takes the outcome, known at nowMs, of a call to this set made at calledMs. */
  report(set: SetIndex, ok: boolean, calledMs: number, nowMs: number): void {
    this.breakers[this.breakerOf[set]]?.report(ok, calledMs, nowMs);
  }
}
