import { readFileSync } from "node:fs";
import { perform } from "../../../src/analysis/execute/perform.ts";
import type { Replication } from "../../../src/result/figures/figure.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A system of the folder `slices`. The `bad-` systems have outages at random times; the `ok-` systems have none. */
export const slicedSystem = (name: string, ...set: string[]): Scenario =>
  scenarioOf(readFileSync(new URL(`slices/${name}.yaml`, import.meta.url), "utf8"), set);

/** The first runs of a scenario. @param known the runs so far */
export async function runsOf(scenario: Scenario, seeds: number, known: readonly Replication[] = []) {
  const runs = [...known];
  for (const seed of seedsOf(scenario.run.seed, seeds).slice(runs.length)) {
    const outcome = await perform({ scenario, seed });
    if (outcome.kind !== "done") throw new Error(JSON.stringify(outcome));
    runs.push(outcome.replication);
  }
  return runs;
}

/** A run whose slices are merged by the clock. */
export const byClock = (run: Replication): Replication => ({
  ...run,
  budgets: run.budgets.map(({ hasFullScaleSlices: _, ...figure }) => figure),
});
