// Rows, external services and limits on connections at a coarse scale, compared with the same system at 1/1.
import { range } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../../scenario/small.ts";
import { errors, expectAlike, meanMs, meanOf, type Twins } from "./scaled-twins.ts";

const SYSTEM = `version: 1
name: stations
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {page: {background: [{rate: 1000/s}]}}
requests: {page: {does: [logic: 0ms]}}
`;

const does = (work: string) => `requests.page.does=[${work}]`;
const fault = (keys: string) => `faults=[{kind: ${keys}, at: 8s, for: 12s}]`;

async function twins(k: number, ...overrides: string[]): Promise<Twins> {
  const scenario = load(SYSTEM, overrides);
  expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(k);
  const runsAt = (scale: number, seeds: number) =>
    Promise.all(range(seeds).map((seed) => run(scenario, { k: scale, seed: String(seed + 1) })));
  return { real: await runsAt(1, 1), scaled: await runsAt(k, 4) };
}

const prize = (keys: string, verb = "write") => [
  does(`${verb}: prize`),
  "sets.count=2",
  `items.prize={count: 2000, ${keys}}`,
];

test("Requests wait for a hot row as M/D/1 says, although few simulated ones reach it.", async () => {
  const { scaled } = await twins(30, ...prize("hot: {count: 2, share: 10%}, turn: 12ms"));
  // A tenth of the requests waits 9 ms, at a load of 0.6.
  const waitMs = meanOf(scaled, ({ items }) => items?.prize?.turnWaitMeanMs);
  expect(waitMs).toBeGreaterThan(0.9 / 1.5);
  expect(waitMs).toBeLessThan(0.9 * 1.5);
});

test.each([
  [
    "whose commits wait for a lagging replica",
    [
      ...prize("hot: {count: 2, share: 20%}"),
      "sets.storage={replicas: 2, write: 2}",
      fault("slowReplicas, sets: all, replica: 1, lag: 50ms"),
    ],
  ],
  [
    "that sell out in an overload",
    [...prize("hot: {count: 2, share: 80%}, stock: 7000", "take"), "traffic.load=2"],
  ],
])("Hot rows %s fail as many requests as at 1/1.", async (_, overrides) => {
  const both = await twins(25, ...overrides);
  expect(meanOf(both.real, errors)).toBeGreaterThan(0.03);
  expectAlike(both, errors, 1.3);
});

const bank = (keys: string) => [
  does("call: bank"),
  `partners.bank={serviceTime: {exponential: 50ms}, ${keys}}`,
];

test("A few connections of an external service make calls wait below half load, at any scale.", async () => {
  const both = await twins(10, ...bank("connections: 1"), "traffic.load=0.009", "run.to=1000s");
  expect(meanOf(both.real, meanMs)).toBeGreaterThan(80);
  expectAlike(both, meanMs, 1.2);
});

test.each([
  ["with room", "connections: 120", 0],
  ["near its limit", "connections: 55", 0.054],
  ["with a small bucket", "limit: 1000/s, burst: 5", 0.103],
])("An external service %s refuses as many calls as at 1/1.", async (_, keys, share) => {
  const both = await twins(40, ...bank(`${keys}, whenFull: refuse`));
  expect(Math.abs(meanOf(both.real, errors) - share)).toBeLessThan(0.015);
  expectAlike(both, errors, 1.3);
});

test("A slow external service fills its connections as at 1/1.", async () => {
  const both = await twins(
    40,
    ...bank("connections: 120, timeout: 2s"),
    fault("grayPartner, partner: bank, slower: 3"),
  );
  expect(meanOf(both.real, meanMs)).toBeGreaterThan(300);
  expectAlike(both, meanMs, 1.2);
});

const database = (terms: string) => [
  does("call: web"),
  `services.web={servers: 20, threads: 400, cores: 4, does: [logic: 1ms, call: db/get], calls: {db: {timeout: 1s${terms}}}}`,
  "databases.db={cores: 40, maxConnections: 120, reads: {get: [logic: {exponential: 20ms}]}}",
];

test.each([
  ["without a pool", ""],
  ["with pools that grow", ", pool: 20, poolMin: 1, whenFull: fail"],
])("Callers %s run out of connections only while their database is slow.", async (_, terms) => {
  const healthy = await run(load(SYSTEM, database(terms)), { k: 60 });
  expect(errors(healthy)).toBe(0);
  const slow = await twins(60, ...database(terms), fault("grayService, service: db, delay: 300ms"));
  expect(meanOf(slow.real, errors)).toBeGreaterThan(0.2);
  expectAlike(slow, errors, 1.25);
});

test("Calls without a pool run out of connections in a short stall.", async () => {
  const stall = "faults=[{kind: grayService, service: db, delay: 800ms, at: 8s, for: 500ms}]";
  const both = await twins(9, ...database(""), "run.to=12s", stall);
  expect(meanOf(both.real, errors)).toBeGreaterThan(0.03);
  expectAlike(both, errors, 1.3);
});

test("An autoscaler whose pools exceed the limit causes as many errors as at 1/1.", async () => {
  const both = await twins(
    60,
    ...database(", pool: 5, whenFull: wait"),
    "services.web.scaling={min: 20, max: 40, target: 0.5%, every: 5s}",
  );
  expect(meanOf(both.real, errors)).toBeGreaterThan(0.1);
  expectAlike(both, errors, 1.2);
});
