import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { ComponentLoad } from "../../result/capacity/component-load.ts";
import { markedBottlenecks } from "./bottlenecks.ts";
import { type ComponentRow, componentRows, type LoadColumn } from "./component-rows.ts";
import { isSameLoad, loadsOf, loadText, shownLimit } from "./loads.ts";
import { optionsOf } from "./options.ts";

/** The utilisations today, at the plan or else at the limit, and with the purchase; undefined for older results, and for other searches. */
export function utilisationsOf(
  result: CapacityResult,
): { columns: LoadColumn[]; rows: ComponentRow[] } | undefined {
  const { order, system } = result;
  const { today = 1 } = loadsOf(result);
  const { purchase } = optionsOf(result) ?? {};
  const column = (
    name: string,
    load: number,
    components: readonly ComponentLoad[] | undefined,
  ): LoadColumn[] => (components ? [{ head: [name, loadText(result, load)], components }] : []);
  const first = column("Today", today, hasSameAssumptions(result) ? system?.components?.today : undefined);
  const limit = shownLimit(result) && system?.components?.limit;
  const second = order
    ? column("At the plan", order.load, order.choices[0]?.components)
    : limit && !isSameLoad(limit.load, today)
      ? column("Near the limit", limit.load, limit.components)
      : [];
  const { load = 0, components } = order
    ? { load: order.load, components: order.choices[order.recommended ?? 0]?.components }
    : (system?.larger ?? {});
  const bought = purchase ? column(`With option ${purchase.letter}`, load, components) : [];
  // Today's system comes in the order of its loads, and the highest shows what fills up.
  const own = limit && !order && limit.load < today ? [...second, ...first] : [...first, ...second];
  const deciding = own.at(-1);
  if (deciding === undefined) return undefined;
  const columns = [...own, ...bought];
  return { columns, rows: componentRows(columns, deciding, markedBottlenecks(result)) };
}

/** Whether the runs at today's load have the faults and the CPU times of the runs at the plan, so that their bars can be compared. */
function hasSameAssumptions({ order, system }: CapacityResult): boolean {
  if (order === undefined) return true;
  return !system?.isAtMostWork && !order.withoutFaults === !system?.withoutFaults;
}
