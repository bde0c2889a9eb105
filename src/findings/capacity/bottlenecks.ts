import { max, sort } from "d3-array";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { BUSY_MIN, type SystemPart } from "../../result/capacity/system.ts";
import { shownLimit } from "./loads.ts";

interface Bottlenecks {
  /** Each with its utilisation at the limit. */
  readonly named: readonly (SystemPart & { readonly busy: number })[];
  /** False if they are only the busiest components. */
  readonly isKnown: boolean;
}

/** The components that set the limit of today's system; undefined without a limit, and if the cluster sets it. */
export function bottlenecksOf(result: CapacityResult): Bottlenecks | undefined {
  const { parts = [], bottlenecks, loads = [], clusterShortage } = result.system ?? {};
  const limit = shownLimit(result)?.number;
  const [first] = parts;
  if (limit === undefined || clusterShortage !== undefined || !first?.full) return undefined;
  const { busy = [] } = loads[result.values.findLastIndex((load) => load <= limit)] ?? {};
  const measured = parts.map((part, i) => ({ ...part, busy: busy[i] ?? 0 }));
  if (bottlenecks !== undefined)
    return {
      named: measured.filter(({ name }) => bottlenecks.some(({ part }) => part === name)),
      isKnown: (max(bottlenecks, (one) => one.busy) ?? 0) >= BUSY_MIN,
    };
  if (first.full.busy < BUSY_MIN)
    return { named: sort(measured, (part) => -part.busy).slice(0, 2), isKnown: false };
  // A component that is saturated long before the limit need not be its cause, so all that are saturated by then are named.
  const last = result.limit?.high.number ?? limit;
  return { named: measured.filter(({ full }, i) => i === 0 || (full && full.load <= last)), isKnown: true };
}

/** The names of the components that a page marks: the one that keeps every purchase from meeting the plan, or else those that set today's limit. */
export function markedBottlenecks(result: CapacityResult): string[] {
  const saturated = result.order?.unmet.find(({ purpose }) => purpose === "minimum")?.full;
  if (saturated) return [saturated];
  const found = bottlenecksOf(result);
  return found?.isKnown ? found.named.map(({ name }) => name) : [];
}
