import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

test("the gala's wallets can credit the planned 200 k/s, and its peak needs two thirds of that", async () => {
  const text =
    "{version: 1, name: a peak, extends: gala-peak.yaml, run: {scale: 1/3190, drain: 5s}, budgets: []}";
  const scenario = scenarioOf(text, ["run.begin=22:31:00", "run.to=22:31:30"]);
  const { consumers, serviceTime } = scenario.queues.wallet;
  if (serviceTime.kind !== "exponential") throw new Error(serviceTime.kind);
  const possible = (scenario.sets.count * consumers * 1000) / serviceTime.mean;
  expect(Math.abs(possible / 200_000 - 1)).toBeLessThan(0.05);

  const { money, series } = await run(scenario);
  const credited = series.parts.queues?.wallet?.creditedRps?.[1] ?? 0;
  const used = credited / possible;
  expect(used).toBeGreaterThan(0.55);
  expect(used).toBeLessThan(0.8);
  expect(money.lateCredits).toBe(0);
});
