import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { Pool } from "../base/pool.ts";
import type { RateLimit } from "../base/rate-limit.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";
import type { Slowdowns } from "./slowdowns.ts";

interface DatabaseOptions {
  /** Commits a second. */
  commits: RateLimit;
  /** The workers that its reads and commits share; default unlimited. */
  workers?: Workers | undefined;
  /** The flush of its log before the write is sent to the copies; default none. */
  flush?: LogFlush | undefined;
  group: ReplicaGroup;
}

/**
 * A set's database for commits: a limit on commits a second, the flush of its log, then the acknowledgement of the copies.
 *
 * Its queues serve calls in their order, and callers compute in advance. So a commit that is known at `nowMs` and arrives at
 * `atMs` uses the queues of `nowMs` and ends correspondingly later. Otherwise all commits that arrive before it would wait for
 * it. The backlogs of the limit and of the workers drain at the same time, so a commit waits for the longer one.
 */
export class Database {
  readonly commits: RateLimit;
  readonly group: ReplicaGroup;

  private readonly workers: Workers | undefined;
  private readonly flush: LogFlush | undefined;

  constructor(options: DatabaseOptions) {
    this.commits = options.commits;
    this.workers = options.workers;
    this.flush = options.flush;
    this.group = options.group;
  }

  /** The version that the last commit wrote. */
  get version(): number {
    return this.group.version;
  }

  /**
   * Reads a row with its newest version. The read arrives at `atMs` and is known at `nowMs`. Returns when the answer arrives
   * [ms]; Infinity if never.
   */
  read(nowMs: number, version: number, atMs = nowMs): number {
    const { workers } = this;
    if (workers === undefined) return this.group.read(atMs, version);
    return this.group.read(workers.read(nowMs, atMs), version) + workers.tookMs;
  }

  /** Number of acknowledged versions of its row that the last read missed. */
  get versionsMissed(): number {
    return this.group.staleness.versionsBehind;
  }

  /**
   * Commits a change of a row whose last version was `previous` (-1: none). The commit arrives at `atMs` and is known at `nowMs`.
   * Returns when it is acknowledged [ms]; Infinity if it fails, and then nothing is written.
   *
   * @param item number of the scenario's item that has the row; -1: none
   */
  commit(nowMs: number, previous: number, atMs = nowMs, item = -1): number {
    const turnMs = this.commits.arrive(nowMs, atMs);
    const workedMs =
      this.workers === undefined
        ? turnMs
        : Math.max(turnMs, this.workers.commit(nowMs, atMs)) + this.workers.tookMs;
    const writtenMs = this.flush === undefined ? workedMs : this.flush.arrive(nowMs, workedMs);
    return this.group.write(writtenMs, previous, item);
  }
}

interface WorkersOptions {
  /** Number of workers of the real database, and real operations that a simulated one represents. */
  count: number;
  k: number;
  /** How long a read, and a commit, occupies a worker [ms]. */
  readMs: Distribution;
  commitMs: Distribution;
  stream: RandomStream;
  slowdowns?: Slowdowns | undefined;
}

/** The cores or threads of a database, shared by reads and commits in the order of arrival. */
export class Workers {
  readonly pool: Pool;
  /** Service time of the last operation [ms]. */
  tookMs = 0;

  private slowness = 1;
  private readonly slowdowns: Slowdowns | undefined;
  private readonly readMs: Distribution;
  private readonly commitMs: Distribution;
  private readonly stream: RandomStream;

  constructor({ count, k, readMs, commitMs, stream, slowdowns }: WorkersOptions) {
    this.pool = new Pool({ servers: count, k });
    this.readMs = readMs;
    this.commitMs = commitMs;
    this.stream = stream;
    this.slowdowns = slowdowns;
  }

  /** From `nowMs` on, each operation takes `factor` times as long as normal, including waiting ones. */
  slow(nowMs: number, factor: number): void {
    this.pool.stretch(factor / this.slowness, nowMs);
    this.slowness = factor;
  }

