import { expect, test } from "vitest";
import { goalWords } from "../../src/findings/first-screen/budget-words.ts";
import { goalsTable } from "../../src/findings/form/tables.ts";
import { titleOf } from "../../src/findings/form/title.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { stored } from "./stored.ts";

const night = stored("night");

/** The night, which has errors and late payments, with one budget that it misses (false) or leaves undecided (null). */
function withBudget(budget: Record<string, unknown>, isKept: boolean | null = false): Result {
  const [goal] = night.goals ?? [];
  const limits = budget.figure === "availability" ? { min: 0.999, max: null } : { min: null, max: 1 };
  return {
    ...night,
    scenario: {
      ...night.scenario,
      resolved: { ...(night.scenario.resolved as object), budgets: [{ id: "own", ...budget }] },
    },
    goals: goal && [{ ...goal, ...limits, id: "own", figure: String(budget.figure), isKept }],
  };
}

const countsIn = (result: Result) =>
  titleOf(result).flatMap((part) => (typeof part === "object" && "value" in part ? part.value : []));

test.each([false, null])(
  "A title counts only what its budgets measure, if their verdict is %s.",
  (isKept) => {
    expect(countsIn(withBudget({ figure: "availability", steps: ["open"] }, isKept))).toEqual([
      unansweredRequests(night, "open").value,
    ]);
    expect(countsIn(withBudget({ figure: "bookLag", book: "wallet" }, isKept))).toContain(
      night.money.lateCredits,
    );
  },
);

test.each([
  { figure: "lag" },
  { figure: "bookLag", book: "lists" },
  { figure: "availability", steps: ["send"] },
])("A title names a budget that measures none of the run's harms: %j.", (budget) => {
  const result = withBudget(budget);
  expect(countsIn(result)).toEqual([]);
  expect(plainText(titleOf(result))).toContain("“own”");
});

test.each([
  ["grab", true],
  ["open", false],
])("A budget on %s says whether it counts members who sent no request: %s.", (step, isCounted) => {
  const result = withBudget({ figure: "availability", steps: [step] });
  const texts = [goalsTable(result).rows.join(), plainText(goalWords(result, 0).text)];
  expect(texts.map((text) => text.includes("member"))).toEqual([isCounted, isCounted]);
});
