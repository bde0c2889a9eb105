import { expect, onTestFinished, test, vi } from "vitest";
import { findRepair, RepairSearch } from "../../../src/analysis/failures/find-repair.ts";
import { withFixes } from "../../../src/analysis/failures/weak-points.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import {
  budgetValuesOf,
  failureSurveySchema,
  isWeakPoint,
  judgedGoals,
} from "../../../src/result/ask/failures.ts";
import { pathOf } from "../../../src/result/override-path.ts";
import { allFailures, failuresNamed } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { steady } from "../ask/small-system.ts";
import { shop, shopTrials, surveyed } from "./surveyed.ts";

const store = memoryStore();
const SMALL = ["faults=[]", "client.retries=0", `traffic={browse: ${steady(5)}, buy: ${steady(5)}}`];
const budgets = (keys: string) => `budgets=[{id: own, ${keys}}]`;
const LENIENT = budgets("figure: availability, min: 10%");

/** One consumer handles 2 of the 5 messages a second. */
const QUEUE = [
  ...SMALL,
  "queues.mails={consumers: 3, serviceTime: 500ms}",
  budgets("figure: queueAge, queue: mails, max: 15s"),
  "costs={consumer: 20 EUR/month}",
];
const SLOW_SERVER = [
  ...SMALL,
  LENIENT,
  "services.stock={servers: 2, cores: 1, threads: 50, does: [logic: 60ms]}",
  "services.web.calls={stock: {timeout: 2s}}",
];

async function searched(patterns: string[], overrides: string[]) {
  const trials = shopTrials(overrides, { store });
  return failureSurveySchema.parse(await withFixes(trials, await surveyed(patterns, trials)));
}

test("a survey without a weak point takes no further run", async () => {
  const trials = shopTrials([...SMALL, LENIENT]);
  const survey = await surveyed(["server/stock/down"], trials);
  const { runs } = trials;
  expect([(await withFixes(trials, survey)).fixes, trials.runs]).toEqual([undefined, runs]);
});

test("a weak point that misses no budget gets a change, which has no price", async () => {
  const { rows, fixes } = await searched(["server/stock/slow"], SLOW_SERVER);
  expect(rows.map(({ verdict, missed }) => [verdict, judgedGoals(missed)])).toEqual([["spare fails", []]]);
  const { change } = fixes?.weakPoints[0] ?? {};
  expect(change).toMatchObject({ changesDesign: true, rows: [{ lasting: { state: "met" } }] });
  expect(change).not.toHaveProperty("cost");
});

test("the failures that one change repairs are one weak point, and the survey with all changes has none", async () => {
  const { fixes } = await searched(["consumer"], QUEUE);
  expect(fixes?.weakPoints.map(({ failures }) => failures.length)).toEqual([3]);
  expect(fixes?.together).toMatchObject({
    cost: { amount: 20, unit: "EUR/month" },
    unrepaired: [],
    budgets: { missed: [] },
  });
  const ages = budgetValuesOf(fixes?.together?.rows ?? [], "own").map(({ value }) => value ?? Number.NaN);
  // Each failure has a value with a repair, and one without.
  expect(ages.map((ageMs) => ageMs < 15_000)).toEqual(Array(6).fill(true));
  expect(fixes?.together).not.toHaveProperty("unpriced");
  const changed = shopTrials(QUEUE, { store }).on(fixes?.together?.set ?? []);
  expect((await surveyed(["consumer"], changed)).rows.filter(isWeakPoint)).toEqual([]);
});

test("servers that are bought for one place have their price", async () => {
  const { fixes } = await searched(
    ["campus/a"],
    [
      ...SMALL,
      budgets("figure: availability, min: 95%"),
      "regions=[{id: eu, users: 100%, campuses: [a, b]}]",
      "access.failover=1s",
      "requests={browse: {does: [call: stock]}, buy: {does: [call: stock]}}",
      "services={stock: {servers: {a: 2, b: 1}, cores: 1, threads: 1, does: [logic: 120ms]}}",
      "costs={serviceServer: 100 EUR/month}",
    ],
  );
  const { change } = fixes?.weakPoints[0] ?? {};
  expect(change).toMatchObject({
    set: expect.arrayContaining(["services.stock.servers={a: 2, b: 2}"]),
    cost: { amount: 100 },
  });
  expect(change).not.toHaveProperty("unpriced");
});

