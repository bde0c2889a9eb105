import { expect, test } from "vitest";
import { cellMetric } from "../../../src/findings/ask/cell-metric.ts";
import { surveyLines } from "../../../src/findings/ask/survey-lines.ts";
import { surveySummary, tagsIn } from "../../../src/findings/ask/survey-summary.ts";
import { surveyMarkup } from "../../../src/report/ask/survey-markup.ts";
import type {
  BudgetValue,
  FailureRow,
  FailureSurvey,
  TestedChange,
} from "../../../src/result/ask/failures.ts";
import { failuresTable } from "../../../src/result/csv/failures.ts";
import { shopTrials, surveyed, TWO_REGIONS } from "./surveyed.ts";

const healthy = await surveyed(["server/web/slow"]);
const base = healthy.rows[0] as FailureRow;

function row(id: string, changes: Partial<FailureRow> = {}): FailureRow {
  const [group = "", part = "", mode = ""] = id.split("/");
  return { ...base, id, group, part, mode, like: [part], ...changes };
}

const stepsWith = (changes: Partial<FailureRow["steps"][number]>) =>
  base.steps.map((step) => ({ ...step, ...changes }));
const weak = (id: string, settled = 0.2) =>
  row(id, { verdict: "spare fails", steps: stepsWith({ settled }) });
const cellsOf = (changes: Partial<FailureSurvey>) =>
  surveySummary({ ...healthy, ...changes }).matrix.rows.map(({ name, cells }) => [
    name,
    ...cells.map((cell) => cell?.text),
  ]);
const outputsOf = (survey: FailureSurvey) =>
  [
    surveyLines(survey, false).join(" "),
    surveyMarkup(survey).text.replace(/<details.*?<\/details>/gs, ""),
  ].map((text) => text.replace(/\s+/g, " "));

test("the matrix merges components of one kind into their worst, and keeps regions and services apart", () => {
  const others = [
    "partner/pay/down",
    "server/web.eu/slow",
    "server/api/down",
    "line/main/lossy",
    "region/us/down",
    "region/eu/down",
  ];
  const rows = [
    weak("campus/a/down"),
    weak("campus/b/down", 0.4),
    row("campus/c/down"),
    row("cell/set-00/down", { sameAs: "server/api/down" }),
    ...others.map((id) => row(id)),
  ];
  expect(cellsOf({ rows })).toEqual([
    ["Region eu", "ok", undefined],
    ["Region us", "ok", undefined],
    ["Data centre ×3", "40 %", undefined],
    ["Line", undefined, "ok"],
    ["api: one server", "ok", undefined],
    ["web: one server", undefined, "ok"],
    ["pay (external)", "ok", undefined],
  ]);
});

test("a row of the matrix shows its worst failure, even if another row has that failure, too", () => {
  const rows = [
    weak("shard/api/down", 0.2),
    { ...weak("cell/set-00/down", 0.2), sameAs: "shard/api/down" },
    row("cell/set-01/down"),
  ];
  const summary = surveySummary({ ...healthy, rows });
  const ofSets = summary.matrix.rows.find(({ count }) => count === 2)?.cells[0] ?? expect.fail("no row");
  expect(ofSets.failures.map(({ id }) => id)).toEqual(["cell/set-00/down", "cell/set-01/down"]);
  expect(tagsIn(ofSets, summary)).toEqual(["A"]);
});

test("the list of all failures has as many rows as the headline counts, and every link finds its target", () => {
  const rows = [
    weak("shard/api/down", 0.2),
    { ...weak("cell/set-00/down", 0.2), sameAs: "shard/api/down" },
    row("cell/set-01/down"),
  ];
  const { text } = surveyMarkup({ ...healthy, rows });
  const listed = [...text.matchAll(/<p id="(.*?)"/g)].map(([, id]) => id);
  expect(listed).toEqual(["shard/api/down", "cell/set-01/down"]);
  expect([...text.matchAll(/href="#(.*?)"/g)].filter(([, id]) => !text.includes(` id="${id}"`))).toEqual([]);
  expect(text).toContain("<code>cell/set-00/down</code>");
});

