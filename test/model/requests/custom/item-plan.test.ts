import { range } from "d3-array";
import { expect, test } from "vitest";
import { type ItemPlan, rowAt } from "../../../../src/model/requests/custom/item-plan.ts";

test.each([2, 6, 7])("Even draws reach each of %i rows once, set by set.", (rows) => {
  const sets = range(Math.min(3, rows));
  const plan = { rows, sets, hot: undefined } as unknown as ItemPlan;
  const drawn = range(rows).map((i) => rowAt(plan, (i + 0.5) / rows));
  expect(drawn).toEqual(sets.flatMap((set) => range(set, rows, sets.length)));
});
