import { expect, test } from "vitest";
import { MapFigures } from "../../src/report/map/figures.ts";
import { mapSection } from "../../src/report/map/map-section.ts";
import { withoutChance } from "../../src/report/map/without-chance.ts";
import { stripsOf } from "../../src/report/strips/choose.ts";
import { viewOf } from "../../src/report/view.ts";
import type { Result } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { smallNight } from "../system/laws/small-night.ts";

const calm = await run(smallNight());

/** The calm night with simulated requests that failed long after its peak. */
function withLosses(step: "share" | "shake", simulated: number): Result {
  const count = simulated * calm.scale.k;
  const series = calm.series.steps[step];
  const totals = calm.totals[step];
  const failed = series.failed.with(110_000 / calm.series.stepWindowMs, count);
  return {
    ...calm,
    series: { ...calm.series, steps: { ...calm.series.steps, [step]: { ...series, failed } } },
    totals: { ...calm.totals, [step]: { ...totals, failed: { ...totals.failed, timeout: count } } },
  };
}

const figureOf = (result: Result) => stripsOf(result).strips[0]?.figure;
const openingMs = (result: Result) => mapSection(viewOf(result)).playback.stillMs;

test.each(["share", "shake"] as const)(
  "after two simulated losses of %s, a report draws the main traffic, and its map opens at the peak",
  (step) => {
    const result = withLosses(step, 2);
    expect(figureOf(result)).toMatchObject({ tone: "served", value: { from: "totals.shake.offered" } });
    const figures = new MapFigures(result);
    expect(figures.windowAt(openingMs(result))).toBe(figures.busiestWindow());
  },
);

test("losses beyond chance choose the traffic that is drawn, and the time at which the map opens", () => {
  const result = withLosses("share", 40);
  expect(figureOf(result)).toMatchObject({ tone: "lost", value: { value: 40 * calm.scale.k } });
  expect(openingMs(result)).toBe(110_000);
});

test("the map of a scaled run rounds a rate, and leaves out a small share of losses that rests on a few calls", () => {
  // 113 simulated calls in a window of 10 s.
  const load = { rate: 1130, failed: 0.02, refused: 0.06 };
  expect(withoutChance(calm, load)).toEqual({ rate: 1000, failed: undefined, refused: 0.06 });
  expect(withoutChance(calm, { rate: 20, failed: 0.5 }).failed).toBe(0.5);
  expect(withoutChance({ ...calm, scale: { ...calm.scale, k: 1 } }, load)).toEqual(load);
});