const lasting = base.lasting ?? expect.fail("no run without a repair");

test.each([
  ["missed", "up"],
  ["undecided", ""],
] as const)("the CSV lists a budget that only the run without a repair misses: %s", (state, missed) => {
  const rows = [row("server/web/down", { lasting: { ...lasting, state, goals: ["up"] } })];
  const table = failuresTable({ ...healthy, rows });
  expect([...table.rows][0]?.[table.columns.indexOf("goals missed")]).toBe(missed);
});

test.each<[string, Partial<FailureRow>]>([
  ["stays down", { verdict: "stays down", data: { ...base.data, lost: 3 } }],
  ["3 lost", { data: { ...base.data, lost: 3 }, steps: stepsWith({ settled: 0.5 }) }],
  ["50 %", { data: { ...base.data, lost: 3 }, steps: stepsWith({ settled: 0.5 }), lostRequests: 900 }],
  ["900 errors", { data: { ...base.data, lost: 3 }, lostRequests: 900 }],
  ["950 lost", { data: { ...base.data, lost: 950 }, lostRequests: 900 }],
  ["3 lost", { data: { ...base.data, lost: 3 }, lostRequests: 9 }],
  ["(50 %)", { verdict: "no spare", steps: stepsWith({ settled: 0.5 }), lostRequests: 90 }],
  ["30 %", { verdict: "spare fails", lasting: { ...lasting, state: "missed", loss: 0.3 } }],
  ["90 errors", { steps: stepsWith({ slowP99Ms: 2000 }), lostRequests: 90 }],
  ["p99 2 s", { steps: stepsWith({ slowP99Ms: 2000 }), lostRequests: 9 }],
  ["7 late", { data: { ...base.data, late: 7 } }],
])("a cell shows the most serious metric: %s", (text, changes) => {
  expect(cellsOf({ rows: [row("server/web/down", { verdict: "degrades", ...changes })] })[0]?.[1]).toBe(text);
});

const budget = (id: string, values: Partial<BudgetValue>): BudgetValue => ({
  id,
  unit: "ms",
  value: 0,
  min: null,
  max: 1000,
  ...values,
});
const LAG = budget("lag", { value: 4000 });
const SLOW = budget("fast", { value: 2000, errorsCountAsMs: 15_000 });
const TIMEOUT = { ...SLOW, value: 15_020 };
const UP = budget("up", { unit: "share", value: 0.8, min: 0.95, max: null });

test.each<[string, string, BudgetValue[], number]>([
  ["4 s > 1 s", "lag", [SLOW, LAG], 0],
  ["4 s > 1 s", "lag", [LAG], 0.02],
  ["2 s > 1 s", "fast", [SLOW], 0.02],
  ["20 %", "fast", [LAG, TIMEOUT], 0.2],
  ["20 %", "up", [LAG, UP], 0.2],
  ["80 % < 95 %", "up", [UP], 0.02],
])(
  "a weak point shows its missed budget, or the errors that miss it: %s, %s",
  (text, id, budgets, settled) => {
    const missed = { ...base.missed, settled: budgets.map((one) => one.id) };
    const failure = { ...weak("server/web/down", settled), lostRequests: 200, budgets, missed };
    const survey = { ...healthy, rows: [failure] };
    expect(surveySummary(survey).matrix.rows[0]?.cells[0]).toMatchObject({
      text,
      metric: { reason: expect.stringContaining(id) },
    });
    expect(
      cellsOf({
        rows: [{ ...failure, verdict: "short gap", steps: base.steps, missed: base.missed }],
      })[0]?.[1],
    ).toBe("200 errors");
  },
);

test("a weak point without a value of its missed budget shows its errors and names the budget", () => {
  const missed = { ...base.missed, settled: ["up"] };
  const rows = [{ ...weak("server/web/down"), budgets: [], lasting: undefined, missed }];
  expect(surveySummary({ ...healthy, rows }).matrix.rows[0]?.cells[0]).toMatchObject({
    text: "20 %",
    metric: { reason: expect.stringContaining("up") },
  });
});

