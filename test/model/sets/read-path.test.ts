import { describe, expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { RateLimit } from "../../../src/model/base/rate-limit.ts";
import { Cache } from "../../../src/model/sets/cache.ts";
import { READ_SOURCE, ReadPath } from "../../../src/model/sets/read-path.ts";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { threeCopies } from "../replicas/three-copies.ts";

function path(expiry = Number.POSITIVE_INFINITY, backupExpiryMs = Number.POSITIVE_INFINITY) {
  const cacheOf = (name: string, expiry: number) =>
    new Cache({
      expiry,
      latencyMs: compileDistribution({ kind: "constant", value: 0.25 }),
      hit: 1,
      stream: openStream("path", name),
    });
  const cache = cacheOf("cache", expiry);
  const backupCache = cacheOf("backup", backupExpiryMs);
  const group = threeCopies(1, "path", { failover: failoverAfter(6, 4) });
  return {
    cache,
    backupCache,
    group,
    path: new ReadPath({ cache, backupCache, group, fallBackToPrimary: true }),
  };
}

describe("a read is answered", () => {
  test("by the cache", () => {
    const made = path();
    expect(made.path.read(100, -1, 0)).toBe(READ_SOURCE.cache);
    expect(made.path.doneAtMs).toBe(100.25);
    expect(made.group.reads).toBe(0);
  });

  test("by the backup cache if the cache is lost", () => {
    const made = path();
    made.cache.lose();
    expect(made.path.read(100, -1, 0)).toBe(READ_SOURCE.backupCache);
    expect(made.path.doneAtMs).toBe(100.5);
  });

  test("by a replica if both caches are lost", () => {
    const made = path();
    made.cache.lose();
    made.backupCache.lose();
    expect(made.path.read(100, -1, 0)).toBe(READ_SOURCE.replica);
    expect(made.path.doneAtMs).toBe(102.5);
    expect(made.path.stale).toBe(false);
  });

  test("with old data by one replica in three, until that has the latest write", () => {
    const { cache, backupCache } = path();
    const asyncLag = compileDistribution({ kind: "constant", value: 1000 });
    const group = threeCopies(1, "lag", { asyncLag });
    const reads = new ReadPath({ cache, backupCache, group, fallBackToPrimary: true });
    group.write(100, -1);
    const { version } = group;
    const staleOf60 = (nowMs: number) =>
      Array.from({ length: 60 }, () => reads.read(nowMs, version, Number.NaN) && reads.stale).filter(Boolean);
    expect(Math.abs(staleOf60(200).length - 20)).toBeLessThan(4 * Math.sqrt((60 * 2) / 9));
    expect(staleOf60(5000)).toEqual([]);
  });

  test("by no source if no replica is up", () => {
    const made = path();
    made.cache.lose();
    made.backupCache.lose();
    for (const replica of [0, 1, 2]) made.group.crashReplica(replica, 50);
    expect(made.path.read(100, -1, 0)).toBe(READ_SOURCE.none);
    expect(made.path.doneAtMs).toBe(Number.POSITIVE_INFINITY);
  });

  test("only by the caches if no copy can be reached", () => {
    const made = path();
    expect(made.path.readCaches(100, 0)).toBe(READ_SOURCE.cache);
    made.cache.lose();
    expect([made.path.readCaches(100, 0), made.path.doneAtMs]).toEqual([READ_SOURCE.backupCache, 100.5]);
    made.backupCache.lose();
    expect([made.path.readCaches(100, 0), made.path.doneAtMs]).toEqual([
      READ_SOURCE.none,
      Number.POSITIVE_INFINITY,
    ]);
    expect(made.group.reads).toBe(0);
  });
});

/** A popular value: readers arrive in a Poisson stream right after the cache was lost, and the database takes 10 ms. */
function stampede(singleFlight: boolean, readersPerMs: number, seed: string): number {
  const none = compileDistribution({ kind: "constant", value: 0 });
  const cache = new Cache({ latencyMs: none, hit: 1, stream: openStream(seed, "cache") });
  const group = threeCopies(5, seed);
  const reads = new ReadPath({ cache, group, singleFlight, fallBackToPrimary: true });
  const when = openStream(seed, "readers");
  cache.lose();
  cache.restore(100);
  let cachedAtMs = 0;
  for (let nowMs = 100; nowMs < 200; nowMs += when.exponential(1 / readersPerMs)) {
    reads.read(nowMs, -1, cachedAtMs);
    cachedAtMs = reads.cachedAtMs;
  }
  expect(reads.fetches).toBe(group.reads);
  return reads.fetches;
}

describe("a lost cache", () => {
  test("sends 1 + readers/s x read time to the database for each popular value, and only 1 with single flight", () => {
    const n = 2000;
    let sum = 0;
    for (let i = 0; i < n; i++) {
      sum += stampede(false, 2, `stampede ${i}`);
      expect(stampede(true, 2, `stampede ${i}`)).toBe(1);
    }
    // The first miss, then a Poisson number of mean 2/ms x 10 ms until the value is cached.
    expect(Math.abs(sum / n - (1 + 20))).toBeLessThan(4 * Math.sqrt(20 / n));
  });

  test("is not filled by a read that exceeds its callers' timeout, unless others share it", () => {
    for (const [patienceMs, singleFlight, isFilled] of [
      [2, false, true],
      [1.9, false, false],
      [1.9, true, true],
    ] as const) {
      const { cache, group } = path();
      cache.lose();
      cache.restore(50);
      const reads = new ReadPath({ cache, group, singleFlight, patienceMs, fallBackToPrimary: true });
      expect(reads.read(100, -1, 0)).toBe(READ_SOURCE.replica);
      expect(reads.doneAtMs).toBe(102.25);
      expect(reads.cachedAtMs).toBe(isFilled ? 102.25 : 0);
    }
  });

  test("is filled again from the database or the backup cache", () => {
    const made = path();
    made.cache.lose();
    made.cache.restore(50);
    expect(made.path.read(100, -1, 0)).toBe(READ_SOURCE.backupCache);
    expect(made.path.read(101, -1, made.path.cachedAtMs)).toBe(READ_SOURCE.cache);
    made.cache.lose();
    made.backupCache.lose();
    made.cache.restore(150);
    made.backupCache.restore(150);
    expect(made.path.read(200, -1, made.path.cachedAtMs)).toBe(READ_SOURCE.replica);
    expect(made.path.cachedAtMs).toBe(202.5);
    expect(made.path.read(202, -1, made.path.cachedAtMs)).toBe(READ_SOURCE.replica);
    expect(made.path.read(203, -1, made.path.cachedAtMs)).toBe(READ_SOURCE.cache);
  });

  test("is filled independently of the backup cache, which has its own expiry", () => {
    const { cache, backupCache, group } = path(10_000, 30_000);
    const reads = new ReadPath({ cache, backupCache, group, fallBackToPrimary: true });
    let cachedAtMs = 0;
    let backupAtMs = 0;
    const sources = Array.from({ length: 60 }, (_, s) => {
      const source = reads.read(1000 * s, -1, cachedAtMs, backupAtMs);
      ({ cachedAtMs, backupAtMs } = reads);
      return source;
    });
    const seconds = (wanted: number) => sources.flatMap((source, s) => (source === wanted ? [s] : []));
    expect(seconds(READ_SOURCE.backupCache)).toEqual([10, 20, 41, 51]);
    expect(seconds(READ_SOURCE.replica)).toEqual([30]);
    // The restored backup cache is empty. The next read that misses the first cache fills both.
    backupCache.lose();
    backupCache.restore(60_000);
    cache.lose();
    expect(reads.read(60_000, -1, cachedAtMs, backupAtMs)).toBe(READ_SOURCE.replica);
    expect(reads.read(61_000, -1, reads.cachedAtMs, reads.backupAtMs)).toBe(READ_SOURCE.backupCache);
  });

  test("stays empty until every reason for its loss is gone", () => {
    const made = path();
    made.cache.lose();
    made.cache.lose();
    made.cache.restore(10);
    expect(made.cache.lookUp(20, 15)).toBe(false);
    made.cache.restore(30);
    expect(made.cache.lookUp(40, 35)).toBe(true);
  });
});

test("Reads wait if the database limits reads a second.", () => {
  const made = path();
  made.cache.lose();
  const limit = new RateLimit({ ratePerS: 100, k: 1 });
  const reads = new ReadPath({ cache: made.cache, group: made.group, limit, fallBackToPrimary: true });
  const doneMs = [0, 0, 0].map(() => {
    reads.read(1000, -1, 0);
    return reads.doneAtMs;
  });
  expect(doneMs).toEqual([1002.25, 1012.25, 1022.25]);
  expect(reads.waitedMs).toBe(30);
  expect(reads.waitMaxMs).toBe(20);
});
