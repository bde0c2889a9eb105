import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { GoalsByWindow } from "../../result/ask/failures.ts";
import type { Overrides } from "../../result/override-path.ts";
import { flowText } from "../../scenario/edit/flow-text.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { keepingSystem } from "../experiment/calm.ts";
import { type FailureExperiment, setWithGoals } from "../experiment/failure.ts";
import { type Runs, secondsText, withBegin } from "../experiment/runs.ts";
import { goalsOf } from "../experiment/window-budgets.ts";
import type { Effects } from "./effects.ts";

const WINDOWS = ["settled", "after"] as const;

/** The overrides of a row's command. Each budget gets the window that decides it, and a required budget that the row does not judge is removed. */
export function rowOverrides(runs: Runs, experiment: FailureExperiment, effects: Effects): Overrides {
  const { set, broken } = experiment;
  const written = (runs.scenarioAt(set) as Scenario).budgets;
  const asJudged = (budget: Budget): Budget[] => {
    const { id, severity } = budget;
    const ids = [decidingWindow(id, effects), "data", "provoked"].map((window) => `${window}:${id}`);
    const judged = broken.scenario.budgets.find((one) => ids.includes(one.id));
    return severity !== "error" ? [budget] : judged === undefined ? [] : [{ ...judged, id }];
  };
  const overrides = written.flatMap((budget) => {
    const [goal] = asJudged(budget);
    if (goal === undefined) return `budgets.${budget.id}=null`;
    if (goal === budget || !("when" in goal && goal.when)) return [];
    return [
      `budgets.${goal.id}.when={from: ${secondsText(goal.when.from ?? 0)}, to: ${secondsText(goal.when.to ?? 0)}}`,
      ...("except" in goal && goal.except ? [`budgets.${goal.id}.except=${flowText(goal.except)}`] : []),
    ];
  });
  // An override cannot add the default goal to a list.
  const added = goalsOf(runs.scenarioAt([]) as Scenario).filter(
    ({ id }) => windowsWith(id, effects.missed).length > 0 && written.every((budget) => budget.id !== id),
  );
  return added.length === 0 && runs.isValid([...set, ...overrides])
    ? keepingSystem(runs, withBegin(runs, broken, [...set, ...overrides]))
    : setWithGoals(runs, experiment, [...written, ...added].flatMap(asJudged));
}

const windowsWith = (budget: string, goals: GoalsByWindow | undefined) =>
  WINDOWS.filter((window) => goals?.[window].some((id) => budgetIdOf({ id }) === budget));

/** Undefined if both windows have too little traffic for the budget. */
const decidingWindow = (budget: string, { missed, undecided, tooQuiet }: Effects) =>
  windowsWith(budget, missed).at(-1) ??
  windowsWith(budget, undecided).at(-1) ??
  WINDOWS.find((window) => !windowsWith(budget, tooQuiet).includes(window));
