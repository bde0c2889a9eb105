import { sum } from "d3-array";
import { REPORTED_MIN, WINDOW_MS } from "../result/loss-windows.ts";
import type { Step } from "../result/result.ts";
import { stepsOf } from "../result/steps.ts";
import { unansweredByWindow } from "../result/unanswered.ts";
import { peakOf, ratePerS, type View, type WindowValues } from "./view.ts";

/** The share of requests without an answer in each 10 s; null if none ended. */
export function badShare(view: View, step: Step): WindowValues {
  const { steps, fromMs, stepWindowMs } = view.result.series;
  const series = steps[step];
  const rates = (counts: readonly number[]) => ratePerS(counts, fromMs, stepWindowMs);
  const [full, degraded, lost] = [series.full, series.degraded, unansweredByWindow(view.result, step)].map(
    rates,
  );
  const values = (full?.values ?? []).map((answered, w) => {
    const bad = lost?.values[w] ?? 0;
    const all = (answered ?? 0) + (degraded?.values[w] ?? 0) + bad;
    return all > 0 ? bad / all : null;
  });
  return { fromMs, windowMs: full?.windowMs ?? WINDOW_MS, values };
}

/** The worst 10 s of a step: the share of its requests that were refused or failed. */
interface WorstWindow {
  readonly step: Step;
  readonly share: number;
  readonly atMs: number;
}

/**
 * The worst window of each step within [fromMs, toMs), worst first. Only windows in which at least `REPORTED_MIN` simulated
 * requests were refused or failed count.
 */
export function worstWindows(view: View, fromMs: number, toMs: number): WorstWindow[] {
  return stepsOf(view.result)
    .flatMap((step) => {
      const windows = badShare(view, step);
      const lost = unansweredByWindow(view.result, step);
      const from = Math.max(0, Math.floor((fromMs - windows.fromMs) / windows.windowMs));
      const to = Math.ceil((toMs - windows.fromMs) / windows.windowMs);
      const rates = windows.values.slice(from, to).map((value, i) => {
        const atMs = windows.fromMs + (from + i) * windows.windowMs;
        return value !== null && value > 0 && hurtIn(view, lost, atMs, atMs + windows.windowMs) < REPORTED_MIN
          ? null
          : value;
      });
      const cut = { ...windows, fromMs: windows.fromMs + from * windows.windowMs, values: rates };
      const peak = peakOf(cut);
      return peak === undefined || peak.value === 0 ? [] : [{ step, share: peak.value, atMs: peak.atMs }];
    })
    .sort((a, b) => b.share - a.share);
}

/** Simulated requests of a step that got no answer in the windows that overlap [fromMs, toMs). */
function hurtIn({ result }: View, lost: readonly number[], fromMs: number, toMs: number): number {
  const { stepWindowMs, fromMs: originMs } = result.series;
  const from = Math.max(0, Math.floor((fromMs - originMs) / stepWindowMs));
  const to = Math.max(from, Math.ceil((toMs - originMs) / stepWindowMs));
  return sum(lost.slice(from, to)) / result.scale.k;
}
