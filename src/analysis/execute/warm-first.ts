import { awaitAll } from "../../run/await-all.ts";
import { type ExecuteOptions, type Executor, ProgressTally } from "./executor.ts";
import type { Task, TaskOutcome, TaskProgress } from "./task.ts";

/** A new thread needs about as much time as this many events take to optimize the simulator's code for itself. */
const OPTIMIZING_EVENTS = 4e6;

/** A task that waits for a thread. */
interface WaitingTask {
  perform(executor: Executor, onProgress: (progress: TaskProgress) => void): Promise<void>;
}

interface OtherThreads {
  /** How many tasks they execute at the same time. */
  readonly count: number;
  readonly open: () => Promise<Executor>;
  /** They help after this thread has simulated this many events. */
  readonly afterEvents?: number;
}

/**
 * Executes tasks in this thread, whose code is already optimized ("warm"). Other threads help only after this one has simulated so many events
 * that the help pays for optimizing the same code again.
 */
export function warmFirst(here: Executor, otherThreads: OtherThreads): Executor {
  const scheduler = new Scheduler(here, otherThreads);
  return {
    execute: (tasks, options = {}) => scheduler.execute(tasks, options),
    close: () => scheduler.close(),
  };
}

/** Hands out waiting tasks to this thread and to the others. */
class Scheduler {
  private readonly here: Executor;
  private readonly otherThreads: OtherThreads;
  private readonly waiting: WaitingTask[] = [];
  /** The tasks of each list that yields to other work (`yieldsTo`). Until that work ends, only the other threads take them. */
  private readonly yielding = new Set<WaitingTask[]>();
  private pool: Promise<Executor> | undefined;
  /** A thread that simulates in place of this one. */
  private substitute: Promise<Executor> | undefined;
  private hasWorkSideBySide = false;
  private isBusyHere = false;
  private tasksElsewhere = 0;
  private eventsHere = 0;

  constructor(here: Executor, otherThreads: OtherThreads) {
    this.here = here;
    this.otherThreads = otherThreads;
  }

  async execute(tasks: readonly Task[], options: ExecuteOptions): Promise<TaskOutcome[]> {
    const queue = options.yieldsTo ? [] : this.waiting;
    const outcomes = new TaskList(tasks, options).begin(queue);
    if (options.yieldsTo) {
      this.hasWorkSideBySide = true;
      this.yielding.add(queue);
      void Promise.allSettled([options.yieldsTo]).then(() => {
        this.yielding.delete(queue);
        this.waiting.push(...queue);
        this.startTasks();
      });
    }
    this.startTasks();
    return outcomes;
  }

  async close(): Promise<void> {
    await this.here.close();
    await (await this.pool)?.close();
    await (await this.substitute)?.close();
  }

  private get isHelpWorthwhile(): boolean {
    return this.eventsHere >= (this.otherThreads.afterEvents ?? OPTIMIZING_EVENTS);
  }

  private startTasks(): void {
    if (!this.isBusyHere && this.waiting.length > 0) void this.workHere();
    while (this.isHelpWorthwhile && this.tasksElsewhere < this.otherThreads.count) {
      const task = [this.waiting, ...this.yielding].find((queue) => queue.length > 0)?.shift();
      if (task === undefined) return;
      void this.workElsewhere(task);
    }
  }

  private async workHere(): Promise<void> {
    this.isBusyHere = true;
    for (let task = this.waiting.shift(); task !== undefined; task = this.waiting.shift()) {
      const eventsBefore = this.eventsHere;
      // While this thread simulates, storing or reading a run has to wait for a pause, for up to a second between two runs of a search. So
      // once work runs side by side, one more thread simulates in its place.
      if (this.hasWorkSideBySide && this.isHelpWorthwhile) this.substitute ??= this.otherThreads.open();
      const executor = this.substitute ? await this.substitute : this.here;
      await task.perform(executor, (progress) => {
        this.eventsHere = eventsBefore + progress.events;
        this.startTasks();
      });
    }
    this.isBusyHere = false;
  }

  private async workElsewhere(task: WaitingTask): Promise<void> {
    this.tasksElsewhere++;
    this.pool ??= this.otherThreads.open();
    await task.perform(await this.pool, () => {});
    this.tasksElsewhere--;
    this.startTasks();
  }
}

/** A list of tasks whose outcomes arrive from several threads. */
class TaskList {
  private readonly tasks: readonly Task[];
  private readonly options: ExecuteOptions;
  private readonly tally: ProgressTally;
  /** Aborted when a listener throws: no further task of the list begins. */
  private readonly failed = new AbortController();

  constructor(tasks: readonly Task[], options: ExecuteOptions) {
    this.tasks = tasks;
    this.options = options;
    this.tally = new ProgressTally(tasks.length, options.onProgress);
  }

  /** Adds the tasks to those that wait for a thread. Returns their outcomes when all are done. */
  async begin(waiting: WaitingTask[]): Promise<TaskOutcome[]> {
    const outcomes = await awaitAll(this.tasks.map((task, i) => this.enqueue(task, i, waiting)));
    return outcomes.flat();
  }

  /** Resolves to the task's outcome once a thread has performed it, or to no outcome with the option `forget`. */
  private enqueue(task: Task, i: number, waiting: WaitingTask[]): Promise<TaskOutcome[]> {
    const { promise, resolve, reject } = Promise.withResolvers<TaskOutcome>();
    waiting.push({
      perform: (executor, onProgress) => this.outcomeOf(task, i, executor, onProgress).then(resolve, reject),
    });
    return promise.then((outcome) => (this.options.forget === true ? [] : [outcome]));
  }

  private async outcomeOf(
    task: Task,
    i: number,
    executor: Executor,
    onProgress: (progress: TaskProgress) => void,
  ): Promise<TaskOutcome> {
    const { signal = this.failed.signal, onOutcome } = this.options;
    if (signal.aborted || this.failed.signal.aborted) return { kind: "skipped" };
    const [outcome = { kind: "skipped" as const }] = await executor.execute([task], {
      signal,
      onProgress: ({ share, events }) => {
        onProgress({ share, events });
        this.tally.moved(i, { share, events });
      },
    });
    this.tally.ended(i);
    try {
      if (outcome.kind !== "skipped") await onOutcome?.(outcome, i);
    } catch (error) {
      this.failed.abort();
      throw error;
    }
    return outcome;
  }
}
