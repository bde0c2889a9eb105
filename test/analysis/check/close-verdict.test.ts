import { expect, test } from "vitest";
import type { Verdict } from "../../../src/analysis/check/check-report.ts";
import {
  isClearMiss,
  isClose as isCloseIf,
  scaleWithSamples,
} from "../../../src/analysis/check/close-verdict.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";

const withBudget = (figure: string) => ({ budgets: [{ figure }] }) as unknown as Scenario;
const LATENCY = withBudget("latency");

const isClose = (verdict: Verdict, scenario: Scenario) => isCloseIf(verdict, scenario, false);

const met = (members: Partial<Verdict>) =>
  ({
    budget: 0,
    verdict: "pass",
    unit: "ms",
    estimate: 100,
    max: 300,
    min: null,
    margin: 0.5,
    worst: null,
    samples: 5000,
    samplesMin: 1000,
    replications: 5,
    ...members,
  }) as Verdict;

test("a met time is close within a factor of 1.25 of its limit, and another metric within 1.5", () => {
  expect([239, 241].map((estimate) => isClose(met({ estimate }), LATENCY))).toEqual([false, true]);
  const rate = (estimate: number) => met({ unit: "1/s", estimate, max: null, min: 100 });
  expect([151, 149].map((estimate) => isClose(rate(estimate), LATENCY))).toEqual([false, true]);
});

test("a utilisation is close within a factor of 1.25, but another share within 1.5", () => {
  const isCloseAt = (estimate: number, figure: string) =>
    isClose(met({ unit: "share", estimate, max: 0.8 }), withBudget(figure));
  expect([isCloseAt(0.63, "utilisation"), isCloseAt(0.65, "utilisation")]).toEqual([false, true]);
  expect(isCloseAt(0.63, "refused")).toBe(true);
});

test("an availability is close by its share of errors", () => {
  const isCloseAt = (estimate: number, min: number) =>
    isClose(met({ unit: "share", estimate, max: null, min }), withBudget("availability"));
  expect([isCloseAt(0.994, 0.99), isCloseAt(0.993, 0.99), isCloseAt(1, 1)]).toEqual([false, true, false]);
});

test("the worst seed makes an age or a lag close, but not a latency", () => {
  const verdict = met({ worst: { seed: "1", value: 260, fromMs: 0, toMs: 1, part: "" } });
  const figures = ["queueAge", "lag", "latency"];
  expect(figures.map((figure) => isClose(verdict, withBudget(figure)))).toEqual([true, true, false]);
});

test("after saturation, a time is close within a factor of 2.5, and errors within 6", () => {
  expect([119, 121].map((estimate) => isCloseIf(met({ estimate }), LATENCY, true))).toEqual([false, true]);
  const errors = (estimate: number) => met({ unit: "share", estimate, max: 0.06 });
  expect([0.009, 0.011].map((share) => isCloseIf(errors(share), withBudget("failed"), true))).toEqual([
    false,
    true,
  ]);
});

test("a miss is clear from twice the limit on, and is close below that", () => {
  const missed = [590, 600].map((estimate) => met({ verdict: "fail", estimate }));
  expect(missed.map(isClearMiss)).toEqual([false, true]);
  expect(missed.map((verdict) => isClose(verdict, LATENCY))).toEqual([true, false]);
});

test("a limit of 0 or 100 % is clearly missed only if the whole interval is far from it", () => {
  const lost = (low: number) => met({ verdict: "fail", unit: "count", estimate: 100, low, max: 0 });
  const up = (high: number) =>
    met({ verdict: "fail", unit: "share", estimate: 0.9, high, max: null, min: 1 });
  expect([lost(5), lost(80), up(0.999), up(0.92)].map(isClearMiss)).toEqual([false, true, false, true]);
});

test("a budget that the runs do not test is not close", () => {
  expect(isClose(met({ verdict: "no data" }), LATENCY)).toBe(false);
});

test("a wide interval far from the limit needs a ten times finer scale, but a verdict near its limit keeps the scale", () => {
  const open = (estimate: number) => met({ verdict: "undecided", estimate, low: 0, high: 400 });
  const scales = [open(100), open(295), met({})].map((verdict) => scaleWithSamples([verdict], LATENCY, 800));
  expect(scales).toEqual([80, 800, 800]);
});

test("a budget with too few samples needs a scale that supplies them", () => {
  expect(scaleWithSamples([met({ verdict: "no data", estimate: null, samples: 25 })], LATENCY, 800)).toBe(20);
});
