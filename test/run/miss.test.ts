import { expect, test } from "vitest";
import { perform } from "../../src/analysis/execute/perform.ts";
import { missLines, missRows } from "../../src/findings/form/miss-rows.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";

/** Browsing needs only the shop. Buying also needs a provider, and sends a mail. */
const shop = (budgets: string, ...set: string[]) =>
  load(
    `version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s}
client: {retries: 0}
regions:
  - {id: east, users: 50%, campuses: [east-1]}
  - {id: west, users: 50%, campuses: [west-1]}
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  buy: {background: [{from: 0s, to: 60s, rate: 10/s}]}
requests: {browse: {does: [call: shop/browse]}, buy: {does: [call: shop/buy]}}
services:
  shop:
    servers: {east: 4, west: 4}
    threads: 4
    queue: 5
    does: {browse: [wait: 50ms], buy: [call: provider, publish: mails]}
partners: {provider: {serviceTime: 10ms}}
queues: {mails: {consumers: 4, serviceTime: 10ms}}
budgets: [${budgets}]
`,
    set,
  );

const UP = "{id: up, figure: availability, min: 99%}";
const FAILS = "faults=[{kind: grayPartner, partner: provider, failures: 100%, at: 20s, for: 20s}]";
const SMALL = ["services.shop.servers={east: 1, west: 8}", "services.shop.threads=1"];

const missOf = async (budget: string, ...set: string[]) => (await run(shop(budget, ...set))).goals?.[0]?.miss;

test("A goal that is met, or that expects a failure, has no miss.", async () => {
  const expecting = "{id: down, figure: availability, max: 50%}";
  const { goals } = await run(shop(`${UP}, ${expecting}`));
  expect(goals?.map(({ isKept, miss }) => [isKept, miss])).toEqual([
    [true, undefined],
    [false, undefined],
  ]);
});

test("A failing partner gives the time, the kind of request, the call and the fault, but no full part.", async () => {
  const { periods, curve } = (await missOf(UP, FAILS)) ?? {};
  expect(periods).toEqual([
    {
      when: expect.objectContaining({
        fromMs: expect.closeTo(20_000, -3.5),
        toMs: expect.closeTo(40_000, -3.5),
      }),
      who: [expect.objectContaining({ by: "step", name: "buy" })],
      lost: expect.objectContaining({ by: "call", name: expect.stringContaining("shop > provider") }),
      faults: [0],
    },
  ]);
  expect(curve?.values[0]).toBe(1);
  expect(curve?.values[30_000 / curve.windowMs]).toBeLessThan(0.99);
});

test("A region with too few servers is named with its full service, and a call that the requests do not make is not.", async () => {
  const browsing = "{id: up, figure: availability, steps: [browse], min: 99%}";
  const [period] = (await missOf(browsing, FAILS, ...SMALL))?.periods ?? [];
  expect(period?.who).toMatchObject([{ by: "users", name: "east" }]);
  expect(period?.full).toMatchObject([{ family: "services", parts: ["shop:east"] }]);
  expect(period?.lost?.by).not.toBe("call");
});

test("A goal on a quantile gets the curve of that quantile.", async () => {
  const slow = "faults=[{kind: grayPartner, partner: provider, delay: 1s, at: 20s, for: 20s}]";
  const goal = "{id: fast, figure: latency, step: buy, quantile: 90%, clock: service, max: 200ms}";
  const { curve, periods } = (await missOf(goal, slow)) ?? {};
  const at = (ms: number) => curve?.values[Math.floor(ms / curve.windowMs)];
  expect(curve).toMatchObject({ unit: "ms", limit: 200 });
  expect(at(10_000)).toBeLessThan(200);
  expect(at(30_000)).toBeGreaterThan(1000);
  expect(periods?.[0]?.when?.fromMs).toBeCloseTo(20_000, -3.5);
});

test("A goal on latency is not dated by an outage that another goal counts.", async () => {
  const faults = `faults=[
    {kind: grayPartner, partner: provider, failures: 100%, at: 5s, for: 25s},
    {kind: grayPartner, partner: provider, delay: 1s, at: 40s, for: 10s}]`;
  const fast = "{id: fast, figure: latency, step: buy, quantile: 90%, clock: service, max: 200ms}";
  const miss = await missOf(`${fast}, {id: up, figure: availability, steps: [buy], min: 99%}`, faults);
  expect(miss?.periods).toMatchObject([{ when: { fromMs: expect.closeTo(40_000, -3.5) } }]);
});

test("The few slow answers of calm times do not prolong the period of a goal on latency.", async () => {
  const slow = "faults=[{kind: grayService, service: shop, region: west, delay: 400ms, at: 120s, for: 20s}]";
  const goal = "{id: fast, figure: latency, step: browse, quantile: 99%, max: 300ms}";
  const longer = ["run.to=180s", "traffic.browse.background=[{rate: 40/s}]", "services.shop.threads=20"];
  expect((await missOf(goal, slow, ...longer))?.periods).toMatchObject([
    { when: { fromMs: expect.closeTo(120_000, -4), toMs: expect.closeTo(140_000, -4) } },
  ]);
});

