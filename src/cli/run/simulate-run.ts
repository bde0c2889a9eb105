import { ProgressTally } from "../../analysis/execute/executor.ts";
import type { TaskProgress } from "../../analysis/execute/task.ts";
import { windowOf } from "../../analysis/search/base-run.ts";
import type { Result } from "../../result/result.ts";
import { ATTEMPT_LIMITS_MS } from "../../result/schema/attempt-limits.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import type { RunOptions } from "../../run/run-options.ts";
import { notesOfResult } from "../../scenario/reasoning/notes/notes.ts";
import { withOrigins } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { Context } from "../command.ts";
import { withPosition } from "../subject.ts";
import type { LongWorkContext } from "../terminal/progress-line.ts";
import { withRunBeside } from "./parallel-run.ts";
import type { RunRequest } from "./read-run.ts";

/** Simulates the scenario and, with `--beside`, another one at the same time. The progress line covers both. */
export async function simulate(
  request: RunRequest,
  { backend }: Context,
  { progress, signal, shouldStop }: LongWorkContext,
): Promise<Result> {
  const { subject, seed, threads, beside } = request;
  const { scenario, source, window } = subject;
  const options: RunOptions = { ...window, seed, threads, shouldStop, progressEveryMs: 1000 };
  if (request.recordsAttempts) options.attemptLimitsMs = ATTEMPT_LIMITS_MS;
  const show = (atMs: number, { share, events }: TaskProgress): void =>
    progress?.update({ clock: timeOfDay(scenario.run.from, atMs), share, events });
  const { fromMs, toMs } = windowOf(scenario, window);
  const tally = new ProgressTally(2, (both) => show(fromMs + both.share * (toMs - fromMs), both));
  options.onProgress = (step) => (beside ? tally.moved(0, step) : show(step.simulatedMs, step));

  const runMain = async (): Promise<Result> => {
    const simulated = await withPosition(subject, backend.simulate(scenario, options));
    return { ...withOrigins(simulated, scenario, source.tree), ...notesOfResult(scenario, source) };
  };
  if (!beside) return runMain();
  const onProgress = (step: TaskProgress): void => tally.moved(1, step);
  return withRunBeside(beside, request, runMain, { signal, onProgress });
}
