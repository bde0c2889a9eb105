/** The search for fixes knows only budgets. So a failure becomes a run whose budgets state what its row lacks. */
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { type FailureRow, type FailureSurvey, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Span } from "../../result/span.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { budgetsSchema } from "../../scenario/parts/budgets.ts";
import { isBuiltIn, queuesByName } from "../../scenario/parts/queues.ts";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { isRequiredIn } from "../../scenario/reasoning/failures/required.ts";
import { partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import { type FailureExperiment, repairedExperiment, setWithGoals } from "../experiment/failure.ts";
import { ExperimentPlanner } from "../experiment/lasting.ts";
import { survival } from "../experiment/survival.ts";
import { windowsOf } from "../experiment/timing.ts";
import { ofWindows } from "../experiment/window-budgets.ts";
import type { Trials } from "../search/trials.ts";
import { EXCESS_MAX } from "./verdict.ts";

/** A failure with its budgets, and the scale and period of its run. */
export interface Situation {
  readonly overrides: Overrides;
  readonly window: Required<Window>;
}

export const trialsIn = (trials: Trials, { overrides, window }: Situation): Trials =>
  trials.on(overrides).in({ ...trials.setup.window, ...window });

/** The run that has decided a row. */
export async function situationOf(
  trials: Trials,
  failure: Failure,
  row: FailureRow,
  { seed, missedAnyway }: FailureSurvey,
  shiftMs?: number,
): Promise<Situation> {
  const { lasting, data, lostWrites } = row;
  const scenario = trials.scenarioAt([]) as Scenario;
  const budgetsIn = ({ broken }: FailureExperiment, windows: readonly string[]) =>
    ofWindows(broken.scenario.budgets, ...windows).filter((budget) => !isAmong(budget, missedAnyway));
  if (lasting !== undefined && lasting.state !== "met") {
    const plan = new ExperimentPlanner(trials).plan(failure, seed, shiftMs, !isRequiredIn(scenario)(failure));
    const { experiment } = await survival(trials, plan, "survey");
    // No change decides a budget on the lost writes of data that stays down.
    const isDecidable = (budget: Budget) =>
      !isOnLostWrites(budget) || (lasting.state === "missed" && isAmong(budget, lasting.goals));
    return withBudgets(trials, experiment, [
      ...budgetsIn(experiment, ["lasting", "peak"]).filter(isDecidable),
      ...(lasting.lostRecords > 0 ? noLostMessages(scenario) : []),
    ]);
  }
  const experiment = repairedExperiment(trials, failure, row, seed);
  return withBudgets(trials, experiment, [
    ...budgetsIn(experiment, [...(mustGoOn(row) ? ["settled"] : []), "after", "data"]),
    ...errorBudgets(row),
    ...(lostWrites > 0 ? NO_LOST_WRITES : []),
    ...(data.lost + data.missing > lostWrites ? noLostMessages(scenario) : []),
  ]);
}

/** Whether all requests should succeed again while the component is still broken. */
const mustGoOn = ({ hasSpare, group }: FailureRow): boolean => hasSpare || group === "campus";

function withBudgets(trials: Trials, experiment: FailureExperiment, budgets: readonly Budget[]): Situation {
  const { k, fromMs, toMs } = experiment.broken;
  const numbered = budgets.map((budget, i) => ({ ...budget, id: `budget-${i}` }));
  return { overrides: setWithGoals(trials, experiment, numbered), window: { k, fromMs, toMs } };
}

const isAmong = (budget: Budget, ids: readonly string[]): boolean =>
  ids.some((id) => budget.id === budgetIdOf({ id }));

/** A budget for each request type and window with more errors than a verdict allows, because the file's budgets may all be met. */
function errorBudgets(row: FailureRow): Budget[] {
  const windows = windowsOf(row);
  return row.steps.flatMap((step) => {
    const allowed = {
      during: allowedDuring(row, step),
      settled: (mustGoOn(row) ? 0 : step.settled - (step.avoidable ?? 0)) + NOTABLE_LOSS,
      after: NOTABLE_LOSS,
    };
    return (["during", "settled", "after"] as const)
      .filter((window) => allowed[window] < 1 && step[window] >= allowed[window])
      .map((window) => ({
        ...availabilityIn(step.step, windows[window]),
        min: 1 - allowed[window],
      }));
  });
}

/** The error rate from which a failure spreads. */
function allowedDuring(
  row: FailureRow,
  { isBystander, during, outside, expected }: FailureRow["steps"][number],
): number {
  if (isBystander) return NOTABLE_LOSS;
  if (row.verdict !== "spreads" || (row.group === "campus" && outside !== undefined)) return 1;
  if (outside !== undefined) return during - outside + NOTABLE_LOSS;
  return row.hasSpare ? 1 : expected + EXCESS_MAX;
}

const availabilityIn = (step: string, { fromMs: from, toMs: to }: Span): Budget =>
  ({ ...budgetOf({ figure: "availability", steps: [step], min: "100%" }), when: { from, to } }) as Budget;

const budgetOf = (keys: object): Budget => budgetsSchema.parse([{ id: "added", ...keys }])[0] as Budget;

const NO_LOST_WRITES = [budgetOf({ figure: "count", of: "staleness.lostWrites", max: 0 })];

const noLostMessages = (scenario: Scenario): Budget[] =>
  [...queuesByName(scenario.queues)].flatMap(([of, spec]) =>
    !isBuiltIn(of, spec) && partsInUse(scenario).queues.has(of)
      ? budgetOf({ figure: "wrongRecords", of, max: 0 })
      : [],
  );
