import { sum } from "d3-array";
import { type Latencies, LatencyWindows } from "../../model/measure/latencies.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { histogramTimes } from "../../result/figures/histogram-times.ts";
import type { Times } from "../../result/figures/latency-errors.ts";
import type { Span } from "../../result/span.ts";
import { inStepWindows } from "../../scenario/budgets/budget-span.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import { Histogram } from "../../stats/histogram.ts";
import { LogBinSum } from "../../stats/log-bins.ts";
import { usersOf } from "./budget-users.ts";
import { type BudgetMeasurements, type ObservedRun, slicesOf } from "./observed.ts";
import { errorsIn, type LatencyBudget } from "./unanswered.ts";
import { withErrors } from "./with-errors.ts";

/** Latencies of a request type: for the whole run from a fine histogram, for a part of it from the coarser histograms of windows. */
export function observeLatency(
  budget: LatencyBudget,
  { world }: ObservedRun,
  period: Span,
  isWholeRun = budget.when === undefined && budget.slices === undefined,
): BudgetMeasurements {
  const span = inStepWindows(period);
  const slices = slicesOf(span, budget.slices?.each);
  const { losses } = measuresOf(budget, world.params.scenario);
  const limitMs = isOn(budget, "response time", "quantile") ? budget.max : undefined;
  const parts = usersOf(budget, world).map(({ part, counts, latencies }) => {
    const responseTimes = isWholeRun
      ? [timesOfWholeRun(budget, latencies, world)]
      : timesOfSlices(budget, latencies, slices, world);
    const timesWithErrors = responseTimes.map((times, i) => {
      const errors = errorsIn(budget, counts, slices[i] as Span, world);
      return withErrors(times, errors, losses, budget.slices !== undefined);
    });
    return { part, slices: timesWithErrors.map((times) => withCountAbove(times, limitMs)) };
  });
  const hasErrors = parts.some((part) => part.slices.some((times) => times.unanswered !== undefined));
  return {
    take: isOn(budget, "response time", "quantile") ? budget.quantile : "mean",
    notes: hasErrors ? { errorsCountAsMs: losses?.asMs } : {},
    span,
    parts,
  };
}

function timesOfWholeRun(
  { step, clock }: LatencyBudget,
  latencies: readonly Latencies[],
  { params }: WorldSnapshot,
): Times {
  const stepNumber = params.steps.lastIndexOf(step);
  const histogram = new Histogram();
  for (const region of latencies) histogram.merge(region[clock][stepNumber] as Histogram);
  return histogramTimes(histogram.toJSON());
}

function timesOfSlices(
  { step, clock }: LatencyBudget,
  latencies: readonly Latencies[],
  slices: readonly Span[],
  { params }: WorldSnapshot,
): Times[] {
  const stepNumber = params.steps.lastIndexOf(step);
  const regionWindows = latencies.map((region) => region[`${clock}Windows`][stepNumber] as LatencyWindows);
  return slices.map(({ fromMs, toMs }) => {
    const times = LatencyWindows.sumBetween(regionWindows, fromMs, toMs);
    // `bins` alternates between the number of a bin and its count.
    const samples = sum(times.bins.filter((_, i) => i % 2 === 1));
    return { kind: "times", ...times, samples };
  });
}

/** Adds how many latencies are above a limit. */
function withCountAbove(times: Times, limitMs: number | undefined): Times {
  if (limitMs === undefined || times.samples === 0) return times;
  const bins = new LogBinSum(times.binsAnOctave);
  bins.add(times);
  const beyond = Math.floor(times.samples * (1 - bins.shareUpTo(limitMs)));
  return beyond > 0 ? { ...times, beyond } : times;
}
