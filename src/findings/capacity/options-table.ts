import { max, range, sum } from "d3-array";
import type { Order } from "../../result/capacity/order.ts";
import type { ReportTable } from "../../result/text/report-table.ts";
import { columnsOf, wrapped } from "../../result/text/terminal-text.ts";
import { type OptionCell, type OptionRow, optionRows } from "./option-rows.ts";
import { letterOf, markOf, PURPOSE_NAMES, purposeOf, recommendedOf } from "./order-table.ts";

/** Widths of the terminal, of the gap before a column, and of the narrowest names of rows [columns]. */
const TERMINAL = 80;
const GAP = 2;
const NAME_MIN = 24;

const INDENT = "\u00a0";

/** A row before its texts are wrapped. Each text begins a line. */
interface TextRow {
  readonly name: readonly string[];
  readonly isIndented?: boolean;
  readonly cells: readonly (readonly string[])[];
}

/** The options side by side, for a terminal. Texts are wrapped, so that all options fit into one table. */
export function optionsTable(order: Order): ReportTable {
  const { choices } = order;
  const cellMax = Math.floor((TERMINAL - NAME_MIN) / choices.length) - GAP;
  const rows = textRows(order).map((row) => ({
    ...row,
    cells: row.cells.map((texts) => linesOf(texts, cellMax)),
  }));
  const widths = choices.map((_, i) => max(rows, ({ cells }) => max(cells[i] ?? [], columnsOf)) ?? 0);
  const nameMax = TERMINAL - sum(widths, (width) => width + GAP);
  const [[, ...columns] = [], ...below] = rows.flatMap((row) => tableRows(row, nameMax));
  return { caption: "Option", columns: ["", ...columns], rows: below };
}

const linesOf = (texts: readonly string[], width: number): string[] =>
  texts.flatMap((text) => wrapped(text, width, ""));

function textRows(order: Order): TextRow[] {
  const rows = optionRows(order);
  const mark = markOf(order).text.toLowerCase();
  const heads = order.choices.map((choice) => [
    letterOf(order, choice),
    PURPOSE_NAMES[purposeOf(choice)],
    ...(choice === recommendedOf(order) ? [`(${mark})`] : []),
  ]);
  return [
    { name: [], cells: heads },
    ...rows.filter(({ kind }) => kind !== "verdict").map(textRow),
    { name: ["Budgets, error rate"], cells: [] },
    ...rows.filter(({ kind }) => kind === "verdict").map(textRow),
  ];
}

const textRow = ({ kind, name, remarks = [], cells }: OptionRow): TextRow => ({
  name: [name, ...remarks.map((remark) => `(${remark})`)],
  isIndented: kind === "verdict",
  cells: cells.map((cell) => [cellText(cell), ...(cell.subject === undefined ? [] : [cell.subject])]),
});

function cellText({ text, change, tone, errorRate }: OptionCell): string {
  if (errorRate !== undefined) return `${tone === "bad" ? text.toUpperCase() : text}, ${errorRate}`;
  return change === undefined ? text : `${text} (${change})`;
}

function tableRows({ name, isIndented, cells }: TextRow, nameMax: number): string[][] {
  const names = linesOf(name, nameMax - GAP).map((line, i) => (isIndented || i > 0 ? INDENT + line : line));
  const height = Math.max(names.length, ...cells.map(({ length }) => length));
  return range(height).map((i) => [names[i] ?? "", ...cells.map((lines) => lines[i] ?? "")]);
}
