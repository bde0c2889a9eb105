import { expect, test } from "vitest";
import { simulate } from "../../../src/run/simulate.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { shortestFile } from "../../../src/scenario/write/shortest.ts";

const TEXT = `version: 1
name: doubts
defaults: neutral
run: {from: 2026-09-12 10:00, to: 20s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 20, does: [wait: 100ms]}}
budgets: [{id: up, figure: availability, min: 80%}, {id: fast, figure: meanLatency, step: get, max: 1ms}]
`;

function scenarioOf(text: string) {
  const loaded = loadScenario({ text, name: "s.yaml" });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.scenario;
}

test.each([
  ["", true],
  ["doubts: [unclear]", null],
])("a doubt warns and withholds a pass, but no miss, also in a stored scenario: %j", async (line, isKept) => {
  const scenario = scenarioOf(shortestFile(scenarioOf(TEXT + line)));
  const { result } = await simulate(scenario, { seed: "1", k: 1, fromMs: 0, toMs: 20_000 }, { version: "0" });
  expect(result.goals?.map((goal) => goal.isKept)).toEqual([isKept, false]);
  expect(notesOn(scenario, undefined, "check").includes("unclear")).toBe(isKept === null);
});
