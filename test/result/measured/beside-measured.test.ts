import { expect, test } from "vitest";
import { compareWithMeasured, type MeasuredColumn } from "../../../src/result/measured/beside-measured.ts";
import { mergedQuantile } from "../../../src/result/measured/merged-quantile.ts";
import { fixtureResult } from "../../report/fixture.ts";
import { runWith } from "../../system/lines/three-regions.ts";

const night = fixtureResult({ seconds: 6600, setCount: 4 });
const { offered, failed } = night.series.steps.shake;

/** A reading a minute, from a figure of each second. */
function eachMinute(figureOf: (second: number) => number, take: "sum" | "mean"): MeasuredColumn["readings"] {
  return Array.from({ length: 100 }, (_, minute) => {
    const seconds = Array.from({ length: 60 }, (_, s) => figureOf(60 * minute + s));
    const sum = seconds.reduce((a, b) => a + b, 0);
    return { fromMs: 60_000 * minute, toMs: 60_000 * (minute + 1), value: take === "sum" ? sum : sum / 60 };
  });
}

function compared(column: Omit<MeasuredColumn, "column">) {
  const { figures, leftOut } = compareWithMeasured(
    night,
    [{ column: column.name, ...column }],
    "metrics.csv",
  );
  return figures[0] ?? leftOut[0]?.why;
}

test("If a measured figure is 10 % higher in each row, the difference is 10 %, and all rows are within 10 %", () => {
  const readings = eachMinute((s) => 1.1 * (offered[s] ?? 0), "mean");
  const found = compared({ name: "shake rate", unit: undefined, readings });
  expect(found).toMatchObject({ difference: expect.closeTo(0.1, 12), closeShare: 1, unit: "1/s" });
});

test("Counts a row and rates of the same requests are the same figure", () => {
  const sum = eachMinute((s) => offered[s] ?? 0, "sum");
  const mean = eachMinute((s) => offered[s] ?? 0, "mean");
  for (const [unit, readings] of [
    ["each", sum],
    ["1/s", mean],
  ] as const) {
    const found = compared({ name: "rate of shakes", unit, readings });
    expect(found).toMatchObject({ difference: expect.closeTo(0, 12), closeShare: 1 });
  }
});

test("Failed requests in per cent are those of all that were offered", () => {
  const readings = Array.from({ length: 100 }, (_, minute) => {
    const figureOf = (counts: readonly number[]) =>
      counts.slice(60 * minute, 60 * minute + 60).reduce((a, b) => a + b, 0);
    return {
      fromMs: 60_000 * minute,
      toMs: 60_000 * (minute + 1),
      value: figureOf(failed) / figureOf(offered),
    };
  });
  expect(readings.some(({ value }) => value > 0)).toBe(true);
  expect(compared({ name: "shake failed", unit: "0..1", readings })).toMatchObject({
    unit: "0..1",
    difference: expect.closeTo(0, 9),
  });
});

test("The largest difference has its minute", () => {
  const readings = eachMinute((s) => (Math.floor(s / 60) === 42 ? 3 : 1) * (offered[s] ?? 0), "mean");
  const found = compared({ name: "shake rate", unit: "1/s", readings });
  expect(found).toMatchObject({ farthest: 42, closeShare: expect.closeTo(0.99, 12) });
});

test("Utilisation is that of a part, or the mean of a family", () => {
  const sets = Object.values(night.series.parts.sets ?? {});
  const at = (metrics: (typeof sets)[number], w: number) => metrics.utilisation?.[w] ?? 0;
  const windows = Array.from({ length: 600 }, (_, w) => ({ fromMs: 10_000 * w, toMs: 10_000 * (w + 1) }));
  const readings = windows.map((readings, w) => ({ ...readings, value: at(sets[0] ?? {}, w) }));
  const all = windows.map((window, w) => ({
    ...window,
    value: sets.reduce((sum, set) => sum + at(set, w), 0) / 4,
  }));
  expect(compared({ name: "utilisation of set-001", unit: undefined, readings })).toMatchObject({
    closeShare: 1,
  });
  expect(compared({ name: "utilisation of set-01", unit: undefined, readings: readings })).toMatchObject({
    closeShare: 1,
    difference: expect.closeTo(0, 12),
  });
  expect(compared({ name: "utilisation of sets", unit: "0..1", readings: all })).toMatchObject({
    closeShare: 1,
    difference: expect.closeTo(0, 12),
  });
});

test("The CPU of a service is the mean of its regions, or that of one of them", () => {
  const busy = (utilisation: number) => ({
    coresUtilisation: Array.from({ length: 660 }, () => utilisation),
  });
  const services = { "shop:east": busy(0.2), "shop:west": busy(0.6), shopping: busy(1) };
  const { series } = night;
  const result = { ...night, series: { ...series, parts: { ...series.parts, services } } };
  for (const [name, value] of [
    ["CPU of shop", 0.4],
    ["CPU of shop:west", 0.6],
  ] as const) {
    const readings = eachMinute(() => value, "mean");
    const { figures } = compareWithMeasured(
      result,
      [{ column: name, name, unit: "0..1", readings }],
      "cpu.csv",
    );
    expect(figures[0]).toMatchObject({ difference: expect.closeTo(0, 9), closeShare: 1 });
  }
});

