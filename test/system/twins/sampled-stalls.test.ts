// Long work that is so rare that a scaled run has hardly any simulated call of it.
import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../../scenario/small.ts";
import { errors } from "./scaled-twins.ts";

const K = 40;
const SEEDS = 8;

const SITE = `version: 1
name: a rare export blocks the store
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 500/s}]}
  export: {background: [{rate: 0.01/s}]}
requests:
  page: {does: [call: web/page], timeout: 1s}
  export: {does: [call: web/export], timeout: 30s}
services:
  web: {servers: 10, threads: 500, does: {page: [logic: 2ms, call: store/get], export: [call: store/dump]}}
  store: {servers: 1, threads: 1, queue: 5000, does: {get: [logic: 0.01ms], dump: [logic: 4s]}}
`;

/** An export of 4 s, once in 100 s, lets the pages of its first 3 s time out. */
const STALLED_SHARE = 0.03;

async function scaledErrors(overrides: readonly string[]): Promise<number[]> {
  const scenario = load(SITE, overrides);
  expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(K);
  const runs = await Promise.all(range(SEEDS).map((seed) => run(scenario, { k: K, seed: String(seed + 1) })));
  return runs.map((result) => Number(errors(result)));
}

test.each<[string, number, string[]]>([
  ["the only thread of a store", 1, []],
  ["one of 20 servers", 1 / 20, ["services.store.servers=20"]],
  [
    "one of the pools of 10 servers",
    1 / 10,
    ["services.store.threads=50", "services.web.calls.store={pool: 1, whenFull: wait}"],
  ],
  [
    "one of two servers, while it calls an external service",
    1 / 2,
    [
      "partners.bank={serviceTime: 4s, timeout: 30s}",
      "services={web: {servers: 2, threads: 1, queue: 5000, does: {page: [logic: 0.01ms], export: [call: bank]}}}",
    ],
  ],
])("A rare export that holds %s fails its real share of pages.", async (_, share, overrides) => {
  const shares = await scaledErrors(overrides);
  // The runs have 48 exports on average, so this allows 2.4 standard deviations.
  expect(Math.abs(Number(mean(shares)) / (share * STALLED_SHARE) - 1)).toBeLessThan(0.35);
  expect(shares.filter((errorShare) => errorShare > 0).length).toBeGreaterThanOrEqual(SEEDS - 1);
});

test.each<[string, string[]]>([
  ["leaves threads free", ["services.store.threads=50"]],
  [
    "is cancelled in time",
    ["services.store.does.dump=[wait: 4s]", "services.web.calls.store={timeout: 700ms, cancel: true}"],
  ],
  [
    "comes only after the run",
    ["traffic.export.background.0.from=11min", "traffic.export.background.0.to=20min"],
  ],
])("A rare export that %s stalls no pages.", async (_, overrides) => {
  // The users' networks lose a few requests.
  expect(Math.max(...(await scaledErrors(["run.to=2min", ...overrides])))).toBeLessThan(STALLED_SHARE / 20);
});

test.each<[string, boolean, string[]]>([
  ["has a large share of the load", true, ["traffic.export.background.0.rate=0.05/s"]],
  ["is retried after its timeout", false, ["client.retries=2", "requests.export.timeout=2s"]],
  ["operators turn off", false, ["actions=[{set: requests.export.admit, to: 0%, at: 1min}]"]],
  [
    "operators turn off, and that leaves threads free",
    true,
    ["services.store.threads=500", "actions=[{set: requests.export.admit, to: 0%, at: 1min}]"],
  ],
])("Whether a rare export that %s allows a coarse scale: %s.", (_, isAllowed, overrides) => {
  expect(coarsestScale(load(SITE, overrides)) >= 10).toBe(isAllowed);
});
