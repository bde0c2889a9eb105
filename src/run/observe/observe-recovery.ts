import type { RequestCounts } from "../../model/measure/step-counts.ts";
import type { Observation } from "../../result/figures/figure.ts";
import type { MetricNotes } from "../../result/figures/metric-notes.ts";
import type { Span } from "../../result/span.ts";
import { inStepWindows, isMisfit, recoveryStart } from "../../scenario/budgets/budget-span.ts";
import { isLeftOut } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { badSecondTest, endOfFailures, type RecoveryBudget } from "./bad-seconds.ts";
import { endOfDisturbance, withoutLaterOutages } from "./later-outages.ts";
import { type BudgetMeasurements, type ObservedRun, slicesOf } from "./observed.ts";
import { outcomesIn, stepNumbers } from "./request-outcomes.ts";
import { stalledSeconds } from "./stalled.ts";

/**
 * The recovery time: from the start of the fault, or the end of the spike, until the requests that began in the last bad second have failed.
 * A second is *bad* if too few of its requests got a response. Without a bad second, the time is 0. Seconds after the last arrivals are not
 * bad, nor is the outage of a later fault.
 */
export function observeRecovery(budget: RecoveryBudget, run: ObservedRun, period: Span): BudgetMeasurements {
  const { world } = run;
  const { scenario, toMs } = world.params;
  const start = recoveryStart(budget, scenario);
  const fromMs = isMisfit(start) ? period.fromMs : start;
  const span = inStepWindows({ fromMs, toMs });
  const steps = stepNumbers(budget.steps, world);
  const counts = world.edges.flatMap((edge) => edge.counts);

  const disturbanceEndMs = endOfDisturbance(scenario, budget.fault, fromMs);
  const { secondsWithRequests, badSeconds } = classifySeconds(budget, span, counts, steps, disturbanceEndMs);
  const countedBadSeconds = withoutLaterOutages(
    badSeconds,
    { budget, fromMs, leadMs: 2 * STEP_WINDOW_MS },
    run,
  );
  const lastBadMs = countedBadSeconds.at(-1)?.toMs ?? fromMs;
  const endMs = countedBadSeconds.length === 0 ? fromMs : endOfFailures(counts, steps, lastBadMs, budget);

  const samples = secondsWithRequests.length;
  const hasData = samples > 0 && fromMs >= period.fromMs;
  const isBadUntilEnd = lastBadMs === (secondsWithRequests.at(-1)?.toMs ?? fromMs);
  const value = hasData ? recoveryMsOf(budget, endMs - fromMs, isBadUntilEnd, scenario) : null;
  const hadOutage = value !== null && value !== 0;

  const notes: MetricNotes = {};
  if (lastBadMs < (badSeconds.at(-1)?.toMs ?? 0)) notes.ignoresLaterFault = true;
  if (hadOutage && isBadUntilEnd) notes.isUnrecovered = true;
  const level: Observation = hadOutage
    ? { kind: "level", value, atMs: endMs - STEP_WINDOW_MS, samples }
    : { kind: "level", value, samples };
  return { notes, span, parts: [{ part: "", slices: [level] }] };
}

function classifySeconds(
  budget: RecoveryBudget,
  span: Span,
  counts: readonly RequestCounts[],
  steps: readonly number[],
  disturbanceEndMs: number,
): { secondsWithRequests: Span[]; badSeconds: Span[] } {
  const seconds = slicesOf(span, STEP_WINDOW_MS);
  const stallsByStep = steps.map((step) => stalledSeconds(counts, step, seconds, disturbanceEndMs));
  const isBadSecond = badSecondTest(budget.good);
  const secondsWithRequests: Span[] = [];
  const badSeconds: Span[] = [];
  for (const second of seconds) {
    const { offered } = outcomesIn(counts, steps, second);
    if (offered > 0) secondsWithRequests.push(second);
    // Requests that arrive while their type is stalled count as errors, even if they get a response after the stall.
    const runningSteps = steps.filter((_, i) => !stallsByStep[i]?.has(second));
    const { full, degraded } = outcomesIn(counts, runningSteps, second);
    const answered = budget.answers === "full" ? full : full + degraded;
    if (isBadSecond(answered, offered)) badSeconds.push(second);
  }
  return { secondsWithRequests, badSeconds };
}

/** Returns null if the run does not show whether the system recovers in time. */
function recoveryMsOf(
  { fault, max }: RecoveryBudget,
  outageMs: number,
  isBadUntilEnd: boolean,
  scenario: Scenario,
): number | null {
  const isFaultDisabled = fault !== undefined && isLeftOut(scenario, fault);
  if (isFaultDisabled) return 0;
  // An outage that lasts until the end of the run may go on. So its length can miss the limit, but cannot meet it.
  if (isBadUntilEnd && outageMs <= (max ?? -1)) return null;
  return outageMs;
}
