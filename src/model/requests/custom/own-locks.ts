import type { WaitingLines } from "../../../kernel/waiting-lines.ts";
import type { Slowdowns } from "../../sets/slowdowns.ts";
import type { RowLocks } from "./row-locks.ts";

interface OwnLocksOptions {
  rows: number;
  /** The first rows, whose utilisation is measured. */
  watched: number;
  /** See `ItemPlan`. */
  grain: number;
  waiting: WaitingLines;
  slowdowns: Slowdowns | undefined;
}

/** The locks of rows that get all their requests. */
export class OwnLocks implements RowLocks {
  private readonly options: OwnLocksOptions;
  /** By row: when its last lock ends [ms]. */
  private readonly freeMs: Float64Array;
  /** Number of locks, and their mean length without slowdowns [ms]. */
  private locks = 0;
  private meanLockMs = -0;
  /** Total length of the locks of the watched rows [ms]. */
  private watchedMs = 0;

  constructor(options: OwnLocksOptions) {
    this.options = options;
    this.freeMs = new Float64Array(options.rows);
  }

  ask(_row: number, nowMs: number): number {
    return nowMs;
  }

  turnMs(row: number, earliestMs: number): number {
    return Math.max(earliestMs, this.freeMs[row]);
  }

  occupy(row: number, askedMs: number, _nowMs: number, lengthMs: number): number {
    const { grain, slowdowns, watched } = this.options;
    const turnMs = this.turnMs(row, askedMs);
    const lockMs = grain * lengthMs;
    if (lockMs > 0) {
      this.meanLockMs += (lockMs / (slowdowns?.at(turnMs) ?? 1) - this.meanLockMs) / ++this.locks;
      this.freeMs[row] = turnMs + lockMs;
      if (row < watched) this.watchedMs += lockMs;
    }
    return turnMs - askedMs;
  }

  busyMs(nowMs: number): number {
    let busyMs = this.watchedMs;
    for (let row = 0; row < this.options.watched; row++) busyMs -= Math.max(0, this.freeMs[row] - nowMs);
    return busyMs;
  }

  behindMs(nowMs: number): number {
    const { watched, waiting } = this.options;
    let behindMs = 0;
    for (let row = 0; row < watched; row++)
      behindMs += this.turnMs(row, nowMs) - nowMs + waiting.length(row) * this.meanLockMs;
    return behindMs;
  }
}
