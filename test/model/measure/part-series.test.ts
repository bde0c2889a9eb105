import { expect, test } from "vitest";
import { Simulation } from "../../../src/kernel/simulation.ts";
import {
  counterIncrease,
  cutToShortest,
  growthRatio,
  PartSeries,
} from "../../../src/model/measure/part-series.ts";

test("a part is sampled at the end of each whole window, from the first window on", () => {
  const simulation = new Simulation();
  const series = new PartSeries();
  let total = 0;
  const grown = counterIncrease(() => total);
  series.watch("sets", "set-00", "createsRps", (windowMs) => (1000 * grown()) / windowMs);
  series.start(simulation, 10_000, 5000, 40_000);
  for (const atMs of [1000, 6000, 14_000, 14_500, 26_000, 39_000]) {
    simulation.callAt(atMs, () => {
      total++;
    });
  }
  simulation.runIdle();
  expect(series.values.get("sets")?.get("set-00")?.get("createsRps")).toEqual([0.3, 0, 0.1]);
});

test("a window that ends with the run is recorded", () => {
  const simulation = new Simulation();
  const series = new PartSeries();
  series.watch("sets", "set-00", "atMs", () => simulation.now);
  series.start(simulation, 1000, 0, 2000);
  simulation.runBefore(1500);
  series.finish(1500);
  const recorded = () => series.values.get("sets")?.get("set-00")?.get("atMs");
  expect(recorded()).toEqual([1000]);
  simulation.runBefore(2000);
  series.finish(2000);
  expect(recorded()).toEqual([1000, 2000]);
});

test("Series of districts that stopped at different times are shortened to the same windows.", () => {
  const seriesUntil = (untilMs: number) => {
    const simulation = new Simulation();
    const series = new PartSeries();
    series.watch("sets", "set-00", "atMs", () => simulation.now);
    series.start(simulation, 1000, 0, untilMs);
    simulation.runIdle();
    return series.values;
  };
  const short = seriesUntil(2000);
  const long = seriesUntil(3000);
  cutToShortest([short, new Map(), long]);
  expect(long.get("sets")?.get("set-00")?.get("atMs")).toEqual([1000, 2000]);
  expect(long).toEqual(short);
});

test("parts and metrics have separate series", () => {
  const simulation = new Simulation();
  const series = new PartSeries();
  series.watch("sets", "a", "x", () => 1);
  series.watch("sets", "a", "y", () => null);
  series.watch("lines", "a", "x", () => 3);
  series.start(simulation, 1000, 0, 2000);
  simulation.runIdle();
  const text = [...series.values].map(([family, parts]) => [
    family,
    [...parts].map(([part, metrics]) => [part, Object.fromEntries(metrics)]),
  ]);
  expect(text).toEqual([
    ["sets", [["a", { x: [1, 1], y: [null, null] }]]],
    ["lines", [["a", { x: [3, 3] }]]],
  ]);
});

test("a ratio of increases is null if the denominator did not grow", () => {
  let failed = 0;
  let all = 0;
  const share = growthRatio(
    () => failed,
    () => all,
  );
  expect(share(1000)).toBe(null);
  [failed, all] = [1, 4];
  expect(share(1000)).toBe(0.25);
  expect(share(1000)).toBe(null);
});
