import { expect, test } from "vitest";
import type { Result, Step } from "../../../src/result/result.ts";
import { violatedInvariants } from "../../../src/run/violated-invariants.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

function run(seconds: number, more: string, ...set: string[]): Result {
  const text = `
version: 1
name: an ordinary system
defaults: neutral
run: {from: 2026-01-01 09:00, to: ${seconds}s, drain: 1min}
${more}`;
  const { world, result } = runWorld(scenarioOf(text, set));
  expect(violatedInvariants(world.snapshot, result)).toEqual([]);
  return result;
}

/** Share of a request's answers in full, of those that ended from one second on until another. */
function answered({ series }: Result, step: string, fromS: number, untilS: number): number {
  const { full, refused, failed } = series.steps[step as Step];
  const [from, until] = [fromS, untilS].map((second) => (1000 * second) / series.stepWindowMs);
  const sum = (values: readonly number[]) =>
    values.slice(from, until).reduce((total, count) => total + count, 0);
  return sum(full) / (sum(full) + sum(refused) + sum(failed));
}

test("Servers at three quarters of their capacity answer every request.", () => {
  const pages = run(
    40,
    `access: {servers: 10, workers: 4, serviceTime: {exponential: 40ms}}
traffic: {page: {background: [{from: 0s, to: 40s, rate: 750/s}]}}
requests: {page: {does: [read: 1]}}`,
  );
  expect(answered(pages, "page", 0, 40)).toBe(1);
});

const SLOW_REPORTS = `access: {servers: 1, workers: 4}
traffic:
  home: {background: [{from: 0s, to: 60s, rate: 50/s}]}
  report: {background: [{from: 0s, to: 60s, rate: 10/s}]}
requests: {home: {does: [read: 1]}, report: {does: [call: reports]}}
partners: {reports: {serviceTime: 5s, timeout: 10s}}`;

test("Requests that wait for a partner block the workers that other requests need, unless waiting takes no worker.", () => {
  expect(answered(run(60, SLOW_REPORTS), "home", 20, 60)).toBeLessThan(0.05);
  expect(answered(run(60, SLOW_REPORTS, "access.blocking=false"), "home", 0, 60)).toBe(1);
  // 50 of them wait at a time.
  expect(answered(run(60, SLOW_REPORTS, "access.workers=80"), "home", 0, 60)).toBe(1);
});

test("The number of busy workers is the arrival rate times the duration of a request (Little's law).", () => {
  const { series } = run(
    100,
    `access: {servers: 2, workers: 100, serviceTime: 20ms}
traffic: {pay: {background: [{from: 0s, to: 100s, rate: 400/s}]}}
requests: {pay: {does: [call: payer]}}
partners: {payer: {serviceTime: 200ms}}`,
  );
  const taken = Object.values(series.parts.clusters ?? {}).flatMap(({ workersUtilisation = [] }) =>
    workersUtilisation.slice(1, 9).map(Number),
  );
  // One server stands in each of two campuses, and none in the third.
  expect(taken).toHaveLength(16);
  const mean = taken.reduce((sum, share) => sum + share, 0) / taken.length;
  expect(Math.abs(mean - (400 * 0.22) / 200)).toBeLessThan(0.01);
});

test("Requests that only read also move away from a lost zone.", () => {
  const play = run(
    60,
    `regions: [{id: here, users: 100%, campuses: [a, b, c]}]
sets: {count: 9}
traffic: {play: {background: [{from: 0s, to: 60s, rate: 300/s}]}}
requests: {play: {home: new, does: [read: 2]}}
faults: [{kind: loseIdc, idc: a, at: 10s}]`,
  );
  expect(answered(play, "play", 40, 60)).toBe(1);
});

test("Other zones serve the data of a lost zone after `sets.elsewhere`, because they have copies.", () => {
  const text = `regions: [{id: here, users: 100%, campuses: [a, b, c]}]
sets: {count: 9, elsewhere: 15s}
access: {failover: 1s}
client: {retries: 0}
traffic: {play: {background: [{from: 0s, to: 50s, rate: 300/s}]}}
requests: {play: {does: [read: 1, write: 1]}}
faults: [{kind: loseIdc, idc: a, at: 10s}]`;
  const play = run(50, text);
  expect(answered(play, "play", 15, 24)).toBeCloseTo(2 / 3, 1);
  expect(answered(play, "play", 30, 50)).toBeGreaterThan(0.999);
  expect(answered(run(50, text, "sets.elsewhere=5min"), "play", 30, 50)).toBeCloseTo(2 / 3, 1);
});

test("Only requests without a home set avoid a failed database, and they use it again when it is back.", () => {
  const marks = (home: string) =>
    run(
      50,
      `regions: [{id: here, users: 100%, campuses: [a]}]
sets: {count: 3}
traffic: {order: {background: [{from: 0s, to: 50s, rate: 300/s}]}}
requests: {order: {${home}does: [write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, at: 10s, for: 5s}]`,
    )
      .timeline.map(({ kind }) => kind)
      .filter((kind) => kind === "mask" || kind === "unmask");
  expect(marks("home: new, ")).toEqual(["mask", "unmask"]);
  expect(marks("")).toEqual([]);
});

test("Users of a lost region move to another region after `access.elsewhere`, and come back later.", () => {
  const text = `regions: [{id: east, users: 60%, campuses: [east-1]}, {id: west, users: 40%, campuses: [west-1]}]
access: {elsewhere: 20s}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic: {play: {background: [{from: 0s, to: 2min, rate: 300/s}]}}
requests: {play: {home: new, does: [write: 1]}}
faults: [{kind: loseIdc, idc: east-1, at: 20s, for: 40s}]`;
  const moved = run(120, text);
  expect(answered(moved, "play", 24, 40)).toBeCloseTo(0.4, 1);
  expect(answered(moved, "play", 50, 120)).toBeGreaterThan(0.999);
  expect(answered(run(120, text, "access.elsewhere=5min"), "play", 24, 60)).toBeCloseTo(0.4, 1);
});

test("With neutral defaults, the names of access clusters for single carriers are still valid.", () => {
  const scenario = scenarioOf(`
version: 1
name: stored
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {page: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {page: {does: [read: 1]}}
access: {overload: {threshold: 50ms}}
faults:
  - {kind: loseIdc, idc: main-2, at: 10s, for: 10s}
  - {kind: congestCarrier, region: main, carrier: mobile, capacity: 50%, at: 30s, for: 10s}
budgets:
  - {id: busy, figure: utilisation, of: clusters, parts: [main-1/fixed, main-1/mobile], max: 80%}
`);
  expect(scenario.budgets[0]).toMatchObject({ parts: ["main-1/access"] });
  expect(scenario.access.overload).toMatchObject({ kind: "queueWait", threshold: 50 });
});
