import type { Problem } from "../problem.ts";
import { quoted } from "../text/located.ts";
import { plainDecimal, shiftDecimal } from "../units/decimal.ts";
import type { TableColumn } from "./column.ts";
import { type DataTable, type TableError, type TableRow, wrongCell } from "./table.ts";
import { unitMeasure, unitWord } from "./unit-word.ts";

/** The content of a cell. */
interface CellQuantity {
  readonly row: TableRow;
  /** The text as written. */
  readonly text: string;
  /** "1200.5" for "1.2005 K" and "1.200,5"; undefined where the cell holds no number. */
  readonly number: string | undefined;
  /** Unit of the cell, or else of its column: "ms", "/s". An unknown unit stays as written. */
  readonly unit: string | undefined;
}

type DecimalMark = "." | ",";

/** A number as written in a cell, and the text after it. */
interface Written {
  /** "1.234,5", "2.5E-01": without spaces between groups of digits. */
  readonly digits: string;
  readonly word: string;
}

/**
 * Reads the quantities in a column, except for empty cells. A cell's unit overrides that of its column if both measure the same. If
 * nothing shows whether 1,234 is above one or above a thousand, that is a problem.
 */
export function readQuantities(
  table: DataTable,
  column: TableColumn,
): { readonly quantities: readonly CellQuantity[] } | TableError {
  const { index } = column;
  const mark = decimalMarkOf(table, column);
  if (typeof mark !== "string") {
    const { row, ...unclear } = mark;
    return wrongCell(table, row, index, unclear);
  }
  const quantities: CellQuantity[] = [];
  for (const row of table.rows) {
    const text = row.cells[index] ?? "";
    if (text === "") continue;
    const written = numberIn(text);
    const read = written === undefined ? undefined : quantityOf(written, mark, column);
    quantities.push({ row, text, number: read?.number, unit: read?.unit });
  }
  const other = quantities.find(({ unit }) => !measuresAlike(unit, column.unit));
  if (other === undefined) return { quantities };
  const expected = `a value in ${column.unit}, as in the whole column`;
  const why =
    other.unit === "m" ? "m may mean a million or a thousandth" : `${other.unit} measures something else`;
  return wrongCell(table, other.row, index, { found: quoted(other.text), expected, why });
}

function measuresAlike(cellUnit: string | undefined, columnUnit: string | undefined): boolean {
  return (
    cellUnit === undefined ||
    columnUnit === undefined ||
    unitMeasure(cellUnit).measure === unitMeasure(columnUnit).measure
  );
}

