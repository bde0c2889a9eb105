import { plainText, type Sentence } from "./message.ts";

export type Tone = "good" | "warn" | "bad";

/** Words, or a sentence whose figures know their place in `result.json`. */
export type ReportCell = string | Sentence;

/**
 * A table for people. Code that has figures returns tables; only `terminalTable`, `markdownDocument` and `tableMarkup` draw
 * them. Rows have a tone, and lines below them, by their position in `marks`.
 */
export interface ReportTable<Cell = ReportCell> {
  readonly caption: string;
  /** Empty for a table without a head. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  readonly marks?: readonly { readonly tone?: Tone | undefined; readonly more?: readonly string[] }[];
  /** Number of columns that a terminal has room for; default all. */
  readonly terminalColumns?: number;
  /** Sentences below the table. */
  readonly notes?: readonly string[];
}

/** An answer for every medium: sentences, then tables. */
export interface ReportDocument {
  readonly title: string;
  readonly sentences: readonly string[];
  readonly tables: readonly ReportTable[];
}

export const cellText = (cell: ReportCell): string => (typeof cell === "string" ? cell : plainText(cell));

/** Whether a cell holds a figure, or says that there is none: such columns are aligned to the right. */
export const isFigureText = (text: string): boolean => /^(?:[-+<~]?\d|-?$|none$|never$|no data$)/.test(text);

/** The first rows of a table, with a note on the others. */
export function firstRows<T extends ReportTable<unknown>>(table: T, most: number, file = "result.json"): T {
  const left = table.rows.length - most;
  if (left <= 0) return table;
  const note = `${left} more row${left === 1 ? " is" : "s are"} in ${file}.`;
  return { ...table, rows: table.rows.slice(0, most), notes: [note, ...(table.notes ?? [])] };
}
