import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { eventsOf, expectWithin, lostIn } from "./systems.ts";

const SYSTEM = `
version: 1
name: one set
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {get: {background: [{rate: 50/s}]}}
requests: {get: {does: [write: 1]}}
budgets: [{id: it, figure: availability, min: 95%}]
`;
const runOf = (...set: string[]) => run(scenarioOf(SYSTEM, set));
const metricOf = async (...set: string[]) => (await runOf(...set)).goals?.[0]?.value ?? Number.NaN;
const does = (work: string) => `requests.get.does=[${work}]`;
const rate = (level: string) => `traffic.get.background=[{${level}}]`;
const LATENCY = "budgets=[{id: it, figure: meanLatency, clock: service, step: get, max: 1min}]";
const COMMIT_2MS = "sets.storage.legs={write: 1ms, ack: 1ms}";
const ONE_WORKER = "sets.storage.workers={count: 1, read: 2ms, commit: 2ms}";
const ROW = ["items={row: {count: 1, stock: 100k}}", does("write: row")];
const BURST = [rate("from: 1s, to: 1.2s, rate: 5000/s"), "network.callTimeout=10s"];

describe("a set's database", () => {
  test.each([
    ["write", "sets.storage.commits=600/s"],
    ["read", "sets.storage.reads=600/s"],
    ["write", ONE_WORKER],
  ])("takes as long for `%s: 6` as for six steps, with %s", async (verb, limit) => {
    const steps = Array.from({ length: 6 }, () => `${verb}: 1`).join(", ");
    expect(await metricOf(LATENCY, limit, does(`${verb}: 6`))).toBe(
      await metricOf(LATENCY, limit, does(steps)),
    );
  });

  test.each([
    ["a row", ROW],
    ["its workers", [ONE_WORKER]],
  ])("is not slowed by a limit above the rate of %s", async (_, bottleneck) => {
    const burst = [LATENCY, COMMIT_2MS, ...BURST, ...bottleneck];
    expect(await metricOf(...burst, "sets.storage.commits=1000/s")).toBeCloseTo(await metricOf(...burst), 3);
  });

  test.each([
    ["a row", ROW],
    ["a row at 1/4", [...ROW, "run.scale=1/4"]],
    ["its workers", [ONE_WORKER]],
    ["its limit", ["sets.storage.commits=500/s"]],
  ])("drains the backlog of %s at full speed after a slowdown", async (_, bottleneck) => {
    // At 10 s, 225 commits wait, which take 0.45 s. A request of the last second waits for half a second more.
    const latencyMs = await metricOf(
      LATENCY,
      COMMIT_2MS,
      ...bottleneck,
      "budgets.0.when={from: 9s, to: 10s}",
      "network.callTimeout=1min",
      "requests.get.timeout=1min",
      "faults=[{kind: slowDatabase, set: set-00, factor: 100, at: 5s, for: 5s}]",
    );
    expectWithin(latencyMs, 700, 1400);
  });

  test.each([
    ["a flush", ["sets.storage.flush=10ms"]],
    ["a flush at 1/2", ["sets.storage.flush=10ms", "run.scale=1/2"]],
    ["the commit of a row", [...ROW, COMMIT_2MS]],
    ["a read", [does("read: 1"), "sets.storage.legs={read: 1ms, reply: 1ms}"]],
  ])("finishes %s when a stall ends", async (_, work) => {
    const availabilityWith = (stall: string) =>
      metricOf(...work, `faults=[{kind: slowDatabase, set: set-00, factor: 1000, at: 5s, for: ${stall}}]`);
    expect(await availabilityWith("500ms")).toBe(1);
    expect(await availabilityWith("5s")).toBeLessThan(0.95);
  });

  test("gets the reads of a row that `hit` keeps from the cache", async () => {
    const readsAt = (hit: string) =>
      metricOf(
        ...ROW,
        does(`{read: row, hit: ${hit}}`),
        "sets.cache.hit=100%",
        "budgets=[{id: it, figure: count, of: caches.databaseReads, max: 1}]",
      );
    expectWithin(await readsAt("0%"), 900, 1100);
    expect(await readsAt("100%")).toBe(0);
  });
});

describe("a row", () => {
  test("lets no hold expire early because other buyers wait", async () => {
    const lateAfter = async (after: string) =>
      (
        await runOf(
          rate("to: 5s, rate: 100/s"),
          "network.callTimeout=1min",
          "items={row: {turn: 30ms, hold: 3s, stock: 100k}}",
          `requests={get: {does: [take: row], timeout: 1min, then: [{request: pay, after: ${after}}]}, pay: {does: [keep: row]}}`,
        )
      ).items?.row?.tooLate;
    expect(await lateAfter("1s")).toBe(0);
    expect(await lateAfter("4s")).toBeGreaterThan(400);
  });

  test("gives a retry the turn and the unit of its waiting attempt", async () => {
    const sale = [
      LATENCY,
      COMMIT_2MS,
      ...ROW,
      does("take: row"),
      rate("to: 3s, rate: 1000/s"),
      "requests.get.timeout=1min",
    ];
    const patient = await runOf(...sale, "network.callTimeout=1min");
    const retried = await runOf(...sale, "network.callTimeout=1s", "network.callRetries=3");
    expect(lostIn(retried)).toBe(0);
    expect(retried.items?.row?.taken).toBe(patient.items?.row?.taken);
    expect(retried.goals?.[0]?.value).toBeCloseTo(patient.goals?.[0]?.value ?? 0, 0);
  });

  test.each([1, 2, 3])("has the same capacity at scale 1/%i", async (k) => {
    const at = (rps: number) => metricOf(...ROW, COMMIT_2MS, `run.scale=1/${k}`, rate(`rate: ${rps}/s`));
    expect(await at(600)).toBeLessThan(0.5);
    expect(await at(400)).toBe(1);
  });
});