const NUMBER =
  /^([-+]?(?:\d{1,3}(?:[\s'\u2019]\d{3})+(?!\d)|\d*)(?:[.,]\d+)*(?:(?<=\d)[eE][-+]?\d+)?)\s*(\D*)$/;

function numberIn(text: string): Written | undefined {
  if (/^\d+(?:\.\d+)?$/.test(text)) return { digits: text, word: "" };
  // Full-width digits, no-break spaces and the typographic minus count like those on a keyboard.
  const plain = text.normalize("NFKC").replace(/^\u2212/, "-");
  const [, digits = "", word = ""] = NUMBER.exec(plain) ?? [];
  return /\d/.test(digits) ? { digits: digits.replace(/[\s'\u2019]/g, ""), word: word.trim() } : undefined;
}

/** The decimal mark that a number shows. It is open if the mark may also separate thousands, as in 1.234. */
function markIn(digits: string): { mark: DecimalMark; isOpen: boolean } | undefined {
  const marks = digits.match(/[.,]/g) ?? [];
  const last = marks.at(-1) as DecimalMark | undefined;
  if (last === undefined) return undefined;
  const isGrouping = marks.length > 1 && marks.every((mark) => mark === last);
  if (isGrouping) return { mark: last === "," ? "." : ",", isOpen: false };
  return { mark: last, isOpen: marks.length === 1 && /^[-+]?[1-9]\d{0,2}[.,]\d{3}$/.test(digits) };
}

type WrittenIn = Written & Pick<CellQuantity, "row">;
type Marked = WrittenIn & { readonly mark: DecimalMark };
type Unclear = Pick<CellQuantity, "row"> & Pick<Problem, "found" | "expected" | "why">;

/** The decimal mark of a column: that of its first unambiguous number, or else that of other columns. */
function decimalMarkOf(table: DataTable, { index, unit }: TableColumn): DecimalMark | Unclear {
  let certain: Marked | undefined;
  let open: Marked | undefined;
  let mayGroup: boolean | undefined;
  for (const row of table.rows) {
    const written = numberIn(row.cells[index] ?? "");
    const reading = written === undefined ? undefined : markIn(written.digits);
    if (written === undefined || reading === undefined) continue;
    const number = { row, ...written, mark: reading.mark };
    if (reading.isOpen) {
      if (reading.mark === "." && open === undefined) mayGroup ??= mayGroupThousands(table);
      if (reading.mark === "," || mayGroup) open ??= number;
    } else if (certain === undefined) certain = number;
    else if (certain.mark !== reading.mark)
      return {
        row,
        found: quoted(written.digits),
        expected: `one decimal mark in the column, as in "${certain.digits}"`,
      };
  }
  if (certain !== undefined) return certain.mark;
  if (open === undefined) return ".";
  // Counts are whole numbers, so 1,234 is above a thousand.
  if (unit === "each" && open.word === "") return open.mark === "," ? "." : ",";
  return markBeside(table) ?? ambiguousNumber(open);
}

/** Whether points may separate thousands. If semicolons separate cells, or points separate days from months, commas are decimal. */
function mayGroupThousands({ rows, separator }: DataTable): boolean {
  return (
    separator === ";" || rows.some(({ cells }) => cells.some((cell) => /^\d{1,2}\.\d{1,2}\.\d/.test(cell)))
  );
}

/** The decimal mark that all unambiguous numbers of the table share. */
function markBeside({ rows, leftOut = [] }: DataTable): DecimalMark | undefined {
  const marks = new Set<DecimalMark>();
  for (const { cells } of [...rows, ...leftOut]) {
    for (const cell of cells) {
      const { digits = "" } = numberIn(cell) ?? {};
      const reading = markIn(digits);
      const isNumber = digits.split(/[.,]/).length === 2 || GROUPED.test(digits);
      if (reading?.isOpen === false && isNumber) marks.add(reading.mark);
    }
  }
  const [mark, another] = marks;
  return another === undefined ? mark : undefined;
}

/** A rate may have a fraction, but a number of requests has none. */
const COUNTS_HINT = ' (if it is a count, set "unit: each")';

function ambiguousNumber({ row, digits }: WrittenIn): Unclear {
  const whole = digits.replace(",", ".");
  const thousands = digits.replace(/[.,]/g, "");
  const expected = `an unambiguous number, ${thousands} or ${whole}0`;
  return { row, found: quoted(digits), expected, why: `it may be ${whole} or ${thousands}${COUNTS_HINT}` };
}

/** The number without separators, factors and exponents, and its unit; undefined if its digits are not grouped by three. */
function quantityOf(
  { digits, word }: Written,
  mark: DecimalMark,
  column: TableColumn,
): (Pick<CellQuantity, "unit"> & { number: string }) | undefined {
  const plain = plainNumber(digits, mark);
  if (plain === undefined) return undefined;
  const unitSource = word === "" ? column : unitWord(word);
  const unit = unitSource === undefined ? word : unitSource.unit || column.unit;
  const exponent = unitSource?.exponent ?? 0;
  return { number: exponent === 0 ? plain : shiftDecimal(Number(plain), exponent), unit };
}

function plainNumber(digits: string, mark: DecimalMark): string | undefined {
  const [mantissa = "", exponent] = digits.split(/e/i);
  const [whole = "", fraction, ...more] = mantissa.split(mark);
  const isGrouped = /[.,]/.test(whole);
  if (more.length > 0 || (isGrouped && !GROUPED.test(whole))) return undefined;
  const plain = `${whole.replace(/[.,]/g, "") || "0"}${fraction === undefined ? "" : `.${fraction}`}`;
  return exponent === undefined ? plain : plainDecimal(Number(`${plain}e${exponent}`));
}

/** Groups of three digits, or as India groups them: 12,34,567. */
const GROUPED = /^[-+]?\d{1,3}(?:[.,]\d{3})+$|^[-+]?\d{1,2}(?:,\d{2})+,\d{3}$/;
