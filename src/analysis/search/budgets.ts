import { mean } from "d3-array";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Replication } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import { coreStepsOf } from "../../result/steps.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Limit } from "../check/limit.ts";
import { type Excess, excessOf, isExcessKnown, type Judged, judgedBudgetsOf } from "../experiment/excess.ts";

/** Whether a goal is met. `borderline`: seeds disagree. `unseen`: too few samples to judge. */
export type GoalState = "kept" | "missed" | "borderline" | "unseen";

/** Distance of each goal from its limit, by seed. */
export function readingsOf(
  limits: readonly Limit[],
  replications: readonly Replication[],
): ReadonlyMap<string, readonly Excess[]> {
  const all = new Map<string, Judged>();
  for (const replication of replications)
    for (const judged of judgedBudgetsOf(limits, replication)) all.set(judged.id, judged);
  return new Map(
    [...all.values()].map((judgement) => {
      // A run that ended early because of one goal says nothing about the others.
      const seen = replications.filter(({ lost }) => lost === undefined || lost === judgement.limit.id);
      return [judgement.id, seen.map((replication) => excessOf(judgement, [replication]))];
    }),
  );
}

/** A goal is undecided if it is closer to its limit than this many standard deviations between seeds, unless all miss it by far. */
const CLEAR = 1.5;
/** Seeds miss a limit by far if each exceeds it by this factor. */
const EACH_EXCESS_FACTOR = 1.15;
/** Seeds also miss a limit by far if all exceed it, and by this factor on average. */
const MEAN_EXCESS_FACTOR = 2;

export function stateOf(readings: readonly Excess[]): GoalState {
  if (readings.length === 0 || !readings.every(isExcessKnown)) return "unseen";
  const isMissed = readings.map(({ plain }) => plain > 0);
  if (new Set(isMissed).size > 1) return "borderline";
  const isBeyond = (factor: number) => readings.every(({ log }) => log > Math.log(factor));
  if (
    isBeyond(EACH_EXCESS_FACTOR) ||
    (isBeyond(1) && (mean(readings, ({ log }) => log) ?? 0) > Math.log(MEAN_EXCESS_FACTOR))
  )
    return "missed";
  const values = readings.map(({ plain }) => plain);
  const middle = mean(values) ?? 0;
  const spread = Math.sqrt(
    values.reduce((sum, value) => sum + (value - middle) ** 2, 0) / Math.max(1, values.length - 1),
  );
  if (Number.isFinite(middle) && Math.abs(middle) < CLEAR * spread) return "borderline";
  return isMissed[0] ? "missed" : "kept";
}

/** Missed goals of a run. Without results for a goal, the unanswered requests decide. */
export function missedIn(own: Result, { budgets }: Scenario): string[] {
  const { goals = [] } = own;
  const isOf = (id: string) => (goal: { readonly id: string }) => budgetIdOf(goal) === id;
  const missed = goals.filter(({ isKept }) => isKept === false);
  const steps = coreStepsOf(own);
  const sumOf = (countOf: (step: (typeof steps)[number]) => number) =>
    steps.reduce((sum, step) => sum + countOf(step), 0);
  const lost = sumOf((step) => unansweredRequests(own, step).value);
  const isLost =
    lost >= REPORTED_MIN * own.scale.k && lost > LOSS_SHARES.few * sumOf((step) => own.totals[step].offered);
  return budgets.flatMap(({ id }) =>
    goals.some(isOf(id)) ? missed.filter(isOf(id)).map((goal) => goal.id) : isLost ? [id] : [],
  );
}
