import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { serversPerShard } from "../../../src/scenario/places/service-places.ts";
import { untestedIn } from "../../../src/scenario/reasoning/tested/untested.ts";
import type { ServiceSpec } from "../../../src/scenario/services/work.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { verdictsOf } from "../laws/verdicts-of.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: 1min, drain: 30s}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-a, us-b]}, {id: eu, users: 50%, campuses: [eu-a]}]
lines: [{id: main, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}, {id: backup, between: [us, eu], bandwidth: 1Gbps, delay: 50ms}]
traffic: {page: {background: [{from: 0s, to: 1min, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: {us: 2, eu: 2}, threads: 100, does: [call: api], calls: {api: {}}}
  api: {servers: {us-a: 1}, threads: 100, does: [logic: 2ms]}
queues: {jobs: {consumers: 4}}
budgets: [{id: up, figure: availability, min: 90%}]
`;
const runWith = (...set: string[]) => run(scenarioOf(SHOP, set));
const figureWith = async (budget: string, ...set: string[]) =>
  (await runWith(`budgets=[{id: it, ${budget}}]`, ...set)).goals?.[0]?.value;
const AVAILABLE = "figure: availability, min: 1%";
const APART = "faults=[{kind: partitionRegions, between: [us, eu], at: 10s, for: 20s}]";
const LOCAL = "services.api.servers={us: 2, eu: 2}";

test("a call to another region takes the line there and back, and counts once", async () => {
  const { goals, services, series } = await runWith(
    "budgets=[{id: eu, figure: latency, step: page, clock: service, quantile: 50%, regions: [eu], max: 1s}]",
  );
  expect(goals?.[0]?.value).toBeCloseTo(83, -1);
  expect(services?.api?.calls).toBe(services?.web?.calls);
  expect(Object.keys(series.parts.services ?? {})).not.toContain("api:eu");
});

test("answers of 100 kB at 20 a second get through 8 Mbps half of the time", async () => {
  const set = ["lines.0.bandwidth=8Mbps", "services.web.calls.api={timeout: 2s, bytes: {down: 100kB}}"];
  expect(await figureWith(`${AVAILABLE}, regions: [eu]`, ...set)).toBeLessThan(0.55);
  expect(await figureWith(`${AVAILABLE}, regions: [eu]`, ...set, "lines.0.bandwidth=1Gbps")).toBeGreaterThan(
    0.99,
  );
});

test("a central service gets the load of all regions, so 102 % do not pass", async () => {
  const { goals } = await runWith("services.api.cores=1", "services.api.does.0.logic=25.5ms");
  expect(goals?.[0]).toMatchObject({ isKept: null, unsettled: expect.any(String) });
});

test("calls without a timeout give their threads back when the path works again", async () => {
  expect(await figureWith(`${AVAILABLE}, when: {from: 40s, to: 1min}`, APART)).toBeGreaterThan(0.99);
});

test("a service is lost with the campus that it names, and with no other", async () => {
  const after = (idc: string) =>
    figureWith(
      `${AVAILABLE}, regions: [eu], when: {from: 20s, to: 1min}`,
      `faults=[{kind: loseIdc, idc: ${idc}, at: 10s}]`,
    );
  expect(await after("us-a")).toBe(0);
  expect(await after("us-b")).toBeGreaterThan(0.99);
});

test("messages age at their publisher, and are missing if they never arrive", async () => {
  const set = [
    LOCAL,
    "services.api.does=[publish: jobs]",
    "queues.jobs.in=[eu-a]",
    "queues.jobs.allowedLag=5s",
  ];
  const forGood = "faults=[{kind: partitionRegions, between: [us, eu], at: 10s}]";
  expect(await figureWith("figure: queueAge, queue: jobs, max: 1s", ...set, APART)).toBeCloseTo(21_500, -4);
  expect(await figureWith("figure: wrongRecords, of: jobs, max: 0", ...set, APART)).toBe(0);
  expect(await figureWith("figure: queueAge, queue: jobs, max: 1s", ...set, forGood)).toBeGreaterThan(50_000);
  expect(await figureWith("figure: wrongRecords, of: jobs, max: 0", ...set, forGood)).toBeGreaterThan(900);
});

test("a full queue refuses publishers in other places, too", async () => {
  const full = "queues.jobs={in: [us-b], consumers: 1, serviceTime: 50ms, depthMax: 20, whenFull: refuse}";
  expect(await figureWith(AVAILABLE, "requests.page.does=[publish: jobs]", full)).toBeCloseTo(0.5, 1);
});

test.each([
  ["lag: 8s", [], 0, 100],
  ["factor: 800", [], 0, 100],
  // 8 s of backlog shrink by a quarter of a second each second, and the window begins 10 s after the fault.
  ["lag: 8s", ["sets.storage.catchUp=1.25"], 2500, 6000],
])("the lag of a replica with %s ends when its backlog is applied %j", async (slow, more, low, high) => {
  const set = [
    "services.api.does=[write: 1]",
    "sets.storage.asyncLag=10ms",
    `faults=[{kind: slowReplicas, sets: all, replica: 2, ${slow}, at: 0s, for: 20s}]`,
    ...more,
  ];
  expect(await figureWith("figure: lag, max: 1s", ...set)).toBeGreaterThan(7900);
  const later = await figureWith("figure: lag, max: 1s, when: {from: 30s, to: 1min}", ...set);
  expect(later).toBeGreaterThanOrEqual(low);
  expect(later).toBeLessThan(high);
});

test("a fault of 10 s leaves no lag of a minute", async () => {
  const slow = "faults=[{kind: slowReplicas, sets: all, replica: 2, factor: 6000, at: 5s, for: 10s}]";
  expect(
    await figureWith(
      "figure: lag, max: 1s",
      "services.api.does=[write: 1]",
      "sets.storage.asyncLag=10ms",
      slow,
    ),
  ).toBeLessThan(10_100);
});

test.each([
  ["kind: cutLine, line: backup", [], true],
  ["kind: cutLine, line: main", [LOCAL], false],
  ["kind: cutLine, line: main", [LOCAL, "services.api.does=[publish: jobs]", "queues.jobs.in=[us-a]"], true],
  ["kind: loseServers, service: api, region: eu", [], false],
  ["kind: loseServers, service: api, region: eu, off: true", [], true],
  ["kind: loseServers, service: api, region: eu", [LOCAL], true],
  ["kind: loseServers, service: api, region: eu", [LOCAL, "services.web.servers={us: 2}"], false],
  ["kind: cutOffCampus, idc: us-b", ["services.web.servers={us-a: 2, eu: 2}"], false],
  ["kind: grayService, service: web, slower: 9", [], false],
  ["kind: grayService, service: web, delay: 9s", [], true],
  ["kind: stopConsumers, queue: jobs", [], false],
  ["kind: crashReplica, set: set-00, replica: 1", [], false],
  ["kind: crashReplica, set: set-00, replica: 1", ["services.api.does=[read: 1]"], true],
  ["kind: crashReplica, set: set-00, replica: 1, for: 5s", ["run.begin=30s"], true],
])("a fault with %s and %j lets budgets pass: %s", (fault, set, passes) => {
  const scenario = scenarioOf(SHOP, [`faults=[{${fault}, at: 10s}]`, ...set]);
  expect(untestedIn(scenario).map(({ path }) => path)).toEqual(passes ? [] : ["faults.0"]);
});

test("a fault that acts on nothing takes the pass from the budgets that overlap it, and leaves a miss", async () => {
  const budgets = [
    `{id: before, ${AVAILABLE}, when: {from: 0s, to: 30s}}`,
    `{id: during, ${AVAILABLE}}`,
    "{id: missed, figure: latency, step: page, quantile: 50%, max: 1ms}",
  ];
  expect(
    await verdictsOf(
      SHOP,
      "faults=[{kind: stopConsumers, queue: jobs, at: 30s}]",
      `budgets=[${budgets.join()}]`,
    ),
  ).toEqual({ before: "pass", during: "no data", missed: "fail" });
});

test.each([
  ["services.api.servers={us-c: 1}", "services.api.servers"],
  ["services.api.servers={us: 1, us-a: 1}", "services.api.servers"],
  ["services.api.servers={us: 0}", "services.api.servers"],
  ["queues.jobs.in=[us-c]", "queues.jobs.in"],
  ["queues.jobs.in=[us-a, eu-a]", "queues.jobs.in"],
])("%s is refused", (set, key) => {
  expect(() => scenarioOf(SHOP, [set])).toThrow(key);
});

test("a new total of servers is divided like the servers that a service names", () => {
  const scenario = scenarioOf(SHOP, ["services.web.servers={us: 4, eu: 1}"]);
  const web = scenario.services?.web as ServiceSpec;
  expect([0, 1].map((region) => serversPerShard(scenario, region, web, 20))).toEqual([[16], [4]]);
});

const LOST_WRITES = "figure: count, of: staleness.lostWrites, max: 0";
const CUT_AND_LOST = [
  "services.web={threads: 100, does: [write: 1]}",
  "faults=[{kind: partitionRegions, between: [us, eu], at: 10s}, {kind: loseRegion, region: us, at: 30s}]",
];

test.each(["leader", "leaderless"])(
  "writes that only a lost region has are lost without a promotion, too (%s)",
  async (mode) => {
    const storage = `sets.storage={mode: ${mode}, write: 1, placement: [0, 1, 0], regions: [0, 0, 1]}`;
    expect(await figureWith(LOST_WRITES, ...CUT_AND_LOST, storage)).toBeCloseTo(20 * 20, -2);
  },
);

test("lost writes get no verdict if no replica is left", () => {
  const scenario = scenarioOf(SHOP, [...CUT_AND_LOST, `budgets=[{id: rpo, ${LOST_WRITES}}]`]);
  expect(untestedIn(scenario).map(({ path }) => path)).toContain("budgets.0");
});

test("the blast radius gets no verdict if only consumers call the cells", () => {
  const cells = [LOCAL, "services.api.shards=sets", "budgets=[{id: few, figure: blastRadius, max: 25%}]"];
  const byConsumers = ["requests.page.does=[publish: jobs]", "queues.jobs.calls=web"];
  expect(untestedIn(scenarioOf(SHOP, cells))).toEqual([]);
  expect(untestedIn(scenarioOf(SHOP, [...cells, ...byConsumers]))).toMatchObject([{ path: "budgets.0" }]);
});
