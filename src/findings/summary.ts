import type { Result } from "../result/result.ts";
import type { Explanation, Line } from "../result/schema/form.ts";
import { withFile } from "../result/text/command-text.ts";
import { cellText } from "../result/text/report-table.ts";
import { fittedTable, PAINT } from "../result/text/terminal-table.ts";
import { plainLine, wrapped } from "../result/text/terminal-text.ts";
import { describedIn } from "./first-screen/about.ts";
import { linePicture } from "./first-screen/line-picture.ts";
import { present } from "./form/cells.ts";
import { brief, explanationOf, type Form, formOf } from "./form/form.ts";
import { openingLines } from "./form/opening-lines.ts";
import {
  commandsTable,
  goalsTable,
  isFact,
  linesTable,
  notesTable,
  requestsTable,
  runTitle,
  timelineTable,
  whatIfTable,
} from "./form/tables.ts";
import { ENTRIES_MAX } from "./form/timeline.ts";
import { withoutNeedlessIds } from "./form/without-ids.ts";
import { isTooCoarse, judgementOf } from "./judgement.ts";

export interface SummaryOptions {
  /** Whether to mark the verdict with terminal colours. */
  colour: boolean;
  /** The scenario's file as a command names it, for results that do not know it; default FILE. */
  file?: string;
  /** Notes on the scenario. */
  notes?: readonly string[];
  /** Lines that say where files were written. Only commands follow them. */
  footer?: readonly string[];
}

/** The opening is printed before the labels of causes and fixes are known, so all labels get this width. */
const LABEL_COLUMNS = 11;

/** Maximum length of the description below the title, in characters. */
const DESCRIPTION_MAX = 240;

/** Goals that are met are listed up to this number. */
const GOALS_MAX = 5;

/** The form of a result for a terminal. */
export function summary(result: Result, options: SummaryOptions): string {
  return `${opening(result, options.colour)}${details(result, options)}`;
}

/** The beginning of the summary: verdict and impact. It can be printed before the search for causes. */
export function opening(result: Result, colour: boolean): string {
  const form = brief(explanationOf(result, []));
  const [verdict = "", ...others] = answerLines(openingLines(result, form));
  const painted = colour ? PAINT.bold(PAINT[form.tone](verdict)) : verdict;
  const description = describedIn(result, DESCRIPTION_MAX).join(" ");
  const about = description === "" ? [] : wrapped(description, undefined, "");
  return `${[...wrapped(runTitle(result)), ...about, "", painted, ...others].join("\n")}\n`;
}

/** The summary after its opening. */
export function details(
  result: Result,
  { file = "FILE", notes = [], footer = [] }: Omit<SummaryOptions, "colour">,
): string {
  const whole = formOf({ ...result, command: withFile(result.command, file) });
  const form = withoutNeedlessIds(brief(whole));
  const stated = form.lines.flatMap(({ kind, goals = [] }) => (kind === "miss" ? goals : []));
  const allNotes = [...fittedTable(notesTable(form)), ...notes.flatMap((text) => wrapped(text))];
  // Notes explain any other verdict, so they follow it closely.
  const areNotesLast = form.verdict === "met";
  const isCoarse = isTooCoarse(result);
  const all = blocks([
    answerLines(form.lines.filter(({ question }) => question !== "what")),
    [...whatIfLines(form), ...furtherChanges(whole)],
    areNotesLast ? [] : allNotes,
    isCoarse ? [] : timelineLines(result, whole, form),
    fittedTable(requestsTable(result), "figures"),
    isCoarse ? [] : fittedTable(goalsTable(result, GOALS_MAX, stated)),
    areNotesLast ? allNotes : [],
    [...footer, ...commandsTable(form).rows.map((row) => plainLine(row.map(cellText).join(": ")))],
  ]);
  return `${all.join("\n")}\n`;
}

/** The table "What if". If it would not fit in 80 columns, its titles take two lines. */
function whatIfLines(form: Explanation): string[] {
  const table = whatIfTable(form);
  const lines = fittedTable(table, "figures");
  if (!lines.includes("")) return lines;
  const titles = table.columns.map((title) => title.split(" "));
  const firstWords = titles.map(([first = ""]) => first);
  const otherWords = titles.map((words) => words.slice(1).join(" "));
  return fittedTable({ ...table, columns: firstWords, rows: [otherWords, ...table.rows] }, "figures");
}

function furtherChanges({ lines }: Form): string[] {
  const left = lines.filter(
    (line) => line.isDetail && !isFact(line) && line.question !== "what" && line.kind !== "notFound",
  );
  const causes = left.filter(({ kind }) => kind === "cause" || kind === "tooSmall").length;
  const changes = left.length - causes;
  const parts = present([
    causes > 0 && `${causes} more ${causes === 1 ? "cause" : "causes"}`,
    changes > 0 && `${changes} more ${changes === 1 ? "change that was" : "changes that were"} tested`,
  ]);
  return parts.length === 0 ? [] : [`The report has ${parts.join(", and ")}.`];
}

function timelineLines(result: Result, whole: Form, shown: Form): string[] {
  const skipped = whole.timeline.filter(({ at, isDetail }) => at && isDetail).length;
  const lines = present([
    ...linePicture(result, judgementOf(result).who.step),
    ...fittedTable(timelineTable(shown)),
    skipped > 0 && shown.timeline.length === ENTRIES_MAX && `and ${skipped} more in the report`,
  ]);
  return lines.length === 0 ? [] : ["TIMELINE", ...lines];
}

/** The labelled lines, the table "What if" and the notes. */
export function explanationLines(explanation: Explanation): string[] {
  const form = withoutNeedlessIds(explanation);
  return [...answerLines(form.lines), ...blocks([whatIfLines(form), fittedTable(notesTable(form))])];
}

function answerLines(lines: readonly Line[]): string[] {
  const table = linesTable(lines);
  return fittedTable({
    ...table,
    rows: table.rows.map(([label = "", text = ""]) => [cellText(label).padEnd(LABEL_COLUMNS), text]),
  });
}

/** A blank line before each block that is not empty. */
const blocks = (all: readonly (readonly string[])[]): string[] =>
  all.flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]));
