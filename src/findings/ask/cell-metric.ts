/** The metric that stands for a failure in its cell of the matrix. */
import { greatest, max } from "d3-array";
import {
  type BudgetValue,
  budgetValuesOf,
  type FailureRow,
  isWeakPoint,
  missedBudgets,
} from "../../result/ask/failures.ts";
import { durationText } from "../../result/number-text.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { figureText, roughFigureText } from "../../result/text/figure-text.ts";
import { usedOf } from "../first-screen/budget-words.ts";
import {
  degradedShare,
  errorRateText,
  failureCountText,
  lastingRate,
  lostRecordsOf,
  missedWrittenBudgets,
} from "./failure-facts.ts";

export interface CellMetric {
  readonly kind:
    | "down"
    | "lost"
    | "rate"
    | "errors"
    | "p99"
    | "late"
    | "degraded"
    | "stale"
    | "missed"
    | "brief"
    | "budget";
  readonly text: string;
  /** Why the failure is a weak point; absent if it is none. */
  readonly reason?: string;
}

/** With fewer errors, slow responses say more about a failure. */
const ERRORS_MIN = 20;

const raisedP99Ms = ({ steps }: FailureRow): number => max(steps, ({ slowP99Ms }) => slowP99Ms) ?? 0;
const counted = (noun: string) => (count: number) => `${failureCountText(count)} ${noun}`;
const errorCountText = (count: number) => counted(count === 1 ? "error" : "errors")(count);

type Metric = readonly [
  kind: CellMetric["kind"],
  value: (row: FailureRow) => number,
  text: (value: number) => string,
];

/** The metrics that every failure has, the most serious first. */
const METRICS: readonly Metric[] = [
  ["down", ({ verdict }) => Number(verdict === "stays down"), () => "stays down"],
  ["lost", lostRecordsOf, counted("lost")],
  ["rate", lastingRate, errorRateText],
  ["errors", ({ lostRequests }) => (lostRequests < ERRORS_MIN ? 0 : lostRequests), errorCountText],
  ["p99", raisedP99Ms, (ms) => `p99 ${durationText(ms, 2)}`],
  ["errors", ({ lostRequests }) => lostRequests, errorCountText],
  ["late", ({ data }) => Math.max(data.late, data.missing), counted("late")],
  ["degraded", degradedShare, () => "degraded"],
  ["stale", ({ data }) => data.stale, counted("stale")],
  ["missed", (row) => missedBudgets(row).length, () => "missed"],
];

/** Sort keys that put the most serious failure first. */
export const LARGEST_FIRST = METRICS.map((metric) => (row: FailureRow) => -metric[1](row));

function mostSerious(row: FailureRow): CellMetric {
  // A few lost writes must not hide an outage. The cell's reason still names the loss.
  const isMostlyOutage = row.lostRequests > Math.max(ERRORS_MIN, lostRecordsOf(row));
  const metric = METRICS.find(([kind, value]) => value(row) > 0 && !(kind === "lost" && isMostlyOutage));
  return metric ? { kind: metric[0], text: metric[2](metric[1](row)) } : { kind: "brief", text: "brief" };
}

/** A histogram's bin may begin this much below the time with which errors count. */
const BIN_WIDTH = 0.02;

/** Whether errors alone miss a budget. Their rate then says more than an availability, or than a latency that is only the timeout. */
function isMissedByErrors(
  { unit, value, min, errorsCountAsMs = Infinity }: BudgetValue,
  rate: number,
): boolean {
  if (rate === 0) return false;
  return unit === "share" && min !== null
    ? rate > 1 - min
    : (value ?? 0) >= (1 - BIN_WIDTH) * errorsCountAsMs;
}

/** The most serious metric. A weak point shows that of the budget that it misses most, unless it stays down or loses data. */
export function cellMetric(row: FailureRow): CellMetric {
  const metric = mostSerious(row);
  if (!isWeakPoint(row)) return metric;
  const ids = missedWrittenBudgets(row);
  const missed = ids.flatMap((id) => budgetValuesOf([row], id)).filter((one) => (usedOf(one) ?? 0) > 1);
  const byErrors = missed.find((one) => isMissedByErrors(one, lastingRate(row)));
  const worst = greatest(missed, (one: BudgetValue) => usedOf(one) ?? 0);
  const id = (byErrors ?? worst)?.id ?? ids[0];
  if (id === undefined || metric.kind === "down" || lostRecordsOf(row) > 0)
    return { ...metric, reason: FAILURE_OUTCOMES[row.verdict].heading.toLowerCase() };
  const reason = `misses “${id}”`;
  return byErrors !== undefined || worst === undefined
    ? { ...metric, reason }
    : { kind: "budget", text: beyondText(worst), reason };
}

/** "59 s > 30 s" */
function beyondText({ value, unit, min, max }: BudgetValue): string {
  const limit = max === null ? `< ${figureText(min ?? 0, unit)}` : `> ${figureText(max, unit)}`;
  return `${roughFigureText(value ?? 0, unit, max, min)} ${limit}`;
}

/** The lasting error rates from which a weak point is severe or serious. */
const GRADE_RATES = { severe: 0.5, serious: 0.05 } as const;

/** How hard a weak point hits users. */
export function gradeOf(row: FailureRow): "severe" | "serious" | "slight" {
  const rate = lastingRate(row);
  if (row.verdict === "stays down" || lostRecordsOf(row) > 0 || rate >= GRADE_RATES.severe) return "severe";
  return rate >= GRADE_RATES.serious ? "serious" : "slight";
}
