/**
 * Finds the highest load at which a scenario meets its budgets:
 *
 *     1. chooseBudgets   leave out the budgets that no load decides
 *     2. estimateLimit   find the limit roughly, with cheap runs
 *     3. searchNear      bisect near that estimate
 *     4. confirmLimit    move away from the limit on both sides until all seeds agree (`confirm-limit.ts`)
 *
 * If seeds disagree on a budget even far below the limit, the search begins again without that budget.
 */
import { SEEDS } from "../../search/base-run.ts";
import { findBoundary } from "../../search/limit/boundary.ts";
import { searchNear } from "../../search/limit/search.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { type BudgetChoice, chooseBudgets } from "./choose-budgets.ts";
import { type ConfirmedLimit, confirmLimit, type UnsteadyBudgets, unmetBudgets } from "./confirm-limit.ts";
import { LOAD_MAX, LOAD_MIN, runAt, searchRunsOf, trialAt, type Variant } from "./load-runs.ts";
import {
  type ImpactsAtLoad,
  lowestLoadWithImpacts,
  type UncoveredImpact,
  uncoveredImpacts,
} from "./uncovered-impact.ts";

/** The estimate uses a scale this many times as coarse. */
const COARSER = 4;
/** The loads that the estimate tries, and its precision as a factor. */
const ESTIMATE_STEPS = {
  up: [1.2, 1.6, 2.5, 4, LOAD_MAX],
  down: [1 / 1.2, 1 / 1.6, 1 / 2.5, 1 / 4, LOAD_MIN],
  close: 1.1,
};
/** The limit is interpolated between two loads that differ by at most this share. */
const BRACKET_SHARE_MAX = 0.03;
/** Seeds may disagree at the current load just because the limit is near, unless the limit is above this load. */
const AMPLE_LOAD = 1.15;

/** The highest tested load that meets the judged budgets. */
export interface SafeLoad {
  readonly load: number;
  readonly outcome: TrialOutcome;
  /** Impacts without a budget that it has and the current load has not. */
  readonly uncovered: ImpactsAtLoad;
}

type SearchResult =
  | { readonly kind: "no budget to judge" }
  | { readonly kind: "met at highest load"; readonly safe: SafeLoad }
  | {
      readonly kind: "missed at lowest load";
      readonly firstMissed: readonly string[];
      readonly lowest: TrialOutcome;
    }
  | (ConfirmedLimit & { readonly safe: SafeLoad });

export type LoadHeadroom = BudgetChoice &
  SearchResult & {
    /** Impacts without a budget at the current load; empty if that load misses a budget anyway. */
    readonly uncoveredNow: readonly UncoveredImpact[];
  };

/** @param unsteady budgets to leave out, because seeds disagree on them far below the limit */
export async function findHeadroom(
  variant: Variant,
  unsteady: readonly string[] = [],
): Promise<LoadHeadroom> {
  const choice = await chooseBudgets(variant, unsteady);
  const isMissedNow = choice.current.goalsThatAre("missed").length > 0;
  const uncoveredNow = isMissedNow ? [] : uncoveredImpacts(variant.scenario, choice.current);
  const result = await searchLimit(variant, choice, uncoveredNow);
  if (result.kind === "unsteady") return findHeadroom(variant, [...unsteady, ...result.budgets]);
  return { ...choice, ...result, uncoveredNow };
}

async function searchLimit(
  variant: Variant,
  choice: BudgetChoice,
  uncoveredNow: readonly UncoveredImpact[],
): Promise<SearchResult | UnsteadyBudgets> {
  const { current, limits, judged } = choice;
  if (judged.length === 0) return { kind: "no budget to judge" };
  const estimate = await estimateLimit(variant, choice);
  const runs = searchRunsOf(variant, limits, { stopEarlyFrom: current });
  const bracket = await searchNear(runs, estimate, { seeds: SEEDS, close: BRACKET_SHARE_MAX });
  if (bracket === "none holds" || bracket === "no data") {
    const firstMissed = runs.broken(LOAD_MIN).map(({ id }) => id);
    return { kind: "missed at lowest load", firstMissed, lowest: await runAt(variant, LOAD_MIN, SEEDS) };
  }

  // To report headroom is to say that the current load is safe, and only one seed may have run it so far.
  const hasHeadroom = bracket === "all hold" || bracket.good > AMPLE_LOAD;
  const confirmations = hasHeadroom ? [await runAt(variant, 1, current.seedsAtLimit)] : [];
  const unmetNow = confirmations.flatMap((outcome) => unmetBudgets(outcome, choice));
  if (unmetNow.length > 0) return { kind: "unsteady", budgets: unmetNow };

  if (bracket === "all hold")
    return { kind: "met at highest load", safe: await inspectSafeLoad(variant, LOAD_MAX, uncoveredNow) };
  const confirmed = await confirmLimit(variant, choice, { ...bracket, runs, confirmations });
  if (confirmed.kind === "unsteady") return confirmed;
  return { ...confirmed, safe: await inspectSafeLoad(variant, confirmed.limit.safe, uncoveredNow) };
}

/** A rough limit, from one seed at a coarse scale. It ignores budgets whose verdict at the current load changes with the scale. */
async function estimateLimit(variant: Variant, { current, limits }: BudgetChoice): Promise<number> {
  const fineK = variant.trials.setup.window.k;
  const k = current.isQuick ? fineK : COARSER * fineK;
  const coarse = await variant.trials.runOne(trialAt(variant, 1, 1, k));
  const reliableLimits = limits.filter(({ id }) => coarse.stateOf(id) === current.stateOf(id));
  const runs = searchRunsOf(variant, reliableLimits, { k, stopEarlyFrom: current });
  const isMetAt = async (load: number) => {
    await runs.test([load], 1);
    return runs.holds(load);
  };
  const { holds, fails } = await findBoundary(await isMetAt(1), isMetAt, ESTIMATE_STEPS);
  return Math.sqrt((holds ?? LOAD_MIN) * (fails ?? LOAD_MAX));
}

async function inspectSafeLoad(
  variant: Variant,
  load: number,
  uncoveredNow: readonly UncoveredImpact[],
): Promise<SafeLoad> {
  const outcome = await runAt(variant, load, 1);
  return { load, outcome, uncovered: await lowestLoadWithImpacts(variant, load, uncoveredNow) };
}
