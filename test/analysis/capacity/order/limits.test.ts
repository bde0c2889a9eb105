import { expect, test } from "vitest";
import { caseResultOf } from "../../../../src/result/capacity/order.ts";
import { shortOrderOf } from "./order-of.ts";

/** The plan for three times the traffic of the shop, without the other options. */
async function planOf(...overrides: string[]) {
  const order = await shortOrderOf(...overrides);
  const best = order.choices.find(({ purchases }) => purchases !== undefined);
  return { order, best, sets: best?.sets, planned: caseResultOf(best, "planned") };
}

const withBank = (limit: string) => [
  "services.web.does=[logic: 100ms, call: bank]",
  `partners={bank: {serviceTime: 10ms, limit: ${limit}, whenFull: refuse}}`,
];

test("If a provider's limit misses a budget, the purchase is conditional on a higher limit.", async () => {
  const { order, sets } = await planOf(...withBank("25/s"));
  expect(order).toMatchObject({
    isConditional: true,
    limits: [{ key: "partners.bank.limit", from: 25, shortage: { has: 25 } }],
    withRealLimits: { verdict: "missed", goals: ["up"] },
  });
  expect(order.limits?.[0]?.to).toBeGreaterThan(36);
  expect(sets).toEqual(["services.web.servers=5", expect.stringContaining("partners.bank.limit=")]);
});

test("A limit that is reached, but misses no budget, is named and not raised.", async () => {
  const { order, sets, planned } = await planOf(...withBank("34/s"), "budgets.up.min=70%");
  expect([order.isConditional, order.limits?.map(({ key }) => key)]).toEqual([
    undefined,
    ["partners.bank.limit"],
  ]);
  expect([sets?.join(), planned?.verdict]).toEqual([expect.not.stringContaining("bank"), "met"]);
});

test("A limit with room is not named.", async () => {
  expect((await planOf(...withBank("100/s"))).order.limits).toBeUndefined();
});

const WITH_POOL = [
  "services.web.does=[logic: 100ms, call: db/get]",
  "services.web.calls={db: {pool: 3, whenFull: wait, timeout: 2s}}",
  "databases={db: {cores: 2, maxConnections: 6, reads: {get: [logic: 5ms]}}}",
];

test.each([
  ["fixed servers", []],
  [
    "an autoscaler",
    ["services.web.scaling={min: 2, max: 2, target: 70%}", "services.web.start={takes: 1min}"],
  ],
])("If more servers exceed maxConnections, their pools shrink: %s.", async (_, servers) => {
  const { order, sets, planned } = await planOf(...WITH_POOL, ...servers);
  expect(sets).toContain("services.web.calls.db.pool=1");
  expect([planned?.verdict, order.isConditional]).toEqual(["met", undefined]);
});

test("If no purchase passes, the plan has the closest one, with the budget that it still misses.", async () => {
  const { order, best, planned } = await planOf(
    "budgets=[{id: up, figure: availability, min: 95%}, {id: fast, figure: latency, step: page, quantile: 50%, max: 50ms}]",
  );
  expect([order.recommended, best?.purposes]).toEqual([null, ["closest"]]);
  expect(planned).toMatchObject({ verdict: "missed", goals: ["fast"] });
  expect(best?.items[0]?.to).toBeLessThanOrEqual(6);
});

test("A database with one thread gets shards, and no second core.", async () => {
  const { sets, planned } = await planOf(
    "services.web.does=[logic: 1ms, call: redis]",
    "services.redis={is: database, servers: 1, cores: 1, threads: 1, does: [logic: 40ms]}",
  );
  expect([sets, planned?.verdict]).toEqual([["services.redis.shards=2", "services.redis.servers=2"], "met"]);
});

test("A database with one thread that cannot have shards is a limit.", async () => {
  const { order } = await planOf(
    "services.web.does=[logic: 1ms, call: db/get]",
    "databases={db: {cores: 1, threads: 1, reads: {get: [logic: 40ms]}}}",
  );
  expect(order).toMatchObject({ isConditional: true, limits: [{ from: 1, to: 2 }] });
  expect(order.choices.flatMap(({ items }) => items)).toEqual([]);
});

test("Consumers that an action sets are bought in that action.", async () => {
  const { sets } = await planOf(
    "traffic.page.background=[{to: 15s, rate: 2/s}, {from: 15s, rate: 12/s}]",
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 100ms}}",
    "actions=[{at: 5s, set: queues.mails.consumers, to: 2}]",
    "budgets=[{id: sent, figure: queueAge, queue: mails, max: 2s}]",
  );
  expect(sets).toEqual([expect.stringMatching(/^actions\.0\.to=[45]$/)]);
});

