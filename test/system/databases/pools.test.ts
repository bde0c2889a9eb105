import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SHOP = `version: 1
name: A pool and an outage
defaults: neutral
run: {to: 12s}
client: {retries: 0}
traffic: {order: {background: [{rate: 20/s}]}}
requests: {order: {does: [call: web]}}
services:
  web:
    servers: {main-3: 1}
    threads: none
    does: [call: db/save]
    calls: {db: {pool: 10, whenFull: wait, poolTimeout: 30s}}
databases:
  db: {primary: main-1, reads: {find: [wait: 2ms]}, writes: {save: [wait: 2ms]}}
faults: [{kind: loseServers, service: db, servers: 1, at: 2s}]
budgets: [{id: up, figure: availability, min: 90%}]
`;

const POOL = "services.web.calls.db";
const FAILOVER = ["databases.db.replicas=[{in: main-2}]", "databases.db.failover=4s"];

async function outcomeOf(...set: string[]) {
  const { goals } = await run(scenarioOf(SHOP, set));
  const assumed = goals?.[0]?.assumes?.map(({ key }) => key) ?? [];
  return { availability: goals?.[0]?.value, assumed };
}

test("a crash ends the connections of calls on the network, so later calls wait for the restart", async () => {
  // About ten of 4,000 calls are on the network. A surviving connection would fail all that it can take.
  const { availability } = await outcomeOf(
    "run.to=4s",
    "traffic.load=50",
    "faults.0.for=1s",
    `${POOL}.pool=50`,
    `${POOL}.network=10ms`,
  );
  expect(availability).toBeGreaterThan(0.99);
  expect(availability).toBeLessThan(1);
});

test.each([
  ["alone", []],
  [
    "while reads still go to the old primary",
    ["services.web.does=[call: db/save, {call: db/find, from: nearest}]"],
  ],
  ["with a breaker for each instance", [`${POOL}.breaker={}`]],
])("calls that wait in a pool go on waiting through a promotion, %s", async (_, set) => {
  const { availability, assumed } = await outcomeOf(...FAILOVER, ...set);
  expect(availability).toBeGreaterThan(0.99);
  expect(assumed).toEqual([`${POOL}.whenDown`]);
});

test("a call keeps its poolTimeout through a promotion", async () => {
  // The calls of the first 3 s of the outage give up.
  const { availability } = await outcomeOf(...FAILOVER, `${POOL}.poolTimeout=1s`, "traffic.load=5");
  expect(availability).toBeCloseTo(1 - 3 / 12, 1);
});

test("calls that wait for a replica that is down move to another instance", async () => {
  const { availability } = await outcomeOf(
    "databases.db.replicas=[{in: main-2}, {in: main-3}]",
    "services.web.does=[{call: db/find, from: replica}]",
    "faults=[{kind: loseServers, service: db, in: main-2, at: 2s}]",
  );
  expect(availability).toBeGreaterThan(0.99);
});

test("with `whenDown: fail`, calls wait for a busy pool, but fail as soon as the database is down", async () => {
  // The pool serves 10 calls a second, so about 20 wait when the database goes down for 1 s.
  const busy = [`${POOL}.pool=1`, "databases.db.writes.save=[wait: 100ms]", "run.to=4s", "faults.0.for=1s"];
  const waiting = await outcomeOf(...busy, `${POOL}.whenDown=wait`);
  const failing = await outcomeOf(...busy, `${POOL}.whenDown=fail`);
  expect(waiting.availability).toBeGreaterThan(0.95);
  expect(failing.availability).toBeGreaterThan(0.35);
  expect(failing.availability).toBeLessThan(0.65);
});
