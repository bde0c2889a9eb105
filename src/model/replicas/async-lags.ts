import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";

/** How long a draw of a replica's lag is used. */
const LAG_HOLD_MS = 1000;

/**
 * Arrival of an asynchronous copy: its leg plus a lag. A replica keeps a draw of both for a while, because the causes of a delay
 * (a full disk queue, a stalled thread) affect a period, not a single write.
 */
export class AsyncLags {
  private readonly distribution: Distribution;
  private readonly stream: RandomStream;
  /**
   * By replica: the last drawn total of leg and lag [ms], until when it is used, and when all writes sent under earlier draws
   * have arrived.
   */
  private readonly lateMs: Float64Array;
  private readonly untilMs: Float64Array;
  private readonly behindMs: Float64Array;

  constructor(replicas: number, distribution: Distribution, stream: RandomStream) {
    this.distribution = distribution;
    this.stream = stream;
    this.lateMs = new Float64Array(replicas);
    this.untilMs = new Float64Array(replicas).fill(Number.NEGATIVE_INFINITY);
    this.behindMs = new Float64Array(replicas);
  }

  /** Drops a replica's draws, because the fault under which they were made has ended. */
  forget(replica: number): void {
    this.untilMs[replica] = Number.NEGATIVE_INFINITY;
    this.behindMs[replica] = 0;
  }

  /**
   * How long a write at `nowMs` takes to a replica [ms].
   *
   * @param legMs the write's own leg
   * @param slowness factor by which the replica is slower than normal
   */
  delayMs(replica: number, nowMs: number, legMs: number, slowness: number): number {
    const untilMs = this.untilMs[replica];
    if (nowMs >= untilMs) {
      const arrivedMs = untilMs + this.lateMs[replica];
      this.behindMs[replica] = Math.max(this.behindMs[replica], arrivedMs);
      this.lateMs[replica] = legMs + this.distribution.sample(this.stream) * slowness;
      this.untilMs[replica] = (Math.floor(nowMs / LAG_HOLD_MS) + 1) * LAG_HOLD_MS;
    }
    return Math.max(this.lateMs[replica], this.behindMs[replica] - nowMs);
  }
}
