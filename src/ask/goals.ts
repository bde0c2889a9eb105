import { mean } from "d3-array";
import { budgetIdOf } from "../answer/first/goal-words.ts";
import { isJudged, type Limit } from "../check/limit.ts";
import { BUDGET_FIGURES, budgetFigure } from "../result/figures/budget-figures.ts";
import type { Replication } from "../result/figures/figure.ts";
import { REPORTED_MIN } from "../result/loss-windows.ts";
import { LOSS_SHARES } from "../result/losses.ts";
import type { Result } from "../result/result.ts";
import { coreStepsOf } from "../result/steps.ts";
import { unansweredRequests } from "../result/unanswered.ts";
import { limitsOf } from "../scenario/budgets/limits-of.ts";
import { whyNoQuantile } from "../scenario/budgets/unknown-spread.ts";
import { byKind } from "../scenario/by-kind.ts";
import { budgetsSchema } from "../scenario/parts/budgets.ts";
import { queuesByName } from "../scenario/parts/queues.ts";
import type { AnyScenario, Budget, Scenario } from "../scenario/scenario.ts";
import { duration, share } from "../scenario/units/unit.ts";
import { type Excess, excessOf, hasFigure, type Judged, judgedOf } from "./excess.ts";

/** Whether a goal is met. `edge`: seeds disagree. `unseen`: too few samples to judge. */
export type GoalState = "kept" | "missed" | "edge" | "unseen";

/** Whether a budget demands good behaviour. A scenario that reproduces an outage may demand the failure. */
function isGood({ figure, severity, max, min }: Budget): boolean {
  if (severity === "off") return false;
  const [good, bad] = BUDGET_FIGURES[figure].better === "more" ? [min, max] : [max, min];
  return good !== undefined && bad === undefined;
}

/** Keeps only good budgets, as goals. If none of them covers requests, nearly all requests must be answered. */
export function withGoals(scenario: Scenario): Scenario {
  const good = judgedBudgets(scenario).filter(isGood);
  const isForRequests = good.some(
    ({ figure, severity }) => severity === "error" && budgetFigure(figure)?.tells !== undefined,
  );
  if (isForRequests) return { ...scenario, budgets: good };
  const others = good.filter((budget) => !USUAL_GOALS.some(({ id }) => id === budget.id));
  return { ...scenario, budgets: [...others, ...USUAL_GOALS] };
}

/** The budgets that can have a verdict, without published facts about an outage, which are no goals. */
function judgedBudgets(scenario: Scenario): Budget[] {
  const facts = scenario.published?.statements.map(({ budget }) => budget) ?? [];
  return scenario.budgets.filter(
    (budget) => whyNoQuantile(budget, scenario) === undefined && !facts.includes(budget.id),
  );
}

/** Whether the scenario has an error-level budget. */
export const isRequired = (scenario: AnyScenario): boolean =>
  limitsOf(scenario).some((limit) => limit.severity === "error" && isJudged(limit));

/** Adds the default goals if the scenario has no error-level budget, and `more` in any case. */
export const withRequired = (scenario: AnyScenario, more: readonly Budget[] = []): AnyScenario =>
  byKind<AnyScenario, AnyScenario>(scenario, {
    architecture: (architecture) => {
      const judged = { ...architecture, budgets: judgedBudgets(architecture) };
      const { budgets } = isRequired(judged) ? judged : withGoals(judged);
      return { ...judged, budgets: [...budgets, ...more] };
    },
    lab: (lab) => lab,
  });

/** Goals for queues whose keys are varied, and that no budget covers. Without one, a single consumer would always be enough. */
export function goalsForQueues(scenario: Scenario, keys: readonly string[]): Budget[] {
  return budgetsSchema.parse(
    [...queuesByName(scenario.queues)].flatMap(([queue, { allowedLag }]) =>
      allowedLag !== undefined &&
      keys.some((key) => key.startsWith(`queues.${queue}.`)) &&
      !scenario.budgets.some((budget) => "queue" in budget && budget.queue === queue)
        ? { id: `${queue}-in-time`, figure: "queueAge", queue, max: duration.print(allowedLag) }
        : [],
    ),
  );
}

/** Nearly all requests must be answered. */
export const USUAL_GOAL = { id: "answered", figure: "availability", min: share.print(1 - LOSS_SHARES.few) };
const USUAL_GOALS: readonly Budget[] = budgetsSchema.parse([USUAL_GOAL]);

/** The goals that `withGoals` has added. */
export const addedGoals = ({ budgets }: Scenario): readonly Budget[] =>
  budgets.filter((budget) => USUAL_GOALS.includes(budget));

/** Distance of each goal from its limit, by seed. */
export function readingsOf(
  limits: readonly Limit[],
  replications: readonly Replication[],
): ReadonlyMap<string, readonly Excess[]> {
  const all = new Map<string, Judged>();
  for (const replication of replications)
    for (const judged of judgedOf(limits, replication)) all.set(judged.id, judged);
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
/** Seeds miss a limit by far if each exceeds it by the first factor, or if they do so by the second on average. */
const [EACH_FAR, FAR] = [1.15, 2];

export function stateOf(readings: readonly Excess[]): GoalState {
  if (readings.length === 0 || !readings.every(hasFigure)) return "unseen";
  const isMissed = readings.map(({ plain }) => plain > 0);
  if (new Set(isMissed).size > 1) return "edge";
  const isBeyond = (factor: number) => readings.every(({ log }) => log > Math.log(factor));
  if (isBeyond(EACH_FAR) || (isBeyond(1) && (mean(readings, ({ log }) => log) ?? 0) > Math.log(FAR)))
    return "missed";
  const values = readings.map(({ plain }) => plain);
  const middle = mean(values) ?? 0;
  const spread = Math.sqrt(
    values.reduce((sum, value) => sum + (value - middle) ** 2, 0) / Math.max(1, values.length - 1),
  );
  if (Number.isFinite(middle) && Math.abs(middle) < CLEAR * spread) return "edge";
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
