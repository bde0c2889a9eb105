import { expect, test } from "vitest";
import { NEVER } from "../../../src/model/base/never.ts";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { threeCopies } from "./three-copies.ts";

const group = () => threeCopies(1, "leader", { recovery: 50, failover: failoverAfter(70, 30) });

test("Writes resume exactly after detection and election of a new leader.", () => {
  const made = group();
  made.write(0, -1);
  made.crashReplica(0, 10);
  expect(made.write(109.9, -1)).toBe(NEVER);
  expect(made.write(110, -1)).toBe(112);
  expect(made.failovers).toEqual([{ from: 0, to: 1, goneMs: 10, detectedMs: 80, servesMs: 110 }]);
});

test("A leader that fails before it serves does not count: the failover goes on.", () => {
  const made = group();
  made.crashReplica(0, 10);
  made.restartReplica(0, 85);
  made.crashReplica(1, 90);
  expect(made.write(189, -1)).toBe(NEVER);
  expect(made.write(190, -1)).toBeLessThan(NEVER);
  expect(made.failovers).toEqual([{ from: 0, to: 2, goneMs: 10, detectedMs: 160, servesMs: 190 }]);
});

test("When a majority returns after a long time without a leader, service needs only an election.", () => {
  const made = group();
  made.crashReplica(0, 10);
  made.crashReplica(1, 20);
  expect(made.write(500, -1)).toBe(NEVER);
  made.restartReplica(0, 600);
  expect(made.write(629, -1)).toBe(NEVER);
  // Two of three replicas can be reached. One of them is still catching up.
  expect(made.write(650, -1)).toBe(652);
  expect(made.failovers.map(({ servesMs }) => servesMs)).toEqual([630]);
});

test("A follower's failure does not change the leader.", () => {
  const made = group();
  made.crashReplica(2, 10);
  expect(made.write(11, -1)).toBe(13);
  expect(made.failovers).toEqual([]);
});
