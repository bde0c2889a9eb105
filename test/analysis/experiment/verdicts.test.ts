// Whole gates and searches. The first line of each file in `files` has the reason for its verdict.
import { expect, test } from "vitest";
import { failureSurveySchema, verdictCommand } from "../../../src/result/ask/failures.ts";
import { caseResultOf } from "../../../src/result/capacity/order.ts";
import { overridesInCommand } from "../../../src/result/text/command-text.ts";
import { commands } from "./commands.ts";

const { call, out, check, capacity, missedBy } = commands();

const ORDERED = ["traffic.load=3", "services.shop.servers=6"];

test.each<[string, ...string[]]>([
  ["consumers-nearly-full"],
  ["queue-absorbs-a-peak"],
  ["lost-replica-and-a-lag-goal", "budgets.lag.max=5s"],
  ["lost-set-replica-and-a-lag-goal", "budgets.lag.max=5s"],
  ["lost-broker"],
  ["rare-request-that-stays-fast"],
  ["file-ends-in-a-peak"],
  ["strict-goal-before-the-fault"],
  ["allowed-rpo", "traffic.load=4"],
  ["mailer-behind-a-queue", "failures={contain: [partner/mailer/down]}"],
  [
    "order-with-too-few-consumers",
    ...ORDERED,
    "queues.invoices.consumers=6",
    "failures.survive=[campus/eu-c]",
  ],
])("A system that goes on passes every row: %s.", async (name, ...overrides) => {
  const { rows, hasPlan } = await check(name, ...overrides);
  expect([...new Set(rows.map(({ verdict }) => verdict))]).toEqual(["pass"]);
  expect(hasPlan).toBe(name.startsWith("order") || undefined);
});

test.each<[name: string, outcome: string, goal: string, failing: string[], ...overrides: string[]]>([
  ["consumers-just-too-few", "spare fails", "age", ["campus/a/down"]],
  ["consumers-call-a-hanging-server", "spare fails", "age", ["server/worker/hangs"]],
  ["late-records-without-a-spare", "no spare", "late", ["database/ledger/down", "database/ledger/hangs"]],
  ["mailer-behind-a-queue", "no spare", "age", ["partner/mailer/down"], "budgets.age.max=5min"],
  ["last-replica", "spare fails", "fast", ["replica/set-00.1/down", "replica/set-01.1/down"]],
  ["budget-of-one-region", "spare fails", "fast", ["server/api.eu/down"]],
  ["second-item", "stays down", "up", ["cache/set-01/down"]],
  ["consumers-zone", "spare fails", "age", ["server/api.main-3/down"]],
  ["near-server", "spare fails", "fast", ["server/api.main-2/down"]],
  ["workers-in-one-zone", "spare fails", "invoices", ["campus/eu-c/down"]],
  ["goal-for-the-sale", "spare fails", "fast", ["replica/db.eu-a/down"], "failures.survive=[replica/*/down]"],
  ["log-on-a-thin-backup-in-the-gate", "spare fails", "lag", ["line/main/down"]],
  ["drops-a-p99", "spare fails", "fast", ["replica/db.eu-a/down"]],
  ["too-few-consumers", "spare fails", "invoices", ["campus/eu-a/down"], "failures.survive=[campus/eu-a]"],
  [
    "database-without-a-spare",
    "no spare",
    "booked",
    ["database/ledger/down"],
    "failures.survive=[database/*/down]",
  ],
  ["uncovered-core", "no spare", "core-order", ["server/checkout/down"]],
  [
    "order-with-too-few-consumers",
    "spare fails",
    "invoices",
    ["campus/eu-a/down"],
    ...ORDERED,
    "queues.invoices.consumers=4",
    "failures.survive=[campus/eu-a]",
  ],
])(
  "%s fails as “%s”, and the row's command misses “%s”.",
  async (name, outcome, goal, failing, ...overrides) => {
    const open = (await check(name, ...overrides)).rows.filter(({ verdict }) => verdict !== "pass");
    expect(open).toMatchObject(failing.map((id) => ({ id, verdict: "fail", outcome })));
    expect(await missedBy(name, open[0]?.replay)).toContain(goal);
  },
);

