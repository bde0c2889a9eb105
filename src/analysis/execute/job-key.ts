import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";
import { sha256Hex } from "../../result/json/sha-256.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { measureOf } from "../../scenario/budgets/limits-of.ts";
import { remember } from "../../scenario/remember.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import type { Job } from "./finish.ts";
import type { Task } from "./task.ts";

/** A search asks for the hash of a scenario with each seed. */
const hashes = remember<string>(16);

/** A run with its key. */
export const jobOf = (task: Task, version: string): Job => ({ key: jobKey(task, version), task });

/**
 * The key of a run: a hash of everything that affects its figures. Runs with the same key have the same figures, so one of them is enough.
 * Their result.json may still differ in other parts of the scenario, such as a budget's limit.
 *
 * @returns SHA-256 in hex
 */
export function jobKey(
  { scenario, seed, k, fromMs, toMs, until, trouble, attemptLimitsMs }: Task,
  version: string,
): string {
  const inputs = {
    version,
    simulation: hashes(JSON.stringify(scenario), () => simulationHash(scenario)),
    measured: measuredIn(scenario),
    seed,
    k: k ?? null,
    fromMs: fromMs ?? null,
    toMs: toMs ?? null,
    ...(until === undefined ? {} : { until: until.map((loss) => ({ ...loss, steps: [...loss.steps] })) }),
    ...(trouble === undefined ? {} : { trouble: { ...trouble } }),
    ...(attemptLimitsMs === undefined ? {} : { attemptLimitsMs: [...attemptLimitsMs] }),
  };
  return sha256Hex(canonicalJson(inputs));
}

/** The measured figures of all budgets. They include names of budgets, faults and phases, because the figures contain these. */
function measuredIn(scenario: AnyScenario): Json {
  const active = scenario.budgets.filter(({ severity }) => severity !== "off");
  return active.map((budget) => {
    const { id, fault, phase } = budget as { id: string; fault?: string; phase?: string };
    return { names: [id, fault ?? null, phase ?? null], ...measureOf(budget, scenario) };
  }) as Json;
}
