import { expect, test } from "vitest";
import { mergeOverrides } from "../../../src/result/override-path.ts";
import { numberParametersOf } from "../../../src/scenario/reasoning/parameters/dials.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { system } from "../ask/small-system.ts";

test("Overrides never name a path twice, even if two suspects change the same value.", () => {
  expect(mergeOverrides(["a.b=1", "c=1"], ["d=2", "a={b: 2}", "d=3"])).toEqual(["c=1", "a={b: 2}", "d=3"]);
});

/** The rush leaves a backlog of requests whose users have given up. */
const RUSH = system(`
traffic:
  get:
    background: [{from: 0s, to: 60s, rate: 30/s}]
    rounds: [{name: push, at: 40s, frames: [{after: 0s, rate: 50/s}, {after: 8s, rate: 50/s}]}]
requests: {get: {timeout: 1s, does: [call: web]}}
services: {web: {threads: 1, queue: 1000, does: [logic: 25ms]}}
switches: [{name: shed, set: requests.get.admit, to: 40%}]
budgets: [{id: up, figure: availability, min: 99%}]`);

test("Half of a value is exactly half.", () => {
  const logic = numberParametersOf(scenarioOf(RUSH, [])).find(
    ({ path }) => path === "services.web.does.0.logic",
  );
  expect(logic?.times(1 / 2)?.text).toBe("12.5ms");
});
