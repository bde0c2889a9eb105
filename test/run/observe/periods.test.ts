import { expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { runObserved } from "../../../src/run/run.ts";
import { resultOf } from "../../system/cases/small-result.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const traffic = (does: string) => `client: {retries: 0}
traffic: {order: {background: [{rate: 10/s}]}}
requests: {order: {does: [${does}]}}`;
const QUEUE = `${traffic("publish: credits")}
queues: {credits: {consumers: 20, serviceTime: 50ms, failure: 0%}}`;

/** Runs a system with a budget on one metric for each period. */
async function goalsIn(system: string, metric: string, periods: string[], run?: string) {
  const budgets = periods.map((when, i) => `{id: b${i}, ${metric}, when: ${when}}`);
  return (await resultOf(`${system}\nbudgets: [${budgets}]`, run)).goals ?? [];
}

test("the age of a queue counts up to both ends of a period, and not beyond them", async () => {
  const goals = await goalsIn(
    `${QUEUE}\nfaults: [{kind: stopConsumers, name: stop, queue: credits, at: 10s, for: 25s}]`,
    "figure: queueAge, max: 23s",
    ["{during: stop}", "{after: stop}", "{from: 21s, to: 32s}", "{from: 38s}"],
  );
  expect(goals.map(({ value }) => Math.round(Number(value) / 1000))).toEqual([25, 25, 22, 0]);
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, false, true, true]);
  expect(goals[0]?.miss?.periods).toMatchObject([
    { when: { toMs: 35_000 }, behind: { maxMs: goals[0]?.value } },
  ]);
});

test("all budgets see a peak in the last seconds of the drain", async () => {
  const { goals = [] } = await resultOf(
    `${QUEUE}
faults: [{kind: stopConsumers, queue: credits, at: 20s, for: 14s}]
budgets: [{id: a, figure: queueAge, max: 12s}, {id: b, figure: queueAge, when: {from: 32s}, max: 12s}]`,
    "to: 30s, drain: 30s",
  );
  expect(goals.map(({ value }) => Math.round(Number(value) / 1000))).toEqual([14, 14]);
});

test("a lost message counts only in the period in which it was published", async () => {
  const goals = await goalsIn(
    `${traffic("publish: credits")}
queues: {credits: {consumers: 20, serviceTime: 50ms, failure: 0%, ttl: 1s}}
faults: [{kind: stopConsumers, queue: credits, at: 24s, for: 3s}]`,
    "figure: queueAge, max: 5s",
    ["{from: 23s, to: 40s}", "{to: 23s}", "{from: 28s, to: 40s}"],
  );
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, true, true]);
});

test.each([
  [
    "a named database",
    `${traffic("call: app")}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
services: {app: {servers: {a: 1}, threads: 50, does: [call: db/write]}}
databases: {db: {primary: a, replicas: [{in: b}], writes: {write: [wait: 1ms]}}}`,
  ],
  [
    "a set",
    `${traffic("write: 1")}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
sets: {count: 1, storage: {replicas: 3, write: 2}}`,
  ],
])("the lag of %s counts up to the end of a period", async (_, system) => {
  const goals = await goalsIn(
    `${system}\nfaults: [{kind: isolateCampus, name: cut, idc: b, at: 10s, for: 18s}]`,
    "figure: lag, max: 15s",
    ["{during: cut}", "{from: 3s, to: 23s}"],
  );
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, true]);
  expect(goals[1]?.value).toBeGreaterThan(12_000);
});

/** A service that is about 5 % busy, and 50 % for 5 s. */
const slowAt = (at: string) => `${traffic("call: app")}
services: {app: {servers: 1, cores: 4, threads: 50, does: [logic: 20ms]}}
faults: [{kind: grayService, service: app, slower: 10, at: ${at}, for: 5s}]`;
const BUSY = "figure: utilisation, of: services, max: 15%";

test("a utilisation counts in the first and last seconds of a period, and not beside them", async () => {
  const periods = ["{from: 22s, to: 45s}", "{to: 27s}", "{to: 22s}", "{from: 28s}"];
  const goals = await goalsIn(slowAt("22s"), BUSY, periods);
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, false, true, true]);
});

test("slices cover a period until it ends, or until the run does", async () => {
  const periods = ["{from: 23s}", "{from: 23s, to: 59s}", "{from: 23s, to: 54s}"];
  const goals = await goalsIn(slowAt("54s"), `${BUSY}, slices: {each: 10s}`, periods);
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, false, true]);
});

test("a blast radius counts in the first seconds of a period", async () => {
  const goals = await goalsIn(
    `${traffic("write: 1")}\nsets: {count: 2}\nfaults: [{kind: setDatabaseDown, set: set-01, at: 22s, for: 3s}]`,
    "figure: blastRadius, of: sets, max: 10%",
    ["{from: 22s, to: 45s}", "{to: 21s}"],
  );
  expect(goals.map(({ value }) => value)).toEqual([0.5, 0]);
});

test("stale reads name the measured period if whole windows shorten it", async () => {
  const [cut, whole] = await goalsIn(
    `${traffic("write: 1, read: 1")}\nsets: {count: 1}`,
    "figure: staleReads, max: 50%",
    ["{from: 13s, to: 45s}", "{from: 20s, to: 40s}"],
  );
  expect(cut?.text).toMatch(/\(.*12:00:20.*12:00:40\)/);
  expect(whole?.text).not.toContain("(");
});

test("measuring within periods changes no simulated metric, even where sets share their load", async () => {
  const metrics = [
    ...["sets", "clusters", "carriers", "lines", "queues"].map((of) => `utilisation, of: ${of}, max: 90%`),
    "lag, max: 9s",
    "queueAge, max: 9s",
  ];
  const run = async (when: string) => {
    const budgets = metrics.map((metric, i) => `{id: b${i}, figure: ${metric}, when: ${when}}`);
    const night = smallNight(
      "run.to=30s",
      "run.drain=10s",
      "run.scale=1/100",
      "sets.count=18",
      "sets.storage.commits=100/s",
      `budgets=[${budgets}]`,
    );
    return (await runObserved(night)).result;
  };
  const simulated = ({ series, totals, books }: Result) => ({ series, totals, books });
  expect(simulated(await run("{from: 3.3s, to: 27.7s}"))).toEqual(simulated(await run("{to: 30s}")));
});
