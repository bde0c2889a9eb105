import { CsvError, parse } from "csv-parse/sync";
import { ALIKE_MAX, type Problem } from "../problem.ts";
import { quoted } from "../text/located.ts";
import { isValue, tableFromRows } from "./header.ts";
import { withoutPreamble } from "./preamble.ts";
import { type DataTable, type TableError, type TableRow, tableError } from "./table.ts";
import { isTime } from "./times.ts";

/**
 * Reads a table whose cells may stand in quotes, as in RFC 4180. Its header decides the separator, and the number of cells in each row; a
 * row that does not fit is a problem. Lines above the header, and rows without a value, are skipped.
 */
export function readTable(written: string, file: string): DataTable | TableError {
  const text = withoutRules(countedLines(written) ?? written);
  const { body, linesBefore, separator, remark, names, hasGroups } = withoutPreamble(text);
  if (/^\s*[{[]\s*["{[\d]/.test(body))
    return tableError(file, 1, {
      why: "this is JSON",
      expected: "a table: a header line with column names, then a row in each line",
    });
  const possible = separator === undefined ? separatorsIn(names) : [separator];
  const readings = (possible.length === 0 ? [undefined] : possible).map((sign) => ({
    sign,
    rows: readRows({ body, file, linesBefore, separator: sign, hasGroups }),
  }));
  const fitting = readings.flatMap(({ sign, rows }) => ("problems" in rows ? [] : [{ sign, rows }]));
  const [only, another] = fitting;
  if (another !== undefined)
    return tableError(file, linesBefore + 1, {
      why: `the separator may be ${possible.map(signText).join(" or ")}`,
      expected: "quotes around each cell that contains the other",
    });
  if (only !== undefined) return tableFromRows(only.rows, { file, separator: only.sign, text }, remark);
  const broken = readings.flatMap(({ rows }) => ("problems" in rows ? [rows] : []));
  const countOf = ({ problems }: TableError) => problems.length + (problems.at(-1)?.more ?? 0);
  return broken.reduce((least, other) => (countOf(other) < countOf(least) ? other : least));
}

/** Lines that databases and Markdown draw in a table, and the number of rows that databases print below it. */
const RULE = /^[ |+:]*-{3,}[-|+: ]*$|^\(?\d+ rows?\b.*$/gm;

/** Empties lines that only draw a border, so that the other lines keep their numbers. */
function withoutRules(text: string): string {
  return text.slice(0, 2000).search(RULE) < 0 ? text : text.replace(RULE, "");
}

/** Turns the output of `uniq -c` into a table: "  1200 12/Sep/2026:10:00". */
function countedLines(text: string): string | undefined {
  const head = text.slice(0, 2000).split("\n", 5).slice(0, 4);
  const isCounted = (line: string) => isTime(COUNTED.exec(line)?.[2] ?? "");
  if (head.length < 2 || !head.filter((line) => line !== "").every(isCounted)) return undefined;
  const rows = text.split("\n").map((line) => line.replace(COUNTED, "$2\t$1"));
  return ["time\tcount", ...rows].join("\n");
}

const COUNTED = /^ *(\d+) \[?(\d[^\t,;|]*)$/;

const SIGNS: Readonly<Record<string, string>> = {
  "\t": "a tab",
  ";": "a semicolon",
  ",": "a comma",
  "|": "a bar",
};

function signText(sign: string): string {
  return SIGNS[sign] ?? quoted(sign);
}

/**
 * The separators in a line, outside of quotes. If there are several, a separator before a space belongs to a text, and a comma between
 * digits to a number.
 */
function separatorsIn(line: string): string[] {
  const plain = line.replace(/"(?:[^"]|"")*"/g, "");
  const found = Object.keys(SIGNS).filter((sign) => plain.includes(sign));
  const tight = plain.replace(/\d,(?=\d)|[;,|](?=[ \u00a0])/g, "");
  const separating = found.filter((sign) => tight.includes(sign));
  return found.length > 1 && separating.length > 0 ? separating : found;
}

interface Source {
  readonly body: string;
  readonly file: string;
  readonly linesBefore: number;
  readonly separator: string | undefined;
  /** Whether the first row groups the columns below it. */
  readonly hasGroups: boolean;
}

/** Splits a table without quotes at its line breaks. Most tables have no quotes, above all long ones. */
function plainRows({ body, linesBefore, separator }: Source): TableRow[] {
  const rows: TableRow[] = [];
  const between = separator ?? "\t";
  // Stores each text once, because a few numbers repeat often.
  const seen = new Map<string, string>();
  let line = linesBefore;
  for (let start = 0; start < body.length;) {
    const next = body.indexOf("\n", start);
    const end = next < 0 ? body.length : next;
    line++;
    if (end > start) {
      const cells = body.slice(start, end).split(between);
      for (let i = 0; i < cells.length; i++) {
        const text = (cells[i] as string).trim();
        const same = seen.get(text);
        if (same === undefined && seen.size < SEEN_MAX) seen.set(text, text);
        cells[i] = same ?? text;
      }
      rows.push({ line, cells });
    }
    start = end + 1;
  }
  return rows;
}

const SEEN_MAX = 10_000;

function readRows(source: Source): TableRow[] | TableError {
  const { body, file, linesBefore, separator } = source;
  if (!body.includes('"')) return checkWidth(plainRows(source), source);
  const rows: TableRow[] = [];
  let lastLine = linesBefore;
  const onRecord = (record: string[], { lines }: { lines: number }): null => {
    lastLine = linesBefore + lines;
    const breaks = record.reduce((sum, cell) => sum + cell.split("\n").length - 1, 0);
    rows.push({ line: lastLine - breaks, cells: record.map(withoutFormula) });
    return null;
  };
  try {
    parse(body, {
      // In a table with one column, a comma may be decimal, but a tab shows that a row does not fit.
      delimiter: separator ?? "\t",
      record_delimiter: "\n",
      trim: true,
      skip_empty_lines: true,
      relax_column_count: true,
      on_record: onRecord,
    });
    return checkWidth(rows, source);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const isOpen = error.code === "CSV_QUOTE_NOT_CLOSED";
    return tableError(file, isOpen ? lastLine + 1 : linesBefore + Number(error.lines), {
      why: isOpen ? "a quote opens in this row and is never closed" : "there is a quote inside a cell",
      expected: 'cells such as "a ""quoted"" word"',
    });
  }
}

function withoutFormula(cell: string): string {
  return cell.trim().replace(/^="(.*)"$/s, "$1");
}

/** Whether a row has only words in its first cell, such as a source below a table. */
function isRemark([first = "", ...others]: readonly string[]): boolean {
  return !isValue(first) && others.every((cell) => cell === "");
}

/** The rows that are not empty, or problems for the first rows that have not as many cells as the header. */
function checkWidth(
  all: readonly TableRow[],
  { file, separator, hasGroups }: Source,
): TableRow[] | TableError {
  const rows = all.filter(({ cells }) => cells.some((cell) => cell !== ""));
  // A row that groups columns may be shorter than the names below it.
  const width = Math.max(...rows.slice(0, hasGroups ? 2 : 1).map(({ cells }) => cells.length), 0);
  const problems: Problem[] = [];
  let wrong = 0;
  const last = rows.findLastIndex(({ cells }) => !isRemark(cells));
  const cut = rows.map((row, i) => {
    const { line, cells } = row;
    if (cells.length === width) return row;
    if ((width > 1 && i > last) || (hasGroups && i === 0))
      return { line, cells: [...cells, ...Array<string>(width).fill("")].slice(0, width) };
    const isWider = cells.slice(width).some((cell) => cell !== "");
    if (isWider || cells.length < width) {
      if (++wrong > ALIKE_MAX) return row;
      const hint = isWider && separator === "," ? "; put a cell that contains a comma in quotes" : "";
      problems.push({
        kind: "bad-value",
        file,
        line,
        column: 1,
        path: "",
        found: quoted(cells.join(separator)),
        expected: `${width === 1 ? "1 cell" : `${width} cells`}, as in the first line`,
        why: `it has ${cells.length}${hint}`,
      });
    }
    return { line, cells: cells.slice(0, width) };
  });
  if (wrong === 0) return cut;
  const more = wrong - ALIKE_MAX;
  return {
    problems: problems.map((problem, i) =>
      more > 0 && i === ALIKE_MAX - 1 ? { ...problem, more } : problem,
    ),
  };
}
