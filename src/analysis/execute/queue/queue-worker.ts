import { setTimeout as rest } from "node:timers/promises";
import { Worker } from "bullmq";
import type { Redis } from "ioredis";
import type { Executor } from "../executor.ts";
import { workerPool } from "../worker-pool.ts";
import type { QueueAddress } from "./address.ts";
import { checkConnection, connect } from "./connect.ts";
import { keepQueue, LOCK_MS, LOST_EVERY_MS, neededInstead, PREFIX, WORKERS_LOST_MAX } from "./names.ts";
import { refusalOf } from "./refusal.ts";
import { packOutcome, type RemoteOutcome, type RemoteTask } from "./travel.ts";

export interface QueueWorkerOptions {
  address: QueueAddress;
  version: string;
  /** Number of parallel runs. */
  workers: number;
  /** The compiled entry of a worker thread. */
  worker?: URL;
  /** The worker ends after this time without a run [ms]; never if undefined. */
  idleMs?: number;
  /** When aborted, running tasks are finished and no more are taken. */
  signal: AbortSignal;
  /** Called each time the connection to the server is lost. The worker waits until it is back. */
  onAway?: () => void;
  /** Called with the reason if the server refuses to hand out runs. The worker keeps trying. */
  onRefusal?: (reason: string) => void;
}

/** Interval between two checks for work [ms]. */
const POLL_MS = 250;
/** Interval between two renewals of the queue [ms]. */
const KEEP_MS = 60_000;
/** Pause after a refusal, because the client would retry immediately [ms]. */
const REFUSED_MS = 1000;

/**
 * Executes runs from a queue until it is interrupted. They run on other threads, so that this thread can renew their locks during long
 * runs.
 *
 * @returns the number of executed runs
 * @throws Error if the server cannot be reached or refuses a required command, or if sweeps request another version of hongbao
 */
export async function queueWorker(options: QueueWorkerOptions): Promise<number> {
  const { address, version, workers } = options;
  await checkConnection(address);
  const redis = connect(address, options.onAway);
  const pool = workerPool({ workers, worker: options.worker });
  const work: Work = { done: 0, running: 0, isDrained: false, quietSince: performance.now() };
  const worker = workerOf(options, redis, pool, work);
  const refusals = handleRefusals(worker, options.onRefusal);
  try {
    const needed = await neededInstead(redis, version);
    if (needed !== undefined)
      throw new Error(`the runs at ${address.shown} need hongbao ${needed}, but this worker has ${version}`);
    const ran = worker.run().catch(() => {});
    await untilOver(
      options,
      redis,
      worker,
      () => refusals.forGood !== undefined || isIdle(work, redis, options),
    );
    // Runs cannot be returned to an unavailable server. Their locks expire, and other workers get them.
    const isAway = redis.status !== "ready";
    await worker.close(isAway);
    if (!isAway) await ran;
    if (refusals.forGood !== undefined)
      throw new Error(`${address.shown} returned an error: ${refusals.forGood}`);
    return work.done;
  } finally {
    await worker.close(true).catch(() => {});
    await pool.close();
    redis.disconnect();
  }
}

interface Work {
  done: number;
  running: number;
  /** Whether the queue was empty at the last check. */
  isDrained: boolean;
  /** Time of that check, or of the end of the last run [ms]. */
  quietSince: number;
}

/** Takes runs from the queue, once it is started, and hands them to the threads. */
function workerOf(
  { version, workers }: QueueWorkerOptions,
  redis: Redis,
  pool: Executor,
  work: Work,
): Worker<RemoteTask, RemoteOutcome> {
  const worker = new Worker<RemoteTask, RemoteOutcome>(
    version,
    async ({ data }) => {
      if (data.version !== version)
        throw new Error(`this run is for hongbao ${data.version}, not ${version}`);
      work.running++;
      work.isDrained = false;
      try {
        const [outcome] = await pool.execute([data.task]);
        return await packOutcome(outcome ?? { kind: "skipped" });
      } finally {
        work.running--;
        work.quietSince = performance.now();
        work.done++;
      }
    },
    {
      connection: redis,
      prefix: PREFIX,
      skipVersionCheck: true,
      concurrency: workers,
      lockDuration: LOCK_MS,
      stalledInterval: LOST_EVERY_MS,
      maxStalledCount: WORKERS_LOST_MAX - 1,
      autorun: false,
      // An expired job has lost its settings, so these apply to it.
      removeOnComplete: { count: 0 },
      removeOnFail: { count: 0 },
    },
  );
  worker.on("drained", () => {
    work.isDrained = true;
    work.quietSince = performance.now();
  });
  return worker;
}

/** Whether there was no run for `idleMs`: the queue was empty, or the server was unavailable. A slow answer does not count as empty. */
function isIdle(
  { running, isDrained, quietSince }: Work,
  { status }: Redis,
  { idleMs }: QueueWorkerOptions,
): boolean {
  const hasNothing = running === 0 && (isDrained || status !== "ready");
  return idleMs !== undefined && hasNothing && performance.now() - quietSince > idleMs;
}

/** Waits until the worker is interrupted or `isOver` returns true. Meanwhile it postpones the expiry of the queue. */
async function untilOver(
  { signal }: QueueWorkerOptions,
  redis: Redis,
  worker: Worker,
  isOver: () => boolean,
): Promise<void> {
  let keptAt = performance.now();
  while (!signal.aborted && !isOver()) {
    await rest(POLL_MS);
    if (redis.status === "ready" && performance.now() - keptAt > KEEP_MS) {
      keptAt = performance.now();
      void keepQueue(redis, worker.toKey).catch(() => {});
    }
  }
}

/**
 * Handles refusals of the server. If its memory is full, the worker pauses before it retries. If a command is forbidden, the worker has to
 * end.
 */
function handleRefusals(worker: Worker, onRefusal?: (reason: string) => void): { forGood?: string } {
  const refusals: { forGood?: string } = {};
  let reported = "";
  worker.on("active", () => {
    reported = "";
  });
  worker.on("error", (error) => {
    // Lost connections are restored by the client.
    if (error.name !== "ReplyError" || worker.isPaused()) return;
    const reason = refusalOf(error);
    if (reason.startsWith("NOPERM ")) refusals.forGood = reason;
    else if (reason !== reported) onRefusal?.(reason);
    reported = reason;
    void worker.pause(true);
    setTimeout(() => void worker.resume(), REFUSED_MS).unref();
  });
  return refusals;
}
