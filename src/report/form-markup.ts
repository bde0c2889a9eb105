import { asSentence } from "../answer/form/cells.ts";
import { noteLabel, noteText } from "../answer/form/note-codes.ts";
import { isFact, linesTable, whatIfTable } from "../answer/form/tables.ts";
import type { Explanation, Line } from "../result/form.ts";
import type { ReportCell } from "../result/report-table.ts";
import { html, type Markup } from "./markup.ts";
import { sentence } from "./sentence.ts";
import { tableMarkup } from "./table-markup.ts";

/** Warnings and joint fixes are long, and none may be cut. */
const TEXT_MAX = 1000;

const text = (cell: ReportCell = ""): Markup => sentence(asSentence(cell), TEXT_MAX);

/** @param extra returns what follows the text of a line, such as a button */
export function linesMarkup(
  { lines, tone }: Pick<Explanation, "lines" | "tone">,
  extra: (line: Line) => Markup | null = () => null,
): Markup | null {
  const { rows } = linesTable(lines);
  const items = lines.map((line, i) => {
    const [label] = rows[i] ?? [];
    const look =
      line.kind === "incomplete"
        ? "bad"
        : line.kind === "goals" || line.kind === "noVerdict"
          ? tone
          : isFact(line)
            ? "fact"
            : "";
    return html`${label === "" ? null : html`<dt class="${look}">${text(label)}</dt>`}<dd data-line="${line.kind}">${text(line.text)}${extra(line)}</dd>`;
  });
  return lines.length === 0 ? null : html`<dl class="form-lines">${items}</dl>`;
}

function whatIfMarkup(form: Explanation): Markup | null {
  const table = whatIfTable(form);
  const rows = table.rows.map((row, r) =>
    row.map((cell, i) => {
      const { state, isMore } = form.rows[r]?.cells[i - 1] ?? {};
      return html`<span class="cell-${state ?? (isMore ? "more" : "plain")}">${text(cell)}</span>`;
    }),
  );
  const shown = {
    ...table,
    caption: "What if: each column is a simulated run",
    columns: ["Goal or count", ...table.columns.slice(1)],
    rows,
    look: "numbers",
  };
  return rows.length === 0 ? null : html`<div class="form-table">${tableMarkup(shown)}</div>`;
}

export function notesMarkup({ notes, columns }: Pick<Explanation, "notes" | "columns">): Markup | null {
  const items = notes.map(
    (one) =>
      html`<dt class="${one.level === "warning" ? "warn" : "fact"}">${noteLabel(one)}</dt><dd data-note="${one.code}">${text(noteText(one, columns))}</dd>`,
  );
  return notes.length === 0 ? null : html`<dl class="form-lines form-notes">${items}</dl>`;
}

/** The labelled lines, the table "What if" and the notes. */
export const explanationMarkup = (form: Explanation, extra?: (line: Line) => Markup | null): Markup =>
  html`${linesMarkup(form, extra)}${whatIfMarkup(form)}${notesMarkup(form)}`;
