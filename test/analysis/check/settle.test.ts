import { expect, test } from "vitest";
import { openText } from "../../../src/analysis/check/settle.ts";

test("No length of a run is advised for a limit of 100 % that one exception misses.", () => {
  const open = { value: 0.9999, low: 0.985, high: 1, limit: 1, seeds: 5, alpha: 0.005, isShare: true };
  const advice = (runMs?: number) => openText(open, String, runMs);
  expect(advice(60_000)).toBe(advice());
});
