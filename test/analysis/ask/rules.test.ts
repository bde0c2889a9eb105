import { expect, test } from "vitest";
import { causesOfRun } from "../../../src/analysis/causes/causes-of-run.ts";
import { why } from "../../../src/analysis/causes/find-causes.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { asked, columnsOf } from "./asked.ts";
import { trialsOf } from "./planted.ts";

/** 100 requests a second wait 40 ms, later 400 ms: for that they need 40 threads. 10 servers have 100, the two left by the rule 20. */
const read = (overrides: readonly string[]) =>
  withGoals(
    scenarioOf(
      `version: 1
name: a rule that looks at cores
defaults: neutral
run: {to: 60s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 10
    threads: 10
    cores: 1
    queue: 5
    scaling: {by: cores, target: 60%, min: 2, max: 10, every: 5s, calm: 25s}
    does: [logic: 2ms, call: store]
  store: {threads: none, does: [wait: 40ms]}
faults:
  - {kind: grayService, name: slow store, service: store, slower: 10, at: 20s, for: 30s}
budgets:
  - {id: answered, figure: availability, min: 99%}
`,
      overrides,
    ),
  );

test("A scaling rule that stops waiting servers is a cause as well as the fault: without either, the goal is met.", async () => {
  const trials = trialsOf(read, "rule");
  const scenario = read([]);
  const found = await why(trials, scenario);
  expect(found.causes).toEqual([{ goal: "answered", ways: [[0], [1]] }]);
  const answer = await asked("why", { trials, scenario });
  expect(new Set(columnsOf(answer, "cause"))).toEqual(
    new Set(found.suspects.map(({ overrides }) => overrides)),
  );
});

test("If autoscaling stopped servers, a run is repeated without this, and lists when it happened.", async () => {
  const own = await run(read([]));
  expect(own.timeline).toContainEqual(expect.objectContaining({ part: "web", servers: -8 }));
  expect(momentsOf(own).map(({ event }) => event)).toContain("scaling");
  const { reruns } = await causesOfRun(own, { read, window: {}, executor: inProcess() });
  expect(reruns.map(({ what, missed }) => [what, missed])).toEqual([
    [undefined, ["answered"]],
    [undefined, []],
    ["without the autoscaler’s scale-down of web", []],
  ]);
});
