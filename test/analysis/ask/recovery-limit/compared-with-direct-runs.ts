import { DisturbanceRuns } from "../../../../src/analysis/ask/recovery-limit/disturbance-runs.ts";
import {
  type CheckedLimit,
  checkLimit,
  recoveryLimit,
} from "../../../../src/analysis/ask/recovery-limit/recovery-limit.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { SEEDS_MAX, windowOf } from "../../../../src/analysis/search/base-run.ts";
import { disturbancesOf } from "../../../../src/analysis/search/disturbance.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { seedsOf } from "../../../../src/result/seeds.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { recoversDirectly } from "./direct-run.ts";

/** A limit of recovery, and whether the system recovers in direct runs on both sides of it; undefined where the answer is not sure. */
export interface Compared {
  readonly limit: CheckedLimit;
  readonly below: boolean | undefined;
  readonly above: boolean | undefined;
}

/** Finds the limit as `hongbao ask FILE edge` does, and compares it with direct runs under another seed. Undefined if the system is not well without trouble. */
export async function comparedWithDirectRuns(
  read: (overrides: readonly string[]) => Scenario,
): Promise<Compared | undefined> {
  const scenario = read([]);
  const window = windowOf(scenario);
  const setup = { overrides: [], read, window, seeds: seedsOf(scenario.run.seed, SEEDS_MAX) };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  const [disturbance] = disturbancesOf(scenario, window.fromMs, window.toMs);
  if (disturbance === undefined) throw new Error("the scenario has no trouble");
  const runs = new DisturbanceRuns(trials, disturbance, [], { left: 30 });
  if (!(await runs.isWell())) return undefined;
  const limit = await checkLimit(runs, await recoveryLimit(runs));
  const how = { seed: "direct", k: window.k, afterMs: 2_400_000 + 1.5 * (limit.backAfterMs ?? 0) };
  const direct = async (lastsMs: number | null, isSure: boolean) =>
    lastsMs === null || !isSure ? undefined : recoversDirectly(scenario, disturbance, lastsMs, how);
  return {
    limit,
    below: await direct(limit.below, limit.isBelowSure),
    above: await direct(limit.above, limit.isAboveSure),
  };
}
