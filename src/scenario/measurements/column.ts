import { nearest } from "../../result/text/nearest.ts";
import { listedNames } from "../finding.ts";
import { unitIn } from "./load-test.ts";
import type { DataTable, WrongMember } from "./table.ts";
import { unitWord } from "./unit-word.ts";

/** A column of a table. The unit in its name applies to all numbers below it that have none. */
export interface TableColumn {
  /** The name as written; "" in a table without column names. */
  readonly name: string;
  /** The name without its unit. */
  readonly plainName: string;
  /** The unit in the name, as scenario files write it: "ms", "/s", "kB". */
  readonly unit: string | undefined;
  /** Whether the unit is that of the scenario's key `unit`. */
  readonly isUnitStated?: boolean;
  /** Whether it holds running totals, if its series together show that. Otherwise each series is judged alone. */
  readonly isOfTotals?: boolean | undefined;
  /** The power of ten before the unit: 3 for "k/s". */
  readonly exponent: number;
  /** Index of the column, from 0. */
  readonly index: number;
}

export function tableColumns({ header, rows }: DataTable): TableColumn[] {
  const names = header?.cells ?? rows[0]?.cells.map(() => "") ?? [];
  return names.map((name, index) => {
    const named = splitUnit(name);
    return { name, index, ...named, unit: named.unit ?? unitIn(name, names) };
  });
}

/**
 * The columns that a name matches, by the first rule with a match: the same name, the name in other capitals, the name without its unit,
 * the value of a label. A unit that only the wanted name has, as in "response-time [s]", becomes that of the column.
 */
export function columnsNamed(wantedName: string, columns: readonly TableColumn[]): TableColumn[] {
  const exact = columns.filter(({ name }) => name === wantedName);
  if (exact.length > 0) return exact;
  const ignoringCase = columns.filter(({ name }) => name.toLowerCase() === wantedName.toLowerCase());
  if (ignoringCase.length > 0) return ignoringCase;
  const { plainName, unit, exponent } = splitUnit(wantedName);
  const byPlainName = columns
    .filter((column) => column.plainName === plainName)
    .filter((column) => unit === undefined || column.unit === undefined || column.unit === unit)
    .map((column) => (column.unit === undefined ? { ...column, unit, exponent } : column));
  if (byPlainName.length > 0) return byPlainName;
  // Grafana and Prometheus name a series by its labels: {handler="browse", code="200"}.
  return columns.filter(({ name }) => name.includes(`="${wantedName}"`));
}

/** The only column that a name matches, or the problem with the name. */
export function findColumn(
  wantedName: string,
  columns: readonly TableColumn[],
  member: "column" | "time" = "column",
): TableColumn | WrongMember {
  const [column, another] = columnsNamed(wantedName, columns);
  if (column !== undefined && another === undefined) return column;
  const names = columns.map(({ name }) => name).filter((name) => name !== "");
  if (column !== undefined)
    return {
      member,
      problem: { expected: "the name of a single column", why: "it matches several columns" },
    };
  const expected =
    names.length === 0 ? "no column: the file has no column names" : `one of ${listedNames(names)}`;
  return { member, problem: { expected, suggestion: nearest(wantedName, names) } };
}

/** `latency_min` may be in minutes, or a minimum. So these words are units only in brackets. */
const ONLY_IN_BRACKETS = ["min", "mins", "h", "b"];

/** Splits a column name into name and unit: "latency_ms", "latency (ms)", "shake rps", "shakes per minute", "count(*)". */
export function splitUnit(name: string): Pick<TableColumn, "plainName" | "unit" | "exponent"> {
  const [, before = "", round, square] = /^(.*?)\s*(?:\(([^()]*)\)|\[([^[\]]*)\])$/.exec(name) ?? [];
  const word = (square ?? round ?? "").trim();
  const bracketed = word === "" ? undefined : unitWord(word);
  if (bracketed !== undefined)
    return { plainName: before, unit: bracketed.unit || undefined, exponent: bracketed.exponent };
  if (square !== undefined) return { plainName: before, unit: word, exponent: 0 };
  const [, subject = "", per] = PER.exec(name) ?? [];
  if (per !== undefined)
    return {
      plainName: subject.replace(/(?:^|[\s_])(?:r|reqs?|ops)$/i, "") || name,
      unit: unitWord(`/${per}`)?.unit,
      exponent: 0,
    };
  const [, start = name, last = name] =
    /^(.*[^_\s.-])[_\s.-]+([^_\s.-]+)$/.exec(name) ?? /^(.*[a-z\d])([A-Z][a-z]+)$/.exec(name) ?? [];
  const { unit = "", exponent = 0 } = unitWord(last) ?? {};
  if (unit !== "" && unit !== "each" && exponent === 0 && !ONLY_IN_BRACKETS.includes(last.toLowerCase()))
    return { plainName: start, unit, exponent };
  const isCount = COUNT.test(name) || /[a-z]Counts?$/.test(name);
  return { plainName: name, unit: isCount ? "each" : undefined, exponent: 0 };
}

const PER = /^(.*?)[\s_]*(?:\/|\bper[ _]|_per_)\s*(s|sec|seconds?|min|minutes?|hours?)\W*$/i;
const COUNT = /(?:^|[^a-z])counts?(?:\W.*)?$/i;
