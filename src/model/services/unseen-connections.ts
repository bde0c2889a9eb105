/** The connections are averaged over about this many calls. */
const MEAN_OF_CALLS = 32;
const KEPT = 1 - 1 / MEAN_OF_CALLS;
/** Fewer simulated calls may be open together by chance, however low their mean is. */
const PILE_MIN = 7;

/**
 * The connections to a shard of the calls that a coarse scale leaves out, if their callers have no pool. A few simulated calls are often
 * open together by chance, whereas the many real ones keep close to their mean. So this is the mean of the recent time.
 */
export class UnseenConnections {
  /** What the open simulated calls stand for. */
  private open = -0;
  /** Fading sums of `open` over time, and of that time [ms]. */
  private openMs = -0;
  private timeMs = -0;
  /** The weight of the time since the first call. No connection was open before it. */
  private known = -0;
  private atMs = -0;
  private calledMs = Number.NaN;

  /** Adds an attempt to connect. Parallel calls count once. */
  attempt(nowMs: number): void {
    if (nowMs === this.calledMs) return;
    this.change(0, nowMs);
    this.calledMs = nowMs;
    this.openMs *= KEPT;
    this.timeMs = this.known === 0 ? 0 : this.timeMs * KEPT;
    this.known = 1 - KEPT * (1 - this.known);
  }

  change(by: number, nowMs: number): void {
    this.openMs += this.open * (nowMs - this.atMs);
    this.timeMs += nowMs - this.atMs;
    this.atMs = nowMs;
    this.open += by;
  }

  at(nowMs: number): number {
    const sinceMs = nowMs - this.atMs;
    const openMs = this.openMs + this.open * sinceMs;
    if (!(openMs > 0)) return 0;
    const { open } = this;
    const mean = (this.known * openMs) / (this.timeMs + sinceMs);
    // It is no chance if many calls pile up, or end at once.
    if (open >= PILE_MIN && open > mean + 3 * Math.sqrt(mean)) return open;
    return Math.min(mean, open + 1 + Math.sqrt(Math.max(0, open)));
  }
}
