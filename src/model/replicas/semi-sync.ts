/**
 * A primary that limits its wait for the W-th answer. After the timeout it acknowledges alone, both waiting and new writes, until
 * enough copies answer in time again (MySQL's semi-synchronous replication).
 *
 * So the set stays available, but writes acknowledged alone are lost with the primary.
 */
export class SemiSync {
  /** Writes acknowledged before W copies had answered. */
  aloneWrites = 0;

  private readonly timeoutMs: number;
  /** When the primary stopped waiting [ms]; Infinity while it waits. */
  private aloneFromMs = Number.POSITIVE_INFINITY;

  constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  /** When a write at nowMs is acknowledged, given when its primary and its W-th copy answer [ms]. */
  acknowledge(nowMs: number, ownMs: number, quorumMs: number): number {
    if (quorumMs - nowMs <= this.timeoutMs) {
      this.aloneFromMs = Number.POSITIVE_INFINITY;
      return quorumMs;
    }
    this.aloneFromMs = Math.min(this.aloneFromMs, nowMs + this.timeoutMs);
    this.aloneWrites++;
    return Math.max(ownMs, this.aloneFromMs);
  }
}
