import type { TaskProgress, Window } from "../../analysis/execute/task.ts";
import { windowOf } from "../../analysis/search/base-run.ts";
import { apart } from "../../findings/compare/apart.ts";
import { decodeResult } from "../../result/decode.ts";
import { rerunOf } from "../../result/derived/rerun-of.ts";
import { type BusyComponents, busyComponentsOf } from "../../result/figures/busy-components.ts";
import type { Result } from "../../result/result.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { InputError } from "../input-error.ts";
import { isArchitecture, type OpenedFile, type Subject } from "../subject.ts";
import type { RunRequest } from "./read-run.ts";

export interface SimulatedRuns {
  readonly result: Result;
  /** The light components that became busy in the main run, or in the run beside it. */
  readonly busy: BusyComponents | undefined;
}

/** A run of the scenario of `--beside`, in parallel on another thread. */
interface ParallelRun {
  /** Adds the figures of this run to a result; returns the result unchanged after an interruption. */
  addTo(result: Result): Promise<SimulatedRuns>;
  /** Stops the run and its thread. To be called even after an error. */
  end(): Promise<void>;
}

/**
 * Starts the scenario of `--beside`, with the hours, seed and scale of the main scenario.
 *
 * @throws InputError if it is a lab, or covers other hours
 */
export async function startParallelRun(
  beside: OpenedFile,
  { subject, seed }: RunRequest,
  shouldStop: () => boolean,
  onProgress: (progress: TaskProgress) => void,
): Promise<ParallelRun> {
  const { file, scenario } = beside;
  if (!isArchitecture(beside))
    throw new InputError(`--beside: ${file} is a lab, expected a scenario of kind architecture`);
  refuseOtherPeriod(beside, subject);

  // The usual executor begins in this thread, which simulates the main scenario.
  const executor = (await import("../../analysis/execute/worker-pool.ts")).workerPool({ workers: 1 });
  const stop = new AbortController();
  const task = { scenario, seed, ...windowOf(subject.scenario, subject.window), withResult: true };
  const outcomes = executor.execute([task], {
    signal: stop.signal,
    onProgress: (progress) => {
      if (shouldStop()) stop.abort();
      onProgress(progress);
    },
  });
  // `addTo` reports the error. This prevents an unhandled rejection if it is never called.
  outcomes.catch(() => {});
  return {
    addTo: async (result) => {
      const busy = busyComponentsOf(result);
      if (shouldStop()) return { result, busy };
      const [outcome] = await outcomes;
      if (outcome?.kind === "failed") throw new InputError(`--beside: ${file}: ${outcome.message}`);
      if (outcome?.kind !== "done" || outcome.result === undefined || !outcome.replication.complete)
        return { result, busy };
      const otherResult = decodeResult(outcome.result);
      return {
        result: withRunBeside(result, otherResult, scenario.name),
        busy: busy ?? busyComponentsOf(otherResult),
      };
    },
    end: async () => {
      stop.abort();
      await executor.close();
    },
  };
}

function refuseOtherPeriod({ file, scenario }: OpenedFile<Scenario>, main: Subject<Scenario>): void {
  const otherPeriod = periodText(scenario, main.window);
  const mainPeriod = periodText(main.scenario, main.window);
  if (scenario.run.from !== main.scenario.run.from || otherPeriod !== mainPeriod)
    throw new InputError(
      `--beside: ${file} simulates ${otherPeriod}, expected the same period: ${mainPeriod}`,
    );
}

/** "2015-02-18 22:30:00 to 22:32:00" */
const periodText = ({ run }: Scenario, { fromMs = run.begin, toMs = run.to }: Window): string =>
  `${run.from.slice(0, 10)} ${timeOfDay(run.from, fromMs)} to ${timeOfDay(run.from, toMs)}`;

/** Adds the other run to the result's `reruns`, with a sentence on how its scenario differs. */
function withRunBeside(result: Result, otherResult: Result, otherName: string): Result {
  const rerun = { ...rerunOf(otherResult), what: otherName };
  const description = apart(result.scenario, otherResult.scenario);
  return { ...result, reruns: [...(result.reruns ?? []), description ? { ...rerun, description } : rerun] };
}
