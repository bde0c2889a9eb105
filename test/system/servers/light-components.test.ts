import { describe, expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { RunLimitError, Trials } from "../../../src/analysis/search/trials.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import {
  affordsScale,
  coarsestScale,
  finestScaleOfSearch,
  lightComponents,
} from "../../../src/scenario/scale/scale-notes.ts";
import { surveyed } from "../../analysis/failures/surveyed.ts";
import { expectWithin } from "../cells/systems.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** The checkout has 30 % of its cores and 15 % of its threads in use. Its pool needs whole servers, so six of them would need 1/1. */
const SHOP = `version: 1
name: A small checkout
defaults: neutral
run: {to: 30s, scale: 1/20}
client: {retries: 0}
traffic: {buy: {background: [{rate: 600/s}]}}
requests: {buy: {does: [call: checkout]}}
services:
  checkout:
    servers: 6
    cores: 2
    threads: 40
    does: [logic: {exponential: 6ms}, call: provider]
    calls: {provider: {timeout: 2s, pool: 40, whenFull: wait}}
partners: {provider: {serviceTime: 54ms}}
budgets: [{id: up, figure: availability, min: 95%}]
`;

const shop = (...set: string[]) => scenarioOf(SHOP, set);
const lightIn = (...set: string[]) => lightComponents(shop(...set), 20).map(({ key }) => key);
const budgetOf = ({ goals }: Result) => goals?.[0];
const secondWindow = ({ series }: Result, metric: string) => series.parts.services?.checkout?.[metric]?.[1];

const slowProvider = (delay: string) =>
  `faults=[{kind: grayPartner, partner: provider, delay: ${delay}, at: 10s, for: 10s}]`;
const ONE_SERVER_DOWN = "faults=[{kind: loseServers, service: checkout, servers: 1, at: 10s, for: 10s}]";
const BRIEF_FAULT = "faults=[{kind: grayPartner, partner: provider, delay: 1s, at: 10s, for: 700ms}]";

describe("a light service", () => {
  test("sets no limit on the scale, but a busy one does", () => {
    expect(coarsestScale(shop())).toBeGreaterThanOrEqual(20);
    expect(lightIn()).toEqual(["services.checkout"]);
    expect(coarsestScale(shop("traffic.load=2.5"))).toBe(1);
  });

  test.each([
    ["its waits matter beside a budget", "budgets=[{id: fast, figure: latency, step: buy, max: 10ms}]"],
    [
      "one server is too slow for its share",
      "faults=[{kind: grayService, service: checkout, servers: 1, slower: 4, at: 10s}]",
    ],
    [
      "a frozen server collects a backlog",
      "faults=[{kind: grayService, service: checkout, servers: 1, frozen: true, at: 10s, for: 5s}]",
      "services.checkout.queue=1000",
    ],
    ["each server has a breaker", "services.checkout.calls.provider.breaker={location: server}"],
    ["a small pool refuses calls by chance", "services.checkout.calls.provider={pool: 12, whenFull: fail}"],
    ["requests arrive in batches", "traffic.buy.batch=150"],
    ["clients wait only briefly", "client.timeout={wifi: 10ms, cellular: 10ms}"],
    [
      "its queue overflows while it is frozen",
      "faults=[{kind: grayService, service: checkout, frozen: true, at: 10s, for: 5s}]",
      "services.checkout.queue=40",
    ],
    ["its queue overflows in a brief fault", BRIEF_FAULT, "services.checkout.queue=0"],
    ["its pool overflows in a brief fault", BRIEF_FAULT, "services.checkout.calls.provider.whenFull=fail"],
  ])("is not light if %s", (_, ...set) => {
    expect(lightIn(...set)).toEqual([]);
  });

  test("stays light in a brief fault if its queue has room", () => {
    expect(lightIn(BRIEF_FAULT)).toEqual(["services.checkout"]);
  });

  const FRONT = [
    "requests.buy={does: [call: front]}",
    "services.front={servers: 400, threads: none, does: [call: checkout], calls: {checkout: {timeout: 1s}}}",
  ];

  test("is not light if an action shortens its caller's timeout", () => {
    const action = "actions=[{set: services.front.calls.checkout.timeout, to: 10ms, at: 5s}]";
    expect(lightIn(...FRONT)).toEqual(["services.checkout"]);
    expect(lightIn(...FRONT, action)).toEqual([]);
  });

  test("is not light if the misses of a lost cache overload it", () => {
    const cached = [...FRONT, "services.front.calls.checkout.cache={hit: 90%, entries: 300}"];
    const loss = "faults=[{kind: loseCallCache, service: front, at: 5s, for: 5s}]";
    expect(lightIn(...cached, loss)).toEqual(["services.checkout"]);
    expect(lightIn(...cached, loss, "traffic.load=5")).toEqual([]);
  });

  test("does not keep a capacity search from the scale that it needs when it is busy", () => {
    const hours = shop("run={to: 10h, scale: 1/1}");
    expect(affordsScale(hours, 1, { k: 20 })).toBe(false);
    expect(finestScaleOfSearch(hours, { k: 20 })).toBe(1);
  });

  test("shows its real utilisation", async () => {
    const result = await run(shop());
    expectWithin(secondWindow(result, "coresUtilisation"), 0.25, 0.35);
    expectWithin(secondWindow(result, "threadsUtilisation"), 0.14, 0.16);
    expect(budgetOf(result)?.isKept).toBe(true);
  });

  test("loses the calls of one real server", async () => {
    const result = await run(shop(ONE_SERVER_DOWN));
    expect(result.scale.busy).toBeUndefined();
    expect(budgetOf(result)?.value).toBeCloseTo(1 - 1 / 6 / 3, 2);
  });

  test("refuses what its rate limit really refuses", async () => {
    const result = await run(shop("services.checkout.overload={kind: tokenBucket, rate: 50/s, burst: 80}"));
    expect(result.scale.busy).toBeUndefined();
    expect(budgetOf(result)?.value).toBeCloseTo((6 * 50 * 30 + 6 * 80) / (600 * 30), 1);
  });
});

