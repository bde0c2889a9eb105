import type { Figure } from "../result/figures/figure.ts";
import type { Result } from "../result/result.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { PLATFORM } from "./platform.ts";
import type { ObserveOptions, RunOptions } from "./run-options.ts";
import { simulate } from "./simulate.ts";

/**
 * Simulates a scenario once.
 *
 * @throws ScenarioFault if simulated time stands still because nothing takes any
 */
export async function run(scenario: Scenario, options: RunOptions = {}): Promise<Result> {
  return (await runObserved(scenario, options)).result;
}

/** Simulates a scenario once and measures what its budgets need. */
export async function runObserved(
  scenario: Scenario,
  options: ObserveOptions = {},
): Promise<{ result: Result; budgets: Figure[] }> {
  const { attemptLimitsMs } = options;
  if (attemptLimitsMs === undefined) return simulate(scenario, options, PLATFORM);
  const { AttemptRecorder } = await import("../model/assembly/watch/attempt-recorder.ts");
  let recorder: InstanceType<typeof AttemptRecorder> | undefined;
  const { result, budgets } = await simulate(
    scenario,
    { ...options, threads: 1 },
    { ...PLATFORM, onWorld: (world) => (recorder = new AttemptRecorder(world, attemptLimitsMs)) },
  );
  return { result: recorder === undefined ? result : { ...result, attempts: recorder.attempts }, budgets };
}
