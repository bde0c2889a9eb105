import { median } from "d3-array";
import { percentText } from "../../result/number-text.ts";
import { quoted } from "../text/located.ts";
import type { TableColumn } from "./column.ts";
import type { SeriesOver } from "./series.ts";
import type { DataTable } from "./table.ts";
import { unitMeasure } from "./unit-word.ts";

export const unnamedDoubt = (key: "rows" | "column"): string =>
  `the file has no ${key} of its own for this request type: set "${key}" next to "file"`;

/** A name may occur in less than this share of the paths by accident. */
const STRAY_SHARE = 0.1;

/** A doubt if the only request type names few rows of a log: `page` may stand for all of them, although one is "/blog/page/2". */
export function soleTypeDoubts(rowShare: number): string[] {
  if (rowShare >= STRAY_SHARE) return [];
  return [
    `the only request type reads just the ${percentText(rowShare)} of the rows that contain its name: set "rows" next to "file" to confirm that, or rename the type to read all rows`,
  ];
}

/** A doubt if the scenario's unit gives other rates than the unit that the file states. */
export function unitDoubts(column: TableColumn, unit: string | undefined, read: SeriesOver): string[] {
  if (unit === undefined) return [];
  const doubt = (stated: string) => [
    `"unit" is ${unit}, but the file says that ${quoted(column.name)} ${stated}: remove "unit", or correct the file`,
  ];
  if (read.isOfTotal) return unit === "each" ? [] : doubt("is a counter");
  // The word "count" in a name is only a hint.
  if (column.unit === undefined || (column.unit === "each" && column.name === column.plainName)) return [];
  const rowMs = median(read.over, ({ from, to }) => to - from);
  const periodMs = (of: string) => (of === "each" ? rowMs : 1000 * unitMeasure(of).per);
  if (rowMs === undefined || (periodMs(unit) === periodMs(column.unit) && column.exponent === 0)) return [];
  const factor = column.exponent === 0 ? "" : `1${"0".repeat(column.exponent)}`;
  return doubt(column.unit === "each" ? "has counts" : `is in ${factor}${column.unit}`);
}

/** A doubt if counts are not sums. CloudWatch records each request as a 1, so every other statistic is 1 at any traffic. */
export function statisticDoubts(
  { series }: DataTable,
  { index, name }: TableColumn,
  read: SeriesOver,
): string[] {
  const statistic = series?.get(index)?.statistic;
  const isAlwaysOne = read.over.length > 1 && read.values.every((value) => value === 1);
  const advice = "export the statistic Sum";
  if (statistic !== undefined && (read.measure === "each" || isAlwaysOne))
    return [`the file has the statistic ${statistic}, which does not count requests: ${advice}`];
  return isAlwaysOne && name.endsWith("RequestCount")
    ? [`${quoted(name)} is always 1, as its average is at any traffic: ${advice}`]
    : [];
}
