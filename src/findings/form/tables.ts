import { sort, sum } from "d3-array";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { scaledCountText } from "../../result/derived/significance.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Explanation, Line } from "../../result/schema/form.ts";
import { stepsOf } from "../../result/steps.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import type { ReportDocument, ReportTable } from "../../result/text/report-table.ts";
import { seedName } from "../../result/text/seed-text.ts";
import { clip } from "../../result/text/terminal-text.ts";
import { unseenText, usedOf } from "../first-screen/budget-words.ts";
import { degradedAnswers } from "../first-screen/left-out.ts";
import { present } from "./cells.ts";
import { type Form, formOf } from "./form.ts";
import { isMissRow } from "./miss-rows.ts";
import { noteLabel, noteText } from "./note-codes.ts";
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
    "Result",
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
        "Each column was simulated separately; its numbers are from its first seed.",
      cells.some(({ isMore }) => isMore) && "▲ higher than in this run",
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
    timeline.map(({ at, label, text }, i) => [
      at ? [at] : "",
      at ? label : label === timeline[i - 1]?.label && !timeline[i - 1]?.at ? "" : `${INDENT}${label}`,
      text,
    ]),
  );

export const commandsTable = ({ commands }: Form): ReportTable =>
  labelled(
    "Commands",
    commands.map(({ label, command }) => [label, command]),
  );

/**
 * @param metMax budgets that are met fill the table up to this number of rows, those closest to their limits first
 * @param except ids of budgets to leave out
 */
export function goalsTable(
  result: Result,
  metMax = Number.POSITIVE_INFINITY,
  except: readonly string[] = [],
): ReportTable {
  const goals = (result.goals ?? []).filter(({ id }) => !except.includes(id));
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
    caption: except.length === 0 ? "Budgets" : "Other budgets",
    columns: ["", "", "result", "limit", "metric"],
    rows,
    notes: present([left > 0 && `${left} more ${left === 1 ? "budget is" : "budgets are"} met.`]),
  };
}

/** The columns on degraded responses and on the two kinds of errors are left out where they would say little. */
export function requestsTable(result: Result): ReportTable {
  const all = stepsOf(result).map((step) => {
    const { offered } = result.totals[step];
    const refused = sum(Object.values(result.totals[step].refused));
    const counts = {
      refused,
      failed: unansweredRequests(result, step).value - refused,
      degraded: degradedAnswers(result, step).value,
    };
    return { step, offered, errors: counts.refused + counts.failed, ...counts };
  });
  const hasRefusals = all.some(({ refused, offered }) => refused > LOSS_SHARES.some * offered);
  const shares = present([
    "errors",
    hasRefusals && "refused",
    hasRefusals && "failed",
    all.some(({ degraded }) => degraded > 0) && "degraded",
  ] as const);
  const rows = all.map((row) => {
    const { p50, p99 } = result.latencyMs[row.step].client;
    return [
      row.step,
      scaledCountText(row.offered, result.scale.k, countText),
      ...shares.map((share) => (row.offered > 0 ? percentText(row[share] / row.offered) : "-")),
      ...[p50, p99].map((ms) => (ms === null ? "-" : durationText(ms))),
    ];
  });
  const legend = present([
    hasRefusals && "Errors are requests that were refused, or failed by a timeout or an error response.",
    all.some(({ errors, offered }) => errors > LOSS_SHARES.some * offered) && "p50 and p99 leave out errors.",
  ]);
  return {
    caption: "Requests",
    columns: ["", "count", ...shares, "p50", "p99"],
    rows,
    notes: [...(legend.length === 0 ? [] : [legend.join(" ")]), ...totalsOf(result)],
  };
}

/** "Our shop (20:00:00 to 20:05:00)", with the seed if it is not that of the file. */
export function runTitle(result: Result): string {
  const { scenario, seed, clock } = result;
  const times = [clock.fromMs, clock.toMs].map((ms) => timeOfDay(clock.start, ms)).join(" to ");
  const ownSeed = scenarioValue(result, "run", "seed") === seed ? "" : `, ${seedName(clip(seed, 24))}`;
  return `${clip(scenario.name, 120)} (${times}${ownSeed})`;
}

/** The whole form as a document, for Markdown. */
export function formDocument(result: Result): ReportDocument {
  const form = formOf(result);
  const tables = [
    linesTable(form.lines),
    whatIfTable(form),
    notesTable(form),
    timelineTable(form),
    goalsTable(result),
    requestsTable(result),
    commandsTable(form),
  ];
  return { title: runTitle(result), sentences: [], tables: tables.filter(({ rows }) => rows.length > 0) };
}
