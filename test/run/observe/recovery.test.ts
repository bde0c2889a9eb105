import { expect, test } from "vitest";
import type { Figure } from "../../../src/result/figures/figure.ts";
import { runObserved } from "../../../src/run/run.ts";
import { resultOf } from "../../system/cases/small-result.ts";
import { smallNight } from "../../system/laws/small-night.ts";

/** The value of a figure that is a single number. */
function levelOf({ parts }: Figure): number | null {
  const slice = parts[0]?.slices[0];
  if (slice?.kind !== "level") throw new Error("no level");
  return slice.value;
}

test("times since a fault are unknown if the run begins after the fault or ends before it", async () => {
  const night = smallNight(
    "run.to=20:01",
    "run.drain=10s",
    "run.scale=1/200",
    "faults=[{kind: setDatabaseDown, set: set-03, at: '20:00:20', for: 5s, name: down}]",
    "budgets=[{id: back, figure: recovery, fault: down, max: 30s}, {id: right, figure: moneyRight, fault: down, max: 30s}]",
  );
  const valuesOf = async (fromMs: number, toMs: number) =>
    (await runObserved(night, { fromMs, toMs })).budgets.map(levelOf);
  expect(await valuesOf(20_000, 45_000)).toEqual([expect.any(Number), expect.any(Number)]);
  expect(await valuesOf(30_000, 45_000)).toEqual([null, null]);
  expect(await valuesOf(0, 10_000)).toEqual([null, null]);
});

test("a recovery lasts from the fault's start, or from the round's end, until the last bad second", async () => {
  const { budgets } = await runObserved(
    smallNight(
      "run.to=20:01",
      "run.drain=30s",
      "run.scale=1/100",
      "sets.createTries=1",
      "sets.health.maskedMax=0%",
      "traffic.shake.rounds=[{name: short, at: '20:00:05', frames: [{after: 0s, rate: 9k/s}, {after: 10s, rate: 9k/s}]}]",
      "faults=[{kind: setDatabaseDown, set: set-03, at: '20:00:20', for: 20s, name: down}]",
      "budgets=[{id: a, figure: recovery, steps: [send], fault: down, max: 30s}, {id: b, figure: recovery, steps: [send], phase: short, max: 30s}]",
    ),
  );
  const [fault, round] = budgets.map(levelOf);
  expect(fault).toBeGreaterThan(0);
  expect(round).toBe((fault ?? 0) + 5000);
});

/** The recovery from an outage of a bank from 10 s to 15 s. */
async function recoveryBefore(fault: string, more = "") {
  const result = await resultOf(
    `
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 120s, rate: 50/s}]}}
requests: {pay: {does: [call: bank, call: card]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}}
faults: [{kind: grayPartner, name: first, partner: bank, failures: 100%, at: 10s, for: 5s}, ${fault}]
budgets: [{id: back, figure: recovery, fault: first, max: 10s}]
${more}`,
    "to: 120s, drain: 10s",
  );
  return { ...result.goals?.[0] };
}
/** An outage without a fault. */
const RELAPSE = "actions: [{set: requests.pay.admit, to: 0%, at: 80s, for: 5s}]";
const cardFails = (at: string) => `{kind: grayPartner, partner: card, failures: 100%, at: ${at}, for: 5s}`;

test("a recovery leaves out the outage of a fault that begins after the system has recovered", async () => {
  const { value, isKept, ignoresLaterFault } = await recoveryBefore(cardFails("60s"));
  expect(value).toBeLessThan(7000);
  expect(isKept).toBe(true);
  expect(ignoresLaterFault).toBe(true);
});

test("a recovery includes the outage of a fault that begins before the system has recovered", async () => {
  expect((await recoveryBefore(cardFails("18s"))).value).toBeGreaterThan(12_000);
});

test("a harmless later fault does not excuse a relapse", async () => {
  const { value } = await recoveryBefore("{kind: grayPartner, partner: card, delay: 1ms, at: 50s}", RELAPSE);
  expect(value).toBeGreaterThan(70_000);
});

/** The recovery from 5 s in which a bank never answers, for users who wait for this long. */
async function recoveryWithTimeout(timeout: string, laterFault = "") {
  const { goals } = await resultOf(
    `client: {retries: 0, timeout: {wifi: ${timeout}, cellular: ${timeout}}}
traffic: {pay: {background: [{from: 0s, to: 120s, rate: 20/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 10ms}}
faults: [{name: down, kind: grayPartner, partner: bank, silent: 100%, at: 10s, for: 5s}, ${laterFault}]
budgets: [{id: back, figure: recovery, fault: down, max: 15s}]`,
    "to: 120s, drain: 20s",
  );
  return goals?.[0];
}

