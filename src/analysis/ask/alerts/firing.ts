import type { Result } from "../../../result/result.ts";
import { periodsOf } from "./alert-states.ts";
import type { AlertInputs } from "./alerts.ts";
import { candidatesOf } from "./candidates.ts";
import { recordedRun } from "./day.ts";
import { judge } from "./judge.ts";

/** When an alert fires in a run [ms on the scenario's clock]. */
export interface FiringAlert {
  readonly name: string;
  readonly firing: readonly (readonly [fromMs: number, toMs: number])[];
}

/**
 * The alerts that fire in a run, for people who watch it. Whether they are right is another question: `alerts`.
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
  const questions = candidates.flatMap(({ question }) => question ?? []);
  const [everyS = 0] = inputs.everyS;
  const disturbedRun = { run, age: 1, lateS: 0, judgedS: () => run.seconds } as const;
  const plan = { everyS, disturbedRuns: () => [disturbedRun] };
  const outcomes = await judge(questions, [plan], { promtool, quiet: recordedRun(healthy) });
  return candidates.flatMap(({ rule, question }) => {
    const [outcome] = (question && outcomes.get(question)) ?? [];
    if (outcome === undefined || "reason" in outcome) return [];
    const [states] = outcome.disturbedRuns;
    const periods = periodsOf(states?.firing ?? [], outcome.evaluatedS);
    const atMs = (second: number) => result.clock.fromMs + 1000 * Math.max(0, second);
    const firing = periods.map(([fromS, toS]) => [atMs(fromS), atMs(toS)] as const);
    return firing.length === 0 ? [] : [{ name: rule.alert ?? "", firing }];
  });
}
