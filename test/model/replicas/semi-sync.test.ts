import { expect, test } from "vitest";
import { failoverAfter } from "../../system/laws/failover-after.ts";
import { threeCopies } from "./three-copies.ts";

const group = (ackTimeout?: number) =>
  threeCopies(1, "semi-sync", {
    failover: failoverAfter(0, 10),
    ...(ackTimeout === undefined ? {} : { ackTimeout }),
  });

test("A primary without followers waits for one timeout, then acknowledges alone until they return.", () => {
  const made = group(50);
  expect(made.write(0, -1)).toBe(2);
  made.crashReplica(1, 10);
  made.crashReplica(2, 10);
  // All waiting writes are acknowledged together. Later writes do not wait.
  expect([20, 30, 69, 71, 200].map((atMs) => made.write(atMs, -1))).toEqual([70, 70, 71, 73, 202]);
  expect(made.aloneWrites).toBe(5);
  made.restartReplica(1, 300);
  expect(made.write(399, -1)).toBe(401);
  expect(made.aloneWrites).toBe(6);
  expect(made.write(400, -1)).toBe(402);
  expect(made.aloneWrites).toBe(6);
  // Once the followers are up to date, the primary waits for them again. Without them it waits for one timeout again.
  made.crashReplica(1, 500);
  expect(made.write(510, -1)).toBe(560);
});

test("Without a timeout, no write is acknowledged meanwhile, and none is lost.", () => {
  const made = group();
  made.write(0, -1);
  made.crashReplica(1, 10);
  made.crashReplica(2, 10);
  expect(made.write(20, -1)).toBe(Number.POSITIVE_INFINITY);
  made.restartReplica(1, 30);
  made.crashReplica(0, 40);
  made.restartReplica(2, 50);
  made.write(100, -1);
  expect(made.lostAcknowledged).toBe(0);
});

test("Writes that the primary acknowledged alone are lost with it.", () => {
  const made = group(5);
  made.write(0, -1);
  made.crashReplica(1, 10);
  made.crashReplica(2, 10);
  for (const atMs of [20, 30, 31]) made.write(atMs, -1);
  made.restartReplica(1, 40);
  made.restartReplica(2, 40);
  // After a twentieth of the recovery time, the copies have none of these writes yet.
  made.crashReplica(0, 45);
  made.finish(45);
  expect(made.lostAcknowledged).toBe(3);
  expect(made.lostAcknowledged).toBe(made.aloneWrites);
});
