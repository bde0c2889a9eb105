import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { countsErrors } from "../../../result/figures/figure-groups.ts";
import type { Limit } from "../../check/limit.ts";
import { searchLimitsOf } from "../../experiment/left-to-gate.ts";
import { SEEDS } from "../../search/base-run.ts";
import { lossesOfOne } from "../../search/losses.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { LOAD_MIN, runAt, trialAt, type Variant } from "./load-runs.ts";

/** A few errors are due to the load, and not to chance, if this lower load has less than this share of them. */
const LOWER = { load: 0.8, errorShare: 0.25 };

/** The budgets of a scenario, by their part in the search for headroom. */
export interface BudgetChoice {
  /** The outcome at the current load. */
  readonly current: TrialOutcome;
  /** The outcome at `LOAD_MIN`, which is run only if the current load misses a budget. */
  readonly lowest: TrialOutcome | undefined;
  /** The required budgets that decide the headroom. */
  readonly judged: readonly string[];
  /** The limits that the search watches: those of `judged`, and of budgets that only warn. */
  readonly limits: readonly Limit[];
  /** Left out: missed both at the current and at the lowest load. */
  readonly alwaysMissed: readonly string[];
  /** Left out: a minimum throughput that is met now, but not at the lowest load. */
  readonly needingLoad: readonly string[];
  /** Left out: decided by a handful of requests, so that any load meets or misses them by chance. */
  readonly byChance: readonly string[];
}

/** Runs the current load, and chooses the budgets for the search. A budget is left out unless it is met below some load and missed above it. */
export async function chooseBudgets(variant: Variant): Promise<BudgetChoice> {
  const current = await runCurrentLoad(variant);
  const missedNow = current.goalsThatAre("missed");
  const lowest = missedNow.length > 0 ? await runAt(variant, LOAD_MIN, SEEDS) : undefined;
  const missedAtLowest = lowest?.goalsThatAre("missed") ?? [];
  const alwaysMissed = missedNow.filter((budget) => missedAtLowest.includes(budget));
  const needingLoad = missedAtLowest.filter(
    (budget) => !missedNow.includes(budget) && isOn(current.budgetOf(budget), "responses", "rate"),
  );
  const allBudgets = [...current.readings.keys()];
  const otherBudgets = allBudgets.filter((budget) => !alwaysMissed.includes(budget));
  const byChance = await decidedByChance(variant, current, otherBudgets);

  const leftOut = [...alwaysMissed, ...needingLoad, ...byChance, ...current.goalsThatAre("unseen")];
  // A budget has a result for each of its regions or components, such as `core[sz]`. One of them leaves the whole budget out.
  const leftOutIds = leftOut.map((id) => budgetIdOf({ id }));
  const limits = searchLimitsOf(variant.scenario).filter(({ id }) => !leftOutIds.includes(id));
  const requiredIds = limits.filter(({ severity }) => severity === "error").map(({ id }) => id);
  const judged = allBudgets.filter((id) => requiredIds.includes(budgetIdOf({ id })));
  return { current, lowest, judged, limits, alwaysMissed, needingLoad, byChance };
}

/** One seed is enough if it misses no budget. Otherwise more seeds run, each only until it has missed the same budget. */
async function runCurrentLoad(variant: Variant): Promise<TrialOutcome> {
  const firstSeed = await runAt(variant, 1, 1);
  const missed = firstSeed.goalsThatAre("missed");
  if (missed.length === 0) return firstSeed;
  const until = lossesOfOne(missed, variant.scenario, firstSeed);
  return variant.trials.runOne({ ...trialAt(variant, 1, SEEDS), until });
}

/** The budgets on availability that a handful of errors decide, unless a slightly lower load ends these errors and meets the budget. */
async function decidedByChance(
  variant: Variant,
  current: TrialOutcome,
  budgets: readonly string[],
): Promise<string[]> {
  const errors = current.affectedCount("unanswered");
  const hasFewErrors = errors > 0 && errors < REPORTED_MIN * current.trial.k;
  if (!hasFewErrors || current.unsettled !== undefined) return [];
  const isClearlyMet = (budget: string) => current.stateOf(budget) === "kept" && !current.isClose(budget);
  const doubtful = budgets.filter(
    (budget) => countsErrors(current.budgetOf(budget)) && !isClearlyMet(budget),
  );
  if (doubtful.length === 0) return [];

  const lower = await runAt(variant, LOWER.load, current.seedsAtLimit);
  const areErrorsDueToLoad = lower.affectedCount("unanswered") < LOWER.errorShare * errors;
  return areErrorsDueToLoad ? doubtful.filter((budget) => lower.stateOf(budget) !== "kept") : doubtful;
}
