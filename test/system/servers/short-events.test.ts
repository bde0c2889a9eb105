// Overloads and stalls that are too short for a coarse scale. Each system runs at the coarsest scale that gets a verdict.
import { mean } from "d3-array";
import { expect, test } from "vitest";
import { seedsOf } from "../../../src/result/seeds.ts";
import { run } from "../../../src/run/run.ts";
import {
  coarsestScale,
  requestsIn,
  sampledServices,
  scaleLimits,
} from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../laws/small-night.ts";

const BASE = `version: 1
name: A short event
defaults: neutral
run: {to: 10s}
client: {retries: 0}
traffic: {page: {background: [{rate: 1000/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: none, does: [wait: 1ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
`;

const steady = (rps: number) => `traffic.page.background=[{rate: ${rps}/s}]`;
const spike = (rps: number, moreRps: number, seconds: number) =>
  `traffic.page.background=[{rate: ${rps}/s}, {from: 3s, to: ${3 + seconds}s, rate: ${moreRps}/s}]`;
const fault = (keys: string) => `faults=[{kind: ${keys}, at: 3s}]`;
const p99 = (max: string) => `budgets=[{id: fast, figure: latency, step: page, clock: service, max: ${max}}]`;
const age = (max: string) => `budgets=[{id: age, figure: queueAge, queue: jobs, max: ${max}}]`;

const CORES = "services.web={servers: 4, cores: 2, threads: 10, queue: 20, does: [logic: 1.5ms]}";
const PAYS = "services.web={servers: 4, cores: 4, threads: 25, queue: 10, does: [logic: 1ms, call: pay]}";
const ACCESS = "access={servers: 4, workers: 4, cores: 4, blocking: false, serviceTime: {exponential: 4ms}}";
const PUBLISHES = "requests.page.does=[publish: jobs]";
const REGIONS = "regions=[{id: a, users: 80%, campuses: [a1]}, {id: b, users: 20%, campuses: [b1]}]";

