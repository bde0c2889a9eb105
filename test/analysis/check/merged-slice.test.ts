import { describe, expect, test } from "vitest";
import { jackknifeError, wilson } from "../../../src/analysis/check/bounds.ts";
import { samplesOf, worstOf } from "../../../src/analysis/check/judge.ts";
import { mergedSlicesOf } from "../../../src/analysis/check/merged-slice.ts";
import { openStream } from "../../../src/kernel/random.ts";
import type { Figure, Observation } from "../../../src/result/figures/figure.ts";
import { histogramTimes } from "../../../src/result/figures/histogram-times.ts";
import { Histogram } from "../../../src/stats/histogram.ts";
import { meanInterval } from "../../../src/stats/interval.ts";
import { tQuantile } from "../../../src/stats/student.ts";
import { figureOf, level, ratio } from "./figure-of.ts";
import { withoutEach } from "./without-each.ts";

const REACH = { t: tQuantile(0.99, 4), z: tQuantile(0.99, 1e9) };
/** The one cell of a figure that replications say this of. */
function cellOf(observations: Observation[], changes: Partial<Figure> = {}) {
  const [cell] = mergedSlicesOf(observations.map((observation) => figureOf(observation, changes)));
  if (cell === undefined) throw new Error("no cell");
  return cell;
}

function exponentials(runs: number, meanOf: (run: number) => number): Histogram[] {
  const stream = openStream("1", "times");
  return Array.from({ length: runs }, (_, run) => {
    const histogram = new Histogram();
    for (let i = 0; i < 20_000; i++) histogram.add(stream.exponential(meanOf(run)));
    return histogram;
  });
}

const timesOf = (runs: readonly Histogram[]) => runs.map((run) => histogramTimes(run.toJSON()));

describe("Over replications", () => {
  test("levels by their mean, bounded below by Student's t", () => {
    const values = [4, 6, 5, 7, 3];
    const { value, bounds } = cellOf(values.map(level));
    expect(value).toBe(5);
    expect(bounds(REACH).low).toBeCloseTo(meanInterval(values, 0.98).low, 9);
  });

  test("shares by their counts: a run with more requests weighs more", () => {
    expect(cellOf([ratio(1, 10), ratio(1, 1000)], { unit: "share" }).value).toBe(2 / 1010);
  });

  test("shares with the error of the jackknife", () => {
    const counts = [30, 45, 20, 38, 27].map((part) => ({ part, whole: 1000 }));
    const share = (runs: readonly (typeof counts)[number][]) =>
      runs.reduce((sum, { part }) => sum + part, 0) / runs.reduce((sum, { whole }) => sum + whole, 0);
    const reach = REACH.t * jackknifeError(withoutEach(counts, share));
    const { value, bounds } = cellOf(
      counts.map(({ part, whole }) => ratio(part, whole)),
      { unit: "share" },
    );
    expect(value).toBeCloseTo(share(counts), 12);
    expect(bounds(REACH).low).toBeCloseTo(share(counts) - reach, 9);
    expect(bounds(REACH).high).toBeGreaterThan(share(counts) + reach);
  });

  test("times as histograms: the quantile is that of all together, and never an average of quantiles", () => {
    const runs = exponentials(6, (run) => 10 * (1 + run));
    const all = new Histogram();
    for (const run of runs) all.merge(run);
    expect(cellOf(timesOf(runs), { take: 0.99 }).value / all.smoothQuantile(0.99)).toBeCloseTo(1, 6);
    expect(cellOf(timesOf(runs), { take: "mean" }).value / all.mean).toBeCloseTo(1, 3);
  });

  test("A ratio with a denominator of 0 has no value, and its run is never the worst.", () => {
    expect(cellOf([ratio(3, 0)], { unit: "factor" }).value).toBeNaN();
    const run = { seed: "a", events: 1, complete: true, incompleteBecause: [], figures: [] };
    expect(worstOf([{ ...run, budgets: [figureOf(ratio(3, 0))] }], "f", "less")).toBeNull();
  });

  test("A level that one run lacks is missing for all of them.", () => {
    expect(cellOf([level(3), level(null)]).value).toBeNaN();
  });
});