describe("a request", () => {
  const DOWN = [
    "sets.count=2",
    "requests.get.home=new",
    "faults=[{kind: setDatabaseDown, set: set-00, at: 0s}]",
  ];

  test("follows the order that its journey has created", async () => {
    const result = await runOf(
      ...DOWN,
      "requests.get.then=[{request: pay}]",
      "requests.pay={does: [write: 1], then: [{request: ship}]}",
      "requests.ship={does: [write: 1]}",
    );
    expect(lostIn(result)).toBe(0);
  });

  test("with `home: new` tries another set after a failed read", async () => {
    expect(lostIn(await runOf(...DOWN, does("read: 1")))).toBe(0);
    expect(lostIn(await runOf(...DOWN, does("read: 1"), "sets.createTries=1"))).toBeGreaterThan(0);
  });

  test("finds its user's data in the first sets, even if the run begins after a join", async () => {
    const late = [
      "run={begin: 80s, to: 100s}",
      rate("from: 80s, rate: 150/s"),
      does("logic: 10ms"),
      "sets.logic.servers=1",
    ];
    expect(await metricOf(...late, "sets.count=1", "sets.joins=[{at: 10s}]")).toBeLessThan(0.5);
    expect(await metricOf(...late, "sets.count=2")).toBe(1);
  });

  test("with its own timeout does not depend on `client.timeout`", async () => {
    const at = (timeout: string) =>
      metricOf(
        `client.timeout={wifi: ${timeout}, cellular: ${timeout}}`,
        "requests.get.timeout=2500ms",
        "carriers={mix: {wifi: 50%, 4g: 50%, 3g: 0%, 2g: 0%}, access: {wifi: {loss: 10%, retransmit: 3s}, 4g: {loss: 10%, retransmit: 3s}}}",
      );
    expectWithin(await at("1s"), 0.77, 0.85);
    expect(await at("1s")).toBe(await at("10s"));
  });

  test("that is lost with its data centre leaves the set's concurrency limit", async () => {
    const availability = await metricOf(
      does("logic: {constant: 500ms}, write: 1"),
      "sets={logic: {overload: {kind: concurrencyLimit, limit: 40}}, storage: {recovery: 1s}}",
      "faults=[{kind: loseIdc, idc: main-1, at: 2s, for: 2s}]",
      "budgets.0.when={from: 10s}",
    );
    expect(availability).toBeGreaterThan(0.98);
  });
});

describe("masking", () => {
  const NEW = ["sets.count=2", "requests.get.home=new"];

  test("finds a slow set by new requests that only read, and ends after the fault", async () => {
    const result = await runOf(
      ...NEW,
      does("read: 1"),
      "run.to=40s",
      "faults=[{kind: graySet, set: set-00, delay: 600ms, at: 10s, for: 20s}]",
    );
    expectWithin(eventsOf(result, "mask")[0]?.atMs, 10_600, 13_000);
    expectWithin(eventsOf(result, "unmask")[0]?.atMs, 32_000, 34_000);
  });

  test.each([1, 2])("ends at scale 1/%i if new requests write only after a call", async (k) => {
    const result = await runOf(
      ...NEW,
      `run.scale=1/${k}`,
      rate("rate: 200/s"),
      does("logic: 1ms, call: p, write: 1"),
      "partners.p={serviceTime: 1ms}",
      "faults=[{kind: setDatabaseDown, set: set-00, at: 1s, for: 12s}]",
    );
    expectWithin(eventsOf(result, "unmask")[0]?.atMs, 15_000, 17_000);
  });

  test.each(["write: 1", "logic: 1ms", "call: cell"])(
    "needs a probe for each of its `successes`, if new requests do %s",
    async (work) => {
      const result = await runOf(
        ...NEW,
        does(work),
        "services={cell: {shards: sets, servers: 2, threads: 50, does: [write: 1]}}",
        "requests.edit={does: [write: 1]}",
        "traffic.edit={background: [{rate: 80/s}]}",
        "sets.health={open: 2s, successes: 10}",
        "faults=[{kind: setDatabaseDown, set: set-00, at: 1s, for: 6s}]",
      );
      expectWithin(eventsOf(result, "unmask")[0]?.atMs, 16_000, 18_000);
    },
  );
});