test("Messages that are lost while a part stays broken fail its row without any goal, unless that risk is accepted.", async () => {
  const name = "database-without-a-spare";
  const overrides = ["budgets.booked=null", "traffic.load=0.25", "failures.survive=[database/*/down]"];
  const accept = (records: number) =>
    `failures.accept=[{failure: database/ledger/down, as: no spare, upTo: 1%, lostRecords: ${records}, why: rare}]`;
  expect((await check(name, ...overrides, accept(10))).rows).toMatchObject([
    { verdict: "fail", outcome: "no spare" },
  ]);
  expect((await check(name, ...overrides, accept(2000))).rows).toMatchObject([
    { verdict: "pass", accepted: { isNeeded: true } },
  ]);
});

test("The gate is test enough for rto and rpo, and catches a failover that has grown or gone.", async () => {
  const verdicts = async (...overrides: string[]) => {
    const { budgets, stderr } = await check(
      "saas-multi-az",
      "failures.survive=[database/*/down]",
      "traffic.load=0.25",
      ...overrides,
    );
    expect(stderr).not.toContain("tests nothing");
    return budgets
      .slice(2)
      .map(({ verdict, estimate }) => [verdict, Math.round((estimate ?? -1000) / 5000) * 5]);
  };
  expect(await verdicts()).toEqual([
    ["pass", 35],
    ["pass", 0],
  ]);
  expect((await verdicts("databases.db.failover=90s"))[0]).toEqual(["fail", 90]);
  expect((await verdicts("databases.db.failover=null"))[0]?.[0]).not.toBe("pass");
});

test("A written rpo allows lost writes under survive, but not under contain.", async () => {
  const { rows } = await check("allowed-rpo", "traffic.load=4", "failures.contain=[region/us]");
  expect(rows).toMatchObject([{ verdict: "fail", outcome: "loses data" }]);
});

test("An asynchronous replica that keeps all writes by luck is undecided if no budget allows their loss.", async () => {
  const overrides = ["failures.survive=[database/*/down]", "traffic.load=0.25", "budgets.rpo=null"];
  const verdictWith = async (...more: string[]) =>
    (await check("saas-multi-az", ...overrides, ...more)).rows[0]?.verdict;
  expect([
    await verdictWith("databases.db.replicas=[{in: eu-b}]", "databases.db.ackTimeout=null"),
    await verdictWith(),
  ]).toEqual(["undecided", "pass"]);
});

test.each<[string, string, number, ...string[]]>([
  ["blast-radius-and-the-gate", "fail", 1 / 3],
  [
    "blast-radius-and-a-zone",
    "pass",
    1 / 4,
    "failures.accept=[{failure: service/app/down, as: no spare, upTo: 1%, why: all cells}]",
  ],
])(
  "The rows judge the blast radius, apart from accepted risks: %s.",
  async (name, verdict, share, ...overrides) => {
    const { rows, budgets } = await check(name, ...overrides);
    expect(budgets[1]).toMatchObject({ verdict, estimate: expect.closeTo(share, 3) });
    // Further cells are like the first.
    expect(rows.filter(({ id }) => id.startsWith("cell")).map((row) => `${row.verdict} ${row.runs}`)).toEqual(
      ["pass 3", "pass 1", "pass 1", "pass 1"].slice(0, verdict === "pass" ? 4 : 1),
    );
  },
);

test("A survey leaves a part broken, too, if the repaired run shows no harm.", async () => {
  const name = "database-without-a-spare";
  const { stdout } = await call("ask", name, [
    "failures",
    "--no-why",
    "--only",
    "database/*/down",
    "--json",
    ...out("ask"),
  ]);
  const { rows } = failureSurveySchema.parse(JSON.parse(stdout).failures);
  expect(rows).toMatchObject([{ verdict: "no spare", lasting: { state: "missed", goals: ["booked"] } }]);
  expect(await missedBy(name, rows[0] && verdictCommand(rows[0]))).toEqual(["booked"]);
});

