import * as fc from "fast-check";
import { expect, test } from "vitest";
import { lossShareText } from "../../../src/result/derived/losses.ts";
import { approximate, isSignificant, significantCount } from "../../../src/result/derived/significance.ts";

test("a rough number is the roundest within a tenth", async () => {
  expect([53_300, 8200, 1.27e6, 26_300, 0.56, 0.818, 9].map(approximate)).toEqual([
    50_000, 8000, 1.3e6, 25_000, 0.6, 0.8, 9,
  ]);
  await fc.assert(
    fc.property(fc.double({ min: 1e-6, max: 1e12, noNaN: true }), (value) => {
      expect(Math.abs(approximate(value) / value - 1)).toBeLessThanOrEqual(0.1 + 1e-9);
    }),
    { seed: 1 },
  );
});

test("a share of lost requests is rounded, and called nearly all if it is close to 100 %", () => {
  expect([0.818, 0.413, 0.997, 1].map(lossShareText)).toEqual([
    "about 80 %",
    "about 40 %",
    "nearly all",
    "nearly all",
  ]);
});

test("two counts differ significantly only if a few groups of events could not cause the difference", () => {
  expect([isSignificant(1100, 1200, 1), isSignificant(1100, 1500, 1), isSignificant(1100, 1500, 60)]).toEqual(
    [false, true, false],
  );
});

test("a scaled count keeps only the digits that its samples carry", () => {
  const samples = [2, 48, 104, 140, 708, 5887, 280_200];
  expect(samples.map((n) => significantCount(1060 * n, 1060))).toEqual([
    2000, 50_000, 100_000, 150_000, 800_000, 6_200_000, 297_012_000,
  ]);
  expect([0, 7, 110_240].map((count) => significantCount(count, 1))).toEqual([0, 7, 110_240]);
});

test("rounding moves a scaled count by at most twice its error, and keeps the order of counts", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1e5 }), fc.integer({ min: 2, max: 5000 }), (n, k) => {
      const rounded = significantCount(n * k, k);
      expect(rounded).toBeGreaterThan(0);
      expect(Math.abs(rounded - n * k)).toBeLessThanOrEqual(2 * k * Math.sqrt(n) + 1e-6);
      expect(significantCount((n + 1) * k, k)).toBeGreaterThanOrEqual(rounded);
    }),
    { seed: 1 },
  );
});
