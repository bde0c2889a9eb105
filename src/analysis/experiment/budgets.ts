import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { BUDGET_FIGURES } from "../../result/figures/budget-figures.ts";
import { judgesAnswers } from "../../result/figures/figure-groups.ts";
import { timedQueue } from "../../result/figures/target.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { whyNoQuantile } from "../../scenario/budgets/unknown-spread.ts";
import { byKind } from "../../scenario/by-kind.ts";
import { budgetsSchema } from "../../scenario/parts/budgets.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import type { AnyScenario, Budget, Scenario } from "../../scenario/scenario.ts";
import { duration, share } from "../../scenario/units/unit.ts";
import { isJudged } from "../check/limit.ts";

/** Whether a budget demands good behaviour. A scenario that reproduces an outage may demand the failure. */
function isGood({ figure, severity, max, min }: Budget): boolean {
  if (severity === "off") return false;
  const [good, bad] = BUDGET_FIGURES[figure].better === "more" ? [min, max] : [max, min];
  return good !== undefined && bad === undefined;
}

/** Keeps only good budgets, as goals. If none of them covers requests, nearly all requests must be answered. */
export function withGoals(scenario: Scenario): Scenario {
  const good = judgedBudgets(scenario).filter(isGood);
  const isForRequests = good.some((budget) => budget.severity === "error" && judgesAnswers(budget));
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
      const others = budgets.filter((budget) => !more.some(({ id }) => id === budget.id));
      return { ...judged, budgets: [...others, ...more] };
    },
    lab: (lab) => lab,
  });

/** Goals for queues whose keys are varied, and that no required budget limits. Without one, a single consumer would always be enough. */
export function goalsForQueues(scenario: Scenario, keys: readonly string[]): Budget[] {
  const required = scenario.budgets.filter(({ severity, max }) => severity === "error" && max !== undefined);
  return budgetsSchema.parse(
    [...queuesByName(scenario.queues)].flatMap(([queue, { allowedLag }]) =>
      allowedLag !== undefined &&
      keys.some((key) => key.startsWith(`queues.${queue}.`)) &&
      !required.some((budget) => timedQueue(budget) === queue)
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
