import { describe, expect, test } from "vitest";
import { NEVER } from "../../../src/model/base/never.ts";
import type { ReplicaGroupOptions } from "../../../src/model/replicas/replica-group.ts";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { threeCopies } from "./three-copies.ts";

const group = (options: Partial<ReplicaGroupOptions> = {}) =>
  threeCopies(1, "sides", { failover: failoverAfter(20, 10), ...options });

describe("a group split into two sides", () => {
  test("accepts writes on the larger side, and rejects those of callers on the other side", () => {
    const made = group();
    made.cutOffReplicas([2], 0.25, 10);
    const n = 40_000;
    for (let i = 0; i < n; i++) made.write(20 + i, -1);
    const error = Math.sqrt((0.25 * 0.75) / n);
    expect(Math.abs(made.writesUnavailable / n - 0.25)).toBeLessThan(4 * error);
    expect(made.failovers).toEqual([]);
  });

  test("elects a leader on the larger side if the old leader is cut off and unavailable", () => {
    const cut = group();
    cut.cutOffReplicas([0], 1, 10);
    expect(cut.write(20, -1)).toBe(NEVER);
    expect(cut.write(2000, -1)).toBe(NEVER);
    const most = group();
    most.cutOffReplicas([0], 0, 10);
    expect(most.write(39, -1)).toBe(NEVER);
    expect(most.write(40, -1)).toBe(42);
    expect(most.failovers).toEqual([{ from: 0, to: 1, goneMs: 10, detectedMs: 30, servesMs: 40 }]);
  });

  test("continues on the named side if that is the larger one", () => {
    const made = group();
    made.cutOffReplicas([0, 1], 1, 10);
    expect(made.write(11, -1)).toBe(13);
    expect(made.failovers).toEqual([]);
  });

  test("has no leader if the sides are equal", () => {
    for (const callers of [0, 1]) {
      const made = group({ replicas: 4, write: 1 });
      made.cutOffReplicas([2, 3], callers, 10);
      expect(made.write(1000, -1)).toBe(NEVER);
    }
  });

  test("returns old data from a cut-off copy with R = 1, until it heals", () => {
    const made = group();
    let version = -1;
    for (let nowMs = 0; nowMs <= 100; nowMs += 10) {
      made.write(nowMs, version);
      version = made.version;
    }
    made.cutOffReplicas([2], 1, 205);
    expect(made.read(210, version)).toBe(212);
    expect(made.staleness.versionsBehind).toBe(0);
    made.reconnectReplicas(220);
    made.cutOffReplicas([2], 0, 400);
    for (const nowMs of [410, 420, 430]) {
      made.write(nowMs, version);
      version = made.version;
    }
    made.reconnectReplicas(500);
    made.cutOffReplicas([2], 1, 501);
    // When the copy is cut off again, it has applied only a hundredth of the missed writes. The first missed write comes after a
    // tenth.
    made.read(600, version);
    expect(made.staleness.versionsBehind).toBe(3);
    expect(made.staleness.ageMs).toBe(600 - 412);
    made.reconnectReplicas(700);
    made.read(800, version);
    expect(made.staleness.versionsBehind).toBe(0);
  });

  test("answers no read on the smaller side with R + W > N", () => {
    for (const discipline of ["log", "independent"] as const) {
      const made = group({ discipline, read: 2 });
      made.write(0, -1);
      made.cutOffReplicas([2], 1, 100);
      expect(made.read(110, made.version)).toBe(NEVER);
      expect(made.staleness.stale).toBe(0);
    }
  });

  test("in leaderless mode accepts writes on any side with W copies; each side misses the other's until it heals", () => {
    const made = group({ discipline: "independent", write: 1 });
    made.cutOffReplicas([2], 1, 100);
    made.write(150, -1);
    const apart = made.version;
    made.reconnectReplicas(200);
    made.cutOffReplicas([2], 0, 201);
    made.read(300, apart);
    expect(made.staleness.versionsBehind).toBe(0);
    expect(made.copiesOf(apart, 200)).toBe(1);
    // The write was made in the middle of the 100 ms of the division, so it arrives in the middle of the recovery.
    expect(made.copiesOf(apart, 249)).toBe(1);
    expect(made.copiesOf(apart, 251)).toBe(3);
  });
});
