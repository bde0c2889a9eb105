import { sum } from "d3-array";
import { expect, test } from "vitest";
import type { MeasuredRate } from "../../../src/scenario/measurements/measured-traffic.ts";
import { mergeRates } from "../../../src/scenario/measurements/merge-rates.ts";

const seconds = (rates: readonly number[]): MeasuredRate[] =>
  rates.map((rate, i) => ({ from: 1000 * i, to: 1000 * (i + 1), rate }));
const requests = (traffic: readonly MeasuredRate[]) =>
  sum(traffic, ({ from, to, rate }) => ((to - from) * rate) / 1000);

test("a burst of two seconds in a day stays unchanged", () => {
  const day = seconds(
    Array.from({ length: 86_400 }, (_, s) => (s === 43_200 || s === 43_201 ? 10_000 : 10 + (s % 7))),
  );
  const few = mergeRates(day);
  expect(few.length).toBeLessThanOrEqual(10_000);
  expect(few.filter(({ rate }) => rate === 10_000)).toEqual([
    { from: 43_200_000, to: 43_201_000, rate: 10_000 },
    { from: 43_201_000, to: 43_202_000, rate: 10_000 },
  ]);
  expect(requests(few)).toBeCloseTo(requests(day), 3);
});

test("quiet times become coarser before busy ones", () => {
  const wave = seconds(
    Array.from({ length: 20_000 }, (_, s) => (s < 10_000 ? 10 + (s % 3) : 1000 + 100 * (s % 5))),
  );
  const few = mergeRates(wave);
  expect(few.filter(({ from }) => from < 10_000_000).length).toBeLessThan(10);
  expect(few.filter(({ from }) => from >= 10_000_000).length).toBeGreaterThan(5000);
});

test("seconds without a request have a rate of 0, so a peak in a log stays", () => {
  const log = seconds(Array.from({ length: 86_400 }, (_, s) => (s === 50_000 ? 3001 : s % 5 === 0 ? 1 : 0)));
  const few = mergeRates(log.filter(({ rate }) => rate > 0));
  expect(few.find(({ rate }) => rate === 3001)).toEqual({ from: 50_000_000, to: 50_001_000, rate: 3001 });
  expect(requests(few)).toBeCloseTo(requests(log), 3);
});

test("the highest rate stays, even if others are nearly as high", () => {
  const busy = seconds(
    Array.from({ length: 50_000 }, (_, s) => (s === 777 ? 1101 : 1000 + ((s * 37) % 101))),
  );
  expect(mergeRates(busy).find(({ rate }) => rate === 1101)).toEqual({
    from: 777_000,
    to: 778_000,
    rate: 1101,
  });
});
