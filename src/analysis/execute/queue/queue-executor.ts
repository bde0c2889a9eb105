import { setTimeout as rest } from "node:timers/promises";
import { Queue } from "bullmq";
import { scenarioHash } from "../../../scenario/write/canonical.ts";
import { type ExecuteOptions, type Executor, ProgressTally } from "../executor.ts";
import { jobKey } from "../job-key.ts";
import type { Task, TaskOutcome } from "../task.ts";
import type { QueueAddress } from "./address.ts";
import { checkConnection, connect } from "./connect.ts";
import { PREFIX } from "./names.ts";
import { QueuedRuns } from "./queued-runs.ts";
import { saysFull } from "./refusal.ts";
import type { RemoteTask } from "./travel.ts";

export interface QueueExecutorOptions {
  address: QueueAddress;
  version: string;
  /** Called with the number of workers whenever it changes. */
  onWorkers?: (workers: number) => void;
  /** Called each time the connection to the server is lost. Runs wait until it is back. */
  onAway?: () => void;
  /** Called with the server's eviction policy, if it deletes keys when its memory is full. */
  onEviction?: (policy: string) => void;
}

/** Maximum number of runs in the queue: enough for many workers, and few enough for the server's memory. */
const AHEAD = 256;
/** Number of outcomes that are fetched at a time. An outcome of the gala takes 1 MB of this process's memory. */
const AT_ONCE = 16;
/** Interval between two checks for outcomes [ms]. */
const POLL_MS = 200;
/** Interval between two renewals of the queue [ms]. */
const TEND_MS = 5000;
/** Timeout for withdrawing runs after an interruption, in case the server does not respond [ms]. */
const TAKE_BACK_MS = 1000;

/**
 * An executor whose runs are executed by the workers of a queue. A run is named by its hash there, so a run that is requested twice is
 * executed once. Runs that the queue loses, for example when a server restarts without its data, are requested again.
 *
 * @throws Error if the server cannot be reached
 */
export async function queueExecutor({
  address,
  version,
  onWorkers,
  onAway,
  onEviction,
}: QueueExecutorOptions): Promise<Executor> {
  const policy = await checkConnection(address);
  if (policy !== undefined) onEviction?.(policy);
  const redis = connect(address, onAway);
  const queue = new Queue<RemoteTask>(version, {
    connection: redis,
    prefix: PREFIX,
    skipVersionCheck: true,
    // `keepQueue` sets the metadata regularly.
    skipMetasUpdate: true,
  });
  queue.on("error", () => {});
  return {
    execute: (tasks, options = {}) =>
      new Round(new QueuedRuns(queue, redis, version), version, tasks, options, onWorkers).run(),
    close: async () => {
      await queue.close();
      redis.disconnect();
    },
  };
}

/** A run, and all positions in the list of tasks that need it. */
interface RequestedRun {
  task: Task;
  places: number[];
  /** Whether it was unfinished when it was first requested here. */
  isAwaited: boolean;
}

/** Executes a list of tasks through the queue. */
class Round {
  private readonly runs: QueuedRuns;
  private readonly options: ExecuteOptions;
  private readonly signal: AbortSignal;
  private readonly onWorkers: ((workers: number) => void) | undefined;
  private readonly outcomes: TaskOutcome[];
  private readonly tally: ProgressTally;
  /** Runs to be requested, and requested runs, by the names of their jobs. */
  private readonly wanted: Map<string, RequestedRun>;
  private readonly asked = new Map<string, RequestedRun>();
  private workers = -1;

  constructor(
    runs: QueuedRuns,
    version: string,
    tasks: readonly Task[],
    options: ExecuteOptions,
    onWorkers: ((workers: number) => void) | undefined,
  ) {
    this.runs = runs;
    this.options = options;
    this.signal = options.signal ?? new AbortController().signal;
    this.onWorkers = onWorkers;
    this.outcomes = tasks.map(() => ({ kind: "skipped" }));
    this.tally = new ProgressTally(tasks.length, options.onProgress);
    this.wanted = new Map();
    for (const [place, task] of tasks.entries()) {
      const name = nameOf(task, version);
      this.wanted.getOrInsert(name, { task, places: [], isAwaited: false }).places.push(place);
    }
  }

