/** Consumers that scale by their backlog, and the pauses of owners. */

import { max, range } from "d3-array";
import { describe, expect, test } from "vitest";
import { serverCounts } from "../../../src/report/server-counts.ts";
import { unsettledIn } from "../../../src/result/figures/unsettled.ts";
import type { Result } from "../../../src/result/result.ts";
import { run, runObserved } from "../../../src/run/run.ts";
import { billOf } from "../../../src/scenario/reasoning/parameters/bill.ts";
import { eventsOf, expectWithin } from "../cells/systems.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** A consumer processes 10 messages a second. */
const SHOP = `version: 1
name: Consumers with an autoscaler
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [publish: jobs]}}
queues: {jobs: {serviceTime: 100ms, failure: 0%, scaling: {min: 1, max: 100, backlog: 200}}}
`;

const keys = (...all: string[]) => all.map((key) => `queues.jobs.${key}`);
const runWith = (...set: string[]) => run(scenarioOf(SHOP, set));
const ageMs = ({ series }: Result) => max(series.parts.queues?.jobs?.peakAgeMs ?? [], Number) ?? 0;
const consumersAt = (result: Result, seconds: number) =>
  serverCounts(result, "jobs", "queues").findLast(({ atMs }) => atMs <= 1000 * seconds)?.count;
const rate = (perSecond: number) => `traffic.buy.background=[{rate: ${perSecond}/s}]`;

/** The wanted consumers after each check, by the rule of KEDA and Kubernetes, for a backlog that flows like a fluid and never lets them shrink. */
function calculated(rateAt: (seconds: number) => number, startS: number): number[] {
  const wanted = [1];
  let backlog = 0;
  for (const second of range(120)) {
    const running = wanted[Math.max(0, Math.floor((second - startS) / 15))] ?? 1;
    backlog = Math.max(0, backlog + rateAt(second + 0.5) - 10 * running);
    if ((second + 1) % 15 !== 0) continue;
    const size = wanted.at(-1) ?? 1;
    const isTolerated = backlog / 200 / size <= 1.1;
    wanted.push(isTolerated ? size : Math.min(Math.ceil(backlog / 200), Math.max(4, 2 * size)));
  }
  return wanted;
}

test.each([
  ["a step", rate(120), () => 120, 0],
  ["a step, with a start of 20 s", rate(120), () => 120, 20],
  [
    "a ramp",
    "traffic.buy={rounds: [{name: ramp, at: 0s, frames: [{after: 0s, rate: 0/s}, {after: 2min, rate: 240/s}]}]}",
    (seconds: number) => 2 * seconds,
    0,
  ],
])("Consumers follow the calculation for %s.", async (_, traffic, rateAt, startS) => {
  const result = await runWith(traffic, ...keys(`start.takes=${startS}s`));
  const wanted = calculated(rateAt, startS).slice(0, -1);
  expect(wanted.at(-1)).toBeGreaterThan(10);
  // Chance moves a backlog by up to about 200 messages, and the tolerance can then hold a size back.
  for (const [check, count] of wanted.entries())
    expectWithin(consumersAt(result, 15 * check), 0.9 * count - 1, 1.1 * count + 1);
});

test("No consumer is added beyond the partitions, or billed.", async () => {
  const set = [rate(120), ...keys("partitions=6", "readBy=owner"), "costs={consumer: 1 EUR/month}"];
  expect(consumersAt(await runWith(...set), 120)).toBe(6);
  expect(billOf(scenarioOf(SHOP, set))?.total).toBe(6);
});

test("Consumers stop only after 5 min in which fewer would have been enough.", async () => {
  const result = await runWith("run.to=6min", ...keys("consumers=8"));
  expect(eventsOf(result, "scaleConsumers")).toMatchObject([{ atMs: 300_000, consumers: -7 }]);
});

test("Without a minimum, the first message waits for the next poll and for a start.", async () => {
  const late = ["run.to=80s", "traffic.buy.background=[{from: 40s, rate: 2/s}]", ...keys("start.takes=10s")];
  expectWithin(ageMs(await runWith(...late, ...keys("scaling.min=0"))), 28_000, 30_100);
  expect(ageMs(await runWith(...late))).toBeLessThan(1000);
});

