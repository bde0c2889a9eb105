/**
 * The error rate of a period: the share of the requests that began in it and got no response, as in budgets. Every request belongs to one
 * window, so the worst period is never better than the whole run.
 *
 * Older results know only when requests ended. The stragglers after the end of the traffic are not typical, so they count in its last window.
 */

import { range, sum } from "d3-array";
import type { Result, Step, StepSeries } from "../result.ts";
import { dividedBy, plus, type SourcedNumber, sumAt } from "../text/message.ts";
import { offeredUntil } from "./loss-windows.ts";
import type { Spell } from "./spells.ts";
import { lostIn, unansweredByWindow } from "./unanswered.ts";

type Counts = readonly number[];

/** Counts for each window of `series.steps`, until the traffic ends. */
export interface ErrorCounts {
  readonly requests: Counts;
  readonly errors: Counts;
}

/** The window after the traffic of a run, or of one request type. */
export function trafficEnd(result: Result, step?: Step): number {
  const { complete, clock, series } = result;
  const endMs = complete ? clock.toMs : Math.min(clock.toMs, clock.endedMs);
  const end = Math.max(0, Math.ceil((endMs - series.fromMs) / series.stepWindowMs));
  return step === undefined ? end : Math.min(end, offeredUntil(result, step));
}

const until = (end: number, counts: Counts = []): Counts =>
  range(end).map((w) => (w < end - 1 ? (counts[w] ?? 0) : sum(counts.slice(w))));

export function errorCountsOf(result: Result, step: Step): ErrorCounts {
  const { steps, unanswered } = result.series;
  const { offered, full, degraded } = steps[step];
  const end = trafficEnd(result, step);
  if (unanswered !== undefined)
    return { requests: until(end, offered), errors: until(end, unanswered[step]) };
  const answered = full.map((count, w) => count + (degraded[w] ?? 0));
  return errorCountsByEnd(answered, unansweredByWindow(result, step), end);
}

/** @param end the window after the traffic */
export function errorCountsByEnd(answered: Counts, unanswered: Counts, end: number): ErrorCounts {
  const errors = until(end, unanswered);
  return { errors, requests: until(end, answered).map((count, w) => count + (errors[w] ?? 0)) };
}

/** The error rates of consecutive periods of `length` windows; null for a period without requests. */
export const errorRates = ({ requests, errors }: ErrorCounts, length: number): (number | null)[] =>
  range(0, requests.length, length).map((from) => {
    const all = sum(requests.slice(from, from + length));
    return all === 0 ? null : sum(errors.slice(from, from + length)) / all;
  });

/** The errors of some request types in a period, and their rate, for texts. */
export function errorsIn(
  result: Result,
  steps: readonly Step[],
  spell: Spell,
): Record<"count" | "rate", SourcedNumber> {
  const all = steps.map((step) => totalsIn(result, step, spell));
  const count = all.map(({ errors }) => errors).reduce(plus);
  return { count, rate: dividedBy(count, all.map(({ requests }) => requests).reduce(plus)) };
}

function totalsIn(result: Result, step: Step, spell: Spell): Record<keyof ErrorCounts, SourcedNumber> {
  const { steps, unanswered } = result.series;
  const windows: Spell = spell[1] < trafficEnd(result, step) ? spell : [spell[0], steps[step].offered.length];
  const total = (name: keyof StepSeries) => sumAt(result, "series", "steps", step, name, windows);
  if (unanswered !== undefined)
    return { requests: total("offered"), errors: sumAt(result, "series", "unanswered", step, windows) };
  const errors = lostIn(result, step, windows);
  return { requests: [total("full"), total("degraded"), errors].reduce(plus), errors };
}
