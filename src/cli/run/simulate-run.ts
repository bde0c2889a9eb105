import { ProgressTally } from "../../analysis/execute/executor.ts";
import type { TaskProgress } from "../../analysis/execute/task.ts";
import { busyComponentsOf } from "../../result/figures/busy-components.ts";
import type { Result } from "../../result/result.ts";
import type { RunOptions } from "../../run/run-options.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Context } from "../command.ts";
import type { LoadedScenario } from "../engine.ts";
import { discardedText } from "../options/chosen-window.ts";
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

interface Simulator {
  simulate(options: RunOptions): Promise<SimulatedRuns>;
  onDiscard(why: string): Promise<void>;
}

/** A run at a chosen scale that finds a light component busy is repeated at the scale that models it. Returns the options of the run that counts. */
export async function simulateAtValidScale(
  options: RunOptions,
  origin: ScaleOrigin,
  simulator: Simulator,
): Promise<{ options: RunOptions; simulated: Result }> {
  const { result, busy } = await simulator.simulate(options);
  if (origin === undefined) return { options, simulated: result };
  const { scale, complete } = result;
  const needsFinerScale = origin === "chosen" && complete && busy !== undefined && busy.k < scale.k;
  if (!needsFinerScale) return { options, simulated: { ...result, scale: { ...scale, origin } } };
  await simulator.onDiscard(discardedText(busy, scale.k));
  return simulateAtValidScale({ ...options, k: busy.k }, origin, simulator);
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
