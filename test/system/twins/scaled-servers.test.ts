// Divided servers and single servers, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { serverPlaces } from "../../../src/run/server-places.ts";
import { coarsestScaleIfBusy } from "../../../src/scenario/scale/scale-notes.ts";
import { load } from "../../scenario/small.ts";

/** The cores of api are 60 % busy. */
const SYSTEM = `version: 1
name: servers
defaults: neutral
run: {to: 12s}
client: {retries: 0}
traffic: {page: {background: [{rate: 4000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 120, threads: none, does: [call: api], calls: {api: {timeout: 1s}}}
  api: {servers: 100, cores: 2, threads: 100, health: {every: 2s}, does: [logic: {exponential: 30ms}]}
`;
const REGIONS =
  "regions=[{id: a, users: 70%, campuses: [a1, a2]}, {id: b, users: 30%, campuses: [b1, b2, b3]}]";

const faults = (...list: string[]) => `faults=[${list.map((keys) => `{service: api, ${keys}}`)}]`;
const lose = (servers: number, when = "at: 2s, for: 8s") => `kind: loseServers, servers: ${servers}, ${when}`;
const api = (keys: string) => `services.api={threads: 100, ${keys}}`;
/** The coarsest scale at which api does not keep its real size as a light service. */
const scaleOf = (...overrides: string[]) => coarsestScaleIfBusy(load(SYSTEM, overrides), ["services.api"]);

async function metricsAt(k: number, overrides: readonly string[]) {
  const result = await run(load(SYSTEM, [...overrides, `run.scale=1/${k}`]));
  const requests = result.totals.page;
  return {
    result,
    errorRate: 1 - (requests?.answered.full ?? 0) / (requests?.offered ?? 0),
    medianMs: result.latencyMs.page?.service.p50 ?? 0,
    p99Ms: result.latencyMs.page?.service.p99 ?? 0,
    portions: result.incidents?.map(({ hit }) => hit?.portion),
  };
}

/** Runs a system at 1/1, and at its coarsest scale, which must be the expected one. */
async function twins(k: number, overrides: readonly string[]) {
  expect(scaleOf(...overrides)).toBe(k);
  return { real: await metricsAt(1, overrides), scaled: await metricsAt(k, overrides) };
}

const relativeError = (scaled: number, real: number) => Math.abs(scaled / real - 1);

const EIGHT_CORES = "services.api={servers: 5, cores: 8, threads: 200, does: [logic: {exponential: 10ms}]}";

test("A divided server works at its real speed.", async () => {
  const { real, scaled } = await twins(40, [EIGHT_CORES, "traffic.load=0.3"]);
  expect(relativeError(scaled.medianMs, real.medianMs)).toBeLessThan(0.25);
});

test.each([0.5, 0.9, 0.99, 1.1])(
  "At the load %d, a divided service looks no better than it is.",
  async (share) => {
    const { real, scaled } = await twins(40, [EIGHT_CORES, `traffic.load=${share}`]);
    expect(scaled.errorRate).toBeGreaterThanOrEqual(0.8 * real.errorRate);
    expect(scaled.p99Ms).toBeGreaterThan(0.9 * real.p99Ms);
  },
);

test("A slowdown fills the threads of a divided service as it fills the real threads.", async () => {
  const { real, scaled } = await twins(50, [
    api("servers: 10, does: [wait: {exponential: 100ms}]"),
    faults("kind: grayService, slower: 4, at: 2s, for: 8s"),
  ]);
  expect(relativeError(scaled.errorRate, real.errorRate)).toBeLessThan(0.15);
});

test("A lost data centre takes its share of a divided service.", async () => {
  const overrides = [
    REGIONS,
    api("servers: {a: 14, b: 6}, cores: 16, does: [logic: 5ms]"),
    "faults=[{kind: loseIdc, idc: b2, at: 2s, for: 8s}]",
  ];
  const { real, scaled } = await twins(10, overrides);
  expect(relativeError(scaled.errorRate, real.errorRate)).toBeLessThan(0.1);
  const places = serverPlaces(load(SYSTEM, overrides), 10).get("api");
  expect(Object.fromEntries(places ?? [])).toEqual({ a1: 1, a2: 1, b1: 1, b2: 1, b3: 1 });
});

test("A fault of all servers takes each simulated server of each divided shard.", async () => {
  const shards = api("servers: 24, cores: 4, shards: 4, does: [logic: 5ms]");
  const { real, scaled } = await twins(24, [shards, faults(lose(24))]);
  expect(relativeError(scaled.errorRate, real.errorRate)).toBeLessThan(0.05);
});

