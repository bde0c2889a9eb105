import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { BUDGET_FIGURES } from "../../result/figures/budget-figures.ts";
import { type Figure, samplesForQuantile } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import { spanInRun } from "../../scenario/budgets/own-windows.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { measurementOf } from "../metrics/metrics.ts";
import { withFullLastSlice } from "./last-slice.ts";
import { metricName } from "./metric-name.ts";
import type { BudgetMeasurements, ObservedRun } from "./observed.ts";

/** The figure that a budget limits, as measured in a run: a single figure, or one for each part. */
export function observeBudget(budget: Budget, world: WorldSnapshot, result: Result): Figure[] {
  const run = { world, result };
  const seen = withFullLastSlice(
    budget,
    observed(budget, run, spanInRun(budget, world.params)),
    world,
    (whole, span) => observed(whole, run, span),
  );
  return figuresOf(budget, seen, run);
}

/** The measurements of a budget in a period. */
export const observed = (budget: Budget, run: ObservedRun, span: Span): BudgetMeasurements =>
  measurementOf(budget).measure(budget, run, span);

/** Minimum number of samples for a verdict: the budget's `samples`, the number that its quantile needs, or 1. */
function samplesNeeded(budget: Budget): number {
  const least = "quantile" in budget ? samplesForQuantile(budget.quantile) : 1;
  return Math.max(least, budget.samples ?? 0);
}

/** The figures that a budget is judged by: one, or one for each part. */
export function figuresOf(
  budget: Budget,
  seen: BudgetMeasurements,
  { world, result }: ObservedRun,
): Figure[] {
  const { unit, better } = BUDGET_FIGURES[budget.figure];
  const { take = "mean", notes = {}, span, overlap, parts } = seen;
  const { scenario } = world.params;
  const slices = "slices" in budget ? budget.slices : undefined;
  const { fromMs, toMs } = span;
  const figure = {
    figure: budget.figure,
    measures: measuresOf(budget, scenario),
    ...notes,
    unit,
    better,
    take,
    samplesMin: samplesNeeded(budget),
    badSlices: slices?.bad ?? 0,
    fromMs,
    toMs,
    sliceMs: slices?.each ?? toMs - fromMs,
    ...(overlap && { overlap }),
    ...(slices !== undefined && world.params.k === 1 && { hasFullScaleSlices: true as const }),
  };
  // A stopped queue also misses the limit in every slice after the run, so no number of bad slices covers it.
  const withParts = (some: Figure["parts"]) => ({
    ...figure,
    ...(some.some(({ part }) => seen.stoppedParts?.includes(part)) && {
      hasStoppedQueue: true as const,
      badSlices: 0,
    }),
    parts: some,
  });
  // If there is no part to judge, the figure appears without data.
  const isEach = "judge" in budget && (budget.judge === "each" || budget.judge === "eachStep");
  const textOf = (part?: string) =>
    metricName(budget, scenario, result, part, seen.isShortened ? span : undefined);
  if (parts.length === 0 || !isEach) return [{ id: budget.id, text: textOf(), ...withParts(parts) }];
  return parts.map((observedPart) => ({
    id: `${budget.id}[${observedPart.part}]`,
    text: textOf(observedPart.part),
    ...withParts([observedPart]),
  }));
}
