import { expect, test } from "vitest";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { untestedIn } from "../../../src/scenario/reasoning/tested/untested.ts";
import { SHOP, shop } from "./small-shop.ts";

const budget = (keys: string) => `budgets=[{id: own, figure: staleReads, max: 30%, ${keys}}]`;

/** Users who save read the primary, and then a replica that is 5 s behind. Others only browse, with the same query. */
const sticky = (...set: string[]) =>
  shop(
    [],
    "traffic.save.background.0.rate=5/s",
    "traffic.browse={background: [{from: 0s, to: 40s, rate: 20/s}]}",
    "requests.save={does: [call: web/save], then: [{request: soon, after: 1s}]}",
    "requests.soon={does: [call: web/pinned], then: [{request: later, after: 1s}]}",
    "requests.later={does: [call: web/read]}",
    "requests.browse={does: [call: web/read]}",
    "services.web.does={save: [call: db/put], pinned: [call: db/get], read: [{call: db/get, from: replica}]}",
    "db.replicas.0.lag=5s",
    budget("of: db, steps: [later]"),
    ...set,
  );

/** A check passes no goal that is untested. */
async function goalOf(...set: string[]) {
  const { goals = [], untested = [] } = await run(sticky(...set));
  return { ...goals[0], isUntested: untested.some((gap) => gap.goals.includes("own")) };
}

const NO_LAG = "db.replicas.0.lag=0s";

test.each([
  ["all reads", [budget("of: db")], 1 / 6, true],
  ["reads of a lagging replica", [], 1, false],
  ["reads of a current replica", [NO_LAG], 0, true],
  ["reads of the primary", ["budgets.0.steps=[soon]"], 0, true],
  ["two requests together", ["budgets.0.steps=[soon, later]"], 1 / 2, false],
  ["a period", ["budgets.0.when={from: 10s, to: 30s}"], 1, false],
  ["the misses of a cache", ["services.web.calls.db.cache={hit: 50%, entries: 10}"], 1, false],
])("staleReads can cover %s", async (_, set, share, isKept) => {
  expect(await goalOf(...set)).toMatchObject({ value: expect.closeTo(share, 1), isKept, isUntested: false });
});

test("the reads of consumers count for no request, also in another region and on two threads", async () => {
  const scenario = sticky(
    "db.replicas.0.in=eu-a",
    "services.web.does.save=[call: db/put, call: db/get, publish: mails]",
    "queues.mails={calls: web/read}",
    "budgets=[{id: a, figure: staleReads, of: db, steps: [save], max: 30%}, {id: b, figure: staleReads, of: db, steps: [later], max: 30%}]",
  );
  const result = await run(scenario);
  expect(result.goals?.map(({ value }) => value)).toEqual([0, 1]);
  expect(encodeResult(await run(scenario, { threads: 2 }))).toBe(encodeResult(result));
});

test("steps whose users have written nothing are untested", async () => {
  expect(await goalOf("budgets.0.steps=[browse]")).toMatchObject({ value: 0, isUntested: true });
});

test.each([
  ["without a database", "steps: [save]"],
  ["with an unknown request", "of: db, steps: [safe]"],
  ["with slices that a database does not record", "of: db, steps: [save], slices: {each: 5s}"],
])("steps are refused %s", (_, keys) => {
  const isValid = (own: string) =>
    loadScenario({ text: JSON.stringify(SHOP), name: "shop.yaml" }, { set: [budget(own)] }).ok;
  expect([isValid(keys), isValid("of: db, steps: [save], slices: {each: 10s}")]).toEqual([false, true]);
});

const QUEUED = ["services.web.does.save=[publish: events]", "queues.events={calls: db/put}"];

test("a write that waits in a queue can miss the budget, but not meet it", async () => {
  const stopped = "faults=[{kind: stopConsumers, queue: events, at: 5s, for: 20s}]";
  expect(await goalOf(...QUEUED, stopped, NO_LAG, budget("of: db"))).toMatchObject({ isUntested: true });
  expect(await goalOf(...QUEUED)).toMatchObject({ isKept: false });
});

const BOTH = "services.web.does.save=[call: db/put, publish: events]";
const ITEM = [
  BOTH,
  "items.post={}",
  "services.web.does.project=[write: post]",
  "queues.events.calls=web/project",
  "requests.later.does=[read: post]",
];

test.each([
  ["before a read of the primary", ["budgets.0.steps=[soon]"], true],
  ["beside a direct write", [BOTH], true],
  ["whose consumers write an item", [...ITEM, budget("")], true],
  ["whose consumers write other data", [...ITEM, budget("of: db")], false],
  ["whose consumers only read", [BOTH, "queues.events.calls=web/read"], false],
  [
    "after the covered read",
    ["services.web.does.save=[call: db/put, call: db/get, publish: events]", "budgets.0.steps=[save]"],
    false,
  ],
])(
  "a queue %s leaves stale reads untested only if a covered read can miss its write",
  (_, set, isUntested) => {
    expect(untestedIn(sticky(...QUEUED, ...set))).toMatchObject(isUntested ? [{ isPartial: true }] : []);
  },
);
