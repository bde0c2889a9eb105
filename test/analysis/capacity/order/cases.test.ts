import { expect, test } from "vitest";
import { partsBehind } from "../../../../src/analysis/capacity/order/behind-miss.ts";
import { CaseSimulator, PLANNED } from "../../../../src/analysis/capacity/order/cases.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

/** One server can serve 100 of its 150 requests a second. */
const SHOP = `
version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{rate: 150/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, cores: 1, threads: 10, queue: 10, does: [logic: 10ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: buy, quantile: 50%, max: 2s}
`;

function simulatorOf(text: string): CaseSimulator {
  const read = (set: readonly string[]) => scenarioOf(text, set);
  const setup = { overrides: [], read, window: windowOf(read([])), seeds: ["1"] };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  return new CaseSimulator(trials, "hongbao capacity shop.yaml");
}

test("A trial ends once it has missed a budget for certain, and names only that budget.", async () => {
  const simulator = simulatorOf(SHOP);
  const trial = { ...PLANNED, until: [{ goal: "up", steps: ["buy"], unanswered: 900 }] };

  const ended = await simulator.outcome([], trial, "run");
  const whole = await simulator.outcome([], PLANNED, "run");
  expect(ended).toMatchObject({ isEnough: false, caseResult: { verdict: "missed", goals: ["up"] } });
  expect(partsBehind(ended).map(({ load }) => load.name)).toContain("shop");
  expect(ended.result.events).toBeLessThan(whole.result.events / 2);
  expect((await simulator.outcome(["services.shop.servers=2"], trial, "run")).isEnough).toBe(true);
});

test("No larger purchase is tried for a budget that is undecided only because the file omits a key.", async () => {
  const text = `
version: 1
name: orders
defaults: neutral
run: {from: 2026-01-01 12:00, to: 30s, scale: 1/1}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {buy: {background: [{rate: 2/s}, {from: 10s, to: 20s, rate: 50/s}]}}
requests: {buy: {does: [call: orders/insert]}}
databases:
  orders: {primary: a, replicas: [{in: b, lag: 1s}], cores: 8, writes: {insert: [logic: 50ms]}}
budgets: [{id: fresh, figure: lag, of: orders, max: 2s}]
`;
  expect(await simulatorOf(text).outcome([], PLANNED, "check")).toMatchObject({
    isEnough: true,
    caseResult: { verdict: "undecided", goals: ["fresh"] },
  });
});

test("A large system with long runs is tested only with the failures that its file requires.", () => {
  const failuresOf = (rate: string, more = "") => {
    const regions = "regions: [{id: eu, users: 100%, campuses: [a, b]}]\n";
    const text = SHOP.replace("150/s", rate).replace("servers: 1,", "servers: 4000,").replace("60s", "5min");
    return simulatorOf(`${text}${regions}${more}`).failuresWith([]).length;
  };
  expect(failuresOf("150/s")).toBe(2);
  expect(failuresOf("20k/s")).toBe(0);
  expect(failuresOf("20k/s", "failures: {survive: [campus]}")).toBeGreaterThan(0);
});
