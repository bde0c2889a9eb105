import { type FailureRow, type FailureSurvey, rowCommands } from "../../result/ask/failures.ts";
import { commandText } from "../../result/text/command-text.ts";
import { failureLine } from "../../result/text/failure-line.ts";
import { indentedLines } from "../../result/text/indented-lines.ts";
import { fittedTable } from "../../result/text/terminal-table.ts";
import { columnsOf, plainLine, wrapped } from "../../result/text/terminal-text.ts";
import { failureFacts } from "./failure-facts.ts";
import type { MatrixCell } from "./failure-matrix.ts";
import { type SurveySummary, surveySummary, tagsIn } from "./survey-summary.ts";
import type { TogetherView, WeakPointView } from "./weak-point-views.ts";

/** A longer matrix shows only the rows that need attention. */
const ROWS_MAX = 45;
const INDENT = "    ";

/**
 * A survey for a terminal.
 *
 * @param hasDetails whether each failure is listed with its details and its command
 * @param shortened returns the command that retests the changes, as it is printed
 */
export function surveyLines(
  survey: FailureSurvey,
  hasDetails: boolean,
  footer: readonly string[] = [],
  shortened = (command: string) => command,
): string[] {
  const summary = surveySummary(survey);
  const { headline, terms, legend, warnings, weakPoints, together } = summary;
  const [worst] = survey.rows;
  const meanings = legend.map(({ term, meaning }) => `${term} = ${meaning}.`);
  const blocks = [
    [headline, ...indentedLines(terms, 0)],
    [
      ...matrixLines(summary),
      ...(meanings.length > 0 ? indentedLines(meanings.join(" "), 0) : []),
      ...warnings.flatMap((text) => wrapped(text)),
    ],
    [...weakPoints.flatMap(weakPointLines), ...(together ? togetherLines(together, shortened) : [])],
    ...(hasDetails ? survey.rows.map((row) => detailLines(row, survey)) : []),
    [
      ...(worst && !hasDetails
        ? wrapped(`For the details of a failure, add its id: --only ${worst.id}`)
        : []),
      ...footer,
    ],
  ];
  return blocks.filter((block) => block.length > 0).flatMap((block, i) => (i === 0 ? block : ["", ...block]));
}

function matrixLines(summary: SurveySummary): string[] {
  const { modes, rows } = summary.matrix;
  const shown = rows.filter(({ needsAttention }) => needsAttention || rows.length <= ROWS_MAX);
  const textOf = (cell: MatrixCell) =>
    [...tagsIn(cell, summary).map((tag) => `[${tag}]`), cell.text].join(" ");
  const table = {
    caption: "Component",
    columns: ["", ...modes.map((mode) => mode.toUpperCase())],
    rows: shown.map(({ name, cells }) => [name, ...cells.map((cell) => (cell ? textOf(cell) : "-"))]),
  };
  const folded = rows.length - shown.length;
  return [
    ...fittedTable(table, "figures"),
    ...(folded > 0 ? [`Rows without a weak point, which only the report shows: ${folded}`] : []),
  ];
}

function weakPointLines({ tag, title, finding, metrics, change, warnings }: WeakPointView): string[] {
  const values = metrics.map(
    ({ label, limit, before, after }) =>
      `${label}${limit ? ` (${limit})` : ""}: ${before.text}${after ? ` → ${after.text}` : ""}`,
  );
  const heading = plainLine(`[${tag}] ${title}`);
  const cost = change ? `cost: ${plainLine(change.price)}` : "";
  const gap = 80 - columnsOf(heading + cost);
  const isBeside = cost !== "" && gap >= 2;
  return [
    ...(isBeside ? [heading + " ".repeat(gap) + cost] : wrapped(heading, 80, INDENT)),
    ...(finding ? indentedLines(`${finding}.`, INDENT.length) : []),
    ...packed(values, "   ").flatMap((line) =>
      columnsOf(line) > 80 ? indentedLines(line, INDENT.length) : line,
    ),
    ...packed(change?.set.map((override) => commandText(["--set", override])) ?? [], " "),
    ...(cost && !isBeside ? indentedLines(cost, INDENT.length) : []),
    ...warnings.flatMap((text) => indentedLines(text, INDENT.length)),
  ];
}

const togetherLines = (
  { title, text, command }: TogetherView,
  shortened: (command: string) => string,
): string[] => [
  ...indentedLines(`${title}: ${text}${command ? " To retest:" : ""}`, 0),
  ...(command ? [`  ${shortened(command)}`] : []),
];

/** Fills indented lines with texts that must stay whole. */
function packed(texts: readonly string[], gap: string): string[] {
  const lines: string[] = [];
  for (const text of texts.map(plainLine)) {
    const fits = lines.length > 0 && columnsOf(lines.at(-1) + gap + text) <= 80;
    lines.push(fits ? lines.pop() + gap + text : INDENT + text);
  }
  return lines;
}

const detailLines = (row: FailureRow, { start }: FailureSurvey): string[] => [
  failureLine(row.label, row.id, 0),
  ...fittedTable({
    caption: "",
    columns: [],
    rows: failureFacts(row, start).map(([label, value]) => [`  ${label}`, value]),
  }),
  ...rowCommands(row).map((command) => `  ${command}`),
];
