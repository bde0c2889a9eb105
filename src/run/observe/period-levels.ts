/** Measures a budget on series of components within its period, wherever that period begins and ends. */
import { greatest, max, sort } from "d3-array";
import type { Observation } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { familyInPeriod, ownWindowsOf, spanInRun, spanInSeries } from "../../scenario/budgets/own-windows.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { collectOwnWindows } from "../collect/collect-parts.ts";
import type { ObservedRun } from "./observed.ts";

/** The highest level in the windows of a result that lie wholly within a span. */
type Measure = (result: Result, span: Span) => Observation;

/** Returns a function that finds the highest level in a slice of a budget's period, in the result's windows and in the budget's own. */
export function periodMeter(
  budget: Budget,
  { world, result }: ObservedRun,
): (slice: Span, measure: Measure) => Observation {
  if (familyInPeriod(budget) === undefined) return (slice, measure) => measure(result, slice);
  const { params, nowMs } = world;
  const period = spanInSeries(budget, spanInRun(budget, params), params);
  const views = ownWindowsOf(budget, params).map((windows) => ({
    ...result,
    series: { ...result.series, fromMs: windows.fromMs, parts: collectOwnWindows(world, windows) },
  }));
  const seriesEndMs = nowMs - ((nowMs - params.fromMs) % PART_WINDOW_MS);
  return (slice, measure) => {
    const toMs = Math.min(slice.toMs, period.toMs);
    const highestFrom = (fromMs: number) =>
      highestOf([result, ...views].map((view) => measure(view, { fromMs, toMs })));
    const seen = highestFrom(slice.fromMs);
    if (seen.samples > 0 || slice.fromMs >= nowMs) return seen;
    // The period or the run ends before the slice has a whole window, so the last window before that end counts.
    const endMs = toMs <= nowMs ? toMs : seriesEndMs;
    return slice.fromMs < endMs ? highestFrom(Math.max(period.fromMs, endMs - PART_WINDOW_MS)) : seen;
  };
}

/** The earliest of the highest levels. Their windows overlap, so their samples do not add up. */
function highestOf(all: readonly Observation[]): Observation {
  const levels = sort(
    all.filter((seen) => seen.kind === "level"),
    ({ atMs }) => atMs,
  );
  const samples = max(levels, (level) => level.samples) ?? 0;
  return { kind: "level", value: null, ...greatest(levels, ({ value }) => value), samples };
}
