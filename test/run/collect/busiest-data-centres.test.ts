import { expect, test } from "vitest";
import { fullAt } from "../../../src/result/parts/full-at.ts";
import { type Headroom, headroomByPart } from "../../../src/result/parts/headroom.ts";
import { run } from "../../../src/run/run.ts";
import { coarsestScale, sampledServices } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A third of the calls begin in c, whose two servers can take 67 a second. */
const ZONES = `version: 1
name: zones
defaults: neutral
run: {to: 30s}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {get: {background: [{rate: 240/s}]}}
requests: {get: {does: [call: ingress]}}
services:
  ingress: {servers: 3, threads: none, does: [call: api]}
  api: {servers: {a: 4, b: 4, c: 2}, routing: sameZone, threads: 10, queue: 10, cores: 1, does: [logic: 30ms]}`;

const runWith = (...overrides: string[]) => run(scenarioOf(ZONES, overrides));

test.each([
  ["overloaded", [], "c", 200],
  ["at half its load", ["traffic.load=0.5"], "c", 200],
  ["called by the access servers", ["requests.get.does=[call: api]"], "c", 200],
  [
    "spread like the access servers that call it",
    ["requests.get.does=[call: api]", "access.servers=4", "services.api.servers={a: 2, b: 2, c: 4}"],
    undefined,
    267,
  ],
  ["called from one data centre", ["traffic.load=0.4", "services.ingress.servers={a: 1}"], "a", 133],
  [
    "called from one without its servers",
    ["services.api.servers={a: 8, b: 2}", "traffic.load=0.5"],
    "b",
    167,
  ],
  ["spread like its callers", ["services.api.servers=9"], undefined, 300],
  ["called in any data centre", ["services.api.routing=anyZone"], undefined, 333],
])("A service that is %s is full when its busiest data centre is.", async (_, overrides, dataCentre, rps) => {
  const result = await runWith(...overrides);
  const room = headroomByPart(result).find(({ load }) => load.kind.metric === "coresUtilisation") as Headroom;
  expect(room.load.busiest?.dataCentre).toBe(dataCentre);
  expect((fullAt(result, room).rps ?? 0) / rps).toBeCloseTo(1, 1);
});

test("No data centre is the busiest if a fault leaves equal ones.", async () => {
  const { topology } = await runWith("services.api.servers=12", "faults=[{kind: loseIdc, idc: c, at: 5s}]");
  expect(topology.busiest).toBeUndefined();
});

/** At 54 calls a second, two servers that get a third of them are 90 % busy, and the mean of ten is 54 %. */
const LIMITED = [
  "traffic.get.background=[{rate: 54/s}]",
  "services.api.does=[logic: 100ms]",
  "budgets=[{id: room, figure: utilisation, of: services, parts: [api], max: 78%}]",
];

test.each([
  ["has unequal data centres", []],
  ["is limited in a period of its own", ["budgets.room.when={from: 3s, to: 27s}"]],
  ["stands beside an autoscaler", ["services.ingress.cores=1", "services.ingress.scaling={min: 3, max: 6}"]],
  [
    "loses servers in one data centre",
    [
      "services.api.servers={a: 4, b: 4, c: 4}",
      "faults=[{kind: loseServers, service: api, region: eu, in: c, servers: 2, at: 10s}]",
      "services.api.health={every: 1s}",
    ],
  ],
  [
    "is called by consumers",
    ["requests.get.does=[publish: jobs]", "queues.jobs={in: [a, b, c], consumers: 30, calls: api}"],
  ],
])("If a service %s, its budget and its headroom take the busiest data centre.", async (_, overrides) => {
  const uneven = await runWith(...LIMITED, ...overrides);
  const room = headroomByPart(uneven).find(({ load }) => load.kind.metric === "coresUtilisation") as Headroom;
  expect([uneven.goals?.[0]?.isKept, room.load.busiest?.dataCentre]).toEqual([false, "c"]);
  expect(Math.abs((uneven.goals?.[0]?.value ?? 0) - room.full.value)).toBeLessThan(0.12);
  const even = await runWith(...LIMITED, ...overrides, "services.api.routing=anyZone");
  expect(even.goals?.[0]?.isKept).toBe(true);
});

test("A budget on the utilisation of equal data centres is met.", async () => {
  const { goals } = await runWith(...LIMITED, "services.api.servers=12");
  expect(goals?.[0]?.isKept).toBe(true);
});

test("With few calls, chance makes none of equal data centres busier than their mean.", async () => {
  const fewCalls = ["traffic.get.background=[{rate: 6/s}]", "services.api.does=[logic: 900ms]"];
  const { goals, series } = await runWith(...LIMITED, "services.api.servers=12", ...fewCalls);
  const means = series.parts.services?.api?.coresUtilisation ?? [];
  expect(goals?.[0]?.value).toBeCloseTo(Math.max(...means.map(Number)), 3);
});

test("A budget on the busiest data centre is right at a coarse scale, which rounds no servers into unequal ones.", async () => {
  const large = ["traffic.load=20", "run.to=10s", "services.api.servers=240", "services.ingress.servers=120"];
  const k = coarsestScale(scenarioOf(ZONES, [...LIMITED, ...large]));
  const { goals } = await runWith(...LIMITED, ...large, `run.scale=1/${k}`);
  // 1,080 calls a second of 100 ms, on 240 cores.
  expect(goals?.[0]?.value).toBeCloseTo(0.45, 1);
  // A sampled service keeps its real servers.
  const isSampledWith = (...overrides: string[]) =>
    sampledServices(scenarioOf(ZONES, [...LIMITED, ...large, ...overrides]), 10).includes("api");
  expect([
    isSampledWith(),
    isSampledWith("budgets=[]"),
    isSampledWith("services.api.routing=anyZone"),
  ]).toEqual([true, false, false]);
});
