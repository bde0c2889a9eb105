/** The real core time of a call, as a multiple of its usual one, is the mean of about this many simulated calls. */
const CALLS = 12;

/**
 * The core time that a shard's calls ask for. Where expected calls flow instead of the counted ones, it has no chance of their count, so that
 * autoscalers and budgets read the real load. The simulated calls still tell how far faults and refusals change the time of each.
 */
export class CoreDemand {
  /** Whether the traffic tells the rate of any flow. Otherwise the demand is that of the simulated calls. */
  isExpected = false;
  /** Since the last total: the counted calls, their usual core time, and that of the calls which have flowed [ms]. */
  private calls = 0;
  private countedMs = -0;
  private flowedMs = -0;
  /** Fading sums of the usual core time of the counted calls, and of the time that they have asked for [ms]. */
  private usualMs = -0;
  private askedMs = -0;
  private lastMs = -0;
  /** The total minus that of the simulated calls [ms]. */
  private offsetMs = -0;

  count(usualMs: number): void {
    this.calls++;
    this.countedMs += usualMs;
  }

  flow(usualMs: number): void {
    this.flowedMs += usualMs;
  }

  /** @param simulatedMs the core time that the simulated calls have asked for so far */
  totalMs(simulatedMs: number): number {
    const newMs = simulatedMs - this.lastMs;
    const kept = CALLS / (CALLS + this.calls);
    this.usualMs = kept * this.usualMs + this.countedMs;
    this.askedMs = kept * this.askedMs + newMs;
    if (this.isExpected && this.usualMs > 0)
      this.offsetMs += (this.flowedMs * this.askedMs) / this.usualMs - newMs;
    this.lastMs = simulatedMs;
    this.calls = 0;
    this.countedMs = 0;
    this.flowedMs = 0;
    return simulatedMs + this.offsetMs;
  }
}