test("A column that cannot be compared has the reason", () => {
  const readings = eachMinute(() => 1, "mean");
  expect(compared({ name: "cpu temperature", unit: "C", readings })).toMatch(/no metric of that name/);
  expect(compared({ name: "grab p99", unit: undefined, readings })).toMatch(
    /no unit, expected .*\[ms\] or \[s\]/,
  );
  expect(compared({ name: "grab p99", unit: "1/s", readings })).toMatch(/found the unit 1\/s/);
  const later = readings.map((reading) => ({
    ...reading,
    fromMs: reading.fromMs + 1e9,
    toMs: reading.toMs + 1e9,
  }));
  expect(compared({ name: "shake rate", unit: "1/s", readings: later })).toMatch(/none of its rows/);
});

test("A latency without a request type is that of the only one, and otherwise asks for one", async () => {
  const readings = [{ fromMs: 0, toMs: 10_000, value: 100 }];
  expect(compared({ name: "p50", unit: "ms", readings })).toContain('"shake p50"');
  const result = await runWith("run.to=10s");
  const { figures } = compareWithMeasured(
    result,
    [{ column: "p50", name: "p50", unit: "ms", readings }],
    "a.jtl",
  );
  expect(figures[0]).toMatchObject({
    rows: [{ measured: 100, simulated: result.series.latency.page?.clientP50Ms?.[0] }],
  });
});

test("Percentiles of single seconds are joined to the median of each 10 s", () => {
  const readings = Array.from({ length: 20 }, (_, i) => ({
    fromMs: 1000 * i,
    toMs: 1000 * (i + 1),
    value: i < 10 ? i : 100,
  }));
  expect(compared({ name: "grab p99", unit: "ms", readings })).toMatchObject({
    rows: [{ measured: 4.5 }, { measured: 100 }],
  });
});

test.each([
  ["shaek rate", "shake rate"],
  ["shake p98", "shake p99"],
  ["p99 of grabb", "p99 of grab"],
  ["refusd", "refused"],
  ["utilisaton of set-01", "utilisation of set-01"],
  ["utilisation of acess servers", "utilisation of access servers"],
])("The message about a misspelt %s suggests the nearest figure of the run", (written, meant) => {
  const readings = eachMinute(() => 1, "mean");
  expect(compared({ name: written, unit: "1/s", readings })).toContain(`(did you mean "${meant}"?)`);
  expect(compared({ name: meant, unit: "1/s", readings })).not.toEqual(
    expect.stringContaining("no metric of that name"),
  );
});

test("The quantile of two windows is that of all their latencies, not the mean of both", () => {
  // Latencies that are exponential: p of a mean m is -m ln(1 - p).
  const window = (answers: number, mean: number) => ({
    answers,
    known: [0.5, 0.99, 0.999].map((p): [number, number] => [p, -mean * Math.log(1 - p)]),
  });
  expect(mergedQuantile([window(7, 100)], 0.99)).toBeCloseTo(460.5, 1);
  const merged = mergedQuantile([window(900, 100), window(100, 1000)], 0.99) ?? 0;
  // Exact: 0.9 exp(-x / 100) + 0.1 exp(-x / 1000) = 0.01 at 2303 ms.
  expect(merged).toBeGreaterThan(2303 * 0.8);
  expect(merged).toBeLessThan(2303 * 1.2);
});

test("Processor use is a share, or a number of cores that may exceed 100 % of one; without a unit, it is unknown", () => {
  const services = {
    shop: { coresUtilisation: night.series.parts.sets?.["set-01"]?.utilisation?.map(() => 0.4) ?? [] },
  };
  const withCores = {
    ...night,
    series: { ...night.series, parts: { services } },
    scenario: { ...night.scenario, resolved: { services: { shop: { cores: 2, servers: 4 } } } },
  };
  const used = (unit: string | undefined, value: number) => {
    const column = { column: "cpu", name: "CPU of shop", unit, readings: eachMinute(() => value, "mean") };
    const { figures, leftOut } = compareWithMeasured(withCores, [column], "cpu.csv");
    return figures[0]?.rows[0]?.measured ?? leftOut[0]?.why;
  };
  expect(used("cores", 3.2)).toBeCloseTo(0.4, 12);
  expect(used("0..1", 3.2)).toBeCloseTo(0.4, 12);
  expect(used("0..1", 0.4)).toBeCloseTo(0.4, 12);
  expect(used(undefined, 3.2)).toMatch(/no unit, expected .*\[%\] of all cores.*\[cores\]/);
});
