import { setMaxListeners } from "node:events";
import { MessageChannel } from "node:worker_threads";
import { Piscina } from "piscina";
import { awaitAll } from "../../run/await-all.ts";
import { type Executor, ProgressTally } from "./executor.ts";
import type { Task, TaskOutcome, TaskProgress } from "./task.ts";
import type { ThreadTask } from "./worker.ts";

interface WorkerPoolOptions {
  workers: number;
  /** The compiled entry of a worker thread. */
  worker?: URL | undefined;
}

/**
 * Executes tasks on worker threads of this machine. Waiting tasks start in any order, so `warm-first.ts` keeps its own queue. Piscina's
 * `stricterFIFO` does not help: in 5.3.2, it reverses tasks that have an abort signal.
 */
export function workerPool({
  workers,
  worker = new URL("./worker.js", import.meta.url),
}: WorkerPoolOptions): Executor {
  const pool: Piscina<ThreadTask, TaskOutcome> = new Piscina({
    filename: worker.href,
    minThreads: 0,
    maxThreads: workers,
    // A briefly idle thread is kept, because it has optimized code.
    idleTimeout: 10_000,
    concurrentTasksPerWorker: 1,
    atomics: "disabled",
  });
  // A thread may have sent its outcome just before it was ended. Nobody waits for that outcome, but Piscina reports it as an error.
  pool.on("error", (error: Error) => {
    if (!error.message.startsWith("Unexpected message from Worker")) throw error;
  });
  return {
    execute: async (tasks, options = {}) => {
      const tally = new ProgressTally(tasks.length, options.onProgress);
      const failedOutcome = new AbortController();
      const signal =
        options.signal === undefined
          ? failedOutcome.signal
          : AbortSignal.any([options.signal, failedOutcome.signal]);
      // Each waiting task adds a listener, so many listeners are not a memory leak.
      setMaxListeners(0, signal);
      const outcomes = await awaitAll(
        tasks.map(async (task, i) => {
          const outcome = await send(pool, task, i, tally, signal);
          try {
            if (outcome.kind !== "skipped") await options.onOutcome?.(outcome, i);
          } catch (error) {
            failedOutcome.abort();
            throw error;
          }
          return options.forget === true ? [] : [outcome];
        }),
      );
      return outcomes.flat();
    },
    close: () => pool.destroy(),
  };
}

async function send(
  pool: Piscina<ThreadTask, TaskOutcome>,
  task: Task,
  i: number,
  tally: ProgressTally,
  signal: AbortSignal,
): Promise<TaskOutcome> {
  if (signal.aborted) return { kind: "skipped" };
  const { port1, port2 } = new MessageChannel();
  const waiting = new AbortController();
  let isSimulating = false;
  port1.on("message", (progress: TaskProgress) => {
    isSimulating = true;
    tally.moved(i, progress);
  });
  // A simulating task gets a message and ends by itself. A waiting task is removed from the queue. A task that still builds its
  // simulation cannot receive a message, so its thread is ended.
  const stop = (): void => (isSimulating ? port1.postMessage("stop") : waiting.abort());
  signal.addEventListener("abort", stop, { once: true });
  try {
    // @ts-expect-error Piscina takes this list's type from the wrong overload of `postMessage`.
    return await pool.run({ task, port: port2 }, { transferList: [port2], signal: waiting.signal });
  } catch (error) {
    if (waiting.signal.aborted) return { kind: "skipped" };
    // The thread itself failed: it ran out of memory, or was terminated.
    return { kind: "failed", message: error instanceof Error ? error.message : String(error) };
  } finally {
    signal.removeEventListener("abort", stop);
    port1.close();
    tally.ended(i);
  }
}
