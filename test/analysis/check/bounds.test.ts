import { describe, expect, test } from "vitest";
import { jackknifeError, wilson } from "../../../src/analysis/check/bounds.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { meanInterval } from "../../../src/stats/interval.ts";
import { tQuantile } from "../../../src/stats/student.ts";
import { withoutEach } from "./without-each.ts";

describe("The jackknife's error", () => {
  test("of a mean is the mean's standard error", () => {
    const values = [4, 6, 5, 7, 3, 9];
    const mean = (xs: readonly number[]) => xs.reduce((sum, x) => sum + x, 0) / xs.length;
    expect(jackknifeError(withoutEach(values, mean))).toBeCloseTo(meanInterval(values).standardError, 12);
  });

  test("of a ratio is what theory gives", () => {
    const stream = openStream("1", "ratio");
    const pairs = Array.from({ length: 400 }, () => ({ x: 10 + stream.normal(), y: 5 + stream.normal() }));
    const ratio = (list: readonly { x: number; y: number }[]) =>
      list.reduce((sum, { y }) => sum + y, 0) / list.reduce((sum, { x }) => sum + x, 0);
    // Delta method: sqrt((1 + .5^2) / 10^2 / 400).
    const error = Math.sqrt(1.25) / 200;
    expect(Math.abs(jackknifeError(withoutEach(pairs, ratio)) / error - 1)).toBeLessThan(0.15);
  });

  test("of a single replication is unknown", () => {
    expect(jackknifeError([5])).toBeNaN();
    expect(jackknifeError([])).toBeNaN();
  });
});

describe("Wilson's interval", () => {
  const z = tQuantile(0.975, 1e9);

  test("of 10 of 100 is .0552 to .1744", () => {
    const { low, high } = wilson(10, 100, z);
    expect([low, high].map((x) => Number(x.toFixed(4)))).toEqual([0.0552, 0.1744]);
  });

  test("leaves room for 3.7 % where none of 100 failed", () => {
    const { low, high } = wilson(0, 100, z);
    expect([low, Number(high.toFixed(4))]).toEqual([0, 0.037]);
  });
});
