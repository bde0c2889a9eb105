import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import type { ReplicaGroup, ReplicaGroupOptions } from "../../../src/model/replicas/replica-group.ts";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { ms, threeCopies } from "./three-copies.ts";

/** Three replicas with legs of 1 ms, each of which needs 100 ms to apply a write. */
const group = (options: Partial<ReplicaGroupOptions> = {}): ReplicaGroup =>
  threeCopies(1, "appliers", {
    asyncLag: ms(0),
    recovery: 1,
    failover: failoverAfter(60, 40),
    applyLimit: { ratePerS: 10, k: 1 },
    ...options,
  });

/** Writes 100 keys in the first second, which are 10 s of work for a replica. Returns how long each commit took [ms]. */
const burst = (made: ReplicaGroup): number[] =>
  Array.from({ length: 100 }, (_, i) => made.write(10 * i, -1) - 10 * i);

const lags = (made: ReplicaGroup, nowMs: number): number[] => [0, 1, 2].map((i) => made.lagOfMs(i, nowMs));

test("a backlog delays no commit, and all replicas but the primary lag until they have applied it", () => {
  const made = group();
  expect(burst(made)).toEqual(burst(group({ applyLimit: undefined })));
  // After 5 s, the write of 500 ms is the oldest that is not applied. It was acknowledged at 502 ms.
  expect(lags(made, 5050)).toEqual([0, 4548, 4548]);
  expect(lags(made, 10_002)).toEqual([0, 0, 0]);
});

test("reads at two of three replicas miss a write that is acknowledged but not applied", () => {
  const made = group();
  burst(made);
  const staleShare = (nowMs: number) => {
    const before = made.staleness.stale;
    for (let i = 0; i < 3000; i++) made.read(nowMs, made.version);
    return (made.staleness.stale - before) / 3000;
  };
  expect(staleShare(9000)).toBeCloseTo(2 / 3, 1);
  expect(staleShare(10_002)).toBe(0);
});

test("a promoted replica loses none of its backlog, and serves when it has applied it", () => {
  const made = group();
  burst(made);
  made.crashReplica(0, 2000);
  expect(made.write(9000, -1)).toBe(Number.POSITIVE_INFINITY);
  expect(made.lostAcknowledged).toBe(0);
  expect(made.failovers.map(({ servesMs }) => servesMs)).toEqual([10_001]);
  expect(made.write(10_010, -1)).toBe(10_012);
  expect(made.lagOfMs(made.primary, 10_020)).toBe(0);
});

test("a replica applies nothing while it is down, and the writes that it missed at its rate", () => {
  const made = group();
  made.crashReplica(2, 0);
  burst(made);
  made.crashReplica(1, 2050);
  for (const replica of [1, 2]) made.restartReplica(replica, 20_000);
  // Replica 1 had begun with 21 writes.
  expect(lags(made, 27_850).map((lagMs) => lagMs > 0)).toEqual([false, true, true]);
  expect(lags(made, 27_950).map((lagMs) => lagMs > 0)).toEqual([false, false, true]);
  expect(lags(made, 30_010)).toEqual([0, 0, 0]);
});

test("a slow replica applies its backlog more slowly, for as long as the fault lasts", () => {
  const made = group();
  burst(made);
  made.slowReplica(1, 2, 0, 2000);
  made.slowReplica(1, 1, 0, 6000);
  expect(made.lagOfMs(1, 11_950)).toBeGreaterThan(0);
  expect(made.lagOfMs(1, 12_050)).toBe(0);
});

test("at a coarse scale, random writes cause no lag below the rate, and the real lag above it", () => {
  const meanLagMs = (load: number) => {
    const made = group({ applyLimit: { ratePerS: 10_000, k: 100 } });
    const stream = openStream("appliers", "writes");
    let sumMs = 0;
    let nowMs = 0;
    for (let i = 0; i < 10_000; i++) {
      nowMs -= (10 / load) * Math.log(1 - stream.uniform());
      sumMs += made.lagOfMs(1, nowMs);
      made.write(nowMs, -1);
    }
    return sumMs / 10_000;
  };
  expect(meanLagMs(0.6)).toBeLessThan(0.5);
  // At twice the rate the lag is half of the time so far, and the run lasts 50 s.
  expect(meanLagMs(2) / 12_500).toBeCloseTo(1, 1);
});
