import { expect, test } from "vitest";
import { runCost } from "../../../src/scenario/reasoning/scale/run-cost.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { eventsOf, expectWithin, lostIn, runOf, system, TWO_REGIONS } from "./systems.ts";

const scaleOf = (...set: string[]) => coarsestScale(system("busy-sets", ...set));
const fault = (what: string) => `faults=[{name: it, at: 10s, for: 10s, kind: ${what}}]`;
const QUEUE = [
  "queues={credits: {consumers: 100, serviceTime: {constant: 100ms}}}",
  "services.gift.does=[logic: 40ms, write: 1, publish: credits]",
  "budgets.1={id: age, figure: queueAge, queue: credits, max: 5s}",
];
const MILLION = [
  "run.to=1min",
  "traffic.give.background=[{rate: 1M/s}]",
  "access.servers=600",
  "sets={count: 20, createTries: 1, storage: {commits: 100k/s}}",
  "services.gift={shards: sets, servers: 1000, cores: 8, threads: 200, does: [logic: 4ms, write: 1]}",
  "faults.0.for=30s",
];

test.each([
  ["a database that is down", []],
  ["a database that hangs", ["faults.0.hangs=true"]],
  ["an overload of the other sets", ["sets.storage.commits=1100/s"]],
  ["sets that shed load", ["sets.logic.overload={kind: tokenBucket, rate: 1150/s, burst: 625}"]],
  ["a queue with a backlog", QUEUE],
  ["two regions", TWO_REGIONS],
  ["a service that fails some calls", [fault("grayService, service: gift, cell: set-01, failures: 70%")]],
  ["a set whose responses come too late", [fault("graySet, set: set-01, delay: 3s")]],
])("the coarsest valid scale agrees with 1/1 for %s", async (_, set) => {
  const k = scaleOf(...set);
  expect(k).toBeGreaterThanOrEqual(10);
  const fine = await runOf("busy-sets", ...set);
  // A mask comes after 20 simulated errors, so one run varies by a fifth, and the mean of eight by 8 %.
  let errors = 0;
  let timeMs = 0;
  for (let seed = 0; seed < 8; seed++) {
    const coarse = await runOf("busy-sets", ...set, `run.scale=1/${k}`, `run.seed=s${seed}`);
    errors += lostIn(coarse) / 8;
    timeMs += (coarse.goals?.[1]?.value ?? 0) / 8;
  }
  expectWithin(errors / lostIn(fine), 0.75, 1.25);
  expectWithin(timeMs / (fine.goals?.[1]?.value ?? 0), 0.75, 1.25);
});

test("a slow service that saturates its set again on the ramp is masked and delays requests as at 1/1", async () => {
  const set = [
    "services.gift.does=[logic: 60ms, write: 1]",
    "run.to=30s",
    "faults=[{name: it, at: 10s, kind: grayService, service: gift, cell: set-01, slower: 6}]",
    "budgets.0={id: fast, figure: latency, step: give, clock: service, quantile: 99%, max: 2s}",
  ];
  const k = scaleOf(...set);
  expect(k).toBeGreaterThanOrEqual(5);
  const fine = await runOf("busy-sets", ...set);
  const coarse = await runOf("busy-sets", ...set, `run.scale=1/${k}`);
  expect(eventsOf(fine, "mask").length).toBeGreaterThan(1);
  expect(eventsOf(coarse, "mask").length).toBeGreaterThan(1);
  expectWithin((coarse.goals?.[0]?.value ?? 0) / (fine.goals?.[0]?.value ?? 0), 0.75, 1.25);
});

test("a million requests a second get a verdict at a coarse scale, which a note names", async () => {
  const fasterUntil = (toMs: number) =>
    runCost([{ scenario: system("busy-sets", ...MILLION), k: 1, runs: 1, fromMs: 0, toMs }])?.fasterK;
  expect(scaleOf(...MILLION)).toBeGreaterThanOrEqual(600);
  // The named scale keeps 100,000 of the 60 million requests.
  expect(fasterUntil(60_000)).toBe(600);
  expect(fasterUntil(1000)).toBeUndefined();
  const result = await runOf("busy-sets", ...MILLION, "run={to: 26s, scale: 1/120}", "faults.0.for=12s");
  // 50,000 requests a second fail for half a second.
  expectWithin(lostIn(result), 21_000, 27_000);
  expectWithin(eventsOf(result, "unmask")[0]?.atMs, 24_000, 25_200);
});
