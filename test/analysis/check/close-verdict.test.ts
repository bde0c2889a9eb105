import { expect, test } from "vitest";
import type { Verdict } from "../../../src/analysis/check/check-report.ts";
import { isClose, repeatScale } from "../../../src/analysis/check/close-verdict.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";

const withBudget = (figure: string) => ({ budgets: [{ figure }] }) as unknown as Scenario;
const LATENCY = withBudget("latency");

const met = (members: Partial<Verdict>) =>
  ({
    budget: 0,
    verdict: "pass",
    unit: "ms",
    estimate: 100,
    max: 300,
    min: null,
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

test.for(["undecided", "no data"] as const)(
  "the verdict %s, far from its limit, is repeated ten times finer",
  (verdict) => {
    const scales = [800, 25, 9, 1].map((k) => repeatScale([met({}), met({ verdict })], LATENCY, k));
    expect(scales).toEqual([80, 2, 1, undefined]);
  },
);

test.for(["pass", "fail", "undecided"] as const)(
  "the verdict %s, near its limit, is repeated three times finer",
  (verdict) => {
    expect(repeatScale([met({ verdict, estimate: 295 })], LATENCY, 900)).toBe(300);
  },
);

test("a check that fails by far is not repeated", () => {
  const missed = (members: Partial<Verdict>) =>
    repeatScale(
      [met({ estimate: 295 }), met({ verdict: "fail", severity: "error", estimate: 600, ...members })],
      LATENCY,
      900,
    );
  expect(missed({})).toBeUndefined();
  expect([missed({ estimate: 590 }), missed({ severity: "warn" }), missed({ max: 0 })]).toEqual([
    300, 300, 300,
  ]);
});

test("a check whose budgets are met by far is not repeated", () => {
  expect(repeatScale([met({})], LATENCY, 800)).toBeUndefined();
});

test("a budget with too few samples is repeated at a scale that supplies them", () => {
  expect(repeatScale([met({ verdict: "no data", estimate: null, samples: 25 })], LATENCY, 800)).toBe(20);
});
