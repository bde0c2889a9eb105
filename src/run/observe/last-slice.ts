import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Span } from "../../result/span.ts";
import { inStepWindows, measuringWindowMs } from "../../scenario/budgets/budget-span.ts";
import type { Budget } from "../../scenario/scenario.ts";
import type { BudgetMeasurements } from "./observed.ts";

/**
 * Gives a short last slice its full length, by letting it begin earlier. A short slice has too few samples for a verdict, and joining it
 * to the slice before would dilute a late outage.
 *
 * @param observe measures a budget in a period
 */
export function withFullLastSlice(
  budget: Budget,
  seen: BudgetMeasurements,
  { params }: WorldSnapshot,
  observe: (budget: Budget, span: Span) => BudgetMeasurements,
): BudgetMeasurements {
  if (!("slices" in budget) || budget.slices === undefined) return seen;
  const { each } = budget.slices;
  const { span } = seen;
  // Requests and reads become rare when the traffic ends, but levels are measured during the drain, too.
  const trafficEndMs = inStepWindows(params).toMs;
  const endsWithTraffic = seen.parts[0]?.slices[0]?.kind !== "level" && trafficEndMs > span.fromMs;
  const lengthMs = (endsWithTraffic ? Math.min(span.toMs, trafficEndMs) : span.toMs) - span.fromMs;
  const slice = Math.floor(lengthMs / each);
  if (slice === 0 || lengthMs % each === 0) return seen;
  const fromMs = span.fromMs + lengthMs - (lengthMs % measuringWindowMs(budget)) - each;
  const toMs = Math.min(span.toMs, span.fromMs + (slice + 1) * each);
  const last = observe({ ...budget, slices: { each: toMs - fromMs, bad: 0 } }, { fromMs, toMs });
  const parts = seen.parts.map(({ part, slices }, p) => ({
    part,
    slices: slices.map((own, i) => (i === slice ? (last.parts[p]?.slices[0] ?? own) : own)),
  }));
  return { ...seen, overlap: { slice, fromMs }, parts };
}
