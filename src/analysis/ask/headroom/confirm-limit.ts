import type { Replication } from "../../../result/figures/figure.ts";
import { unsettledIn } from "../../../result/figures/unsettled.ts";
import { budgetFigures } from "../../check/figures-of-runs.ts";
import { SEEDS } from "../../search/base-run.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import { type Bracket, bracketOf } from "../../search/limit/bracket.ts";
import { type LoadLimit, testedLimit } from "../../search/limit/load-limit.ts";
import type { SearchRuns } from "../../search/limit/tested.ts";
import { seedsToConfirm, type TrialOutcome } from "../../search/outcome.ts";
import type { BudgetChoice } from "./choose-budgets.ts";
import { LOAD_MIN, runAt, searchRunsOf, type Variant } from "./load-runs.ts";

/** Maximum number of further bisections, to tell which of several budgets is missed first. */
const BISECTIONS_MAX = 2;

/** Where the search has ended: the load `good` meets the judged budgets, and the slightly higher load `bad` does not. */
interface SearchEnd {
  readonly good: number;
  readonly bad: number;
  readonly runs: SearchRuns;
  /** Outcomes with many seeds that the search has run already. */
  readonly confirmations: readonly TrialOutcome[];
}

export interface ConfirmedLimit {
  readonly kind: "limit";
  readonly limit: LoadLimit;
  /** The budgets that are missed first as the load grows. */
  readonly firstMissed: readonly string[];
  /** Those of `firstMissed` on which seeds still disagree at `limit.unsafe`. */
  readonly undecided: readonly string[];
  /** The outcome at `limit.unsafe`. */
  readonly unsafeOutcome: TrialOutcome;
  /** Why that outcome has no verdict, such as a queue that still grows; undefined if it has one. */
  readonly whyNoVerdict: string | undefined;
  /** The number of seeds that confirmed the limit, if some seeds collapse near it and others do not. */
  readonly tippingRuns: number | undefined;
  /** A load far below the limit that misses budgets nevertheless, as with a scaling rule that stops too many servers. */
  readonly gap: { readonly load: number; readonly missed: readonly string[] } | undefined;
}

/** Seeds disagree on these budgets even far below the limit, so the search must begin again without them. */
export interface UnsteadyBudgets {
  readonly kind: "unsteady";
  readonly budgets: readonly string[];
}

/** Turns the end of a search into two loads that can be reported: a safe one that all seeds meet, and an unsafe one that all seeds miss. */
export async function confirmLimit(
  variant: Variant,
  choice: BudgetChoice,
  end: SearchEnd,
): Promise<ConfirmedLimit | UnsteadyBudgets> {
  const { current } = choice;
  const { firstMissed, bracket } = await findFirstMissed(variant, choice, end);
  const seedsAbove = bracket.error === undefined ? current.seedsAtLimit : SEEDS;
  const outcomesAbove = variant.trials.hasRunsToSpare ? [await runAt(variant, end.bad, SEEDS)] : [];
  const seedsBelow = seedsToConfirm(current, outcomesAbove);

  const confirmations = [...end.confirmations];
  const confirmAt = async (load: number, seeds: number) => {
    const outcome = await runAt(variant, load, seeds);
    confirmations.push(outcome);
    return outcome;
  };
  const tested = await testedLimit({ ...bracket, low: Math.max(LOAD_MIN, bracket.low) }, end.bad, {
    unmet: async (load) => unmetBudgets(await confirmAt(load, seedsBelow), choice),
    unmissed: async (load) => unmissedBudgets(await confirmAt(load, seedsAbove), firstMissed),
  });
  if (tested.unclearBelow.length > 0) return { kind: "unsteady", budgets: tested.unclearBelow };

  let { limit, unclear: undecided } = tested;
  if (limit.unsafe > 1 && isCurrentLoadUnsafe(limit, firstMissed, current)) {
    // "Missed with 3 % more load" would hide that the user's own run has missed these budgets.
    limit = { ...limit, unsafe: 1 };
    undecided = firstMissed.filter((budget) => current.stateOf(budget) !== "missed");
  }
  const unsafeOutcome = await runAt(variant, limit.unsafe, seedsAbove);
  const hasVerdict = firstMissed.some((budget) => unsafeOutcome.missedInRun.includes(budget));
  const isTipping = seedsBelow > current.seedsAtLimit && confirmations.some((outcome) => outcome.isTipping);
  return {
    kind: "limit",
    limit,
    firstMissed,
    undecided,
    unsafeOutcome,
    whyNoVerdict: hasVerdict ? undefined : whyUnsettled(unsafeOutcome.replications, firstMissed),
    tippingRuns: isTipping ? seedsBelow : undefined,
    gap: await findGap(variant, choice, limit),
  };
}

