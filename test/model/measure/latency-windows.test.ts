import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { LatencyWindows } from "../../../src/model/measure/latencies.ts";
import { LogBinSum } from "../../../src/stats/log-bins.ts";

const SHARES = [0.5, 0.9, 0.99];
/** Relative width of half a bin, at 32 bins per octave. */
const ERROR = 0.5 / 32 + 1e-9;

test("a quantile is off by less than half a bin, over seven orders of size", () => {
  for (const latencyMs of [0.02, 0.3, 1, 7.77, 100, 4321, 99_999]) {
    const windows = new LatencyWindows(1000, 0);
    windows.add(500, latencyMs);
    const [median] = windows.quantiles(0, [0.5]);
    expect(Math.abs((median as number) / latencyMs - 1)).toBeLessThanOrEqual(ERROR);
  }
});

test("quantiles are those of the sorted values by nearest rank, and the mean is theirs", () => {
  const windows = new LatencyWindows(1000, 0);
  const stream = openStream("latency", "windows");
  const values = Array.from({ length: 999 }, () => stream.exponential(50));
  for (const value of values) windows.add(0, value);
  values.sort((a, b) => a - b);
  const found = windows.quantiles(0, SHARES);
  SHARES.forEach((share, i) => {
    const exact = values[Math.ceil(share * 999) - 1] as number;
    expect(Math.abs((found[i] as number) / exact - 1)).toBeLessThanOrEqual(ERROR);
  });
  const mean = values.reduce((sum, value) => sum + value, 0) / 999;
  expect(Math.abs((windows.mean(0) as number) / mean - 1)).toBeLessThanOrEqual(ERROR / 10);
  expect(windows.mean(1)).toBeNull();
});

test("the total of several windows may exceed 32 bits", () => {
  const windows = new LatencyWindows(1000, 0);
  windows.add(0, 10);
  windows.add(1000, 10);
  for (let doubled = 0; doubled < 31; doubled++) windows.merge(windows);
  expect(windows.between(0, 2000).bins[1]).toBe(2 ** 32);
});

test("windows are separate, and a window without latencies has no quantile", () => {
  const windows = new LatencyWindows(1000, 0);
  windows.add(999, 10);
  windows.add(2000, 1000);
  expect(windows.quantiles(0, [0.5, 0.99])[1]).toBeLessThan(11);
  expect(windows.quantiles(1, SHARES)).toEqual([null, null, null]);
  expect(windows.quantiles(2, [0.5])[0]).toBeGreaterThan(980);
  expect(windows.quantiles(77, [0.5])).toEqual([null]);
});

test("windows begin at `fromMs`", () => {
  const windows = new LatencyWindows(10_000, 5000);
  windows.add(5000, 1);
  windows.addAll(Float64Array.of(14_999, 15_000), Float64Array.of(1, 1), 2);
  expect([0, 1, 2].map((window) => windows.count(window))).toEqual([2, 1, 0]);
  expect(windows.between(15_000, 25_000).bins[1]).toBe(1);
  expect(windows.between(-25_000, 5000).bins).toEqual([]);
});

test("merged windows of two districts equal the windows of all latencies", () => {
  const [one, two, both] = [0, 1, 2].map(() => new LatencyWindows(1000, 0)) as [
    LatencyWindows,
    LatencyWindows,
    LatencyWindows,
  ];
  const stream = openStream("latency", "merge");
  for (let i = 0; i < 1000; i++) {
    const timeMs = stream.uniform() * 5000;
    const latencyMs = stream.exponential(20);
    (i % 3 === 0 ? one : two).add(timeMs, latencyMs);
    both.add(timeMs, latencyMs);
  }
  one.merge(two);
  for (let window = 0; window < 6; window++)
    expect(one.quantiles(window, SHARES)).toEqual(both.quantiles(window, SHARES));
});

test("latencies outside all bins count in the first or the last bin", () => {
  const windows = new LatencyWindows(1000, 0);
  windows.add(0, 0);
  windows.add(0, 1e12);
  const [least, most] = windows.quantiles(0, [0.5, 1]);
  expect(least).toBeLessThan(0.02);
  expect(most).toBeGreaterThan(1e9);
});

test("latencies of minutes and days have correct quantiles, even merged and widened", () => {
  const lasting = [200_000, 3_600_000, 6e8];
  for (const latencyMs of lasting) {
    const [one, two, batch] = [0, 1, 2].map(() => new LatencyWindows(1000, 0)) as [
      LatencyWindows,
      LatencyWindows,
      LatencyWindows,
    ];
    one.add(500, 10);
    two.add(500, latencyMs);
    batch.addAll(Float64Array.of(500, 600), Float64Array.of(10, latencyMs), 2);
    one.merge(two);
    for (const windows of [one, batch, one.widened(10), batch.widened(10)]) {
      expect(windows.count(0)).toBe(2);
      const [least, most] = windows.quantiles(0, [0.5, 1]) as [number, number];
      expect(Math.abs(least / 10 - 1)).toBeLessThanOrEqual(ERROR);
      expect(Math.abs(most / latencyMs - 1)).toBeLessThanOrEqual(ERROR);
    }
  }
});

test("widened windows hold the same latencies", () => {
  const windows = new LatencyWindows(1000, 0);
  for (let second = 0; second < 25; second++) windows.add(second * 1000 + 1, 2 ** (second % 7));
  const wide = windows.widened(10);
  expect(wide.windowMs).toBe(10_000);
  expect(wide.between(0, 30_000)).toEqual(windows.between(0, 25_000));
  expect(wide.between(10_000, 20_000)).toEqual(windows.between(10_000, 20_000));
});

test("the sum of unequal regions has the counts of their merged windows", () => {
  const east = new LatencyWindows(1000, 0);
  const west = new LatencyWindows(1000, 0);
  const merged = new LatencyWindows(1000, 0);
  east.add(500, 7);
  east.add(1500, 7);
  west.add(1500, 7);
  west.add(4500, 1e7);
  west.add(5500, 300);
  merged.merge(east);
  merged.merge(west);
  const sum = LatencyWindows.sumBetween([east, west], 1000, 5000);
  expect(sum).toEqual(merged.between(1000, 5000));
  expect(sum.bins.filter((_, i) => i % 2 === 1)).toEqual([2, 1]);
});

test("the bins of several windows have the format of stats/log-bins", () => {
  const windows = new LatencyWindows(1000, 0);
  const sum = new LogBinSum(32);
  windows.add(500, 7);
  windows.add(1500, 300);
  windows.add(2500, 9000);
  sum.add(windows.between(0, 2000));
  expect(sum.count).toBe(2);
  expect(Math.abs(sum.quantile(0.5) / 7 - 1)).toBeLessThan(0.032);
  expect(Math.abs(sum.quantile(1) / 300 - 1)).toBeLessThan(0.032);
});
