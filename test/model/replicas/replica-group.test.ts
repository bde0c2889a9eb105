import { describe, expect, test } from "vitest";
import { compileDistribution, lognormalFromMedianP99 } from "../../../src/kernel/compile-distribution.ts";
import type { ReplicaGroup, ReplicaGroupOptions } from "../../../src/model/replicas/replica-group.ts";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { threeCopies } from "./three-copies.ts";

const constant = (value: number) => compileDistribution({ kind: "constant", value });
const exponential = (mean: number) => compileDistribution({ kind: "exponential", mean });
const legs = (ms: number) => ({
  write: constant(ms),
  ack: constant(ms),
  read: constant(ms),
  reply: constant(ms),
});

const group = (options: Partial<ReplicaGroupOptions> = {}, seed = "test"): ReplicaGroup =>
  threeCopies(1, seed, { recovery: 1000, failover: failoverAfter(60, 40), ...options });

/** Share of stale reads of new keys, with a write every `gapMs` and a read `lagMs` after each acknowledgement. */
function staleShare(made: ReplicaGroup, gapMs: number, lagMs: number, n: number): number {
  for (let i = 0; i < n; i++) {
    const doneMs = made.write(10_000 + i * gapMs, -1);
    made.read(doneMs + lagMs, made.version);
  }
  return made.staleness.stale / made.reads;
}

describe("the log discipline", () => {
  test("never reorders: a copy arrives after all copies of earlier writes", () => {
    const made = group({ asyncLag: exponential(30), legsMs: { ...legs(0), write: exponential(2) } });
    const versions: number[] = [];
    for (let i = 0; i < 500; i++) {
      made.write(i, -1);
      versions.push(made.version);
    }
    for (let nowMs = 0; nowMs < 700; nowMs += 7) {
      const copies = versions.map((version) => made.copiesOf(version, nowMs));
      for (let i = 1; i < copies.length; i++) expect(copies[i]).toBeLessThanOrEqual(copies[i - 1] as number);
    }
  });

  test("acknowledges as fast at 7,000 writes a second as at 22", () => {
    const law = (median: number, p99: number) => compileDistribution(lognormalFromMedianP99(median, p99));
    const legsMs = { ...legs(0.3), write: law(1.5, 6), ack: law(0.5, 2) };
    for (const gapMs of [1 / 7, 45]) {
      const made = group({ legsMs, asyncLag: exponential(5) });
      const tookMs = Float64Array.from({ length: 40_000 }, (_, i) => made.write(i * gapMs, -1) - i * gapMs);
      const meanMs = tookMs.reduce((sum, ms) => sum + ms, 0) / tookMs.length;
      expect(Math.abs(meanMs - 2.23)).toBeLessThan(0.03);
      expect(Math.abs((tookMs.sort()[39_600] as number) - 4.51)).toBeLessThan(0.2);
    }
  });

  test("leaves a third of the reads stale right after a write with W = 2 and R = 1; without a leader hardly any", () => {
    const legsMs = { ...legs(0.5), write: exponential(1) };
    const log = staleShare(group({ legsMs, asyncLag: constant(200) }), 1000, 0, 30_000);
    expect(Math.abs(log - 1 / 3)).toBeLessThan(0.012);
    const independent = staleShare(group({ legsMs, discipline: "independent" }), 1000, 0, 30_000);
    expect(independent).toBeLessThan(0.2);
    expect(staleShare(group({ legsMs, asyncLag: constant(200) }), 1000, 210, 30_000)).toBe(0);
  });

  test("is never stale at the primary", () => {
    const made = group({
      readFrom: "primary",
      asyncLag: constant(200),
      legsMs: { ...legs(0), write: exponential(1) },
    });
    expect(staleShare(made, 10, 0, 20_000)).toBe(0);
  });

  test("lags equally at a tenth of the write rate", () => {
    const law = compileDistribution({
      kind: "mixture",
      parts: [
        { weight: 0.9, of: { kind: "exponential", mean: 5 } },
        { weight: 0.1, of: { kind: "exponential", mean: 200 } },
      ],
    });
    const often = staleShare(group({ asyncLag: law, legsMs: legs(0.1) }, "often"), 10, 5, 200_000);
    const seldom = staleShare(group({ asyncLag: law, legsMs: legs(0.1) }, "seldom"), 100, 5, 20_000);
    // The lag has 2,000 draws, so the share has a standard error of about 0.005.
    expect(Math.abs(often - seldom)).toBeLessThan(0.02);
    expect(often).toBeGreaterThan(0.1);
  });
});

describe("a read that misses writes", () => {
  test("counts the missed writes, and the age of the oldest", () => {
    const made = group({ asyncLag: constant(1000) });
    let version = -1;
    const acks: number[] = [];
    for (const nowMs of [1000, 1010, 1020]) {
      acks.push(made.write(nowMs, version));
      version = made.version;
    }
    const seen = new Set<string>();
    for (let i = 0; i < 50; i++) {
      made.read(1100, version);
      seen.add(`${made.staleness.versionsBehind} ${made.staleness.ageMs}`);
    }
    expect([...seen].sort()).toEqual(["0 0", `3 ${1100 - (acks[0] as number)}`]);
    expect(made.staleness.behind[3]).toBe(made.staleness.stale);
    expect(made.staleness.stale).toBeGreaterThan(5);
  });

  test("is not stale for a write without an acknowledgement", () => {
    const made = group({ legsMs: { ...legs(1), write: constant(5), ack: constant(50) } });
    made.write(1000, -1);
    expect(made.copiesOf(made.version, 1001.5)).toBe(0);
    made.read(1000.5, made.version);
    expect(made.staleness.versionsBehind).toBe(0);
  });
});

