import { expect, test } from "vitest";
import { findLimit } from "../../../src/analysis/capacity/find-limit.ts";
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
