import fc from "fast-check";
import { expect, test } from "vitest";
import { lossShareText } from "../../src/result/losses.ts";
import { approximate, isSignificant } from "../../src/result/significance.ts";

test("a rough number is the roundest within a tenth", () => {
  expect([53_300, 8200, 1.27e6, 26_300, 0.56, 0.818, 9].map(approximate)).toEqual([
    50_000, 8000, 1.3e6, 25_000, 0.6, 0.8, 9,
  ]);
  fc.assert(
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
