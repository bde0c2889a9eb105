import { expect, test } from "vitest";
import { ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "./served.ts";

/** Servers of 100 threads, each of which reserves 5 for every other server. */
const front = (servers: number, k?: number) =>
  served(`front: {servers: ${servers}, threads: 100, threadsPerPeer: 5, queue: 0, does: [wait: 1s]}`, "1", k);

/** Number of simultaneous requests that get a thread. */
function taken(system: ReturnType<typeof served>): number {
  const before = system.endings[ENDING_OK] ?? 0;
  for (let i = 0; i < 3000; i++) system.call("front");
  system.sim.runIdle();
  expect(system.services.audit()).toEqual([]);
  return (system.endings[ENDING_OK] ?? 0) - before;
}

test("n servers of T threads that reserve p for each other server accept n (T - (n - 1) p) requests at once.", () => {
  const exact = (n: number) => n * Math.max(0, 100 - (n - 1) * 5);
  const counts = [1, 2, 10, 20, 21, 30];
  expect(counts.map((n) => taken(front(n)))).toEqual(counts.map(exact));
});

test("At scale 1/k, servers with reserved threads accept a k-th of the requests, for any number of servers left.", () => {
  // 13 servers of 100 threads, each of which reserves 12 x 5 for the others.
  const exact = 13 * 40;
  const shares = [1, 2, 3, 5, 8].map((k) => (k * taken(front(13, k))) / exact);
  for (const share of shares) expect(share).toBeCloseTo(1, 1);
});

test("Added servers make all others reserve threads, and removed servers free them again.", () => {
  const system = front(10);
  const takes = [20, 30, 10].map((servers) => {
    system.services.fleets[0]?.resize(servers);
    return taken(system);
  });
  expect(takes).toEqual([100, 0, 550]);
});

test("A waiting request gets a thread when a removed server frees it.", () => {
  const system = served(`front: {servers: 2, threads: 5, threadsPerPeer: 5, does: [wait: 1s]}`);
  system.call("front", 1);
  system.sim.callAt(500, () => system.services.fleets[0]?.resize(1));
  system.sim.runIdle();
  expect(system.endedMs).toEqual(new Map([[1, 1500]]));
});
