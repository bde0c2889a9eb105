import type { OrderNumber, StepNumber } from "../base/numbers.ts";
import type { Priorities } from "./priorities.ts";

/**
 * What callers know of their callees' admission levels. Each answer, even a busy page, says how many of the least
 * important priorities the callee rejects. Callers do not send requests that would be rejected, which saves the
 * network and the callee work (DAGOR's collaborative admission).
 *
 * A level expires after one window of the callee. Otherwise a callee that receives no calls could never report a new
 * level.
 *
 * In the model, the access servers of a region share these levels; real servers learn them separately.
 */
export class CalleeLevels {
  private readonly priorities: Priorities;
  /** How long a level is valid [ms]. */
  private readonly windowMs: number;
  private readonly levelsRejected: Int32Array;
  /** When each callee last answered [ms]. */
  private readonly answeredMs: Float64Array;

  constructor(callees: number, priorities: Priorities, windowMs: number) {
    this.priorities = priorities;
    this.windowMs = windowMs;
    this.levelsRejected = new Int32Array(callees);
    this.answeredMs = new Float64Array(callees);
  }

  /** Stores the level that came with this callee's answer. */
  learn(callee: number, levelsRejected: number, nowMs: number): void {
    this.levelsRejected[callee] = levelsRejected;
    this.answeredMs[callee] = nowMs;
  }

  /** Whether the caller does not send a request because the callee would probably reject it. */
  keepsBack(callee: number, step: StepNumber, order: OrderNumber, member: number, nowMs: number): boolean {
    const levelsRejected = this.levelsRejected[callee];
    if (levelsRejected === 0 || nowMs - this.answeredMs[callee] > this.windowMs) return false;
    return this.priorities.of(step, order, member, nowMs) > this.priorities.levelMax - levelsRejected;
  }
}
