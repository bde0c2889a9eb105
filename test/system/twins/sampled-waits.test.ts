// The waits and refusals of sampled services, compared with the same system at 1/1.
import { mean } from "d3-array";
import { expect, test } from "vitest";
import { errors, expectAlike, type Metric, meanOf, medianMs, p99Ms, twinsAt } from "./scaled-twins.ts";

const SYSTEM = `version: 1
name: waits
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {page: {background: [{rate: 5000/s}]}}
requests: {page: {does: [call: api]}}
`;

const api = (keys: string) => `services.api={${keys}}`;
const rate = (rps: number) => `traffic.page.background.0.rate=${rps}/s`;
const withReports = (rps: number, keys: string) => [
  `traffic.report={background: [{rate: ${rps}/s}]}`,
  "requests={page: {does: [call: api/lookup]}, report: {does: [call: api/report]}}",
  api(`queue: 1000, ${keys}`),
];
const EIGHT = "servers: 8, cores: 2, threads: 8, queue: 1000";

test.each<[string, number, string[]]>([
  ["fixed times at 85 % load", 40, [api(`${EIGHT}, does: [logic: 2.72ms]`)]],
  [
    "widely varying times at 60 % load",
    40,
    [api(`${EIGHT}, does: [logic: {lognormal: {median: 0.81ms, p99: 17.3ms}}]`)],
  ],
  [
    "large servers at 90 % load",
    60,
    [
      rate(11_520),
      api("servers: 8, cores: 32, threads: 2000, queue: 2000, does: [logic: {exponential: 20ms}]"),
    ],
  ],
  [
    "lookups behind rare reports",
    50,
    [
      rate(24_000),
      "run.to=10s",
      ...withReports(48, "servers: 60, threads: 1, does: {lookup: [wait: 0.3ms], report: [wait: 100ms]}"),
    ],
  ],
  [
    "a pool in which calls wait",
    20,
    [
      api("servers: 10, threads: 200, does: [call: bank], calls: {bank: {pool: 12, whenFull: wait}}"),
      "partners.bank={serviceTime: {exponential: 20ms}}",
    ],
  ],
  [
    "a database at 85 % load",
    20,
    [
      "requests.page.does=[call: db/get]",
      "databases.db={cores: 8, maxConnections: 5000, reads: {get: [logic: {exponential: 1.36ms}]}}",
    ],
  ],
])("The latencies of %s are the real ones.", async (_, k, overrides) => {
  const twins = await twinsAt(k, SYSTEM, overrides);
  expectAlike(twins, medianMs, 1.25);
  expectAlike(twins, p99Ms, 1.25);
  expectAlike(twins, errors, 1, 0.0005);
});

test("The latencies of a CPU limit are the real ones.", async () => {
  const keys =
    "servers: 8, cores: 1, nodeCores: 8, threads: 100, queue: 1000, does: [logic: {exponential: 1.5ms}]";
  // A run has few throttled periods, so its p99 varies by half even at 1/1.
  const twins = await twinsAt(20, SYSTEM, [api(keys)], 8);
  expectAlike(twins, medianMs, 1.25);
  expectAlike(twins, p99Ms, 1.25);
  expectAlike(twins, errors, 1, 0.0005);
});

/** With fixed times and a random balancer, each server is an M/D/1 queue, whose mean wait is load / (1 - load) / 2 times its work. */
test.each([
  [20, 5 / 6],
  [10, 5 / 2],
])(
  "The mean wait of %i servers behind a random balancer follows the formula.",
  async (servers, expectedMs) => {
    const keys = `servers: ${servers}, cores: 1, threads: 1, queue: 1000, choose: random, does: [logic: 5ms]`;
    const twins = await twinsAt(33, SYSTEM, [rate(1000), "run.to=2min", api(keys)]);
    const waitMs: Metric = ({ series }) => mean(series.parts.services?.api?.waitMeanMs ?? []);
    expect(Math.abs(meanOf(twins.scaled, waitMs) / expectedMs - 1)).toBeLessThan(0.1);
  },
);

test("A short wait for a core adds to a long step, so that a close budget is missed.", async () => {
  const twins = await twinsAt(20, SYSTEM, [
    rate(1000),
    api("servers: 10, cores: 1, threads: 200, choose: random, does: [logic: 5ms, wait: 480ms]"),
  ]);
  expectAlike(twins, (result) => Number(p99Ms(result)) - 485, 1.25);
});

