import { describe, expect, test } from "vitest";
import { unsettledIn } from "../../../src/result/figures/unsettled.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { runObserved } from "../../../src/run/run.ts";
import { overloadMessage, queueOverload } from "../../../src/run/settling/overload.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const HEAD = `version: 1
name: backlog
defaults: neutral
client: {retries: 0}
run: {to: 2min}
traffic: {order: {background: [{rate: 36/s}]}}
`;

/** The components whose growth withholds the pass of a file's only budget, over three seeds. */
async function growing(text: string, ...set: string[]) {
  const scenario = scenarioOf(HEAD + text, set);
  const runs = [];
  for (const seed of seedsOf(scenario.run.seed, 3)) runs.push(await runObserved(scenario, { seed }));
  const doubt = unsettledIn(runs.flatMap(({ budgets }) => budgets));
  if (doubt === undefined)
    expect(runs.map(({ result }) => result.goals?.[0]?.isKept)).toEqual([true, true, true]);
  return doubt?.about;
}

const followerCrash = (time: string) => `faults=[{kind: crashReplica, set: set-00, replica: 2, ${time}}]`;

describe("a replica of a named database", () => {
  const DATABASE = `requests: {order: {does: [call: db/put]}}
databases: {db: {replicas: [{in: main-2, applyRate: 40/s}], writes: {put: [wait: 2ms]}}}
budgets: [{id: lag, figure: lag, of: db, max: 60s}]`;
  const stepTo = (rate: number) =>
    `traffic.order.background=[{rate: 20/s}, {from: 10s, rate: ${rate - 20}/s}]`;
  const slowed = (time: string) =>
    `faults=[{kind: grayService, service: db, replica: 1, slower: 2, ${time}}]`;

  test("withholds the pass if a step in traffic overloads it", async () => {
    expect(await growing(DATABASE, stepTo(50))).toEqual(["db"]);
    expect(await growing(DATABASE, stepTo(36))).toBeUndefined();
  });

  test("withholds the pass if it stays slow, but not that of an earlier period", async () => {
    expect(await growing(DATABASE, slowed("at: 95s"))).toEqual(["db"]);
    expect(await growing(DATABASE, slowed("at: 95s, for: 20s"))).toBeUndefined();
    expect(
      await growing(DATABASE, slowed("at: 95s"), "budgets.lag.when={from: 0s, to: 90s}"),
    ).toBeUndefined();
  });

  test("is not hidden by a delayed replica, whose lag levels off", async () => {
    const set = [
      stepTo(50),
      "databases.db.replicas=[{in: main-2, applyRate: 40/s}, {in: main-3, lag: 90s}]",
      "budgets.lag.max=100s",
    ];
    expect(await growing(DATABASE, ...set)).toEqual(["db"]);
    expect(await growing(DATABASE, ...set, "budgets.lag.except=[db/main-2]")).toBeUndefined();
  });

  test("concerns the age of stale reads only if it serves reads", async () => {
    const withReads = (reads: boolean) =>
      growing(
        DATABASE,
        stepTo(50),
        `databases.db.replicas=[{in: main-2, applyRate: 40/s, reads: ${reads}}, {in: main-3, lag: 1s}]`,
        "databases.db.reads={get: [wait: 1ms]}",
        "services.web={threads: 50, does: [call: db/put, {call: db/get, from: replica}]}",
        "requests.order.does=[call: web]",
        "budgets=[{id: age, figure: staleAge, quantile: 50%, max: 60s}]",
      );
    expect([await withReads(true), await withReads(false)]).toEqual([["db"], undefined]);
  });
});

test("the replicas of the busier set withhold the pass, although the average set keeps up", async () => {
  const sets = `regions: [{id: north, users: 70%, campuses: [n1, n2, n3]}, {id: south, users: 30%, campuses: [s1, s2, s3]}]
sets: {count: 2, storage: {applyRate: 20/s}}
requests: {order: {does: [write: 1]}}
budgets: [{id: lag, figure: lag, max: 60s}]`;
  expect(await growing(sets)).toEqual(["set-00"]);
  expect(await growing(sets, followerCrash("at: 90s, for: 10s"))).toEqual(["set-00"]);
  expect(await growing(sets, "budgets.lag.sets=[set-01]")).toBeUndefined();
  expect(
    await growing(sets, "sets.storage.applyRate=30/s", followerCrash("at: 90s, for: 10s")),
  ).toBeUndefined();
});

test("a late fault does not hide a set's overloaded commits", async () => {
  const limitedTo = (rate: number) =>
    growing(
      `network: {callTimeout: 60s}
sets: {storage: {commits: ${rate}/s}}
requests: {order: {timeout: 60s, does: [write: 1]}}
budgets: [{id: up, figure: availability, min: 99%}]`,
      followerCrash("at: 90s, for: 10s"),
    );
  // As without the fault, the latency of the requests shows the growth first.
  expect([await limitedTo(30), await limitedTo(40)]).toEqual([["order"], undefined]);
});

describe("a queue with two overloaded consumers among four", () => {
  const QUEUE = `requests: {order: {does: [write: 1, publish: events]}}
