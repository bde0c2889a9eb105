import { ProgressTally } from "../../analysis/execute/executor.ts";
import type { TaskProgress } from "../../analysis/execute/task.ts";
import { busyComponentsOf } from "../../result/figures/busy-components.ts";
import type { Result } from "../../result/result.ts";
import type { RunOptions } from "../../run/run-options.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Context } from "../command.ts";
import type { LoadedScenario } from "../engine.ts";
import type { SimulatedRuns } from "../parallel-run.ts";
import type { ProgressLine } from "../terminal/progress-line.ts";

/** For a large file without a scale: whether hongbao chose one, or --scale stated it. Undefined for any other file. */
export type ScaleOrigin = Result["scale"]["origin"];

export function originOfScale(
  scenario: LoadedScenario,
  givenOptions: RunOptions,
  options: RunOptions,
  others: readonly Scenario[],
): ScaleOrigin {
  if (scenario.chosenK?.(options, others) === undefined) return undefined;
  return givenOptions.k === undefined ? "chosen" : "stated";
}

/** Simulates the scenario and, with `--beside`, another one at the same time. The progress line covers both. */
export async function simulate(
  scenario: LoadedScenario,
  options: RunOptions,
  besideFile: string | undefined,
  context: Context,
  progress: ProgressLine | undefined,
): Promise<SimulatedRuns> {
  const { timeOfDay } = await import("../../result/text/clock-text.ts");
  const { fromMs = scenario.fromMs, toMs = scenario.toMs } = options;
  const show = (atMs: number, { share, events }: TaskProgress) =>
    progress?.update({ clock: timeOfDay(scenario.start, atMs), share, events });
  const runMain = (onProgress: NonNullable<RunOptions["onProgress"]>) =>
    scenario.run({ ...options, progressEveryMs: 1000, onProgress });
  if (besideFile === undefined) {
    const result = await runMain((step) => show(step.simulatedMs, step));
    return { result, busy: busyComponentsOf(result) };
  }
  const tally = new ProgressTally(2, (both) => show(fromMs + both.share * (toMs - fromMs), both));
  const { startParallelRun } = await import("../parallel-run.ts");
  const parallelRun = await startParallelRun(besideFile, scenario, options, context, (step) =>
    tally.moved(1, step),
  );
  try {
    return await parallelRun.addTo(await runMain((step) => tally.moved(0, step)));
  } finally {
    await parallelRun.end();
  }
}
