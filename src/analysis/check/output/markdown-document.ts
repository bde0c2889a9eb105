import { isCommand } from "../../../result/text/command-text.ts";
import { cellText, type ReportDocument, type ReportTable } from "../../../result/text/report-table.ts";
import { BYTES_MAX, bytes, markdownCode, markdownSafe, markdownSentence } from "./safe-text.ts";

/** A document as GitHub's Markdown. If it is longer than `bytesMax`, it loses its good rows, then its last lines. */
export function markdownDocument({ title, sentences, tables }: ReportDocument, bytesMax = BYTES_MAX): string {
  const linesOf = (hasGood: boolean) => [
    `# ${markdownSafe(title)}`,
    "",
    ...paragraphs(sentences),
    ...tables.flatMap((table) => markdownTable(table, hasGood)),
  ];
  const all = linesOf(true).join("\n");
  return bytes(all) <= bytesMax ? all : withinBytes(linesOf(false), bytesMax);
}

/** As many of the first lines as fit, and the number of the others. */
export function withinBytes(lines: readonly string[], bytesMax: number): string {
  let end = 0;
  for (let left = bytesMax - 64; end < lines.length && left >= 0; end++) left -= bytes(lines[end] ?? "") + 1;
  if (end === lines.length) return lines.join("\n");
  return [...lines.slice(0, end - 1), "", `And ${lines.length - end + 1} more lines.`, ""].join("\n");
}

function withoutGoodRows({ rows, marks = [], notes = [], ...table }: ReportTable): ReportTable {
  const isKept = (_: unknown, i: number) => marks[i]?.tone !== "good";
  const kept = rows.filter(isKept);
  const left = rows.length - kept.length;
  const note =
    left === 0
      ? []
      : [`${left} rows without a problem are left out: the whole table is too long for this page.`];
  return { ...table, rows: kept, marks: marks.filter(isKept), notes: [...note, ...notes] };
}

/** A command is code, so that it can be copied as it is. */
const inline = (text: string): string => (isCommand(text) ? markdownCode(text) : markdownSentence(text));

export const paragraphs = (texts: readonly string[]): string[] => texts.flatMap((text) => [inline(text), ""]);

/** A table with its caption, the details of its rows, and its notes. */
function markdownTable(table: ReportTable, hasGoodRows: boolean): string[] {
  const { caption, columns, rows, marks = [], notes = [] } = hasGoodRows ? table : withoutGoodRows(table);
  const items = marks.flatMap(({ more = [] }, i) =>
    more.length === 0 ? [] : [`- ${[cellText(rows[i]?.[1] ?? ""), ...more].map(inline).join("; ")}`],
  );
  return [
    `## ${markdownSafe(caption)}`,
    "",
    ...markdownRows({ columns, rows }),
    ...(items.length === 0 ? [] : [...items, ""]),
    ...paragraphs(notes),
  ];
}

export function markdownRows({ columns, rows }: Pick<ReportTable, "columns" | "rows">): string[] {
  // A bar ends a cell even within code.
  const cell = (text: string) => (isCommand(text) ? inline(text).replaceAll("|", "\\|") : inline(text));
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(" | ")} |`;
  // Markdown has no tables without a head.
  const head = columns.length > 0 ? columns : (rows[0] ?? []).map(() => "");
  const rule = `| --- |${" --- |".repeat(Math.max(0, head.length - 1))}`;
  return rows.length === 0 ? [] : [line(head), rule, ...rows.map((row) => line(row.map(cellText))), ""];
}