describe("a crash", () => {
  test("of the primary stops writes for the failover time, then another serves, and nothing acknowledged is missing", () => {
    const made = group({ readFrom: "primary", asyncLag: constant(50) });
    made.write(1000, -1);
    const { version, primary } = made;
    made.crashReplica(primary, 1100);
    expect(made.write(1150, -1)).toBe(Number.POSITIVE_INFINITY);
    expect(made.read(1150, version)).toBe(Number.POSITIVE_INFINITY);
    expect(made.write(1200, -1)).toBe(1202);
    expect(made.primary).not.toBe(primary);
    made.read(1201, version);
    expect(made.staleness.stale).toBe(0);
    expect([made.writes, made.writesUnavailable, made.reads, made.readsUnavailable]).toEqual([3, 1, 2, 1]);
  });

  test("of more than N - W copies makes writes unavailable, of more than N - R reads", () => {
    const made = group();
    made.crashReplica(1, 10);
    expect(made.write(20, -1)).toBe(22);
    made.crashReplica(2, 30);
    expect(made.write(40, -1)).toBe(Number.POSITIVE_INFINITY);
    expect(made.read(40, -1)).toBe(42);
    made.crashReplica(0, 50);
    expect(made.read(60, -1)).toBe(Number.POSITIVE_INFINITY);
  });

  test("of a copy is caught up c times as fast as writes were made", () => {
    const caughtUpAfter = (awayMs: number): number => {
      const made = group({ discipline: "independent", recovery: 1000, catchUpFactor: 5 });
      made.crashReplica(2, 1000);
      for (let nowMs = 1000; nowMs < 1000 + awayMs + 2000; nowMs += 10) {
        if (nowMs === 1000 + awayMs) made.restartReplica(2, nowMs);
        made.write(nowMs, -1);
      }
      let afterMs = 0;
      while (made.lagOfMs(2, 1000 + awayMs + afterMs) > 0) afterMs += 10;
      return afterMs;
    };
    // The copy missed 400 ms of writes, and applies them five times as fast.
    expect(caughtUpAfter(400)).toBe(80);
    expect(caughtUpAfter(2000)).toBe(400);
    // Catching up takes no longer than the recovery time.
    expect(caughtUpAfter(20_000)).toBeLessThanOrEqual(1000);
  });

  test("of a copy is caught up linearly within the recovery time", () => {
    const made = group({ discipline: "independent" });
    made.crashReplica(2, 1000);
    const missed: number[] = [];
    for (let nowMs = 1100; nowMs < 5000; nowMs += 100) {
      made.write(nowMs, -1);
      missed.push(made.version);
    }
    expect(made.lagOfMs(2, 5000)).toBe(5000 - 1102);
    made.restartReplica(2, 5000);
    const caughtUp = (nowMs: number) =>
      missed.filter((version) => made.copiesOf(version, nowMs) === 3).length / missed.length;
    expect(caughtUp(5000)).toBe(0);
    // Writes made from 1000 to 6000 are applied within 1000 ms; the last write was made at 4900.
    expect(caughtUp(5400)).toBeCloseTo(0.5, 1);
    expect(caughtUp(5800)).toBe(1);
    expect(made.lagOfMs(2, 6000)).toBe(0);
    expect(made.lagOfMs(1, 6000)).toBe(0);
  });

  test("during catch-up does not undo what the copy has caught up", () => {
    const made = group({ discipline: "independent" });
    made.crashReplica(2, 1000);
    made.write(1100, -1);
    const early = made.version;
    made.write(4900, -1);
    const lastVersion = made.version;
    made.restartReplica(2, 5000);
    made.crashReplica(2, 5500);
    expect([made.copiesOf(early, 9000), made.copiesOf(lastVersion, 9000)]).toEqual([3, 2]);
    made.restartReplica(2, 9000);
    expect(made.copiesOf(lastVersion, 10_000)).toBe(3);
  });

  test("of every replica at once ends with the election after their return", () => {
    const made = group();
    for (const replica of [0, 1, 2]) made.crashReplica(replica, 1000);
    for (const replica of [0, 1, 2]) made.restartReplica(replica, 2000);
    expect(made.write(2040, -1)).toBe(2042);
  });

  test("of a replica ends when it has caught up, if others could commit meanwhile", () => {
    const made = group();
    made.crashReplica(1, 500);
    made.crashReplica(2, 1000);
    made.restartReplica(1, 2000);
    expect(made.write(2999, -1)).toBe(Number.POSITIVE_INFINITY);
    expect(made.write(3000, -1)).toBe(3002);
  });
});

test("A slow replica delays no write; a slow primary does.", () => {
  const follower = group();
  follower.slowReplica(2, 10);
  expect(follower.write(1000, -1)).toBe(1002);
  const primary = group();
  primary.slowReplica(0, 10);
  expect(primary.write(1000, -1)).toBe(1020);
});

test("The log drops writes that every copy has, and keeps the others.", () => {
  const made = group({ versionsMax: 4096 });
  for (let i = 0; i < 100_000; i++) made.write(i, -1);
  expect(made.droppedEarly).toBe(0);
  made.crashReplica(2, 100_000);
  for (let i = 100_000; i < 110_000; i++) made.write(i, -1);
  expect(made.droppedEarly).toBeGreaterThan(3000);
});

test("Impossible quorums throw.", () => {
  expect(() => group({ write: 4 })).toThrow("N=3, W=4, R=1 is no replica group");
});