test("a recovery lasts until the last users of the outage have given up", async () => {
  expect(await recoveryWithTimeout("15s")).toMatchObject({ value: 20_000, isKept: false });
  expect(await recoveryWithTimeout("2s")).toMatchObject({ value: 7000, isKept: true });
});

test("users who give up long after a later fault do not prolong the recovery from an earlier one", async () => {
  const later = "{kind: grayPartner, partner: bank, silent: 100%, at: 60s, for: 2s}";
  expect(await recoveryWithTimeout("15s", later)).toMatchObject({ value: 20_000 });
});

/** The recovery from an outage from 5 s to 10 s. From 50 s on, an event overloads the shop, whose requests begin to fail much later. */
async function recoveryBeforeOverload(fault: string, more = "") {
  const { goals } = await resultOf(
    `client: {retries: 0}
traffic: {pay: {background: [{rate: 40/s}]}, ask: {background: [{rate: 1/s}]}}
requests: {pay: {does: [call: shop]}, ask: {does: [call: help]}}
services: {shop: {servers: 2, cores: 1, threads: 20, does: [logic: 30ms, call: psp]}}
partners: {psp: {serviceTime: 10ms}, help: {serviceTime: 10ms}}
faults: [{kind: grayPartner, name: first, partner: psp, failures: 100%, at: 5s, for: 5s}, ${fault}]
budgets: [{id: back, figure: recovery, steps: [pay], fault: first, good: 95%, max: 15s}]
${more}`,
    "to: 160s, drain: 20s",
  );
  return goals?.[0];
}

test("a recovery leaves out an outage that a later fault causes slowly", async () => {
  const goal = await recoveryBeforeOverload(
    "{kind: grayService, service: shop, slower: 2, at: 50s, for: 70s}",
  );
  expect(goal).toMatchObject({ isKept: true, ignoresLaterFault: true });
});

test("a later fault that cannot affect the requests excuses no outage", async () => {
  const goal = await recoveryBeforeOverload(
    "{kind: grayPartner, partner: help, failures: 100%, at: 50s, for: 70s}",
    "actions: [{set: requests.pay.admit, to: 0%, at: 52s, for: 5s}]",
  );
  expect(goal?.isKept).toBe(false);
});

/** The time until a queue has caught up with a stop from 5 s to 20 s, if it stops again. */
async function caughtUp(second: string, keys = "", since = "fault: first,") {
  const { goals } = await resultOf(
    `client: {retries: 0}
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 50ms, failure: 0%, allowedLag: 10s, ${keys}}}
faults: [{kind: stopConsumers, name: first, queue: mails, at: 5s, for: 15s}, {kind: stopConsumers, queue: mails, ${second}}]
budgets: [{id: right, figure: allRight, of: mails, ${since} max: 25s}]`,
    "to: 100s, drain: 20s",
  );
  return goals?.[0];
}

test.each([
  ["delays", ""],
  ["loses", "ttl: 18s"],
])("a queue has caught up although a later fault %s messages", async (_, keys) => {
  const goal = await caughtUp("at: 50s, for: 25s", keys);
  expect(goal).toMatchObject({ isKept: true, ignoresLaterFault: true });
  expect(goal?.value).toBeCloseTo(15_000, -3);
});

test("a second stop counts if it follows closely, if the first has lost messages, or if the budget names no fault", async () => {
  expect((await caughtUp("at: 24s, for: 20s"))?.isKept).toBe(false);
  expect((await caughtUp("at: 50s, for: 20s", "ttl: 12s"))?.isKept).toBe(false);
  expect((await caughtUp("at: 50s, for: 20s", "", ""))?.isKept).toBe(false);
});

test.each(["16s", "30s"])(
  "a later fault at %s does not excuse messages that were lost before it",
  async (at) => {
    const { goals } = await resultOf(`client: {retries: 0}
traffic: {buy: {background: [{rate: 5/s}]}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 50ms, failure: 0%, allowedLag: 30s}}
faults: [{kind: loseMessages, name: first, queue: mails, share: 20%, at: 5s}, {kind: stopConsumers, queue: mails, at: ${at}, for: 1s}]
budgets: [{id: right, figure: allRight, of: mails, fault: first, max: 25s}]`);
    expect(goals?.[0]?.isKept).toBe(false);
  },
);
