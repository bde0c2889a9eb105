import { expect, test } from "vitest";
import { mergedSlicesOf } from "../../../src/analysis/check/merged-slice.ts";
import type { Observation } from "../../../src/result/figures/figure.ts";
import { worstIn } from "../../../src/result/figures/worst.ts";
import { figureOf, ratio } from "../../analysis/check/figure-of.ts";

/** The worst of some slices of availability. */
function worstSlice(...slices: Observation[]): number | undefined {
  const figure = figureOf(ratio(1, 1), {
    unit: "share",
    better: "more",
    samplesMin: 100,
    toMs: 1000 * slices.length,
    parts: [{ part: "", slices }],
  });
  const worst = worstIn(figure, mergedSlicesOf([figure]));
  return worst && worst.fromMs / 1000;
}

const QUIET = ratio(6, 6);
const BUSY = ratio(5990, 6000);

test("quiet slices that are bad together are worse than a healthy rush", () => {
  expect(worstSlice(QUIET, ratio(3, 6), ratio(2, 6), QUIET, BUSY, BUSY)).toBe(2);
});

test("a quiet slice with enough samples to be judged counts, however busy the others are", () => {
  expect(worstSlice(ratio(50, 100), BUSY, BUSY)).toBe(0);
});

test("a few samples do not displace a bad rush, and a slice at the edge of the run is not the worst", () => {
  expect(worstSlice(QUIET, ratio(1, 2), QUIET, QUIET, ratio(5000, 6000), BUSY)).toBe(4);
  expect(worstSlice(BUSY, ratio(5980, 6000), ratio(10, 20))).toBe(1);
});
