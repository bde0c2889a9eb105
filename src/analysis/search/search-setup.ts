import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { LiftedDefault } from "../../result/schema/deciding-defaults.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Executor } from "../execute/executor.ts";
import type { Window } from "../execute/task.ts";
import { SEEDS_MAX, windowOf } from "./base-run.ts";
import { memoryStore } from "./memory-store.ts";
import type { RunLog } from "./run-log.ts";
import { type Store, Trials } from "./trials.ts";

/** What the experiments after a run need. */
export interface SearchSetup {
  /** Reads the scenario with overrides, and with its good budgets as goals. */
  readonly read: (overrides: Overrides) => Scenario;
  readonly window: Window;
  readonly executor: Executor;
  readonly signal?: AbortSignal;
  /** The defaults that are lifted if a budget is missed. */
  readonly defaults?: readonly LiftedDefault[];
  /** Holds finished runs, so that several searches do not repeat them. */
  readonly store?: Store;
  readonly log?: RunLog;
  /** Maximum number of seeds for each change. Commands do not set it; tests of rules that need few seeds do. */
  readonly seedsMax?: number;
}

/** The seed of a finished run and those after it: `count` in all, if the search may use as many. */
export const seedsFrom = (own: Result, { seedsMax = SEEDS_MAX }: SearchSetup, count = seedsMax): string[] =>
  seedsOf(own.seed, Math.min(count, seedsMax));

/** Trials that start from a finished run, by default with its seed. */
export function trialsOf(
  own: Result,
  { read, window, executor, signal, log, store = memoryStore() }: SearchSetup,
  limit: { readonly eventsMax?: number; readonly eventsForOwn?: number },
  seeds: readonly string[] = [own.seed],
): Trials {
  const setup = {
    overrides: [],
    read,
    seeds,
    window: windowOf(read([]), { ...window, k: own.scale.k }),
    finestK: own.scale.origin === "chosen" ? 1 : undefined,
  };
  return new Trials(setup, { version: "", store, executor, signal, log, own, ...limit });
}
