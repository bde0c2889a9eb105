/** The runs that a survey or a gate will roughly make, so that a slow command can say so first. */
import { least, range, sort } from "d3-array";
import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import {
  durationOf,
  type PlannedRuns,
  roughDurationText,
  SLOW_MS,
} from "../../scenario/reasoning/scale/run-cost.ts";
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

/** A sample of this many failures gave the time of large example surveys to within a sixth. */
const SAMPLE_MAX = 16;
/** Planning a failure takes a time for each service. So failures times services are limited, to keep a forecast below two seconds. */
const PLANNED_SERVICES_MAX = 200;

/**
 * The runs of a sample of the failures, each at the scale that it needs, and with the runs of the failures that it represents. Failures that
 * cannot be afforded have none.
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
  const sample = sampleOf(failures, scenario);
  const representedRuns = (runs * failures.length) / sample.length;
  return sample.flatMap((failure) => {
    const timing = timingOf(failure, busiestMs, scenario.failures?.within);
    const { broken, unused, tooLarge } = repairedExperiment(trials, failure, timing, scenario.run.seed);
    return unused === undefined && tooLarge === undefined
      ? [{ ...broken, id: failure.id, runs: representedRuns }]
      : [];
  });
}

/** The scale of a failure depends mostly on its group and mode, so each of these gets its share of the sample. */
function sampleOf(failures: readonly Failure[], { services = {} }: Scenario): Failure[] {
  const affordable = Math.ceil(PLANNED_SERVICES_MAX / Object.keys(services).length);
  const size = Math.min(failures.length, SAMPLE_MAX, affordable);
  const byKind = sort(failures, ({ group, mode }) => `${group}/${mode}`);
  return range(size).flatMap((i) => byKind[Math.floor(((i + 0.5) * failures.length) / size)] ?? []);
}

/** A note if the failures that need a finer scale than 1/usualK make a command slow. */
export function finerFailuresNotes(planned: readonly FailureRuns[], usualK: number): string[] {
  const finer = planned.filter(({ k }) => k < usualK);
  const durationMs = durationOf(finer);
  const finest = least(finer, ({ k }) => k);
  if (finest === undefined || durationMs < SLOW_MS) return [];
  return [
    `${roughDurationText(durationMs)} of that is for failures that need a finer scale, such as ${finest.id} at 1/${finest.k}`,
  ];
}
