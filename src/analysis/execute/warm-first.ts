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
 * Executes tasks in this thread, whose code is already optimized. Other threads help only after this one has simulated so many events that
 * the help pays for optimizing the same code again.
 *
 * While this thread simulates, each step of storing or reading a run has to wait for a pause, which adds up to a second between two runs of a
 * search. So once work runs side by side, one more thread simulates in its place.
 */
export function warmFirst(
  here: Executor,
  { count, open, afterEvents = OPTIMIZING_EVENTS }: OtherThreads,
): Executor {
  const waiting: WaitingTask[] = [];
  /** The tasks of each list that yields to other work. Only the other threads take them. */
  const yielding = new Set<WaitingTask[]>();
  let pool: Promise<Executor> | undefined;
  let substitute: Promise<Executor> | undefined;
  let isSideBySide = false;
  let isBusy = false;
  let running = 0;
  let events = 0;

  const begin = (): void => {
    if (!isBusy && waiting.length > 0) {
      isBusy = true;
      void workHere();
    }
    while (events >= afterEvents && running < count) {
      const task = [waiting, ...yielding].find(({ length }) => length > 0)?.shift();
      if (task === undefined) break;
      running++;
      void workElsewhere(task);
    }
  };
  const workHere = async (): Promise<void> => {
    for (let task = waiting.shift(); task !== undefined; task = waiting.shift()) {
      const before = events;
      if (isSideBySide && events >= afterEvents) substitute ??= open();
      await task.perform(substitute ? await substitute : here, (progress) => {
        events = before + progress.events;
        begin();
      });
    }
    isBusy = false;
  };
  const workElsewhere = async (task: WaitingTask): Promise<void> => {
    pool ??= open();
    await task.perform(await pool, () => {});
    running--;
    begin();
  };

  return {
    execute: async (tasks, options = {}) => {
      const list = new TaskList(tasks, options);
      const queue = options.yieldsTo ? [] : waiting;
      const done = list.begin(queue);
      if (options.yieldsTo) {
        isSideBySide = true;
        yielding.add(queue);
        void Promise.allSettled([options.yieldsTo]).then(() => {
          yielding.delete(queue);
          waiting.push(...queue);
          begin();
        });
      }
      begin();
      return done;
    },
    close: async () => {
      await here.close();
      await (await pool)?.close();
      await (await substitute)?.close();
    },
  };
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
    const { forget } = this.options;
    const outcomes = await Promise.allSettled(
      this.tasks.map(
        (task, i) =>
          new Promise<TaskOutcome[]>((resolve, reject) => {
            waiting.push({
              perform: async (executor, onProgress) => {
                try {
                  const outcome = await this.outcomeOf(task, i, executor, onProgress);
                  resolve(forget === true ? [] : [outcome]);
                } catch (error) {
                  reject(error);
                }
              },
            });
          }),
      ),
    );
    return outcomes.flatMap((outcome) => {
      if (outcome.status === "rejected") throw outcome.reason;
      return outcome.value;
    });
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
