import { sort, sum } from "d3-array";
import { timeOfDay } from "../../result/clock-text.ts";
import type { Explanation, Line } from "../../result/form.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import type { ReportDocument, ReportTable } from "../../result/report-table.ts";
import type { Goal, Result } from "../../result/result.ts";
import { scaledCountText } from "../../result/significance.ts";
import { stepsOf } from "../../result/steps.ts";
import { clip } from "../../result/terminal-text.ts";
import { unseenText, usedOf } from "../first/goal-words.ts";
import { present } from "./cells.ts";
import { type Form, formOf } from "./form.ts";
import { isMissRow } from "./miss-rows.ts";
import { noteLabel, noteText } from "./note-codes.ts";
import { EVENT_LABELS } from "./timeline.ts";
import { totalsOf } from "./totals.ts";
import { FACT_LABELS } from "./trial-lines.ts";
import { STATE_WORDS, stateOf } from "./verdict.ts";
import { goalFigure, isSubRow, needsText } from "./what-if.ts";

/** Indents a label that belongs to the row above it. Pages and Markdown would drop ordinary spaces. */
const INDENT = "\u00a0\u00a0";

const labelled = (caption: string, rows: ReportTable["rows"]): ReportTable => ({
  caption,
  columns: [],
  rows,
});

export const isFact = (line: Line): boolean => Object.hasOwn(FACT_LABELS, line.kind) || isMissRow(line);

/** A label stands only before the first of several lines. */
export const linesTable = (lines: readonly Line[]): ReportTable =>
  labelled(
    "Answer",
    lines.map((line, i) => [
      line.label === lines[i - 1]?.label ? "" : `${isFact(line) ? INDENT : ""}${line.label}`,
      line.text,
    ]),
  );

export function whatIfTable({ columns, rows }: Explanation): ReportTable {
  const cells = rows.flatMap((row) => row.cells);
  return {
    caption: "What if",
    columns: ["", ...columns.map(({ title }) => title)],
    rows: rows.map((row) => [
      `${isSubRow(row) ? INDENT : ""}${row.label}`,
      ...row.cells.map(({ text }) => text),
    ]),
    notes: present([
      cells.some(({ seeds }) => seeds) &&
        "n/m: the worst verdict, given by n of m seeds. Figures are of the first seed.",
      cells.some(({ isMore }) => isMore) && "▲ more than in this run",
      columns.some(({ k }) => k !== columns[0]?.k) && "~ estimated from a run at a coarser scale",
    ]),
  };
}

export const notesTable = ({ notes, columns }: Explanation): ReportTable =>
  labelled(
    "Notes",
    notes.map((one) => [noteLabel(one), noteText(one, columns)]),
  );

export const timelineTable = ({ timeline }: Form): ReportTable =>
  labelled(
    "Timeline",
    timeline.map(({ at, event, text }) => [
      at ? [at] : "",
      `${at ? "" : INDENT}${EVENT_LABELS[event]}`,
      text,
    ]),
  );

export const commandsTable = ({ commands }: Form): ReportTable =>
  labelled(
    "Commands",
    commands.map(({ label, command }) => [label, command]),
  );

/** @param metMax goals that are met fill the table up to this number of rows, those closest to their limits first */
export function goalsTable(result: Result, metMax = Number.POSITIVE_INFINITY): ReportTable {
  const { goals = [] } = result;
  const isMet = (goal: Goal) => stateOf(result, goal) === "met";
  const first = sort(goals, isMet, (goal) => -(usedOf(goal) ?? 0)).slice(0, metMax);
  const shown = goals.filter((goal) => !isMet(goal) || first.includes(goal));
  const rows = shown.map((goal) => [
    goal.id,
    STATE_WORDS[stateOf(result, goal)],
    goalFigure(goal, goal.value),
    needsText(goal),
    `${goal.text}${unseenText(result, goal)}${goal.severity === "warn" ? " (only warns)" : ""}`,
  ]);
  const left = goals.length - shown.length;
  return {
    caption: "Goals",
    columns: ["", "", "this run", "needs", ""],
    rows: left === 0 ? rows : [...rows, [`${left} more`, "met", "", "", ""]],
  };
}

export function requestsTable(result: Result): ReportTable {
  const rows = stepsOf(result).map((step) => {
    const { offered, answered, refused, failed, inFlight } = result.totals[step];
    const { p50, p99 } = result.latencyMs[step].client;
    const parts = [
      answered.full + answered.degraded,
      answered.degraded,
      sum(Object.values(refused)),
      sum(Object.values(failed)) + inFlight,
    ];
    return [
      step,
      scaledCountText(offered, result.scale.k, countText),
      ...parts.map((part) => (offered > 0 ? percentText(part / offered) : "-")),
      ...[p50, p99].map((ms) => (ms === null ? "-" : durationText(ms))),
    ];
  });
  return {
    caption: "Requests",
    columns: ["", "offered", "answered", "degraded", "refused", "failed", "p50", "p99"],
    rows,
  };
}

/** "Our shop (20:00:00-20:05:00, seed 1, scale 1/1)" */
export function runTitle({ scenario, seed, scale, clock }: Result): string {
  const times = [clock.fromMs, clock.toMs].map((ms) => timeOfDay(clock.start, ms)).join("-");
  return `${clip(scenario.name, 120)} (${times}, seed ${clip(seed, 24)}, scale 1/${scale.k})`;
}

/** The whole form as a document, for Markdown. */
export function formDocument(result: Result): ReportDocument {
  const form = formOf(result);
  const tables = [
    ...[linesTable(form.lines), whatIfTable(form), notesTable(form), timelineTable(form)],
    ...[goalsTable(result), { ...requestsTable(result), notes: totalsOf(result) }, commandsTable(form)],
  ];
  return { title: runTitle(result), sentences: [], tables: tables.filter(({ rows }) => rows.length > 0) };
}
