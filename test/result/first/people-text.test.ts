import fc from "fast-check";
import { expect, test } from "vitest";
import { fractionText, partsText, roundedCountText, wholeOf } from "../../../src/result/people-text.ts";

test.each([
  [0, "0"],
  [7, "7"],
  [710_340, "710,000"],
  [999_600, "1 million"],
  [32_456_000, "32 million"],
  [2_839_000_000, "2.8 billion"],
])("%d is printed as %s", (count, text) => {
  expect(roundedCountText(count)).toBe(text);
});

test("a share is printed as a fraction with small numbers", () => {
  expect([0.873, 0.644, 0.5, 0.13, 0.981, 0.02].map(fractionText)).toEqual([
    "7 in 8",
    "2 in 3",
    "1 in 2",
    "1 in 8",
    "98 in 100",
    "2 in 100",
  ]);
});

test("the printed fraction is within six percentage points of the share, and never none or all", () => {
  fc.assert(
    fc.property(fc.double({ min: 0.01, max: 0.99, noNaN: true }), (share) => {
      const [part = 0, of = 1] = fractionText(share).split(" in ").map(Number);
      expect(Math.abs(part / of - share)).toBeLessThan(0.057);
      expect(part).toBeGreaterThan(0);
      expect(part).toBeLessThan(of);
    }),
    { seed: 1 },
  );
});

test("a limit is printed as a whole number of parts, and a figure beyond it differs from it in print", () => {
  expect([0.02, 0.001, 0.0025, 0.2].map(wholeOf)).toEqual([100, 1000, 400, 100]);
  expect(partsText(0.011, 1000)).toBe("11 in 1,000");
  expect(partsText(0.0251, 100)).toBe("2.5 in 100");
  expect(partsText(0.020_04, 100, 0.02)).toBe("2.004 in 100");
});
