import { sum } from "d3-array";
import { expect, test } from "vitest";
import { outagesOf } from "../../src/result/derived/outages.ts";
import type { Result, Step } from "../../src/result/result.ts";
import { stored } from "./stored.ts";

const night = stored("night");
const { fromMs, stepWindowMs } = night.series;
/** The second of the series in which the night's main line is cut. */
const CUT = ((night.incidents?.find(({ kind }) => kind === "cutLine")?.atMs ?? 0) - fromMs) / stepWindowMs;

/** Simulated requests that fail, by second from the cut. */
type Errors = Readonly<Record<number, number>>;

const steady = (from: number, to: number, count: number): Errors =>
  Object.fromEntries(Array.from({ length: to - from }, (_, i) => [from + i, count]));

/** The night with other errors: for each request type by when they ended, and by when they began. */
function nightWith(errors: Partial<Record<Step, [ended: Errors, begun: Errors]>>): Result {
  const result = structuredClone(night);
  const begun: Record<string, number[]> = {};
  for (const [step, series] of Object.entries(result.series.steps)) {
    const [ends = {}, starts = {}] = errors[step as Step] ?? [];
    const bySecond = (some: Errors) => series.offered.map((_, w) => night.scale.k * (some[w - CUT] ?? 0));
    const failed = bySecond(ends);
    Object.assign(series, { failed, refused: bySecond({}), inFlight: bySecond({}) });
    Object.assign(result.totals[step as Step], {
      failed: { timeout: sum(failed) },
      refused: {},
      inFlight: 0,
    });
    begun[step] = bySecond(starts);
  }
  return { ...result, series: { ...result.series, unanswered: begun } };
}

const CARRIER = steady(-15, 0, 5);
const DISK = steady(56, 110, 1);
const ENDED = { 0: 2, 1: 61, 2: 66, 3: 51, 4: 45, 5: 27 };
const BEGUN = { [-1]: 7, 0: 67, 1: 62, 2: 50, 3: 45, 4: 21 };
const STRAYS_BEGUN = { [-37]: 1, [-35]: 1, [-34]: 1, [-28]: 1 };

test.each([
  ["none", ENDED, BEGUN],
  ["before it", { [-15]: 1, [-14]: 1, [-13]: 1, [-7]: 1, ...ENDED }, { ...STRAYS_BEGUN, ...BEGUN }],
  ["that began long before it, and fail in it", { ...ENDED, 1: 65 }, { ...STRAYS_BEGUN, ...BEGUN }],
])("An outage is dated by where its errors are, with stray errors: %s.", (_, ended, begun) => {
  const result = nightWith({ shake: [CARRIER, CARRIER], grab: [ended, begun], open: [DISK, DISK] });
  const outage = outagesOf(result).find(({ steps }) => steps.includes("grab"));
  const cutMs = fromMs + CUT * stepWindowMs;
  expect(outage).toMatchObject({
    fromMs: cutMs,
    toMs: cutMs + 5000,
    share: { value: expect.closeTo(0.17, 1) },
  });
});
