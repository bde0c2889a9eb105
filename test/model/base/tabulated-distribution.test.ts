import { expect, test } from "vitest";
import { compileDistribution, lognormalFromMedianP99 } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { TabulatedDistribution } from "../../../src/model/base/tabulated-distribution.ts";

const lognormal = compileDistribution(lognormalFromMedianP99(1.5, 6));
const table = new TabulatedDistribution(lognormal);

test("Every quantile is within 0.05 % of the exact distribution, and equal in the tails.", () => {
  let worst = 0;
  for (let i = 1; i < 100_000; i++) {
    const p = i / 100_000;
    worst = Math.max(worst, Math.abs(table.quantile(p) / lognormal.quantile(p) - 1));
  }
  expect(worst).toBeLessThan(0.0005);
  for (const p of [0, 1e-6, 0.005, 0.995, 0.9999]) expect(table.quantile(p)).toBe(lognormal.quantile(p));
});

test("Draws stay in step with the exact distribution, and have its mean.", () => {
  const ours = openStream("table", "same");
  const theirs = openStream("table", "same");
  const n = 100_000;
  let off = 0;
  let sum = 0;
  for (let i = 0; i < n; i++) {
    const draw = table.sample(ours);
    const exact = lognormal.sample(theirs);
    off = Math.max(off, Math.abs(draw / exact - 1));
    sum += draw - exact;
  }
  expect(off).toBeLessThan(0.0005);
  expect(Math.abs(sum / n / lognormal.mean)).toBeLessThan(2e-5);
});

test("A distribution with a jump is exact except in the cell of the jump.", () => {
  const two = compileDistribution({ kind: "empirical", values: [1, 3] });
  const tabulated = new TabulatedDistribution(two);
  expect(tabulated.quantile(0.4)).toBe(1);
  expect(tabulated.quantile(0.6)).toBe(3);
  expect(tabulated.mean).toBe(2);
});

test("A table has no values in the gap between the parts of a mixture.", () => {
  const part = (weight: number, value: number) => ({ weight, of: { kind: "constant", value } as const });
  const exact = compileDistribution({ kind: "mixture", parts: [part(0.9902, 1), part(0.0098, 1000)] });
  expect(new TabulatedDistribution(exact).quantile(0.99)).toBeCloseTo(1);
});
