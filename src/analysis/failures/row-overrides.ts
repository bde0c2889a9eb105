import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { GoalsByWindow } from "../../result/ask/failures.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { flowText } from "../../scenario/text/flow-text.ts";
import { keepingSystem } from "../experiment/calm.ts";
import { type FailureExperiment, setWithGoals } from "../experiment/failure.ts";
import { type Runs, secondsText, withBegin } from "../experiment/runs.ts";
import { goalsOf } from "../experiment/window-budgets.ts";
import type { Effects } from "./effects.ts";

const WINDOWS = ["settled", "after"] as const;

/**
 * The overrides with which `hongbao run` repeats a failure's row. They change the file's budgets, so that the command gives the row's verdicts: each
 * budget gets the window that decides it, and a required budget that the row does not judge is removed.
 */
export function rowOverrides(runs: Runs, experiment: FailureExperiment, effects: Effects): Overrides {
  const { set, broken } = experiment;
  const fileBudgets = (runs.scenarioAt(set) as Scenario).budgets;
  const judgedOf = (budget: Budget) => asJudged(budget, experiment, effects);
  const overrides = [...set, ...fileBudgets.flatMap((budget) => budgetOverrides(budget, judgedOf(budget)))];
  const missedDefaults = goalsOf(runs.scenarioAt([]) as Scenario).filter(
    ({ id }) => windowsWith(id, effects.missed).length > 0 && fileBudgets.every((budget) => budget.id !== id),
  );
  if (missedDefaults.length === 0 && runs.isValid(overrides))
    return keepingSystem(runs, withBegin(runs, broken, overrides));

  // An override cannot add the default goal to a list, so the whole list is replaced.
  const goals = [...fileBudgets, ...missedDefaults].map(judgedOf).filter((goal) => goal !== undefined);
  return setWithGoals(runs, experiment, goals);
}

/** A budget as the row judges it; undefined if the row does not. A budget that is not required stays as it is. */
function asJudged(budget: Budget, { broken }: FailureExperiment, effects: Effects): Budget | undefined {
  const { id, severity } = budget;
  if (severity !== "error") return budget;
  // The experiment has a copy of the budget for each window, such as `settled:latency`.
  const copyIds = [decidingWindow(id, effects), "data", "provoked"].map((window) => `${window}:${id}`);
  const copy = broken.scenario.budgets.find((measured) => copyIds.includes(measured.id));
  return copy === undefined ? undefined : { ...copy, id };
}

/** The overrides that turn a budget of the file into the judged one. */
function budgetOverrides(budget: Budget, judged: Budget | undefined): string[] {
  const path = `budgets.${budget.id}`;
  if (judged === undefined) return [`${path}=null`];
  if (judged === budget || !("when" in judged) || !judged.when) return [];
  const { from = 0, to = 0 } = judged.when;
  const overrides = [`${path}.when={from: ${secondsText(from)}, to: ${secondsText(to)}}`];
  if ("except" in judged && judged.except) overrides.push(`${path}.except=${flowText(judged.except)}`);
  return overrides;
}

const windowsWith = (budget: string, goals: GoalsByWindow | undefined) =>
  WINDOWS.filter((window) => goals?.[window].some((id) => budgetIdOf({ id }) === budget));

/** The last window that misses the budget, or else leaves it undecided, or else the first that can judge it. Undefined if both windows have too little traffic for the budget. */
const decidingWindow = (budget: string, { missed, undecided, tooQuiet }: Effects) =>
  windowsWith(budget, missed).at(-1) ??
  windowsWith(budget, undecided).at(-1) ??
  WINDOWS.find((window) => !windowsWith(budget, tooQuiet).includes(window));
