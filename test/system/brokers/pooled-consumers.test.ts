/** Queues at scales coarser than 1/1, where their consumers are a pool. */
import { expect, test } from "vitest";
import { coarsestScale } from "../../../src/scenario/scale/scale-notes.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";
import { broker, CALLS, consumers, jobs, jobsScenario } from "./jobs.ts";

const traffic = (rate: number, to = "60s") => `traffic.order.background=[{to: ${to}, rate: ${rate}/s}]`;
const partner = (keys: string) => `kind: grayPartner, partner: api, at: 20s, ${keys}`;
const scaleOf = (...keys: Parameters<typeof jobsScenario>) => coarsestScale(jobsScenario(...keys));

function expectNear(value: number, expected: number, share = 0.2): void {
  expect(value).toBeGreaterThan((1 - share) * expected);
  expect(value).toBeLessThan((1 + share) * expected);
}

const FESTIVAL = `
version: 1
extends: spring-festival-2015.yaml
replace: [traffic, budgets]
run: {to: "20:01:30", drain: 1min, scale: 1/50}
traffic: {send: {background: [{rate: 150/s}]}}
sets: {count: 4}
queues: {wallet: {consumers: 8}}
budgets: []
`;
const festival = (fault: string, ...set: string[]) =>
  scenarioOf(FESTIVAL, [`faults=[{${fault}, at: 30s, for: 30s}]`, ...set]);
const slowWallet = (slower: number) => `kind: stopConsumers, queue: wallet, slower: ${slower}`;

function walletAgeS(...keys: Parameters<typeof festival>): number {
  const { queues } = runWorld(festival(...keys)).result.series.parts;
  return Math.max(...(queues?.wallet?.peakAgeMs ?? []).map(Number)) / 1000;
}

test.each([10, 40, 1000])(
  "A pool that is %d times slower falls behind by the capacity that it lacks.",
  (slower) => {
    const queue = ["consumers=10", "serviceTime={constant: 10ms}"];
    const { ageS, lagS } = jobs(
      queue,
      [consumers(`for: 30s, slower: ${slower}`)],
      traffic(250),
      "run.scale=1/25",
    );
    const behindS = 30 * (1 - 1000 / slower / 250);
    expectNear(ageS, behindS, 0.1);
    expectNear(lagS, behindS, 0.1);
  },
);

test("A slow wallet is not later than a stopped one.", () => {
  const ageS = walletAgeS(slowWallet(20));
  expect(ageS).toBeGreaterThan(20);
  expect(ageS).toBeLessThan(30);
});

test.each([
  ["slower: 2", 15],
  ["frozen: true", 20],
])("Work that a pool has begun follows the speed of the moment (%s).", (fault, lagS) => {
  const queue = ["consumers=1000", "serviceTime={constant: 10s}"];
  expectNear(jobs(queue, [consumers(`for: 10s, ${fault}`)], "run.scale=1/2").lagS, lagS, 0.05);
});

test.each([1, 2])("Calls of a batch that begin after an outage are quick again, at scale 1/%d.", (k) => {
  const api = "partners={api: {serviceTime: 20ms, timeout: 10s}}";
  const queue = ["consumers=1", "batch={size: 50}", "calls=api"];
  const { ageS } = jobs(queue, [partner("for: 30s, silent: 100%")], api, `run.scale=1/${k}`);
  expectNear(ageS, 31);
});

test.each([
  [1, 5],
  [50, 150],
])("The wallet catches up when a silent bank responds again, at scale 1/%d.", (k, sends) => {
  const set = [
    `run.scale=1/${k}`,
    `traffic.send.background=[{rate: ${sends}/s}]`,
    "queues.wallet.consumers=4",
  ];
  // The outage, and at most one timeout and one pause before a retry.
  expectNear(walletAgeS("kind: grayPartner, partner: bank, silent: 100%", ...set), 33, 0.15);
});

test("A delayed call keeps its delay, and its message ages meanwhile.", () => {
  const set = [...CALLS.partner, traffic(10, "2min"), "run={to: 2min, scale: 1/4}"];
  const { series } = jobs(["consumers=200"], [partner("for: 9s, delay: 60s")], ...set);
  // The windows that end at 30 s, 70 s and 110 s.
  expectNear(Number(series.peakAgeMs?.[2]), 10_000);
  expectNear(Number(series.peakAgeMs?.[6]), 50_000);
  expect(series.peakAgeMs?.[10]).toBeLessThan(1000);
});

test.each(["5s", "40s"])(
  "A broker that crashes for %s delivers a pool's unfinished batches again.",
  (duration) => {
    const queue = ["consumers=500", "serviceTime={constant: 30s}", "brokers={count: 1}", "batch={size: 2}"];
    const during = (keys: string) =>
      jobs(
        queue,
        [broker(0, `at: 15s, for: ${duration}${keys}`)],
        traffic(10, "10s"),
        "run={to: 3min, scale: 1/2}",
      );
    const { redelivered, offered } = during("");
    expect(offered).toBeGreaterThan(50);
    expect(redelivered).toBe(offered);
    expect(during(", hangs: true").redelivered).toBe(0);
  },
);

