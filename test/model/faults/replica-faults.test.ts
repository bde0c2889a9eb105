import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { ReplicaFaults } from "../../../src/model/faults/replica-faults.ts";
import { ReplicaGroup } from "../../../src/model/replicas/replica-group.ts";

function made(): { group: ReplicaGroup; faults: ReplicaFaults } {
  const leg = compileDistribution({ kind: "constant", value: 1 });
  const group = new ReplicaGroup({
    name: "group",
    replicas: 3,
    write: 3,
    read: 1,
    discipline: "independent",
    legsMs: { write: leg, ack: leg, read: leg, reply: leg },
    recovery: 0,
    stream: openStream("faults", "group"),
  });
  return { group, faults: new ReplicaFaults(group) };
}

test("a copy with two overlapping faults is down until both have ended", () => {
  const { group, faults } = made();
  faults.crash(1, 10);
  faults.crash(1, 20);
  faults.restart(1);
  faults.settle(30);
  expect(group.isUp(1)).toBe(false);
  faults.restart(1);
  faults.settle(40);
  expect(group.isUp(1)).toBe(true);
});

test("delays of overlapping faults of a copy add up, and each ends with its fault", () => {
  const { group, faults } = made();
  const tenfold = { factor: 10, lagMs: 0 };
  const threefold = { factor: 3, lagMs: 0 };
  faults.slow(2, tenfold);
  faults.slow(2, threefold);
  faults.settle(0);
  expect(group.write(0, -1)).toBe(60);
  faults.quicken(2, tenfold);
  faults.settle(100);
  expect(group.write(100, -1)).toBe(106);
  faults.quicken(2, threefold);
  faults.settle(200);
  expect(group.write(200, -1)).toBe(202);
});
