/** Makes the runs in which failures are repaired, and measures their effects. */

import type { FailureRow } from "../../result/ask/failures.ts";
import { usedSteps } from "../../result/steps.ts";
import { type Reach, reachOfSteps } from "../../scenario/reasoning/failures/reach.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import { completeRun, type FinishedRun, type PlannedRun } from "../experiment/runs.ts";
import type { Trials } from "../search/trials.ts";
import { type Effects, effectsOf, hasRequests } from "./effects.ts";
import { unrepairedTask } from "./lasting-errors.ts";
import { recoveryOf, recoveryTask } from "./recovery.ts";
import { outlastsRun } from "./verdict.ts";

/** What the runs of some experiments have shown. A string in place of a result says why there is none. */
export interface Measurements {
  /** By `keyOf` an experiment. */
  readonly effects: Map<string, (Effects & Pick<FailureRow, "recovery">) | string>;
  /** The runs without a failure. Experiments with the same timing and scale share one. */
  readonly baselines: Map<string, FinishedRun | string>;
  /** Ids of the failures whose component gets enough requests for a test. */
  readonly withEnoughRequests: Set<string>;
  /** By the id of a failure: what the cluster's nodes or a quota lack, if that keeps its runs from passing. */
  readonly shortages: Map<string, string>;
}

/** Identifies an experiment by its failure and its start. With `id`, it is the key of another failure with the same start. */
export const keyOf = ({ failure, timing }: FailureExperiment, id = failure.id): string =>
  `${id} ${timing.atMs}`;

export async function measureEffects(
  trials: Trials,
  experiments: readonly FailureExperiment[],
): Promise<Measurements> {
  await trials.runAffordable(experiments.flatMap(tasksOf));
  const reach = reachOfSteps(trials.scenarioAt([]) as Scenario);
  const measurements: Measurements = {
    effects: new Map(),
    baselines: new Map(),
    withEnoughRequests: new Set(),
    shortages: new Map(),
  };
  const { effects } = measurements;
  // One after another, because the results of a large system do not fit into memory together.
  for (const experiment of experiments)
    effects.set(
      keyOf(experiment),
      experiment.tooLarge ?? (await measure(trials, experiment, reach, measurements)),
    );

  // Retries that go on until the repair succeed only because of it. A run without the repair counts these errors.
  const repeats = experiments
    .filter((experiment) => {
      const measured = effects.get(keyOf(experiment));
      return typeof measured === "object" && measured.retriesOutlast && !experiment.unused;
    })
    .map((experiment) => ({ experiment, task: unrepairedTask(trials, experiment) }));
  await trials.runAffordable(repeats.map(({ task }) => task));
  for (const { experiment, task } of repeats) {
    const unrepaired = await completeRun(trials, task);
    if (typeof unrepaired === "string") effects.set(keyOf(experiment), unrepaired);
    else effects.set(keyOf(experiment), await measure(trials, experiment, reach, measurements, unrepaired));
  }
  return measurements;
}

function tasksOf({ baseline, broken, unused, tooLarge }: FailureExperiment): PlannedRun[] {
  if (tooLarge) return [];
  return unused ? [baseline] : [baseline, broken];
}

/** The effects of an experiment, or why they are unknown. Notes in `measurements` what else its runs show. */
async function measure(
  trials: Trials,
  experiment: FailureExperiment,
  reach: ReadonlyMap<string, Reach>,
  { baselines, withEnoughRequests, shortages }: Measurements,
  unrepaired?: FinishedRun,
): Promise<Effects | string> {
  const { failure, timing, broken, unused } = experiment;
  const baselineKey = JSON.stringify([timing, experiment.baseline.k]);
  const baseline = baselines.get(baselineKey) ?? (await completeRun(trials, experiment.baseline));
  baselines.set(baselineKey, baseline);
  if (typeof baseline === "string") return baseline;
  if (usedSteps(baseline.result).length === 0) return "no request arrives at that time";
  if (hasRequests(experiment, baseline, reach)) withEnoughRequests.add(failure.id);

  // The failure of an unused component changes nothing, so it has no run of its own.
  const repaired = unused ? baseline : await completeRun(trials, broken);
  if (typeof repaired === "string") return repaired;
  const { clusterShortage } = clusterShortageIn([baseline.replication, repaired.replication]);
  if (clusterShortage !== undefined) shortages.set(failure.id, clusterShortage);
  return effectsOf(experiment, { repaired, unrepaired }, baseline, reach);
}

/** Adds `recovery` to effects that outlast their run. A long backlog looks like a system that stays down, and only a longer run tells them apart. */
export async function addRecoveries(
  trials: Trials,
  experiments: readonly FailureExperiment[],
  { effects }: Measurements,
): Promise<void> {
  const tests: { key: string; measured: Effects; task: ReturnType<typeof recoveryTask> }[] = [];
  for (const experiment of experiments) {
    const key = keyOf(experiment);
    const measured = effects.get(key);
    if (typeof measured === "object" && outlastsRun(measured))
      tests.push({ key, measured, task: recoveryTask(experiment) });
  }
  await trials.runAffordable(tests.map(({ task }) => task));
  for (const { key, measured, task } of tests) {
    const run = await trials.storedRun(task);
    if (typeof run === "string") effects.set(key, run);
    else effects.set(key, { ...measured, recovery: recoveryOf(measured, task, run) });
  }
}
