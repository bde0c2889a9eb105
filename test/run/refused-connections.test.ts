import { sum } from "d3-array";
import { expect, test } from "vitest";
import { connectionChanges } from "../../src/analysis/changes/settings/connections.ts";
import { connectionsUnderSuspicion } from "../../src/analysis/changes/suspects/suspects.ts";
import { missRows } from "../../src/findings/form/miss-rows.ts";
import { MapFigures } from "../../src/report/map/figures.ts";
import { outOfConnections } from "../../src/result/parts/refused-connections.ts";
import type { Goal } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";

/** Callers without a pool need 20 connections at a time, and the database takes 10. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 19s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: none, does: [call: db/get]}}
databases: {db: {maxConnections: 10, reads: {get: [wait: 200ms]}}}
budgets: [{id: up, figure: availability, min: 99%}]
`;

test("a limit that refuses the calls of callers without a pool is in the rows, on the map, and known to the searches", async () => {
  const scenario = load(SHOP);
  const result = await run(scenario);
  const goal = result.goals?.[0] as Goal;
  // Erlang's loss formula for 10 places and an offered load of 20.
  const refused = expect.closeTo(0.538, 1);
  expect(goal.miss?.periods).toMatchObject([{ noConnection: { part: "db", share: refused } }]);
  expect(missRows(result, goal)).toContainEqual(expect.objectContaining({ kind: "full", what: "db" }));
  expect(sum(result.series.parts.connections?.db?.crowdedOutCount ?? [])).toBe(
    result.services?.db?.noConnection,
  );
  const node = { part: { id: "databases/db", name: "db", kind: "database" } } as Parameters<
    MapFigures["node"]
  >[0];
  expect(new MapFigures(result).node(node, 1).refused).toEqual(refused);
  expect(connectionsUnderSuspicion(scenario, result)).toHaveLength(1);
  expect(connectionChanges(scenario, result).map(({ overrides }) => overrides)).toEqual([
    ["databases.db.maxConnections=100"],
  ]);
});

test.each([
  ["the limit is high enough", ["databases.db.maxConnections=100"]],
  ["the caller's own pool is full", ["services.web.calls.db={pool: 5, whenFull: fail}"]],
  [
    "the database is down",
    ["databases.db.maxConnections=100", "faults=[{kind: loseServers, service: db, at: 5s}]"],
  ],
])("no refused connections are recorded if %s", async (_, set) => {
  expect((await run(load(SHOP, set))).series.parts).not.toHaveProperty("connections");
});

test("a limit is not blamed while calls hold its connections because they wait for a core", async () => {
  const result = await run(load(SHOP, ["databases.db.cores=2", "databases.db.reads.get=[logic: 200ms]"]));
  expect(result.series.parts.connections).toHaveProperty("db");
  expect([outOfConnections(result), result.goals?.[0]?.miss?.periods[0]?.noConnection]).toEqual([
    [],
    undefined,
  ]);
});
