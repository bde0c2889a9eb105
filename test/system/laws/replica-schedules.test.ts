import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { ReplicaGroup } from "../../../src/model/replicas/replica-group.ts";
import { failoverAfter } from "./failover-after.ts";
import { play, type Seen, schedules } from "./replica-schedules.ts";

test("under any schedule, a group keeps acknowledged writes, and rejects a read instead of returning old data", async () => {
  const all: Seen = { acknowledged: 0, read: 0, stale: 0, unavailable: 0, lost: 0, partitions: 0 };
  await fc.assert(
    fc.property(schedules, (schedule) => {
      const seen = play(schedule);
      for (const key of Object.keys(all) as (keyof Seen)[]) all[key] += seen[key];
    }),
    { numRuns: 100, seed: 2015 },
  );
  // The schedules are worth something: each of these has happened.
  expect(all.acknowledged).toBeGreaterThan(300);
  expect(all.read).toBeGreaterThan(300);
  expect(all.stale).toBeGreaterThan(3);
  expect(all.unavailable).toBeGreaterThan(100);
  expect(all.partitions).toBeGreaterThan(100);
});

const ms = (value: number) => compileDistribution({ kind: "constant", value });

function leaderGroup(write: number) {
  return new ReplicaGroup({
    name: "group",
    replicas: 3,
    write,
    read: 1,
    discipline: "log",
    readFrom: "primary",
    legsMs: { write: ms(1), ack: ms(1), read: ms(0), reply: ms(0) },
    asyncLag: ms(100),
    recovery: 50,
    failover: failoverAfter(0, 20),
    stream: openStream("leader", "group"),
  });
}

test("if a leader crashes, writes that only it had are lost with W = 1, but no write is lost with W = 2", () => {
  for (const [write, lost] of [
    [1, 1],
    [2, 0],
  ] as const) {
    const group = leaderGroup(write);
    expect(group.write(0, -1)).toBe(2);
    const { version } = group;
    group.crashReplica(0, 10);
    expect(group.write(29, version)).toBe(Number.POSITIVE_INFINITY);
    expect(group.write(30, version)).toBeLessThan(Number.POSITIVE_INFINITY);
    expect(group.lostAcknowledged).toBe(lost);
    expect(group.copiesOf(version, 30)).toBe(lost === 1 ? 0 : 2);
  }
});

test("a minority elects no leader, and a majority elects the replica with the longest log", () => {
  const group = leaderGroup(2);
  group.write(0, -1);
  group.crashReplica(0, 10);
  group.crashReplica(1, 11);
  expect(group.read(100, group.version)).toBe(Number.POSITIVE_INFINITY);
  // The third copy gets the write 100 ms late, and is not the one to lead: the second has it.
  group.restartReplica(1, 60);
  expect(group.read(60, group.version)).toBe(Number.POSITIVE_INFINITY);
  expect(group.read(80, group.version)).toBe(80);
  expect(group.primary).toBe(1);
  expect(group.staleness.stale).toBe(0);
});

test("a replica with an empty disk answers only after it was rebuilt from N - W + 1 others", () => {
  const group = new ReplicaGroup({
    name: "group",
    replicas: 3,
    write: 2,
    read: 2,
    discipline: "independent",
    legsMs: { write: ms(1), ack: ms(1), read: ms(1), reply: ms(1) },
    recovery: 50,
    stream: openStream("disk", "group"),
  });
  group.write(0, -1);
  const { version } = group;
  group.loseDisk(0, 10);
  group.crashReplica(1, 10);
  group.restartReplica(0, 20);
  // One intact copy is in reach: neither quorum.
  expect(group.read(100, version)).toBe(Number.POSITIVE_INFINITY);
  group.restartReplica(1, 200);
  expect(group.read(210, version)).toBe(212);
  group.crashReplica(2, 220);
  expect(group.read(230, version)).toBe(Number.POSITIVE_INFINITY);
  expect(group.read(250, version)).toBe(252);
  expect(group.staleness.stale).toBe(0);
  // Both that were written to, and the one rebuilt from them, have it; the last disks go.
  group.loseDisk(1, 300);
  group.loseDisk(2, 300);
  expect(group.lostAcknowledged).toBe(0);
  group.loseDisk(0, 300);
  expect(group.lostAcknowledged).toBe(1);
});
