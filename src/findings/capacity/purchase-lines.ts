import { max, sum } from "d3-array";
import { terminalTable } from "../../result/text/terminal-table.ts";
import { columnsOf, wrapped } from "../../result/text/terminal-text.ts";
import type { PurchaseLine, PurchaseTable } from "./purchase-table.ts";

const COLUMNS = 80;
/** The blanks between two columns, and before a line below a row. */
const GAP = 2;
const INDENT = 4;
/** Minimum width of the first column, whose text is wrapped. */
const NAME_MIN = 20;

/** The table of purchases for a terminal. There is no room for a column of reasons, so each stands below its purchase. */
export function purchaseLines({ name, unit, lines }: PurchaseTable): string[] {
  const values = lines.flatMap((line) => line.values);
  const hasPlaces = values.some(({ where }) => where !== "");
  const shown = (where: string, change: string, price: string) => [
    ...(hasPlaces ? [where] : []),
    change,
    ...(unit === undefined ? [] : [price]),
  ];
  const heads = shown("Where", "Today → new", unit ?? "");
  const cellsOf = (line: PurchaseLine) =>
    line.values.map(({ where, change }, i) => shown(where, change, i === 0 ? line.price : ""));
  const allCells = [heads, ...lines.flatMap(cellsOf)];
  const taken = sum(heads, (_, i) => GAP + (max(allCells, (cells) => columnsOf(cells[i] ?? "")) ?? 0));
  const nameWidth = Math.max(NAME_MIN, COLUMNS - taken);
  const blocks = lines.map((line) => ({
    rows: cellsOf(line).flatMap((cells, i) => wrappedRow(line.values[i]?.what ?? "", cells, nameWidth)),
    more: wrapped(remarksOn(line), COLUMNS - INDENT).filter((text) => text !== ""),
  }));
  return terminalTable({
    caption: "",
    columns: [name.toUpperCase(), ...heads],
    rows: blocks.flatMap(({ rows }) => rows),
    marks: blocks.flatMap(({ rows, more }) => rows.map((_, i) => (i === rows.length - 1 ? { more } : {}))),
  });
}

const wrappedRow = (name: string, cells: readonly string[], width: number): string[][] =>
  wrapped(name, width).map((text, i) => [text, ...cells.map((cell) => (i === 0 ? cell : ""))]);

function remarksOn({ values, reason }: PurchaseLine): string {
  const totals = values.flatMap(({ total }) => total ?? []).join(", ");
  return [totals && `${totals}.`, reason].filter(Boolean).join(" ");
}
