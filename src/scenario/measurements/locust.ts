import type { TableColumn } from "./column.ts";
import type { DataTable } from "./table.ts";

/** The name of a group of columns may stand before that of a column. */
export const USER_COUNT = /(?:^| )user.?count$/i;

/** Whether a column is a running total in Locust's history. It counts from zero, and its endpoint has no rows before its first request. */
export const isLocustTotal = ({ header }: DataTable, { name }: Pick<TableColumn, "name">): boolean =>
  /(?:^| )total.?(?:request|failure).?count$/i.test(name) &&
  header?.cells.some((cell) => USER_COUNT.test(cell)) === true;
