import { cellText, type ReportDocument, type ReportTable } from "../../result/report-table.ts";
import { BYTES_MAX, bytes, markdownSafe } from "./safe-text.ts";

/** A document as GitHub's Markdown. If it is longer than `bytesMax`, it loses its good rows, then its last lines. */
export function markdownDocument(document: ReportDocument, bytesMax = BYTES_MAX): string {
  const all = linesOf(document).join("\n");
  if (bytes(all) <= bytesMax) return all;
  const lines = linesOf({ ...document, tables: document.tables.map(withoutGoodRows) });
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
    left === 0 ? [] : [`${left} good rows are left out: the whole table is too long for this page.`];
  return { ...table, rows: kept, marks: marks.filter(isKept), notes: [...note, ...notes] };
}

function linesOf({ title, sentences, tables }: ReportDocument): string[] {
  const paragraphs = (texts: readonly string[]) => texts.flatMap((text) => [markdownSafe(text), ""]);
  return [`# ${markdownSafe(title)}`, "", ...paragraphs(sentences), ...tables.flatMap(tableLines)];

  function tableLines({ caption, columns, rows, marks = [], notes = [] }: ReportTable): string[] {
    const line = (cells: readonly string[]) => `| ${cells.map(markdownSafe).join(" | ")} |`;
    const body = rows.map((row) => line(row.map(cellText)));
    // Markdown has no tables without a head.
    const head = columns.length > 0 ? columns : (rows[0] ?? []).map(() => "");
    const rule = `| --- |${" --- |".repeat(Math.max(0, head.length - 1))}`;
    const items = marks.flatMap(({ more = [] }, i) =>
      more.length === 0 ? [] : [`- ${[cellText(rows[i]?.[1] ?? ""), ...more].map(markdownSafe).join("; ")}`],
    );
    return [
      ...[`## ${markdownSafe(caption)}`, ""],
      ...(rows.length === 0 ? [] : [line(head), rule, ...body, ""]),
      ...(items.length === 0 ? [] : [...items, ""]),
      ...paragraphs(notes),
    ];
  }
}
