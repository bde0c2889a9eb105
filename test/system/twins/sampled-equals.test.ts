// Samples that equal sets share, and that stand for many calls with few, compared with the same system at 1/1.
import { expect, onTestFinished, test, vi } from "vitest";
import { SampleWork } from "../../../src/model/services/sample/sample-work.ts";
import { run } from "../../../src/run/run.ts";
import { sharesSample } from "../../../src/scenario/reasoning/scale/equal-shards.ts";
import { sampleCallsIn } from "../../../src/scenario/reasoning/scale/sample-calls.ts";
import { bundleSize } from "../../../src/scenario/reasoning/scale/sample-size.ts";
import { load } from "../../scenario/small.ts";
import { errors, expectAlike, type Metric, meanMs, meanOf, medianMs, twinsAt } from "./scaled-twins.ts";

const HEAD = "version: 1\nname: sampled\ndefaults: neutral\nclient: {retries: 0}\n";

/** The events of a run, with those of its samples. */
const eventsAt = async (k: number, text: string, overrides: readonly string[] = []): Promise<number> =>
  (await run(load(text, overrides), { k })).events;

const SETS = `${HEAD}run: {to: 10s}
traffic: {page: {background: [{rate: 4000/s}]}}
requests: {page: {does: [call: web]}}
sets: {count: 8, storage: {commits: 100k/s}}
services:
  web: {shards: sets, servers: 32, cores: 2, threads: 20, queue: 20, does: [logic: {exponential: 8ms}, write: 1]}
`;

test.each<[name: string, overrides: string[]]>([
  [
    "a fault slows its servers",
    ["faults=[{kind: grayService, service: web, cell: set-03, slower: 4, at: 3s, for: 6s}]"],
  ],
  [
    "it has the only hot row",
    [
      "items={seat: {count: 8000, stock: 1M, hot: {count: 1, share: 10%}, turn: 4ms}}",
      "services.web.does=[logic: {exponential: 4ms}, take: seat]",
    ],
  ],
])("One of eight equal sets has its real errors if %s.", async (_, overrides) => {
  const twins = await twinsAt(4, SETS, overrides, 1);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(0.01);
  expectAlike(twins, errors, 1.25);
});

test("Overloaded sets have their real errors while another set joins them.", async () => {
  const twins = await twinsAt(
    4,
    SETS,
    [
      "sets={count: 7, joins: [{at: 5s}], health: {maskedMax: 0%}, storage: {commits: 100k/s}}",
      "requests.page.home=new",
      "services.web.servers=16",
    ],
    1,
  );
  expect(meanOf(twins.real, errors)).toBeGreaterThan(0.01);
  expectAlike(twins, errors, 1.25);
});

test("Sets that share a sample each use their own connections to a service with a limit.", async () => {
  const twins = await twinsAt(
    8,
    SETS,
    [
      "services.web.does=[logic: {exponential: 2ms}, call: db]",
      "services.web.calls={db: {pool: 4, poolMin: 0, whenFull: wait}}",
      "services.db={shards: sets, servers: 8, threads: none, maxConnections: 1000, does: [wait: {exponential: 25ms}]}",
    ],
    1,
  );
  expectAlike(twins, meanMs, 1.15);
});

const SHARDS = `${HEAD}run: {to: 15s}
traffic: {page: {background: [{rate: 40k/s}]}, export: {background: [{rate: 0/s}]}}
requests: {page: {does: [call: store/get]}, export: {does: [call: store/scan]}}
services:
  store: {shards: 16, servers: 64, cores: 1, threads: none, does: {get: [logic: {exponential: 0.8ms}], scan: [logic: 2s]}}
`;

test("Equal shards share a sample, unless a rare long call can stall one of them.", async () => {
  const withExports = ["traffic.export.background=[{rate: 0.1/s}]"];
  expect(sharesSample(load(SHARDS), "store", 200)).toBe(true);
  expect(sharesSample(load(SHARDS, withExports), "store", 200)).toBe(false);
  const ofOneShard = await eventsAt(200, SHARDS, ["services.store.shards=1"]);
  expect(await eventsAt(200, SHARDS)).toBeLessThan(1.2 * ofOneShard);
});

test("Busy shards with retries keep their own chance, which the calm ones share.", async () => {
  const retried = [
    "run.to=4s",
    "requests.page.does=[call: gate]",
    "services.gate={servers: 4, threads: none, does: [call: store/get], calls: {store: {retries: 1}}}",
  ];
  const growthAt = async (rate: string) => {
    const overrides = [...retried, `traffic.page.background=[{rate: ${rate}}]`];
    const withoutRetries = await eventsAt(100, SHARDS, [...overrides, "services.gate.calls.store.retries=0"]);
    return (await eventsAt(100, SHARDS, overrides)) / withoutRetries;
  };
  expect(await growthAt("40k/s")).toBeLessThan(1.1);
  expect(await growthAt("78k/s")).toBeGreaterThan(1.3);
});

test.each(["{kind: tokenBucket, rate: 1000/s}", "{kind: concurrencyLimit, limit: 100}", "{kind: dagor}"])(
  "The overload control %s costs a sample nothing while it is far from acting.",
  async (control) => {
    const withoutControl = await eventsAt(400, SHARDS);
    expect(await eventsAt(400, SHARDS, [`services.store.overload=${control}`])).toBeLessThan(
      1.2 * withoutControl,
    );
  },
);

test.each([
  ["calm", []],
  ["never calm", ["services.store.overload={kind: adaptiveLimit}"]],
])("The forecast of sample calls is within a factor of two if shards are %s.", async (_, overrides) => {
  const scenario = load(SHARDS, overrides);
  const calls = vi.spyOn(SampleWork.prototype, "call");
  onTestFinished(() => calls.mockRestore());
  await run(scenario, { k: 400 });
  const ratio = sampleCallsIn(scenario, 400, {}) / calls.mock.calls.length;
  expect(ratio).toBeGreaterThan(1 / 2);
  expect(ratio).toBeLessThan(2);
});

const PROXY = `${HEAD}run: {to: 12s}
traffic: {page: {background: [{rate: 8000/s}]}}
requests: {page: {does: [call: proxy]}}
partners: {origin: {serviceTime: {exponential: 10ms}}}
services:
  proxy: {servers: 2, cores: 2, threads: 2000, queue: 500, does: [logic: {exponential: 0.3ms}, call: origin]}
`;

test.each<[name: string, metric: Metric, faults: string]>([
  ["it is healthy", medianMs, "[]"],
  ["its cores are saturated", meanMs, "[{kind: grayService, service: proxy, slower: 2, at: 3s, for: 6s}]"],
  ["its threads are full", errors, "[{kind: grayPartner, partner: origin, delay: 1s, at: 3s, for: 6s}]"],
])("A server whose sample calls are bundles behaves like the real one if %s.", async (_, metric, faults) => {
  const overrides = [`faults=${faults}`];
  expect(bundleSize(load(PROXY, overrides), "proxy", 32)).toBe(8);
  expectAlike(await twinsAt(32, PROXY, overrides), metric, 1.1);
});
