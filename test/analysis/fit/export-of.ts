import { simulatedFigure } from "../../../src/result/measured/simulated-figure.ts";
import type { Result } from "../../../src/result/result.ts";

/** A column of an export: "browse p99 [ms]". */
export interface ExportedColumn {
  readonly name: string;
  /** The text of a value in the unit of the result; "" for an empty cell. */
  readonly text: (value: number) => string;
}

/** What a dashboard shows of a run, in rows of equal length. Columns without a value are left out. */
export function exportOf(
  result: Result,
  columns: readonly ExportedColumn[],
  rowMs: number,
  { start = result.clock.start, hasRow = (_: number): boolean => true } = {},
): string {
  const found = columns.flatMap((column) => {
    const named = simulatedFigure(result, column.name.replace(/ \[.*/, ""));
    const figure = column.name.includes("errors") ? named?.share : named;
    return figure === undefined ? [] : [{ ...column, figure }];
  });
  const rows = Array.from({ length: result.clock.toMs / rowMs }, (_, i) => i).filter(hasRow);
  const lines = rows.map((i) => {
    const cells = found.map(({ figure, text }) => {
      const value = figure.over(i * rowMs, (i + 1) * rowMs);
      return value === null ? "" : text(value);
    });
    return [new Date(Date.parse(`${start}Z`) + i * rowMs).toISOString(), ...cells].join(",");
  });
  return `${[["time", ...found.map(({ name }) => name)].join(","), ...lines].join("\n")}\n`;
}