test("An autoscaler continues from the number of an action, also after its end.", async () => {
  const action = "actions=[{set: queues.jobs.consumers, to: 5, at: 1s, for: 2s}]";
  const result = await runWith("run.to=14s", action, rate(30));
  expect([consumersAt(result, 10), ageMs(result) < 2000]).toEqual([5, true]);
});

test("Each set scales its own queue, and a shared queue has one autoscaler.", async () => {
  const set = ["run.to=20s", "run.drain=5s", "sets.count=2", rate(200)];
  const setsOf = (result: Result) => eventsOf(result, "scaleConsumers").map((event) => event.set);
  expect(setsOf(await runWith(...set))).toEqual(["set-00", "set-01"]);
  expect(setsOf(await runWith(...set, ...keys("scaling.min={all: 1}")))).toEqual([undefined]);
});

test("A coarse scale adds the same consumers, and none for chance.", async () => {
  const set = ["run.to=50s", ...keys("serviceTime=5ms", "scaling={min: 6, max: 100, backlog: 10}")];
  const sizesAt = async (traffic: string, k: number) => {
    const result = await run(scenarioOf(SHOP, [...set, traffic]), { k });
    return [15, 30, 45].map((seconds) => consumersAt(result, seconds));
  };
  expect(await sizesAt(rate(1000), 50)).toEqual([6, 6, 6]);
  expect(await sizesAt(rate(3000), 50)).toEqual([12, 24, 48]);
});

test("In sets, whose simulated messages vary by chance, a coarse scale adds none either.", async () => {
  const owners = keys(
    "partitions=16",
    "readBy=owner",
    "serviceTime={exponential: 20ms}",
    "scaling={min: 8, max: 16, backlog: 7}",
  );
  const result = await run(scenarioOf(SHOP, ["sets.count=8", rate(2240), ...owners]), { k: 60 });
  expect(eventsOf(result, "scaleConsumers")).toEqual([]);
});

test("Added consumers avoid a lost data centre.", async () => {
  const result = await runWith(
    rate(60),
    "regions=[{id: eu, name: Europe, users: 100%, campuses: [a, b]}]",
    ...keys("in=[b, a]", "brokers.count=2", "scaling={min: 8, max: 11, backlog: 20}"),
    "faults=[{kind: loseIdc, idc: b, at: 20s}]",
  );
  // Four survive and three are added, which process 70 a second.
  expect(max(result.series.parts.queues?.jobs?.doneRps?.slice(5) ?? [], Number)).toBeGreaterThan(65);
});

test("Without a minimum or traffic, a queue begins without consumers, whatever their number.", async () => {
  const late = ["run.to=40s", "traffic.buy.background=[{from: 5s, rate: 2/s}]"];
  expect(ageMs(await runWith(...late, ...keys("scaling.min=0", "consumers=2")))).toBeGreaterThan(20_000);
});

describe("A budget on the age", () => {
  const isOpen = async (limit: string, ...set: string[]) => {
    const budget = `budgets=[{id: age, figure: queueAge, queue: jobs, max: ${limit}}]`;
    const { budgets } = await runObserved(scenarioOf(SHOP, [budget, ...set]));
    return unsettledIn(budgets) !== undefined;
  };
  const BUSY = [rate(50), ...keys("consumers=8", "scaling.backlog=50")];

  test.each([
    ["needed consumers will be stopped", "5s", BUSY],
    ["all consumers will be stopped", "5s", [rate(2), ...keys("scaling.min=0")]],
    [
      "an action stays below a maximum that is too low",
      "60s",
      [
        rate(40.2),
        ...keys("prefetch=1", "scaling={min: 1, max: 4, backlog: 5}"),
        "actions=[{set: queues.jobs.consumers, to: 2, at: 1s}]",
      ],
    ],
  ])("is left open if %s", async (_, limit, set) => {
    expect(await isOpen(limit, ...set)).toBe(true);
  });

  test.each([
    ["the minimum is enough", "5s", [...BUSY, ...keys("scaling.min=6")]],
    ["it allows the wait after a scale-down", "40s", BUSY],
    ["the run has shown that wait", "14s", [...BUSY, "run.to=7min"]],
    [
      "a backlog grows only until the autoscaler acts",
      "60s",
      [rate(10.5), ...keys("prefetch=1", "scaling.backlog=100")],
    ],
  ])("is decided if %s", async (_, limit, set) => {
    expect(await isOpen(limit, ...set)).toBe(false);
  });
});

