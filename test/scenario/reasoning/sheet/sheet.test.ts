import { sum } from "d3-array";
import { expect, test } from "vitest";
import { withMeasured } from "../../../../src/analysis/capacity/measured-sheet.ts";
import { rowNameOf, type Sheet, sheetSchema } from "../../../../src/result/capacity/sheet.ts";
import { sheetOf } from "../../../../src/scenario/reasoning/sheet/sheet.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { shopTrials } from "../../../analysis/capacity/order/order-of.ts";

const SHOP = [
  "run.to=30s",
  "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]",
  "traffic.page.background=[{rate: 200/s}]",
  "services.web={servers: 6, cores: 2, threads: 50, does: [logic: 30ms, call: db/get, call: db/put, call: bank, publish: mails], calls: {db: {pool: 5, whenFull: wait}}}",
  "databases={db: {primary: a, replicas: [{in: b, applyRate: 500/s}], failover: 5s, cores: 4, maxConnections: 40, reads: {get: [logic: 4ms]}, writes: {put: [logic: 6ms]}}}",
  "partners={bank: {serviceTime: 100ms, limit: 250/s}}",
  "queues={mails: {consumers: 8, serviceTime: 20ms}}",
];

function sheetWith(...overrides: string[]): Sheet {
  const scenario = shopTrials([...SHOP, ...overrides]).scenarioAt([]) as Scenario;
  return sheetSchema.parse(sheetOf(scenario, { fromMs: 0, toMs: 30_000 }, 1));
}

const byName = ({ rows }: Sheet) => Object.fromEntries(rows.map((row) => [rowNameOf(row), row]));

test("Each resource needs its rate times its time, and is full where that reaches what it has.", () => {
  const sheet = sheetWith();
  expect(byName(sheet)).toMatchObject({
    "bank, calls": { needs: 200, has: 250, utilisation: 0.8, fullAt: 1.25 },
    "db, open connections": { needs: 6 * 5, has: 40, fullAt: null },
    "web, cores": { needs: 200 * 0.03, has: 12, fullAt: 2 },
    "primary of db, cores": { needs: 200 * 0.01, has: 4 },
    "replica of db, applied writes": { needs: 200, has: 500 },
    "queue mails, consumers": { needs: 200 * 0.02, has: 8 },
    "web, threads": { needs: expect.closeTo(200 * 0.14, 0), has: 300 },
  });
  const utilisations = sheet.rows.map(({ utilisation }) => utilisation);
  expect(utilisations).toEqual(utilisations.toSorted((a, b) => b - a));
});

test("A run measures what the sheet has calculated.", async () => {
  const trials = shopTrials(SHOP);
  const { rows } = withMeasured(sheetWith(), trials.scenarioAt([]) as Scenario, await trials.result([]));
  const ratios = rows.flatMap(({ needs, measured }) => (measured === undefined ? [] : measured / needs));
  expect(ratios).toHaveLength(6);
  for (const ratio of ratios) expect(Math.abs(ratio - 1)).toBeLessThan(0.15);
});

const UNEQUAL = [
  "regions=[{id: us, users: 75%, campuses: [a, b]}, {id: eu, users: 25%, campuses: [c]}]",
  "services.web.servers={us: 4, eu: 1}",
];

test("A row is that of the busiest region, and its loss is the worst of any region.", () => {
  // eu is busier, but the loss of a data centre leaves us with 4 cores for 4.5.
  expect(byName(sheetWith(...UNEQUAL))["web, cores"]).toMatchObject({
    place: "eu",
    needs: 1.5,
    has: 2,
    afterLoss: 4.5 / 4,
  });
});

test("A lost data centre takes its share of the servers, and a primary without a failover.", () => {
  const afterLoss = (name: string, ...overrides: string[]) =>
    byName(sheetWith(...overrides))[name]?.afterLoss;
  expect(afterLoss("web, cores")).toBe(6 / 8);
  expect(afterLoss("web, cores", "services.web.servers={a: 3, b: 2, c: 1}")).toBe(6 / 6);
  expect(afterLoss("primary of db, cores")).toBe(0.5);
  expect(
    afterLoss(
      "primary of db, cores",
      "databases.db={primary: a, replicas: [{in: b}], cores: 4, reads: {get: [logic: 4ms]}, writes: {put: [logic: 6ms]}}",
    ),
  ).toBeNull();
});

const IN_SETS = [
  "sets={count: 2, storage: {commits: 300/s}}",
  "services.web={shards: sets, servers: 6, cores: 2, threads: 50, does: [logic: 30ms, write: 1]}",
];

test("Sets share the demand, and the sheet says if they go down with their data centre.", () => {
  const sheet = sheetWith(...IN_SETS);
  expect(byName(sheet)).toMatchObject({
    "web, cores": { needs: 3, has: 6 },
    "database, commits": { needs: 100, has: 300 },
  });
  expect([
    sheet.losesSets,
    sheetWith(...IN_SETS, "sets.elsewhere=10s").losesSets,
    sheetWith("queues.mails.in=[a, b]").losesSets,
  ]).toEqual([true, undefined, undefined]);
});