test("A pool whose database is gone is not full.", async () => {
  const miss = await missOf(
    UP,
    "regions=[{id: east, users: 100%, campuses: [a, b]}]",
    "services.shop={servers: 2, threads: 60, does: {browse: [call: db/get], buy: [call: db/put, publish: mails]}}",
    "databases.db={primary: a, replicas: [{in: b}], failover: 10s, reads: {get: [wait: 1ms]}, writes: {put: [wait: 1ms]}}",
    "faults=[{kind: loseServers, service: db, servers: 1, at: 10s}]",
  );
  expect(miss?.periods[0]?.full).toBeUndefined();
  expect(miss?.periods[0]?.lost).toMatchObject({ by: "call", name: "shop > db" });
});

test("A few failed calls do not stand for an outage of their caller.", async () => {
  const faults = `faults=[
    {kind: grayPartner, partner: provider, failures: 20%, at: 20s, for: 20s},
    {kind: grayService, service: shop, failures: 50%, at: 20s, for: 20s}]`;
  const { periods = [] } = (await missOf(UP, faults)) ?? {};
  expect(periods).toHaveLength(1);
  expect(periods[0]?.lost?.by).not.toBe("call");
});

test("A recovery is not dated by the outage of a later fault.", async () => {
  const faults = `faults=[
    {kind: grayService, name: first, service: shop, failures: 100%, at: 5s, for: 10s},
    {kind: grayService, service: shop, failures: 100%, at: 100s, for: 15s}]`;
  const back = "{id: back, figure: recovery, fault: first, good: 90%, max: 2s}";
  const miss = await missOf(back, faults, "run.to=120s", "traffic.browse.background=[{rate: 20/s}]");
  expect(miss?.periods).toMatchObject([{ when: { toMs: expect.closeTo(15_000, -3.5) }, faults: [0] }]);
});

test("Goals with the same rows share them, and one slow consumer is no stopped queue.", async () => {
  const faults = FAILS.replace(
    "]",
    ", {kind: stopConsumers, queue: mails, consumers: 1, slower: 2, at: 10s}]",
  );
  const lines = missLines(
    await run(shop(`${UP}, {id: lax, figure: availability, min: 98%}`, faults, "queues.mails.depthMax=10k")),
  );
  expect(lines.filter(({ kind }) => kind === "miss")).toHaveLength(2);
  expect(lines.filter(({ kind }) => kind === "when")).toMatchObject([{ goals: ["up", "lax"] }]);
  expect(lines.find(({ kind }) => kind === "broken")?.text).toMatch(/consumer of queue mails is slow/);
});

test("A goal on a queue gets only its time, the worst part and the faults.", async () => {
  const stop = "faults=[{kind: stopConsumers, queue: mails, at: 10s, for: 25s}]";
  const { periods } = (await missOf("{id: fresh, figure: queueAge, queue: mails, max: 5s}", stop)) ?? {};
  expect(periods).toEqual([
    {
      when: { fromMs: 10_000, toMs: 40_000 },
      behind: {
        family: "queues",
        part: expect.stringContaining("mails"),
        maxMs: expect.closeTo(25_000, -3.5),
      },
      faults: [0],
    },
  ]);
});

test("A task that wants its result only after a miss gets none from a healthy run.", async () => {
  const hasResult = async (...set: string[]) =>
    "result" in (await perform({ scenario: shop(UP, ...set), seed: "1", withResult: "ifMissed" }));
  expect([await hasResult(), await hasResult(FAILS)]).toEqual([false, true]);
});

test("A fault of the same time is listed only if it can reach the goal.", async () => {
  const faults = FAILS.replace("]", ", {kind: stopConsumers, queue: mails, at: 10s, for: 40s}]");
  expect((await missOf(UP, faults))?.periods).toMatchObject([{ faults: [0] }]);
});

test("A fault that begins together with the cause of a miss is not named with it.", async () => {
  const result = await run(
    shop(
      "{id: age, figure: queueAge, queue: mails, max: 5s}",
      "queues.texts={consumers: 4, serviceTime: 10ms}",
      "services.shop.does.browse=[publish: texts]",
      "faults=[{kind: stopConsumers, queue: mails, at: 20s, for: 20s}, {kind: stopConsumers, queue: texts, at: 20s, for: 20s}]",
    ),
  );
  const rows = (result.goals ?? []).flatMap((goal) => missRows(result, goal));
  expect(rows.flatMap(({ fault }) => fault?.places ?? [])).toEqual([0]);
});

test("Saturated replicas of a database are counted as instances, not as shards.", async () => {
  const result = await run(
    shop(
      UP,
      "run.to=20s",
      "databases.db={cores: 1, primary: east-1, replicas: [{in: east-1}, {in: east-1}], reads: {search: [logic: 100ms]}}",
      "services.shop.does.browse=[{call: db/search, from: replica}]",
    ),
  );
  const details = (result.goals ?? []).flatMap((goal) => missRows(result, goal)).map(({ detail }) => detail);
  expect(details).toContainEqual(expect.stringContaining("2 of 3 instances"));
});
