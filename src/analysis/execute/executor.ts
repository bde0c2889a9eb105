import type { Task, TaskOutcome, TaskProgress } from "./task.ts";

/** Progress of a list of tasks. */
export interface ListProgress {
  done: number;
  /** Number of tasks that have a worker. */
  running: number;
  tasks: number;
  /** Completed share of all tasks, 0 to 1. */
  share: number;
  events: number;
}

export interface ExecuteOptions {
  onProgress?: (progress: ListProgress) => void;
  /**
   * Called with each outcome as soon as it is known, in any order. If it throws or rejects, no further task begins, and `execute` rejects
   * with the error once all running tasks are done.
   */
  onOutcome?: (outcome: TaskOutcome, task: number) => void | Promise<void>;
  /** Whether `execute` returns no outcomes, only passes them to `onOutcome`, so that thousands of them do not fill the memory. */
  forget?: boolean;
  /** Work that has priority. Until it ends, these tasks leave one worker free, and begin only while no other task waits. */
  yieldsTo?: Promise<unknown>;
  /** When aborted, all tasks that are not done are skipped. */
  signal?: AbortSignal;
}

/**
 * Executes independent runs: in this process, on several cores, or on other machines. Outcomes are in the order of their tasks, and depend
 * only on these.
 */
export interface Executor {
  execute(tasks: readonly Task[], options?: ExecuteOptions): Promise<TaskOutcome[]>;
  /** Frees all threads and connections. The executor must not be used afterwards. */
  close(): Promise<void>;
}

/** Adds up the progress of a list's tasks. */
export class ProgressTally {
  private readonly progress: TaskProgress[];
  private readonly running = new Set<number>();
  private done = 0;
  private readonly onProgress: ((progress: ListProgress) => void) | undefined;

  constructor(tasks: number, onProgress: ((progress: ListProgress) => void) | undefined) {
    this.progress = Array.from({ length: tasks }, () => ({ share: 0, events: 0 }));
    this.onProgress = onProgress;
  }

  moved(task: number, progress: TaskProgress): void {
    this.running.add(task);
    this.progress[task] = progress;
    this.report();
  }

  ended(task: number): void {
    this.running.delete(task);
    this.done++;
    this.progress[task] = { share: 1, events: this.progress[task]?.events ?? 0 };
    this.report();
  }

  private report(): void {
    if (this.onProgress === undefined) return;
    const tasks = this.progress.length;
    const share = this.progress.reduce((sum, task) => sum + task.share, 0) / tasks;
    const events = this.progress.reduce((sum, task) => sum + task.events, 0);
    this.onProgress({ done: this.done, running: this.running.size, tasks, share, events });
  }
}