test.each<[string, string[]]>([
  [
    "few threads without a queue",
    [api("servers: 10, threads: 12, queue: 0, does: [wait: {exponential: 20ms}]")],
  ],
  [
    "a small pool behind a rotation",
    [
      api("servers: 10, threads: 200, does: [call: bank], calls: {bank: {pool: 11, whenFull: fail}}"),
      "partners.bank={serviceTime: {exponential: 20ms}}",
    ],
  ],
  ["an overload", [api("servers: 8, cores: 2, threads: 8, queue: 50, does: [logic: {exponential: 4ms}]")]],
  [
    "two request types that together overload an autoscaler's maximum",
    [
      rate(7000),
      "traffic.report={background: [{rate: 5000/s}]}",
      "requests={page: {does: [call: api/lookup]}, report: {does: [call: api/report]}}",
      api(
        "cores: 4, threads: 50, scaling: {min: 12, max: 13}, does: {lookup: [logic: 4ms], report: [logic: 5.6ms]}",
      ),
    ],
  ],
  [
    "threads that a slow external service fills",
    [
      rate(1000),
      "run.to=1min",
      api("servers: 100, cores: 1, threads: 4, queue: 4, choose: random, does: [logic: 5ms, call: bank]"),
      "partners.bank={serviceTime: 20ms}",
      "faults=[{kind: grayPartner, partner: bank, at: 5s, slower: 22}]",
    ],
  ],
  ...["tokenBucket, rate: 500/s, burst: 20", "concurrencyLimit, limit: 4", "codel", "gradient"].map(
    (kind): [string, string[]] => [
      `the control ${kind}`,
      [api(`${EIGHT}, overload: {kind: ${kind}}, does: [logic: {exponential: 4ms}]`)],
    ],
  ),
])("The errors of %s are the real ones.", async (_, overrides) => {
  const twins = await twinsAt(20, SYSTEM, overrides);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(0.02);
  expectAlike(twins, errors, 1.2);
  expectAlike(twins, medianMs, 1.25);
});

const caller = (terms: string, workMs: number) => [
  "requests.page.does=[call: front]",
  `services.front={servers: 8, cores: 4, threads: 30, queue: 100, does: [logic: 1ms, call: api], calls: {api: {${terms}}}}`,
  api(`${EIGHT}, does: [logic: {exponential: ${workMs}ms}]`),
];

test.each<[string, string[]]>([
  ["holds back an overload with its threads", caller("timeout: 500ms", 3.3)],
  ["holds back an overload with its pool", caller("timeout: 500ms, pool: 10, whenFull: wait", 3.5)],
  ["starts no storm of retries at 90 % load", caller("timeout: 100ms, retries: 2", 2.88)],
])("A caller %s, as the real one does.", async (_, overrides) => {
  const twins = await twinsAt(20, SYSTEM, overrides);
  expectAlike(twins, errors, 1.25, 0.005);
  expectAlike(twins, medianMs, 1.25);
});

test("An autoscaler of a small region has its real servers.", async () => {
  const twins = await twinsAt(20, SYSTEM, [
    "run.to=40s",
    "regions=[{id: home, users: 85%, campuses: [a, b]}, {id: abroad, users: 15%, campuses: [c]}]",
    api("cores: 2, threads: 100, scaling: {min: 20, max: 60, target: 50%}, does: [logic: 6ms]"),
  ]);
  const [real, scaled] = [twins.real, twins.scaled].map(([first]) =>
    first?.timeline.filter(({ kind }) => kind === "scale").map(({ servers }) => servers),
  );
  expect(real).toHaveLength(2);
  expect(real).not.toContain(undefined);
  expect(scaled).toEqual(real);
});

test("The waits appear in the series of the service, and the sample's work in the events of the run.", async () => {
  const twins = await twinsAt(20, SYSTEM, [
    api("servers: 8, threads: 7, queue: 1000, does: [wait: {exponential: 10ms}]"),
  ]);
  for (const name of ["waitMeanMs", "threadsUtilisation"])
    expectAlike(twins, ({ series }) => series.parts.services?.api?.[name]?.[1], 1.25);
  expect(meanOf(twins.scaled, ({ events }) => events)).toBeGreaterThan(
    (1.5 * meanOf(twins.real, ({ events }) => events)) / 20,
  );
});
