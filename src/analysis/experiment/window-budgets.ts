import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import type { GoalsByWindow } from "../../result/ask/failures.ts";
import { figureHas, traitsOf } from "../../result/figures/budget-figures.ts";
import type { Goal, Step } from "../../result/result.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { Span } from "../../result/span.ts";
import { countsAllLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { provokedBudgets } from "../../scenario/budgets/provoked.ts";
import { coveredSteps } from "../../scenario/budgets/uncovered-requests.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { withGoals } from "./budgets.ts";
import { type Timing, windowsOf } from "./timing.ts";

/** The window for which a figure of a whole run counts; undefined if it depends on the run's length. */
function windowOfWholeRun(budget: Budget): keyof GoalsByWindow | undefined {
  const inGate = countsAllLostWrites(budget) ? "data" : traitsOf(budget)?.inGate;
  return inGate === "data" || inGate === "settled" ? inGate : undefined;
}

/** Whether a budget can be judged in a window of the run. */
export const isTimed = (budget: Budget): boolean => figureHas(budget, "inGate", "windows");

/** Whether a healthy system misses a budget in a window with too few requests. Only windows in which the baseline meets it can judge it. */
export const dependsOnTraffic = (goal: Pick<Goal, "figure">): boolean => figureHas(goal, "shape", "rate");

/** The reason why such budgets have no verdict, before their names. */
export const TOO_QUIET =
  "these budgets on goodput cannot be judged, because they are missed at that time even without a failure";

const hasPeriod = (budget: Budget): boolean => "when" in budget && budget.when !== undefined;

const fitsWindows = (budget: Budget): boolean => isTimed(budget) && !hasPeriod(budget);

/** An experiment names its budgets "window:id". Returns those of these windows, with their own ids. */
export const ofWindows = <Of extends { readonly id: string }>(
  budgets: readonly Of[],
  ...windows: string[]
): Of[] =>
  budgets.flatMap((budget) => {
    const window = windows.find((name) => budget.id.startsWith(`${name}:`));
    return window === undefined ? [] : { ...budget, id: budget.id.slice(window.length + 1) };
  });

export const provokedId = (id: string): string => `provoked:${id}`;

/** The goals that an experiment judges. A goodput allows many errors, so it does not replace the default goal. */
export function goalsOf(scenario: Scenario): Budget[] {
  const budgets = scenario.budgets.filter(
    (budget) => fitsWindows(budget) || windowOfWholeRun(budget) !== undefined,
  );
  const goalsAmong = (some: Budget[]) =>
    withGoals({ ...scenario, budgets: some }).budgets.filter(({ severity }) => severity === "error");
  const rates = goalsAmong(budgets).filter(dependsOnTraffic);
  const others = goalsAmong(budgets.filter((budget) => !dependsOnTraffic(budget)));
  return [...others.filter(({ id }) => rates.every((rate) => rate.id !== id)), ...rates];
}

/** The core requests that could all fail without breaking a goal. */
export function coreWithoutGoal(scenario: Scenario): string[] {
  const covered = coveredSteps(goalsOf(scenario).filter((goal) => !dependsOnTraffic(goal)));
  return reportedSteps(scenario).flatMap(({ name, core }) =>
    core && !covered.some((step) => [name, "core", "whole"].includes(step)) ? name : [],
  );
}

/** The budget that counts a step's answers second by second. */
export const counterId = (answers: "any" | "full", step: string): string => `${answers}:${step}`;

/** The budget that counts a step's answers from a failure until its goals are judged. */
export const earlyCounterId = (step: string): string => `early:${step}`;

/** A budget that only counts the answers of a step in a period. */
export const counterOf = (answers: "any" | "full", step: Step, { fromMs, toMs }: Span): Budget => ({
  id: counterId(answers, step),
  figure: "availability",
  steps: [step],
  answers,
  judge: "together",
  severity: "warn",
  confidence: 0.99,
  when: { from: fromMs, to: toMs },
  slices: { each: STEP_WINDOW_MS, bad: 0 },
});

/** Each goal in each window, as "settled:paying", the budgets that the failure may provoke, and counters for each kind of request. */
export function budgetsInWindows(scenario: Scenario, timing: Timing): Budget[] {
  const { whole, ...windows } = windowsOf(timing);
  const goals = goalsOf(scenario).flatMap((goal) =>
    fitsWindows(goal)
      ? Object.entries(windows).map(
          ([name, { fromMs: from, toMs: to }]) =>
            ({ ...goal, id: `${name}:${goal.id}`, when: { from, to } }) as Budget,
        )
      : { ...goal, id: `${windowOfWholeRun(goal)}:${goal.id}` },
  );
  const counters = reportedSteps(scenario).flatMap(({ name }) =>
    (["any", "full"] as const).map((answers) => counterOf(answers, name, whole)),
  );
  const provoked = provokedBudgets(scenario).map((budget) => ({ ...budget, id: provokedId(budget.id) }));
  return [...goals, ...provoked, ...counters];
}

export const isMissed = ({ isKept }: Goal): boolean => isKept === false;

export const isUndecided = ({ isKept, value, min, max }: Goal): boolean =>
  isKept === null && (value === null || value < (min ?? value) || value > (max ?? value));

/** The goals that pass a test in a run, but not in its baseline. */
export function goalsThat(
  test: (goal: Goal) => boolean,
  goals: readonly Goal[],
  baseline: readonly Goal[] = [],
): GoalsByWindow {
  const anyway = new Set(baseline.filter(test).map(({ id }) => id));
  const found = goals.filter((goal) => test(goal) && !anyway.has(goal.id));
  const inWindow = (name: string) => ofWindows(found, name).map(({ id }) => id);
  return {
    during: inWindow("during"),
    settled: inWindow("settled"),
    after: inWindow("after"),
    data: inWindow("data"),
  };
}

/** The assumptions that only a failure brings about. Budgets may be missed while it begins, so that window does not count. */
export function assumptionsOfFailure(goals: readonly Goal[], baseline: readonly Goal[]) {
  const usual = new Set(mergedAssumptions(baseline).assumes?.map(({ key }) => key));
  const judged = goals.filter(({ id }) => !id.startsWith("during:"));
  return mergedAssumptions(
    judged.map(({ assumes }) => ({ assumes: assumes?.filter(({ key }) => !usual.has(key)) })),
  );
}

/** The budgets that depend on the traffic, and that both a run and its baseline miss. */
export function tooQuietFor(goals: readonly Goal[], baseline: readonly Goal[]): GoalsByWindow {
  const anyway = new Set(baseline.filter(isMissed).map(({ id }) => id));
  return goalsThat((goal) => dependsOnTraffic(goal) && isMissed(goal) && anyway.has(goal.id), goals);
}

/** The budgets that are no goals of experiments, or that have too few samples or too little traffic in every baseline. */
export function notJudgedIn(scenario: Scenario, baselines: readonly Goal[]): string[] {
  const judged = goalsOf(scenario).map(({ id }) => id);
  const seen = new Set(
    baselines.flatMap((goal) =>
      goal.value === null || (dependsOnTraffic(goal) && isMissed(goal)) ? [] : goal.id,
    ),
  );
  const empty = goalsThat(({ id }) => !seen.has(id), baselines).settled.map((id) => budgetIdOf({ id }));
  return scenario.budgets.flatMap(({ id, severity }) =>
    severity !== "off" && (!judged.includes(id) || empty.includes(id)) ? id : [],
  );
}
