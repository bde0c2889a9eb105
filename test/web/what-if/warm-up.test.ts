import { expect, test } from "vitest";
import { viewOf } from "../../../src/report/view.ts";
import { whatIf } from "../../../src/report/what-if/panel.ts";
import { run } from "../../../src/run/run.ts";
import { worldOptionsOf } from "../../../src/run/run-options.ts";
import { answer } from "../../../src/web/what-if/answer.ts";
import type { Window } from "../../../src/web/what-if/worker-request.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const MAILS = `version: 1
name: a late fault
defaults: neutral
run: {from: "2027-01-01 12:00", to: 10min}
traffic: {order: {background: [{rate: 1/s}]}}
requests: {order: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [logic: 2ms, publish: mails]}}
queues: {mails: {consumers: 4, serviceTime: 10ms}}
faults: [{kind: loseServers, service: web, servers: 1, at: 8min, for: 10s}]
budgets: [{id: mailed, figure: queueAge, queue: mails, max: 1min}]`;

const scenario = scenarioOf(MAILS);

async function copiedRun(window: Window) {
  const base = { resolved: JSON.parse(JSON.stringify(scenario)), version: "0.0.0" };
  const copied = await answer({ ask: "check", base, sets: [], window, seed: "1" }, () => {});
  return scenarioOf((copied as { yaml: string }).yaml).run;
}

test("The part of a long run that the page chooses has a short warm-up, also in its command and its file.", async () => {
  const view = viewOf({ ...(await run(scenario)), events: 31e6 }, {});
  const { end } = whatIf(view, { script: "", packed: "", version: "", hashes: { script: "", style: "" } });
  const { window, command } = JSON.parse(/id="what-if-data">(.*)<\/script>/.exec(end.text)?.[1] ?? "");
  expect(worldOptionsOf(scenario, window)).toMatchObject({ fromMs: 420_000, warmUpMs: 60_000 });
  expect(command).toContain("--set run.begin=420s");
  expect((await copiedRun(window)).begin).toBe(420_000);
});

test("The file of a run that warmed up from its start keeps that start.", async () => {
  expect((await copiedRun({ k: 1, fromMs: 420_000, toMs: 600_000 })).begin).toBe(0);
});

test.each([
  ["before", 540_000, 540_000],
  ["at", 480_000, 600_000],
  ["after", 300_000, 600_000],
])("The file is valid if a fault begins %s the end of the period.", async (_, toMs, to) => {
  expect((await copiedRun({ k: 1, fromMs: 0, toMs })).to).toBe(to);
});
