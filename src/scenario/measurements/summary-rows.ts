import { max, mean, median, min, range, sort, sum } from "d3-array";
import type { TableColumn } from "./column.ts";
import { plainWord } from "./request-names.ts";
import { isMissing, numbersIn } from "./series.ts";
import { type Statistic, statisticIn } from "./summary-labels.ts";
import type { TimedTable } from "./timed-table.ts";

/** The number in a cell. */
interface Reading {
  readonly value: number;
  /** Half of its last written digit. */
  readonly rounding: number;
  readonly isWhole: boolean;
  readonly isCount: boolean;
}

interface Series {
  readonly rows: TimedTable;
  readonly labels: readonly string[];
  readonly readings: ReadonlyMap<number, Reading>;
}

/** A label that suggests that its series is computed from others. */
interface Claim {
  readonly series: Series;
  /** Index of the label among those of the series. */
  readonly place: number;
  readonly statistic: Statistic;
  /** The series that it may be computed from. */
  readonly group: readonly Series[];
}

/**
 * The series that are computed from others: a label names a statistic, and each row has that statistic of its group.
 *
 * @param all the series of one table
 */
export function summariesAmong(
  all: readonly TimedTable[],
  labelColumns: readonly TableColumn[],
  column: TableColumn,
): ReadonlySet<TimedTable> {
  const labelsOf = ({ rows }: TimedTable) =>
    labelColumns.map(({ index }) => plainWord(rows[0]?.cells[index] ?? ""));
  if (!all.some((rows) => labelsOf(rows).some(statisticIn))) return new Set();
  const series = all.map((rows) => ({ rows, labels: labelsOf(rows), readings: readingsOf(rows, column) }));
  // Sums come first, because they show which rows are parts. Subtotals come before their total.
  const claims = sort(
    series.flatMap((one) => claimsOf(one, series)),
    ({ statistic }) => statistic !== "sum",
    ({ group }) => group.length,
  );
  const confirmed = new Map<Series, Claim>();
  const summed = labelColumns.map(() => new Set<Series>());
  const confirm = (claim: Claim, partsMin: number) => {
    const { series: own, place, statistic, group } = claim;
    if (confirmed.has(own) || (statistic !== "sum" && summed[place]?.has(own))) return;
    const open = group.filter((other) => !confirmed.has(other));
    const parts = choicesOfParts(open, place).find((choice) => isComputedFrom(claim, choice, partsMin));
    if (parts === undefined) return;
    confirmed.set(own, claim);
    if (statistic === "sum") for (const part of parts) summed[place]?.add(part);
  };
  for (const claim of claims) confirm(claim, 2);
  // Two pages may have the same traffic. So a single part is enough only if other groups have such a row, too.
  const proven = [...confirmed.values()];
  for (const claim of claims)
    if (
      proven.some(
        (other) =>
          other.statistic === claim.statistic &&
          other.place === claim.place &&
          !claim.group.includes(other.series) &&
          !other.group.includes(claim.series),
      )
    )
      confirm(claim, 1);
  return new Set(confirmed.keys().map(({ rows }) => rows));
}

function claimsOf(series: Series, all: readonly Series[]): Claim[] {
  return series.labels.flatMap((label, place) => {
    const named = statisticIn(label);
    if (named === undefined) return [];
    let group = all.filter(({ labels }) => labels[place] !== label);
    for (const [i, wanted] of series.labels.with(place, named.rest).entries()) {
      const sharing = group.filter(({ labels }) => labels[i] === wanted);
      // A label that no part has, such as the region "all", selects no group.
      if (wanted !== "" && sharing.some(({ labels }) => !statisticIn(labels[place] ?? ""))) group = sharing;
    }
    return [{ series, place, statistic: named.statistic, group }];
  });
}

/** Maximum number of doubtful labels of which every combination is tried. */
const DOUBTFUL_MAX = 5;

/** The sets of series that may be the parts, the whole group first. Beside "Sum", "Media" may be a page, and "Average" no page. */
function choicesOfParts(group: readonly Series[], place: number): (readonly Series[])[] {
  const labelOf = ({ labels }: Series) => labels[place] ?? "";
  const doubtful = [...new Set(group.map(labelOf))].filter(statisticIn);
  const omissions =
    doubtful.length > DOUBTFUL_MAX
      ? [[], doubtful]
      : range(2 ** doubtful.length).map((bits) => doubtful.filter((_, i) => (bits >> i) & 1));
  return omissions.map((omitted) => group.filter((series) => !omitted.includes(labelOf(series))));
}

const COMPUTE: Record<Statistic, (values: number[]) => number | undefined> = { sum, mean, median, min, max };
/** Error of floating-point sums, as a share of the value. */
const EPSILON = 1e-9;

function isComputedFrom({ series, statistic }: Claim, parts: readonly Series[], partsMin: number): boolean {
  const compute = (values: number[]) => COMPUTE[statistic](values) ?? 0;
  // Whole counts are exact. Whole rates may be rounded, which adds up in a sum.
  const roundingOf = ({ isWhole, isCount, rounding }: Reading) =>
    isWhole && (isCount || statistic !== "sum") ? 0 : rounding;
  let partsMax = 0;
  for (const [atMs, { value, rounding }] of series.readings) {
    const readings = parts.flatMap((part) => part.readings.get(atMs) ?? []);
    const difference = Math.abs(value - compute(readings.map((part) => part.value)));
    if (difference > rounding + compute(readings.map(roundingOf)) + EPSILON * value) return false;
    partsMax = Math.max(partsMax, readings.length);
  }
  return partsMax >= partsMin;
}

/** The numbers of a series by their time; none if it has a wrong cell, which is reported when the series is read. */
function readingsOf(table: TimedTable, column: TableColumn): Map<number, Reading> {
  const textOf = (row: TimedTable["rows"][number]) => row.cells[column.index] ?? "";
  const read = numbersIn({ ...table, rows: table.rows.filter((row) => !isMissing(textOf(row))) }, column);
  if ("problems" in read) return new Map();
  // The digits of "1.25 K" are 125, so its last digit is worth a 125th of its value. A zero has the finest digit of its series.
  const stepOf = (text: string, value: number) => value / Number(text.replace(/e[-+]?\d+|\D/gi, ""));
  const finest = min(read.numbers, ([row, value]) => stepOf(textOf(row), value)) ?? 0;
  const readings = new Map<number, Reading>();
  for (const [i, row] of table.rows.entries()) {
    const value = read.numbers.get(row);
    if (value === undefined) continue;
    const rounding = (stepOf(textOf(row), value) || finest) / 2;
    const isWhole = /^\d+$/.test(textOf(row));
    readings.set(table.atMs[i] ?? 0, { value, rounding, isWhole, isCount: read.measure === "each" });
  }
  return readings;
}
