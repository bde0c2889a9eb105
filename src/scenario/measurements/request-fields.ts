import { tableColumns } from "./column.ts";
import { loadTest } from "./load-test.ts";
import type { DataTable } from "./table.ts";
import { unitMeasure } from "./unit-word.ts";

type Cells = readonly string[];

/** nginx writes seconds with three decimals. */
const SECONDS = /^\d{1,6}\.\d{3}$/;

/** Names of the columns, in lower case and without the unit that `selectMetric` adds. */
function namesIn({ header }: DataTable): string[] {
  return (header?.cells ?? []).map((name) => name.toLowerCase().replace(/ \[ms\]$/, ""));
}

/** Returns the function that reads how long a request took, and its unit; the unit is undefined if nothing shows it. */
export function durationReader(
  table: DataTable,
  unitOfLog: string | undefined,
): (cells: Cells) => readonly [time: string, unit: string | undefined] {
  const names = namesIn(table);
  const test = loadTest(names);
  const index = names.indexOf(test?.took ?? "took");
  const unitOfAll = test === undefined ? unitOfLog : (tableColumns(table)[index]?.unit ?? "ms");
  return (cells) => {
    // A spreadsheet may have saved the file with decimal commas.
    const [time = "", unit = unitOfAll] = (cells[index] ?? "").replace(",", ".").split(" ");
    return [time, unit];
  };
}

/** Returns the function that reads how long a request took [ms]. Numbers such as 0.034 count as seconds, as nginx writes them. */
export function durationMsReader(table: DataTable, unitOfLog?: string): (cells: Cells) => number | undefined {
  const read = durationReader(table, unitOfLog);
  return (cells) => {
    const [time, unit = SECONDS.test(time) ? "s" : undefined] = read(cells);
    const ms = time === "" || unit === undefined ? Number.NaN : inMs(Number(time), unit);
    return Number.isFinite(ms) ? ms : undefined;
  };
}

export function inMs(time: number, unit: string): number {
  const { times, per } = unitMeasure(unit);
  return (time * times) / per;
}

/**
 * Statuses of failed requests. When the caller gives up, nginx writes 499, AWS' balancers 460, Envoy 0, CloudFront 000 and HAProxy -1.
 */
const FAILED = /^(?:5..|429|499|460|0+|-1)$/;

/** Returns the function that reads whether a request failed; undefined if the table does not say it. */
export function failureReader(table: DataTable): (cells: Cells) => boolean | undefined {
  const names = namesIn(table);
  const test = loadTest(names);
  const [column, text] = test?.failed ?? ["status", FAILED];
  const index = names.indexOf(column);
  return (cells) => {
    const end = cells[index];
    // Load generators leave it empty if nothing failed.
    return end === undefined || (test === undefined && end === "") ? undefined : text.test(end);
  };
}

/** Returns the function that reads how many users a load generator had when it sent a request; 0 if it does not say it. */
export function userReader(table: DataTable): (cells: Cells) => readonly [generator: string, users: number] {
  const names = namesIn(table);
  const users = names.indexOf("allthreads");
  const host = names.indexOf("hostname");
  return (cells) => [cells[host] ?? "", users < 0 ? (table.users ?? 0) : Number(cells[users]) || 0];
}
