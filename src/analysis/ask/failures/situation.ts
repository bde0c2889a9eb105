/** The search for fixes knows only budgets. So a failure becomes a run whose budgets state what its row lacks. */
import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import { type FailureRow, type FailureSurvey, NOTABLE_LOSS } from "../../../result/ask/failures.ts";
import type { Span } from "../../../result/span.ts";
import type { Failure } from "../../../scenario/failures/catalogue.ts";
import { isRequiredIn } from "../../../scenario/failures/required.ts";
import { budgetsSchema } from "../../../scenario/parts/budgets.ts";
import { isBuiltIn, queuesByName } from "../../../scenario/parts/queues.ts";
import type { Budget, Scenario } from "../../../scenario/scenario.ts";
import { partsInUse } from "../../../scenario/tested/parts-in-use.ts";
import { type FailureExperiment, repairedExperiment, setWithGoals } from "../../experiment/failure.ts";
import { LastingPlanner } from "../../experiment/lasting.ts";
import { survival } from "../../experiment/survival.ts";
import { windowsOf } from "../../experiment/timing.ts";
import type { Situation } from "../fixes/loop/common-fix.ts";
import type { Trials } from "../trials/trials.ts";
import { EXCESS_MAX } from "./verdict.ts";

/** The run that has decided a row. */
export async function situationOf(
  trials: Trials,
  failure: Failure,
  row: FailureRow,
  { seed, missedAnyway }: FailureSurvey,
  shiftMs?: number,
): Promise<Situation> {
  const situation = (experiment: FailureExperiment, windows: string[], more: Budget[] = []): Situation => {
    const { scenario, k, fromMs, toMs } = experiment.broken;
    const ofFile = scenario.budgets.flatMap((budget) => {
      const [window = "", name] = budget.id.split(":");
      const isWanted = windows.includes(window) && !missedAnyway.some((id) => budgetIdOf({ id }) === name);
      return isWanted ? budget : [];
    });
    const budgets = [...ofFile, ...more].map((budget, i) => ({ ...budget, id: `budget-${i}` }));
    return { overrides: setWithGoals(trials, experiment, budgets), window: { k, fromMs, toMs } };
  };
  if (row.lasting !== undefined && row.lasting.state !== "met") {
    const isBrief = !isRequiredIn(trials.scenarioAt([]) as Scenario)(failure);
    const plan = new LastingPlanner(trials).plan(failure, seed, shiftMs, isBrief);
    const { experiment, lostRecords } = await survival(trials, plan, "survey");
    return situation(
      experiment,
      ["lasting", "peak"],
      lostRecords > 0 ? noLostMessages(experiment.broken.scenario) : [],
    );
  }
  const experiment = repairedExperiment(trials, failure, row, seed);
  const mustGoOn = row.hasSpare || row.group === "campus";
  return situation(
    experiment,
    [...(mustGoOn ? ["settled"] : []), "after", "data"],
    [
      ...errorBudgets(row),
      ...(row.lostWrites > 0 || row.exposed ? NO_LOST_WRITES : []),
      ...(row.data.lost + row.data.missing > row.lostWrites
        ? noLostMessages(experiment.broken.scenario)
        : []),
    ],
  );
}

/** A budget for each request type and window with more errors than a verdict allows, because the file's budgets may all be met. */
function errorBudgets(row: FailureRow): Budget[] {
  const windows = windowsOf(row);
  return row.steps.flatMap((step) => {
    const allowed = {
      during: step.isBystander ? NOTABLE_LOSS : row.hasSpare ? 1 : step.expected + EXCESS_MAX,
      settled: row.hasSpare ? NOTABLE_LOSS : 1,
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
