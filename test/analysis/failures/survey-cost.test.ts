import { sum } from "d3-array";
import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { surveyFailures } from "../../../src/analysis/failures/survey.ts";
import { runsOfFailures } from "../../../src/analysis/failures/survey-cost.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { allFailures, surveyedFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A system of unlike services, whose setup counts how often a failure is prepared. */
function systemOf(count: number, onPrepare = (_: number) => {}) {
  const names = Array.from({ length: count }, (_, i) => `s${i}`);
  const text = `version: 1
name: many
defaults: neutral
run: {to: 2min}
traffic: {get: {background: [{rate: 600/s}]}}
requests: {get: {does: [${names.map((name) => `call: ${name}`).join(", ")}]}}
services: {${names.map((name, i) => `${name}: {servers: ${3 + i}, threads: 10, does: [wait: 1ms]}`).join(", ")}}
budgets: [{id: up, figure: availability, min: 99%}]
failures: {survive: [server]}
`;
  const scenario = scenarioOf(text);
  const seen = { prepared: 0 };
  const read = (set: readonly string[]) => {
    if (set.some((override) => override.startsWith("faults="))) onPrepare(++seen.prepared);
    return scenarioOf(text, [...set]);
  };
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: ["1"] };
  return { scenario, setup, seen, failures: surveyedFailures(allFailures(scenario)) };
}

test.for([
  [5, 16],
  [100, 2],
] as const)(
  "The forecast for %i services prepares %i failures, which represent all.",
  ([services, prepared]) => {
    const { setup, failures, seen } = systemOf(services);
    const planned = runsOfFailures(setup, failures, 2);
    expect(seen.prepared).toBe(prepared);
    expect(sum(planned, ({ runs }) => runs)).toBeCloseTo(2 * failures.length);
  },
);

test("The forecast for a few failures prepares each of them.", () => {
  const { setup, failures } = systemOf(5);
  const few = failures.slice(0, 7);
  const planned = runsOfFailures(setup, few, 2).map(({ id, runs }) => [id, runs]);
  expect(Object.fromEntries(planned)).toEqual(Object.fromEntries(few.map(({ id }) => [id, 2])));
});

/** Trials that get a signal while their first failure is prepared. Like a real signal, it needs a turn of the event loop. */
function interruptedSystem() {
  const stop = new AbortController();
  const system = systemOf(5, () => setImmediate(() => stop.abort()));
  const options = { version: "", store: memoryStore(), executor: inProcess(), signal: stop.signal };
  return { ...system, trials: new Trials(system.setup, options) };
}

test("An interrupted survey prepares no further failure, and lists them all as not run.", async () => {
  const { trials, failures, seen } = interruptedSystem();
  const { notRun } = await surveyFailures(trials, { onProgress: () => {} });
  expect(seen.prepared).toBe(1);
  expect(notRun.map(({ id, why }) => [id, why])).toEqual(failures.map(({ id }) => [id, "interrupted"]));
});

test("An interrupted gate prepares no further failure, and passes none.", async () => {
  const { trials, scenario, seen } = interruptedSystem();
  const gate = new Gate(requiredFailures(scenario), () => "");
  await gate.addSeed(trials, "1");
  expect(seen.prepared).toBe(1);
  expect(new Set(gate.rows.map((row) => gate.verdictOf(row).verdict))).toEqual(new Set(["no data"]));
});