describe("bounds of a quantile", () => {
  test("match theory for similar runs: the standard error is sqrt(p (1 - p) / n) / f", () => {
    const { value, bounds } = cellOf(timesOf(exponentials(5, () => 10)), { take: 0.9 });
    const { low, high } = bounds(REACH);
    // Of 100,000 exponentials: the density at the 90 % quantile is .01 a millisecond.
    const half = REACH.z * (Math.sqrt((0.9 * 0.1) / 100_000) / 0.01);
    expect(value).toBeGreaterThan(low);
    expect(value).toBeLessThan(high);
    expect(high - value).toBeGreaterThan(half * 0.9);
    expect(high - value).toBeLessThan(half * 5);
  });

  test("are as wide as the differences between runs", () => {
    const alike = cellOf(timesOf(exponentials(5, () => 10)), { take: 0.9 }).bounds(REACH);
    const apart = cellOf(timesOf(exponentials(5, (run) => 8 + run)), { take: 0.9 }).bounds(REACH);
    expect(apart.high - apart.low).toBeGreaterThan(5 * (alike.high - alike.low));
  });

  test("of a median never lie below the smallest value", () => {
    const { low } = cellOf(timesOf(exponentials(5, () => 10)), { take: 0.5 }).bounds({ t: 12, z: 4 });
    expect(low).toBeGreaterThan(4);
  });

  test("reach beyond all values if the largest ones come from a single run", () => {
    const [quiet, ...others] = exponentials(5, () => 10);
    const spell = new Histogram();
    for (let i = 0; i < 2000; i++) spell.add(500);
    quiet?.merge(spell);
    const runs = [quiet, ...others].filter((run) => run !== undefined);
    expect(cellOf(timesOf(runs), { take: 0.99 }).bounds(REACH).high).toBeGreaterThan(500);
  });

  test("stay near the quantile if each run has the same stall, of a slightly different length", () => {
    const runs = [24, 24.5, 25, 24.2, 25.6].map((seconds) => {
      const histogram = new Histogram();
      for (let i = 0; i < 20_000; i++) histogram.add(i < 4000 ? 1000 * seconds - i / 2 : 10);
      return histogram;
    });
    const reach = { t: tQuantile(0.999, 4), z: tQuantile(0.999, 1e9) };
    expect(cellOf(timesOf(runs), { take: 0.99 }).bounds(reach).high).toBeLessThan(30_000);
  });

  test("end at the upper side of a step after 20 runs, on whichever side each run lies", () => {
    const runs = Array.from({ length: 20 }, (_, run) => {
      const histogram = new Histogram();
      for (let i = 0; i < 10_000; i++) histogram.add(i < (run % 2 === 0 ? 90 : 110) ? 2600 : 1300);
      return histogram;
    });
    const reach = { t: tQuantile(0.999, 19), z: tQuantile(0.999, 1e9) };
    expect(cellOf(timesOf(runs), { take: 0.99 }).bounds(reach).high).toBeLessThan(3000);
  });

  test("end at the upper side of a step after five runs, if a higher quantile is there in each run", () => {
    const runs = [95, 105, 90, 110, 104].map((slow) => {
      const histogram = new Histogram();
      for (let i = 0; i < 10_000; i++) histogram.add(i < slow ? 2600 : 1300);
      return histogram;
    });
    const reach = { t: tQuantile(0.999, 4), z: tQuantile(0.999, 1e9) };
    const { high } = cellOf(timesOf(runs), { take: 0.99 }).bounds(reach);
    expect(high).toBeGreaterThan(2500);
    expect(high).toBeLessThan(3000);
  });
});

describe("Bounds of rare events", () => {
  test("after a thousand requests without a failure, a few groups of twenty failures are still possible", () => {
    const { low, high } = cellOf([ratio(0, 500), ratio(0, 500)], { unit: "share" }).bounds({ t: 3, z: 2 });
    expect(low).toBe(0);
    expect(high).toBeCloseTo(4 / (1000 / 20 + 4), 6);
  });

  test("four failures in one run of five count as part of a group of twenty", () => {
    const runs = [0, 0, 0, 4, 0].map((failed) => ratio(failed, 10_000));
    const { high } = cellOf(runs, { unit: "share" }).bounds({ t: 1, z: 2 });
    expect(high).toBeCloseTo(wilson(4 / 20, 50_000 / 20, 2).high, 12);
  });

  test("no group of failures is assumed to be larger than 2.5 times the worst run", () => {
    const runs = [100, 1, 1, 40, 1].map((failed) => ratio(failed, 10_000));
    const { high } = cellOf(runs, { unit: "share" }).bounds({ t: 10, z: 4 });
    expect(high).toBeCloseTo(wilson(143 / 250, 50_000 / 250, 4).high, 12);
  });

  test("an event that nearly always happens is bounded like its rare exceptions", () => {
    const rare = [3, 0, 25, 1, 0];
    const figureOf = (part: (failed: number) => number) =>
      cellOf(
        rare.map((failed) => ratio(part(failed), 10_000)),
        { unit: "share" },
      ).bounds({ t: 6, z: 3 });
    const failed = figureOf((n) => n);
    const answered = figureOf((n) => 10_000 - n);
    expect(answered.low).toBeCloseTo(1 - failed.high, 12);
    expect(answered.high).toBeCloseTo(1 - failed.low, 12);
  });

  test("a level that differs wildly from run to run is bounded by the highest seen", () => {
    const { high } = cellOf([1, 0, 9, 0, 0].map(level)).bounds({ t: 1, z: 2 });
    // Spells of 22.5; 10 / 22.5 of one seen, by Wilson 10 / 22.5 + 2 + 2 sqrt(10 / 22.5 + 1) of them.
    expect(high).toBeCloseTo((22.5 / 5) * (10 / 22.5 + 2 + 2 * Math.sqrt(10 / 22.5 + 1)), 9);
  });

  test("attempts beyond the first are counted as events", () => {
    const { low, high } = cellOf([ratio(500, 500), ratio(500, 500)], { unit: "factor" }).bounds({
      t: 3,
      z: 2,
    });
    expect(low).toBe(1);
    expect(high).toBeCloseTo(1 + 4 / (1000 / 20 + 4), 6);
  });
});

test("a figure may have more slices than a call has arguments", () => {
  const slices = Array.from({ length: 150_000 }, () => level(5));
  const figure = figureOf(level(5), { parts: [{ part: "", slices }] });
  expect(samplesOf([figure])).toBe(1);
  const run = { seed: "a", events: 1, complete: true, incompleteBecause: [], budgets: [figure], figures: [] };
  expect(worstOf([run], "f", "less")).toMatchObject({ seed: "a", value: 5 });
});
