import { expect, test } from "vitest";
import { remediesFor } from "../../../src/analysis/ask/recovery-limit/remedies.ts";
import { changesDesign } from "../../../src/analysis/changes/change.ts";
import { assumesRemoteData } from "../../../src/analysis/changes/condition.ts";
import { omittedKeys } from "../../../src/analysis/changes/protections/table.ts";
import { settingChanges } from "../../../src/analysis/changes/settings/changes.ts";
import { mergeOverrides, pathOf } from "../../../src/result/override-path.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SYSTEM = `
version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
regions: [{id: north, users: 70%, campuses: [n1, n2, n3]}, {id: south, users: 30%, campuses: [s1, s2]}]
lines:
  - {id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}
  - {id: backup, between: [north, south], bandwidth: 10Mbps, delay: 40ms}
sets: {count: 5, createTries: 1}
traffic: {give: {background: [{rate: 10/s}]}}
requests: {give: {does: [call: gift]}}
services:
  gift: {shards: sets, servers: 10, threads: 50, health: {every: 1s}, does: [call: account, write: 1], calls: {account: {timeout: 1s}}}
  account: {servers: {north: 2}, threads: 50, health: {every: 1s}, does: [logic: 2ms]}
budgets: [{id: up, figure: availability, min: 95%, when: {from: 25s, to: 55s}}]`;

async function tried(set: readonly string[]) {
  const scenario = scenarioOf(SYSTEM, set);
  const result = await run(scenario);
  const changesOf = (keys: readonly string[]) =>
    settingChanges(scenario, result).filter(({ overrides }) => overrides.map(pathOf).join() === keys.join());
  return { isMet: result.goals?.[0]?.isKept, changesOf };
}

const fault = (keys: string) => `faults=[{${keys}, at: 5s, for: 55s}]`;
const CUT = fault("kind: cutLine, line: main");
const DEAD_SET = fault("kind: setDatabaseDown, set: set-00");
const LOST_CENTRE = fault("kind: loseIdc, idc: n1");
const LOST_REGION = fault("kind: loseRegion, region: north");
const HANGS = fault("kind: stopConsumers, queue: jobs, consumers: 1, frozen: true");
const QUEUE = [
  "requests.give.does=[publish: jobs]",
  "queues.jobs={consumers: {all: 2}, serviceTime: 150ms}",
  "costs.consumer=20 EUR/month",
  "budgets=[{id: fresh, figure: queueAge, queue: jobs, max: 15s}]",
];
const DATABASE = [
  "services.gift.does=[call: account, call: db/save]",
  "databases.db={primary: n1, replicas: [{in: n2}], failover: 60s, writes: {save: [wait: 2ms]}}",
];

test.each<[name: string, healthy: string[], failure: string, keys: string[]]>([
  [
    "a line without a written route",
    ["lines=[{id: main, between: [north, south], bandwidth: 1Gbps, delay: 15ms}]"],
    CUT,
    ["lines", "routes.north-south.lines"],
  ],
  [
    "a route with slow hellos",
    ["routes=[{id: r, between: [north, south], lines: [main, backup], hello: {every: 10s}}]"],
    CUT,
    ["routes.r.hello.every"],
  ],
  ["a narrow backup", ["lines.backup.bandwidth=4kbps"], CUT, ["lines.backup.bandwidth"]],
  ["a set that takes new data", ["requests.give.home=new"], DEAD_SET, ["sets.createTries"]],
  [
    "a set whose failover outlasts the fault",
    ["sets.storage.failover.detection=60s", "sets.storage.write=1"],
    fault("kind: crashReplica, set: set-00, replica: 0"),
    ["sets.storage.failover.detection", "sets.storage.failover.election", "sets.storage.write"],
  ],
  [
    "a database whose failover outlasts the fault",
    DATABASE,
    fault("kind: loseServers, service: db, in: n1"),
    ["databases.db.failover"],
  ],
  [
    "a replica that falls behind",
    [...DATABASE, "budgets=[{id: fresh, figure: lag, of: db, max: 5s}]"],
    "databases.db.replicas.0.applyRate=7/s",
    ["databases.db.replicas.0.applyRate"],
  ],
  ["a data centre with sets", [], LOST_CENTRE, ["sets.elsewhere", "services.gift.servers"]],
  ["a region with a shared service", [], LOST_REGION, ["access.elsewhere", "services.account.servers"]],
  ["a consumer that hangs", QUEUE, HANGS, ["queues.jobs.consumers", "queues.jobs.sessionTimeout"]],
  [
    "a consumer whose autoscaler would stop a spare one",
    [...QUEUE, "queues.jobs.scaling={min: {all: 2}, max: {all: 9}, backlog: 500}"],
    fault("kind: stopConsumers, queue: jobs, consumers: 1"),
    ["queues.jobs.scaling.min", "queues.jobs.consumers"],
  ],
])("%s gets a protection that meets the budget, but only if it fails", async (_, healthy, failure, keys) => {
  expect((await tried(healthy)).changesOf(keys)).toEqual([]);
  const { isMet, changesOf } = await tried([...healthy, failure]);
  expect(isMet).toBe(false);
  const { overrides = [] } = changesOf(keys).at(-1) ?? {};
  expect((await tried(mergeOverrides([...healthy, failure], overrides))).isMet).toBe(true);
});

test("only a move to another region assumes data there", async () => {
  const assumed = async (failure: string, ...keys: string[]) =>
    new Set((await tried([failure])).changesOf(keys).map(({ condition }) => assumesRemoteData(condition)));
  expect(await assumed(LOST_REGION, "access.elsewhere", "services.account.servers")).toEqual(new Set([true]));
  expect(await assumed(LOST_CENTRE, "sets.elsewhere", "services.gift.servers")).toEqual(new Set([false]));
});

test("a purchase has a price, and a change of design has none", async () => {
  const termsOf = async (failure: string, key: string) =>
    (await tried([...QUEUE, failure])).changesOf([key]).map((change) => [changesDesign(change), change.cost]);
  expect(
    await termsOf(fault("kind: stopConsumers, queue: jobs, consumers: 1"), "queues.jobs.consumers"),
  ).toEqual([[false, 20]]);
  expect(await termsOf(HANGS, "queues.jobs.sessionTimeout")).toEqual([[true, undefined]]);
});

test("a protection's key is omitted until the file sets it", () => {
  const omitted = (...set: string[]) =>
    omittedKeys({ scenario: scenarioOf(SYSTEM, set), hasLostMessages: false, isBrief: false });
  expect(omitted(...QUEUE, HANGS)).toEqual(["queues.jobs.sessionTimeout"]);
  expect(omitted(...QUEUE, HANGS, "queues.jobs.sessionTimeout=45s")).toEqual([]);
  expect(omitted(LOST_REGION)).toEqual(["access.elsewhere"]);
});

test("a waiting room is tried only if a component is saturated", async () => {
  const spike =
    "traffic.give.rounds=[{name: sale, at: 25s, frames: [{after: 0s, rate: 40/s}, {after: 15s, rate: 40/s}]}]";
  const rooms = async (set: string) =>
    (await tried([spike, set])).changesOf(["traffic.give.rounds.0.frames"]);
  expect(await rooms(DEAD_SET)).toEqual([]);
  expect(await rooms("services.account={servers: {north: 1}, threads: 1, does: [wait: 30ms]}")).toHaveLength(
    1,
  );
});

test("an inner service gets a queue that fits the shortest timeout above it", async () => {
  const { changesOf } = await tried([
    "services.account.does=[call: store]",
    "services.store={servers: {north: 1}, threads: 1, does: [wait: 125ms]}",
  ]);
  // Half of the timeout of gift is the work for 4 calls.
  expect(changesOf(["services.store.queue"])[0]?.overrides).toEqual(["services.store.queue=4"]);
});

test.each<[key: string, isFree: boolean, cost: number | undefined, set: string[]]>([
  ["queues.jobs.sessionTimeout", true, undefined, [...QUEUE, HANGS]],
  ["queues.jobs.consumers", false, 20, [...QUEUE, HANGS]],
  ["access.elsewhere", false, undefined, [LOST_REGION]],
])("for the limit of recovery, %s is free: %s", async (key, isFree, cost, set) => {
  const scenario = scenarioOf(SYSTEM, set);
  const result = await run(scenario);
  const remedy = remediesFor(scenario, result, result).find(({ overrides }) => overrides[0]?.startsWith(key));
  expect(remedy).toMatchObject({ isFree, cost });
});
