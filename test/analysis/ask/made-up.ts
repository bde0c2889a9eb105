import type { Executor } from "../../../src/analysis/execute/executor.ts";
import type { TaskOutcome } from "../../../src/analysis/execute/task.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import type { Goal, Result } from "../../../src/result/result.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { ratio, runOf } from "../capacity/made-up.ts";

/** Requests of a made-up run. */
const ALL = 100_000;

export interface MadeUp {
  /** The scenario's own lines. */
  readonly text: string;
  /** By the id of each goal: the share of requests that are answered. */
  readonly answered: (scenario: Scenario, seed: number, k: number) => Readonly<Record<string, number>>;
  /** How many requests get no answer, for people; default none. */
  readonly lostAt?: (scenario: Scenario, seed: number, k: number) => number;
  /** What the night as it was shows in full. */
  readonly result?: Result;
  /** Events of a run at the scale 1/1. */
  readonly events?: number;
  /** The number of seeds that a question may use. */
  readonly seedCount?: number;
  readonly runsMax?: number;
  readonly eventsMax?: number;
}

/** Trials whose runs are made up, so that a question takes no time. */
export function madeUpTrials({
  text,
  answered,
  lostAt = () => 0,
  result = sampleResult(),
  events = 1e9,
  seedCount = 5,
  runsMax = 1000,
  eventsMax = Number.POSITIVE_INFINITY,
}: MadeUp): {
  trials: Trials;
  scenario: Scenario;
  /** The scale of each run, in order. */
  scales: number[];
} {
  const scales: number[] = [];
  const read = (overrides: readonly string[]) =>
    withGoals(scenarioOf(`version: 1\nname: made up\n${text}`, overrides));
  const scenario = read([]);
  const allSeeds = seedsOf(scenario.run.seed, 640);
  const executor: Executor = {
    execute: async (tasks, options = {}) => {
      const outcomes: TaskOutcome[] = [];
      for (const [i, { scenario, seed, k = 1, withResult, until = [] }] of tasks.entries()) {
        scales.push(k);
        const shares = answered(scenario as Scenario, allSeeds.indexOf(seed), k);
        const observed = Object.entries(shares).map(([id, share]) => [id, ratio(share * ALL, ALL)] as const);
        const lost = lostAt(scenario as Scenario, allSeeds.indexOf(seed), k);
        const people = {
          // The result has shakes only.
          asked: { shake: ALL },
          unanswered: lost === 0 ? {} : { shake: lost },
          waited: {},
          late: {},
        };
        // Limits on other requests are computed from no requests at all.
        const reached = until.find(
          ({ goal, steps, unanswered }) =>
            steps.includes("shake") && (1 - (shares[goal] ?? 1)) * ALL >= unanswered,
        );
        const ended = reached === undefined ? {} : { complete: false, lost: reached.goal };
        const replication = {
          ...runOf(Object.fromEntries(observed)),
          seed,
          events: events / k,
          people,
          ...ended,
        };
        const goals = (scenario as Scenario).budgets.flatMap(({ id, min = 0 }): Goal[] => {
          const value = shares[id] ?? 1;
          const goal = {
            id,
            figure: "availability",
            text: id,
            unit: "share",
            severity: "error",
            max: null,
            worst: null,
          } as const;
          return [{ ...goal, value, min, isKept: value >= min }];
        });
        const text = withResult === true ? { result: encodeResult({ ...result, goals }) } : {};
        outcomes.push({ kind: "done", replication, ...text });
        await options.onOutcome?.({ kind: "done", replication, ...text }, i);
      }
      return outcomes;
    },
    close: async () => {},
  };
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: allSeeds.slice(0, seedCount) };
  const options = { version: "test", store: memoryStore(), executor, runsMax, eventsMax };
  const trials = new Trials(setup, options);
  return { trials, scenario, scales };
}
