import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** A run of 30 s, in which `web` gets 50 requests a second. */
function runOf(budget: string, system: string, ...set: string[]) {
  const text = `version: 1
name: calls
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {page: {background: [{rate: 50/s}]}}
requests: {page: {does: [call: web]}}
budgets: [{id: b, ${budget}}]${system}`;
  return run(scenarioOf(text, set));
}

/** The value of the budget. */
async function measure(budget: string, system: string, ...set: string[]): Promise<number> {
  const { goals, money } = await runOf(budget, system, ...set);
  expect(money.violations).toEqual([]);
  return goals?.[0]?.value ?? Number.NaN;
}

const availability = (from: number, to = 30) =>
  `figure: availability, min: 1%, when: {from: ${from}s, to: ${to}s}`;
const latency = (quantile: string) =>
  `figure: latency, step: page, clock: service, quantile: ${quantile}, max: 1min`;
const TWO_REGIONS = "[{id: us, users: 0%, campuses: [a]}, {id: eu, users: 100%, campuses: [b]}]";

describe("a circuit breaker", () => {
  const system = (terms: string) => `
services:
  web: {servers: 2, threads: 10, queue: 0, does: [call: db/q], calls: {db: {timeout: 2s, breaker: {inARow: 5, open: 1min}, ${terms}}}}
databases: {db: {start: {takes: 0s}, reads: {q: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, at: 5s, for: 10s}]`;
  const NO_BREAKER = "services.web.calls.db.breaker=null";

  test.each([
    [
      "closes in the timeline when an update replaces its server",
      ", {kind: restartServers, service: web, at: 20s}",
      2,
    ],
    ["stays open in the timeline without an update", "", 1],
  ])("%s", async (_, update, entries) => {
    const { timeline } = await runOf(
      availability(0),
      system(""),
      "services.web.calls.db.breaker.location=server",
      "services.web.start.takes=2s",
      `faults=[{kind: grayService, service: db, failures: 100%, at: 5s, for: 5s}${update}]`,
    );
    expect(timeline.filter(({ kind }) => kind === "breaker")).toHaveLength(entries);
  });

  test("keeps calls from waiting for the pool of a crashed database", async () => {
    const optional = system("pool: 10, whenFull: wait, whenFailed: goOn");
    expect(await measure(availability(10, 15), optional)).toBe(1);
    expect(await measure(availability(10, 15), optional, NO_BREAKER)).toBeLessThan(0.5);
  });

  test.each<[title: string, terms: string, ...set: string[]]>([
    ["without a pool", ""],
    ["with a pool that does not wait", "pool: 10, whenFull: fail"],
    ["with a limited wait", "pool: 10, whenFull: wait, poolTimeout: 100ms"],
    ["in another region", "pool: 10, whenFull: wait", `regions=${TWO_REGIONS}`, "databases.db.primary=a"],
  ])("counts the refused connections of a crashed database: %s", async (_, terms, ...set) => {
    expect(await measure(availability(20), system(terms), ...set)).toBe(0);
    expect(await measure(availability(20), system(terms), ...set, NO_BREAKER)).toBe(1);
  });

  test.each(["whenFull: fail", "whenFull: wait, poolTimeout: 50ms"])(
    "does not count a full pool: %s",
    async (terms) => {
      const slow = "faults=[{kind: grayService, service: db, delay: 1s, at: 5s, for: 10s}]";
      expect(await measure(availability(6, 15), system(`pool: 4, ${terms}`), slow)).toBeLessThan(0.2);
      expect(await measure(availability(20), system(`pool: 4, ${terms}`), slow)).toBe(1);
    },
  );
});

describe("a hedge avoids", () => {
  test("the replica of the first attempt", async () => {
    const system = `
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
services:
  web: {servers: 2, threads: 200, does: [{call: db/q, from: replica}], calls: {db: {hedge: 50ms}}}
databases: {db: {primary: a, replicas: [{in: b}, {in: c}], reads: {q: [wait: 5ms]}}}
faults: [{kind: grayService, service: db, replica: 1, slower: 100, at: 0s}]`;
    expect(await measure(latency("99%"), system)).toBeLessThan(70);
    expect(await measure(latency("90%"), system, "services.web.calls.db.hedge=null")).toBeGreaterThan(490);
  });

  test("the server of the first attempt in another region", async () => {
    const system = `
regions: ${TWO_REGIONS}
services:
  web: {servers: 2, threads: 200, does: [call: api], calls: {api: {hedge: 100ms}}}
  api: {servers: {us: 2}, threads: 200, does: [wait: 5ms]}
faults: [{kind: grayService, service: api, servers: 1, slower: 100, at: 0s}]`;
    expect(await measure(latency("99%"), system)).toBeLessThan(150);
    expect(await measure(latency("90%"), system, "services.web.calls.api.hedge=null")).toBeGreaterThan(490);
  });
});