const TWO_AND_ONE = [
  ...SMALL,
  budgets("figure: availability, min: 97%"),
  "regions=[{id: big, users: 80%, campuses: [b1, b2]}, {id: small, users: 20%, campuses: [s1]}]",
  "lines=[{id: link, between: [big, small], bandwidth: 100Mbps, delay: 20ms}]",
  "access.failover=1s",
  "requests={browse: {does: [call: stock]}, buy: {does: [call: stock]}}",
  "costs={serviceServer: 100 EUR/month}",
];

test.each([
  [
    "are bought only in the region that lacks them",
    "{b1: 3, b2: 1, s1: 2}",
    "150ms",
    "{b1: 3, b2: 2, s1: 2}",
  ],
  ["in a single data centre get a spare in another", "{b1: 1}", "2ms", "{b1: 1, b2: 1}"],
  ["of a region get a spare if there is only one", "{big: 1, small: 1}", "2ms", "{big: 2, small: 1}"],
])("against a lost data centre, servers %s", async (_, servers, time, advised) => {
  const stock = `services={stock: {servers: ${servers}, cores: 1, threads: 1, does: [logic: ${time}]}}`;
  const { fixes } = await searched(["campus/b1"], [...TWO_AND_ONE, stock]);
  expect(fixes?.weakPoints[0]?.change).toMatchObject({
    set: expect.arrayContaining([`services.stock.servers=${advised}`]),
    cost: { amount: 100 },
  });
});

/** After a minute without responses, the retries of clients keep both servers busy with calls that nobody waits for. */
const RETRY_STORM = [
  "faults=[]",
  budgets("figure: availability, min: 95%"),
  "client={retries: 1, timeout: {wifi: 4s, cellular: 4s}}",
  `traffic={browse: ${steady(7)}}`,
  "requests={browse: {does: [call: stock]}}",
  "costs={serviceServer: 100 EUR/month}",
];

test.each([
  ["a shorter queue", 10, ["services.stock.queue"]],
  ["fewer threads and a shorter queue", 50, ["services.stock.threads", "services.stock.queue"]],
])("a service that stays down after it hangs gets %s, and no servers", async (_, threads, keys) => {
  const stock = `services={stock: {servers: 2, cores: 1, threads: ${threads}, queue: 50, does: [logic: 180ms]}}`;
  const { rows, fixes } = await searched(["service/stock/hangs"], [...RETRY_STORM, stock]);
  expect(rows).toMatchObject([{ verdict: "stays down" }]);
  expect(fixes?.together?.set.map(pathOf)).toEqual(keys);
});

test("a service that stays down after it hangs gets no servers, even if nothing else helps", async () => {
  const stock = "services={stock: {servers: 2, cores: 1, threads: none, does: [logic: 180ms]}}";
  const { rows, fixes } = await searched(["service/stock/hangs"], [...RETRY_STORM, stock]);
  expect(rows).toMatchObject([{ verdict: "stays down" }]);
  expect(fixes?.together?.set.map(pathOf) ?? []).not.toContain("services.stock.servers");
});

test("the errors with a change are counted at the peak, as its own survey counts them", async () => {
  const overrides = [
    "faults=[]",
    "client.retries=0",
    budgets("figure: availability, min: 95%"),
    "run.to=150s",
    "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]",
    "traffic={buy: {background: [{rate: 2/s}, {from: 80s, to: 110s, rate: 20/s}]}}",
    "requests={buy: {does: [call: stock]}}",
    "services={stock: {servers: {c: 1}, threads: 50, does: [logic: 2ms]}}",
  ];
  const { fixes } = await searched(["campus/c/down"], overrides);
  const { set = [], rows } = fixes?.together ?? {};
  const retest = await surveyed(["campus/c/down"], shopTrials(overrides, { store }).on(set));
  expect(retest.rows[0]?.peakRun).toBeDefined();
  expect(rows?.[0]?.lostRequests).toBe(retest.rows[0]?.lostRequests);
});