  /** Starts a read that arrives at `atMs`, or now. Returns when a worker begins with it [ms]. */
  read(nowMs: number, atMs = nowMs): number {
    return this.begin(nowMs, atMs, this.readMs.sample(this.stream));
  }

  /** Starts a commit that arrives at `atMs`, or now. Returns when a worker begins with it [ms]. */
  commit(nowMs: number, atMs = nowMs): number {
    return this.begin(nowMs, atMs, this.commitMs.sample(this.stream));
  }

  private begin(nowMs: number, atMs: number, normalMs: number): number {
    const serviceMs = normalMs * this.slowness;
    const backlogMs = this.pool.arrive(nowMs, serviceMs) - nowMs;
    const startMs = atMs + (this.slowdowns?.drainMs(nowMs, backlogMs) ?? backlogMs);
    this.tookMs = this.slowdowns?.durationMs(startMs, normalMs) ?? serviceMs;
    return startMs;
  }
}

interface LogFlushOptions {
  /** Time of one flush [ms]. */
  flushMs: number;
  /** One simulated commit stands for k. */
  k: number;
  slowdowns?: Slowdowns | undefined;
}

/** At k > 1, number of commits over which their rate is averaged. */
const MEAN_OVER = 64;

/**
 * The flush of a database's log to its disk. There is one at a time, and commits that come during one share the next
 * (group commit). So it does not limit the rate: a commit takes one flush on an idle disk and 1.5 on average on a
 * busy one.
 *
 * If x Poisson commits arrive during a flush on average, a commit finds a flush in progress with probability x / (x + exp(-x)). Its mean
 * time is flush (1 + x / (x + exp(-x)) / 2). At k = 1 the simulation has this mean by itself. At k > 1 too few commits coincide. So each
 * gets the remaining flush time of a constantly busy disk, weighted with this probability, which gives the same mean.
 */
export class LogFlush {
  /** Commits, and their total time [ms]. */
  commits = 0;
  tookMs = 0;

  private readonly flushMs: number;
  private readonly slowdowns: Slowdowns | undefined;
  private readonly k: number;
  /** When the flush under way began and ends, by `Slowdowns.clockMs` [ms]. */
  private endsMs = Number.NEGATIVE_INFINITY;
  private startsMs = Number.NEGATIVE_INFINITY;
  private lastMs = 0;
  private gapMs = 0;

  constructor({ flushMs, k, slowdowns }: LogFlushOptions) {
    if (!(flushMs > 0) || !(k >= 1)) throw new RangeError(`a flush of ${flushMs} ms at scale 1/${k}`);
    this.slowdowns = slowdowns;
    this.flushMs = flushMs;
    this.k = k;
  }

  /** A commit arrives at atMs, or now. Returns when it is on the disk [ms]. */
  arrive(nowMs: number, atMs = nowMs): number {
    const { slowdowns } = this;
    const clockMs = slowdowns === undefined ? nowMs : +slowdowns.clockMs(nowMs);
    const normalMs = this.k === 1 ? this.joinNext(clockMs) - clockMs : this.meanMs(clockMs);
    const tookMs = slowdowns === undefined ? normalMs : +slowdowns.durationMs(atMs, normalMs);
    this.commits++;
    this.tookMs += tookMs;
    return atMs + tookMs;
  }

  private joinNext(nowMs: number): number {
    if (nowMs >= this.endsMs) this.startsMs = nowMs;
    else if (nowMs >= this.startsMs) this.startsMs = this.endsMs;
    this.endsMs = this.startsMs + this.flushMs;
    return this.endsMs;
  }

  private meanMs(nowMs: number): number {
    if (this.commits > 0) {
      const gapMs = Math.max(0, nowMs - this.lastMs);
      this.gapMs += (gapMs - this.gapMs) / Math.min(this.commits, MEAN_OVER);
    }
    this.lastMs = nowMs;
    const toAFlush = this.gapMs > 0 ? (this.k * this.flushMs) / this.gapMs : 0;
    const busy = toAFlush / (toAFlush + Math.exp(-toAFlush));
    return this.flushMs + busy * (this.flushMs - (nowMs % this.flushMs));
  }
}
