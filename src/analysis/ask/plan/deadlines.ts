/**
 * Finds how long operators may wait before they turn on a helpful switch, by bisection over the time of turning it on. Each `late`
 * outcome is compared with the `best` one, which the switch has at its best time. All runs use the search's coarse scale.
 */

import { SEEDS, SEEDS_MAX } from "../../search/base-run.ts";
import { reducedImpacts, type TrialOutcome } from "../../search/outcome.ts";
import { WORTH } from "./effect.ts";
import type { PlanSearch } from "./plan-search.ts";
import type { TimedSwitch } from "./timing.ts";

const PRECISION_MS = 4000;

export interface Deadlines {
  /** The last time at which the switch still meets the budgets that it saves [ms]. */
  readonly keepsUntilMs: number | undefined;
  /** The last time at which the switch still has half of its effect [ms]. */
  readonly helpsUntilMs: number | undefined;
}

/** @param saved the budgets that are missed without the switch, and met with it */
export async function deadlinesOf(
  search: PlanSearch,
  timed: TimedSwitch,
  saved: readonly string[],
): Promise<Deadlines> {
  const { fineBaseline, trials } = search;
  const best = timed.outcome;
  const meetsBudgets = (outcome: TrialOutcome) => saved.every((budget) => outcome.stateOf(budget) === "kept");
  const meetsBudgetsSafely = (late: TrialOutcome) => meetsBudgets(late) && addsNoDoubt(best, late, saved);
  // Just before a deadline, the system may collapse with a few seeds only.
  const seeds = fineBaseline.isQuick && trials.hasRunsToSpare ? SEEDS_MAX : fineBaseline.seedsAtLimit;
  const savesBudgets = saved.length > 0 && meetsBudgets(best);
  const safeUntilMs = savesBudgets ? await lastGoodTime(search, timed, meetsBudgetsSafely, seeds) : undefined;
  const helpsUntilMs = await halfEffectDeadline(search, timed);
  // A doubt is not enough to report "no time to react": that needs a run that misses a budget.
  const hasNoSafeDelay = safeUntilMs === timed.atMs;
  const keepsUntilMs = hasNoSafeDelay ? await lastGoodTime(search, timed, meetsBudgets, seeds) : safeUntilMs;
  return { keepsUntilMs, helpsUntilMs };
}

/** Whether the delay brings no budget close to its limit, and adds no warning. A deadline is reported without warnings of its own. */
function addsNoDoubt(best: TrialOutcome, late: TrialOutcome, budgets: readonly string[]): boolean {
  const keepsMargins = budgets.every((budget) => best.isClose(budget) || !late.isClose(budget));
  return keepsMargins && late.caveats.every(({ kind }) => best.caveats.some((known) => known.kind === kind));
}

/** Undefined if the effect is small, or if any delay loses half of it. */
async function halfEffectDeadline(search: PlanSearch, timed: TimedSwitch): Promise<number | undefined> {
  const baseline = search.coarseBaseline;
  const best = timed.outcome;
  const hasLargeEffect = reducedImpacts(baseline, best, WORTH).length > 0;
  if (!hasLargeEffect) return undefined;
  // The report may quote any impact that the switch reduces, such as errors or late messages. `people` is its count.
  const impacts = reducedImpacts(baseline, best);
  const hasHalfEffect = (late: TrialOutcome) =>
    impacts.every(
      (impact) =>
        late.affectedCount(impact) <= (baseline.affectedCount(impact) + best.affectedCount(impact)) / 2,
    );
  const lastMs = await lastGoodTime(search, timed, hasHalfEffect, SEEDS);
  return lastMs === timed.atMs ? undefined : lastMs;
}

/** Bisects in whole seconds with few seeds. Then goes back in growing steps until the outcome is good with `confirmingSeeds`, too. */
async function lastGoodTime(
  { run, coarseK, trials }: PlanSearch,
  timed: TimedSwitch,
  isGood: (late: TrialOutcome) => boolean,
  confirmingSeeds: number,
): Promise<number> {
  const isGoodAt = async (atMs: number, seeds: number) => {
    const delayed = [{ ...timed, atMs }];
    // If the first seed fails, the others need not run.
    return isGood(await run(delayed, 1, coarseK)) && isGood(await run(delayed, seeds, coarseK));
  };
  let goodMs = timed.atMs;
  let tooLateMs = timed.backMs ?? trials.setup.window.toMs;
  while (tooLateMs - goodMs > PRECISION_MS) {
    const middleMs = 1000 * Math.round((goodMs + tooLateMs) / 2000);
    if (await isGoodAt(middleMs, SEEDS)) goodMs = middleMs;
    else tooLateMs = middleMs;
  }
  for (let stepMs = PRECISION_MS / 2; goodMs > timed.atMs; stepMs *= 2) {
    if (await isGoodAt(goodMs, confirmingSeeds)) break;
    goodMs = Math.max(timed.atMs, goodMs - stepMs);
  }
  return goodMs;
}
