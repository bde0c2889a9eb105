import { Worker } from "node:worker_threads";
import { EXCHANGE } from "../../kernel/exchange.ts";
import { abortMail, shareMail, stopMail } from "../../kernel/shared-mail.ts";
import { cutToShortest } from "../../model/measure/part-series.ts";
import { frameOf, type ThreadPlace, type WorldOptions } from "../../model/world.ts";
import { type DistrictSnapshot, type WorldSnapshot, worldSnapshot } from "../../model/world-snapshot.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { awaitAll } from "../await-all.ts";
import { Interrupted } from "../interrupted.ts";
import type { Progress, RunOptions } from "../run-options.ts";

/** Input of a thread. */
export interface Order {
  scenario: Scenario;
  options: WorldOptions;
  beside: ThreadPlace;
  progressEveryMs: number | undefined;
}

/** Messages from the threads. */
export type ThreadMessage =
  /** The thread has built its simulation, so it can be stopped by mail. */
  | { kind: "begun" }
  | { kind: "progress"; thread: number; progress: Progress }
  | {
      kind: "ended";
      thread: number;
      nowMs: number;
      fired: number;
      incompleteBecause: string[];
      districts: { district: number; snapshot: DistrictSnapshot }[];
    };

type EndedMessage = Extract<ThreadMessage, { kind: "ended" }>;

/** Interval between calls of `shouldStop` [ms of real time]. */
const ASK_EVERY_MS = 50;

/**
 * Runs a simulation on several threads, with one or more regions on each. The result has the same bytes as on one thread. No region gets
 * further ahead of another than the delay of a message between them.
 */
export async function runOnThreads(
  scenario: Scenario,
  options: WorldOptions,
  threads: number,
  run: RunOptions,
  entry = new URL("./region-thread.js", import.meta.url),
): Promise<{ world: WorldSnapshot; incompleteBecause: string[] }> {
  const mail = shareMail(threads);
  let begun = 0;
  const workers: Worker[] = [];
  let isStopped = false;
  const asking = setInterval(() => {
    if (run.shouldStop?.() !== true) return;
    if (begun === threads) stopMail(mail);
    else {
      // Threads that still build their simulation cannot receive a message.
      isStopped = true;
      for (const worker of workers) void worker.terminate();
    }
  }, ASK_EVERY_MS);
  const events = new Array<number>(threads).fill(0);
  const onMessage = (message: ThreadMessage): void => {
    if (message.kind === "begun") begun++;
    if (message.kind !== "progress") return;
    events[message.thread] = message.progress.events;
    if (message.thread === 0)
      run.onProgress?.({ ...message.progress, events: events.reduce((sum, n) => sum + n, 0) });
  };
  try {
    const lives = Array.from({ length: threads }, (_, thread) => {
      const order: Order = {
        scenario,
        options,
        beside: { mail, thread },
        progressEveryMs: run.progressEveryMs,
      };
      const worker = new Worker(entry, { workerData: order });
      workers.push(worker);
      return lifeOf(worker, onMessage);
    });
    // If a thread fails, the others must not wait for it. They then fail in the exchange, which is not the cause.
    for (const life of lives) life.catch(() => abortMail(mail));
    const ended = await awaitAll(lives, (error) => !("part" in error && error.part === EXCHANGE));
    const districts = ended.flatMap((thread) => thread.districts).sort((a, b) => a.district - b.district);
    const world = worldSnapshot(
      frameOf(scenario, options),
      districts.map(({ snapshot }) => snapshot),
      {
        nowMs: Math.max(...ended.map(({ nowMs }) => nowMs)),
        eventsFired: ended.reduce((sum, { fired }) => sum + fired, 0),
      },
    );
    // Interrupted threads end some milliseconds apart.
    cutToShortest(world.series.map(({ values }) => values));
    return { world, incompleteBecause: [...new Set(ended.flatMap((end) => end.incompleteBecause))] };
  } catch (error) {
    throw isStopped ? new Interrupted() : error;
  } finally {
    clearInterval(asking);
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

function lifeOf(worker: Worker, onMessage: (message: ThreadMessage) => void): Promise<EndedMessage> {
  return new Promise((resolve, reject) => {
    worker.on("message", (message: ThreadMessage) => {
      if (message.kind === "ended") resolve(message);
      else onMessage(message);
    });
    worker.on("error", reject);
    worker.on("exit", (code) => reject(new Error(`a thread of the run ended early, with code ${code}`)));
  });
}