/** The judged budgets that an outcome does not clearly meet. A minimum throughput does not count, because a low load cannot meet it. */
export const unmetBudgets = (outcome: TrialOutcome, { judged, current }: BudgetChoice): string[] =>
  judged.filter(
    (budget) =>
      !current.isOf("goodput", budget) && ["missed", "borderline"].includes(outcome.stateOf(budget)),
  );

const unmissedBudgets = (outcome: TrialOutcome, budgets: readonly string[]): string[] =>
  budgets.filter((budget) => ["kept", "borderline"].includes(outcome.stateOf(budget)));

/** Finds the budgets that are missed first, and the interval of the limit. */
async function findFirstMissed(
  variant: Variant,
  { limits }: BudgetChoice,
  end: SearchEnd,
): Promise<{ firstMissed: string[]; bracket: Bracket }> {
  const bracket = bracketOf(end.runs, end.good, end.bad);
  // The search's runs end at their first missed budget, and so show no others.
  const completeRuns = searchRunsOf(variant, limits);
  const missedLoad = await lowestMissedLoad(completeRuns, end);
  const missedLimits = completeRuns.breaks(missedLoad)
    ? completeRuns.broken(missedLoad)
    : end.runs.broken(end.bad);
  const firstMissed = missedLimits.map(({ id }) => id);
  if (whyUnsettled(completeRuns.replications(missedLoad), firstMissed) === undefined)
    return { firstMissed, bracket };

  // A queue that grows without limit has no value to interpolate to, so the limit is the load that is known to be good.
  const at = Math.floor(100 * bracket.good) / 100;
  return { firstMissed, bracket: { ...bracket, at, low: Math.min(bracket.low, at), error: undefined } };
}

/** Bisects further while several budgets are missed. Returns the lowest tested load that misses any. */
async function lowestMissedLoad(runs: SearchRuns, { good, bad }: SearchEnd): Promise<number> {
  let metLoad = good;
  let missedLoad = bad;
  await runs.test([bad], SEEDS);
  for (let i = 0; i < BISECTIONS_MAX && runs.broken(missedLoad).length > 1; i++) {
    const middle = runs.span.middle(metLoad, missedLoad);
    await runs.test([middle], SEEDS);
    if (runs.breaks(middle)) missedLoad = middle;
    else metLoad = middle;
  }
  return missedLoad;
}

/** Why the metric of the first of these budgets has not settled at the end of the runs; undefined if it has. */
const whyUnsettled = (runs: readonly Replication[], budgets: readonly string[]): string | undefined =>
  unsettledIn(budgetFigures(runs, budgets[0] ?? ""))?.why;

function isCurrentLoadUnsafe(
  limit: LoadLimit,
  firstMissed: readonly string[],
  current: TrialOutcome,
): boolean {
  const isLimitBelowCurrent = limit.safe < 1 && (limit.about === undefined || limit.about < 1);
  const missedNow = [...current.goalsThatAre("missed"), ...current.missedInRun];
  return isLimitBelowCurrent && firstMissed.every((budget) => missedNow.includes(budget));
}

/** If the limit is below the current load, tests half of it. The search has not tried such low loads, but "up to" would promise them. */
async function findGap(
  variant: Variant,
  choice: BudgetChoice,
  limit: LoadLimit,
): Promise<ConfirmedLimit["gap"]> {
  if (limit.at >= 1) return undefined;
  const load = twoDigits(Math.min(1, limit.low) / 2);
  const missedWith = async (seeds: number) => {
    const outcome = await runAt(variant, load, seeds);
    const unmet = unmetBudgets(outcome, choice);
    return outcome.goalsThatAre("missed").filter((budget) => unmet.includes(budget));
  };
  if ((await missedWith(1)).length === 0) return undefined;
  const missed = await missedWith(SEEDS);
  return missed.length > 0 ? { load, missed } : undefined;
}
