/** The periods in which a run measures budgets, and the extra windows that it records for them. */

import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import { dependsOnBacklog } from "../../result/figures/figure-groups.ts";
import { targetOf } from "../../result/figures/target.ts";
import type { Span } from "../../result/span.ts";
import type { Budget, Scenario } from "../scenario.ts";
import { PART_WINDOW_MS } from "../windows.ts";
import { budgetSpan, inPartWindows, inStepWindows, isMisfit, measuredUntilMs } from "./budget-span.ts";

const INSTANT_MS = 1e-6;

/** The times of a run's traffic, and the end of its drain. */
type Run = Span & { readonly endMs: number; readonly scenario: Scenario };

/** Consecutive windows of one family of series, which fit a budget's period. */
export interface OwnWindows extends Span {
  readonly family: string;
  /** Whether the budget limits a peak. Unlike a mean, a peak is also valid in a window that the end of the run cuts off. */
  readonly isOfPeak: boolean;
}

export const isSameWindows = (a: OwnWindows, b: OwnWindows): boolean =>
  a.family === b.family && a.isOfPeak === b.isOfPeak && a.fromMs === b.fromMs && a.toMs === b.toMs;

/**
 * When the recording of some windows begins. Consumers take their oldest messages at the instant at which a fault ends. So ages are recorded from just
 * before a period, which no window of the result does.
 */
export const recordedFromMs = ({ family, isOfPeak, fromMs }: OwnWindows): number =>
  family === "queues" && isOfPeak ? fromMs - INSTANT_MS : fromMs;

/** The family of series that is measured within a budget's `when`; undefined for other metrics, and without `when`. */
export function familyInPeriod(budget: Budget): string | undefined {
  if (!("when" in budget) || budget.when === undefined) return undefined;
  const target = targetOf(budget);
  if (target?.about === "components") return target.family;
  if (target?.about === "messages") return "queues";
  return isOn(budget, "replica lag") ? "replicas" : undefined;
}

/** The part of a budget's period that a run covers. */
export function spanInRun(budget: Budget, run: Run): Span {
  const counted = inStepWindows({ fromMs: run.fromMs, toMs: run.endMs });
  if (!("when" in budget) || budget.when === undefined) return counted;
  const budgeted = budgetSpan(budget.when, run.scenario);
  if (isMisfit(budgeted)) throw new Error(`budget ${budget.id}: ${budgeted.complaint.expected}`);
  const fromMs = Math.max(budgeted.fromMs, counted.fromMs);
  const toMs = Math.min(budgeted.toMs, counted.toMs);
  // Outside the run's window the budget has no data.
  return fromMs < toMs ? { fromMs, toMs } : budgeted;
}

/** The part of a span in which series of components measure a budget. */
export function spanInSeries(budget: Budget, { fromMs, toMs }: Span, run: Run): Span {
  const span = { fromMs, toMs: measuredUntilMs(toMs, run) };
  if (familyInPeriod(budget) === undefined) return inPartWindows(span, run.fromMs);
  return toMs > run.fromMs ? { ...span, fromMs: Math.max(fromMs, run.fromMs) } : span;
}

/** The windows that a budget needs besides those of the result: from the start of its period on, and one that ends with the period. */
export function ownWindowsOf(budget: Budget, run: Run): OwnWindows[] {
  const family = familyInPeriod(budget);
  if (family === undefined || budget.severity === "off") return [];
  const { fromMs, toMs } = spanInSeries(budget, spanInRun(budget, run), run);
  if (fromMs < run.fromMs || toMs - fromMs < PART_WINDOW_MS) return [];
  const isOffset = (atMs: number, originMs: number) => (atMs - originMs) % PART_WINDOW_MS !== 0;
  const isOfPeak = dependsOnBacklog(budget);
  const isNeeded = (startMs: number) =>
    isOffset(startMs, run.fromMs) || (figureHas(budget, "about", "messages") && startMs > run.fromMs);
  return (isOffset(toMs, fromMs) ? [fromMs, toMs - PART_WINDOW_MS] : [fromMs])
    .filter(isNeeded)
    .map((startMs) => ({ family, isOfPeak, fromMs: startMs, toMs }));
}
