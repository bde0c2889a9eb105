import type { Result } from "../../result/result.ts";
import { seedsOf } from "../../result/seeds.ts";
import type { Span } from "../../result/span.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Executor } from "../execute/executor.ts";
import { memoryStore } from "../search/memory-store.ts";
import { Trials } from "../search/trials.ts";

/** Simulates a time span of a scenario with a number of seeds. The simulation begins at `beginMs` if that is earlier. */
export type Play = (
  scenario: Scenario,
  span: Span & { readonly beginMs?: number },
  seeds: number,
) => Promise<Result[]>;

/** The export does not contain enough data. The message says what is missing. */
export class MissingMeasurementError extends Error {}

/** What to do if the measurements lack a quiet period or a peak. */
export const NEEDED_LOADS =
  "run a load test with a light and a heavy stage of at least two minutes each, or export a day with a traffic peak";

/** @param how options of `Trials` */
export function playWith(how: { executor: Executor; signal: AbortSignal; version: string }): Play {
  return (scenario, { fromMs, toMs, beginMs = fromMs }, count) => {
    const window = { k: scenario.run.scale, fromMs: beginMs, toMs };
    const seeds = seedsOf(scenario.run.seed, count);
    const trials = new Trials(
      { overrides: [], read: () => scenario, window, seeds },
      { ...how, store: memoryStore() },
    );
    return Promise.all(seeds.map((seed) => trials.resultOf({ scenario, seed, ...window })));
  };
}
