import { expect, test } from "vitest";
import { SHAKE } from "../../../src/model/base/step.ts";
import { World } from "../../../src/model/world.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { smallNight } from "../laws/small-night.ts";
import { faults } from "../lines/three-regions.ts";
import { availability, oneRegion } from "./one-region.ts";

const ONLY_A = "regions=[{id: main, users: 100%, campuses: [a]}]";
const BUSY = "traffic.get.background=[{rate: 200/s}]";
const callsProvider = (time: string) => [
  "requests.get={does: [call: provider], timeout: 30s}",
  `partners={provider: {serviceTime: ${time}}}`,
];

test.each([
  ["loseRegion, region: main, at: 19s", 0],
  ["loseRegion, region: main, at: 19s, for: 100ms", 0],
  ["loseIdc, idc: main-2, at: 19s", 2 / 3],
  ["loseRegion, region: main, at: 35s", 1],
])("an access server that goes down answers none of its open requests: %s", async (fault, share) => {
  expect(await availability(10, 18, ...callsProvider("10s"), faults(fault))).toBeCloseTo(share, 1);
});

test.each([
  ["at: 19s", 2 / 3],
  ["at: 19s, for: 5s", 5 / 6],
  ["at: 19s, for: 500ms", 1],
])("an access server loses the responses that it sends while it is isolated: %s", async (period, share) => {
  // The responses leave from 20 s to 28 s.
  const isolated = faults(`isolateCampus, idc: main-2, ${period}`);
  expect(await availability(10, 18, ...callsProvider("10s"), isolated)).toBeCloseTo(share, 1);
});

test.each(["loseIdc", "isolateCampus"])(
  "waiting requests return their places in the overload control after %s",
  async (kind) => {
    const access =
      "access={servers: 3, workers: 5, failover: 1s, overload: {kind: boundedQueue, length: 10}}";
    const slowThenLost = faults(
      "grayPartner, partner: provider, delay: 5s, at: 0s, for: 10s",
      `${kind}, idc: main-2, at: 9s, for: 10s`,
    );
    expect(await availability(25, 40, ...callsProvider("100ms"), access, slowThenLost)).toBe(1);
  },
);

test("the audit of a run finds a place that an overload control has lost", () => {
  const scenario = smallNight("access.blocking=true", "access.overload={kind: concurrencyLimit, limit: 10}");
  const world = new World(scenario, { seed: "audit", k: 1000, fromMs: 0, toMs: 1000, warmUpMs: 0 });
  const workers = world.edges[0]?.journey.workers;
  expect(workers?.audit()).toEqual([]);
  workers?.servers[0]?.checkOverload(0, SHAKE, -1, 0);
  expect(workers?.audit()).toHaveLength(1);
});

test("a restarted access server has all its workers", async () => {
  const set = [...callsProvider("10ms"), ONLY_A, "access={servers: 1, workers: 10, queueMax: 0}"];
  const stuck = "grayPartner, partner: provider, delay: 25s, at: 0s, for: 5s";
  expect(await availability(8, 20, ...set, faults(stuck))).toBe(0);
  expect(await availability(8, 20, ...set, faults(stuck, "loseIdc, idc: a, at: 6s, for: 1s"))).toBe(1);
});

test("a restarted access server has a new overload control", async () => {
  const set = [
    ...callsProvider("10ms"),
    ONLY_A,
    "access={servers: 1, overload: {kind: tokenBucket, rate: 1/s, burst: 200}}",
  ];
  expect(await availability(22, 27, ...set)).toBeLessThan(0.1);
  expect(await availability(22, 27, ...set, faults("loseIdc, idc: a, at: 20s, for: 1s"))).toBe(1);
});

test("an earlier loss of a data centre does not shorten the failover of its clients", async () => {
  const twice = faults("loseIdc, idc: main-2, at: 2s, for: 1s", "loseIdc, idc: main-2, at: 15s");
  expect(await availability(20, 30, "access.failover=15s", twice)).toBeCloseTo(2 / 3, 1);
  expect(await availability(31, 40, "access.failover=15s", twice)).toBe(1);
});

test("clients return to their only data centre as soon as it is back", async () => {
  expect(
    await availability(25, 35, ONLY_A, "access.failover=15s", faults("loseIdc, idc: a, at: 4s, for: 16s")),
  ).toBe(1);
});

test.each(["workers: 80, queueMax: 20", "overload: {kind: tokenBucket, rate: 80/s, burst: 20}"])(
  "a lost data centre takes its capacity from a shared simulated server: %s",
  async (limit) => {
    const set = [
      ...callsProvider("1s"),
      BUSY,
      "run.scale=1/2",
      `access={servers: 3, failover: 1s, ${limit}}`,
    ];
    // Two servers carry 160 of 200 requests a second.
    expect(await availability(10, 40, ...set, faults("loseIdc, idc: main-2, at: 5s"))).toBeCloseTo(0.8, 1);
    expect(
      await availability(15, 40, ...set, faults("loseIdc, idc: main-2, at: 5s, for: 5s")),
    ).toBeGreaterThan(0.98);
  },
);

test.each([
  [3, 50],
  [30, 5],
])("the concurrency limit of %i blocking servers holds at the coarsest scale", async (servers, limit) => {
  const set = [
    ...callsProvider("1s"),
    BUSY,
    `access={servers: ${servers}, overload: {kind: concurrencyLimit, limit: ${limit}}}`,
  ];
  const k = coarsestScale(oneRegion(...set));
  const real = await availability(10, 40, ...set, "run.scale=1/1");
  // 150 places carry at most 150 of 200 requests a second.
  expect(real).toBeLessThan(0.75);
  expect(await availability(10, 40, ...set, `run.scale=1/${k}`)).toBeCloseTo(real, 1);
});
