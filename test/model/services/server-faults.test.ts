import { expect, test } from "vitest";
import { restartInBatches } from "../../../src/model/services/batch-restart.ts";
import { ENDING_LOST } from "../../../src/model/services/link.ts";
import type { ServerFault } from "../../../src/model/services/server-faults.ts";
import { served } from "./served.ts";

const SLOW = { slower: 2, delayMs: 0, failShare: 0, silentShare: 0 };
const THREE = "a: {servers: 3, threads: 1, does: [wait: 10s]}";
const ofOne = (effect: ServerFault["effect"], untilMs?: number): ServerFault => ({
  effect,
  groups: [0],
  count: 1,
  untilMs,
});

test("A second gray failure hits another server, but a slow server can crash.", () => {
  const { servers, faults } = served(THREE).services;
  for (const effect of [SLOW, SLOW, "outage"] as const) faults.begin(ofOne(effect));
  expect([...servers.slower.slice(0, 3)]).toEqual([2, 2, 1]);
  expect(servers.state).toEqual(["down", "running", "running"]);
});

test("An adjacent fault keeps the same server down, although an earlier server runs again.", () => {
  const { sim, services } = served(THREE);
  const { servers, faults } = services;
  const earlier = ofOne("outage", 10);
  const firstHalf = ofOne("outage", 20);
  faults.begin(earlier);
  faults.begin(firstHalf);
  sim.callAt(10, () => faults.end(earlier));
  sim.runUntil(20);
  faults.begin(ofOne("outage"));
  faults.end(firstHalf);
  expect(servers.state).toEqual(["running", "down", "running"]);
});

test("Work that begins between two adjacent slowdowns is slowed once.", () => {
  const { sim, services, call, endedMs } = served("a: {threads: 1, does: [wait: 100ms]}");
  const firstHalf = ofOne(SLOW, 20);
  services.faults.begin(firstHalf);
  sim.runUntil(20);
  services.faults.begin(ofOne(SLOW));
  call("a", 0);
  services.faults.end(firstHalf);
  sim.runIdle();
  expect(endedMs.get(0)).toBe(20 + 2 * 100);
});

test("A server whose machine goes down during its start gets no requests.", () => {
  const { sim, services, call, endings } = served("a: {threads: 9, start: {takes: 1s}, does: [wait: 1ms]}");
  services.resize(0, 2);
  services.loseServer(1);
  sim.runUntil(2000);
  for (const user of [0, 1, 2, 3]) call("a", user);
  expect([endings[ENDING_LOST], services.servers.open[0]]).toEqual([0, [0]]);
});

test("A restarted server starts when its old process has finished, and its machine stays slow.", () => {
  const { sim, services, call, endedMs } = served("a: {threads: 1, does: [wait: 10s]}");
  services.faults.begin(ofOne(SLOW));
  call("a", 0);
  restartInBatches(
    services,
    0,
    { batches: 1, atMs: services.sim.now, untilMs: 1000, drainMs: 0 },
    services.sim,
  );
  sim.runUntil(2000);
  call("a", 1);
  sim.runUntil(21_000);
  call("a", 2);
  sim.runIdle();
  expect([...endedMs.values()]).toEqual([2000, 20_000, 41_000]);
});