  async run(): Promise<TaskOutcome[]> {
    let tendedAt = -Infinity;
    try {
      while (this.wanted.size + this.asked.size > 0) {
        await this.ask();
        const anyCame = await this.collect();
        if (performance.now() - tendedAt > TEND_MS) {
          this.countWorkers(await this.answered(() => this.runs.renewRequests([...this.asked.keys()])));
          tendedAt = performance.now();
        }
        if (!anyCame) await this.answered(() => rest(POLL_MS));
      }
    } catch (error) {
      if (error !== this.signal.reason) throw error;
    } finally {
      await unlessAborted(() => this.takeBack(), AbortSignal.timeout(TAKE_BACK_MS)).catch(() => {});
    }
    return this.options.forget === true ? [] : this.outcomes;
  }

  /** Waits for the server, but no longer than until the command is interrupted. */
  private answered<T>(begin: () => Promise<T>): Promise<T> {
    return unlessAborted(begin, this.signal);
  }

  /** Requests runs up to the limit `AHEAD`. */
  private async ask(): Promise<void> {
    const next = [...this.wanted].slice(0, AHEAD - this.asked.size);
    for (const [name, wanted] of next) {
      this.wanted.delete(name);
      this.asked.set(name, wanted);
    }
    await this.answered(() => this.runs.request(next.map(([name]) => name)));
  }

  /** Withdraws runs that no worker has begun. Running or finished runs stay, so that a later request finds them. */
  private async takeBack(): Promise<void> {
    const { awaited } = await this.runs.statesOf(await this.runs.withdraw([...this.asked.keys()]));
    await this.runs.remove(awaited);
  }

  /** Fetches finished runs and puts missing ones into the queue again. Returns whether any were fetched. */
  private async collect(): Promise<boolean> {
    const names = [...this.asked.keys()];
    const { ended, missing, awaited } = await this.answered(() => this.runs.statesOf(names));
    for (const name of [...missing, ...awaited]) (this.asked.get(name) as RequestedRun).isAwaited = true;
    const taskOf = (name: string) => (this.asked.get(name) as RequestedRun).task;
    const taken = ended.slice(0, AT_ONCE);
    await this.take(taken);
    try {
      await this.answered(() => Promise.all(missing.map((name) => this.runs.add(name, taskOf(name)))));
    } catch (error) {
      // Fetching has freed memory on the server, so the next attempt may succeed.
      if (taken.length === 0 || !saysFull(error)) throw error;
    }
    return taken.length > 0;
  }

  private async take(names: readonly string[]): Promise<void> {
    const outcomes = await this.answered(() => this.runs.outcomes(names));
    const taken: string[] = [];
    const stale: string[] = [];
    for (const [i, name] of names.entries()) {
      const outcome = outcomes[i];
      const asked = this.asked.get(name) as RequestedRun;
      if (outcome === undefined) continue;
      // A run that failed before it was requested here, for example because its worker was killed, is repeated.
      if (outcome.kind === "failed" && !asked.isAwaited) stale.push(name);
      else {
        await this.hand(outcome, asked.places);
        this.asked.delete(name);
        taken.push(name);
      }
    }
    const unwanted = await this.answered(() => this.runs.withdraw(taken));
    await this.answered(() => this.runs.remove([...unwanted, ...stale]));
  }

  private async hand(outcome: TaskOutcome, places: readonly number[]): Promise<void> {
    for (const place of places) {
      if (this.options.forget !== true) this.outcomes[place] = outcome;
      await this.options.onOutcome?.(outcome, place);
      const events = outcome.kind === "done" ? outcome.replication.events : 0;
      this.tally.moved(place, { share: 1, events });
      this.tally.ended(place);
    }
  }

  private countWorkers(workers: number): void {
    if (workers !== this.workers) this.onWorkers?.(workers);
    this.workers = workers;
  }
}

/** Runs of one key have the same figures, but a result.json contains the whole scenario. */
function nameOf(task: Task, version: string): string {
  const key = jobKey(task, version);
  if (task.withResult === "ifMissed") return `${key}-if-missed-${scenarioHash(task.scenario)}`;
  return task.withResult === true ? `${key}-with-result-${scenarioHash(task.scenario)}` : key;
}

/**
 * Waits for a promise, or until the signal is aborted, because requests to an unavailable server wait until it is back.
 *
 * @throws the signal's reason if it was aborted first
 */
async function unlessAborted<T>(begin: () => Promise<T>, signal: AbortSignal): Promise<T> {
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const stop = (): void => reject(signal.reason);
    signal.addEventListener("abort", stop, { once: true });
    void begin()
      .then(resolve, reject)
      .finally(() => signal.removeEventListener("abort", stop));
  });
}
