import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { ownTemplate, scenarioTemplate } from "../../../src/scenario/write/template.ts";
import { load } from "../small.ts";

test("the template is a scenario of at most 25 lines and a few minutes, with a fault and budgets", () => {
  expect(scenarioTemplate().trimEnd().split("\n").length).toBeLessThanOrEqual(25);
  const { run, faults, budgets } = load(scenarioTemplate());
  expect(run.to).toBe(5 * 60_000);
  expect(faults).toMatchObject([{ kind: "cutLine", at: 120_000, for: 60_000 }]);
  expect(budgets.map(({ severity }) => severity)).toEqual(["error", "error", "error"]);
});

test("the template for an own system has 50 lines, no red packets, and meets its goals", async () => {
  expect(ownTemplate().trimEnd().split("\n").length).toBeLessThanOrEqual(50);
  expect(ownTemplate()).not.toMatch(/packet|shake|grab|gala|hongbao (?!run|check|validate)|2g|money|yuan/i);
  const { goals, steps } = await run(load(ownTemplate(), ["run.to=20s", "faults=[]"]));
  expect(steps?.map(({ name }) => name)).toEqual(["browse", "order", "pay"]);
  expect(goals?.map(({ isKept }) => isKept)).toEqual([true, true, true]);
});
