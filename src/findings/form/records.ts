import { sort } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Column, Explanation, Note, StoredExplanation } from "../../result/schema/form.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { capitalised, plainText } from "../../result/text/message.ts";
import { cellText, type ReportCell } from "../../result/text/report-table.ts";
import type { FindingOf } from "../run/finding.ts";
import { asSentence, present } from "./cells.ts";
import { formOf } from "./form.ts";
import { mergedNotes, noteLabel, noteText } from "./note-codes.ts";
import { isFact } from "./tables.ts";
import { trialLines } from "./trial-lines.ts";
import { trialNotes } from "./trial-notes.ts";
import { fixTrial, ownColumn } from "./trials.ts";
import { isSubRow, MORE_MARK, rowsOf, verdictInRuns } from "./what-if.ts";

export type FindingRecord = NonNullable<Result["findings"]>[number];

const ORDER: readonly FindingRecord["question"][] = ["what", "why", "help", "sure", "when"];

/** Programs know these notes by the kinds that they had as sentences. */
const KNOWN_AS: Readonly<Record<string, Pick<FindingRecord, "question" | "kind">>> = {
  chance: { question: "sure", kind: "otherSeeds" },
  assumed: { question: "what", kind: "assumes" },
  unexplained: { question: "why", kind: "lossesUnexplained" },
};

/** The form as the list of texts that `result.json` holds. */
export function findingRecords(result: Result): FindingRecord[] {
  const form = formOf(result);
  const moments = form.timeline.map(
    ({ atMs, label, text }): FindingRecord => ({
      question: "when",
      kind: "moment",
      text: `${timeOfDay(result.clock.start, atMs)} ${label}: ${plainText(text)}`,
    }),
  );
  return sort([...recordsOf(form), ...moments], ({ question }) => ORDER.indexOf(question));
}

/** A text for each line and note. That of a cause or a change has its facts, its cells and its notes. */
export function recordsOf(form: Explanation): FindingRecord[] {
  const lines = form.lines
    .filter((line) => !isFact(line))
    .map(({ question, kind, label, text, column: id }) => {
      const column = form.columns.find((one) => one.id === id);
      const own = `${label}: ${asFullSentence(text)}`;
      return column
        ? { question, kind, text: `${own} ${columnText(form, column)}`, set: column.set }
        : { question, kind, text: own };
    });
  return [...lines, ...form.notes.filter(({ columns }) => columns.length === 0).map(noteRecord)];
}

export const noteRecord = (one: Note): FindingRecord => ({
  ...(KNOWN_AS[one.code] ?? { question: "sure", kind: one.code }),
  text: `${noteLabel(one)} ${asFullSentence(noteText(one))}`,
});

const asFullSentence = (text: ReportCell): string => cellText(text).replace(/\.?$/, ".");

/** "With it, budget “up” is met in 3 of 3 runs; errors: 1,220 instead of 11,300." */
function columnText(
  { lines, columns, rows, notes }: Omit<Explanation, "verdict" | "tone">,
  column: Column,
): string {
  const changes = rows.flatMap((row) => {
    const was = row.cells[0];
    const is = row.cells[columns.indexOf(column)];
    if (was === undefined || is === undefined || (isSubRow(row) && !is.isMore)) return [];
    if (row.kind === "seeds") return [];
    if (row.kind === "goal")
      return is.state === "met" && was.state === "met"
        ? []
        : `${row.label} ${is.state === "unknown" ? "has" : "is"} ${verdictInRuns(is)}`;
    const label = isSubRow(row) ? `errors ${row.label}` : row.label;
    return is.value === undefined || is.value + (was.value ?? 0) === 0
      ? []
      : `${label}: ${plainText(asSentence(is.text).filter((part) => part !== MORE_MARK))} instead of ${cellText(was.text)}`;
  });
  const facts = lines.filter((line) => line.column === column.id && isFact(line) && line.goals === undefined);
  return present([
    ...facts.map(({ label, text }) => `${capitalised(label)}: ${asFullSentence(text)}`),
    changes.length > 0 &&
      `${["remedy", "rejected"].includes(column.kind) ? "With" : "Without"} it, ${changes.join("; ")}.`,
    ...notes.map((one) => one.columns.includes(column.id) && noteRecord(one).text),
  ]).join(" ");
}

/** The column of a single change as a text, for questions whose answers are sentences. */
export function effectText(run: Result, finding: FindingOf<"remedy" | "harmful">): string {
  const result = { ...run, cures: [finding.cure] };
  const trial = fixTrial(result, finding);
  const { column } = trial;
  const effect = columnText(
    {
      lines: trialLines(result, trial),
      columns: [ownColumn(result), column],
      rows: rowsOf(result, [trial]),
      notes: finding.kind === "remedy" ? mergedNotes(trialNotes(result, trial)) : [],
    },
    column,
  );
  return finding.kind === "harmful" && finding.hint ? `${effect} ${capitalised(finding.hint)}.` : effect;
}

/** An explanation with plain texts, as the document of an answer holds it. */
export function storedExplanation({
  verdict,
  tone,
  lines,
  columns,
  rows,
  notes,
}: Explanation): StoredExplanation {
  const plain = <Item extends { readonly text: ReportCell }>(item: Item) => ({
    ...item,
    text: cellText(item.text),
  });
  return {
    verdict,
    tone,
    lines: lines.map(plain),
    columns: [...columns],
    rows: rows.map((row) => ({ ...row, cells: row.cells.map(plain) })),
    notes: notes.map(plain),
  };
}