/** The fixes of a survey in which the change against a slow server also undoes the earlier change against a lost consumer. */
async function fixesWithConflict(hasWayOut: boolean) {
  const harmful = { what: "", overrides: ["services.stock.choose=leastBusy", "queues.mails.consumers=3"] };
  const { complete } = RepairSearch.prototype;
  const spy = vi.spyOn(RepairSearch.prototype, "complete");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: RepairSearch, ids, changes, runsMax) {
    if (ids.join() === "server/stock/slow") return this.test(ids, [harmful]);
    return complete.call(this, ids, changes, ids.length === 1 || hasWayOut ? runsMax : 0);
  });
  const overrides = [...QUEUE, ...SLOW_SERVER.slice(-2)];
  const { fixes } = await searched(["server/stock/slow", "consumer/mails/down"], overrides);
  return { ...fixes, sets: fixes?.weakPoints.map(({ change }) => change?.set) ?? [] };
}

test("a change that undoes an earlier repair is replaced, and its weak point lists the replacement", async () => {
  const { together, sets } = await fixesWithConflict(true);
  expect(together).toMatchObject({
    unrepaired: [],
    set: expect.arrayContaining(["queues.mails.consumers=4"]),
  });
  expect(sets).not.toContain(undefined);
  expect(sets.flat()).toEqual(together?.set);
});

test("a change that undoes an earlier repair is dropped if nothing replaces it", async () => {
  const { together, sets } = await fixesWithConflict(false);
  expect(together?.unrepaired).toEqual([]);
  expect(sets).toEqual([together?.set, undefined]);
});

test("a failure that stands for equal components is not repaired by a change for one of them", async () => {
  const trials = shopTrials([
    "faults=[]",
    LENIENT,
    "regions=[{id: eu, users: 50%, campuses: [a]}, {id: us, users: 50%, campuses: [b]}]",
    "requests={browse: {does: [call: stock]}, buy: {does: [call: stock]}}",
    "services={stock: {servers: {eu: 2, us: 2}, cores: 1, threads: 1, does: [logic: 400ms]}}",
    "traffic={browse: {background: [{rate: 7/s}]}}",
  ]);
  const ids = ["server/stock.eu/down"];
  const search = new RepairSearch(trials, await surveyed(ids, trials), {});
  const repairedBy = async (servers: string) =>
    (await search.test(ids, [{ what: "", overrides: [`services.stock.servers=${servers}`] }])).repaired;
  expect([await repairedBy("{eu: 4, us: 2}"), await repairedBy("{eu: 4, us: 4}")]).toEqual([[], ids]);
});

test("a change names the purchases that have no price", async () => {
  const { fixes } = await searched(["consumer/mails/down"], QUEUE.slice(0, -1));
  expect(fixes?.together?.unpriced).toEqual([expect.stringContaining("consumers")]);
});

test.each([
  ["fails only in the run without a repair", "queues.mails.serviceTime=440ms", []],
  ["misses the budget even without the failure", "queues.mails.serviceTime=2s", []],
  ["has a spare consumer", "queues.mails.consumers=4", ["consumer/mails/down"]],
])("a changed system that %s is judged by the survey", async (_, override, repaired) => {
  const trials = shopTrials(QUEUE, { store });
  const ids = ["consumer/mails/down"];
  const search = new RepairSearch(trials, await surveyed(ids, trials), {});
  expect(await search.test(ids, [{ what: "", overrides: [override] }])).toMatchObject({ repaired });
});

