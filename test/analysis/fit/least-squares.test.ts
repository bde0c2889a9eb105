import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { explanations, type Point } from "../../../src/analysis/fit/least-squares.ts";

/** Rows in which two quantities grow together, and chance changes their mix. The value has an error of 1 % on average. */
function rows(seed: string, weights: readonly number[]): Point[] {
  const random = seedrandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
  return Array.from({ length: 40 }, (_, i) => {
    const load = 1 + Math.floor(i / 10);
    const values = [100 * load * (1 + 0.02 * normal()), 10 * load * (1 + 0.06 * normal()), 1];
    const value = values.reduce((sum, value, k) => sum + value * (weights[k] ?? 0), 0);
    return { value: value * (1 + 0.01 * normal()), of: values, variance: (0.01 * value) ** 2 };
  });
}

test("The range of a weight holds the true weight in 99 of 100 cases.", () => {
  const truths = Array.from({ length: 100 }, (_, i) => [1 + (i % 7), 5 * (i % 11), 30]);
  const held = truths.flatMap((weights, i) =>
    explanations(rows(`${i}`, weights), [1e9, 1e9, 1e9])
      .slice(0, 2)
      .map(([least, most], k) => {
        const from = least[k] ?? 0;
        const to = most[k] ?? 0;
        const truth = weights[k] ?? 0;
        return truth >= from - 1e-6 && truth <= to + 1e-6;
      }),
  );
  expect(held).toHaveLength(200);
  expect(held.filter((isHeld) => isHeld).length).toBeGreaterThanOrEqual(196);
});

test("If one fitted weight is at its maximum, the other is at its minimum, and both are within their bounds.", () => {
  const [[least, most] = []] = explanations(rows("bounds", [2, 1, 0]), [1e9, 8, 1e9]);
  expect(least?.[0]).toBeLessThan(most?.[0] ?? 0);
  expect(least?.[1]).toBeGreaterThan(most?.[1] ?? 0);
  expect([least, most].flat().filter((weight = -1) => weight < 0)).toEqual([]);
  expect(least?.[1]).toBeLessThanOrEqual(8);
});

test("Quantities that always change together can have any part of the sum.", () => {
  const together = rows("together", [2, 20, 0]).map((point): Point => {
    const [first = 0] = point.of;
    return { ...point, of: [first, first / 10, 1] };
  });
  const [[least, most] = []] = explanations(together, [1e9, 1e9, 1e9]);
  expect(least?.[0]).toBeCloseTo(0, 3);
  expect(most?.[0]).toBeGreaterThan(3.5);
});

test("Fewer points than quantities leave a range, which still explains the sum.", () => {
  const [point] = rows("few", [2, 10, 0]);
  const ends = explanations([point as Point], [1e9, 1e9, 0]).flat();
  const sums = ends.map((weights) =>
    weights.reduce((sum, weight, i) => sum + weight * (point?.of[i] ?? 0), 0),
  );
  for (const sum of sums) expect(sum / (point?.value ?? 0)).toBeCloseTo(1, 1);
  expect(ends.map(([first = 0]) => first > 1)).toContain(false);
});
