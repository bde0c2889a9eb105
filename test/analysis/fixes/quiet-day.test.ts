import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { worsensQuietDay } from "../../../src/analysis/fixes/quiet-day.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const ZONE = `version: 1
name: a lost zone
defaults: neutral
run: {to: 30s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 30s, rate: 200/s}]}}
requests: {get: {does: [call: edge]}}
services:
  edge: {threads: 200, does: [call: core]}
  core: {servers: 6, threads: 10, cores: 1, does: [logic: {exponential: 21ms}]}
faults: [{kind: loseServers, service: core, servers: 2, at: 5s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`;

test.each([
  ["a queue that is too short", ["services.core.threads=2", "services.core.queue=1"], true],
  [
    "a timeout that degrades most answers",
    ["services.edge.calls.core.timeout=5ms", "services.edge.calls.core.whenFailed=goOn"],
    true,
  ],
  ["a queue that is long enough", ["services.core.queue=60"], false],
])("Whether %s does harm on a day without the fault is found by a run.", async (_, change, isHarmful) => {
  const read = (overrides: readonly string[]) => scenarioOf(ZONE, overrides);
  const scenario = read([]);
  const trials = new Trials(
    { overrides: [], read, seeds: ["1"], window: windowOf(scenario, { k: 1 }) },
    { version: "", store: memoryStore(), executor: inProcess() },
  );
  expect(await worsensQuietDay({ trials, scenario }, change, 1)).toBe(isHarmful);
});
