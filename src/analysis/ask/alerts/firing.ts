import type { Result } from "../../../result/result.ts";
import { periodsOf } from "./alert-states.ts";
import type { AlertInputs } from "./alerts.ts";
import { candidatesOf } from "./candidates.ts";
import { recordedRun } from "./day.ts";
import { judge, type Outcome } from "./judge.ts";

/** When an alert fires in a run [ms on the scenario's clock]. */
export interface FiringAlert {
  readonly name: string;
  readonly firing: readonly (readonly [fromMs: number, toMs: number])[];
}

/**
 * The alerts that fire in a run, for the users who watch an exercise. `alerts.ts` judges whether alerts are right; this does not.
 *
 * @param healthy a run of the same system without a disturbance, which fills the time before
 */
export async function firingAlerts(
  result: Result,
  healthy: Result,
  { promtool, ...inputs }: AlertInputs,
): Promise<FiringAlert[]> {
  const run = recordedRun(result);
  const candidates = candidatesOf(inputs, result);
  const questions = candidates.map(({ question }) => question).filter((question) => question !== undefined);
  const [everyS = 0] = inputs.everyS;
  const disturbedRun = { run, age: 1, lateS: 0, judgedS: () => run.seconds } as const;
  const plan = { everyS, disturbedRuns: () => [disturbedRun] };
  const outcomes = await judge(questions, [plan], { promtool, quiet: recordedRun(healthy) });
  return questions
    .map((question) => ({
      name: question.alert.alert ?? "",
      firing: firingPeriods(outcomes.get(question)?.[0], result),
    }))
    .filter(({ firing }) => firing.length > 0);
}

/** Empty if the alert could not be evaluated. */
function firingPeriods(outcome: Outcome | undefined, { clock }: Result): FiringAlert["firing"] {
  if (outcome === undefined || "reason" in outcome) return [];
  const firingSeconds = outcome.disturbedRuns[0]?.firing ?? [];
  const atMs = (second: number) => clock.fromMs + 1000 * Math.max(0, second);
  return periodsOf(firingSeconds, outcome.evaluatedS).map(([fromS, toS]) => [atMs(fromS), atMs(toS)]);
}
