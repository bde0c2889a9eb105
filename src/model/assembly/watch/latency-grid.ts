import { isOn } from "../../../result/figures/budget-figures.ts";
import { budgetSpan, isMisfit } from "../../../scenario/budgets/budget-span.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../../../scenario/windows.ts";
import type { LatencyGrid } from "../../measure/latencies.ts";
import type { WorldParams } from "../../parameters/world-params.ts";

/** Up to this length of a run, the windows of parts are too wide to show whether waits still grow [ms]. */
const SHORT_MS = 300_000;

/**
 * The windows of latencies: as wide as those of parts, or 1 s if the run is short or a budget needs it. The first
 * window starts in the second in which counting begins.
 */
export function latencyGrid({
  scenario,
  steps,
  fromMs: countMs,
  toMs,
}: Pick<WorldParams, "scenario" | "steps" | "fromMs" | "toMs">): LatencyGrid {
  const fromMs = Math.floor(countMs / STEP_WINDOW_MS) * STEP_WINDOW_MS;
  const wide = () => steps.map(() => (toMs - fromMs <= SHORT_MS ? STEP_WINDOW_MS : PART_WINDOW_MS));
  const grid: LatencyGrid = { fromMs, client: wide(), service: wide() };
  for (const budget of scenario.budgets) {
    if (budget.severity === "off") continue;
    if (!isOn(budget, "response time")) continue;
    const { when, slices } = budget;
    const span = budgetSpan(when, scenario);
    // Other budgets only need the histograms of the whole run.
    if (isMisfit(span) || (when === undefined && slices === undefined)) continue;
    const bounds = [span.fromMs - fromMs, slices?.each ?? 0, when === undefined ? 0 : span.toMs - fromMs];
    // A short last slice begins one slice before the traffic ends.
    if (slices !== undefined) bounds.push(Math.ceil(toMs / STEP_WINDOW_MS) * STEP_WINDOW_MS - fromMs);
    if (bounds.some((ms) => ms % PART_WINDOW_MS !== 0))
      grid[budget.clock][steps.lastIndexOf(budget.step)] = STEP_WINDOW_MS;
  }
  return grid;
}
