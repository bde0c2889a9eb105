import { expect, test } from "vitest";
import type { RegionEdge } from "../../../src/model/assembly/region-edge.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { coarsestScaleUnsampled } from "../../scenario/reasoning/scale/unsampled.ts";
import { runWorld, scenarioOf, smallNight } from "./small-night.ts";

const sum = (values: readonly number[]) => values.reduce((total, count) => total + count, 0);

const RATE_RPS = 200;
const WORKERS = 2000;

/** People who send packets that nobody gets, through one access server that asks a service first and the bank then. */
const SENDERS = `
version: 1
name: senders
run: {to: 60s, drain: 1min, scale: 1/1, seed: "1"}
population: {users: 100k}
regions: [{id: here, users: 100%, campuses: [a]}]
lines: []
routes: []
traffic: {shake: {}, send: {background: [{from: 0s, to: 60s, rate: ${RATE_RPS}/s}], rounds: []}}
packets: {payment: 500ms, personal: {shares: 1, kept: 1}}
client: {timeout: {wifi: 2min, cellular: 2min}}
access: {servers: 1, balancing: region, blocking: true, workers: ${WORKERS}, overload: {kind: none}}
chain: {calls: {send: friends}}
services: {friends: {threads: none, does: [wait: 300ms]}}
sets: {count: 1}
budgets: []
`;

test("The number of workers that a step blocks is its arrival rate times its wait for other parts (Little's law).", () => {
  const { world, result } = runWorld(scenarioOf(SENDERS));
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  const [taken = []] = Object.values(result.series.parts.clusters ?? {}).map(
    ({ workersUtilisation = [] }) => workersUtilisation,
  );
  const mean = taken.slice(1, 6).reduce<number>((sum, share) => sum + (share ?? 0), 0) / 5;
  expect(Math.abs(mean * WORKERS - RATE_RPS * (0.3 + 0.5))).toBeLessThan(8);
});

test("Cores limit the number of answers, however short the queue for workers is.", () => {
  // 3,000 senders a second, of whom four cores can pass on 2,000.
  const busy = [
    "access.workers=200",
    "access.cores=4",
    "access.queueMax=10",
    "access.relayTime=2ms",
    "services.friends.does=[wait: 1ms]",
  ];
  const rush = "traffic.send.background=[{from: 0s, to: 60s, rate: 3k/s}]";
  const { result } = runWorld(
    scenarioOf(SENDERS, [...busy, rush, "packets.payment=1ms", "client.retries=0"]),
  );
  const { full, degraded } = result.series.steps.send;
  expect((sum(full.slice(10, 50)) + sum(degraded.slice(10, 50))) / 40).toBeCloseTo(2000, -2);
});

test("After a service stops responding, all workers are blocked after their number divided by the rate of calls.", () => {
  const silent = "faults=[{kind: grayService, service: friends, silent: 100%, at: 20s}]";
  let fullAtMs = Number.POSITIVE_INFINITY;
  runWorld(scenarioOf(SENDERS, [silent]), {
    sliceMs: 100,
    each: (world) => {
      const { journey } = world.edges[0] as RegionEdge;
      if (journey.workers?.held.value[0] === WORKERS) fullAtMs = Math.min(fullAtMs, world.nowMs);
    },
  });
  expect(Math.abs(fullAtMs / 1000 - (20 + WORKERS / RATE_RPS))).toBeLessThan(0.8);
});

/** Share of the shakes of half a minute that were answered, while a fault lasts. */
function shaken(...set: string[]): number {
  const { result } = runWorld(smallNight("access.blocking=true", "access.servers=40", ...set));
  const { full, degraded, offered } = result.series.steps.shake;
  const during = (values: readonly number[]) => sum(values.slice(30, 60));
  return (during(full) + during(degraded)) / during(offered);
}

test("Waiting grabs block the workers that shakes need, unless calls have a timeout or waiting takes no worker.", () => {
  const friends = [
    "access.workers=100",
    "chain.calls.grab=avatars",
    "services={avatars: {threads: none, does: [call: photos]}, photos: {threads: none, does: [wait: 5ms]}}",
    'faults=[{kind: grayService, service: photos, silent: 100%, at: "20:00:30", for: 30s}]',
  ];
  expect(shaken(...friends)).toBeLessThan(0.7);
  expect(shaken(...friends, "access.blocking=false")).toBeGreaterThan(0.99);
  const { result } = runWorld(
    smallNight(
      "access.blocking=true",
      "access.servers=40",
      ...friends,
      "services.avatars.calls.photos={timeout: 100ms, whenFailed: goOn}",
    ),
  );
  const { answered, offered } = result.totals.grab;
  expect(answered.full + answered.degraded).toBeGreaterThan(0.99 * offered);
  expect(answered.degraded).toBeGreaterThan(0.1 * offered);
});

test("A set that hangs blocks the workers of its callers. A mask frees many of these workers, and a short timeout all.", () => {
  const hangs = [
    "access.workers=40",
    'faults=[{kind: setDatabaseDown, hangs: true, set: set-07, at: "20:00:30", for: 30s}]',
  ];
  const unmasked = shaken(...hangs, "network.callTimeout=10s", "sets.health.maskedMax=0%");
  expect(unmasked).toBeLessThan(0.9);
  expect(shaken(...hangs, "network.callTimeout=10s")).toBeGreaterThan(unmasked + 0.05);
  expect(shaken(...hangs, "network.callTimeout=200ms", "sets.health.maskedMax=0%")).toBeGreaterThan(0.99);
});

test("The rate at which steps call a service, and the coarsest scale for its servers, are estimated before a run.", () => {
  const night = smallNight(
    "chain.calls={grab: friends}",
    "services={friends: {servers: 40, threads: 50, does: [wait: 5ms]}}",
  );
  const { grab } = runWorld(night).result.series.steps;
  const busiest = Math.max(...grab.offered.map((_, i) => sum(grab.offered.slice(i, i + 10)) / 10));
  const [predicted] = estimateLoad(night).services.get("friends")?.loads ?? [];
  expect((predicted?.rateRps ?? 0) / busiest).toBeGreaterThan(0.7);
  expect((predicted?.rateRps ?? 0) / busiest).toBeLessThan(1.5);
  // Two regions have twenty servers each. Without a sample, ten have to be left.
  expect(coarsestScaleUnsampled(night, ["services.friends"])).toBe(2);
});
