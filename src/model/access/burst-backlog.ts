import { isBeyondChance } from "../network/beyond-chance.ts";

/**
 * Finds short overloads of a simulated server that is smaller than a real one, where random service times would hide them.
 *
 * In this second backlog, every request takes the mean time of its type, so only the arrivals vary. Requests that leave a saturated
 * link arrive evenly, and their backlog is soon too large for chance. Not found: a mild burst of random arrivals.
 */
export class BurstBacklog {
  /** When the backlog is empty [ms]. */
  private freeMs = -0;
  /** The backlog that the last request found [ms]. */
  private foundMs = -0;
  /** Since the backlog was empty: its peak [ms], and its variance [ms^2]. */
  private peakMs = -0;
  private variance = -0;
  private isReal = false;
  private readonly onsetMaxMs: number;

  /**
   * @param onsetMaxMs a backlog must prove real before its peak exceeds this [ms]. A backlog that takes longer is largely random,
   * and overload control would refuse too many requests if it counted in full.
   */
  constructor(onsetMaxMs: number) {
    this.onsetMaxMs = onsetMaxMs;
  }

  /** The wait of a request that arrives at `nowMs` [ms]; 0 if chance explains the backlog. */
  waitMs(nowMs: number): number {
    return this.isReal ? Math.max(0, this.freeMs - nowMs) : 0;
  }

  /** Adds a request that takes the whole server for `takesMs` on average. */
  add(nowMs: number, takesMs: number): void {
    const backlogMs = Math.max(0, this.freeMs - nowMs);
    const stepMs = backlogMs - this.foundMs;
    this.foundMs = backlogMs;
    this.freeMs = nowMs + backlogMs + takesMs;
    this.peakMs = backlogMs === 0 ? 0 : Math.max(this.peakMs, backlogMs);
    this.variance = backlogMs === 0 ? 0 : this.variance + stepMs * stepMs;
    this.isReal =
      (this.isReal || this.peakMs <= this.onsetMaxMs) && isBeyondChance(this.peakMs, this.variance);
  }
}
