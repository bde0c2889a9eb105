import type { RandomStream } from "../../../kernel/random.ts";
import type { LockLengths } from "./sample-row.ts";

const RECENT_MAX = 64;
/** A length is unusual if it is beyond all recent ones by this factor. */
const UNUSUAL_FACTOR = 3;

/** The recent lengths of locks that last until their commit is acknowledged. Only simulated requests commit, so sample rows copy theirs. */
export class CommitLengths implements LockLengths {
  mean = -0;
  private readonly recentMs = new Float64Array(RECENT_MAX);
  private count = 0;

  sample(stream: RandomStream): number {
    return this.count === 0 ? 0 : this.recentMs[stream.integer(Math.min(this.count, RECENT_MAX))];
  }

  /** 1 if a length is far longer than the recent ones, -1 if it is far shorter, and otherwise 0. */
  compare(lengthMs: number): number {
    let isLonger = this.count > 0;
    let isShorter = isLonger;
    for (let i = 0; i < Math.min(this.count, RECENT_MAX) && (isLonger || isShorter); i++) {
      isLonger &&= lengthMs > UNUSUAL_FACTOR * this.recentMs[i];
      isShorter &&= lengthMs < this.recentMs[i] / UNUSUAL_FACTOR;
    }
    return Number(isLonger) - Number(isShorter);
  }

  add(lengthMs: number): void {
    this.recentMs[this.count++ % RECENT_MAX] = lengthMs;
    this.mean += (lengthMs - this.mean) / Math.min(this.count, RECENT_MAX);
  }

  forget(): void {
    this.count = 0;
  }
}
