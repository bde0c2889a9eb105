import { expect, test } from "vitest";
import { lossRuleOf } from "../../../src/scenario/budgets/loss-rule.ts";
import type { Budget } from "../../../src/scenario/scenario.ts";
import { web } from "../web.ts";

test.each([
  ["failed, min", true],
  ["availability, max", true],
  ["failed, max", false],
  ["availability, min", false],
])("failures count as slow unless another budget has an upper limit on them: %s", (other, isSlow) => {
  const scenario = web(`budgets=[{id: a, figure: p99, step: get, max: 2s}, {id: b, figure: ${other}: 10%}]`);
  expect(lossRuleOf(scenario.budgets[0] as Budget, scenario)?.kinds.includes("failed")).toBe(isSlow);
});

test("the p99 cannot miss the `min` of a maximum", () => {
  const budgetOn = (figure: string) =>
    web(`budgets=[{id: a, figure: ${figure}, step: get, min: 550ms}]`).budgets[0];
  expect(budgetOn("p100")).toMatchObject({ min: 0, doubt: expect.any(String) });
  expect(budgetOn("p99")?.min).toBe(550);
});
