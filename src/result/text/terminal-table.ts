import { sum } from "d3-array";
import colours from "picocolors";
import { cellText, isFigureText, type ReportDocument, type ReportTable } from "./report-table.ts";
import { clip, clipMiddle, columnsOf, plainLine, wrapped } from "./terminal-text.ts";

/** Callers decide whether their output has colours. */
const { green, yellow, red, bold } = colours.createColors(true);
export const PAINT = { good: green, warn: yellow, bad: red, bold } as const;
const CELL_MAX = 90;

interface Paint {
  /** Whether the terminal shows colours. */
  readonly colour: boolean;
}

/** A document for a terminal. */
export function terminalDocument({ sentences, tables }: ReportDocument, paint: Paint): string {
  const blocks = [
    sentences.map(plainLine),
    ...tables.map((table) => [
      plainLine(table.caption),
      ...terminalTable(table, paint).map((line) => `  ${line}`),
    ]),
  ];
  const texts = blocks.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
  return `${texts.join("\n\n")}\n`;
}

/** The lines of a table, without its caption. */
export function terminalTable(
  { columns, rows, marks = [], notes = [], terminalColumns }: ReportTable,
  { colour }: Paint = { colour: false },
): string[] {
  const cells = rows.map((row) =>
    row.slice(0, terminalColumns).map((cell) => clip(cellText(cell), CELL_MAX)),
  );
  const head =
    columns.length === 0 || rows.length === 0 ? [] : [columns.slice(0, terminalColumns).map(plainLine)];
  const lines = textTable(cells, head);
  return [
    ...lines.slice(0, head.length),
    ...lines.slice(head.length).flatMap((line, i) => {
      const { tone, more = [] } = marks[i] ?? {};
      const first = cells[i]?.[0] ?? "";
      const painted = `${PAINT[tone ?? "good"](first)}${line.slice(first.length)}`;
      return [colour && tone !== undefined ? painted : line, ...more.map((text) => `    ${plainLine(text)}`)];
    }),
    ...notes.map(plainLine),
  ];
}

const COLUMNS_MAX = 80;

/** Maximum width of a name in the first column. */
const NAME_MAX = 48;
/** Minimum width of a wrapped text. */
const TEXT_MIN = 24;

/**
 * A table within 80 columns, with its caption in the corner of its head; no lines without rows.
 *
 * @param content of the columns after the first. Of "words", the last one is wrapped. "figures" go on in a second table. "commands" stay whole, so that they can be pasted
 */
export function fittedTable(
  { caption, columns, rows, notes = [] }: ReportTable,
  content: "words" | "figures" | "commands" = "words",
): string[] {
  if (rows.length === 0) return [];
  const head = columns.length === 0 ? [] : [[caption.toUpperCase(), ...columns.slice(1)]];
  const cells = [...head, ...rows].map((row) =>
    row.map((cell) => plainLine(cellText(cell)).replace(/^\u00a0+/, "  ")),
  );
  const lines =
    content === "figures"
      ? inParts(cells)
      : content === "words"
        ? withWrappedEnd(cells)
        : textTable(cells, []);
  return [...lines, ...notes.flatMap((note) => wrapped(note))];
}

function withWrappedEnd(rows: readonly (readonly string[])[]): string[] {
  const starts = rows.map((row) => row.slice(0, -1).map((cell) => clipMiddle(cell, TEXT_MIN)));
  const taken = sum(starts[0] ?? [], (_, i) => 2 + Math.max(...starts.map((row) => columnsOf(row[i] ?? ""))));
  const lines = starts.flatMap((start, r) =>
    wrapped(rows[r]?.at(-1) ?? "", Math.max(TEXT_MIN, COLUMNS_MAX - taken), "").map((text, i) => [
      ...start.map((cell) => (i === 0 ? cell : "")),
      text,
    ]),
  );
  return textTable(lines, [], () => false);
}

/** As many columns as fit, then the others. Each part repeats the names and the first column of figures. */
function inParts(rows: readonly (readonly string[])[]): string[] {
  const upTo = (end: number) =>
    textTable(
      rows.map(([name = "", ...rest]) => [clipMiddle(name, NAME_MAX), ...rest].slice(0, end)),
      [],
      () => true,
    );
  const all = rows[0]?.length ?? 0;
  let end = all;
  while (end > 3 && upTo(end).some((line) => columnsOf(line) > COLUMNS_MAX)) end--;
  return end === all
    ? upTo(all)
    : [...upTo(end), "", ...inParts(rows.map((row) => row.toSpliced(2, end - 2)))];
}

/** Rows as lines of even columns, figures to the right. Blanks at the end of a line are cut. */
function textTable(
  rows: readonly (readonly string[])[],
  head: readonly (readonly string[])[],
  isRight = isFigureText,
): string[] {
  const all = [...head, ...rows];
  const columns = (all[0] ?? []).map((_, i) => ({
    width: Math.max(...all.map((row) => columnsOf(row[i] ?? ""))),
    isFigure: i > 0 && rows.every((row) => isRight(row[i] ?? "")),
  }));
  return all.map((row) =>
    columns
      .map(({ width, isFigure }, i) => {
        const cell = row[i] ?? "";
        const blank = " ".repeat(width - columnsOf(cell));
        return isFigure ? blank + cell : cell + blank;
      })
      .join("  ")
      .trimEnd(),
  );
}
