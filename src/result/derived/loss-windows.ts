import type { Result, Step } from "../result.ts";
import { stepsOf } from "../steps.ts";
import { unansweredForChart } from "./unanswered.ts";

/** Minimum number of affected simulated requests or credits to report. Fewer may be chance. */
export const REPORTED_MIN = 20;

/** A shorter time without writes is no outage [ms]. */
export const OUTAGE_MIN_MS = 1000;
/** Minimum share of unanswered requests, of a step in 10 s, that counts as a loss. */
export const REPORTED_SHARE_MIN = 0.001;
export const LOSS_WINDOW_MS = 10_000;
/** How long a system may need to recover after a fault [ms]. */
export const RECOVERY_MS = 30_000;
/** Responses that take longer than this are slow for a user [ms]. */
export const SLOW_MS = 1000;
/** Answers slower than this are reported next to unanswered requests [ms]. */
export const LONG_MS = 10_000;

/** Counts of 10 s, of one step or several. */
export interface Window {
  readonly atMs: number;
  readonly toMs: number;
  /** The windows of `series.steps` that it covers. */
  readonly span: readonly [from: number, to: number];
  readonly offered: number;
  readonly attempts: number;
  readonly answered: number;
  readonly lost: number;
}

export function windowsOf(result: Result, steps: readonly Step[] = stepsOf(result)): Window[] {
  const { series } = result;
  const length = Math.max(1, Math.round(LOSS_WINDOW_MS / series.stepWindowMs));
  const all = steps.map((step) => ({ ...series.steps[step], lost: unansweredForChart(result, step) }));
  const count = Math.ceil(Math.max(0, ...all.map(({ offered }) => offered.length)) / length);
  return Array.from({ length: count }, (_, w) => {
    const span = [w * length, (w + 1) * length] as const;
    const sum = (...names: (keyof (typeof all)[number])[]) => {
      let total = 0;
      for (const stepSeries of all)
        for (const name of names) for (let i = span[0]; i < span[1]; i++) total += stepSeries[name][i] ?? 0;
      return total;
    };
    return {
      atMs: series.fromMs + span[0] * series.stepWindowMs,
      toMs: series.fromMs + span[1] * series.stepWindowMs,
      span,
      offered: sum("offered"),
      attempts: sum("attempts"),
      answered: sum("full", "degraded"),
      lost: sum("lost"),
    };
  });
}

/** Windows in which some step lost more than `REPORTED_SHARE_MIN` of its requests. Neighbouring windows count only with `REPORTED_MIN` simulated losses together. */
export function windowsWithLosses(result: Result, all: readonly Window[] = windowsOf(result)): Window[] {
  const withLosses = new Set<number>();
  for (const step of stepsOf(result)) {
    let spell: number[] = [];
    let lost = 0;
    const windows = windowsOf(result, [step]);
    for (let w = 0; w <= windows.length; w++) {
      const window = windows[w];
      if (window !== undefined && window.lost > REPORTED_SHARE_MIN * (window.answered + window.lost)) {
        spell.push(w);
        lost += window.lost;
        continue;
      }
      if (lost / result.scale.k >= REPORTED_MIN) for (const index of spell) withLosses.add(index);
      [spell, lost] = [[], 0];
    }
  }
  return all.filter((_, w) => withLosses.has(w));
}

/** The window of `series.steps` after a step's last request. */
export const offeredUntil = ({ series }: Result, step: Step): number =>
  series.steps[step].offered.findLastIndex((count) => count > 0) + 1;

/** Windows with much traffic. In others, ratios may be chance. */
export function busyWindows(windows: readonly Window[]): Window[] {
  const busiest = Math.max(0, ...windows.map(({ offered }) => offered));
  return windows.filter(({ offered }) => offered > 0 && offered >= busiest / 10);
}
