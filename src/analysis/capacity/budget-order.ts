import { greatest } from "d3-array";
import { sharesOfLimit } from "../../findings/capacity/budget-used.ts";
import type { CapacityBudget, Place } from "../../result/capacity/capacity-result.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { crossing, isExcessKnown, isMeasured } from "../experiment/excess.ts";
import type { Bracket } from "../search/limit/bracket.ts";
import type { SearchAxis } from "../search/limit/span.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import { breaksBetween } from "./search.ts";
import { overloads } from "./trying.ts";

/** The order in which budgets are missed, from the end of the range that meets them all. Budgets are named by their ids. */
export interface BudgetOrder {
  /** Budgets that are never missed come last. */
  readonly budgets: CapacityBudget[];
  /** The required budget that sets the limit, and the budget that is missed after it. */
  readonly first: string | undefined;
  readonly next: string | undefined;
  /** Budgets of severity `warn` that are missed before the limit. */
  readonly earlyWarnings: readonly string[];
  /** Whether `first` only counts as missed because queues keep growing, so that a longer run would miss it. */
  readonly isGrowing: boolean;
}

/** @param bracket undefined if the range has no limit */
export function budgetOrderOf(
  tested: SearchRuns,
  table: SweepResult,
  bracket: Bracket | undefined,
): BudgetOrder {
  const first = bracket && firstMissedBudget(tested, table, bracket);
  const earlyWarnings = bracket ? warningsBeforeLimit(tested, bracket) : [];
  const isGrowing = bracket !== undefined && isMissedOnlyInLongerRun(tested, table, bracket);
  const budgets = sortedBudgets(tested, bracket, first, earlyWarnings);
  const next = budgets.find(
    ({ id, breaks }) => breaks !== null && id !== first && !earlyWarnings.includes(id),
  );
  return { budgets, first, next: next?.id, earlyWarnings, isGrowing };
}

/**
 * Usually the budget that the bracket names. But an overload makes several budgets count as missed at once, even if their metrics are
 * within their limits. A budget whose metric does exceed its limit is then named instead: the one that exceeds it most.
 */
function firstMissedBudget(tested: SearchRuns, table: SweepResult, bracket: Bracket): string | undefined {
  const badValue = tested.span.text(bracket.bad);
  const exceededBudgets = tested.budgets
    .filter(({ severity }) => severity === "error")
    .map((budget) => ({
      id: budget.id,
      usedShare: sharesOfLimit(table, budget).find(({ text }) => text === badValue)?.value ?? 0,
    }))
    .filter(({ usedShare }) => usedShare > 1);
  if (exceededBudgets.some(({ id }) => id === bracket.first)) return bracket.first;
  return greatest(exceededBudgets, ({ usedShare }) => usedShare)?.id ?? bracket.first;
}

/** Whether the system is overloaded just beyond the limit, although all required metrics are still within their limits. */
function isMissedOnlyInLongerRun(tested: SearchRuns, table: SweepResult, { bad }: Bracket): boolean {
  if (overloads(tested, [bad]).length === 0) return false;
  const badValue = tested.span.text(bad);
  return tested.budgets
    .filter(({ severity }) => severity === "error")
    .every((budget) =>
      sharesOfLimit(table, budget).some(({ text, value }) => text === badValue && value <= 1),
    );
}

/** Budgets of severity `warn` that are missed while all required budgets are still met. */
export function warningsBeforeLimit(tested: SearchRuns, { good, bad, at: limit }: Bracket): string[] {
  const direction = Math.sign(bad - good);
  const warnings = tested.judged.filter((budget) => budget.limit.severity === "warn");
  const missedWarnings = warnings.filter((warning) => {
    const atGood = tested.reading(warning, good);
    const atBad = tested.reading(warning, bad);
    if (atGood.excess.plain > 0) return isExcessKnown(atGood.excess);
    const isMissedInBracket = isMeasured(atGood, atBad) && atBad.excess.plain > 0;
    return isMissedInBracket && direction * crossing(atGood, atBad) < direction * limit;
  });
  return missedWarnings.map(({ id }) => id);
}

/** Each budget with the value from which it is missed (`breaks`), and the two tested values around that one. */
function sortedBudgets(
  tested: SearchRuns,
  bracket: Bracket | undefined,
  firstId: string | undefined,
  earlyWarnings: readonly string[],
): CapacityBudget[] {
  const { span } = tested;
  const direction = bracket === undefined ? 1 : Math.sign(bracket.bad - bracket.good);
  const [goodEnd, badEnd] = direction > 0 ? [span.low, span.last] : [span.last, span.low];
  const entries = tested.budgets.map((budget) => {
    const limitBracket = budget.id === firstId ? bracket : undefined;
    // A budget that is met at the limit counts as missed only beyond it, even if a single seed missed it earlier.
    const start = bracket === undefined || earlyWarnings.includes(budget.id) ? goodEnd : bracket.good;
    const interval = breaksBetween(tested, budget.id, start, badEnd) ?? limitBracket;
    if (interval === undefined)
      return { budget: { ...budget, breaks: null, between: null }, position: Number.POSITIVE_INFINITY };
    const { at } = limitBracket ?? interval;
    const breaks = placeOf(span, span.towards(at, badEnd));
    const between: [Place, Place] = [placeOf(span, interval.good), placeOf(span, interval.bad)];
    return { budget: { ...budget, breaks, between }, position: direction * at };
  });
  entries.sort((a, b) => {
    if (a.budget.id === firstId) return -1;
    return b.budget.id === firstId ? 1 : a.position - b.position;
  });
  return entries.map(({ budget }) => budget);
}

export const placeOf = (span: SearchAxis, value: number): Place => ({
  number: value,
  text: span.text(value),
});