test("a failure whose id changes is tested under its new ids", async () => {
  const trials = shopTrials([...SLOW_SERVER, "regions=[{id: eu, users: 100%, campuses: [a, b]}]"]);
  const ids = ["server/stock/slow"];
  const search = new RepairSearch(trials, await surveyed(ids, trials), {});
  const overrides = [
    "regions=[{id: eu, users: 50%, campuses: [a]}, {id: us, users: 50%, campuses: [b]}]",
    "services.stock.servers={eu: 2, us: 3}",
    "services.stock.does=[logic: 2ms]",
  ];
  const { rows, repaired } = await search.test(ids, [{ what: "", overrides }]);
  expect([rows.map(({ part }) => part).sort(), repaired]).toEqual([["stock.eu", "stock.us"], ids]);
});

test("lost messages get a change, although no budget counts them", async () => {
  const { rows, fixes } = await searched(["partner/mailer/down"], [...SMALL, LENIENT]);
  expect(rows).toMatchObject([{ verdict: "loses data" }]);
  expect(fixes?.weakPoints[0]?.change?.rows).toMatchObject([{ data: { lost: 0 } }]);
});

test("a change that assumes data in another region stays out of the combined command", async () => {
  const { fixes } = await searched(
    ["campus/a"],
    [
      ...SMALL,
      budgets("figure: availability, min: 95%"),
      "regions=[{id: eu, users: 50%, campuses: [a]}, {id: us, users: 50%, campuses: [b]}]",
      "lines=[{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 10ms}]",
      "services={web: {servers: {eu: 2}, threads: 10, does: {browse: [logic: 2ms], buy: [logic: 2ms]}}}",
    ],
  );
  expect(fixes?.weakPoints).toMatchObject([{ isLeftOut: true }]);
  expect(fixes?.together).toBeUndefined();
});

test("a lost data centre gets faster reconnects if clients take longer than the file allows", async () => {
  const overrides = [
    ...SMALL,
    LENIENT,
    "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]",
    "requests={browse: {does: [call: stock]}, buy: {does: [call: stock]}}",
    "access.failover=2min",
    "failures={survive: [campus/b], within: 40s}",
  ];
  const repair = await findRepair(
    shopTrials(overrides),
    failuresNamed(allFailures(shop(overrides)), "campus/b"),
  );
  expect(repair?.change.overrides.map(pathOf)).toEqual(["access.failover"]);
});

const IN_SETS = [
  ...SMALL,
  budgets("figure: availability, min: 90%"),
  "regions=[{id: eu, users: 100%, campuses: [a, b, c]}]",
  "sets.count=3",
  "requests={browse: {does: [read: 1]}, buy: {does: [read: 1]}}",
];

test("a lost data centre is not repaired if its budget only becomes undecided", async () => {
  const trials = shopTrials(IN_SETS, { store });
  const ids = ["campus/b/down"];
  const search = new RepairSearch(trials, await surveyed(ids, trials), {});
  const repairedAt = async (min: string) =>
    (await search.test(ids, [{ what: "", overrides: [`budgets.own.min=${min}`] }])).repaired;
  // A third of the requests need the lost set.
  expect([await repairedAt("70%"), await repairedAt("30%")]).toEqual([[], ids]);
});

test("a lost data centre first gets the usual failover to its replicas, which has no condition", async () => {
  const overrides = [...IN_SETS, "requests.buy.does=[call: stock, read: 1]"];
  const failures = failuresNamed(allFailures(shop(overrides)), "campus/b");
  const repair = await findRepair(shopTrials(overrides), failures, { seeds: 1, runsMax: 2 });
  expect(repair).toMatchObject({
    change: { overrides: ["sets.elsewhere=30s"], condition: undefined },
    unrepaired: [],
  });
});

test.each(["interrupted", "limited"])("a search that is %s keeps the survey", async (end) => {
  const survey = await surveyed(["consumer"], shopTrials(QUEUE, { store }));
  const stop = new AbortController();
  const own = memoryStore();
  const keep: typeof own.keep = (key, outcome) => {
    stop.abort();
    return own.keep(key, outcome);
  };
  const options = end === "limited" ? { runsMax: 2 } : { signal: stop.signal, store: { ...own, keep } };
  expect(await withFixes(shopTrials(QUEUE, options), survey)).toEqual({
    ...survey,
    fixes: { weakPoints: [{ failures: survey.rows.map(({ id }) => id), end }], end },
  });
});
