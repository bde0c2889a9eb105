import { expect, test } from "vitest";
import { withGoals, withRequired } from "../../../src/analysis/experiment/budgets.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

const scenarioWith = (spread: string) => {
  const text = `version: 1
name: Shop
defaults: neutral
traffic: {web: {background: [{from: 0s, to: 1h, rate: 1/s}]}}
requests: {web: {${spread}does: [logic: 1ms]}}
budgets:
  - {id: p99, figure: latency, step: web, max: 1s}
  - {id: mean, figure: meanLatency, step: web, max: 1s}
`;
  const loaded = loadScenario({ text, name: "shop" });
  if (!loaded.ok) throw new Error("the scenario is invalid");
  return loaded.scenario;
};
const ids = (scenario: { budgets: readonly { id: string }[] }) => scenario.budgets.map(({ id }) => id);

test("a search has no goal on a quantile of which only the mean is known", () => {
  for (const goalsOf of [withGoals, withRequired]) {
    expect(ids(goalsOf(scenarioWith("")))).toEqual(["p99", "mean"]);
    expect(ids(goalsOf(scenarioWith("spread: unknown, ")))).toEqual(["mean"]);
  }
});
