import type { TaskProgress, Window } from "../../analysis/execute/task.ts";
import { windowOf } from "../../analysis/search/base-run.ts";
import { apart } from "../../findings/compare/apart.ts";
import { decodeResult } from "../../result/decode.ts";
import { rerunOf } from "../../result/derived/rerun-of.ts";
import type { Result } from "../../result/result.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { InputError } from "../input-error.ts";
import { isArchitecture, type OpenedFile, type Subject } from "../subject.ts";
import type { RunRequest } from "./read-run.ts";

/**
 * Simulates the scenario of `--beside` on another thread during the main run, with the hours, seed and scale of that. The main result gets its
 * figures as a rerun, unless it was interrupted.
 *
 * @throws InputError if it is a lab, or covers other hours
 */
export async function withRunBeside(
  beside: OpenedFile,
  { subject, seed }: RunRequest,
  runMain: () => Promise<Result>,
  { signal, onProgress }: { signal: AbortSignal; onProgress: (progress: TaskProgress) => void },
): Promise<Result> {
  const { file, scenario } = beside;
  if (!isArchitecture(beside))
    throw new InputError(`--beside: ${file} is a lab, expected a scenario of kind architecture`);
  refuseOtherPeriod(beside, subject);

  // The usual executor begins in this thread, which simulates the main scenario.
  const executor = (await import("../../analysis/execute/worker-pool.ts")).workerPool({ workers: 1 });
  const stop = new AbortController();
  signal.addEventListener("abort", () => stop.abort());
  const task = { scenario, seed, ...windowOf(subject.scenario, subject.window), withResult: true };
  const outcomes = executor.execute([task], { signal: stop.signal, onProgress });
  // This prevents an unhandled rejection if the main run fails.
  outcomes.catch(() => {});
  try {
    const result = await runMain();
    const [outcome] = signal.aborted ? [] : await outcomes;
    if (outcome?.kind === "failed") throw new InputError(`--beside: ${file}: ${outcome.message}`);
    if (outcome?.kind !== "done" || outcome.result === undefined || !outcome.replication.complete)
      return result;
    const other = decodeResult(outcome.result);
    const description = apart(result.scenario, other.scenario);
    const rerun = { ...rerunOf(other), what: scenario.name, ...(description && { description }) };
    return { ...result, reruns: [...(result.reruns ?? []), rerun] };
  } finally {
    stop.abort();
    await executor.close();
  }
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