/** A system, the event with which it misses its budget at 1/1, and a milder event with which it meets the budget. */
const SYSTEMS: Record<string, readonly [system: string[], event: string, mild: string]> = {
  "a spike that fills the queues of servers": [[CORES], spike(1000, 8000, 0.1), spike(1000, 3000, 0.1)],
  "a spike in the busiest region": [
    [REGIONS, CORES, "services.web.servers={a: 2, b: 6}"],
    spike(1000, 5000, 0.2),
    spike(1000, 1000, 0.2),
  ],
  "a spike in the busiest set": [
    [
      REGIONS,
      "sets={count: 4, in: [a1, b1, b1, b1], storage: {commits: 2000/s}}",
      "requests.page.does=[write: 1]",
      p99("200ms"),
    ],
    spike(1000, 3000, 0.6),
    spike(1000, 1000, 0.6),
  ],
  "a spike that is too short for an autoscaler": [
    [
      "services.web={cores: 1, threads: 10, queue: 20, start: {takes: 0.5s}, does: [logic: 1.5ms]}",
      "services.web.scaling={min: 4, max: 40, every: 1s, target: 60%}",
    ],
    spike(2000, 10_000, 0.1),
    spike(2000, 500, 0.1),
  ],
  "a backlog at a rate limit that fills the caller's threads": [
    [PAYS, "partners.pay={serviceTime: 20ms, limit: 1500/s}"],
    spike(1000, 700, 3),
    spike(1000, 100, 3),
  ],
  "a backlog of messages": [
    [PUBLISHES, "queues.jobs={consumers: 30, serviceTime: 20ms, failure: 0%}", age("200ms")],
    spike(1000, 1000, 1),
    spike(1000, 300, 1),
  ],
  "a burst at access servers": [[ACCESS, p99("100ms")], spike(1500, 3300, 1), spike(1500, 1000, 1)],
  "a burst at the overload control of access servers": [
    [ACCESS, "access.overload={kind: queueWait}", "budgets.up.min=98%"],
    spike(1000, 3300, 4),
    spike(1000, 1500, 4),
  ],
  "a burst on a line": [
    [
      "regions=[{id: dc, users: 100%, campuses: [dc-a]}, {id: cloud, users: 0%, campuses: [cloud-a]}]",
      "lines=[{id: direct, between: [dc, cloud], bandwidth: 40Mbps, delay: 10ms, buffer: 100ms}]",
      "services.api={servers: {cloud: 2}, threads: none, does: [wait: 1ms]}",
      "services.web={servers: {dc: 2}, threads: none, does: [call: api], calls: {api: {timeout: 1s, bytes: {up: 1kB, down: 100B}}}}",
      p99("70ms"),
    ],
    spike(2500, 5000, 0.3),
    spike(2500, 400, 0.3),
  ],
  "a stall of an external service": [
    [steady(2000), PAYS, "services.web.threads=100", "partners.pay={serviceTime: {exponential: 20ms}}"],
    fault("grayPartner, partner: pay, delay: 1s, for: 500ms"),
    fault("grayPartner, partner: pay, delay: 20ms, for: 500ms"),
  ],
  "a stall of a set": [
    [
      steady(2000),
      PAYS,
      "services.web.threads=50",
      "services.web.does=[logic: 1ms, write: 1]",
      "sets.count=1",
    ],
    fault("graySet, set: set-00, delay: 500ms, for: 400ms"),
    fault("graySet, set: set-00, delay: 10ms, for: 400ms"),
  ],
  "a stall that fills pools": [
    [
      steady(2000),
      "services.api={servers: 4, threads: none, does: [wait: 10ms]}",
      "services.web={servers: 4, threads: none, does: [call: api], calls: {api: {pool: 50, whenFull: fail}}}",
    ],
    fault("degradeCalls, from: web, to: api, delay: 1s, for: 400ms"),
    fault("degradeCalls, from: web, to: api, delay: 10ms, for: 400ms"),
  ],
  "a short slowdown": [
    [steady(3000), CORES],
    fault("grayService, service: web, slower: 3, for: 500ms"),
    fault("grayService, service: web, slower: 1.2, for: 500ms"),
  ],
  "a short loss of a cache": [
    [
      steady(2000),
      "services.db={servers: 2, cores: 1, threads: 10, queue: 20, does: [logic: 2ms]}",
      "services.web={servers: 4, threads: none, does: [call: db], calls: {db: {cache: {hit: 90%, entries: 100}}}}",
    ],
    fault("loseCallCache, service: web, for: 500ms"),
    fault("loseCallCache, service: web, share: 20%, for: 500ms"),
  ],
  "a loss of a cache for a second": [
    [
      steady(3000),
      "services.db={servers: 2, cores: 1, threads: 10, queue: 20, does: [logic: 2ms]}",
      "services.web={servers: 4, threads: none, does: [call: db], calls: {db: {cache: {hit: 90%, entries: 100}}}}",
      "budgets.up.min=96%",
    ],
    fault("loseCallCache, service: web, for: 1s"),
    fault("loseCallCache, service: web, share: 15%, for: 1s"),
  ],
};

const scaleOf = (...set: string[]) => coarsestScale(scenarioOf(BASE, set));

/** The mean value of the budget's metric in two runs. */
async function metricOf(set: string[], k: number): Promise<number> {
  const scenario = scenarioOf(BASE, set);
  const results = await Promise.all(seedsOf("1", 2).map((seed) => run(scenario, { seed, k })));
  return mean(results, ({ goals }) => goals?.[0]?.value) ?? Number.NaN;
}

/** The errors or the time as a multiple of their limit, at the coarsest valid scale that leaves enough requests for the metric. */
async function useOfBudget(...set: string[]): Promise<number> {
  const scenario = scenarioOf(BASE, set);
  const { figure, min = 0, max } = scenario.budgets[0] ?? {};
  const keepingK = Math.floor(requestsIn(scenario, {}) / (figure === "latency" ? 1200 : 100));
  const value = await metricOf(set, Math.min(keepingK, coarsestScale(scenario)));
  return max === undefined ? (1 - value) / (1 - min) : value / max;
}

