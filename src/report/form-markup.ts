import { asSentence } from "../findings/form/cells.ts";
import { noteLabel, noteText } from "../findings/form/note-codes.ts";
import { isFact, linesTable, whatIfTable } from "../findings/form/tables.ts";
import type { Column, Explanation, Line } from "../result/schema/form.ts";
import type { ReportCell } from "../result/text/report-table.ts";
import { html, type Markup } from "./markup.ts";
import { sentence } from "./sentence.ts";
import { tableMarkup } from "./table-markup.ts";
import { withNbsp } from "./words.ts";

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
    const style =
      line.kind === "incomplete"
        ? "bad"
        : line.kind === "goals" || line.kind === "noVerdict"
          ? tone
          : isFact(line)
            ? "fact"
            : "";
    return html`${label === "" ? null : html`<dt class="${style}">${text(label)}</dt>`}<dd data-line="${line.kind}">${text(line.text)}${extra(line)}</dd>`;
  });
  return lines.length === 0 ? null : html`<dl class="form-lines">${items}</dl>`;
}

/** The title of a column, above the change that it tests if one of `lines` names it. */
function columnHead({ id, title }: Column, lines: readonly Line[]): Markup {
  const change = lines.find((line) => line.column === id && !isFact(line));
  return html`<bdi>${withNbsp(title)}</bdi>${change && html`<small>${text(change.text)}</small>`}`;
}

/** @param distant lines that the page shows far from the table */
function whatIfMarkup(form: Explanation, distant: readonly Line[]): Markup | null {
  const table = whatIfTable(form);
  const rows = table.rows.map((row, r) =>
    row.map((cell, i) => {
      const { state, isMore } = form.rows[r]?.cells[i - 1] ?? {};
      return html`<span class="cell-${state ?? (isMore ? "more" : "plain")}">${text(i === 0 && typeof cell === "string" ? withNbsp(cell) : cell)}</span>`;
    }),
  );
  const shown = {
    ...table,
    caption: "This run, compared with runs in which something was changed",
    columns: ["Metric", ...table.columns.slice(1)],
    ...(distant.length > 0 && {
      heads: [html`Metric`, ...form.columns.map((one) => columnHead(one, distant))],
    }),
    rows,
    style: "numbers",
  };
  return rows.length === 0 ? null : html`<div class="form-table">${tableMarkup(shown)}</div>`;
}

const NOTE_LABELS = {
  warning: html`<dt class="warn">Warning</dt>`,
  note: html`<dt class="fact">Note</dt>`,
};

export function notesMarkup({ notes, columns }: Pick<Explanation, "notes" | "columns">): Markup | null {
  const items = notes.map(
    (one) =>
      html`${NOTE_LABELS[one.level]}<dd data-note="${one.code}">${text(noteText(one, columns))} <small class="note-code">In the manual: <code>${noteLabel(one)}</code></small></dd>`,
  );
  return notes.length === 0 ? null : html`<dl class="form-lines form-notes">${items}</dl>`;
}

/** The labelled lines, the table "What if" and the notes. */
export const explanationMarkup = (
  form: Explanation,
  extra?: (line: Line) => Markup | null,
  distant: readonly Line[] = [],
): Markup => html`${linesMarkup(form, extra)}${whatIfMarkup(form, distant)}${notesMarkup(form)}`;
