import { expect, test } from "vitest";
import { withGoals, withRequired } from "../../../src/analysis/experiment/budgets.ts";
import type { AnyScenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const goalsOf = (...budgets: string[]) =>
  withGoals(
    scenarioOf(
      `version: 1\nname: goals\ntraffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1k/s}]}, send: {}}\nbudgets: [${budgets.join(", ")}]`,
    ),
  ).budgets.map(({ id }) => id);

test("A budget that requires an outage is no goal; without other goals, nearly all requests have to be answered.", () => {
  expect(goalsOf("{id: fine, figure: availability, min: 99%}")).toEqual(["fine"]);
  expect(goalsOf("{id: never-again, figure: availability, max: 10%}")).toEqual(["answered"]);
  expect(goalsOf("{id: half, figure: availability, min: 42%, max: 55%}")).toEqual(["answered"]);
  expect(goalsOf("{id: slow, figure: latency, step: shake, min: 1s, max: 9s}")).toEqual(["answered"]);
});

test("If budgets on requests are only warnings, a goal requires that nearly all requests are answered.", () => {
  const warning = "figure: availability, min: 90%, severity: warn";
  expect(goalsOf(`{id: most, ${warning}}`)).toEqual(["most", "answered"]);
  expect(goalsOf(`{id: answered, ${warning}}`)).toEqual(["answered"]);
});

test("A budget that checks a published statement about an outage is no goal.", () => {
  const published = {
    title: "Post-mortem",
    address: "https://example.com/post-mortem",
    date: "2026",
    what: "The store was idle while the shop was down.",
    statements: [{ says: "The store was idle.", first: "predicted", budget: "idle" }],
  };
  const scenario = scenarioOf(`
version: 1
name: goals
traffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1k/s}]}, send: {}}
budgets:
  - {id: idle, figure: utilisation, of: sets, max: 20%}
  - {id: busy, figure: utilisation, of: clusters, max: 90%}
published: ${JSON.stringify(published)}`);
  const idsOf = ({ budgets }: AnyScenario) => budgets.map(({ id }) => id);
  expect(idsOf(withGoals(scenario))).toEqual(["busy", "answered"]);
  // A search of the capacity keeps all other budgets as they are.
  expect(idsOf(withRequired(scenario))).toEqual(["busy"]);
});
