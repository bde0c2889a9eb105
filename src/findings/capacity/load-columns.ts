import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { ComponentLoad } from "../../result/capacity/component-load.ts";
import { markedBottlenecks } from "./bottlenecks.ts";
import { type ComponentRow, componentRows, type LoadColumn } from "./component-rows.ts";
import { isSameLoad, loadsOf, loadText, shownLimit } from "./loads.ts";
import { optionsOf } from "./options.ts";

/**
 * The table of utilisations. It has up to three columns: today's system at today's load, today's system at the planned load or near its limit,
 * and the purchase. Undefined for searches that did not vary the load.
 */
export function utilisationsOf(
  result: CapacityResult,
): { columns: LoadColumn[]; rows: ComponentRow[] } | undefined {
  const todaysColumns = columnsOfTodaysSystem(result);
  // The last of these shows best which components saturate, so it sets the order of the rows.
  const rankingColumn = todaysColumns.at(-1);
  if (rankingColumn === undefined) return undefined;
  const columns = [...todaysColumns, ...purchaseColumn(result)];
  return { columns, rows: componentRows(columns, rankingColumn, markedBottlenecks(result)) };
}

/** Without a plan, the lower load comes first. */
function columnsOfTodaysSystem(result: CapacityResult): LoadColumn[] {
  const { order, system } = result;
  const { today: todaysLoad = 1 } = loadsOf(result);
  const today = hasSameAssumptions(result)
    ? column(result, "Today", todaysLoad, system?.components?.today)
    : [];
  if (order) return [...today, ...column(result, "At the plan", order.load, order.choices[0]?.components)];

  const limitRun = system?.components?.limit;
  if (limitRun === undefined || shownLimit(result) === undefined || isSameLoad(limitRun.load, todaysLoad))
    return today;
  const nearLimit = column(result, "Near the limit", limitRun.load, limitRun.components);
  return limitRun.load < todaysLoad ? [...nearLimit, ...today] : [...today, ...nearLimit];
}

function purchaseColumn(result: CapacityResult): LoadColumn[] {
  const { order, system } = result;
  const purchase = optionsOf(result)?.purchase;
  if (purchase === undefined) return [];
  const name = `With option ${purchase.letter}`;
  if (order)
    return column(
      result,
      name,
      order.load,
      (order.choices[order.recommended ?? -1] ?? order.choices.at(-1))?.components,
    );
  return system?.larger ? column(result, name, system.larger.load, system.larger.components) : [];
}

/** One column, or none if the result lacks the utilisations of that run. */
const column = (
  result: CapacityResult,
  name: string,
  load: number,
  components: readonly ComponentLoad[] | undefined,
): LoadColumn[] => (components ? [{ head: [name, loadText(result, load)], components }] : []);

/** Whether the runs at today's load have the faults and the CPU times of the runs at the plan, so that their bars can be compared. */
function hasSameAssumptions({ order, system }: CapacityResult): boolean {
  if (order === undefined) return true;
  const hasSameFaults = (order.withoutFaults === undefined) === (system?.withoutFaults === undefined);
  return hasSameFaults && !system?.isAtMostWork;
}