describe("a run that finds a light component busy", () => {
  test("is repeated without that mechanism at a stated scale, and meets no budget", async () => {
    const result = await run(shop(slowProvider("1s")));
    expect(result.scale).toMatchObject({ k: 20, decisive: 1, busy: ["services.checkout"] });
    expect(budgetOf(result)?.isKept).not.toBe(true);
    // Real servers with a k-th of the calls would show no error.
    expect(budgetOf(result)?.value).toBeLessThan(0.95);
  });

  test("has a twin with a mild fault, which keeps its verdict", async () => {
    const result = await run(shop(slowProvider("100ms")));
    expect(result.scale.busy).toBeUndefined();
    expect(budgetOf(result)?.isKept).toBe(true);
  });

  test("notices a pool that fills before the threads do", async () => {
    const result = await run(shop("services.checkout.threads=1000", slowProvider("1s")));
    expect(result.scale.busy).toEqual(["services.checkout"]);
  });

  const trialsOf = (finestK: number | undefined, ...overrides: string[]) =>
    new Trials(
      { overrides, read: (set) => shop(...set), window: windowOf(shop(...overrides)), seeds: ["1"], finestK },
      { version: "", store: memoryStore(), executor: inProcess() },
    );

  test("is repeated at the scale that it needs by a search that can afford it", async () => {
    expect((await trialsOf(1).result([slowProvider("1s")])).scale.k).toBe(1);
    expect((await trialsOf(1).result([slowProvider("100ms")])).scale.k).toBe(20);
    expect((await trialsOf(5).result([slowProvider("1s")])).scale.busy).toEqual(["services.checkout"]);
  });

  test("leaves a search its limit on events, if one variant of several needs a finer scale", async () => {
    const { setup, options } = trialsOf(1);
    const own = await run(shop());
    const trials = new Trials(setup, { ...options, own: { ...own, events: 1e6 }, eventsMax: 5e6 });
    const variants = [
      [],
      ["faults=[{kind: grayService, service: checkout, servers: 1, slower: 4, at: 10s}]"],
    ];
    const search = trials.replications(variants.map((overrides) => ({ overrides, seeds: 1 })));
    await expect(search).rejects.toBeInstanceOf(RunLimitError);
  });

  test("gives a survey's row at the finer scale", async () => {
    const { rows } = await surveyed(
      ["partner/provider/slow"],
      trialsOf(undefined, "traffic.load=0.5", "run.scale=1/10", "partners.provider.serviceTime=150ms"),
    );
    expect(rows.map(({ k }) => k)).toEqual([1]);
  });

  test("leaves a survey's row out if that scale takes too long", async () => {
    const large = [
      "run.scale=1/200",
      "traffic.browse={background: [{rate: 30000/s}]}",
      "requests.browse={does: [logic: 0.1ms]}",
      "services.checkout.cores=8",
      "services.checkout.threads=100",
      "services.checkout.calls.provider.pool=100",
      "partners.provider.serviceTime=200ms",
    ];
    const { rows, notRun } = await surveyed(["partner/provider/slow"], trialsOf(undefined, ...large));
    expect(rows).toEqual([]);
    expect(notRun[0]?.why).toContain("services.checkout");
  });
});

describe("light partitions", () => {
  const KAFKA = [
    "requests.buy={does: [publish: events]}",
    "queues.events={partitions: 48, readBy: owner, consumers: 48, serviceTime: {exponential: 20ms}, brokers: {count: 3, failover: 5s}}",
    "budgets=[{id: lag, figure: queueAge, queue: events, max: 10s}]",
    "run.scale=1/4",
  ];
  const lightOf = (...set: string[]) => lightComponents(shop(...KAFKA, ...set), 4).map(({ key }) => key);

  test("show the lag of a lost broker", async () => {
    const scenario = shop(
      ...KAFKA,
      "faults=[{kind: loseBroker, queue: events, broker: 0, at: 10s, for: 10s}]",
    );
    const [scaled, real] = [await run(scenario), await run(scenario, { k: 1 })];
    expect(scaled.scale.decisive).toBeGreaterThanOrEqual(4);
    expect((budgetOf(scaled)?.value ?? 0) / (budgetOf(real)?.value ?? 0)).toBeCloseTo(1, 0);
  });

  test("need owners with room, who keep their partitions", () => {
    expect(lightOf()).toEqual(["queues.events"]);
    expect(lightOf("queues.events.consumers=14")).toEqual([]);
    expect(lightOf("faults=[{kind: stopConsumers, queue: events, at: 10s, for: 5s}]")).toEqual([]);
  });
});

describe("light hot rows", () => {
  const SEATS = [
    "requests.buy={does: [write: seats]}",
    "items.seats={count: 100, hot: {count: 4, share: 10%}}",
    "run.scale=1/5",
  ];

  test("set no limit on the scale, but busy ones do", () => {
    expect(coarsestScale(shop(...SEATS))).toBeGreaterThanOrEqual(5);
    expect(coarsestScale(shop(...SEATS, "items.seats.turn=50ms"))).toBe(1);
  });

  test("are found busy if a slow database lengthens their locks", async () => {
    const fault = "faults=[{kind: slowDatabase, set: set-00, factor: 30, at: 10s, for: 15s}]";
    expect((await run(shop(...SEATS, fault))).scale.busy).toEqual(["items.seats"]);
  });
});
