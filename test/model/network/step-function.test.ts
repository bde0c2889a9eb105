import { expect, test } from "vitest";
import { NEVER } from "../../../src/model/base/never.ts";
import { CUT, Path } from "../../../src/model/network/paths.ts";
import { during } from "../../../src/model/network/step-function.ts";

const valuesAt = (timesMs: number[], ...periods: [number, number][]) =>
  timesMs.map((atMs) => during(periods.map(([fromMs, toMs]) => ({ fromMs, toMs }))).at(atMs));

test("a place is down from the moment when it is lost until just before it is back", () => {
  expect(valuesAt([99, 100, 199, 200], [100, 200])).toEqual([0, 1, 1, 0]);
});

test("an outage without an end lasts, and earlier outages are kept", () => {
  expect(valuesAt([15, 30, 1e9], [10, 20], [50, NEVER])).toEqual([1, 0, 1]);
});

test("a place with two overlapping faults is back when both have ended", () => {
  expect(valuesAt([35, 39, 40], [10, 30], [20, 40])).toEqual([1, 1, 0]);
});

test("a stream waits for its path, and sends again what a cut meets on the way", () => {
  const path = new Path([100, 200, 300], (atMs) => ((atMs >= 100 && atMs < 200) || atMs >= 300 ? CUT : 10));
  expect([80, 95, 150, 250, 295].map((sentMs) => path.arrivalMs(sentMs))).toEqual([90, 210, 210, 260, NEVER]);
});
