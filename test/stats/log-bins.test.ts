import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Histogram } from "../../src/stats/histogram.ts";
import { LogBinSum, type LogBins } from "../../src/stats/log-bins.ts";

const values = fc.array(fc.double({ min: 0.001, max: 1e8, noNaN: true }), { minLength: 1, maxLength: 100 });
const shares = fc.double({ min: 0.001, max: 0.999, noNaN: true });

function histogramOf(xs: readonly number[]): Histogram {
  const histogram = new Histogram();
  for (const x of xs) histogram.add(x);
  return histogram;
}

function binsOf(xs: readonly number[]): LogBins {
  return { binsAnOctave: 128, bins: histogramOf(xs).toJSON().bins };
}

test("a quantile of a histogram's bins lies in the bin of the histogram's own quantile", async () => {
  await fc.assert(
    fc.property(values, shares, (xs, p) => {
      const sum = new LogBinSum(128);
      sum.add(binsOf(xs));
      expect(Math.abs(sum.quantile(p) / histogramOf(xs).quantile(p) - 1)).toBeLessThan(1 / 128);
    }),
    { seed: 5, numRuns: 300 },
  );
});

test("subtracted values leave the same histogram as if they had never been added, to the last bit", async () => {
  await fc.assert(
    fc.property(values, values, shares, (kept, gone, p) => {
      const both = new LogBinSum(128);
      both.add(binsOf(kept));
      both.add(binsOf(gone));
      both.add(binsOf(gone), -1);
      const alone = new LogBinSum(128);
      alone.add(binsOf(kept));
      expect(both.count).toBe(alone.count);
      expect(both.quantile(p)).toBe(alone.quantile(p));
    }),
    { seed: 6, numRuns: 200 },
  );
});

test("the mean is that of the bins' midpoints", () => {
  const xs = [1, 10, 100, 1000, 12.5];
  const sum = new LogBinSum(128);
  sum.add(binsOf(xs));
  expect(sum.mean / histogramOf(xs).mean).toBeCloseTo(1, 2);
});

test("zeros are zero, and bins below 2^-10 and beyond 2^27 count like all others", () => {
  const sum = new LogBinSum(32);
  // Zeros, the last part of the octave below 2^-10 and the first of it, 1 ms, the first beyond 2^27.
  sum.add({ binsAnOctave: 32, bins: [-1, 4, -33, 1, -2, 1, 320, 1, 37 * 32, 1] });
  expect(sum.quantile(0.5)).toBe(0);
  expect(sum.quantile(5 / 8) / 2 ** -11).toBeCloseTo(1 + 1 / 32, 6);
  expect(sum.quantile(6 / 8)).toBeCloseTo(2 ** -10, 9);
  expect(sum.quantile(7 / 8)).toBeCloseTo(1 + 1 / 32, 6);
  expect(sum.quantile(1) / 2 ** 27).toBeCloseTo(1 + 1 / 32, 6);
});

test("a quantile is unknown if it falls on values without a bin, as in documents of earlier versions", () => {
  const sum = new LogBinSum(32);
  sum.add({ binsAnOctave: 32, bins: [320, 6], samples: 10 });
  expect(sum.quantile(0.5)).toBeCloseTo(1 + 5 / 6 / 32, 6);
  expect(sum.quantile(0.7)).toBeNaN();
});

test("adding bins of different widths throws, and an empty histogram has no quantile", () => {
  const sum = new LogBinSum(32);
  expect(() => sum.add({ binsAnOctave: 128, bins: [] })).toThrow(/1\/128 octave/);
  expect(sum.quantile(0.5)).toBeNaN();
  expect(sum.mean).toBeNaN();
});