test("Sets whose servers are spread over data centres each lose some of them.", () => {
  const afterLoss = (name: string, ...overrides: string[]) => {
    const { afterLoss, needs, has } = byName(sheetWith(...IN_SETS, ...overrides))[name] ?? {};
    return Number(afterLoss) / (Number(needs) / Number(has));
  };
  expect(afterLoss("web, cores")).toBeCloseTo(1);
  expect(afterLoss("web, cores", "services.web.servers={a: 2, b: 2, c: 2}")).toBeCloseTo(3 / 2);
});

test("A hot row is busy for its share of the writes, and a carrier for its share of the bytes.", () => {
  const rows = byName(
    sheetWith(
      "items={phone: {count: 1000, hot: {count: 1, share: 50%}, turn: 5ms}}",
      "services.web={servers: 6, threads: 50, does: [write: phone]}",
      "carriers={uplink: {bandwidth: 100Mbps}, downlink: {bandwidth: 100Mbps}}",
      "requests.page.bytes={up: 500B, down: 20kB}",
    ),
  );
  const [ofRow] = Object.values(rows).filter(({ component }) => component.includes("phone"));
  expect(ofRow?.utilisation).toBeCloseTo(100 * 0.005, 2);
  const downlinks = ["fixed", "mobile"].map((name) => rows[`carrier ${name}, downlink`]?.needs ?? 0);
  expect(sum(downlinks)).toBe(200 * 20_000 * 8);
});

test("Owners of partitions are as busy as the one with the most partitions.", () => {
  const owners = "queues.mails={partitions: 12, readBy: owner, consumers: 8, serviceTime: 20ms}";
  expect(byName(sheetWith(owners))).toMatchObject({
    "queue mails, consumers": { needs: 4, has: 6 },
    "queue mails, partitions": { needs: 4, has: 12 },
  });
});

test("An autoscaled service has the cores of its maximum.", () => {
  expect(byName(sheetWith("services.web.scaling={min: 6, max: 9, target: 60%}"))["web, cores"]).toMatchObject(
    {
      has: 18,
      isAtMaximum: true,
    },
  );
});

test("Requests that the access servers refuse need nothing behind them.", () => {
  expect(byName(sheetWith("requests.page.admit=10%"))["web, cores"]?.needs).toBeCloseTo(0.1 * 6);
});

test("A token bucket has a row with the calls that it is offered.", () => {
  const rows = byName(sheetWith("services.web.overload={kind: tokenBucket, rate: 20/s, burst: 1}"));
  expect(rows["token bucket of web, calls"]).toMatchObject({ needs: 200, has: 6 * 20 });
});

const LATE_PEAK = "traffic.page.background=[{rate: 100/s}, {from: 20s, rate: 100/s}]";

test.each([
  ["{at: 5s, set: services.web.servers, to: 2}", "web, cores", 4],
  ["{at: 5s, for: 5s, set: services.web.servers, to: 20}", "web, cores", 12],
  ["{at: 5s, set: services.web.calls.db.pool, to: 2}", "pools from web to db, connections", 12],
  ["{at: 5s, set: queues.mails.consumers, to: 5}", "queue mails, consumers", 5],
])("A component has what an action has left it at the peak: %s", (action, name, has) => {
  expect(byName(sheetWith(LATE_PEAK, `actions=[${action}]`))[name]?.has).toBe(has);
});

const WITH_WORKER = [
  "services.worker={servers: 2, cores: 4, threads: 50, does: [logic: 20ms]}",
  "queues.mails={consumers: 1, calls: worker}",
];

test("Consumers call a service as fast as the most of them can.", () => {
  const needs = (...more: string[]) => byName(sheetWith(...WITH_WORKER, ...more))["worker, cores"]?.needs;
  expect([needs(), needs("actions=[{at: 2s, set: queues.mails.consumers, to: 8}]")]).toEqual([1, 4]);
});

test("Messages and the calls of consumers take bandwidth and time on a line.", () => {
  const sheet = sheetWith(
    "regions=[{id: us, users: 75%, campuses: [a, b]}, {id: eu, users: 25%, campuses: [c]}]",
    "lines=[{id: atl, between: [us, eu], bandwidth: 100Mbps, delay: 40ms}]",
    "bytes.service=1kB",
    "services.web={servers: 6, threads: 50, does: [publish: mails]}",
    "services.worker={servers: {eu: 2}, threads: 50, does: [logic: 20ms]}",
    "queues.mails={in: [a], consumers: 40, calls: worker, bytes: 5kB}",
  );
  expect(byName(sheet)).toMatchObject({
    "line atl, bandwidth": { place: "to us", needs: 8 * (50 * 5000 + 200 * 1000) },
    "queue mails, consumers": { needs: 200 * (0.02 + 0.08) },
  });
});

test("The pools to the largest shard have its calls.", () => {
  const rows = byName(
    sheetWith(
      "services.web={servers: 3, threads: 50, does: [call: store], calls: {store: {pool: 4, whenFull: wait}}}",
      "services.store={servers: 4, shards: 2, largest: 80%, threads: 50, does: [wait: 50ms]}",
    ),
  );
  expect(rows["pools from web to store, connections"]).toMatchObject({ needs: 0.8 * 200 * 0.05, has: 3 * 4 });
});

test("A sheet is about the busiest second of its period.", () => {
  const sheet = sheetWith("traffic.page.background=[{rate: 200/s}, {from: 60s, to: 90s, rate: 400/s}]");
  expect([sheet.perSecond, byName(sheet)["web, cores"]?.needs]).toEqual([200, 6]);
});
