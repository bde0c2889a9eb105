import { expect, test } from "vitest";
import { peakUtilisations } from "../../../src/analysis/capacity/order/utilisations.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

/** 20 requests a second, but 50 from 20 s and 70 from 40 s to 60 s. */
const SPIKE = `
version: 1
name: Spike
defaults: neutral
run: {to: 80s}
traffic:
  page: {background: [{to: 20s, rate: 20/s}, {from: 20s, to: 40s, rate: 50/s}, {from: 40s, to: 60s, rate: 70/s}, {from: 60s, rate: 20/s}]}
requests:
  page: {does: [call: web]}
`;

async function utilisationOf(family: string, keys: string) {
  const loaded = loadScenario({ text: SPIKE + keys, name: "spike.yaml" });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const all = peakUtilisations(loaded.scenario, await run(loaded.scenario));
  return all.find(({ load }) => load.kind.family === family)?.full.value;
}

test("A fault elsewhere does not hide the backlog of a queue.", async () => {
  const keys = `
services:
  web: {servers: 2, threads: 50, does: [logic: 1ms, publish: mail]}
queues:
  mail: {consumers: {all: 4}, serviceTime: {constant: 100ms}, allowedLag: 30s}
faults: [{kind: grayService, service: web, slower: 2, at: 35s, for: 10s}]`;
  expect(await utilisationOf("queues", keys)).toBeCloseTo((60 * 40) / (40 * (40 + 30)), 1);
});

test("A service that degrades at its peak has the utilisation of that peak.", async () => {
  const keys = `
services:
  web: {servers: 1, cores: 2, threads: 200, does: [logic: 10ms, {part: tips, does: [logic: 50ms]}]}
ladder: {window: 2s, rungs: [{name: tips, gives: web/tips, "on": 95%, "off": 15%}]}`;
  expect(await utilisationOf("services", keys)).toBeCloseTo((70 * 0.01) / 2, 1);
});
