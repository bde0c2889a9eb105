import { caveatsOf, hasRetries, hasRetriesByUsers, mayRetryUnderStress } from "../../findings/run/caveat.ts";
import { endsSaturated } from "../../findings/run/saturated-at-end.ts";
import { peopleOf } from "../../result/derived/people-of.ts";
import { encodeResult } from "../../result/encode.ts";
import type { Caveat, Figure, Replication } from "../../result/figures/figure.ts";
import { standardFigures } from "../../result/figures/standard-figures.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { hasServiceAbove, hasStrain, UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import type { Result } from "../../result/result.ts";
import type { People } from "../../result/schema/people.ts";
import { Interrupted, isInterrupted } from "../../run/interrupted.ts";
import { runLabObserved } from "../../run/lab/lab-run.ts";
import { RecoveryWatch } from "../../run/recovery/recovery-watch.ts";
import { runObserved } from "../../run/run.ts";
import type { ObserveOptions } from "../../run/run-options.ts";
import { ScenarioFault } from "../../run/scenario-fault.ts";
import { byKind } from "../../scenario/by-kind.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { trafficGrowth } from "../../scenario/traffic-outline.ts";
import type { Task, TaskOutcome, TaskProgress } from "./task.ts";

interface Watch extends Pick<ObserveOptions, "look" | "onLossLimit"> {
  onProgress?: (progress: TaskProgress) => void;
  /** Called a few times a second. If it returns true, the run ends and counts as skipped, because incomplete figures are of no use. */
  shouldStop?: () => boolean;
}

/** Executes a task in this thread. The outcome depends only on the task. */
export async function perform(task: Task, listeners: Watch = {}): Promise<TaskOutcome> {
  const { scenario, withResult, disturbance, ...settings } = task;
  const { watch, ending } = watchOf(task, listeners);
  // Assumptions and misses are only of use to a reader of the result.
  const isResultRead = Boolean(withResult);
  const options = { ...settings, withAssumptions: isResultRead, withMisses: isResultRead };
  try {
    const run = await byKind<AnyScenario, Promise<RunData>>(scenario, {
      architecture: (architecture) => runOf(architecture, options, watch),
      lab: (lab) => runOfLab(lab, settings, watch),
    });
    const replication = replicationOf(task.seed, run, ending);
    const isResultWanted = withResult === "ifMissed" ? run.hasMiss : withResult;
    if (!isResultWanted) return { kind: "done", replication };
    return { kind: "done", replication, result: run.encode() };
  } catch (error) {
    if (isInterrupted(error)) return { kind: "skipped" };
    if (error instanceof ScenarioFault) return { kind: "failed", message: error.message, blame: "scenario" };
    return { kind: "failed", message: error instanceof Error ? error.message : String(error) };
  }
}

/** The two reasons for which a run may end early. They are filled in while it runs. */
interface Ending {
  /** The goal whose limit on losses (`Task.until`) was reached. */
  lostGoal: string | undefined;
  /** Follows the recovery, if the task has a disturbance. */
  readonly recovery: RecoveryWatch | undefined;
}

/** The hooks of a run, and the record that they fill in. */
function watchOf({ disturbance }: Task, { onProgress, shouldStop }: Watch): { watch: Watch; ending: Ending } {
  const ending: Ending = { lostGoal: undefined, recovery: disturbance && new RecoveryWatch(disturbance) };
  const watch: Watch = {
    onLossLimit: ({ goal }) => {
      ending.lostGoal = goal;
    },
    shouldStop: () => {
      if (shouldStop?.() === true) throw new Interrupted();
      return false;
    },
  };
  if (disturbance !== undefined) watch.look = (world) => ending.recovery?.look(world);
  if (onProgress !== undefined) watch.onProgress = onProgress;
  return { watch, ending };
}

/** The summary of a run that is stored and sent between threads. Members that are false or empty are left out. */
function replicationOf(seed: string, run: RunData, { lostGoal, recovery }: Ending): Replication {
  const { budgets, figures, people, needs, caveats = [] } = run;
  const { events, complete, incompleteBecause } = run.result;
  const replication: Replication = { seed, events, complete, incompleteBecause, budgets, figures };
  if (lostGoal !== undefined) replication.lost = lostGoal;
  if (recovery !== undefined) replication.recovery = recovery.found ?? { how: "neither", afterMs: null };
  if (people !== undefined) replication.people = people;
  if (needs !== undefined) replication.needs = needs;
  if (run.isRetrying) replication.isRetrying = true;
  if (run.mayRetry) replication.mayRetry = true;
  if (run.isBusy) replication.isBusy = true;
  if (run.isStrained) replication.isStrained = true;
  if (run.endsSaturated) replication.endsSaturated = true;
  if (run.hasUserRetries) replication.hasUserRetries = true;
  if (caveats.length > 0) replication.caveats = caveats;
  return replication;
}

/** The data of a run of an architecture or of a lab. Labs lack the optional members. */
interface RunData {
  result: { events: number; complete: boolean; incompleteBecause: string[] };
  budgets: Figure[];
  figures: Figure[];
  people?: People;
  needs?: Result["needs"];
  isRetrying?: boolean;
  mayRetry?: boolean;
  isBusy?: boolean;
  isStrained?: boolean;
  endsSaturated?: boolean;
  hasUserRetries?: boolean;
  caveats?: Caveat[];
  hasMiss?: boolean;
  /** The text of result.json. */
  encode: () => string;
}

type RunSettings = Omit<Task, "scenario" | "withResult" | "disturbance">;

async function runOf(scenario: Scenario, settings: ObserveOptions, watch: Watch): Promise<RunData> {
  const { result, budgets } = await runObserved(scenario, { ...settings, ...watch, progressEveryMs: 5000 });
  const { violations } = result.money;
  if (violations.length > 0) throw new Error(`the simulated money does not add up: ${violations.join("; ")}`);
  return {
    result,
    budgets,
    figures: standardFigures(result),
    people: peopleOf(result),
    needs: result.needs,
    isRetrying: hasRetries(result),
    mayRetry: mayRetryUnderStress(result),
    isBusy: hasServiceAbove(result, UTILISATION_BUSY),
    isStrained: result.scale.k > 1 && hasStrain(result),
    endsSaturated: endsSaturated(result, (ms) => trafficGrowth(scenario, ms, result.clock.toMs - 1)),
    hasUserRetries: hasRetriesByUsers(result),
    caveats: caveatsOf(result),
    hasMiss: (result.goals ?? []).some(({ miss }) => miss !== undefined),
    encode: () => encodeResult(result),
  };
}

async function runOfLab(scenario: LabScenario, { seed }: RunSettings, watch: Watch): Promise<RunData> {
  const run = await runLabObserved(scenario, { seed, ...watch });
  return { ...run, encode: () => documentText(run.result) };
}