test("Owners of partitions are bought until none has too many.", async () => {
  // A partition keeps a consumer 72 % busy with the headroom, so no consumer can own two.
  const { sets } = await planOf(
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {partitions: 6, readBy: owner, consumers: 3, serviceTime: 100ms}}",
    "budgets=[{id: sent, figure: queueAge, queue: mails, max: 3s}]",
  );
  expect(sets).toEqual(["queues.mails.consumers=6"]);
});

test("A side service with a tight budget does not enlarge the services that have room.", async () => {
  const { best } = await planOf(
    "traffic.find={background: [{rate: 4/s}]}",
    "requests.find={does: [call: search]}",
    "services.search={servers: 1, cores: 1, threads: 100, does: [logic: 80ms]}",
    "budgets=[{id: up, figure: availability, min: 95%}, {id: fast, figure: latency, step: find, clock: service, quantile: 90%, max: 130ms}]",
  );
  const [web, search] = ["web", "search"].map(
    (name) => best?.items.find(({ key }) => key.includes(name))?.to,
  );
  // With the headroom, 4.3 servers of web are busy, and 1.2 of search.
  expect(web).toBe(5);
  expect(search).toBeGreaterThanOrEqual(3);
});

test("What only a brief fault needs has a price of its own.", async () => {
  const { order, sets } = await planOf(
    "services.web.servers=5",
    "run.to=2min",
    "traffic.page.background=[{rate: 12/s}]",
    "faults=[{kind: grayService, service: web, slower: 3, at: 30s, for: 8s}]",
    "budgets=[{id: fast, figure: latency, step: page, quantile: 99%, max: 1s}]",
  );
  const servers = Number(sets?.[0]?.split("=")[1]);
  expect(servers).toBeGreaterThan(8);
  expect(order.briefFaults?.cost).toBeGreaterThanOrEqual(50 * (servers - 6));
});

test("A higher minimum of an autoscaler has to be in place before the traffic rises.", async () => {
  const { best } = await planOf(
    "run.from=2027-01-01 20:00",
    "run.to=3min",
    "traffic.page.background=[{to: 2min, rate: 2/s}, {from: 2min, rate: 12/s}]",
    "services.web.scaling={by: cores, target: 60%, min: 2, max: 10}",
    "services.web.start={takes: 1min}",
  );
  const { neededBy } = best?.items.find(({ key }) => key.endsWith(".min")) ?? {};
  expect(neededBy).toMatch(/^20:0(1:5\d|2(:00)?)$/);
});

test("A pool that an action sets is bought in that action.", async () => {
  const { sets, planned } = await planOf(
    "services.web.does=[logic: 1ms, call: store]",
    "services.web.calls={store: {pool: 1, whenFull: wait, timeout: 2s}}",
    "services.store={servers: 1, threads: 100, does: [wait: 200ms]}",
    "actions=[{at: 1s, set: services.web.calls.store.pool, to: 2}]",
  );
  expect([sets, planned?.verdict]).toEqual([
    expect.arrayContaining([expect.stringMatching(/^actions/)]),
    "met",
  ]);
});

test("If partitions keep consumers idle, only partitions are bought.", async () => {
  const { sets } = await planOf(
    "services.web.does=[logic: 1ms, publish: mails]",
    "queues={mails: {partitions: 2, consumers: 8, serviceTime: 100ms}}",
    "budgets=[{id: sent, figure: queueAge, queue: mails, max: 3s}]",
  );
  expect(sets).toEqual([expect.stringMatching(/^queues.mails.partitions=[5-8]$/)]);
});

test("A purchase is not conditional on a limit if it misses the gate with any limit.", async () => {
  const { order } = await planOf(
    "run={to: 20s, drain: 10s, scale: 1/1}",
    "traffic.page.background=[{rate: 6/s}]",
    "services.web={servers: 2, threads: 4, does: [logic: 1ms, call: bank]}",
    "partners={bank: {serviceTime: 200ms, limit: 22/s, burst: 100, whenFull: refuse}}",
    "failures={survive: [partner/bank/down]}",
  );
  expect([order.limits?.length, order.isConditional, order.gate?.open]).toEqual([
    1,
    undefined,
    ["partner/bank/down"],
  ]);
});
