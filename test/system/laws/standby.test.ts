import { expect, test } from "vitest";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

/** A shop whose database loses its primary after one of five minutes. */
const shop = (...set: string[]) =>
  scenarioOf(
    `
version: 1
name: orders
defaults: neutral
run: {from: 2026-11-27 20:00, to: 5min}
traffic: {order: {background: [{from: 0s, to: 5min, rate: 20/s}]}}
items: {orders: {count: 100k}}
requests: {order: {does: [write: orders]}}
client: {retries: 0}
sets: {count: 1, storage: {replicas: 2, write: 1, read: 1, failover: {detection: 40s, election: 20s}}}
faults: [{kind: crashReplica, set: set-00, replica: 0, at: 1min}]
`,
    set,
  );
const BY_OTHERS = "sets.storage.failover.decidedBy=outside";

function answered(...set: string[]): number {
  const { order } = runWorld(shop(...set)).result.totals;
  return (order?.answered.full ?? 0) / (order?.offered ?? 0);
}

test("a standby takes over only if a separate system decides it, because one copy of two is no majority", () => {
  expect(answered()).toBeCloseTo(1 / 5, 1);
  // Without a database for 1 of 5 minutes.
  expect(answered(BY_OTHERS)).toBeCloseTo(4 / 5, 1);
  expect(answered("sets.storage.replicas=3")).toBeCloseTo(4 / 5, 1);
  expect(notesOn(shop()).join()).toContain(BY_OTHERS);
  expect(notesOn(shop(BY_OTHERS))).toEqual([]);
});

test("acknowledged orders that a failover loses are wrong records: rate x lag of the copies", () => {
  const lag = (ms: number) => runWorld(shop(BY_OTHERS, `sets.storage.asyncLag=${ms}ms`)).result;
  const { items } = lag(10_000);
  expect(Math.abs((items?.orders?.lost ?? 0) - 200)).toBeLessThan(4 * Math.sqrt(200));
  expect(lag(0).items?.orders?.lost ?? 0).toBeLessThan(3);
});

test("a refused write is tried again like a failed call of a service", () => {
  const patient = [
    "client={timeout: {wifi: 5s, cellular: 5s}, retries: 20, retryPause: 10s, backOff: 1}",
    BY_OTHERS,
  ];
  const api = "services={api: {threads: none, does: [write: orders]}}";
  const tries = [[], ["requests.order={does: [call: api]}", api]].map((set) => {
    const { order } = runWorld(shop(...patient, ...set)).result.totals;
    expect(order?.answered.full).toBe(order?.offered);
    return (order?.attempts ?? 0) / (order?.offered ?? 1);
  });
  expect(tries[0]).toBeGreaterThan(1.5);
  expect((tries[0] ?? 0) / (tries[1] ?? 0)).toBeCloseTo(1, 1);
});