test.each([
  ["figure: count, of: books.jobs.late, max: 0", []],
  ["figure: count, of: books.jobs.depthPeak, max: 500", keys("allowedLag=90s")],
  ["figure: wrongRecords, of: jobs, max: 0", keys("ttl=10s")],
  ["figure: queueAge, queue: jobs, max: 90s", keys("ttl=10s")],
])("The budget %s is left open if the backlog after a scale-down would miss it.", async (budget, limits) => {
  const isOpen = async (...set: string[]) => {
    const busy = ["run.to=40s", rate(50), ...keys("consumers=8", "scaling.backlog=50"), ...limits];
    const { budgets } = await runObserved(
      scenarioOf(SHOP, [...busy, `budgets=[{id: b, ${budget}}]`, ...set]),
    );
    return unsettledIn(budgets) !== undefined;
  };
  expect([await isOpen(), await isOpen(...keys("scaling.min=6"))]).toEqual([true, false]);
});

test.each([
  [keys("scaling.min=101"), "queues.jobs.scaling.max"],
  [keys("consumers=none"), "queues.jobs.consumers"],
  [keys("consumers=2", "scaling.max={all: 8}"), "queues.jobs.scaling.max"],
])("%j is refused at %s.", (set, key) => {
  expect(() => scenarioOf(SHOP, set)).toThrow(key);
});

describe("Owners pause for `rebalance`", () => {
  const OWNERS = keys("scaling=null", "partitions=4", "readBy=owner", "consumers=2", "sessionTimeout=4s");
  const fault = (text: string) => `faults=[{kind: stopConsumers, queue: jobs, ${text}, at: 10s, for: 20s}]`;
  const action = (to: number) => `actions=[{set: queues.jobs.consumers, to: ${to}, at: 10s}]`;
  const pausesWith = async (...set: string[]) => {
    const result = await runWith("run.to=50s", ...OWNERS, ...keys("rebalance=8s"), ...set);
    const pauses = eventsOf(result, "rebalance").map(({ atMs, untilMs }) => [
      atMs / 1000,
      Number(untilMs) / 1000,
    ]);
    return { pauses, ageMs: ageMs(result) };
  };

  test.each([
    ["an action adds one", [action(4)], [[10, 18]]],
    ["an action removes one", [action(1)], [[10, 18]]],
    ["one joins that only stands by", [...keys("consumers=4"), action(5)], [[10, 18]]],
    ["an added one has started", [...keys("start.takes=5s"), action(4)], [[15, 23]]],
    [
      "one is killed, and returns",
      [fault("consumers: 1")],
      [
        [10, 18],
        [30, 38],
      ],
    ],
    [
      "a frozen one is dropped, and returns",
      [fault("consumers: 1, frozen: true")],
      [
        [14, 22],
        [30, 38],
      ],
    ],
    ["an autoscaler adds some", [rate(25), ...keys("scaling={min: 2, max: 4, backlog: 5}")], [[15, 23]]],
  ])("when %s", async (_, set, pauses) => {
    const seen = await pausesWith(...set);
    expect(seen.pauses).toEqual(pauses);
    expect(seen.ageMs).toBeGreaterThan(7000);
  });

  test("anew if another joins during a pause", async () => {
    const actions =
      "actions=[{set: queues.jobs.consumers, to: 3, at: 10s}, {set: queues.jobs.consumers, to: 4, at: 15s}]";
    const seen = await pausesWith(actions);
    expect(seen.pauses).toEqual([[10, 23]]);
    expectWithin(seen.ageMs, 12_000, 13_200);
  });

  test.each([
    ["a consumer is only slow", [fault("consumers: 1, slower: 2")]],
    ["an action keeps the number", [action(2)]],
    ["any consumer reads any partition", [...keys("readBy=any"), action(4)]],
  ])("not if %s", async (_, set) => {
    const seen = await pausesWith(...set);
    expect([seen.pauses, seen.ageMs < 3000]).toEqual([[], true]);
  });
});
