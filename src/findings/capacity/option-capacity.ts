import {
  type CaseResult,
  type Choice,
  caseResultOf,
  isDegraded,
  type Order,
} from "../../result/capacity/order.ts";
import { FULL } from "../../result/parts/part-loads.ts";

/** The rate at which the first component of an option is saturated, estimated from its utilisation. */
export interface OptionCapacity {
  readonly perSecond: number;
  /** Older plans do not name it. */
  readonly component: string | undefined;
}

export const isCaseMissed = (caseResult: CaseResult | undefined): boolean =>
  caseResult?.verdict === "missed" || caseResult?.verdict === "overloaded";

/** All components count, whether the plan enlarges them or not. Undefined if utilisations give no estimate. */
export function optionCapacity(order: Order, choice: Choice): OptionCapacity | undefined {
  const { fullAtPerSecond, busiest, next = order.next, saturation } = choice;
  if (saturation) return saturation;
  const peak = order.demand?.simulated.peakPerSecond ?? 0;
  // The load of a saturated component does not tell at which rate it became saturated.
  if (fullAtPerSecond === null || (next?.busy ?? 0) >= FULL) return undefined;
  const capacity =
    next && peak / next.busy < fullAtPerSecond
      ? { perSecond: peak / next.busy, component: next.part }
      : { perSecond: fullAtPerSecond, component: busiest };
  // Degradation keeps components less busy than they are in the seconds before, so runs may refute the estimate.
  const isRefuted =
    isDegraded(caseResultOf(choice, "planned")) &&
    isCaseMissed(caseResultOf(choice, "moreWork")) &&
    capacity.perSecond > (1 + order.reserve) * peak;
  return isRefuted ? undefined : capacity;
}
