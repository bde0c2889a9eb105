import { caveatsOf, hasRetries, hasRetriesByUsers, mayRetryUnderStress } from "../../findings/run/caveat.ts";
import { peopleOf } from "../../result/derived/people-of.ts";
import { encodeResult } from "../../result/encode.ts";
import { type BusyComponents, busyComponentsOf } from "../../result/figures/busy-components.ts";
import type { Caveat, Figure } from "../../result/figures/figure.ts";
import { standardFigures } from "../../result/figures/standard-figures.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { hasServiceAbove, UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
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
import type { Task, TaskOutcome, TaskProgress } from "./task.ts";

interface Watch extends Pick<ObserveOptions, "look" | "onLossLimit" | "onRepeat"> {
  onProgress?: (progress: TaskProgress) => void;
  /** Called a few times a second. If it returns true, the run ends and counts as skipped, because incomplete figures are of no use. */
  shouldStop?: () => boolean;
}

/** Executes a task in this thread. The outcome depends only on the task. */
export async function perform(task: Task, { onProgress, shouldStop }: Watch = {}): Promise<TaskOutcome> {
  const { scenario, withResult, disturbance, ...settings } = task;
  const isRead = Boolean(withResult);
  let recovery = disturbance && new RecoveryWatch(disturbance);
  let lost: string | undefined;
  const watch: Watch = {
    onLossLimit: ({ goal }) => {
      lost = goal;
    },
    onRepeat: () => {
      recovery = disturbance && new RecoveryWatch(disturbance);
      lost = undefined;
    },
    ...(disturbance === undefined ? {} : { look: (world) => recovery?.look(world) }),
    ...(onProgress === undefined ? {} : { onProgress }),
    shouldStop: () => {
      if (shouldStop?.() === true) throw new Interrupted();
      return false;
    },
  };
  try {
    const {
      result,
      budgets,
      figures,
      people,
      needs,
      tooCoarse,
      isRetrying,
      mayRetry,
      isBusy,
      hasUserRetries,
      caveats = [],
      hasMiss,
      encode,
    } = await byKind<AnyScenario, Promise<RunData>>(scenario, {
      architecture: (architecture) =>
        runOf(architecture, { ...settings, withAssumptions: isRead, withMisses: isRead }, watch),
      lab: (lab) => runOfLab(lab, settings, watch),
    });
    const { events, complete, incompleteBecause } = result;
    const replication = {
      seed: task.seed,
      events,
      complete,
      incompleteBecause,
      budgets,
      figures,
      ...(lost === undefined ? {} : { lost }),
      ...(recovery === undefined
        ? {}
        : { recovery: recovery.found ?? { how: "neither" as const, afterMs: null } }),
      ...(people === undefined ? {} : { people }),
      ...(needs === undefined ? {} : { needs }),
      ...(tooCoarse === undefined ? {} : { tooCoarse }),
      ...(isRetrying === true && { isRetrying }),
      ...(mayRetry === true && { mayRetry }),
      ...(isBusy === true && { isBusy }),
      ...(hasUserRetries === true && { hasUserRetries }),
      ...(caveats.length > 0 && { caveats }),
    };
    const isWanted = withResult === "ifMissed" ? hasMiss : withResult;
    return { kind: "done", replication, ...(isWanted ? { result: encode() } : {}) };
  } catch (error) {
    if (isInterrupted(error)) return { kind: "skipped" };
    const message = error instanceof Error ? error.message : String(error);
    return { kind: "failed", message, ...(error instanceof ScenarioFault ? { blame: "scenario" } : {}) };
  }
}

/** The data of a run of either kind. */
interface RunData {
  result: { events: number; complete: boolean; incompleteBecause: string[] };
  budgets: Figure[];
  figures: Figure[];
  people?: People;
  needs?: Result["needs"];
  tooCoarse?: BusyComponents | undefined;
  isRetrying?: boolean;
  mayRetry?: boolean;
  isBusy?: boolean;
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
    tooCoarse: busyComponentsOf(result),
    isRetrying: hasRetries(result),
    mayRetry: mayRetryUnderStress(result),
    isBusy: hasServiceAbove(result, UTILISATION_BUSY),
    hasUserRetries: hasRetriesByUsers(result),
    caveats: caveatsOf(result),
    hasMiss: (result.goals ?? []).some(({ miss }) => miss !== undefined),
    encode: () => encodeResult(result),
  };
}

async function runOfLab(scenario: LabScenario, { seed }: RunSettings, watch: Watch): Promise<RunData> {
  const ran = await runLabObserved(scenario, { seed, ...watch });
  return { ...ran, encode: () => documentText(ran.result) };
}
