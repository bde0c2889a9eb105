/**
 * The errors that last while a component is broken. A request that is still open at the repair may succeed only because of it, so the last
 * requests of a failure have too few errors.
 */
import { max, min, range } from "d3-array";
import type { Result, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { experimentOf, type FailureExperiment } from "../experiment/failure.ts";
import type { FinishedRun, PlannedRun, Runs } from "../experiment/runs.ts";
import { JUDGED_MS, type Timing, windowsOf } from "../experiment/timing.ts";
import { counterOf } from "../experiment/window-budgets.ts";

/** The run of a failure with a repair, and the same run without it if retries outlast the failure. */
export interface BrokenRuns {
  readonly repaired: FinishedRun;
  readonly unrepaired?: FinishedRun | undefined;
}

/** The shortest period whose requests stand for the settled window [ms]. */
const PERIOD_MIN_MS = 10_000;

/** The part of the settled window whose requests got no response after the repair. */
function endedBeforeRepair({ series }: Result, step: Step, timing: Timing): Span {
  const { fromMs, toMs: repairMs } = windowsOf(timing).settled;
  const { partWindowMs } = series;
  const windowAt = (ms: number) => (ms - series.fromMs) / partWindowMs;
  const ends = range(Math.floor(windowAt(fromMs)), Math.ceil(windowAt(repairMs))).flatMap((window) => {
    const longestMs = series.latency[step].clientP999Ms?.[window] ?? 0;
    const lastSafeMs = repairMs - STEP_WINDOW_MS * Math.ceil(longestMs / STEP_WINDOW_MS);
    const beginMs = series.fromMs + window * partWindowMs;
    return lastSafeMs < beginMs + partWindowMs ? Math.max(beginMs, lastSafeMs) : [];
  });
  return { fromMs, toMs: min(ends) ?? repairMs };
}

const isTooShort = ({ fromMs, toMs }: Span): boolean => toMs - fromMs < PERIOD_MIN_MS;

/** Whether requests take so long that only a run without the repair can count the lasting errors. */
export const retriesOutlast = (result: Result, steps: readonly Step[], timing: Timing): boolean =>
  steps.some((step) => isTooShort(endedBeforeRepair(result, step, timing)));

/** The same failure without its repair. Its traffic goes on for a while, because retries would succeed in an idle system. */
export function unrepairedTask(runs: Runs, { failure, timing, broken }: FailureExperiment): PlannedRun {
  const { during } = windowsOf(timing);
  const budgets = reportedSteps(broken.scenario).map(({ name }) => counterOf("any", name, during));
  const longer = { ...timing, forMs: timing.forMs + JUDGED_MS };
  const terms = { seed: broken.seed, budgets, isRepaired: false };
  return { ...experimentOf(runs, failure, longer, terms).broken, k: broken.k };
}

/**
 * The rate of lasting errors of a request type. The whole settled window gives a lower bound, which counts if errors begin late.
 *
 * @param rateIn the error rate of the requests that began in a period
 */
export function lastingErrorRate(
  { repaired, unrepaired }: BrokenRuns,
  step: Step,
  timing: Timing,
  rateIn: (run: FinishedRun, span: Span) => number,
): number {
  const { settled } = windowsOf(timing);
  if (unrepaired !== undefined) return rateIn(unrepaired, settled);
  const early = endedBeforeRepair(repaired.result, step, timing);
  return max(isTooShort(early) ? [settled] : [settled, early], (span) => rateIn(repaired, span)) ?? 0;
}
