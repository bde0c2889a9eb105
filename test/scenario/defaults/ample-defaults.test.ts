import { sum } from "d3-array";
import { expect, test } from "vitest";
import { sizesOf } from "../../../src/analysis/capacity/order/sizes.ts";
import { headroomByPart } from "../../../src/result/parts/headroom.ts";
import { run } from "../../../src/run/run.ts";
import { assumptionsOf } from "../../../src/scenario/reasoning/parameters/assumptions.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { sizeParametersOf } from "../../../src/scenario/reasoning/parameters/levers.ts";
import { scaleLimits } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../small.ts";

/** A million requests a second, and nothing but one service is described. */
const LARGE = `version: 1
name: large
defaults: neutral
run: {to: 20s, scale: 1/5000}
client: {retries: 0}
bytes: {other: {up: 2kB, down: 50kB}, service: 40kB}
regions:
  - {id: east, users: 30%, campuses: [east-1]}
  - {id: west, users: 70%, campuses: [west-1]}
traffic: {page: {background: [{rate: 1M/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: {east: 100000}, threads: 100, cores: 4, does: [logic: 1ms]}}
`;
const LOST_CARRIER = [
  "access.failover=0s",
  "faults=[{kind: loseEntry, region: west, carrier: fixed, at: 1s}]",
];
const SMALL_LOAD = "traffic.load=0.0001";

const keysOf = (sizes: readonly { key: string }[]) => sizes.map(({ key }) => key);

async function errorShare(set: readonly string[]): Promise<number> {
  const { totals } = await run(load(LARGE, set));
  const { offered = 0, answered = {} } = totals.page ?? {};
  return 1 - sum(Object.values<number>(answered)) / offered;
}

/** The families of the components that are more than 15 % busy, apart from the service. */
async function busyFamilies(...set: string[]): Promise<Set<string>> {
  const rooms = headroomByPart(await run(load(LARGE, set)));
  const busy = rooms.filter(({ load, full }) => load.name !== "web" && full.value > 0.15);
  return new Set(busy.map(({ load }) => load.kind.family));
}

test("Components that a file does not describe stay nearly idle at any load.", async () => {
  expect(await busyFamilies()).toEqual(new Set());
  expect(await busyFamilies("traffic.load=20", "run.scale=1/100000")).toEqual(new Set());
  expect(await busyFamilies("access.serviceTime=200ms")).toEqual(new Set());
});

test("A size that the file writes keeps its limit, even if it equals the usual default.", async () => {
  expect(await busyFamilies("access.servers=638")).toEqual(new Set(["clusters"]));
  expect(await busyFamilies("carriers.downlink.bandwidth=100Gbps")).toEqual(new Set(["carriers"]));
  expect(await busyFamilies("lines.east-west-main.bandwidth=100Gbps")).toEqual(new Set(["lines"]));
});

test("The default interconnect carries the users of a lost carrier, and a written one keeps its limit.", async () => {
  expect(await errorShare(LOST_CARRIER)).toBeLessThan(0.01);
  expect(await errorShare([...LOST_CARRIER, "carriers.interconnect.down=1.68Gbps"])).toBeGreaterThan(0.2);
});

test.each([1, 20])(
  "No default limits the scale to over 100 simulated requests a second, at the load %d.",
  (factor) => {
    const limits = scaleLimits(load(LARGE, [...LOST_CARRIER, `traffic.load=${factor}`]));
    const ofDefaults = limits.filter(([cause]) => !cause.includes("web")).flatMap(([, ks]) => ks);
    expect((factor * 1e6) / Math.min(...ofDefaults)).toBeLessThan(100);
  },
);

test("A small system keeps the usual defaults.", () => {
  const { access, carriers, lines } = load(LARGE, [SMALL_LOAD]);
  expect([access.servers, carriers.downlink.bandwidth, carriers.interconnect.down]).toEqual([
    638, 1e11, 1.68e9,
  ]);
  expect(lines.map(({ bandwidth }) => bandwidth)).toEqual([1e11, 4e10]);
});

test("A default that has grown does not count as the user's value.", () => {
  const marks = assumptionsOf(load(LARGE)).filter(({ path }) => path.endsWith(".bandwidth"));
  expect(new Set(marks.map(({ mark }) => mark))).toEqual(new Set(["assumed"]));
});

test("Fixes and plans can buy only the components that a file describes.", async () => {
  const result = await run(load(LARGE, ["run.to=1s"]));
  const bought = (...set: string[]) => new Set(keysOf(sizesOf(load(LARGE, set), result)));
  expect(keysOf(sizeParametersOf(load(LARGE))).filter((key) => !/^(services|sets)\./.test(key))).toEqual([]);
  expect(bought("access.cores=8")).toEqual(bought());
  const described = bought("access.workers=50", "carriers.uplink.bandwidth=1000Gbps");
  expect([...described].filter((key) => !bought().has(key))).toEqual([
    "access.servers",
    "carriers.uplink.bandwidth",
  ]);
});

test("A fix for a carrier's written link leaves its other link to the default.", () => {
  const sizes = sizeParametersOf(load(LARGE, ["carriers.uplink.bandwidth=1Gbps"]));
  expect(sizes.find(({ key }) => key.startsWith("carriers."))?.size.keys).toEqual([
    "carriers.uplink.bandwidth",
  ]);
});

test("A bill has only the bandwidth that a file states.", () => {
  const prices = "costs={bandwidth: 1 EUR/Gbps/month, carrierBandwidth: 10 EUR/Gbps/month}";
  expect(billOf(load(LARGE, [prices]))?.total).toBe(0);
  expect(billOf(load(LARGE, [prices, "carriers.uplink.bandwidth=1Gbps"]))?.total).toBe(40);
});
