import { noteLabel, noteText } from "../findings/form/note-codes.ts";
import { isFact, linesTable } from "../findings/form/tables.ts";
import type { Column, Explanation, Line } from "../result/schema/form.ts";
import { html, type Markup } from "./markup.ts";
import { runsTable } from "./runs-table.ts";
import { wholeSentence as text } from "./sentence.ts";
import { folded } from "./table-markup.ts";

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

/**
 * The labelled lines, the table of runs and the notes. Changes that did not help are folded.
 *
 * @param link returns the link that tries these overrides
 */
export function explanationMarkup(form: Explanation, link?: (set: Column["set"]) => Markup): Markup {
  const others = form.lines.filter(({ column }) => column === undefined);
  const tried = others.filter(({ kind }) => kind === "tried");
  const lines = others.filter((line) => !tried.includes(line));
  return html`${linesMarkup({ ...form, lines })}${runsTable(form, link)}${notesMarkup(form)}${folded("Other changes that were tested", linesMarkup({ ...form, lines: tried }))}`;
}
