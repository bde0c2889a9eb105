import { expect, test } from "vitest";
import type { Dashboard, Gauge } from "../../../src/analysis/fit/dashboard.ts";
import { busiest, quietest } from "../../../src/analysis/fit/stretches.ts";

const MINUTE = 60_000;

/** When `quietest` learns, in minutes, of a dashboard with these loads [1/s] and middle latencies [ms], one a minute. */
function learnedIn(minutes: readonly (readonly [load: number, ms: number])[]) {
  const rows = minutes.map(([load], i) => {
    const fromMs = i * MINUTE;
    const toMs = (i + 1) * MINUTE;
    return { fromMs, toMs, load, rates: new Map([["page", load]]) };
  });
  const values = new Map(minutes.map(([, ms], i) => [i * MINUTE, ms]));
  const middle: Gauge = {
    name: "page p50",
    whose: "page",
    what: "clientP50Ms",
    unit: "ms",
    quantile: 0.5,
    values,
    curve: [[0.5, values]],
  };
  const dashboard: Dashboard = { gauges: [middle], rows, leftOut: [] };
  const latencies = [{ request: "page", all: [middle], middle, slow: undefined }];
  const found = quietest(dashboard, latencies, busiest(dashboard));
  if (found === undefined) return undefined;
  const { quiet, isAfterSlower } = found;
  return [quiet.fromMs / MINUTE, quiet.toMs / MINUTE, isAfterSlower];
}

const RUSH = [100, 500] as const;

test("Times are learned at the lightest load, also where a busier time has more requests.", () => {
  expect(learnedIn([[5, 90], [5, 90], [40, 90], [40, 90], RUSH])).toEqual([0, 2, false]);
});

test("Times are not fitted to a period in which all requests took longer than usual, as after a start.", () => {
  expect(learnedIn([[20, 300], [20, 250], [20, 90], [20, 90], RUSH])).toEqual([2, 4, true]);
});

test("Times are not fitted to the rush, or to a period with a jump of the load.", () => {
  expect(learnedIn([[20, 90], RUSH, RUSH])).toBeUndefined();
  expect(learnedIn([[20, 90], [50, 90], RUSH])).toBeUndefined();
});
