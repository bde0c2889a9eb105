/** What a capacity plan knows before it ends. It is shown as a page, and never stored. */
import type { CapacityBudget } from "./capacity-result.ts";
import type { ComponentLoad } from "./component-load.ts";
import type { CaseResult, Choice, Order, OrderItem, Purpose } from "./order.ts";
import type { Sheet } from "./sheet.ts";

/** The stages of a plan. All but the first may run side by side. */
export type Stage =
  "recommendation" | "minimum" | "limit" | "survives" | "redesign" | "fullAnswers" | "curve" | "comparison";

/** What a purchase adds, with its reasons, and the limits that it assumes to be raised. */
export type PurchaseSoFar = Pick<Choice, "items" | "purchases"> & Pick<Order, "limits" | "briefFaults">;

/** A purchase that was simulated at the planned traffic, or with its headroom. */
export interface OptionSoFar extends PurchaseSoFar {
  readonly cell: CaseResult;
  readonly components: readonly ComponentLoad[];
  readonly budgets: readonly Omit<CapacityBudget, "breaks" | "between">[];
  readonly checked?: {
    readonly purpose: Purpose;
    readonly gate: Order["gate"];
    readonly isRecommended: boolean;
  };
}

export interface PlanSoFar {
  readonly name: string;
  readonly description: string;
  /** The command of the search, with the options that change its scenario or period. */
  readonly command: string;
  /** The planned traffic as a factor on today's. */
  readonly growth: number;
  readonly demand: Order["demand"];
  readonly bill: Order["bill"];
  /** The share of headroom, and whether it is for slower processing or for more traffic. */
  readonly headroom: { readonly reserve: number; readonly isOfWork: boolean };
  readonly sheet: Sheet | undefined;
  /** The purchase by arithmetic. */
  readonly estimate: PurchaseSoFar;
  /** The best purchase so far. */
  readonly purchase?: OptionSoFar | undefined;
  /** Whether no purchase helps against the file's faults, so that the runs leave them out. */
  readonly isWithoutFaults: boolean;
  /** The purchases for further purposes. */
  readonly others?: readonly { readonly purpose: Purpose; readonly items: OrderItem[] }[];
  /** The largest load that passed a check with today's system [requests/s]. */
  readonly limitPerSecond?: number | undefined;
  readonly stagesLeft: readonly Stage[];
}
