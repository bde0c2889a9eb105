/** The curve of a missed budget: its figure over time, which shows when the limit was exceeded. */

import { greatest, max, range, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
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
/** The number of windows that a curve should have. */
const WINDOWS = { min: 12, max: 400 };

/** A window with fewer samples gets no value, because that would be mere chance. */
const SAMPLES_MIN = REPORTED_MIN / 2;
/** Light traffic would then have no curve at all. So a window gets a value unless the busiest window has more than this many times its samples. */
const BUSIEST_RATIO_MAX = 10;

/** A budget's figure over time; undefined if only the whole run has a value. */
export function curveOf(missed: MissedLimit, run: ObservedRun): MissCurve | undefined {
  const { budget } = missed;
  if ("slices" in budget && budget.slices !== undefined) return curveOfSlices(missed);
  if (watchedLevel(missed, run) !== undefined) return curveOfLevel(missed, run);
  if (isOn(budget, "responses", "duration")) return curveOfRecovery(missed, budget.good, run);
  return figureHas(budget, "period", "minute") ? curveOfWindows(missed, run) : undefined;
}

/** A budget with `slices` has already been measured over time. */
function curveOfSlices({ figure, limit }: MissedLimit): MissCurve {
  const { unit, better, fromMs, sliceMs } = figure;
  return { unit, better, limit, fromMs, windowMs: sliceMs, values: worstValues(figure, better) };
}

/** A time to recover has no value over time. Its curve is the availability, with the level that counts as recovered as its limit. */
function curveOfRecovery(missed: MissedLimit, goodShare: number, run: ObservedRun): MissCurve {
  const { times, measured } = measureInWindows(requestBudgetOf(missed) ?? missed.budget, missed.figure, run);
  const values = worstValues(measured, "more");
  return { standIn: "availability", unit: "share", better: "more", limit: goodShare, ...times, values };
}

/** Measures a figure of the whole period again, window by window. */
function curveOfWindows(missed: MissedLimit, run: ObservedRun): MissCurve {
  const { budget, figure, limit } = missed;
  const { unit, better } = figure;
  const requestBudget = requestBudgetOf(missed);
  const { times, measured } = measureInWindows(requestBudget ?? budget, figure, run);
  // A budget on requests is already restricted to the figure's parts. Any other budget measures all of its parts.
  const parts =
    requestBudget === undefined
      ? measured.parts.filter(({ part }) => figure.parts.some((one) => one.part === part))
      : measured.parts;
  return { unit, better, limit, ...times, values: worstValues({ ...measured, parts }, better) };
}

/** Measures a budget in the figure's period, as if it had a slice for each window. */
function measureInWindows(budget: Budget, figure: Figure, run: ObservedRun) {
  const windowMs = windowMsOf(budget, figure, run);
  const sliced = { ...budget, slices: { each: windowMs, bad: 0 } };
  const measured = observed(sliced, run, figure);
  return { times: { fromMs: measured.span.fromMs, windowMs }, measured };
}

/** The narrowest windows that have, on average, enough samples for a value that is not mere chance. */
function windowMsOf(budget: Budget, { take, parts, fromMs, toMs }: Figure, { world }: ObservedRun): number {
  const finestMs = figureHas(budget, "about", "requests") ? finestWindowMs(budget, world) : PART_WINDOW_MS;
  const trafficMs = Math.max(STEP_WINDOW_MS, Math.min(toMs, world.params.toMs) - fromMs);
  const slices = parts.flatMap((part) => part.slices).filter(({ kind }) => kind !== "level");
  const samples = slices.length === 0 ? Number.POSITIVE_INFINITY : sum(slices, (one) => one.samples);
  // A quantile needs two samples above it.
  const samplesWanted = take === "mean" ? REPORTED_MIN : Math.max(REPORTED_MIN, 2 / (1 - take));
  const wantedMs = (trafficMs * samplesWanted) / samples;
  const fittingMs = Math.max((toMs - fromMs) / WINDOWS.max, Math.min(trafficMs / WINDOWS.min, wantedMs));
  const widths = WINDOWS_MS.filter((ms) => ms % finestMs === 0);
  return widths.find((ms) => ms >= fittingMs) ?? widths.at(-1) ?? finestMs;
}

/** The value of the worst part in each slice; null if no part has enough samples. */
function worstValues(
  { parts, take = "mean" }: Pick<BudgetMeasurements, "parts" | "take">,
  better: Figure["better"],
): (number | null)[] {
  const busiestSamples = max(parts, ({ slices }) => max(slices, ({ samples }) => samples)) ?? 0;
  const samplesMin = Math.min(SAMPLES_MIN, busiestSamples / BUSIEST_RATIO_MAX);
  return range(parts[0]?.slices.length ?? 0).map((index) => {
    const values = parts
      .flatMap(({ slices }) => slices[index] ?? [])
      .filter(({ kind, samples }) => kind === "level" || samples >= samplesMin)
      .map((slice) => figureOf(slice, take))
      .filter(Number.isFinite);
    return greatest(values, (value) => (better === "less" ? value : -value)) ?? null;
  });
}

/**
 * The highest utilisation, lag or queue age in each window. A budget on late messages shows the age of its queue instead of their number.
 *
 * @returns undefined if the level stays within its limit: lost messages, for example, have no age
 */
function curveOfLevel(missed: MissedLimit, run: ObservedRun): MissCurve | undefined {
  const { budget, figure } = missed;
  const { result } = run;
  const level = watchedLevel(missed, run);
  const lateQueue = lateQueueOf(budget);
  const limit =
    lateQueue === undefined || isOn(budget, "message age")
      ? missed.limit
      : allowedLagMs(result, lateQueue).value;
  const span = familyInPeriod(budget) === undefined ? inPartWindows(figure, result.series.fromMs) : figure;
  const inPeriod = periodMeter(budget, run);
  const windowMs =
    PART_WINDOW_MS * Math.max(1, Math.ceil((span.toMs - span.fromMs) / PART_WINDOW_MS / WINDOWS.max));
  const values = slicesOf(span, windowMs).map((slice) => {
    const highest = level && inPeriod(slice, (view, within) => highestLevel(view, level, undefined, within));
    return highest?.kind === "level" ? highest.value : null;
  });
  if (!values.some((value) => (value ?? 0) > limit)) return undefined;
  const shown =
    lateQueue === undefined ? { unit: figure.unit } : ({ standIn: "queueAge", unit: "ms" } as const);
  return { ...shown, better: "less", limit, fromMs: span.fromMs, windowMs, values };
}
