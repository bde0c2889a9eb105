import { greatest, max, range, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { highestLevel } from "../../result/figures/part-levels.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import type { MissCurve } from "../../result/schema/miss.ts";
import { inPartWindows } from "../../scenario/budgets/budget-span.ts";
import { familyInPeriod } from "../../scenario/budgets/own-windows.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { figureOf } from "../budgets.ts";
import { observed } from "../observe/observe.ts";
import { type BudgetMeasurements, type ObservedRun, slicesOf } from "../observe/observed.ts";
import { periodMeter } from "../observe/period-levels.ts";
import { lateQueueOf, watchedLevel } from "./levels.ts";
import { finestWindowMs, requestBudgetOf } from "./request-budget.ts";

/** A figure of a budget, and the limit that it is beyond. */
export interface MissedLimit {
  readonly budget: Budget;
  readonly figure: Figure;
  readonly limit: number;
}

/** The widths that the windows of a curve may have [ms]. */
const WINDOWS_MS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600].map((seconds) => 1000 * seconds);
const WINDOWS = { min: 12, max: 400 };

/** A budget's figure over time; undefined if only the whole run has a value. */
export function curveOf(missed: MissedLimit, run: ObservedRun): MissCurve | undefined {
  const { budget, figure, limit } = missed;
  const { unit, better } = figure;
  if ("slices" in budget && budget.slices !== undefined) {
    const values = worstValues(figure, figure);
    return { unit, better, limit, fromMs: figure.fromMs, windowMs: figure.sliceMs, values };
  }
  if (watchedLevel(missed, run) !== undefined) return curveOfLevel(missed, run);
  if (budget.figure !== "recovery" && budgetFigure(budget.figure)?.byMinute !== true) return undefined;
  const own = requestBudgetOf(missed) ?? budget;
  const windowMs = windowMsOf(own, figure, run);
  const seen = observed({ ...own, slices: { each: windowMs, bad: 0 } } as Budget, run, figure);
  const times = { fromMs: seen.span.fromMs, windowMs };
  if (budget.figure !== "recovery") {
    const parts = seen.parts.filter(
      ({ part }) => own !== budget || figure.parts.some((one) => one.part === part),
    );
    return { unit, better, limit, ...times, values: worstValues({ ...seen, parts }, figure) };
  }
  const values = worstValues(seen, { better: "more" });
  return { standIn: "availability", unit: "share", better: "more", limit: budget.good, ...times, values };
}

/** The narrowest windows that have, on average, enough samples for a value that is not mere chance. */
function windowMsOf(budget: Budget, { take, parts, fromMs, toMs }: Figure, { world }: ObservedRun): number {
  const finestMs = budget.figure === "staleReads" ? PART_WINDOW_MS : finestWindowMs(budget, world);
  const lengthMs = Math.max(STEP_WINDOW_MS, Math.min(toMs, world.params.toMs) - fromMs);
  const slices = parts.flatMap((part) => part.slices).filter(({ kind }) => kind !== "level");
  const samples = slices.length === 0 ? Number.POSITIVE_INFINITY : sum(slices, (one) => one.samples);
  const wanted = take === "mean" ? REPORTED_MIN : Math.max(REPORTED_MIN, 2 / (1 - take));
  const fittingMs = Math.max(
    (toMs - fromMs) / WINDOWS.max,
    Math.min(lengthMs / WINDOWS.min, (lengthMs * wanted) / samples),
  );
  const widths = WINDOWS_MS.filter((ms) => ms % finestMs === 0);
  return widths.find((ms) => ms >= fittingMs) ?? widths.at(-1) ?? finestMs;
}

/** The value of the worst part in each slice. */
function worstValues(
  { parts, take = "mean" }: Pick<BudgetMeasurements, "parts" | "take">,
  { better }: Pick<Figure, "better">,
): (number | null)[] {
  const most = max(parts, ({ slices }) => max(slices, ({ samples }) => samples)) ?? 0;
  const samplesMin = Math.min(REPORTED_MIN / 2, most / 10);
  return range(parts[0]?.slices.length ?? 0).map((slice) => {
    const values = parts
      .flatMap(({ slices }) => slices[slice] ?? [])
      .filter(({ kind, samples }) => kind === "level" || samples >= samplesMin)
      .map((seen) => figureOf(seen, take))
      .filter(Number.isFinite);
    return greatest(values, (value) => (better === "less" ? value : -value)) ?? null;
  });
}

/** Undefined if the level stays within its limit: lost messages, for example, have no age. */
function curveOfLevel(missed: MissedLimit, run: ObservedRun): MissCurve | undefined {
  const { budget, figure } = missed;
  const { result } = run;
  const level = watchedLevel(missed, run);
  const queue = lateQueueOf(budget);
  const limit =
    queue === undefined || budget.figure === "bookLag" ? missed.limit : allowedLagMs(result, queue).value;
  const span = familyInPeriod(budget) === undefined ? inPartWindows(figure, result.series.fromMs) : figure;
  const inPeriod = periodMeter(budget, run);
  const windowMs =
    PART_WINDOW_MS * Math.max(1, Math.ceil((span.toMs - span.fromMs) / PART_WINDOW_MS / WINDOWS.max));
  const values = slicesOf(span, windowMs).map((slice) => {
    const seen = level && inPeriod(slice, (view, within) => highestLevel(view, level, undefined, within));
    return seen?.kind === "level" ? seen.value : null;
  });
  if (!values.some((value) => (value ?? 0) > limit)) return undefined;
  const shown = queue === undefined ? { unit: figure.unit } : ({ standIn: "queueAge", unit: "ms" } as const);
  return { ...shown, better: "less", limit, fromMs: span.fromMs, windowMs, values };
}
