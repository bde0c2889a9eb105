import { range } from "d3-array";
import { expect, test } from "vitest";
import { estimateOf, jackknifed } from "../../../src/analysis/check/estimate.ts";
import { budgetFigures } from "../../../src/analysis/check/figures-of-runs.ts";
import { judge } from "../../../src/analysis/check/judge.ts";
import { alignedRunsOf } from "../../../src/analysis/check/merged-slice.ts";
import type { Figure, Observation } from "../../../src/result/figures/figure.ts";
import { figureOf, level, ratio } from "./figure-of.ts";
import { byClock, runsOf, slicedSystem } from "./sliced-systems.ts";

type Seen = (run: number, slice: number, part: number) => Observation;

/** Ten runs of two regions in 30 slices. */
const figuresOf = (seen: Seen, changes: Partial<Figure> = {}): Figure[] =>
  range(10).map((run) =>
    figureOf(level(0), {
      unit: "share",
      hasFullScaleSlices: true,
      parts: range(2).map((part) => ({
        part: `${part}`,
        slices: range(30).map((slice) => seen(run, slice, part)),
      })),
      ...changes,
    }),
  );

const errors = (percent: number) => ratio(10 * percent, 1000);
const valueIn = (figures: readonly Figure[]) => estimateOf(figures, 0.01)?.value;

function verdictOn(max: number, figures: readonly Figure[]) {
  const runs = figures.map((figure, i) => ({
    seed: `${i}`,
    events: 1,
    complete: true,
    incompleteBecause: [],
    budgets: [figure],
    figures: [],
  }));
  return judge({ budget: { id: "f", max, severity: "error", confidence: 0.99 }, index: 0 }, "f", runs, {
    alpha: 0.01,
  });
}

test.each<[string, Figure["unit"], (percent: number) => Observation]>([
  ["an error rate", "share", errors],
  ["a utilisation", "share", (percent) => level(percent / 100)],
  ["an age", "ms", (percent) => level(percent / 100)],
])("An outage counts in full at a random time and in a random region: %s", (_, unit, of) => {
  const figures = figuresOf((run, slice, part) => of(slice === run && part === run % 2 ? 80 : 1), { unit });
  expect(valueIn(figures)).toBeCloseTo(0.8);
  expect(jackknifed(figures)?.each).toEqual(Array(10).fill(0.8));
});

test("Sampling noise is no outage.", () => {
  expect(valueIn(figuresOf((run, slice) => ratio(Number(slice === run), 10)))).toBeCloseTo(0.01);
  expect(valueIn(figuresOf((run, slice) => level(0.5 + ((run + slice) % 5) / 20)))).toBeCloseTo(0.6);
});

test("A fault at a fixed time and a worse outage at a random time are two bad slices.", () => {
  const seen: Seen = (run, slice) => errors(slice === 20 ? 40 : slice === run ? 80 : 0);
  expect([0, 1, 2].map((badSlices) => valueIn(figuresOf(seen, { badSlices })))).toEqual([0.8, 0.4, 0]);
  expect(verdictOn(0.3, figuresOf(seen)).slices.bad).toBe(2);
});

test("An outage of two regions at once is one bad slice.", () => {
  const seen: Seen = (run, slice, part) => errors(slice === run ? 50 + (part === 0 ? run : -run) : 0);
  expect(valueIn(figuresOf(seen, { badSlices: 1 }))).toBe(0);
});

test("A budget does not pass if runs have an outage beyond its limit, unless it allows that slice.", () => {
  const seen: Seen = (run, slice) => errors(slice !== run ? 0 : run < 2 ? 62 : 30);
  expect(verdictOn(0.6, figuresOf(seen))).toMatchObject({ verdict: "undecided", runsWithOutage: 2 });
  expect(verdictOn(0.7, figuresOf(seen)).verdict).toBe("pass");
  expect(verdictOn(0.6, figuresOf(seen, { badSlices: 1 })).verdict).toBe("pass");
});

test("One run with an outage beyond the limit withholds the pass of a utilisation.", () => {
  const verdictWith = (worst: number) =>
    verdictOn(
      0.8,
      figuresOf((run, slice, part) => level(run === 3 && slice === 7 && part === 1 ? worst : 0.6)),
    ).verdict;
  expect([0.82, 0.78].map(verdictWith)).toEqual(["undecided", "pass"]);
});

test("The peak of an age is an outage only if it is far above the usual peaks.", () => {
  const outageWith = (worst: number) =>
    alignedRunsOf(figuresOf((run, slice) => level(run === 3 && slice === 7 ? worst : 1), { unit: "ms" }))[3]
      ?.outage;
  expect([5, 2].map(outageWith)).toEqual([5, undefined]);
});

test("Beside an allowed outage, a run's sampling noise does not count as a second one.", () => {
  const seen: Seen = (run, slice) =>
    ratio(run === 0 && slice === 20 ? 50 : run === 0 && slice === 5 ? 8 : 3, 50);
  const outageWith = (badSlices: number) => alignedRunsOf(figuresOf(seen, { badSlices }))[0]?.outage;
  expect(outageWith(0)).toBe(1);
  expect(outageWith(1)).toBeCloseTo(0.07);
});

test.each([
  ["bad-outage", "up", 0.2],
  ["bad-stall", "mean", 0.2],
  ["bad-queue", "age", 1e-9],
])("The estimate for %s is near the mean of each run's worst slice.", async (name, id, tolerance) => {
  const figures = budgetFigures(await runsOf(slicedSystem(name), 3), id);
  const mean = figures.reduce((sum, figure) => sum + (valueIn([figure]) ?? 0) / figures.length, 0);
  expect(Math.abs((valueIn(figures) ?? 0) / mean - 1)).toBeLessThan(tolerance);
});

test.each(["ok-quiet", "ok-scaled"])("The slices of %s stay merged by the clock.", async (name) => {
  const scenario = slicedSystem(name, "run.to=1min");
  const runs = await runsOf(scenario, 3);
  for (const { id } of scenario.budgets)
    expect(estimateOf(budgetFigures(runs, id), 0.01)).toEqual(
      estimateOf(budgetFigures(runs.map(byClock), id), 0.01),
    );
});

test.each([true, undefined] as const)(
  "An age counts although another run has ended by then (at 1/1: %s).",
  (hasFullScaleSlices) => {
    const seen: Seen = (run, slice) => level(slice < 20 ? 1 : slice === 20 && run > 0 ? 100 : null);
    const figures = figuresOf(seen, { unit: "ms", hasFullScaleSlices });
    expect(valueIn(figures)).toBeCloseTo(90, 0);
    expect([10, 200].map((max) => verdictOn(max, figures).verdict)).toEqual(["fail", "pass"]);
    expect(valueIn(figures.map((figure) => ({ ...figure, better: "more" })))).toBe(1);
  },
);
