import type { AskResult, Tried } from "../../result/ask/asked.ts";
import { listText } from "../../result/listed.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { bar, html, type Markup } from "../markup.ts";
import { tableMarkup } from "../table-markup.ts";
import { countLabel } from "../words.ts";
import { planSheet } from "./plan-sheet.ts";

const TITLES: Readonly<Record<string, string>> = {
  why: "What did each missed goal depend on?",
  cure: "What would have met it?",
  edge: "How long a fault or peak does it recover from?",
  room: "How much more load can it take?",
  plan: "What can operators do?",
  settings: "Which settings meet the goals?",
  guesses: "What should be measured first?",
};

/** All answers of `hongbao ask` about the run, with the runs that support them. */
export function answersFound(answers: readonly AskResult[]): Markup {
  return html`${answers.map(
    ({
      question,
      headline,
      told: details,
      plan,
      tries,
      form,
    }) => html`<h3>${TITLES[question] ?? question}</h3>
${form === undefined ? html`<p>${[headline, ...details].map((line) => html`<bdi>${line}</bdi> `)}</p>` : html`${linesMarkup(form)}${notesMarkup(form)}`}
${plan === undefined ? null : planSheet(plan)}${triesTable(tries)}`,
  )}`;
}

export function triesTable(tries: readonly Tried[]) {
  const total = (counts: Readonly<Record<string, number>>) =>
    Object.values(counts).reduce((sum, count) => sum + count, 0);
  const most = Math.max(1, ...tries.map(({ people }) => total(people.unanswered)));
  const goalsThat = ({ goals }: Tried, state: string) =>
    listText(
      Object.entries(goals).flatMap(([id, of]) => (of === state ? [id] : [])),
      8,
    ) || "none";
  const unansweredCount = ({ people }: Tried) => total(people.unanswered);
  const columns: readonly (readonly [name: string, cell: (attempt: Tried) => string | Markup])[] = [
    ["run", ({ what }) => what],
    // Runs that ended once a goal was missed have no counts.
    [
      "seeds",
      ({ seeds, bySeed = seeds }) =>
        `${countLabel(seeds.length)}${bySeed.length < seeds.length ? ` (${bySeed.length} counted)` : ""}`,
    ],
    [
      "no answer",
      // A bar needs another bar to compare with.
      (attempt) =>
        tries.length === 1
          ? countLabel(unansweredCount(attempt))
          : html`<span class="gauge">${bar(unansweredCount(attempt) / most, "var(--lost)")} ${countLabel(unansweredCount(attempt))}</span>`,
    ],
    ["over 10 s", ({ people }) => countLabel(total(people.waited))],
    ["late or missing", ({ people }) => countLabel(total(people.late))],
    ["goals missed", (attempt) => goalsThat(attempt, "missed")],
    ["undecided", (attempt) => goalsThat(attempt, "edge")],
  ];
  const isEmpty = (cell: string | Markup) => cell === "0" || cell === "none";
  const shownColumns = columns.filter(
    ([name, cell]) => name === "goals missed" || tries.some((attempt) => !isEmpty(cell(attempt))),
  );
  return tableMarkup({
    caption: `${tries.length === 1 ? "The run" : "The run with different changes"}. Numbers of requests are means over the seeds; sentences tell of the first seed.`,
    columns: shownColumns.map(([name]) => name),
    rows: tries.map((attempt) => shownColumns.map(([, cell]) => cell(attempt))),
  });
}
