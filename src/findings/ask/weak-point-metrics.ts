/** The worst values of a weak point's failures, before and after its change. */
import { greatest, max } from "d3-array";
import {
  type BudgetValue,
  budgetValuesOf,
  type FailureRow,
  judgedGoals,
  missedBudgets,
} from "../../result/ask/failures.ts";
import { limitText, roughFigureText } from "../../result/text/figure-text.ts";
import { usedOf } from "../first-screen/budget-words.ts";
import {
  errorRateText,
  errorsText,
  failureCountText,
  lastingRate,
  lostRecordsOf,
  missedWrittenBudgets,
  rtoText,
  writeOutageMs,
} from "./failure-facts.ts";

export interface MetricValue {
  readonly text: string;
  /** Only for a budget. */
  readonly state?: "met" | "undecided" | "missed";
}

export interface WeakPointMetric {
  readonly label: string;
  /** Only for a budget: "≥ 98 %". */
  readonly limit?: string | undefined;
  readonly before: MetricValue;
  /** Undefined without a change. */
  readonly after: MetricValue | undefined;
}

type Rows = readonly FailureRow[];

/** Beside a change, a metric is shown only if its values differ by more than this share. */
const CHANGE_MIN = 0.1;

/** Every missed budget, and the other metrics that the change affects. @param after is empty without a change */
export function weakPointMetrics(before: Rows, after: Rows): WeakPointMetric[] {
  const metric = (
    label: string,
    size: (row: FailureRow) => number,
    text: (row: FailureRow) => string,
    { evenIfEqual = false } = {},
  ): WeakPointMetric[] => {
    const [now, then] = [before, after].map((rows) => greatest(rows, size));
    const isShown =
      now !== undefined &&
      ((evenIfEqual && size(now) > 0) ||
        Math.abs(size(now) - (then ? size(then) : 0)) > CHANGE_MIN * size(now));
    return isShown ? [{ label, before: { text: text(now) }, after: then && { text: text(then) } }] : [];
  };
  const missed = [...new Set([...before, ...after].flatMap(missedWrittenBudgets))];
  const lasting = metric("lasting errors", lastingRate, (row) => errorRateText(lastingRate(row)));
  return [
    ...missed.map((id) => budgetMetric(id, before, after)),
    ...metric("lost writes or messages", lostRecordsOf, (row) => failureCountText(lostRecordsOf(row))),
    ...lasting,
    // A change may end the lasting errors, and leave nearly all the others.
    ...metric("all errors", ({ lostRequests }) => lostRequests, errorsText, {
      evenIfEqual: lasting.length > 0,
    }),
    ...metric("RTO", writeOutageMs, rtoText),
  ];
}

function budgetMetric(id: string, before: Rows, after: Rows): WeakPointMetric {
  const [budget] = budgetValuesOf([...before, ...after], id);
  return {
    label: `budget “${id}”`,
    limit: budget && limitText(budget.max, budget.min, budget.unit, ["≥", "≤"]),
    before: budgetValue(before, id),
    after: after.length > 0 ? budgetValue(after, id) : undefined,
  };
}

function stateOf(rows: Rows, id: string): NonNullable<MetricValue["state"]> {
  if (rows.some((row) => missedBudgets(row).includes(id))) return "missed";
  const isOpen = ({ undecided, lasting }: FailureRow) =>
    judgedGoals(undecided).includes(id) || lasting?.goals.includes(id);
  const usedMost = max(budgetValuesOf(rows, id), usedOf) ?? 0;
  return rows.some(isOpen) || usedMost > 1 ? "undecided" : "met";
}

/** The state stands for a value that no row has, because the budget is missed only after the repair. */
function budgetValue(rows: Rows, id: string): MetricValue {
  const state = stateOf(rows, id);
  const worst = greatest(budgetValuesOf(rows, id), (value: BudgetValue) => usedOf(value) ?? -1);
  if (worst === undefined) return { text: state, state };
  if (state === "missed" && (usedOf(worst) ?? 0) <= 1) return { text: state, state };
  if (worst.value === null) return { text: "no data" };
  return { text: roughFigureText(worst.value, worst.unit, worst.max, worst.min), state };
}
