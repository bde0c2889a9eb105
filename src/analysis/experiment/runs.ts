import type { Replication } from "../../result/figures/figure.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { worldOptionsOf } from "../../run/run-options.ts";
import { isLarge } from "../../scenario/reasoning/scale/chosen-scale.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { scale } from "../../scenario/units/unit.ts";
import type { Task, Window } from "../execute/task.ts";

export interface FinishedRun {
  readonly replication: Replication;
  readonly result: Result;
}

/** What experiments need of a scenario and its store of runs. `analysis/search/trials.ts` has the implementation. */
export interface Runs {
  readonly setup: {
    readonly overrides: Overrides;
    readonly window: Required<Window>;
    /** A scale 1/k that is affordable however long it takes. */
    readonly finestK?: number | undefined;
  };
  scenarioAt(overrides: Overrides): AnyScenario;
  isValid(overrides: Overrides): boolean;
  runAffordable(tasks: readonly Task[]): Promise<void>;
  /** A run, or why there is none. */
  storedRun(task: Task): Promise<FinishedRun | string>;
}

/** A run with its own scale and period. */
export type PlannedRun = Task & Span & { readonly scenario: Scenario; readonly k: number };

/** A stored run that has reached its end, or why there is none. */
export async function completeRun(runs: Runs, task: Task): Promise<FinishedRun | string> {
  const run = await runs.storedRun(task);
  return typeof run === "string" || run.result.complete ? run : run.result.incompleteBecause.join("; ");
}

/** A moment or duration for a command. */
export const secondsText = (ms: number): string => `${ms / 1000}s`;

/** Whether a run is at 1/1, and `hongbao run` would use that scale without being told. */
const isFullScale = (scenario: Scenario, window: Required<Window>): boolean =>
  window.k === 1 && scenario.run.scale === 1 && !isLarge("run", [scenario], window);

/** Adds an override that begins the file's run with a run's period, if that lies earlier, or if `--from` alone would warm up for longer. */
export function withBegin(runs: Runs, run: PlannedRun, overrides: Overrides): Overrides {
  const { scenario, fromMs } = run;
  const warmsUpLonger = () =>
    runs.isValid(overrides) &&
    worldOptionsOf(runs.scenarioAt(overrides) as Scenario, { fromMs }).warmUpMs >
      worldOptionsOf(scenario, run).warmUpMs;
  if (fromMs >= scenario.run.begin && !warmsUpLonger()) return overrides;
  const moved = mergeOverrides(overrides, [`run.begin=${secondsText(fromMs)}`]);
  return runs.isValid(moved) ? moved : overrides;
}

/** The options with which `hongbao run` repeats a run that these overrides describe. */
export const flagsOf = (
  runs: Runs,
  { scenario, seed, k, fromMs, toMs }: PlannedRun,
  overrides: Overrides,
): string[] => [
  `--seed=${seed}`,
  ...(isFullScale(scenario, { k, fromMs, toMs }) ? [] : ["--scale", scale.print(k)]),
  "--from",
  secondsText(fromMs),
  "--to",
  secondsText(toMs),
  ...mergeOverrides(runs.setup.overrides, overrides).flatMap((override) => ["--set", override]),
];
