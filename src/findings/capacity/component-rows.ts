import { max, sort } from "d3-array";
import type { ComponentLoad } from "../../result/capacity/component-load.ts";
import { FULL } from "../../result/parts/utilisation.ts";

/** The utilisations of one run, with two short lines that name it. */
export interface LoadColumn {
  readonly head: readonly [string, string];
  readonly components: readonly ComponentLoad[];
}

/** A kind of component in each column; undefined if it had no load in that run. */
export interface ComponentRow {
  readonly name: string;
  readonly isBottleneck: boolean;
  readonly isBought: boolean;
  readonly loads: readonly (ComponentLoad | undefined)[];
}

const ROWS_MAX = 8;
/** A component that is less busy in all runs has no row. */
const IDLE = 0.01;

/**
 * The bottlenecks, and then the busiest components. A component that is bought or saturated always has a row.
 *
 * @param deciding the run by which rows are ranked
 */
export function componentRows(
  columns: readonly LoadColumn[],
  deciding: LoadColumn,
  bottlenecks: readonly string[] = [],
): ComponentRow[] {
  const names = new Set(columns.flatMap(({ components }) => components.map(({ name }) => name)));
  const loadIn = ({ components }: LoadColumn, name: string) => components.find((one) => one.name === name);
  const highest = ({ loads }: ComponentRow) => max(loads, (load) => load?.busy) ?? 0;
  const ranked = sort(
    [...names].map((name): ComponentRow => {
      const loads = columns.map((column) => loadIn(column, name));
      return {
        name,
        loads,
        isBottleneck: bottlenecks.includes(name),
        isBought: loads.some((load) => load?.isBought),
      };
    }),
    ({ isBottleneck }) => (isBottleneck ? 0 : 1),
    ({ name }) => -(loadIn(deciding, name)?.busy ?? 0),
    (row) => -highest(row),
  );
  return ranked.filter(
    (row, i) =>
      row.isBottleneck || row.isBought || highest(row) >= FULL || (i < ROWS_MAX && highest(row) >= IDLE),
  );
}
