import { incompleteOf, type Side } from "../../analysis/check/compare/compare-sides.ts";
import type { Executor } from "../../analysis/execute/executor.ts";
import type { Task, TaskOutcome } from "../../analysis/execute/task.ts";
import { decodeResult } from "../../result/decode.ts";
import { engineVersion } from "../../result/engine-version.ts";
import type { Replication } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { isOfOtherSide } from "../../scenario/checks/with-budgets-of.ts";
import { settingsOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { runFailure } from "../input-error.ts";
import { type Subject, scaleOf } from "../subject.ts";

interface RunPairsOptions {
  /** The scenario to run for each side, or one for both; by default that of the side. */
  runs?: readonly AnyScenario[];
  /** The options that apply to only one side, for each side. */
  flags?: readonly string[][];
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
  sides: readonly [Subject, Subject],
  {
    seeds,
    withResult,
    executor,
    signal,
    flags,
    runs = sides.map(({ scenario }) => scenario),
  }: RunPairsOptions,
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
  const sideAt = (at: 0 | 1): Side => {
    const ownOutcomes = outcomes.filter((_, i) => i % runs.length === at % runs.length);
    return ranSide(sides[at], flags?.[at] ?? [], ownOutcomes, seeds);
  };
  return [sideAt(0), sideAt(1)];
}

function ranSide(
  { file, scenario, window }: Subject,
  flags: string[],
  outcomes: readonly TaskOutcome[],
  seeds: readonly string[],
): Side {
  const replications: Replication[] = [];
  for (const [i, outcome] of outcomes.entries()) {
    if (outcome.kind === "failed")
      throw runFailure(`${file}: seed ${seeds[i]}: ${outcome.message}`, outcome.blame);
    if (outcome.kind === "done") replications.push(outcome.replication);
  }
  const [first] = outcomes;
  const text = first?.kind === "done" ? first.result : undefined;
  const resolvedScenario = resolvedOf(scenario);
  const sha256 = scenarioHash(scenario);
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
    result: text === undefined ? undefined : ownResult(text, sha256, resolvedScenario),
  };
}

/** The result of a side. It names the scenario of the side, even if the run measured additional figures. */
function ownResult(text: string, sha256: string, { resolved }: Side["scenario"]): Result {
  const result = decodeResult(text);
  return {
    ...result,
    ...(result.goals && { goals: result.goals.filter((goal) => !isOfOtherSide(goal)) }),
    scenario: { ...result.scenario, sha256, resolved: resolved as Result["scenario"]["resolved"] },
  };
}

function resolvedOf(scenario: AnyScenario): Side["scenario"] {
  const architecture = architectureOf(scenario);
  return {
    resolved: JSON.parse(JSON.stringify(scenario)),
    assumptions: architecture === undefined ? [] : settingsOf(architecture),
  };
}
