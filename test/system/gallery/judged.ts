import type { VerdictWord } from "../../../src/analysis/check/check-report.ts";
import { Decision } from "../../../src/analysis/check/decide.ts";
import { REPLICATIONS_MIN } from "../../../src/analysis/check/limit.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { townOf } from "./town.ts";

/** The verdicts of a gallery file's budgets, inherited ones included, in a small town. */
export async function judged(file: string, set: readonly string[]): Promise<Record<string, VerdictWord>> {
  return verdictsOf(townOf(file, "", set));
}

/**
 * The verdicts of a scenario's budgets on one run, which counts as all that a verdict takes: they say on which side of its
 * limits each figure is. How far runs scatter is the business of `test/analysis/check`.
 */
export async function verdictsOf(
  scenario: Scenario,
  looks: readonly number[] = [REPLICATIONS_MIN],
): Promise<Record<string, VerdictWord>> {
  const [outcome] = await inProcess().execute([{ scenario, seed: scenario.run.seed }]);
  if (outcome?.kind !== "done") throw new Error(outcome?.kind);
  const decision = new Decision(scenario.budgets, looks);
  for (const runs of looks) decision.see(new Array(runs).fill(outcome.replication));
  return Object.fromEntries(decision.all.map(({ id, verdict }) => [id, verdict]));
}
