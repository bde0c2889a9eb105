import { mean, median, pairs } from "d3-array";
import { hasClosedClients } from "../../../findings/run/closed-clients.ts";
import { lastPartWindow } from "../../../result/derived/last-window.ts";
import { isOnlyCatchingUp } from "../../../result/parts/draining.ts";
import { FULL, partLoads } from "../../../result/parts/part-loads.ts";
import type { Result } from "../../../result/result.ts";
import { stepsOf } from "../../../result/steps.ts";
import { growingQueues } from "../../../run/settling/growing-queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";

/** A part that is saturated in this many last windows is not so by chance. */
const LAST_WINDOWS = 2;
/** A part that rejects less than this multiple of its mean share at the end sheds load steadily, and the figures show that. */
const STEADY_MAX = 1.1;
/** Chance lifts that share by up to this multiple of its usual change from one window to the next. */
const CHANCE_STEPS = 2;
/** It does not lift it by more than this part of its mean. */
const CHANCE_MAX = 1 / 3;

/**
 * Whether a longer run would fare worse, because a part is overloaded at the end. No goal needs to cover that part.
 *
 * @param sinceMs the time from which goals count
 */
export function hasHiddenOverload(scenario: Scenario, result: Result, sinceMs = 0): boolean {
  if (growingQueues(scenario, result).length > 0) return true;
  // Clients that wait for their answers keep a part busy, but cannot overload it.
  if (stepsOf(result).some((step) => hasClosedClients(result, step))) return false;
  const { fromMs, partWindowMs } = result.series;
  const first = Math.max(0, Math.floor((sinceMs - fromMs) / partWindowMs));
  const judged = (values: readonly (number | null)[]) => values.slice(first, lastPartWindow(result) + 1);
  return partLoads(result)
    .filter(({ kind, full }) => !kind.mayLag && atEnd(judged(full)) >= FULL)
    .some((load) => !shedsSteadily(judged(load.lost)) && !isOnlyCatchingUp(result, load));
}

const atEnd = (values: readonly (number | null)[]): number => mean(values.slice(-LAST_WINDOWS)) ?? 0;

/** @param lost the share that a part rejected in each window */
export function shedsSteadily(lost: readonly (number | null)[]): boolean {
  const usual = mean(lost) ?? 0;
  const step = median(pairs(lost, (a, b) => Math.abs((a ?? 0) - (b ?? 0)))) ?? 0;
  // A share that rises in each window has large steps, too, but they are no chance.
  const chance = Math.min(CHANCE_STEPS * step, CHANCE_MAX * usual);
  return atEnd(lost) < Math.max(STEADY_MAX * usual, usual + chance);
}