queues: {events: {partitions: 6, consumers: 4, readBy: owner, serviceTime: 100ms}}
budgets: [{id: age, figure: queueAge, queue: events, max: 60s}]`;

  test.each([
    followerCrash("at: 90s, for: 10s"),
    followerCrash("at: 5s, for: 110s"),
    "faults=[{kind: setDatabaseDown, set: set-00, at: 90s, for: 10s}]",
    "faults=[{kind: stopConsumers, queue: events, at: 105s, for: 10s}]",
    "traffic.order.background=[{rate: 36/s}, {from: 95s, to: 105s, rate: 40/s}]",
    "actions=[{set: requests.order.admit, to: 50%, at: 80s, for: 20s}]",
  ])("withholds the pass despite %s", async (event) => {
    expect(await growing(QUEUE, event)).toEqual(["events"]);
    expect(await growing(QUEUE, event, "queues.events.consumers=6")).toBeUndefined();
  });

  test("passes after a late action only if that ends the growth", async () => {
    const slower = ["queues.events={consumers: 3, serviceTime: 100ms}"];
    const scaledTo = (count: number) =>
      growing(QUEUE, ...slower, `actions=[{set: queues.events.consumers, to: ${count}, at: 100s}]`);
    expect([await scaledTo(2), await scaledTo(6)]).toEqual([["events"], undefined]);
  });
});

test("admitting fewer requests may relieve only the components that they use", () => {
  const overloadsWith = (request: string) => {
    const scenario = scenarioOf(
      `${HEAD}requests: {order: {does: [publish: events, call: web]}, view: {does: [logic: 1ms]}}
services: {web: {servers: 1, threads: 3, queue: 1M, does: [wait: 100ms]}}
queues: {events: {consumers: 3, serviceTime: 100ms}}
actions: [{set: requests.${request}.admit, to: 50%, at: 80s}]`,
      ["traffic.view.background=[{rate: 5/s}]"],
    );
    const run = { fromMs: 0, toMs: 120_000 };
    return [queueOverload("events", scenario, run), overloadMessage(scenario, run)].map(Boolean);
  };
  expect(overloadsWith("view")).toEqual([true, true]);
  expect(overloadsWith("order")).toEqual([false, false]);
});

describe("beside an unrelated request type", () => {
  const SYSTEM = `regions: [{id: north, users: 70%, campuses: [n1, n2, n3]}, {id: south, users: 30%, campuses: [s1, s2, s3]}]
lines: [{id: main, between: [north, south], bandwidth: 1Gbps, delay: 15ms}]
routes: [{id: ns, between: [north, south], lines: [main]}]
sets: {count: 2}
partners: {help: {serviceTime: 10ms, timeout: 20s}}
requests: {order: {does: [write: 1, publish: events]}, view: {does: [call: help]}}
queues: {events: {consumers: 4, serviceTime: 100ms}}
budgets: [{id: lag, figure: lag, max: 60s}]`;
  const VIEWS = "traffic.view.background=[{rate: 10/s}]";

  test.each([
    "traffic.view.background=[{rate: 1/s}, {from: 95s, to: 105s, rate: 10/s}]",
    "faults=[{kind: slowDatabase, set: set-01, factor: 2, at: 20s, for: 80s}]",
    "faults=[{kind: degradeLine, line: main, loss: 1%, at: 20s, for: 80s}]",
  ])("an overloaded replica withholds the pass despite %s", async (event) => {
    const applying = (rate: number) => growing(SYSTEM, VIEWS, event, `sets.storage.applyRate=${rate}/s`);
    expect([await applying(20), await applying(30)]).toEqual([["set-00"], undefined]);
  });

  test.each([
    ["if their fault outlasts the run", ", for: 1h", ""],
    [
      "while other requests pile up",
      "",
      ", {kind: grayPartner, partner: help, slower: 400, at: 60s, for: 35s}",
    ],
  ])("slow consumers withhold the pass %s", async (_, lasts, other) => {
    const slowedBy = (factor: number) =>
      growing(
        SYSTEM,
        VIEWS,
        "budgets=[{id: age, figure: queueAge, queue: events, max: 60s}]",
        `faults=[{kind: stopConsumers, queue: events, slower: ${factor}, at: 65s${lasts}}${other}]`,
      );
    expect([await slowedBy(2.2), await slowedBy(1.2)]).toEqual([["events"], undefined]);
  });
});

describe("a queue whose oldest message still gets older while the backlog of a spike shrinks", () => {
  // At the end, the age is about 75 s. It will peak at 90 s, and the queue will be empty after another two minutes.
  const QUEUE = `requests: {order: {does: [publish: mails]}}
queues: {mails: {consumers: 1, serviceTime: 50ms}}
budgets: [{id: soon, figure: queueAge, queue: mails, max: 5min}]`;
  const SPIKE = "traffic.order.background=[{rate: 10/s}, {from: 20s, to: 50s, rate: 70/s}]";

  test("passes if it will be empty before a message reaches the limit", async () => {
    expect(await growing(QUEUE, SPIKE)).toBeUndefined();
  });

  test("withholds the pass if a message may still reach the limit", async () => {
    expect(await growing(QUEUE, SPIKE, "budgets.soon.max=85s")).toEqual(["mails"]);
  });
});