test.each([
  "services.web.does=[{call: api, times: 10}]",
  `services.web.does=[${"call: api, ".repeat(10)}]`,
  `requests.page.does=[${"call: web, ".repeat(10)}]`,
])("each call of a request hits or misses a cache by itself: %s", async (calls) => {
  const system = `
services:
  web: {servers: 2, threads: 200, does: [call: api]}
  api: {servers: 2, threads: 200, does: [call: store], calls: {store: {cache: {hit: 90%, entries: 1000}}}}
  store: {servers: 2, threads: 200, does: [wait: 50ms]}`;
  // Of ten calls, at most 0, 1, 2 and 3 miss in 35 %, 74 %, 93 % and 99 % of the requests.
  expect((await measure(latency("50%"), system, calls)) / 50).toBeCloseTo(1, 0);
  expect((await measure(latency("96%"), system, calls)) / 50).toBeCloseTo(3, 0);
});

test("`cancel` ends the delay of a fault", async () => {
  const system = `
services:
  web: {servers: 2, threads: 200, does: [call: api], calls: {api: {timeout: 500ms, cancel: true}}}
  api: {servers: 2, threads: 50, does: [wait: 10ms]}
faults: [{kind: grayService, service: api, delay: 30s, at: 5s, for: 10s}]`;
  expect(await measure(availability(16), system)).toBe(1);
  expect(await measure(availability(16), system, "services.web.calls.api.cancel=false")).toBe(0);
});

test("a crash of a database closes the connections of abandoned queries", async () => {
  const system = `
services:
  web: {servers: 4, threads: 50, does: [call: db/q], calls: {db: {timeout: 1s}}}
databases: {db: {reads: {q: [wait: 5ms]}}}
faults: [{kind: grayService, service: db, delay: 2min, at: 5s, for: 5s}, {kind: loseServers, service: db, at: 10s, for: 1s}]`;
  expect(await measure(availability(12), system)).toBe(1);
  expect(await measure(availability(12), system, "faults.1.off=true")).toBe(0);
});

test.each(["server", "shard"])("calls with a pool to each %s fail only while no server runs", async (to) => {
  const system = `
services:
  web: {servers: 2, threads: 20, does: [call: api], calls: {api: {pool: 10, poolTo: ${to}, whenFull: wait}}}
  api: {servers: 2, threads: 50, start: {takes: 5s}, does: [wait: 10ms]}
faults: [{kind: restartServers, service: api, batches: 1, at: 10s, for: 5s}]`;
  expect(await measure(availability(11, 14), system)).toBe(0);
  expect(await measure(availability(16), system)).toBe(1);
});

test.each(["inTurn", "random"])(
  "`choose: %s` spreads parallel heavy and light calls over all servers",
  async (choose) => {
    // The heavy calls need 2.25 of the four cores.
    const system = `
services:
  web: {servers: 4, threads: 500, does: [all: [{call: api/heavy}, {call: api/light}]]}
  api: {servers: 4, threads: 20, cores: 1, choose: ${choose}, does: {heavy: [logic: 45ms], light: [logic: 2ms]}}`;
    expect(await measure(latency("50%"), system)).toBeLessThan(200);
  },
);

test("only a written `queue` shortens a `boundedQueue`", async () => {
  const system = `
services:
  web: {servers: 1, threads: 10, overload: {kind: boundedQueue, length: 1000}, does: [wait: 100ms]}`;
  const spike = "traffic.page.background=[{from: 10s, to: 14s, rate: 200/s}]";
  expect(await measure(availability(0), system, spike)).toBe(1);
  expect(await measure(availability(0), system, spike, "services.web.queue=100")).toBeLessThan(0.8);
});
