import { max, range } from "d3-array";
import { windowOf } from "../ask/base-run.ts";
import { peakRateOf } from "../ask/edge/trouble.ts";
import type { Window } from "../execute/task.ts";
import type { Span } from "../result/span.ts";
import { worldOptionsOf } from "../run/run-options.ts";
import { activeActions, activeFaults } from "../scenario/names.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../scenario/windows.ts";

/** Maximum number of moments at which the traffic is read. */
const MOMENTS_MAX = 2000;
/** Shares of the highest rate from which on traffic counts as the peak, and as the rush around it. */
const [TOP, RUSH] = [0.999, 0.8];
/** A part of a run is judged only if it has this length [ms], and this number of simulated requests. */
export const JUDGED_MIN_MS = 30_000;
const REQUESTS_MIN = 50_000;

/** The first period in which the traffic is at its highest. */
export interface Peak extends Span {
  readonly perSecond: number;
  /** The period around it in which the traffic is nearly as high. */
  readonly rush: Span;
}

export function peakOf(scenario: Scenario, { fromMs, toMs }: Span): Peak {
  const stepMs = 1000 * Math.ceil((toMs - fromMs) / 1000 / MOMENTS_MAX);
  const rates = range(fromMs, toMs, stepMs).map((ms) => peakRateOf(scenario, ms, ms + stepMs - 1));
  const perSecond = max(rates) ?? 0;
  const top = rates.findIndex((rate) => rate >= TOP * perSecond);
  const above = (share: number): Span => {
    const before = rates.findLastIndex((rate, i) => i < top && rate < share * perSecond);
    const after = rates.findIndex((rate, i) => i > top && rate < share * perSecond);
    return { fromMs: fromMs + (before + 1) * stepMs, toMs: after < 0 ? toMs : fromMs + after * stepMs };
  };
  return { ...above(TOP), perSecond, rush: above(RUSH) };
}

/** When a run that is judged from `sinceMs` on has shown enough. Steady traffic may be cut short, but a backlog grows until a rush ends. */
export function endOfPeak(peak: Peak, sinceMs: number, { k, toMs }: Required<Window>): number {
  const neededMs = Math.max(JUDGED_MIN_MS, (1000 * REQUESTS_MIN * k) / peak.perSecond);
  const endMs = Math.max(sinceMs + neededMs, peak.toMs < toMs ? peak.rush.toMs : 0);
  return Math.min(toMs, PART_WINDOW_MS * Math.ceil(endMs / PART_WINDOW_MS));
}

/** The simulated time of a window, with its warm-up [ms]. */
export function simulatedMs(scenario: Scenario, window: Window): number {
  const { fromMs, toMs, warmUpMs = 0 } = worldOptionsOf(scenario, window);
  return toMs - Math.max(0, fromMs - warmUpMs);
}

/** The peak alone, for guesses. It is `window` itself if that saves less than half, or if other times may decide a goal. */
export function peakWindow(scenario: Scenario, window: Window): Window {
  const hasOtherTimes =
    activeFaults(scenario).length + activeActions(scenario).length > 0 ||
    scenario.budgets.some((budget) => budget.severity === "error" && "when" in budget && budget.when);
  if (hasOtherTimes) return window;
  const whole = windowOf(scenario, window);
  const peak = peakOf(scenario, whole);
  const alone = { ...window, fromMs: peak.rush.fromMs, toMs: endOfPeak(peak, peak.fromMs, whole) };
  return 2 * simulatedMs(scenario, alone) <= simulatedMs(scenario, window) ? alone : window;
}
