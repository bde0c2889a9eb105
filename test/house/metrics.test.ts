/** Code asks for the traits of a budget's metric, and not for its name. */
import { expect, test } from "vitest";
import { BUDGET_FIGURES } from "../../src/result/figures/budget-figures.ts";
import { occurrences, sources } from "./sources.ts";

/** The files that may name metrics, and why. */
const EXCEPTIONS = {
  "src/result/figures/budget-figures.ts": "their traits",
  "src/scenario/parts/budgets.ts": "their keys",
  "src/run/metrics/": "their measurements",
  "src/run/left-open/left-open.ts": "their doubts",
  "src/scenario/budgets/limits-of.ts": "the stored ids of the metrics that every run has",
  "src/result/schema/miss.ts": "the stored names of a curve",
  "src/run/miss/curve.ts": "the stored names of a curve",
  "src/scenario/hints/": "corrections of what a file has written",
  "src/scenario/schema/overridden-budget.ts": "corrections of what a file has written",
  "src/scenario/schema/gala-words.ts": "the words that a message leaves out",
  "src/web/editor/page/panel/budgets.ts": "the buttons that write a budget",
};

/** Names that results also use for counts, events or series. They count only beside the word `figure`. */
const HOMONYMS =
  `latency availability refused failed recovery lag lostWrites staleReads lateCredits moneyRight soldOut lapsed count
  utilisation rto goodput amplification`.split(/\s+/);

const NAMES = Object.keys(BUDGET_FIGURES);
const ANY = `"(?:${NAMES.join("|")})"`;
const DISTINCT = `(?:${NAMES.filter((name) => !HOMONYMS.includes(name)).join("|")})`;

/** `figure: "queueAge"` writes a new budget, which is allowed. */
const BY_NAME = new RegExp(
  [
    `(?<!figure: )"${DISTINCT}"`,
    `^\\s*${DISTINCT}[:(]`,
    `\\bfigure"?\\)? [!=]== ${ANY}`,
    `figure: ${ANY} *(?:\\||\\}>)`,
    `${ANY}\\]\\.includes\\(.*\\bfigure\\)`,
    `switch \\((?:budget|goal)\\.figure\\)`,
  ].join("|"),
);

const files = sources("src").filter(({ path }) => !path.includes("/lab/"));
const below = (start: string) => files.filter(({ path }) => path.startsWith(start));

test("only the listed files name a metric", () => {
  const excepted = new Set(Object.keys(EXCEPTIONS).flatMap(below));
  expect(
    occurrences(
      files.filter((file) => !excepted.has(file)),
      BY_NAME,
    ),
  ).toEqual([]);
});

test("each listed file does name one", () => {
  expect(Object.keys(EXCEPTIONS).filter((start) => occurrences(below(start), BY_NAME).length === 0)).toEqual(
    [],
  );
});

test.each([
  'if (budget.figure !== "latency") return;',
  'wordAt(budget, "figure") === "lag"',
  'const LATE = ["lateRecords", "lateCredits"];',
  '["rto", "lag"].includes(goal.figure)',
  'type Of = Extract<Budget, { figure: "count" }>;',
  "switch (budget.figure) {",
  "  queueAge: [],",
])("%s names a metric", (line) => {
  expect(line).toMatch(BY_NAME);
});
