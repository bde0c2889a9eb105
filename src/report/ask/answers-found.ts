import { sum } from "d3-array";
import type { AskResult, Tried } from "../../result/ask/asked.ts";
import { sentencesAfterHeadline } from "../../result/ask/sentences.ts";
import { listText } from "../../result/text/listed.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { bar, html, type Markup } from "../markup.ts";
import { tableMarkup } from "../table-markup.ts";
import { countLabel } from "../words.ts";
import { planSheet } from "./plan-sheet.ts";

const TITLES: Readonly<Record<string, string>> = {
  why: "What caused each missed budget?",
  cure: "Which fixes would meet the budgets?",
  edge: "How long can a fault last before the system no longer recovers?",
  room: "How much headroom is there for more load?",
  plan: "What can operators do?",
  settings: "Which settings meet the budgets?",
  guesses: "What should be measured first?",
};

/** All answers of `hongbao ask` about the run, with the runs that support them. */
export function answersFound(answers: readonly AskResult[]): Markup {
  return html`${answers.map(
    ({ question, headline, findings, plan, tries, form }) => html`<h3>${TITLES[question] ?? question}</h3>
${form === undefined ? html`<p>${[headline, ...sentencesAfterHeadline({ findings })].map((line) => html`<bdi>${line}</bdi> `)}</p>` : html`${linesMarkup(form)}${notesMarkup(form)}`}
${plan === undefined ? null : planSheet(plan)}${triesTable(tries)}`,
  )}`;
}

const MISSED_COLUMN = "budgets missed";

export function triesTable(tries: readonly Tried[]) {
  const total = (counts: Readonly<Record<string, number>>) => sum(Object.values(counts));
  const most = Math.max(1, ...tries.map(({ people }) => total(people.unanswered)));
  const goalsThat = ({ goals }: Tried, state: string) =>
    listText(
      Object.entries(goals).flatMap(([id, of]) => (of === state ? [id] : [])),
      8,
    ) || "none";
  const unansweredCount = ({ people }: Tried) => total(people.unanswered);
  const columns: readonly (readonly [name: string, cell: (attempt: Tried) => string | Markup])[] = [
    ["variant", ({ what }) => what],
    // Runs that ended once a goal was missed have no counts.
    [
      "runs",
      ({ seeds, bySeed }) =>
        `${countLabel(seeds.length)}${bySeed.length < seeds.length ? ` (${bySeed.length} complete)` : ""}`,
    ],
    [
      "errors",
      // A bar needs another bar to compare with.
      (attempt) =>
        tries.length === 1
          ? countLabel(unansweredCount(attempt))
          : html`<span class="gauge">${bar(unansweredCount(attempt) / most, "var(--lost)")} ${countLabel(unansweredCount(attempt))}</span>`,
    ],
    ["responses slower than 10 s", ({ people }) => countLabel(total(people.waited))],
    ["late or missing messages", ({ people }) => countLabel(total(people.late))],
    [MISSED_COLUMN, (attempt) => goalsThat(attempt, "missed")],
    ["budgets undecided", (attempt) => goalsThat(attempt, "edge")],
  ];
  const isEmpty = (cell: string | Markup) => cell === "0" || cell === "none";
  const shownColumns = columns.filter(
    ([name, cell]) => name === MISSED_COLUMN || tries.some((attempt) => !isEmpty(cell(attempt))),
  );
  return tableMarkup({
    caption:
      "Counts in this table are averages over runs with different seeds. Any counts in the text above are those of the first run.",
    columns: shownColumns.map(([name]) => name),
    rows: tries.map((attempt) => shownColumns.map(([, cell]) => cell(attempt))),
  });
}
