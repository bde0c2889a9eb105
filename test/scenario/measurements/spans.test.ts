import { expect, test } from "vitest";
import { rowPeriods } from "../../../src/scenario/measurements/spans.ts";

/** How long each row lasts. */
const lengths = (at: number[], isBefore = false) => rowPeriods(at, isBefore).map(({ from, to }) => to - from);

test("a row lasts until the next row, and the last row as long as the rows before it", () => {
  expect(rowPeriods([0, 10, 20], false)).toEqual([
    { from: 0, to: 10 },
    { from: 10, to: 20 },
    { from: 20, to: 30 },
  ]);
});

test("a row that covers the time before it begins at the previous row", () => {
  expect(rowPeriods([0, 10, 20], true)).toEqual([
    { from: -10, to: 0 },
    { from: 0, to: 10 },
    { from: 10, to: 20 },
  ]);
});

test("a change of the interval is not a gap", () => {
  expect(lengths([0, 5, 10, 15, 16, 17, 18])).toEqual([5, 5, 5, 1, 1, 1, 1]);
  expect(lengths([0, 1, 2, 3, 8, 13, 18])).toEqual([1, 1, 1, 5, 5, 5, 5]);
});

test("a row before missing rows lasts as long as its neighbours", () => {
  expect(lengths([0, 1, 2, 5, 6, 7])).toEqual([1, 1, 1, 1, 1, 1]);
  expect(lengths([0, 1, 2, 5, 6, 7], true)).toEqual([1, 1, 1, 1, 1, 1]);
});

test("each row lasts until the next row if the intervals are irregular", () => {
  expect(lengths([0, 3, 4, 11, 13])).toEqual([3, 1, 7, 2, 2]);
});
