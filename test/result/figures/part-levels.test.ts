import { expect, test } from "vitest";
import { highestLevel, loadOf } from "../../../src/result/figures/part-levels.ts";
import type { Result } from "../../../src/result/result.ts";

/** A result with one set, its utilisation in windows of 10 s, and its real commits a second. */
const resultOf = (k: number, utilisation: number[], commitsRps: number) =>
  ({
    scale: { k, notes: [] },
    series: {
      fromMs: 0,
      partWindowMs: 10_000,
      parts: {
        sets: {
          "set-00": {
            utilisation,
            logicUtilisation: utilisation,
            commitsRps: utilisation.map(() => commitsRps),
          },
        },
      },
    },
  }) as unknown as Result;
const highest = (result: Result) => {
  const level = highestLevel(result, loadOf("sets"), undefined, { fromMs: 0, toMs: 60_000 });
  return level.kind === "level" ? level.value : null;
};

test("how busy a set was rests on 150 simulated commits at least, over as many windows as that takes", () => {
  const busy = [0.5, 0.5, 0.9, 0.5, 0.5, 0.5];
  // 10 k/s are 100 simulated commits a window at 1/1000, and 1,000 at 1/100.
  expect(highest(resultOf(1000, busy, 10_000))).toBeCloseTo(0.7);
  expect(highest(resultOf(100, busy, 10_000))).toBe(0.9);
});

test("rejected requests count in the load of access servers, so that it does not depend on chance", () => {
  const clusters = { "sz-1/wifi": { utilisation: [0.97, 0.98, 0.4], rejectShare: [0.2, null, 1] } };
  const result = {
    series: { fromMs: 0, partWindowMs: 10_000, parts: { clusters } },
    scale: { k: 1, notes: [] },
  };
  const span = { fromMs: 0, toMs: 30_000 };
  expect(highestLevel(result as unknown as Result, loadOf("clusters"), undefined, span)).toMatchObject({
    value: 0.97 / 0.8,
    atMs: 0,
  });
});
