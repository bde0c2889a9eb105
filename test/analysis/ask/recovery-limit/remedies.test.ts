import { expect, test } from "vitest";
import { DisturbanceRuns } from "../../../../src/analysis/ask/recovery-limit/disturbance-runs.ts";
import { remediesFor } from "../../../../src/analysis/ask/recovery-limit/remedies.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../../src/analysis/search/base-run.ts";
import { type Disturbance, disturbancesOf } from "../../../../src/analysis/search/disturbance.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

const STORE = `version: 1
name: T
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
traffic:
  page: {background: [{rate: 3/s}]}
requests:
  page: {timeout: 3s, retries: 2, does: [call: web]}
services:
  web: {threads: 1, queue: 200, does: [logic: 40ms, {part: suggestions, optional: true, does: [logic: 140ms]}]}
faults:
  - {kind: grayService, service: web, slower: 4, at: 30s, for: 20s}
budgets:
  - {id: pages, figure: availability, min: 95%}
`;

test("A feature that a remedy turns off stays off for as long as the fault lasts.", async () => {
  const read = (overrides: readonly string[]) => scenarioOf(STORE, overrides);
  const scenario = read([]);
  const trials = new Trials(
    { overrides: [], read, seeds: ["1"], window: windowOf(scenario) },
    { version: "", store: memoryStore(), executor: inProcess() },
  );
  const [fault] = disturbancesOf(scenario, 0, scenario.run.to) as [Disturbance];
  const runs = new DisturbanceRuns(trials, fault, [], { left: 3 });
  const remedies = remediesFor(scenario, await runs.resultAfter(60_000), await trials.result());
  const action = remedies.find(({ overrides }) => overrides[0]?.startsWith("actions="));
  expect(await runs.recovers(1, 60_000)).toBe(false);
  expect(await runs.recovers(1, 60_000, action?.overrides)).toBe(true);
});
