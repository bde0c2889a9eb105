import { NEVER } from "../base/never.ts";
import type { RateLimit } from "../base/rate-limit.ts";
import type { ReplicaGroup } from "../replicas/replica-group.ts";
import type { Cache } from "./cache.ts";
import type { Workers } from "./database.ts";

/** Source of an answer. `shared`: an identical read in progress. `none`: no source answered. */
export const READ_SOURCE = { cache: 0, backupCache: 1, replica: 2, primary: 3, shared: 4, none: 5 } as const;
export type ReadSource = (typeof READ_SOURCE)[keyof typeof READ_SOURCE];

interface ReadPathOptions {
  cache: Cache;
  /** Second cache, used after a miss in the first; default none. */
  backupCache?: Cache | undefined;
  group: ReplicaGroup;
  /** Limit on the database's reads a second; default none. */
  limit?: RateLimit | undefined;
  /** The workers that reads and commits share in the database; default unlimited. */
  workers?: Workers | undefined;
  /** Whether a read waits for an identical read in progress instead of repeating it (single flight); default no. */
  singleFlight?: boolean;
  /** Timeout of a read. A later answer fills no cache, unless other reads share it; default: none [ms]. */
  patienceMs?: number;
  /** Whether the primary is read if the replicas cannot answer. */
  fallBackToPrimary: boolean;
  /**
   * Time without an answer after which a second copy is read, too (a hedge) [ms]; default never. Let F(t) be the probability that a copy
   * takes longer than t. Then a read takes longer than t with probability F(t) up to the hedge time h, and F(t) F(t - h) after it. The
   * number of reads grows by the share F(h).
   */
  hedgeMs?: number | undefined;
}

/**
 * The order of a read: primary cache, backup cache, replica, primary; after that the answer is degraded.
 *
 * A value from the database is cached when it arrives. Until then all other reads of the value miss, too, and load the database:
 * a stampede. A value requested L times a second is read 1 + L D times, where D, the time of a read, grows with the queue. With
 * single flight the other requests wait for the first read, so each value is read once and D stays small.
 *
 * If D exceeds the callers' timeout, the caches stay empty and the database stays overloaded, even after the cause has gone
 * (Huang et al., Metastable Failures in the Wild, OSDI 2022).
 */
export class ReadPath {
  /** When the answer arrived [ms]; Infinity without an answer. */
  doneAtMs = 0;
  /** Whether the answer lacks an acknowledged write. Caches are written through, so their answers never do. */
  stale = false;
  /** Version returned by the last read, if it had an answer and did not share another read. */
  seen = -1;
  /** When the last value was, or will be, put into the cache and into the backup cache [ms], for its next read. */
  cachedAtMs = Number.NaN;
  backupAtMs = Number.NaN;
  /** Reads of the database, their waits for the limit and for workers [ms], and reads that shared one of them. */
  fetches = 0;
  waitedMs = 0;
  waitMaxMs = 0;
  shared = 0;
  /** Reads for which a second copy was used, and those that it answered first. */
  hedged = 0;
  hedgesWon = 0;

  /** When the last cache had missed [ms]. */
  private askedAtMs = 0;
  /** What the limit was last set for: the factor of faults, and the replicas that get reads. */
  private slowness = 1;
  private readers: number;
  private readonly cache: Cache;
  private readonly backupCache: Cache | undefined;
  private readonly group: ReplicaGroup;
  readonly limit: RateLimit | undefined;
  private readonly workers: Workers | undefined;
  private readonly singleFlight: boolean;
  private readonly fallBackToPrimary: boolean;
  private readonly hedgeMs: number;
  private readonly patienceMs: number;

  constructor(options: ReadPathOptions) {
    this.cache = options.cache;
    this.backupCache = options.backupCache;
    this.group = options.group;
    this.readers = options.group.replicas;
    this.limit = options.limit;
    this.workers = options.workers;
    this.singleFlight = options.singleFlight ?? false;
    this.fallBackToPrimary = options.fallBackToPrimary;
    this.hedgeMs = options.hedgeMs ?? Number.POSITIVE_INFINITY;
    this.patienceMs = this.singleFlight
      ? Number.POSITIVE_INFINITY
      : (options.patienceMs ?? Number.POSITIVE_INFINITY);
  }