test("New consumers of a pool do not wait for the job of an old consumer.", () => {
  const set = [
    traffic(10, "5s"),
    "actions=[{set: queues.jobs.consumers, to: 1000, at: 10s}]",
    "run.scale=1/2",
  ];
  expect(jobs(["consumers=1", "serviceTime={constant: 60s}"], [], ...set).ageS).toBeLessThan(12);
});

test("A pool takes a full ordered batch without waiting for more messages.", () => {
  const queue = [
    "partitions=1",
    "consumers=1",
    "serviceTime={constant: 20ms}",
    "order=user",
    "allowedLag=15s",
  ];
  const { late, offered } = jobs(
    [...queue, "batch={size: 10, wait: 30s}"],
    [],
    traffic(200, "2s"),
    "run.scale=1/2",
  );
  expect(offered).toBeGreaterThan(300);
  expect(late).toBeLessThanOrEqual(10);
});

test("A scale must leave a queue 50 messages during a slowdown, and 10 during a stop.", () => {
  const during = (keys: string) => scaleOf(["consumers=100"], [consumers(keys)], traffic(100));
  expect([during("for: 20s, slower: 50"), during("for: 20s")]).toEqual([40, 200]);
  expect(coarsestScale(festival(slowWallet(20)))).toBeGreaterThanOrEqual(50);
  expect(coarsestScale(festival(slowWallet(20)))).toBeLessThan(200);
  expect(coarsestScale(festival(slowWallet(20), "queues.wallet.prefetch=100"))).toBe(1);
});

test("Calls that time out need a whole simulated consumer, and scale 1/1 if some calls never end.", () => {
  const during = (keys: string, timeout = "2s") =>
    scaleOf(
      ["consumers=40", "allowedLag=1min"],
      [partner(`for: 30s, ${keys}`)],
      ...CALLS.partner,
      `partners.api.timeout=${timeout}`,
      traffic(100),
    );
  expect([
    during("delay: 1s"),
    during("delay: 3s"),
    during("silent: 50%"),
    during("silent: 50%", "none"),
  ]).toEqual([60, 40, 2, 1]);
});

test("An action that removes consumers needs the same scale as a file with fewer consumers.", () => {
  const shrunk = "actions=[{set: queues.jobs.consumers, to: 8, at: 20s}]";
  const needed = scaleOf(["consumers=8"], [], traffic(100));
  expect(scaleOf(["consumers=100"], [], traffic(100), shrunk)).toBe(needed);
  expect(scaleOf(["consumers=100"], [], traffic(100))).toBeGreaterThan(needed);
});

test.each([
  ["for: 20s", 4],
  ["for: 40s", 8],
  ["for: 20s, slower: 100", 4],
])("A fault that begins at a quiet time needs a scale for the traffic of that time (%s).", (keys, k) => {
  const rushLater = "traffic.order.background=[{to: 50s, rate: 2/s}, {from: 50s, rate: 200/s}]";
  expect(scaleOf(["consumers=100"], [consumers(keys)], rushLater)).toBe(k);
  expect(scaleOf(["consumers=100"], [consumers(keys)], traffic(200))).toBeGreaterThanOrEqual(80);
});

test("The coarsest scale shows the dead letters of a queue with many partitions.", () => {
  const queue = ["partitions=40", "consumers=40", "allowedLag=1min"];
  const faults = [partner("for: 60s, silent: 100%")];
  const set = [...CALLS.partner, "partners.api.timeout=2s", traffic(100, "90s"), "run.to=90s"];
  const k = scaleOf(queue, faults, ...set);
  expect(k).toBeGreaterThan(1);
  // 40 consumers make 1,200 calls, and a dead letter takes six.
  expectNear(jobs(queue, faults, ...set, `run.scale=1/${k}`).dead, 200, 0.25);
});

test("The wallet's dead letters limit the scale only if nothing repairs them.", () => {
  const scaleWith = (...set: string[]) =>
    coarsestScale(festival("kind: grayPartner, partner: bank, silent: 100%", "bank.timeout=2s", ...set));
  expect(scaleWith()).toBeGreaterThanOrEqual(50);
  expect(scaleWith("queues.reconciliation.enabled=false")).toBe(1);
});

test("Chance does not fill a short queue at its coarsest scale.", () => {
  const queue = ["consumers=100", "depthMax=60", "whenFull=stop"];
  const k = scaleOf(queue, [], traffic(100));
  expect(k).toBe(5);
  expect(jobs(queue, [], traffic(100), `run.scale=1/${k}`).ageS).toBeLessThan(1);
});
