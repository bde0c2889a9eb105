/** What a capacity plan knows before it ends. It is shown as a page, and never stored. */
import type { CapacityBudget } from "./capacity-result.ts";
import type { ComponentLoad } from "./component-load.ts";
import type { CaseResult, Order, OrderItem, Purpose } from "./order.ts";

/** The stages of a plan. All but the first may run side by side. */
export type Stage =
  | "recommendation"
  | "confirmation"
  | "limit"
  | "survives"
  | "redesign"
  | "fullAnswers"
  | "curve"
  | "comparison";

/** A system at the planned traffic. */
export interface OptionSoFar {
  readonly items: OrderItem[];
  readonly cell: CaseResult;
  readonly components: readonly ComponentLoad[];
  /** Whether a check, and not only a guess, stands behind a verdict "met". */
  readonly isChecked: boolean;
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
  /** The latest purchase on the way to the recommendation. */
  readonly purchase?:
    | (OptionSoFar & {
        readonly purpose: Purpose;
        readonly isRecommended: boolean;
        readonly isUnconfirmed?: boolean;
      })
    | undefined;
  /** Whether no purchase helps against the file's faults, so that the runs leave them out. */
  readonly isWithoutFaults: boolean;
  /** Whether the recommended purchase does not pass the file's failure gate. */
  readonly missesGate?: boolean;
  /** The purchases for further purposes. */
  readonly others?: readonly { readonly purpose: Purpose; readonly items: OrderItem[] }[];
  /** The largest load that passed a check with today's system [requests/s]. */
  readonly limitPerSecond?: number | undefined;
  readonly stagesLeft: readonly Stage[];
}
