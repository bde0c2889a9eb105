import type { TaskSlot } from "../../base/numbers.ts";

/**
 * The steps of logic of sample calls that are *bundles* of several real calls. A bundle needs the core time of all its calls, so a backlog
 * has the real length. A follower is a single call, so the waits that it copies leave out this *surplus*.
 */
export class Bundles {
  private readonly size: number;
  /** By task: the surplus of its present step, and of all its steps [ms]. */
  private readonly stepMs: number[] = [];
  private readonly totalMs: number[] = [];

  constructor(size: number) {
    this.size = size;
  }

  begin(task: TaskSlot): void {
    while (this.stepMs.length <= task) {
      this.stepMs.push(-0);
      this.totalMs.push(-0);
    }
    this.stepMs[task] = this.totalMs[task] = 0;
  }

  /** Begins a step, and returns its core time. That has the mean and the variance of a sum of the calls' times [ms]. */
  beginStep(task: TaskSlot, ofOneMs: number, meanMs: number): number {
    const needMs = this.size * meanMs + Math.sqrt(this.size) * (ofOneMs - meanMs);
    this.stepMs[task] = needMs - ofOneMs;
    this.totalMs[task] += needMs - ofOneMs;
    return needMs;
  }

  /** Ends a task's step, and returns its surplus; 0 without a step [ms]. */
  endStep(task: TaskSlot): number {
    if (task >= this.stepMs.length) return 0;
    const surplusMs = this.stepMs[task];
    this.stepMs[task] = 0;
    return surplusMs;
  }

  surplusMs(task: TaskSlot): number {
    return this.totalMs[task];
  }
}
