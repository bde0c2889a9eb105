import { incompleteOf, type Side } from "../../analysis/check/compare/compare-sides.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import type { Task, TaskOutcome } from "../../analysis/execute/task.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Replication } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import { isOfOtherSide } from "../../scenario/budgets/with-budgets-of.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { runFailure } from "../input-error.ts";
import { scaleOf } from "../options/window-options.ts";

interface RunPairsOptions {
  /** The scenario to run for each side, or one for both; by default that of the side. */
  runs?: readonly AnyScenario[];
  seeds: readonly string[];
  /** Whether the first result of each side is wanted, for charts. */
  withResult: boolean;
  executor: Executor;
  signal: AbortSignal;
}

/**
 * Runs both sides with the same seeds, pair by pair, as many runs at a time as the executor has workers.
 *
 * @returns undefined if interrupted, because it would be chance which pairs are complete
 * @throws Error if a run failed, with its side and seed
 */
export async function runPairs(
  sides: readonly [Runnable, Runnable],
  { seeds, withResult, executor, signal, runs = sides.map(({ scenario }) => scenario) }: RunPairsOptions,
): Promise<[Side, Side] | undefined> {
  const tasks = seeds.flatMap((seed, i) =>
    runs.map(
      (scenario, side): Task => ({
        scenario,
        seed,
        ...sides[side]?.window,
        ...(withResult && i === 0 && architectureOf(scenario) !== undefined ? { withResult } : {}),
      }),
    ),
  );
  const outcomes = await executor.execute(tasks, { signal });
  if (signal.aborted) return undefined;
  const done = await Promise.all(
    sides.map((side, at) =>
      ranSide(
        side,
        outcomes.filter((_, i) => i % runs.length === at % runs.length),
        seeds,
      ),
    ),
  );
  return done as [Side, Side];
}

async function ranSide(
  { file, scenario, sha256, flags, window }: Runnable,
  outcomes: readonly TaskOutcome[],
  seeds: readonly string[],
): Promise<Side> {
  const replications: Replication[] = [];
  for (const [i, outcome] of outcomes.entries()) {
    if (outcome.kind === "failed")
      throw runFailure(`${file}: seed ${seeds[i]}: ${outcome.message}`, outcome.blame);
    if (outcome.kind === "done") replications.push(outcome.replication);
  }
  const [first] = outcomes;
  const text = first?.kind === "done" ? first.result : undefined;
  const resolvedScenario = await resolvedOf(scenario);
  return {
    about: {
      file,
      name: scenario.name,
      description: scenario.description,
      sha256,
      flags,
      engine: engineVersion(),
      k: scaleOf(scenario, window),
      seeds: [...seeds],
      incomplete: incompleteOf(replications),
    },
    scenario: resolvedScenario,
    replications,
    result: text === undefined ? undefined : await ownResult(text, sha256, resolvedScenario),
  };
}

/** The result of a side. It names the scenario of the side, even if the run measured additional figures. */
async function ownResult(text: string, sha256: string, { resolved }: Side["scenario"]): Promise<Result> {
  const { decodeResult } = await import("../../result/decode.ts");
  const result = decodeResult(text);
  return {
    ...result,
    ...(result.goals && { goals: result.goals.filter((goal) => !isOfOtherSide(goal)) }),
    scenario: { ...result.scenario, sha256, resolved: resolved as Result["scenario"]["resolved"] },
  };
}

async function resolvedOf(scenario: Checkable["scenario"]): Promise<Side["scenario"]> {
  const { settingsOf } = await import("../../scenario/parameters/assumptions.ts");
  const architecture = architectureOf(scenario);
  return {
    resolved: JSON.parse(JSON.stringify(scenario)),
    assumptions: architecture === undefined ? [] : settingsOf(architecture),
  };
}