test.each([
  ["two-peaks", 123, [65, 82]],
  ["thrown-switch", 15, [7, 10]],
  ["implied-sets", 20, [36, 48]],
])(
  "capacity finds the limit after a failure of %s, and its command meets all goals there.",
  async (name, rate, [low = 0, high = 0]) => {
    const [after] = (await capacity(name)).afterFailures ?? [];
    expect(rate * (after?.met?.load ?? 0)).toBeGreaterThan(low);
    expect(rate * (after?.met?.load ?? 0)).toBeLessThan(high);
    expect(await missedBy(name, after?.command)).toEqual([]);
  },
);

test("Core requests without a goal have to survive in capacity, too, and the order for them passes the real check.", async () => {
  const name = "uncovered-core";
  expect((await capacity(name)).afterFailures).toMatchObject([{ met: null, missed: { load: 0.5 } }]);
  const { order } = await capacity(name, "--plan", "1.05");
  const choice = order?.choices[order.recommended ?? -1];
  expect(caseResultOf(order?.choices[0], "failure")).toMatchObject({
    verdict: "missed",
    goals: [],
    why: expect.stringContaining("order"),
  });
  expect([choice?.sets, order?.gate?.open]).toEqual([["services.checkout.servers=2"], []]);
  const overrides = ["traffic.load=1.05", ...(choice?.sets ?? [])].flatMap((set) => ["--set", set]);
  expect((await call("check", name, overrides)).code).toBe(0);
});

test("An order names the rows of the gate that its recommended choice does not pass.", async () => {
  const gate = "failures={survive: [], contain: [service/checkout/hangs]}";
  const shared = "requests.order.does=[call: web/order]";
  const work = [
    "services.web.does={browse: [logic: 5ms], order: [call: checkout]}",
    "requests.browse.does=[call: web/browse]",
  ];
  const overrides = [gate, shared, ...work].flatMap((set) => ["--set", set]);
  const { order } = await capacity("uncovered-core", "--plan", "1.05", "--runs", "10", ...overrides);
  expect(order?.gate?.open).toEqual(["service/checkout/hangs"]);
});

const RTO = "rto-and-the-gate";

test("The command of a missed rto misses it, too, beside the default goal.", async () => {
  const { budgets } = await check(RTO, "budgets.up=null", "databases.db.failover=50s");
  expect(budgets).toMatchObject([{ id: "rto", verdict: "fail" }]);
  expect(await missedBy(RTO, budgets[0]?.replay)).toEqual(["rto", "answered"]);
});

test("An order leaves rto to the gate, and its commands repeat what it says.", async () => {
  const { stdout, code } = await call("capacity", RTO, ["--plan", "1.5", ...out(RTO)]);
  const { proven, order } = await capacity(RTO, "--plan", "1.5");
  const planned = caseResultOf(order?.choices[0], "planned");
  expect([code, proven === null, planned?.verdict, order?.gate?.open]).toEqual([0, false, "met", []]);
  expect(stdout.split("\n").some((line) => line.endsWith(`: ${order?.gate?.command}`))).toBe(true);
  const overrides = overridesInCommand(planned?.command ?? "").flatMap((set) => ["--set", set]);
  expect((await call("check", RTO, overrides)).code).toBe(0);
});

test("A search does not pass an rto that the gate misses, or does not test.", async () => {
  const slow = ["--set", "databases.db.failover=50s", "--set", "failures.within=60s"];
  expect((await capacity(RTO, ...slow)).afterFailures).toMatchObject([{ met: null }]);
  expect((await capacity(RTO, "--set", "failures.survive=[replica/*/down]")).proven).toBeNull();
});
