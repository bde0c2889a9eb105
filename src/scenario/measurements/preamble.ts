import { isGroups, isValue } from "./header.ts";
import { isTime } from "./times.ts";

/** Lines that may stand above a table: blank lines, remarks, a code fence, and Excel's line with the separator. */
const PREAMBLE = /^(?:[^\S\n]*\n|#.*\n|```.*\n|"?sep=."?[^\S\n]*\n)+/i;

/** Splits a text into a table and the lines above it. */
export function withoutPreamble(text: string) {
  const [remarks = ""] = PREAMBLE.exec(text) ?? [];
  const lines = text.slice(remarks.length).split("\n", TITLES_MAX);
  const { above, names } = titlesIn(lines);
  const preamble =
    remarks +
    lines
      .slice(0, above)
      .map((line) => `${line}\n`)
      .join("");
  return {
    // Programs write ="007" to keep a spreadsheet from changing a text.
    body: text
      .slice(preamble.length)
      .replace(/\n```\s*$/, "\n")
      .replace(/(^|[,;\t|])=("(?:[^"]|"")*"(?=[,;\t|]|$))/gm, "$1$2"),
    linesBefore: preamble.split("\n").length - 1,
    separator: /^"?sep=(.)/im.exec(preamble)?.[1],
    /** The line right above the table, because some programs write the column names as a remark. */
    remark: /(?:^|\n)#(.*)\n$/.exec(preamble)?.[1],
    names: lines[names] ?? "",
    hasGroups: above < names,
  };
}

const TITLES_MAX = 30;

/**
 * The number of lines above the table, such as a title, and the index of the line with the column names. That is the first line of words
 * that has more cells than any line above it, or follows a blank line. A line right above the names may group several columns.
 */
function titlesIn(lines: readonly string[]): { above: number; names: number } {
  const cells = lines.map((line) =>
    line
      .replace(/"((?:[^"]|"")*)"/g, (_, quotedText: string) => quotedText.replace(/[,;\t|]/g, " "))
      .split(/[,;\t|]/)
      .map((cell) => cell.trim()),
  );
  const filled = cells.map((row) => row.filter((cell) => cell !== ""));
  const isWords = (row: readonly string[] = []) =>
    row.length > 1 && row.every((cell) => /\p{L}/u.test(cell) && !isTime(cell));
  const isFuller = (row: readonly string[], i: number) =>
    filled.slice(0, i).every((above) => above.length < row.length);
  const isNew = (i: number) => filled[i - 1]?.length === 0 && filled[i + 1]?.some(isValue);
  const names = filled.findIndex((row, i) => isWords(row) && isFuller(row, i));
  const later = filled.findIndex((row, i) => i > names && isWords(row) && isNew(i));
  const last = later > 0 && !isSeries(cells.slice(names + 1, later)) ? later : names;
  if (last < 1) return { above: 0, names: 0 };
  return { above: isGroups(cells[last - 1] ?? []) ? last - 1 : last, names: last };
}

/** Whether rows have values below each other, as in a table. */
function isSeries(rows: readonly (readonly string[])[]): boolean {
  return rows.some((row, i) =>
    row.some((cell, column) => isValue(cell) && isValue(rows[i + 1]?.[column] ?? "")),
  );
}
