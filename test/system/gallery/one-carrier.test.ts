import { readFileSync } from "node:fs";
import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import { unansweredRequests } from "../../../src/result/derived/unanswered.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

const ONE_CARRIER = readFileSync(new URL("one-carrier.yaml", import.meta.url), "utf8");

/** Mean errors at the scales 1/530 to 1/106, over all phases of the overload control's window. Half are refusals of access servers. */
const FINE_ERRORS = 140_000;

test("At the night's scale, the mean errors of its congested carrier are within a factor of 1.5 of those at fine scales.", async () => {
  const results: Result[] = [];
  for (const seed of range(1, 21)) results.push(await run(scenarioOf(ONE_CARRIER, [`run.seed=${seed}`])));
  const errors = mean(results, (result) => unansweredRequests(result, "shake").value);
  expect(errors).toBeGreaterThan(FINE_ERRORS / 1.5);
  expect(errors).toBeLessThan(FINE_ERRORS * 1.5);
  expect(mean(results, ({ totals }) => totals.shake.refused.access ?? 0)).toBeGreaterThan(FINE_ERRORS / 10);
});