test.each<[string, FailureRow]>([
  ["severe", weak("server/web/down", 1)],
  ["severe", row("server/web/down", { verdict: "loses data", data: { ...base.data, lost: 3 } })],
  ["serious", weak("server/web/down", 0.2)],
  ["slight", weak("server/web/down", 0.005)],
])("a cell has the grade of its weak point: %s", (grade, failure) => {
  const page = surveyMarkup({ ...healthy, rows: [failure, row("server/api/down")] }).text;
  expect(page.match(/(?<=class="impact-weak )\w+/g)).toEqual([grade]);
});

test("the legend has only the terms that the cells show", () => {
  const late = { verdict: "degrades" as const, data: { ...base.data, late: 7 } };
  const termsOf = (failure: FailureRow) =>
    surveySummary({ ...healthy, rows: [failure] }).legend.map(({ term }) => term);
  expect(termsOf(row("server/web/down"))).toEqual([]);
  expect(termsOf(row("server/web/down", late))).toEqual([]);
  expect(termsOf(row("server/web/down", { ...late, steps: stepsWith({ settled: 0.2 }) }))).toEqual(["%"]);
  expect(termsOf(row("server/web/down", { ...late, verdict: "no spare" }))).toEqual(["( )"]);
});

test("a survey records the time with which errors count in a latency", async () => {
  const trials = shopTrials(["budgets=[{id: fast, figure: latency, step: browse, quantile: 90%, max: 1s}]"]);
  const [down] = (await surveyed(["service/web/down"], trials)).rows;
  expect(down?.budgets).toMatchObject([{ id: "fast", errorsCountAsMs: 15_000 }]);
  expect(down && cellMetric({ ...down, verdict: "spare fails" }).kind).toBe("rate");
});

test.each<Partial<FailureSurvey>>([
  { rows: [base, row("server/web.eu/slow", { lasting: { ...lasting, state: "overloaded" } })] },
  { rows: [base, row("server/web.eu/slow", { untested: "too few requests" })] },
  { rows: [base, row("server/web.eu/slow", { exposed: ["db"] })] },
  { rows: [base, row("server/web.eu/slow", { missed: { ...base.missed, after: ["up"] } })] },
  { rows: [base, row("server/web.eu/slow", { tooQuiet: { ...base.missed, settled: ["sold"] } })] },
  { notRun: [{ id: "server/web.eu/slow", label: "", why: "interrupted" }] },
])("a healthy failure does not hide an open one in its cell (%#)", (changes) => {
  expect(cellsOf(changes)[0]?.[1]).toBe("ok ?");
  expect([healthy, { ...healthy, ...changes }].map((one) => surveySummary(one).tone)).toEqual([
    "good",
    "warn",
  ]);
});

test.each([
  ["campus/a/down", ["up"], "(50 %) ?"],
  ["campus/a/down", [], "(50 %)"],
  ["service/web/down", ["up"], "(50 %)"],
])("an undecided budget leaves expected errors open only for a data centre: %s, %j", (id, settled, text) => {
  const undecided = { ...base.undecided, settled };
  const rows = [row(id, { verdict: "no spare", steps: stepsWith({ settled: 0.5 }), undecided })];
  expect(cellsOf({ rows })[0]?.[1]).toBe(text);
});

const WEAK = [weak("server/web/down"), weak("campus/a/down"), weak("server/web/hangs")];

test("without a search, each row is one weak point, and none claims that no change exists", () => {
  expect(surveySummary({ ...healthy, rows: [...WEAK, base] }).weakPoints).toMatchObject([
    { failures: ["server/web/down", "server/web/hangs"], warnings: [] },
    { failures: ["campus/a/down"], warnings: [] },
  ]);
});

test("a weak point names its components, unless it has all of its row", () => {
  const titlesOf = (...rows: FailureRow[]) =>
    surveySummary({ ...healthy, rows }).weakPoints.map(({ title }) => title);
  expect(titlesOf(weak("campus/a/down"), row("campus/b/down"))).toEqual(["Data centre down (a)"]);
  expect(titlesOf(weak("campus/a/down"), weak("campus/b/down"))).toEqual(["Data centre down"]);
});

test("a row for two equal regions has the name of neither", () => {
  expect(cellsOf({ rows: [row("region/eu/down", { like: ["eu", "us"] })] })).toEqual([["Region ×2", "ok"]]);
});

const browsingAt = (value: number) => base.budgets?.map((budget) => ({ ...budget, value }));

test.each<[string, Partial<FailureRow>]>([
  ["with", { budgets: browsingAt(0.5), missed: { ...base.missed, settled: ["browsing"] } }],
  ["without", { lasting: { ...lasting, state: "missed", goals: ["browsing"], budgets: browsingAt(0.5) } }],
])(
  "the evidence for a change is the budget that the run %s a repair misses, not errors that remain",
  (_, miss) => {
    const errors = { lostRequests: 225, steps: stepsWith({ settled: 1 }) };
    const before = row("server/web/down", { verdict: "spare fails", ...errors, ...miss });
    const rows = [row(before.id, errors)];
    const change = { set: [], changes: [], conditions: [], changesDesign: true, rows };
    const fixes = { weakPoints: [{ failures: [before.id], change }], end: "complete" as const };
    expect(surveySummary({ ...healthy, rows: [before], fixes }).weakPoints[0]?.metrics).toEqual([
      {
        label: expect.stringContaining("browsing"),
        limit: expect.stringContaining("%"),
        before: { text: "50 %", state: "missed" },
        after: { text: "100 %", state: "met" },
      },
    ]);
  },
);

test("lasting errors that a change ends stand beside all errors that remain", () => {
  const before = { ...weak("server/web/down"), lostRequests: 170, steps: stepsWith({ settled: 0.3 }) };
  const rows = [row(before.id, { lostRequests: 160 })];
  const change = { set: [], changes: [], conditions: [], changesDesign: true, rows };
  const fixes = { weakPoints: [{ failures: [before.id], change }], end: "complete" as const };
  expect(surveySummary({ ...healthy, rows: [before], fixes }).weakPoints[0]?.metrics).toMatchObject([
    { before: { text: "30 %" }, after: { text: "0 %" } },
    { before: { text: expect.stringContaining("170") }, after: { text: expect.stringContaining("160") } },
  ]);
});

const missing = (...ids: string[]) => ({ ...base.missed, settled: ids });
const changeWith = (...rows: FailureRow[]): TestedChange => ({
  set: [],
  changes: [],
  conditions: [],
  changesDesign: true,
  rows,
});

test("a lost region shows its outage, and names its data loss", () => {
  const data = { ...base.data, lost: 5 };
  const region = {
    ...weak("region/eu/down", 0.7),
    data,
    lostRequests: 49_500,
    budgets: [LAG],
    missed: missing("lag"),
  };
  expect(cellMetric({ ...region, verdict: "loses data" })).toEqual({
    kind: "rate",
    text: "70 %",
    reason: "data loss",
  });
});

test("every missed budget of a weak point is marked, also without a value, and a met budget is left out", () => {
  const budgets = [LAG, UP, budget("later", {}), budget("met", {})];
  const failure = { ...weak("server/web/down"), budgets, missed: missing("lag", "up", "later", "older") };
  const survey = { ...healthy, rows: [failure] };
  const shown = surveySummary(survey).weakPoints[0]?.metrics.filter(({ before }) => before.state);
  expect(shown?.map(({ before }) => before.text)).toEqual(["4 s", "80 %", "missed", "missed"]);
  expect(surveyMarkup(survey).text.match(/class="missed"[^>]*>✗/g)).toHaveLength(4);
});

test.each<[string, Partial<FailureRow>]>([
  ["met", { budgets: [budget("lag", { value: 900 })] }],
  ["missed", { budgets: [LAG], missed: missing("lag") }],
  ["undecided", { budgets: [budget("lag", { value: 1010 })] }],
  ["undecided", { budgets: [budget("lag", { value: 990 })], undecided: missing("lag") }],
])("a budget has its own state after a change: %s", (state, after) => {
  const before = { ...weak("server/web/down"), budgets: [LAG], missed: missing("lag") };
  const weakPoints = [{ failures: [before.id], change: changeWith(row(before.id, after)) }];
  const summary = surveySummary({ ...healthy, rows: [before], fixes: { weakPoints, end: "complete" } });
  expect(summary.weakPoints[0]?.metrics[0]?.after?.state).toBe(state);
});

test("the combined change says why it leaves out each weak point, and repeats no doubt", () => {
  const change = changeWith(row("server/web/down", { untested: "too few requests" }));
  const together = {
    ...change,
    unrepaired: [],
    budgets: { missed: [], undecided: [], missedBefore: [] },
    command: "",
  };
  const rows = [weak("server/web/down", 0.9), weak("region/eu/down", 0.5), weak("campus/a/down")];
  const weakPoints = [
    { failures: ["server/web/down"], change },
    { failures: ["region/eu/down"], change: changeWith(), isLeftOut: true as const },
    { failures: ["campus/a/down"], end: "complete" as const },
  ];
  const textOf = (count: number) =>
    surveySummary({
      ...healthy,
      rows,
      fixes: { weakPoints: weakPoints.slice(0, count), together, end: "complete" },
    }).together?.text;
  expect(textOf(3)).toMatch(/\bB [^.]*another region.* C [^.]*no change/);
  expect(textOf(1)).not.toMatch(/left out|too few requests/);
});

test("no text names the budget that a survey adds for a core request type", async () => {
  const trials = shopTrials([
    "requests.order={core: true, does: [call: till]}",
    "traffic.order={background: [{rate: 5/s}]}",
    "services.till={servers: 1, threads: 10, does: [logic: 2ms]}",
    "failures={survive: [server/till/down]}",
  ]);
  const survey = await surveyed(["server/till/down"], trials);
  expect(survey.rows[0]?.lasting).toMatchObject({ state: "missed", goals: ["core-order"] });
  const rows = survey.rows.map((one) => ({ ...one, verdict: "spare fails" as const }));
  const text = [...surveyLines({ ...survey, rows }, true), surveyMarkup({ ...survey, rows }).text].join("\n");
  // Only a command may have the id, because it defines the budget.
  expect(text.replace(/hongbao run .*/g, "")).not.toContain("core-order");
});

test("a terminal folds only the healthy rows of a long matrix", () => {
  const rows = [...WEAK, ...Array.from({ length: 50 }, (_, i) => row(`server/s${i}/down`))];
  expect(outputsOf({ ...healthy, rows }).map((text) => text.includes("s49"))).toEqual([false, true]);
});

test("conditions, prices and what the combined changes leave open are never folded", () => {
  const change: TestedChange = {
    set: ["services.web.servers=4"],
    changes: ["1 more server"],
    conditions: [{ kind: "", text: "the racks have room" }],
    cost: { amount: 120, unit: "EUR/month" },
    unpriced: ["cores of db"],
    changesDesign: true,
    rows: [row("server/web/down")],
  };
  const budgets = { missed: ["broken"], undecided: ["close"], missedBefore: [] };
  const fixes: FailureSurvey["fixes"] = {
    weakPoints: [
      { failures: ["server/web/down", "server/web/hangs"], change },
      { failures: ["campus/a/down"], end: "limited" },
    ],
    together: { ...change, unrepaired: ["server/web/hangs"], budgets, command: "ask again" },
    end: "limited",
  };
  const survey = { ...healthy, rows: WEAK, fixes };
  expect(surveySummary(survey).weakPoints[0]?.metrics).toMatchObject([
    { before: { text: "20 %" }, after: { text: "0 %" } },
  ]);
  for (const text of outputsOf(survey))
    for (const fact of [
      "servers=4",
      "racks",
      "+120 EUR/month",
      "cores of db",
      "design work",
      "limit",
      "1 of 2",
      "broken",
      "close",
    ])
      expect(text).toContain(fact);
  for (const text of [surveyLines(survey, false).join(), surveyMarkup(survey).text])
    expect(text).toContain("ask again");
});

const lostRegion = (...set: string[]) =>
  surveyed(["region/us"], shopTrials([...TWO_REGIONS.slice(0, 3), ...set]));

test("a lost region shows the assumption that its data is in the other region, if it has data", async () => {
  const sizes = ["web", "stock"].map((name) => `services.${name}.servers={us: 2, eu: 2}`);
  const survey = await lostRegion(...sizes, "sets.count=2", "services.stock.does=[write: 1]");
  const assumption = survey.rows[0]?.assumes?.find(({ key }) => key === "access.elsewhere");
  for (const text of outputsOf(survey))
    expect(text).toContain(assumption?.text ?? expect.fail("no assumption"));
  expect((await lostRegion(...sizes)).rows[0]?.assumes).toBeUndefined();
});

test("a row names the service that its run saw down or saturated", async () => {
  const down = await lostRegion(
    "services.web.servers={us: 2, eu: 2}",
    "services.web.calls={stock: {timeout: 100ms}}",
    "services.stock.servers={us: 2}",
  );
  expect(down.rows[0]?.observed).toEqual([{ state: "down", name: expect.stringContaining("stock") }]);
  const small = shopTrials(["services.stock={servers: 2, threads: 1, does: [logic: 130ms]}"]);
  expect((await surveyed(["server/stock/down"], small)).rows[0]?.observed).toEqual([
    { state: "saturated", name: expect.stringContaining("stock") },
  ]);
  expect(base.observed).toBeUndefined();
});

test("a service that hangs with idle cores is not saturated, although it refuses calls", async () => {
  const trials = shopTrials([
    "requests.browse.does=[call: stock]",
    "services.stock={servers: 1, cores: 1, threads: 10, queue: 5, does: [logic: 2ms]}",
  ]);
  const { observed = [] } = (await surveyed(["service/stock/hangs"], trials)).rows[0] ?? {};
  expect(observed.filter(({ name }) => name.includes("stock"))).toEqual([{ state: "down", name: "stock" }]);
});

test.each([
  ["8", true],
  ["2", false],
])("the combined change names its value of a key only if the changes differ: 2 and %s", (cores, isNamed) => {
  const changeTo = (count: string) => ({ ...changeWith(), set: [`databases.db.cores=${count}`] });
  const budgets = { missed: [], undecided: [], missedBefore: [] };
  const together = { ...changeTo(cores), unrepaired: [], budgets, command: "" };
  const rows = [weak("server/web/down"), weak("campus/a/down")];
  const weakPoints = rows.map(({ id }, i) => ({ failures: [id], change: changeTo(i === 0 ? "2" : cores) }));
  const summary = surveySummary({ ...healthy, rows, fixes: { weakPoints, together, end: "complete" } });
  expect(summary.together?.text.includes(`databases.db.cores=${cores}`)).toBe(isNamed);
});

test("a weak point has the command of the run whose errors it shows after its change", () => {
  const before = weak("server/web/down");
  const after = row(before.id, { lostRequests: 9, peakRun: { atMs: 56_000, command: "run at the peak" } });
  const weakPoints = [{ failures: [before.id], change: changeWith(after) }];
  const { text } = surveyMarkup({ ...healthy, rows: [before], fixes: { weakPoints, end: "complete" } });
  expect(/<article.*?<\/article>/s.exec(text)?.[0]).toContain("run at the peak");
});

test.each([
  [{ lost: [0.2, 0], overdue: [0, 9] }, "lost"],
  [{ lost: [0.001, 0], overdue: [0, 9] }, "overdue"],
  [{ lost: [0.001, 0], overdue: [0, 0] }, "lost"],
  [{ lost: [0, 0], overdue: [0, 0] }, undefined],
])("the chart of a weak point shows its errors, or else its overdue messages: %j", (strip, series) => {
  const { text } = surveyMarkup({ ...healthy, rows: [{ ...weak("server/web/down"), strip }] });
  expect(/class="failure-chart (\w+)/.exec(text)?.[1]).toBe(series);
});
