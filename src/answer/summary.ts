import { withFile } from "../result/command-text.ts";
import type { Explanation, Line } from "../result/form.ts";
import { cellText } from "../result/report-table.ts";
import type { Result } from "../result/result.ts";
import { COLOURS, fittedTable } from "../result/terminal-table.ts";
import { wrapped } from "../result/terminal-text.ts";
import { linePicture } from "./first/line-picture.ts";
import { present } from "./form/cells.ts";
import { brief, explanationOf, formOf } from "./form/form.ts";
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
import { totalsOf } from "./form/totals.ts";
import { judgementOf } from "./judgement.ts";

export interface SummaryOptions {
  /** Whether to mark the verdict with terminal colours. */
  colour: boolean;
  /** The scenario's file as a command names it, for results that do not know it; default FILE. */
  file?: string;
  /** Notes on the scenario. */
  notes?: readonly string[];
  /** The lines that end the summary: where files were written. */
  footer?: readonly string[];
}

/** The opening is printed before the labels of causes and fixes are known, so all labels get this width. */
const LABEL_COLUMNS = 10;

/** Goals that are met are listed up to this number. */
const GOALS_MAX = 3;

/** The form of a result for a terminal. */
export const summary = (result: Result, options: SummaryOptions): string =>
  `${opening(result, options.colour)}${details(result, options)}`;

/** The beginning of the summary: verdict and harm. It can be printed before the search for causes. */
export function opening(result: Result, colour: boolean): string {
  const { lines, tone } = brief(explanationOf(result, []));
  const [verdict = "", ...others] = answerLines(lines.filter(({ question }) => question === "what"));
  const painted = colour ? `\u001b[1;${COLOURS[tone]}m${verdict}\u001b[0m` : verdict;
  return `${[...wrapped(runTitle(result)), "", painted, ...others].join("\n")}\n`;
}

/** The summary after its opening. */
export function details(
  result: Result,
  { file = "FILE", notes = [], footer = [] }: Omit<SummaryOptions, "colour">,
): string {
  const whole = formOf({ ...result, command: withFile(result.command, file) });
  const form = brief(whole);
  const left = whole.lines.filter(
    (line) => line.isDetail && !isFact(line) && line.kind !== "miss" && line.kind !== "notFound",
  ).length;
  const more: Line = {
    question: "help",
    kind: "tried",
    label: "More",
    text: `${left} further ${left === 1 ? "change" : "changes"} in the report`,
  };
  const lines = [...form.lines.filter(({ question }) => question !== "what"), ...(left > 0 ? [more] : [])];
  const picture = linePicture(result, judgementOf(result).who.step);
  const skipped = whole.timeline.filter(({ at, isDetail }) => at && isDetail).length;
  const all = [
    ...explanationLines({ ...form, lines }),
    ...blocks([
      notes.flatMap((text) => wrapped(text)),
      present([
        (picture !== undefined || form.timeline.length > 0) && "TIMELINE",
        picture,
        ...fittedTable(timelineTable(form)),
        skipped > 0 && form.timeline.length === ENTRIES_MAX && `and ${skipped} more in the report`,
      ]),
      fittedTable(goalsTable(result, GOALS_MAX)),
      fittedTable({ ...requestsTable(result), notes: totalsOf(result) }, "figures"),
      [...fittedTable(commandsTable(form), "commands"), ...footer],
    ]),
  ];
  return `${all.join("\n")}\n`;
}

/** The labelled lines, the table "What if" and the notes. */
export const explanationLines = (form: Explanation): string[] => [
  ...answerLines(form.lines),
  ...blocks([fittedTable(whatIfTable(form), "figures"), fittedTable(notesTable(form))]),
];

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
