import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";
import { sha256Hex } from "../../result/json/sha-256.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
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
 * Their result.json may still differ in other parts of the scenario, such as its prices.
 *
 * @returns SHA-256 in hex
 */
export function jobKey(
  { scenario, seed, k, fromMs, toMs, hasShortWarmUp, until, disturbance, attemptLimitsMs }: Task,
  version: string,
): string {
  const inputs = {
    version,
    scenario: hashes(JSON.stringify(scenario), () =>
      sha256Hex(canonicalJson([simulationHash(scenario), measuredIn(scenario)])),
    ),
    seed,
    k: k ?? null,
    fromMs: fromMs ?? null,
    toMs: toMs ?? null,
    hasShortWarmUp: hasShortWarmUp ?? false,
    ...(until === undefined ? {} : { until: until.map((loss) => ({ ...loss, steps: [...loss.steps] })) }),
    ...(disturbance === undefined ? {} : { disturbance: { ...disturbance } }),
    ...(attemptLimitsMs === undefined ? {} : { attemptLimitsMs: [...attemptLimitsMs] }),
  };
  return sha256Hex(canonicalJson(inputs));
}

/** An architecture's run also depends on the limits: they lengthen its drain, and decide which doubts and assumptions its figures have. */
function measuredIn(scenario: AnyScenario): Json {
  const measures = scenario.budgets.flatMap((budget) =>
    budget.severity === "off" ? [] : { id: budget.id, ...measuresOf(budget, scenario) },
  );
  const budgets = architectureOf(scenario)?.budgets.map(({ confidence: _, ...budget }) => budget);
  return JSON.parse(JSON.stringify({ measures, budgets }));
}
