import type { RandomStream } from "../../kernel/random.ts";

/**
 * How long the slowest copy stays the same. When another copy becomes the slowest, the previous one has caught up, which should
 * not happen early.
 */
const RANK_HOLD_MS = 60_000;

/**
 * Assigns the pairs of legs drawn for a write. The primary gets the fastest, because it is next to the writer. Other copies get
 * theirs by rank, the last copy the slowest. This does not change the W-th of N equal draws.
 *
 * Ranks are kept for a while, because a replica is slow for a period, not for a single write. Otherwise each copy would be in
 * time for every other write, together with all earlier writes, and its lag would depend on the number of simulated writes.
 */
export class LegOrder {
  private readonly stream: RandomStream;
  /** The copies by rank, the primary first, and until when the ranks are kept [ms]. */
  private readonly ranked: Int32Array;
  private untilMs = Number.NEGATIVE_INFINITY;

  constructor(copies: number, stream: RandomStream) {
    this.stream = stream;
    this.ranked = Int32Array.from({ length: copies }, (_, copy) => copy);
  }

  /** Assigns the legs drawn for a write that reaches a primary at nowMs [ms]. */
  assignLegs(primary: number, nowMs: number, writeMs: Float64Array, ackMs: Float64Array): void {
    const { ranked } = this;
    if (nowMs >= this.untilMs || ranked[0] !== primary) this.rank(primary, nowMs);
    for (let rank = 0; rank < ranked.length - 1; rank++) {
      const copy = ranked[rank];
      let fastest = copy;
      for (let i = rank + 1; i < ranked.length; i++) {
        const other = ranked[i];
        const sumMs = writeMs[other] + ackMs[other];
        if (sumMs < writeMs[fastest] + ackMs[fastest]) fastest = other;
      }
      if (fastest === copy) continue;
      swap(writeMs, fastest, copy);
      swap(ackMs, fastest, copy);
    }
  }

  private rank(primary: number, nowMs: number): void {
    const { ranked, stream } = this;
    swap(ranked, 0, ranked.indexOf(primary));
    for (let last = ranked.length - 1; last > 1; last--) swap(ranked, last, 1 + stream.integer(last));
    this.untilMs = (Math.floor(nowMs / RANK_HOLD_MS) + 1) * RANK_HOLD_MS;
  }
}

function swap(values: Float64Array | Int32Array, i: number, j: number): void {
  const value = values[i];
  values[i] = values[j];
  values[j] = value;
}
