import { describe, expect, test } from "vitest";
import { encodeResult } from "../../../src/result/encode.ts";
import type { Result } from "../../../src/result/result.ts";
import { runWorld, smallNight, type WorldRun } from "./small-night.ts";

const night = (options: WorldRun = {}, ...set: string[]): Result =>
  runWorld(smallNight("run.to=20:01", ...set), options).result;

describe("a call to a set in another city", () => {
  const straight = night();
  // The line that is not in use is cut for a moment: nothing comes of it, but where lines are cut each message stops at the edge.
  const byEdge = night({}, 'faults=[{kind: cutLine, line: sz-sh-backup, at: "20:00:20", for: 100ms}]');

  test("goes directly to its campus if no line is ever cut, which saves events", () => {
    const crossed = (straight.network?.chain?.open.lineMessages ?? 0) / straight.scale.k / 2;
    expect(crossed).toBeGreaterThan(100);
    expect(byEdge.events - straight.events).toBeGreaterThan(crossed);
  });

  test("arrives at the same moment as through the edge", () => {
    expect(straight.totals).toEqual(byEdge.totals);
    expect(straight.latencyMs).toEqual(byEdge.latencyMs);
    expect(straight.histograms).toEqual(byEdge.histograms);
    expect(straight.series.steps).toEqual(byEdge.series.steps);
    expect(straight.money).toEqual(byEdge.money);
    expect(straight.grabs).toEqual(byEdge.grabs);
  });

  test("has as many hops as through the edge", () => {
    expect(straight.network?.chain).toEqual(byEdge.network?.chain);
  });

  test("arrives at the same moment whichever districts share a thread", () => {
    const bytes = encodeResult(straight);
    expect(encodeResult(night({ groups: [0, 1, 2, 3, 4, 5, 6, 7] }))).toBe(bytes);
    expect(encodeResult(night({ groups: [1, 0, 2, 2, 0, 1, 0, 2] }))).toBe(bytes);
  });
});
