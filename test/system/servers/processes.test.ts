import { describe, expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SHOP = `
version: 1
name: Processes
defaults: neutral
run: {to: 4min}
client: {retries: 0}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 20, start: {takes: 10s}, does: [call: api]}
  api: {servers: 2, threads: 50, does: [wait: 10ms]}
budgets: [{id: up, figure: availability, when: {from: 3min, to: 4min}, min: 99%}]
`;

const runOf = (faults: readonly string[], ...set: string[]) =>
  run(scenarioOf(SHOP, [`faults=[${faults.map((fault) => `{${fault}}`)}]`, ...set]));
/** In the last minute, unless `since` sets another period. */
const availability = ({ goals }: Result) => goals?.[0]?.value;
const since = (time: string) => `budgets.0.when.from=${time}`;
const masks = ({ timeline }: Result) => timeline.filter(({ kind }) => kind === "mask");

const RESTART = "kind: restartServers, service: web, at: 30s";

describe("with a database that has connections for four servers", () => {
  const POOLS = [
    "databases={db: {maxConnections: 80, reads: {q: [wait: 5ms]}}}",
    "services.web.does=[call: api, wait: 1s, call: db/q]",
    "services.web.calls={db: {pool: 20, whenFull: fail}}",
  ];
  const STUCK = "kind: degradeCalls, from: web, to: api, loss: 100%, at: 10s, for: 2s";

  test.each([
    ["a restart in batches", "batches: 4, for: 40s", "20s"],
    ["a rolling update", "maxSurge: 0, maxUnavailable: 1", "2min"],
  ])("%s frees the connections of servers with stuck requests", async (_, terms, from) => {
    expect(availability(await runOf([STUCK, `${RESTART}, ${terms}`], ...POOLS, since(from)))).toBe(1);
  });

  test.each(["40s", "48s"])("batches that are planned for %s wait for their drain", async (planned) => {
    const result = await runOf(
      [`${RESTART}, batches: 4, for: ${planned}, drain: 30s`],
      ...POOLS,
      since("0s"),
    );
    expect(availability(result)).toBe(1);
    // Each batch takes up to 2 s for its requests, 30 s to drain and 10 s to start.
    expect(result.incidents?.[0]?.untilMs).toBeGreaterThanOrEqual(30_000 + 4 * 40_000);
    expect(result.incidents?.[0]?.untilMs).toBeLessThanOrEqual(30_000 + 4 * 42_000);
  });
});

test("a restart is unfinished if its drain postpones batches beyond the run", async () => {
  const incidentWith = async (drain: string) =>
    (await runOf([`${RESTART}, batches: 4, for: 1min, drain: ${drain}`])).incidents?.[0];
  expect(await incidentWith("2min")).toMatchObject({ untilMs: null, updatedAfterMs: null });
  expect(await incidentWith("2s")).toMatchObject({ untilMs: 90_000 });
});

test.each([
  ["30s", "during: restartServers", true],
  ["30s", "after: restartServers, for: 20s", true],
  ["30s", "during: restartServers, margin: 2min", false],
  ["30s", "after: restartServers", false],
  ["200ms", "during: restartServers", false],
])("batches that each wait %s leave a budget with {%s} undecided: %s", async (drain, when, isUndecided) => {
  const { goals, timeline, incidents } = await runOf(
    [`${RESTART}, batches: 4, for: 40s, drain: ${drain}`],
    `budgets=[{id: up, figure: availability, when: {${when}}, min: 99%}]`,
  );
  expect.soft(goals?.[0]?.unsettled !== undefined).toBe(isUndecided);
  expect(timeline.find(({ kind }) => kind === "fault")?.untilMs).toBe(incidents?.[0]?.untilMs);
});

describe("a liveness probe", () => {
  test("restarts a server that hangs again", async () => {
    const lost = ["kind: degradeCalls, from: web, to: api, loss: 100%, at: 10s, for: 90s"];
    const health = (restart: boolean) => `services.web.health={restart: ${restart}, answeredBy: threads}`;
    expect(availability(await runOf(lost, "services.web.servers=1", health(true)))).toBe(1);
    expect(availability(await runOf(lost, "services.web.servers=1", health(false)))).toBe(0);
  });

  test("causes a crash loop while a service that it needs is down", async () => {
    const set = ["services.web.does=[logic: 2ms]", "services.web.health={restart: true, needs: api}"];
    const looping = await runOf(
      ["kind: loseServers, service: api, at: 10s"],
      ...set,
      "services.web.start.takes=15s",
      since("80s"),
    );
    // A start of 15 s, and three probes within the next 25 s.
    expect(availability(looping)).toBeCloseTo(25 / 40, 1);
    expect(availability(await runOf([], ...set))).toBe(1);
  });

  test("spares a crashed server during its start", async () => {
    const totalsWith = async (restart: boolean) => {
      const crash = "kind: loseServers, service: web, at: 10s, for: 1s";
      return (await runOf([crash], "services.web.start.takes=45s", `services.web.health.restart=${restart}`))
        .totals;
    };
    expect(await totalsWith(true)).toEqual(await totalsWith(false));
  });
});

test.each([
  ["checks", "every: 30s, failures: 1, successes: 3"],
  ["calls", "answeredBy: nobody, passive: {rest: 2min}"],
])("a restarted server is not kept out for the %s that its old process has failed", async (_, health) => {
  const failing = "kind: grayService, service: web, failures: 100%, at: 0s, for: 30s";
  const set = [
    "services.web.servers=1",
    "services.web.start.takes=100ms",
    `services.web.health={${health}, whenMore: askNone}`,
    "budgets.0.when={from: 35s, to: 80s}",
  ];
  expect(availability(await runOf([failing, `${RESTART}, batches: 1, for: 100ms`], ...set))).toBe(1);
  expect(availability(await runOf([failing], ...set))).toBe(0);
});

describe("a replacement keeps its data centre", () => {
  const TWO = "regions=[{id: eu, users: 100%, campuses: [a, b]}]";
  const lose = (idc: string) => `kind: loseIdc, idc: ${idc}, at: 2min`;

  test("in an update of sets", async () => {
    const set = [TWO, "sets.count=4", "services.web.shards=sets", "services.web.servers={a: 4, b: 4}"];
    expect(availability(await runOf([RESTART, lose("b")], ...set))).toBe(1);
  });

  test.each([
    ["in an update of an only server", RESTART, []],
    [
      "after a crash",
      "kind: loseServers, service: web, servers: 1, at: 0s",
      ["services.web.scaling={min: 1, max: 1, replaceAfter: 1min}"],
    ],
  ])("%s", async (_, earlier, more) => {
    const set = [TWO, "services.web.servers=1", "budgets.0.when={from: 160s, to: 175s}", ...more];
    expect(availability(await runOf([earlier, lose("a")], ...set))).toBe(0);
    expect(availability(await runOf([earlier, lose("b")], ...set))).toBe(1);
  });

  test("unless that data centre is down", async () => {
    const faults = ["kind: loseIdc, idc: a, at: 10s", RESTART];
    expect(availability(await runOf(faults, TWO, "services.web.servers=1"))).toBe(1);
  });
});

test.each([
  ["the pod of a failed node", "silent: 100%", 1],
  ["no frozen pod", "frozen: true", 0],
])("an autoscaler replaces %s", async (_, effect, expected) => {
  const result = await runOf(
    [`kind: grayService, service: web, servers: 1, ${effect}, at: 10s`],
    "services.web.servers=1",
    "services.web.health.nodeMonitorGracePeriod=50s",
    "services.web.scaling={min: 1, max: 1, replaceAfter: 1min}",
  );
  expect(availability(result)).toBe(expected);
});

test.each([
  ["batches: 2, for: 1min", 0],
  ["batches: 2, for: 20s", 0],
  ["batches: 1, for: 1min", 2],
])("a restart with {%s} masks %i sets of two servers", async (terms, masked) => {
  const set = [
    "sets.count=2",
    "sets.health.maskedMax=100%",
    "services.web.shards=sets",
    "requests.page.home=new",
  ];
  expect(new Set(masks(await runOf([`${RESTART}, ${terms}`], ...set)).map(({ part }) => part)).size).toBe(
    masked,
  );
});

test("the timeline tells a failed server that stays in use from a server that is taken out", async () => {
  const textWith = async (outMax: string) => {
    const crash = "kind: loseServers, service: web, servers: 1, at: 30s";
    return masks(await runOf([crash], `services.web.health.outMax=${outMax}`))[0]?.text;
  };
  expect(await textWith("10%")).not.toBe(await textWith("50%"));
});
