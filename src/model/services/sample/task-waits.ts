import type { CallEnding, TaskSlot } from "../../base/numbers.ts";
import type { Wait, WaitLog } from "./waits.ts";

/**
 * The present wait of each sample call. A busy sample logs a wait when it begins, so that followers learn of a change at once. A calm sample
 * logs a wait in a queue when it ends: its clock is slow, so no follower could wait for that.
 */
export class TaskWaits {
  private readonly open: (Wait | undefined)[] = [];
  private readonly logs: (WaitLog | undefined)[] = [];
  private readonly begunMs: number[] = [];

  has(task: TaskSlot): boolean {
    return task < this.logs.length && this.logs[task] !== undefined;
  }

  begin(task: TaskSlot, log: WaitLog, nowMs: number, isCalm: boolean): void {
    while (this.logs.length <= task) {
      this.open.push(undefined);
      this.logs.push(undefined);
      this.begunMs.push(0.5);
    }
    this.logs[task] = log;
    this.begunMs[task] = nowMs;
    this.open[task] = isCalm ? undefined : log.begin(nowMs);
  }

  /** Ends a task's wait, if it has one. */
  end(task: TaskSlot, atMs: number, ending: CallEnding): void {
    if (!this.has(task)) return;
    const endedMs = Math.max(this.begunMs[task], atMs);
    const log = this.logs[task] as WaitLog;
    const wait = this.open[task];
    this.logs[task] = undefined;
    if (wait === undefined) log.add(endedMs, endedMs - this.begunMs[task], ending);
    else wait.end(endedMs, ending);
  }
}
