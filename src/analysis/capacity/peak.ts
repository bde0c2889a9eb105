import { worldOptionsOf } from "../../run/run-options.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { Window } from "../execute/task.ts";
import { type Peak, peakOf } from "../experiment/peaks.ts";
import { JUDGED_MS } from "../experiment/timing.ts";
import { windowOf } from "../search/base-run.ts";

/** A part of a run is judged only if it lasts `JUDGED_MS`, and has this number of simulated requests. */
const REQUESTS_MIN = 50_000;

/** When a run that is judged from `sinceMs` on has shown enough. Steady traffic may be cut short, but a backlog grows until a spike ends. */
function endOfPeak(peak: Peak, sinceMs: number, { k, toMs }: Required<Window>): number {
  const neededMs = Math.max(JUDGED_MS, (1000 * REQUESTS_MIN * k) / peak.perSecond);
  const endMs = Math.max(sinceMs + neededMs, peak.toMs < toMs ? peak.spike.toMs : 0);
  return Math.min(toMs, PART_WINDOW_MS * Math.ceil(endMs / PART_WINDOW_MS));
}

/** The simulated time of a window, with its warm-up [ms]. */
function simulatedMs(scenario: Scenario, window: Window): number {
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
  const { fromMs } = peak.spike;
  const hasShortWarmUp = fromMs > whole.fromMs;
  const alone = { ...window, fromMs, toMs: endOfPeak(peak, peak.fromMs, whole), hasShortWarmUp };
  return 2 * simulatedMs(scenario, alone) <= simulatedMs(scenario, window) ? alone : window;
}
