// Two laws of survival, on small systems with a queue and a replica whose sizes lie around what a failure needs.
import { range } from "d3-array";
import { expect, test } from "vitest";
import { failureLimits } from "../../../src/analysis/capacity/failure-limits.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { faultsAt } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { flowText } from "../../../src/scenario/text/flow-text.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SYSTEMS = 20;
const FAILURES = ["campus/a/down", "campus/b/down", "database/db/down", "replica/*/down", "server/api/down"];

function systemOf(number: number): string {
  const stream = openStream(String(number), "system");
  const oneOf = <Of>(...all: Of[]) => all[Math.floor(stream.uniform() * all.length)];
  return `version: 1
name: system ${number}
defaults: neutral
run: {to: 1h, seed: "${number}"}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {save: {background: [{from: 0s, to: 1h, rate: 4/s}]}}
requests: {save: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, cores: 1, health: {every: 2s}, does: [logic: ${oneOf(5, 100, 280)}ms, publish: jobs]}
queues:
  jobs: {in: ${oneOf("[a, b]", "[a, b]", "[a]")}, consumers: 4, calls: db/put, retries: 20, retryPause: 5s, visibilityTimeout: 10s}
databases:
  db:
    primary: a
    replicas: [{in: b, sync: ${oneOf(true, false)}}]
    ${oneOf("failover: 10s", "failover: 10s", "# no failover")}
    writes: {put: [wait: ${oneOf(20, 300, 750)}ms]}
budgets:
  - {id: up, figure: availability, min: 95%}
  - {id: age, figure: queueAge, max: ${oneOf(45, 80)}s}
  - {id: lag, figure: lag, of: db, max: 5s}
failures: {survive: [${FAILURES[number % FAILURES.length]}], within: 40s}
`.replace(/sync: true\}\]/, "$&\n    ackTimeout: 3s");
}

function trialsOf(number: number) {
  const read = (overrides: readonly string[]) => scenarioOf(systemOf(number), overrides);
  return new Trials(
    { overrides: [], read, window: windowOf(read([])), seeds: seedsOf(String(number), 3) },
    { version: "test", store: memoryStore(), executor: inProcess() },
  );
}

/** The gate with its first seed. A row that passes with it cannot fail, and only such a row can pass. */
async function gateOf(trials: Trials, number: number) {
  const gate = new Gate(requiredFailures(scenarioOf(systemOf(number))), (flags) => flags.join(" "));
  await gate.addSeed(trials, String(number));
  return gate.rows.map((row) => ({ ...row, verdict: gate.verdictOf(row).verdict }));
}

test("No row passes if the same fault, written without a repair, misses a goal after `within`.", async () => {
  const seen = { passed: 0, onlyUnrepaired: 0 };
  for (const number of range(SYSTEMS)) {
    const trials = trialsOf(number);
    for (const { entry, verdict, seen: rows } of await gateOf(trials, number)) {
      const { atMs = 0, withinMs = 0, lasting } = rows[0] ?? {};
      if (lasting?.state === "missed") seen.onlyUnrepaired++;
      if (verdict !== "pass") continue;
      seen.passed++;
      const toMs = atMs + Math.max(lasting?.forMs ?? 0, withinMs + 120_000);
      const scenario = scenarioOf(systemOf(number), [
        `faults=${flowText(faultsAt(entry.failure, `${atMs}ms`))}`,
        ...["up", "age", "lag"].map((id) => `budgets.${id}.when={from: ${atMs + withinMs}ms, to: ${toMs}ms}`),
      ]);
      const { goals = [] } = await trials.resultOf({ scenario, seed: String(number), toMs });
      expect(
        goals.filter(({ isKept }) => isKept === false),
        `system ${number}`,
      ).toEqual([]);
    }
  }
  expect(seen.passed).toBeGreaterThanOrEqual(5);
  expect(seen.onlyUnrepaired).toBeGreaterThanOrEqual(2);
});

test("Where capacity says that a failure is survived, its row of the gate does not fail.", async () => {
  const seen = { today: 0, lower: 0 };
  for (const number of range(SYSTEMS)) {
    const trials = trialsOf(number).in({ k: 1, fromMs: 0, toMs: 120_000 });
    const limits = limitsOf(trials.scenarioAt([]));
    const [after] = await failureLimits({ trials, limits, runsMax: 99, flags: [], command: "" }, 1, 99);
    if (!after?.met) continue;
    seen[after.met.load === 1 ? "today" : "lower"]++;
    for (const { verdict } of await gateOf(trials.on([`traffic.load=${after.met.load}`]), number))
      expect(verdict, `system ${number}`).not.toBe("fail");
  }
  expect(seen.today).toBeGreaterThanOrEqual(5);
  expect(seen.lower).toBeGreaterThanOrEqual(1);
});
