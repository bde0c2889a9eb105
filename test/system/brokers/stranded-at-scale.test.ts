import { range } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** The west gets 500 messages a second. One in 50 fails and waits for a second, so about ten wait at any time. */
const SHOP = `version: 1
name: A queue in a lost region
defaults: neutral
run: {to: 16s, scale: 1/20}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [e1]}, {id: west, users: 50%, campuses: [w1]}]
traffic: {buy: {background: [{rate: 1k/s}]}}
requests: {buy: {does: [write: 1, publish: mails]}}
queues: {mails: {consumers: 100, serviceTime: 50ms, failure: 2%, allowedLag: 5s}}
faults: [{kind: loseRegion, region: west, at: 4s, for: 8s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 7s}]
`;

const fault = (keys: string) => `faults=[{kind: ${keys}, at: 4s, for: 8s}]`;
const BROKERS = ["queues.mails.partitions=100", "queues.mails.brokers.count=2"];
const budgetOf = async (...set: string[]) => (await run(scenarioOf(SHOP, set))).goals?.[0];
const agesOf = (set: string[]) =>
  Promise.all(range(2).map(async (seed) => (await budgetOf(...set, `run.seed=s${seed}`))?.value ?? 0));

test.each([
  ["a lost region", []],
  ["a lost data centre", [fault("loseIdc, idc: w1")]],
  ["a lost region with unlimited consumers", ["queues.mails.consumers=none"]],
  ["a lost publisher", ["queues.mails.in=[e1]"]],
  ["a lost broker", [...BROKERS, fault("loseBroker, queue: mails, broker: 0")]],
])("at a coarse scale, the real messages in %s age until it returns", async (_, set) => {
  const agesMs = await agesOf(set);
  expect(Math.min(...agesMs)).toBeGreaterThanOrEqual(8000);
  expect(Math.max(...agesMs)).toBeLessThan(11_000);
});

test.each([
  ["no message waits for a retry", ["queues.mails.failure=0%"]],
  ["the consumers keep working", [fault("setDatabaseDown, set: set-01"), "queues.mails.retryPause=100ms"]],
  [
    "the traffic has ended",
    ["traffic.buy.background=[{rate: 1k/s, to: 1s}]", "queues.mails.retryPause=100ms"],
  ],
])("at a coarse scale, an outage strands nothing if %s", async (_, set) => {
  expect(Math.max(...(await agesOf(set)))).toBeLessThan(3000);
});

test.each([
  ["never returns", "faults=[{kind: loseRegion, region: west, at: 14s}]"],
  ["returns after the traffic has ended", "faults=[{kind: loseRegion, region: west, at: 14s, for: 10s}]"],
])("at a coarse scale, the real messages of a region that %s miss the budget", async (_, faults) => {
  expect((await budgetOf(faults))?.isKept).toBe(false);
});

test("a scaled run has the age of a rare retry, unless no message fails", async () => {
  const healthy = `version: 1
name: A queue without any fault
defaults: neutral
run: {to: 10s, scale: 1/200}
traffic: {buy: {background: [{rate: 2000/s}]}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 400, serviceTime: 50ms}}
budgets: [{id: soon, figure: queueAge, queue: mails, max: 800ms}]
`;
  const ageMs = async (...set: string[]) => (await run(scenarioOf(healthy, set))).goals?.[0]?.value;
  expect(await ageMs()).toBeGreaterThanOrEqual(1000);
  expect(await ageMs("queues.mails.failure=0%")).toBe(0);
});
