import { expect, test } from "vitest";
import { explanationOf } from "../../src/findings/form/form.ts";
import { runsTable } from "../../src/report/runs-table.ts";
import { peopleOf } from "../../src/result/derived/people-of.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Cell, Explanation, Row } from "../../src/result/schema/form.ts";
import { stepsOf } from "../../src/result/steps.ts";
import { stored } from "../findings/stored.ts";

const counts = (kind: Row["kind"], now: number, ...others: number[]): Row => ({
  kind,
  label: kind,
  cells: [now, ...others].map((value) => ({ text: String(value), value, isMore: value > now })),
});
const budget = (about: string, ...states: Cell["state"][]): Row => ({
  kind: "goal",
  about,
  label: about,
  cells: states.map((state) => ({ text: "", state })),
});
const FORM: Explanation = {
  verdict: "missed",
  tone: "bad",
  columns: (["run", "cause", "remedy"] as const).map((kind) => ({
    id: kind,
    kind,
    title: kind,
    set: [kind],
    k: 1,
  })),
  lines: [{ question: "help", kind: "condition", column: "remedy", label: "only if", text: "it is allowed" }],
  rows: [
    budget("missed", "missed", "met", "met"),
    budget("close", "met", "met", "undecided"),
    budget("easy", "met", "met", "met"),
    counts("unanswered", 200, 20, 50),
    counts("degraded", 0, 0, 90),
    counts("late", 7, 7, 7),
  ],
  notes: [],
};
const found = (pattern: RegExp) => [...new Set(runsTable(FORM)?.text.match(pattern))];

test("The columns are the errors, the budgets that some run does not meet, and the counts that a fix raises.", () => {
  expect(found(/(?<=data-th=")[^"]+/g)).toEqual(["Errors", "“missed”", "“close”", "Degraded"]);
});

test("The bar of a cause shows the errors that it causes, and that of a fix the errors that are left.", () => {
  expect(found(/(?<=width=")[\d.]+/g).map(Number)).toEqual([100, 90, 25]);
});

test("A fix keeps its condition and its undecided verdict.", () => {
  expect(found(/data-fact="condition"|cell-undecided/g)).toHaveLength(2);
});

test("A change that adds over a tenth to the errors gets a row, and another change only a line.", () => {
  const shop = stored("shop");
  const tried = [1.05, 2].map((factor) => {
    const unanswered = Object.fromEntries(
      stepsOf(shop).map((step) => [step, factor * unansweredRequests(shop, step).value]),
    );
    const evidence = {
      k: shop.scale.k,
      seeds: 1,
      goals: {},
      caveats: [],
      people: { ...peopleOf(shop), unanswered },
    };
    return { what: String(factor), set: [`x=${factor}`], meets: [], helps: false, evidence };
  });
  const { lines } = explanationOf({ ...shop, search: { tried } }, ["help"], { hasAllRuns: true });
  expect(lines.slice(-2)).toMatchObject([
    { kind: "rejected", text: "2" },
    { kind: "tried", text: "1.05" },
  ]);
});
