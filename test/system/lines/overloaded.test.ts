import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { EXPERIMENTS, RIG } from "./measured.ts";

/** With a real line, 44 % of the calls failed, and the others had a median of 1 s. */
const OVERLOAD = EXPERIMENTS.find(({ name }) => name === "backup at 120 %")?.set ?? [];

async function goalOf(budget: string, ...set: string[]) {
  const scenario = scenarioOf(RIG, [...OVERLOAD, "run.to=50s", ...set, `budgets=[{id: b, ${budget}}]`]);
  const [goal] = (await run(scenario, { fromMs: 10_000 })).goals ?? [];
  return goal;
}

test.each([
  "figure: availability, min: 70%",
  "figure: failed, max: 30%",
  "figure: goodput, min: 28/s",
  "figure: latency, step: page, quantile: 50%, errors: ignore, max: 700ms",
  "figure: meanLatency, step: page, errors: ignore, max: 900ms",
])("A budget that a real overloaded line misses does not pass: %s", async (budget) => {
  const goal = await goalOf(budget);
  expect(goal?.isKept).not.toBe(true);
  expect(goal?.unsettled).toBeDefined();
  expect((await goalOf(budget, "lines.backup.bandwidth=6Mbps"))?.isKept).toBe(true);
});

test.each([
  "figure: availability, min: 30%",
  "figure: latency, step: page, quantile: 50%, errors: ignore, max: 2s",
])("A budget with room for the real line passes: %s", async (budget) => {
  expect((await goalOf(budget))?.isKept).toBe(true);
});

test("An overloaded line raises no doubt about requests that stay in their region.", async () => {
  const local = [
    "traffic.help={background: [{rate: 40/s}]}",
    "requests.help={does: [call: docs]}",
    "services.docs={servers: {west: 1}, threads: 100, does: [wait: {constant: 100ms}]}",
  ];
  expect((await goalOf("figure: latency, step: help, quantile: 99%, max: 150ms", ...local))?.isKept).toBe(
    true,
  );
});
