import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { allFailures, failuresNamed } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { untestedIn } from "../../../src/scenario/reasoning/tested/untested.ts";
import { scenarioOf } from "../laws/small-night.ts";

const CELLS = `version: 1
name: cells
defaults: neutral
run: {to: 20s}
client: {retries: 0}
sets: {count: 4}
traffic: {buy: {background: [{from: 0s, to: 20s, rate: 50/s}]}}
requests: {buy: {does: [call: api]}}
services: {api: {shards: sets, servers: 8, threads: 25, does: [logic: 2ms]}}
`;
/** The first shard has 70 % of the users, and each other one 10 %. */
const SHARDS = ["services.api.shards=4", "services.api.largest=70%"];

const withFault = (keys: string, ...overrides: string[]) =>
  scenarioOf(CELLS, [...overrides, `faults=[{kind: loseServers, service: api, at: 0s, ${keys}}]`]);

test.each([
  ["shard: 1", 0.7],
  ["shard: 3", 0.1],
  ["shards: 2", 0.8],
])("A fault with %s loses the requests of those shards.", async (keys, share) => {
  const { offered, answered } = (await run(withFault(keys, ...SHARDS))).totals["buy" as "shake"];
  expect(1 - answered.full / offered).toBeCloseTo(share, 1);
});

test("A fault of a named cell hurts that cell, and no other.", async () => {
  const budget = "budgets=[{id: blast, figure: blastRadius, max: 25%}]";
  const { series, goals } = await run(withFault("cell: set-02", budget));
  const hurt = Object.entries(series.parts.sets ?? {}).filter(([, { failShare = [] }]) =>
    failShare.some(Boolean),
  );
  expect([hurt.map(([set]) => set), goals?.[0]?.value]).toEqual([["set-02"], 0.25]);
});

test.each([
  ["shard: 5", SHARDS, "faults.0.shard"],
  ["cell: set-01", SHARDS, "faults.0.cell"],
  ["shard: 2", [], "faults.0.shard"],
  ["cell: set-09", [], "faults.0.cell"],
  ["cell: set-01, shards: 1", [], "faults.0.shards"],
])("A fault with %s is refused if the service has no such part.", (keys, overrides, path) => {
  expect(() => withFault(keys, ...overrides)).toThrow(path);
});

test("A fault of a set that cannot reach its cell names the key that can.", () => {
  const scenario = scenarioOf(CELLS, ["faults=[{kind: graySet, set: set-02, failures: 100%, at: 1s}]"]);
  expect(untestedIn(scenario)).toMatchObject([{ key: expect.stringContaining("`cell`") }]);
});

test("The catalogue has every shard, and a survey tries those that differ.", () => {
  const all = allFailures(scenarioOf(CELLS, SHARDS));
  expect(failuresNamed(all, "shard/api/down")).toMatchObject([
    { part: "api", share: 0.7 },
    { part: "api.2", like: ["api.2", "api.3", "api.4"], faults: [{ shard: 2 }] },
  ]);
});
