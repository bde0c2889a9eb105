import { commandOn } from "../../answer/first/next-question.ts";
import { isFact } from "../../answer/form/tables.ts";
import type { Explanation, Line, Note } from "../../result/form.ts";
import { explanationMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import type { View } from "../view.ts";
import { tryIt } from "./try-it.ts";

/** Causes and fixes, the table that compares their runs, and the notes on these runs. */
export function why({ result, answers }: View, form: Explanation): Markup | null {
  const lines = form.lines.filter(({ question }) => question === "why" || question === "help");
  if (lines.length === 0) return null;
  const notes = form.notes.filter((one) => !isOnRun(one));
  const link = (line: Line) => {
    const column = form.columns.find(({ id }) => id === line.column);
    return column === undefined || isFact(line) ? null : tryIt(column.set);
  };
  const open = (["why", "cure"] as const).filter(
    (question) => !answers.some((of) => of.question === question),
  );
  return html`<section id="why" aria-labelledby="why-title"><h2 id="why-title">Causes and fixes</h2>
${explanationMarkup({ ...form, lines, notes }, link)}
${open.map((question) => html`<p class="note">${question === "why" ? "To try more causes" : "To try more changes"}, with more seeds: <code>${commandOn(result, "ask", question)}</code></p>`)}</section>`;
}

/** Notes on the run itself stand at the top of the page. */
export const isOnRun = ({ columns }: Note): boolean => columns.length === 0;