const limitsOfEvents = (...set: string[]) =>
  scaleLimits(scenarioOf(BASE, set)).flatMap(([cause, limits]) =>
    /short overload|may fill/.test(cause) ? limits : [],
  );

test.each(Object.entries(SYSTEMS))("the coarsest valid scale shows %s", async (_, [system, event, mild]) => {
  expect(limitsOfEvents(...system, event)).not.toEqual([]);
  expect(scaleOf(...system, event)).toBeGreaterThan(1);
  expect(await useOfBudget(...system, event)).toBeGreaterThan(1);
  expect(limitsOfEvents(...system, mild)).toEqual([]);
  expect(await useOfBudget(...system, mild)).toBeLessThan(1);
});

test("a long overload does not hide a short one", () => {
  const long = "{from: 20s, to: 50s, rate: 8000/s}";
  const withLong = (others: string) =>
    scaleOf(CORES, "run.to=60s", `traffic.page.background=[${others}, ${long}]`);
  expect(withLong("{rate: 1000/s}")).toBeGreaterThan(100);
  expect(withLong("{rate: 1000/s}, {from: 3s, to: 3.1s, rate: 8000/s}")).toBeLessThan(5);
});

test("an overload that only waits in a long queue for a moment needs no finer scale", () => {
  const roomy = [CORES, "services.web.queue=10000"];
  expect(scaleOf(...roomy, spike(1000, 8000, 0.1))).toBeGreaterThan(100);
});

test("a stall needs no finer scale for callers whose timeouts free their threads, or that it does not reach", () => {
  const system = [PAYS, "partners={pay: {serviceTime: 20ms}, mail: {serviceTime: 20ms}}"];
  const stall = (partner: string) => fault(`grayPartner, partner: ${partner}, delay: 1s, for: 500ms`);
  expect(scaleOf(...system, stall("pay"))).toBeLessThanOrEqual(10);
  expect(scaleOf(...system, stall("pay"), "services.web.calls.pay.timeout=50ms")).toBeGreaterThan(10);
  expect(scaleOf(...system, stall("mail"))).toBeGreaterThan(10);
});

test("a retry in a backlog adds its pause to the wait for a consumer, at any scale", async () => {
  const queue = [
    PUBLISHES,
    "queues.jobs={consumers: 20, serviceTime: 20ms, failure: 1%, retries: 1}",
    age("10s"),
  ];
  const ageMs = (...set: string[]) => metricOf([...queue, ...set], 8);
  const backlog = spike(600, 1150, 2);
  const waitMs = await ageMs(backlog, "queues.jobs.failure=0%");
  expect(waitMs).toBeGreaterThan(1200);
  expect((await ageMs(backlog)) - waitMs).toBeGreaterThan(800);
  expect(await ageMs(steady(600))).toBeLessThan(1200);
});

test.each([
  [
    "an autoscaler's `max`",
    (servers: number) => `services.web.scaling={min: 100, max: ${servers}, every: 1s, target: 60%}`,
  ],
  [
    "the size that an action sets",
    (servers: number) => `actions=[{at: 1s, set: services.web.servers, to: ${servers}}]`,
  ],
])("a scale does not round %s up to the 149 servers that the load needs", async (_, size) => {
  const fleet = (servers: number) => [
    steady(2980),
    "run.to=30s",
    "services.web={servers: 100, cores: 1, threads: 20, queue: 10, start: {takes: 1s}, does: [logic: 50ms]}",
    "budgets.up.when={from: 20s}",
    size(servers),
  ];
  expect(await metricOf(fleet(145), Math.min(10, scaleOf(...fleet(145))))).toBeLessThan(0.99);
  expect(await metricOf(fleet(200), 10)).toBeGreaterThan(0.999);
  expect(sampledServices(scenarioOf(BASE, fleet(200)), 10)).toEqual([]);
});
