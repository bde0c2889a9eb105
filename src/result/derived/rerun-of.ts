import type { Result } from "../result.ts";
import type { Rerun } from "../schema/reruns.ts";
import { coreStepsOf } from "../steps.ts";
import { evidenceOf, judgedRun } from "./evidence.ts";
import { unansweredForChart } from "./unanswered.ts";

/** Summary of another run, to chart next to this one. */
export function rerunOf(result: Result): Rerun {
  const { goals = [], series, scale } = result;
  return {
    set: [],
    without: [],
    leftOut: [],
    enlarged: [],
    evidence: evidenceOf(scale.k, judgedRun(result)),
    missed: goals.filter(({ isKept }) => isKept === false).map(({ id }) => id),
    series: Object.fromEntries(
      coreStepsOf(result).map((step) => {
        const { full, degraded } = series.steps[step];
        const answered = full.map((count, w) => count + (degraded[w] ?? 0));
        return [step, { answered, degraded, unanswered: unansweredForChart(result, step) }];
      }),
    ),
  };
}
