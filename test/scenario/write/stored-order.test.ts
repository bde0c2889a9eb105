import { shuffler } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { scenarioChanges } from "../../../src/result/compare/scenario-changes.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { withStoredOrder } from "../../../src/result/key-order.ts";
import { isJsonRecord } from "../../../src/result/resolved.ts";
import { simulationHash } from "../../../src/result/simulation-hash.ts";
import { simulate } from "../../../src/run/simulate.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { withOrigins } from "../../../src/scenario/reasoning/parameters/assumptions.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { shortestFile } from "../../../src/scenario/write/shortest.ts";
import { changedScenario } from "../../../src/web/what-if/question.ts";
import { load, SMALL } from "../small.ts";

const WEB = `  web:
    servers: {main-3: 1, main-2: 2}
    threads: 50
    queue: 100
    health: {every: 1s}
    scaling: {min: {main-3: 1, main-2: 1}, max: {main-3: 3, main-2: 3}}
    does: {put: [call: sql/w2, call: tax, publish: sms], get: [call: auth, call: sql/r2, call: bank, call: kv/r, publish: mail]}
`;
const AUTH = "  auth: {servers: 1, threads: 50, does: [wait: 5ms]}\n";
const textWith = (services: string) => `version: 1
name: order
defaults: neutral
run: {to: 10s}
traffic: {put: {background: [{rate: 5/s}]}, get: {background: [{rate: 5/s}]}}
requests: {put: {does: [call: web/put]}, get: {does: [call: web/get]}}
databases:
  sql: {reads: {r2: [wait: 1ms], r1: [wait: 2ms]}, writes: {w2: [wait: 1ms], w1: [wait: 2ms]}}
  kv: {reads: {r: [wait: 1ms]}}
partners: {tax: {serviceTime: 5ms}, bank: {serviceTime: 9ms}}
queues: {sms: {}, mail: {}}
faults: [{kind: loseIdc, idc: main-2, at: 5s}]
services:
${services}`;

async function resultText(scenario: Scenario): Promise<string> {
  const { result } = await simulate(scenario, { seed: "1", k: 1, fromMs: 0, toMs: 10_000 }, { version: "0" });
  return encodeResult(result);
}

test("the scenario in the text of a result gives that result again, in any order of its keys", async () => {
  const scenario = load(textWith(WEB + AUTH));
  const text = await resultText(scenario);
  const stream = openStream("1", "keys");
  const shuffle = shuffler(() => stream.uniform());
  const shuffled = (_: string, value: unknown) =>
    isJsonRecord(value) ? Object.fromEntries(shuffle(Object.entries(value))) : value;
  for (const reviver of [undefined, shuffled, shuffled]) {
    const { resolved } = JSON.parse(text, reviver).scenario;
    expect(changedScenario(resolved, [])).toEqual({ scenario });
  }
  expect(await resultText(load(shortestFile(JSON.parse(text, shuffled).scenario.resolved)))).toBe(text);
});

test("a result that stores no order gets it from its assumptions", async () => {
  const loaded = loadScenario({ text: textWith(WEB + AUTH), name: "f.yaml" });
  const { scenario, source } = loaded.ok ? loaded : expect.fail();
  const result = withOrigins(JSON.parse(await resultText(scenario)), scenario, source.tree);
  const older = JSON.parse(encodeResult(result), (key, value) => (key === "keyOrder" ? undefined : value));
  const totalsOf = async (resolved: Record<string, unknown>) => {
    const changed = changedScenario(resolved, []);
    return JSON.parse(await resultText("scenario" in changed ? changed.scenario : expect.fail())).totals;
  };
  expect(await totalsOf(older.scenario.resolved)).not.toEqual(older.totals);
  expect(await totalsOf(withStoredOrder(older.scenario))).toEqual(older.totals);
  // Kinds of work that only make calls have no assumptions.
  const { "services.web.does": _, ...listed } = scenario.keyOrder ?? {};
  expect(changedScenario(withStoredOrder(older.scenario), [])).toMatchObject({
    scenario: { keyOrder: listed },
  });
});

test("a stored order does not override a later change", () => {
  const set = ["services.web.servers={main-2: 2, main-3: 1}"];
  const text = textWith(WEB + AUTH);
  expect(changedScenario(load(text), set)).toEqual({ scenario: load(text, set) });
});

const changesOf = (before: unknown, after: unknown) =>
  scenarioChanges({ resolved: before, assumptions: [] }, { resolved: after, assumptions: [] });

test("another order of services is another simulation, and a comparison names it", () => {
  const [a, b] = [WEB + AUTH, AUTH + WEB].map((services) => load(textWith(services)));
  expect(simulationHash(a)).not.toBe(simulationHash(b));
  expect(changesOf(a, b)).toMatchObject([{ before: "web, auth", after: "auth, web" }]);
});

test("a result that stores no order has no change of order", () => {
  const scenario = load(textWith(WEB + AUTH));
  const { keyOrder: _, ...older } = scenario;
  expect(changesOf(older, scenario)).toEqual([]);
});

test("a stored scenario keeps a written default on which a verdict depends", () => {
  const { decidedBy } = load(SMALL).sets.storage.failover;
  const scenario = load(SMALL, [
    `sets.storage.failover.decidedBy=${decidedBy}`,
    "faults=[{kind: partitionReplicas, sets: all, replicas: [0], at: 1min}]",
  ]);
  expect(changedScenario(scenario, [])).toEqual({ scenario });
});
