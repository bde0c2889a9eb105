/** Budgets that limit the same thing get the same treatment, whichever metric spells it. */

import { expect, test } from "vitest";
import { pathOfGoal } from "../../../src/analysis/capacity/goal-path.ts";
import { allowedAgeMs } from "../../../src/analysis/capacity/order/estimate/backlog.ts";
import { goalsForQueues } from "../../../src/analysis/experiment/budgets.ts";
import { impactOf } from "../../../src/findings/impact.ts";
import { judgementOf } from "../../../src/findings/judgement.ts";
import { headroomByPart } from "../../../src/result/parts/headroom.ts";
import { run } from "../../../src/run/run.ts";
import { figureOfEveryRun } from "../../../src/scenario/budgets/limits-of.ts";
import { canReach } from "../../../src/scenario/reasoning/failures/fault-reach.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { Budget } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../laws/small-night.ts";

const OWNERS = `version: 1
name: Busy owners and a lost broker
defaults: neutral
run: {to: 50s}
traffic: {order: {background: [{rate: 2000/s}]}}
requests: {order: {does: [call: web, publish: jobs], timeout: 3s, retries: 0}}
services: {web: {servers: 4, threads: 50, cores: 4, does: [logic: 1ms]}}
queues:
  jobs: {partitions: 6, readBy: owner, consumers: 6, serviceTime: 2ms, allowedLag: 10s, failure: 0%, loss: 0%, brokers: {count: 1}}
faults: [{kind: loseBroker, queue: jobs, broker: 0, at: 10s, for: 15s}]
`;

const withBudget = (keys: string, ...set: string[]) =>
  scenarioOf(OWNERS, [`budgets=[{id: late, ${keys}}]`, ...set]);
const budgetOf = (keys: string) => withBudget(keys).budgets[0] as Budget;

const SHARES = [
  "figure: lateCredits, book: jobs, max: 12%",
  "figure: lateRecords, of: jobs, max: 12%",
] as const;
const TIMES = ["figure: moneyRight, book: jobs, max: 20s", "figure: allRight, of: jobs, max: 20s"] as const;
const AGES = ["figure: queueAge, queue: jobs, max: 30s", "figure: bookLag, book: jobs, max: 30s"] as const;

test.each([SHARES, TIMES])("%s gets the scale and the verdict of its other spelling.", async (one, other) => {
  const judged = async (keys: string) => {
    const scenario = withBudget(keys);
    const k = coarsestScale(scenario);
    const [goal] = (await run(scenario, { k })).goals ?? [];
    return { k, value: goal?.value, isKept: goal?.isKept };
  };
  const verdict = await judged(one);
  expect(verdict).toEqual(await judged(other));
  expect(verdict.isKept).toBe(false);
});

test.each([SHARES, TIMES])(
  "%s on the wallet is the same metric of every run as its other spelling.",
  (one, other) => {
    const idOf = (keys: string) => figureOfEveryRun(budgetOf(keys.replace("jobs", "wallet")));
    expect(idOf(one)).toBeDefined();
    expect(idOf(other)).toBe(idOf(one));
  },
);

test.each([...SHARES, ...TIMES, ...AGES])(
  "With %s, a search for consumers adds no budget of its own.",
  (keys) => {
    expect(goalsForQueues(withBudget(keys), ["queues.jobs.consumers"])).toEqual([]);
  },
);

test.each(AGES)("A plan sizes consumers for the limit of %s.", (keys) => {
  expect(allowedAgeMs(withBudget(keys), "jobs")).toBe(30_000);
});

test("A plan sizes consumers for the allowed lag if a budget limits the late share beside a longer age.", () => {
  const both = `budgets=[{id: a, ${AGES[0]}}, {id: b, ${SHARES[1]}}]`;
  expect(allowedAgeMs(scenarioOf(OWNERS, [both]), "jobs")).toBe(10_000);
});

test("A deadline for catching up does not lower the age for which a plan sizes consumers.", () => {
  const both = `budgets=[{id: a, ${AGES[0]}}, {id: b, ${TIMES[1]}}]`;
  expect(allowedAgeMs(scenarioOf(OWNERS, [both]), "jobs")).toBe(30_000);
});

test.each([SHARES[1], ...AGES])("Only the queue is a bottleneck for %s.", async (keys) => {
  const scenario = withBudget(keys, "run.to=20s", "traffic.order.background.0.rate=100/s");
  const result = await run(scenario);
  const onPath = headroomByPart(result)
    .map(({ load }) => load)
    .filter(pathOfGoal(scenario, result, "late"));
  expect(new Set(onPath.map(({ name }) => name))).toEqual(new Set(["jobs"]));
});

test("A budget on a queue concerns its broker, even if a database has the same name.", () => {
  const scenario = withBudget(SHARES[1], "databases.jobs={writes: {save: [wait: 1ms]}}");
  const [budget, [fault]] = [scenario.budgets[0] as Budget, scenario.faults];
  expect(fault && canReach(budget, scenario)(fault)).toBe(true);
});

const SHOP = `version: 1
name: A full service beside a slow one
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {page: {background: [{rate: 40/s}]}, buy: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web]}, buy: {core: false, does: [call: pay]}}
services:
  web: {threads: 100, does: [wait: 500ms]}
  pay: {threads: 1, queue: 1, does: [wait: 100ms]}
`;
const shopWith = (keys: string, ...set: string[]) =>
  run(scenarioOf(SHOP, [`budgets=[{id: b, ${keys}}]`, ...set]));

test.each(["figure: availability, min: 99%", "figure: refused, max: 1%"])(
  "With %s, the impact is that of the requests which miss it.",
  async (keys) => {
    expect(impactOf(await shopWith(`${keys}, steps: [buy]`)).step).toBe("buy");
  },
);

test.each(["latency", "meanLatency"])("A missed budget on %s is an impact.", async (figure) => {
  expect(
    judgementOf(await shopWith(`figure: ${figure}, step: page, max: 100ms`, "services.pay.threads=100"))
      .impactKind,
  ).toBe("other");
});
