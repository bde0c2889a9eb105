import { expect, test } from "vitest";
import { why } from "../../../src/analysis/causes/find-causes.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { asked, columnsOf } from "./asked.ts";
import { plantedNight, trialsOf } from "./planted.ts";
import { plantedGala } from "./planted-gala.ts";

/** What becomes of a short night whose faults cost so much each. `npm run study -- test/study/causes.study.ts` has many more. */
async function planted(...losses: number[]) {
  const read = plantedNight(losses, { seconds: 20 });
  const trials = trialsOf(read, "planted");
  const scenario = read([]);
  return { found: await why(trials, scenario), text: await asked("why", { trials, scenario }) };
}

test("A fault is the cause if the goal is met without it; the other faults are cleared.", async () => {
  const { found, text } = await planted(0.0005, 0.04, 0.0005, 0.0005);
  expect(found.causes).toEqual([{ goal: "answered", ways: [[1]] }]);
  expect(found.innocent?.outcome.stateOf("answered")).toBe("missed");
  expect(columnsOf(text, "cause")).toEqual([found.suspects[1]?.overrides]);
  expect(columnsOf(text, "harmless")).toEqual([found.innocent?.outcome.trial.overrides]);
});

test("If each of two faults suffices to miss a goal, both are the cause.", async () => {
  const { found } = await planted(0.04, 0.0005, 0.04, 0.0005);
  expect(found.causes).toEqual([{ goal: "answered", ways: [[0, 2]] }]);
});

test("Without a missed goal, there is no cause.", async () => {
  const { found, text } = await planted(0.0005, 0.0005, 0.0005);
  expect(found.causes).toEqual([]);
  expect(text).toMatchObject({ tone: "good", form: { verdict: "met" } });
});

test("If each of two gray sets suffices to miss a goal, both are found among five gray sets.", async () => {
  const read = plantedGala([0.001, 0.15, 0.001, 0.001, 0.12]);
  const { causes } = await why(trialsOf(read, "gala"), read([]));
  expect(causes).toEqual([{ goal: "granted", ways: [[1, 4]] }]);
});

const LATE_SERVERS = `
version: 1
name: a rush that is faster than new servers
defaults: neutral
run: {to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 30s, rate: 20/s}, {from: 30s, to: 3min, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: 10, queue: 20, does: [wait: {exponential: 200ms}], start: {takes: 90s}, scaling: {min: 1, max: 9, target: 60%, by: threads}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
`;

test("A rule that causes most losses is named, even if no goal depends on it.", async () => {
  const read = (overrides: readonly string[]) => scenarioOf(LATE_SERVERS, overrides);
  const answer = await asked("why", {
    trials: trialsOf(read, "late servers"),
    scenario: read([]),
  });
  expect(columnsOf(answer, "cause").flat()).toContainEqual(
    expect.stringMatching(/^services\.web\.start\.takes=/),
  );
});
