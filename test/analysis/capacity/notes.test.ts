import { expect, test } from "vitest";
import { findLimit } from "../../../src/analysis/capacity/find-limit.ts";
import { loadsBetween, runsIn } from "../../../src/analysis/capacity/load-range.ts";
import { systemOf } from "../../../src/analysis/capacity/system.ts";
import { tableOf } from "../../../src/analysis/capacity/trying.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { parseRange } from "../../../src/scenario/units/range.ts";
import { shopTrials } from "./order/order-of.ts";

test("A search has no note on an overload beyond its first miss.", async () => {
  // The shop is overloaded above a load of 1.67, and misses its budget well before that.
  const trials = shopTrials([
    "services.web.queue=1000",
    "budgets=[{id: fast, figure: latency, step: page, clock: service, quantile: 50%, max: 150ms}]",
  ]);
  const range = parseRange("0.3..2.5");
  if (range === undefined || "why" in range) throw new Error("no range");
  const limits = limitsOf(trials.scenarioAt([]));
  const found = await findLimit("traffic.load", range, {
    trials,
    limits,
    runsMax: 20,
    flags: [],
    command: "",
  });
  expect(found.limit?.high?.number).toBeLessThan(1.6);
  // A note on a load names its rate.
  expect(found.notes.filter((note) => /\d\/s/.test(note))).toEqual([]);
});

test("A search warns that runs end saturated only if no whole check has passed their value.", async () => {
  const trials = shopTrials([]);
  const context = { trials, limits: limitsOf(trials.scenarioAt([])), runsMax: 5, flags: [], command: "" };
  const axis = "traffic.load";
  const load = 1.65;
  const tested = runsIn(loadsBetween(1, 2), context);
  await tested.test([load], 5);
  const table = await tableOf(context, [axis], tested, tested.values);
  const search = { axis, tested, table, limit: load, safeValue: load, isFound: false };
  const hasWarning = async (isProven: boolean) => {
    const system = await systemOf(context, {
      ...search,
      isProven,
      peakWindow: undefined,
      firstMissedBudget: undefined,
    });
    return system?.caveat !== undefined;
  };
  expect([await hasWarning(false), await hasWarning(true)]).toEqual([true, false]);
});
