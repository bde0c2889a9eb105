import { expect, test } from "vitest";
import { CaseSimulator } from "../../../../src/analysis/capacity/order/cases.ts";
import { Arithmetic } from "../../../../src/analysis/capacity/order/estimate/arithmetic.ts";
import { marginsOf } from "../../../../src/analysis/capacity/order/more-work.ts";
import { shopTrials } from "./order-of.ts";

test.each([
  ["200ms", ["sets.storage.workers.commit=240ms"]],
  ["1ms", []],
])("Longer processing includes the database of a set if it is busy: commits of %s", (commit, longer) => {
  const trials = shopTrials([
    "services.web.does=[logic: 100ms, write: 1]",
    `sets.storage.workers={count: 4, commit: ${commit}}`,
  ]);
  const simulator = new CaseSimulator(trials, "hongbao capacity shop.yaml");
  const { overrides } = marginsOf(simulator.read, new Arithmetic(simulator), 0.2).more;
  expect(overrides.filter((set) => set.includes(".commit="))).toEqual(longer);
});
