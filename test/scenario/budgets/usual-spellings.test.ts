import { expect, test } from "vitest";
import { scenarioOf } from "../../system/laws/small-night.ts";

const budgetOf = (budget: string) =>
  scenarioOf(`
version: 1
name: a bakery
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {order: {background: [{from: 0s, to: 1min, rate: 1/s}]}}
requests: {order: {does: [logic: 1ms]}}
budgets: [{id: b, ${budget}}]
`).budgets[0];

test.each([
  ["figure: latency, step: order, quantile: 0.95", 0.95],
  ["figure: latency, step: order, quantile: p95", 0.95],
  ["figure: latency, step: order, quantile: p999", 0.999],
  ["figure: latency, steps: [order], quantile: p99.5", 0.995],
  ["figure: p90, steps: order", 0.9],
])("A latency budget is understood as dashboards write it: %s.", (budget, quantile) => {
  expect(budgetOf(`${budget}, max: 1s`)).toMatchObject({ figure: "latency", step: "order", quantile });
});

test.each(["step: order", "steps: order", "step: [order]", "steps: [order]"])(
  "A budget on a share of requests takes one step or a list: %s.",
  (steps) => {
    expect(budgetOf(`figure: availability, ${steps}, min: 99%`)).toMatchObject({ steps: ["order"] });
  },
);

test("Several steps have no common latency, and a quantile must be below 100 %.", () => {
  expect(() => budgetOf("figure: latency, steps: [order, order], max: 1s")).toThrow('unknown key "steps"');
  expect(() => budgetOf("figure: latency, step: order, quantile: 1.5s, max: 1s")).toThrow("quantile");
});
