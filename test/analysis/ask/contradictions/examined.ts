import { causesOfRun } from "../../../../src/analysis/causes/causes-of-run.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../../src/analysis/experiment/budgets.ts";
import { fixesOfRun } from "../../../../src/analysis/fixes/fixes-of-run.ts";
import type { Result } from "../../../../src/result/result.ts";
import { run } from "../../../../src/run/run.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { randomSystem } from "./random-system.ts";
import { type GoalState, statesOf } from "./system-runs.ts";

/** A random system with what several rules need. */
export interface Examined {
  readonly seed: string;
  readonly text: string;
  /** Its run, with the causes and cures that `hongbao run` finds. */
  readonly own: Result;
  /** The state of each goal under new seeds. */
  readonly states: ReadonlyMap<string, GoalState>;
}

/** Reads a system with overrides, as questions do. */
export const reader = (text: string) => (overrides: readonly string[]) =>
  withGoals(scenarioOf(text, overrides));

export async function examined(seed: string): Promise<Examined> {
  const text = randomSystem(seed);
  return { seed, text, own: await explained(text), states: await statesOf(text) };
}

/** A run as `hongbao run` reports it. */
async function explained(text: string): Promise<Result> {
  const own = await run(scenarioOf(text));
  const search = { read: reader(text), window: {}, executor: inProcess() };
  const { reruns } = await causesOfRun(own, search);
  const { cures } = await fixesOfRun(own, search);
  return { ...own, reruns, cures };
}
