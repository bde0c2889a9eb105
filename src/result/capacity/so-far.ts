/** What a capacity plan knows before it ends. It is shown as a page, and never stored. */
import type { CapacityBudget } from "./capacity-result.ts";
import type { ComponentLoad } from "./component-load.ts";
import type { CaseResult, Order, OrderItem, Purpose } from "./order.ts";

/** The stages of a plan. All but the first may run side by side. */
export type Stage =
  "recommendation" | "minimum" | "limit" | "survives" | "redesign" | "fullAnswers" | "curve" | "comparison";

/** A system at the planned traffic, or with its headroom. */
export interface OptionSoFar {
  readonly items: OrderItem[];
  readonly cell: CaseResult;
  readonly components: readonly ComponentLoad[];
}

export interface PlanSoFar {
  readonly name: string;
  readonly description: string;
  /** The command of the search, with the options that change its scenario or period. */
  readonly command: string;
  /** The planned traffic as a factor on today's. */
  readonly growth: number;
  readonly demand: Order["demand"];
  readonly budgets: readonly Omit<CapacityBudget, "breaks" | "between">[];
  readonly bill: Order["bill"];
  readonly today: OptionSoFar;
  /** The full components behind the budgets that today's system misses in its first run. */
  readonly bottlenecks: readonly string[];
  /** Each size that can be bought, in one place: the count at which it would be saturated, today's, and that of the purchase so far. */
  readonly sizes: readonly (Record<"needed" | "today" | "bought", number> & {
    readonly what: string;
    readonly place: string;
    readonly isCounted: boolean;
  })[];
  /** The best purchase so far. */
  readonly purchase?:
    | (OptionSoFar & { readonly checked?: { readonly purpose: Purpose; readonly gate: Order["gate"] } })
    | undefined;
  /** Whether no purchase helps against the file's faults, so that the runs leave them out. */
  readonly isWithoutFaults: boolean;
  /** The purchases for further purposes. */
  readonly others?: readonly { readonly purpose: Purpose; readonly items: OrderItem[] }[];
  /** The largest load that passed a check with today's system [requests/s]. */
  readonly limitPerSecond?: number | undefined;
  readonly stagesLeft: readonly Stage[];
}