  /**
   * Reads a value whose newest write is `version`. The read arrives at `atMs`, which is later than `nowMs` if the caller computes
   * in advance. The value was, or will be, put into the cache at `cachedAtMs` and into the backup cache at `backupAtMs` (NaN:
   * never).
   */
  read(
    nowMs: number,
    version: number,
    cachedAtMs: number,
    backupAtMs = cachedAtMs,
    atMs = nowMs,
  ): ReadSource {
    this.seen = version;
    const cached = this.readCaches(atMs, cachedAtMs, backupAtMs);
    if (cached !== READ_SOURCE.none) return cached;
    const { askedAtMs } = this;
    if (this.singleFlight && cachedAtMs > askedAtMs) {
      this.shared++;
      this.doneAtMs = cachedAtMs;
      return READ_SOURCE.shared;
    }
    const source = this.readDatabase(nowMs, askedAtMs, version);
    if (source === READ_SOURCE.none) return source;
    if (this.doneAtMs > askedAtMs + this.patienceMs) return source;
    const { cache, backupCache } = this;
    this.cachedAtMs = this.putInto(cache, askedAtMs, cachedAtMs);
    if (backupCache !== undefined) this.backupAtMs = this.putInto(backupCache, askedAtMs, backupAtMs);
    return source;
  }

  /** From `nowMs` on, the limit on reads a second is divided by `factor`. A replica that gets no reads takes its share of the limit along. */
  slow(nowMs: number, factor: number): void {
    this.slowness = factor;
    this.readers = this.group.countReaders(nowMs);
    this.limit?.slow(nowMs, factor * (this.group.replicas / this.readers));
  }

  /** Reads only from the caches, for example while the database is down. See `read`. */
  readCaches(nowMs: number, cachedAtMs: number, backupAtMs = cachedAtMs): ReadSource {
    const { cache, backupCache } = this;
    this.stale = false;
    this.cachedAtMs = cachedAtMs;
    this.backupAtMs = backupAtMs;
    if (cache.lookUp(nowMs, cachedAtMs)) {
      this.doneAtMs = cache.doneAtMs;
      return READ_SOURCE.cache;
    }
    this.askedAtMs = cache.doneAtMs;
    if (backupCache !== undefined) {
      const hit = backupCache.lookUp(cache.doneAtMs, backupAtMs);
      this.askedAtMs = backupCache.doneAtMs;
      if (hit) {
        // Copied immediately. Otherwise other reads of the value would miss meanwhile.
        if (!cache.keeps(nowMs, cachedAtMs)) this.cachedAtMs = nowMs;
        this.doneAtMs = backupCache.doneAtMs;
        return READ_SOURCE.backupCache;
      }
    }
    this.doneAtMs = Number.POSITIVE_INFINITY;
    return READ_SOURCE.none;
  }

  /** When a cache has, or will have, the value: from this read, unless an earlier one put it there. */
  private putInto(cache: Cache, atMs: number, cachedAtMs: number): number {
    if (cachedAtMs > atMs) return Math.min(cachedAtMs, this.doneAtMs);
    return cache.keeps(atMs, cachedAtMs) ? cachedAtMs : this.doneAtMs;
  }

  private readDatabase(nowMs: number, atMs: number, version: number): ReadSource {
    this.fetches++;
    const startMs = this.turnMs(nowMs, atMs);
    const { group } = this;
    this.doneAtMs = group.query(startMs, version);
    const fallsBack = this.doneAtMs === NEVER;
    if (fallsBack) {
      if (this.fallBackToPrimary) this.doneAtMs = group.queryPrimary(startMs, version);
    } else if (this.doneAtMs > atMs + this.hedgeMs) this.hedge(nowMs, atMs + this.hedgeMs, version);
    group.countRead(startMs, version, this.doneAtMs);
    this.stale = group.staleness.versionsBehind > 0;
    this.seen = group.staleness.seen;
    if (this.doneAtMs === NEVER) return READ_SOURCE.none;
    return fallsBack ? READ_SOURCE.primary : READ_SOURCE.replica;
  }

  /** Reads a second copy at `atMs`. The first answer counts. */
  private hedge(nowMs: number, atMs: number, version: number): void {
    this.hedged++;
    const doneMs = this.group.queryOther(this.turnMs(nowMs, atMs), version, this.doneAtMs);
    if (doneMs >= this.doneAtMs) return;
    this.hedgesWon++;
    this.doneAtMs = doneMs;
  }

  /**
   * When a read that reaches the database at `atMs` is sent to the copies [ms], after its wait for the limit and for a worker.
   * Like commits, it uses the queues of `nowMs` (`Database`).
   */
  private turnMs(nowMs: number, atMs: number): number {
    const { limit, workers } = this;
    if (limit === undefined && workers === undefined) return atMs;
    if (limit !== undefined && this.group.countReaders(nowMs) !== this.readers)
      this.slow(nowMs, this.slowness);
    const turnMs = limit === undefined ? atMs : limit.arrive(nowMs, atMs);
    const startMs = workers === undefined ? turnMs : Math.max(turnMs, workers.read(nowMs, atMs));
    const waitMs = startMs - atMs;
    this.waitedMs += waitMs;
    this.waitMaxMs = Math.max(this.waitMaxMs, waitMs);
    return startMs + (workers?.tookMs ?? 0);
  }
}
