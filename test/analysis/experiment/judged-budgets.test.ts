// The first line of each file in `files` has the reason for its verdict.
import { expect, test } from "vitest";
import { checkAnswer } from "../../../src/report/check/check-answer.ts";
import { commands } from "./commands.ts";

const { check, missedBy } = commands();

const verdictsOf = (judged: readonly { verdict: string }[]) => judged.map(({ verdict }) => verdict);

test("A goodput that skips a warm-up is the rate until the traffic ends.", async () => {
  const name = "goodput-after-a-warm-up";
  expect((await check(name)).budgets).toMatchObject([{ verdict: "pass", estimate: expect.closeTo(20, 0) }]);
  expect(verdictsOf((await check(name, "traffic.load=0.5")).budgets)).toEqual(["fail"]);
});

test("A set with W = 1 does not pass a limit of no lost write by luck, and one with W = 2 passes it.", async () => {
  const name = "set-acknowledges-alone";
  expect((await check(name)).budgets).toMatchObject([
    { verdict: "undecided", why: expect.stringContaining("sets.storage.write") },
  ]);
  expect(verdictsOf((await check(name, "sets.storage.write=2")).budgets)).toEqual(["pass"]);
});

const LOSS_ALLOWED = "budgets=[{id: lost, figure: count, of: staleness.lostWrites, max: 50}]";

test.each<[string, ...string[]]>([
  ["undecided"],
  ["pass", "sets.storage.write=2"],
  ["pass", LOSS_ALLOWED, "sets.storage.asyncLag=500ms"],
  ["undecided", LOSS_ALLOWED, "failures.contain=[leader]"],
])(
  "The gate passes a lost leader only if its writes are safe, or may be lost: %s (case %#).",
  async (verdict, ...overrides) => {
    expect(verdictsOf((await check("leader-acknowledges-alone", ...overrides)).rows)).toEqual([verdict]);
  },
);

test("A shared database counts for the blast radius.", async () => {
  const name = "blast-radius-of-a-shared-database";
  const radius = async (...overrides: string[]) =>
    (await check(name, "traffic.load=0.25", ...overrides)).budgets[1];
  expect(await radius("failures.contain=[database/db/down]")).toMatchObject({ verdict: "fail", estimate: 1 });
  expect(await radius("failures.contain=[cell/set-00/down]")).toMatchObject({
    verdict: "pass",
    estimate: 0.25,
  });
});

const GOODPUT = "goodput-and-the-gate";

test("The gate fails if the remaining servers miss a goodput.", async () => {
  const { rows, notJudged } = await check(GOODPUT);
  expect([verdictsOf(rows), notJudged]).toEqual([["fail"], []]);
  expect(await missedBy(GOODPUT, rows[0]?.replay)).toEqual(["throughput"]);
  expect(verdictsOf((await check(GOODPUT, "services.worker.servers=3")).rows)).toEqual(["pass"]);
});

/** Its traffic is steady, and its goodput has a period, so that only the run without a repair judges it. */
const QUIET = ["goodput-after-a-warm-up", "traffic.load=0.25", "services.web.health={every: 2s}"] as const;
const SURVIVE = "failures={survive: [server/web/down]}";

test.each<[string, ...string[]]>([
  ["pass", SURVIVE, "budgets.throughput.min=3/s"],
  ["undecided", SURVIVE],
  ["undecided", SURVIVE, "budgets.throughput.when=null"],
  ["undecided", "failures={contain: [server/web/down]}", "budgets.throughput.when=null"],
])(
  "The gate judges a goodput only where it is met without the failure: %s (case %#).",
  async (verdict, ...overrides) => {
    const { rows, notJudged } = await check(...QUIET, ...overrides);
    expect([verdictsOf(rows), notJudged]).toEqual([[verdict], verdict === "pass" ? [] : ["throughput"]]);
  },
);

test("A goodput that is met does not excuse the errors of a part without a spare.", async () => {
  const overrides = [
    "budgets=[{id: throughput, figure: goodput, min: 1/s}]",
    "sets.count=2",
    "requests.page.does=[write: 1]",
  ];
  const { rows } = await check(...QUIET, ...overrides, "failures={survive: [set/set-00/down]}");
  expect(verdictsOf(rows)).toEqual(["fail"]);
});

test("A gate that passes names the budgets that it cannot judge in its verdict.", async () => {
  const { rows, notes, notJudged } = await check(
    ...QUIET,
    SURVIVE,
    "budgets=[{id: reads, figure: count, of: staleness.reads, max: 10}]",
  );
  const failures = { verdicts: rows, notes, notJudged };
  expect([verdictsOf(rows), notJudged]).toEqual([["pass"], ["reads"]]);
  expect(checkAnswer([{ name: "", error: null, verdicts: [], failures }])).toMatchObject({
    tone: "good",
    headline: expect.stringContaining("reads"),
  });
});

const BROKERS = "three-brokers-in-two-zones";
const LOST_ZONE = ["traffic.load=0.2", "failures.survive=[campus/a]"];

test.each([
  "{figure: queueAge, queue: invoices, max: 1h}",
  "{figure: bookLag, book: invoices, quantile: 50%, max: 1h}",
  "{figure: lateRecords, of: invoices, max: 50%}",
])("The gate fails if a queue loses the majority of its brokers: %s", async (budget) => {
  const overrides = [`budgets=[{id: invoiced, ${budget.slice(1)}]`, "queues.invoices.allowedLag=1h"];
  const { rows } = await check(BROKERS, ...LOST_ZONE, ...overrides);
  expect(rows).toMatchObject([{ verdict: "fail", outcome: "spare fails" }]);
  expect(await missedBy(BROKERS, rows[0]?.replay)).toEqual(["invoiced"]);
});

test("The gate passes if the majority of the brokers is left, and fails if the only broker is lost.", async () => {
  const third = ["regions.eu.campuses=[a, b, c]", "queues.invoices.in=[a, b, c]"];
  expect(verdictsOf((await check(BROKERS, ...LOST_ZONE, ...third)).rows)).toEqual(["pass"]);
  const only = ["traffic.load=0.2", "queues.invoices.brokers={count: 1}", "failures.survive=[broker]"];
  expect((await check(BROKERS, ...only)).rows).toMatchObject([{ verdict: "fail", outcome: "no spare" }]);
});