const ZONES = "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]";
const readsOfDatabase = (keys: string) => [
  "databases.store={primary: a, maxConnections: 100000, reads: {get: [wait: 0.1ms]}}",
  `services.api.does=[logic: {exponential: 30ms}, {call: store/get, ${keys}}]`,
];
const CALLS_IN_ZONE = [
  "services.store={servers: 3000, threads: none, routing: sameZone, does: [wait: 1ms]}",
  "services.api.does=[logic: {exponential: 30ms}, call: store]",
];

test.each<[string, number, string[]]>([
  ["nothing that depends on single servers", 66, []],
  ["a hedged call", 10, ["services.web.calls.api.hedge=50ms"]],
  [
    "a timeout of a caller's caller",
    12,
    [
      "services.front={servers: 500, threads: none, does: [call: web], calls: {web: {timeout: 180ms}}}",
      "requests.page.does=[call: front]",
    ],
  ],
  ["an action that adds servers", 10, ["actions=[{set: services.api.servers, to: 140, at: 1s}]"]],
  ["pools to each server", 10, ["services.web.calls.api={pool: 100, whenFull: wait, poolTo: server}"]],
  ["health checks that fail by chance", 10, [faults("kind: grayService, failures: 30%, at: 2s")]],
  ["calls that stay in their zone", 10, [ZONES, ...CALLS_IN_ZONE]],
  ["reads from the nearest instance", 10, [ZONES, ...readsOfDatabase("from: nearest")]],
  ["a few round trips between zones", 66, [ZONES, ...readsOfDatabase("times: 2")]],
  ["many round trips between zones", 10, [ZONES, ...readsOfDatabase("times: 80")]],
  ["unequal shards", 1, [api("servers: 7, shards: 2, cores: 32, does: [logic: 30ms]")]],
])("A service with %s allows the scale 1/%i.", (_, k, overrides) => {
  expect(scaleOf(...overrides)).toBe(k);
});

test("Lost servers are rounded for each set.", () => {
  expect(scaleOf(faults(lose(60)))).toBe(12);
  expect(scaleOf(faults(lose(60)), "sets.count=4", "services.api.shards=sets")).toBe(3);
});

test.each<[string, number, string[]]>([
  ["one lost server", 40, [faults(lose(1))]],
  ["overlapping faults", 40, [faults(lose(2), lose(3, "at: 4s, for: 5s"))]],
  ["a fault that is split in two", 24, [faults(lose(2, "at: 2s, for: 3s"), lose(2, "at: 5s, for: 5s"))]],
  ["silent servers", 40, [faults("kind: grayService, silent: 100%, servers: 2, at: 2s, for: 8s")]],
  ["immediate retries", 40, [faults(lose(3)), "services.web.calls.api.retries=1"]],
  ["hedged calls", 10, [faults(lose(2)), "services.web.calls.api.hedge=50ms"]],
  ["three lost servers of four sets", 16, [faults(lose(3)), "sets.count=4", "services.api.shards=sets"]],
  ["unequal regions", 20, [faults(lose(1)), REGIONS]],
  ["an autoscaler", 10, [faults(lose(4)), "services.api.scaling={min: 100, max: 200, target: 70%}"]],
])("With %s, dead servers get their share of the calls at 1/%i.", async (_, k, overrides) => {
  const { real, scaled } = await twins(k, overrides);
  expect(relativeError(scaled.errorRate, real.errorRate)).toBeLessThan(0.15);
  expect(scaled.portions).toEqual(real.portions);
});

test("The other servers take over the load of single servers, and show it in their utilisation.", async () => {
  const { real, scaled } = await twins(40, [
    faults(lose(5, "at: 0s")),
    "run.to=20s",
    "services.api.does=[logic: 30ms]",
  ]);
  const [realShare, scaledShare] = [real, scaled].map(
    ({ result }) => result.series.parts?.services?.api?.coresUtilisation?.[1],
  );
  expect(realShare).toBeCloseTo(0.6 / 0.95, 1);
  expect(relativeError(scaledShare ?? 0, realShare ?? 0)).toBeLessThan(0.025);
});

test.each<[string, string[]]>([
  ["is slow", [faults("kind: grayService, slower: 10, servers: 1, at: 2s")]],
  ["is frozen", [faults("kind: grayService, frozen: true, servers: 1, at: 2s")]],
  ["attracts calls", [faults(lose(1)), "services.api.choose=leastBusy"]],
  ["is replaced", [faults(lose(1)), "services.api.scaling={min: 100, max: 200, replaceAfter: 2s}"]],
  ["gets hardly any calls", [faults(lose(1, "at: 2s, for: 200ms"))]],
])("A single server that %s needs 1/1.", (_, overrides) => {
  expect(scaleOf(...overrides)).toBe(1);
});
