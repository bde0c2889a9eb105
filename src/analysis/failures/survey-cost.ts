/** The runs that a survey or a gate will roughly make, so that a slow command can say so first. */
import { greatest, min } from "d3-array";
import { listText } from "../../result/text/listed.ts";
import type { Failure } from "../../scenario/failures/catalogue.ts";
import { requestsInBusiestSecond } from "../../scenario/flow/rates.ts";
import { durationOf, type PlannedRuns, roughDurationText, SLOW_MS } from "../../scenario/scale/run-cost.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { inProcess } from "../execute/in-process.ts";
import { repairedExperiment } from "../experiment/failure.ts";
import { Peaks } from "../experiment/peaks.ts";
import { timingOf } from "../experiment/timing.ts";
import type { ExperimentSetup } from "../search/base-run.ts";
import { memoryStore } from "../search/memory-store.ts";
import { Trials } from "../search/trials.ts";

export interface FailureRuns extends PlannedRuns {
  readonly id: string;
}

/** Below this peak, a survey is quick even at 1/1, and its experiments need not be planned twice [1/s]. */
const QUICK_RPS = 500;

/**
 * The runs of each failure that can be afforded, at the scale that it needs.
 *
 * @param runs the usual number of runs of a failure
 */
export function runsOfFailures(
  setup: Omit<ExperimentSetup, "seeds">,
  failures: readonly Failure[],
  runs: number,
): FailureRuns[] {
  const trials = new Trials(
    { ...setup, seeds: [] },
    { version: "", store: memoryStore(), executor: inProcess() },
  );
  const scenario = trials.scenarioAt([]) as Scenario;
  if (!hasOnlyCustomRequests(scenario) || requestsInBusiestSecond(scenario) < QUICK_RPS) return [];
  const { busiestMs } = new Peaks(scenario, trials.setup.window);
  return failures.flatMap((failure) => {
    const timing = timingOf(failure, busiestMs, scenario.failures?.within);
    const { broken, unused, tooLarge } = repairedExperiment(trials, failure, timing, scenario.run.seed);
    return unused === undefined && tooLarge === undefined ? [{ ...broken, id: failure.id, runs }] : [];
  });
}

/** The run without a failure at the coarsest of these scales. Its limits are those of all failures. */
export function runWithoutFailure(planned: readonly FailureRuns[]): PlannedRuns | undefined {
  const coarsest = greatest(planned, ({ k }) => k);
  return coarsest && { ...coarsest, scenario: { ...coarsest.scenario, faults: [] }, runs: 1 };
}

/** A note if the failures that need a finer scale than the others make a command slow. */
export function finerFailuresNotes(planned: readonly FailureRuns[]): string[] {
  const usualK = runWithoutFailure(planned)?.k ?? 1;
  const finer = planned.filter(({ k }) => k < usualK);
  const durationMs = durationOf(finer);
  if (durationMs < SLOW_MS) return [];
  const slowestFirst = finer.toSorted((a, b) => a.k - b.k).map(({ id }) => id);
  return [
    `${roughDurationText(durationMs)} of that is for failures that need a finer scale, down to 1/${min(finer, ({ k }) => k)}: ${listText(slowestFirst)}`,
  ];
}
