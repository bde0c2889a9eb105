import { commandOn } from "../../findings/first-screen/next-question.ts";
import { isFact } from "../../findings/form/tables.ts";
import type { Explanation, Line, Note } from "../../result/schema/form.ts";
import { explanationMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import type { View } from "../view.ts";
import { tryIt } from "./try-it.ts";

/** The table of all runs, and the notes on these runs. The table also names the runs that are on the first screen. */
export function why({ result, answers }: View, form: Explanation, onTop: readonly Line[]): Markup | null {
  const lines = [
    ...onTop.filter(({ column }) => column !== undefined),
    ...form.lines.filter(({ question }) => question === "why" || question === "help"),
  ];
  const notes = form.notes.filter((one) => !isOnRun(one));
  if (lines.length + notes.length === 0) return null;
  const open = (["why", "cure"] as const).filter(
    (question) => !answers.some((of) => of.question === question),
  );
  return html`<section id="why" aria-labelledby="why-title"><h2 id="why-title">Causes and fixes</h2>
${explanationMarkup({ ...form, lines, notes }, tryIt)}
${open.map((question) => html`<p class="note">${question === "why" ? "To test more causes" : "To test more fixes"}, with more seeds: <code>${commandOn(result, "ask", question)}</code></p>`)}</section>`;
}

/** Notes on the run itself are shown with its impact. */
export const isOnRun = ({ columns }: Note): boolean => columns.length === 0;

/** The link that simulates the change of a line. */
export function tryLink({ columns }: Explanation, line: Line): Markup | null {
  const column = columns.find(({ id }) => id === line.column);
  return column === undefined || isFact(line) ? null : tryIt(column.set);
}
