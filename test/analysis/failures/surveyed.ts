import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import type { GateRow } from "../../../src/analysis/failures/gate-row.ts";
import { type SurveyOptions, surveyFailures } from "../../../src/analysis/failures/survey.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { hongbao } from "../../../src/result/text/command-text.ts";
import { InputError } from "../../../src/scenario/input-error.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { allFailures, failuresNamed } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { steady, system } from "../ask/small-system.ts";

/** Its run is shorter than an experiment, and one of its budgets names its fault. */
export const SHOP = system(`traffic: {browse: ${steady(10)}, buy: ${steady(5)}}
requests:
  browse: {does: [call: web/browse]}
  buy: {does: [call: web/buy]}
services:
  web:
    servers: 3
    threads: 10
    does:
      browse: [logic: 2ms, call: stock]
      buy: [logic: 2ms, call: pay, publish: mails]
  stock: {servers: 3, threads: 10, does: [logic: 2ms]}
  idle: {threads: 10, does: [logic: 2ms]}
partners:
  pay: {serviceTime: 100ms, timeout: 20s}
  mailer: {serviceTime: 100ms}
queues: {mails: {consumers: 4, calls: mailer}}
faults: [{kind: loseServers, service: web, at: 20s, for: 20s}]
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99%}
  - {id: back, figure: recovery, fault: loseServers, max: 30s}
`);

/** Overrides that give the shop two regions, and a database with a replica in each. */
export const TWO_REGIONS = [
  "regions=[{id: us, users: 100%, campuses: [us-a, us-b]}, {id: eu, users: 0%, campuses: [eu-a]}]",
  "lines=[{id: main, between: [us, eu], bandwidth: 1Gbps, delay: 1s}, {id: backup, between: [us, eu], bandwidth: 1Gbps, delay: 1s}]",
  "access.elsewhere=10s",
  "databases={db: {replicas: [{in: us-a}, {in: eu-a}], failover: 70s, writes: {order: [wait: 2ms]}}}",
  "services.web.does.buy=[call: db/order]",
  "services.web.calls={db: {timeout: 3s}}",
  "services.web.threads=50",
];

function read(text: string, set: readonly string[]): Scenario {
  const loaded = loadScenario({ text, name: "shop.yaml" }, { set });
  if (!loaded.ok) throw new InputError(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario;
}

export const shop = (set: readonly string[] = []): Scenario => read(SHOP, set);

export const trialsOf = (
  text: string,
  overrides: readonly string[] = [],
  options: Partial<Trials["options"]> = {},
) =>
  new Trials(
    { overrides, read: (set) => read(text, set), window: windowOf(read(text, overrides)), seeds: ["1"] },
    { version: "", store: memoryStore(), executor: inProcess(), ...options },
  );

export const shopTrials = (overrides?: readonly string[], options?: Partial<Trials["options"]>) =>
  trialsOf(SHOP, overrides, options);

/** A survey of the failures that these patterns name. */
export function surveyed(patterns: readonly string[], trials = shopTrials(), options: SurveyOptions = {}) {
  const all = allFailures(trials.scenarioAt([]) as Scenario);
  return surveyFailures(trials, {
    failures: patterns.flatMap((pattern) => failuresNamed(all, pattern)),
    ...options,
  });
}

/** The gate's verdict on its first failure, with its first seed, and the rows that it saw. Their commands are those of a survey. */
export async function gated(trials: Trials) {
  const required = requiredFailures(trials.scenarioAt([]) as Scenario);
  const gate = new Gate(required, (flags) => hongbao("run", "FILE", ...flags));
  await gate.addSeed(trials, "1");
  const row = gate.rows[0] as GateRow;
  return { ...gate.verdictOf(row), seen: row.seen };
}
