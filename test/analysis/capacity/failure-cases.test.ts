import { expect, test } from "vitest";
import { type FailureCase, failureCases, hardestCase } from "../../../src/analysis/capacity/failure-cases.ts";
import { peakWindow } from "../../../src/analysis/capacity/peak.ts";
import { withRequired } from "../../../src/analysis/experiment/budgets.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 10min, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 10min, rate: 2k/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, cores: 1, threads: 10, queue: 100k, does: [logic: 1ms]}}
`;
const CAMPUSES = "regions: [{id: eu, users: 100%, campuses: [a, b]}]";
const rush = (at: string) =>
  `traffic.page.rounds=[{name: sale, at: ${at}, frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 9k/s}, {after: 20s, rate: 0/s}]}]`;

const casesOf = (more = "", ...overrides: string[]) =>
  failureCases(withRequired(scenarioOf(SHOP + more, overrides)) as Scenario) as [
    FailureCase,
    ...FailureCase[],
  ];

test("The cases are the failures to survive, or else each campus, the largest first, or else a server.", () => {
  expect(casesOf()).toMatchObject([{ id: "server/web/down", isRequired: false }]);
  expect(casesOf(CAMPUSES, "services.web.servers={a: 1, b: 3}")).toMatchObject([
    { campus: "b" },
    { campus: "a" },
  ]);
  expect(casesOf(`${CAMPUSES}\nfailures: {survive: [server], contain: [campus]}`)).toMatchObject([
    { id: "server/web/down", isRequired: true },
    { id: "server/web/hangs", isRequired: true },
  ]);
});

test("Like parts are one case, which has the rows of them all.", () => {
  const [one, ...others] = casesOf(
    "sets: {count: 3}\nfailures: {survive: [cell/*/down]}",
    "services.web.shards=sets",
    "services.web.servers=6",
  );
  expect([one.rows.length, others]).toEqual([3, []]);
});

test("Guesses use the peak alone, unless a fault at another time may decide.", () => {
  expect(peakWindow(scenarioOf(SHOP, [rush("5min")]), {})).toMatchObject({ fromMs: 307_000, toMs: 340_000 });
  expect(peakWindow(scenarioOf(`${SHOP}faults: [{kind: loseServers, service: web, at: 9min}]`), {})).toEqual(
    {},
  );
});

test.each([
  ["one of two in a set", ["services.web.shards=sets"], "web"],
  ["not one of eight that share their load", [], "api"],
])("The server that a system can least spare is %s.", (_, overrides, service) => {
  const scenario = scenarioOf(SHOP, [
    "sets.count=4",
    "services.web={servers: 8, cores: 1, threads: 20, does: [logic: 2.4ms, call: api]}",
    "services.api={servers: 3, cores: 1, threads: 20, does: [logic: 0.75ms]}",
    ...overrides,
  ]);
  expect(hardestCase(scenario)?.failure.faults).toMatchObject([{ service }]);
});
