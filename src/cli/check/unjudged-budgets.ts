import { hasGate } from "../../analysis/whole-check/terms.ts";
import { whyNoQuantile } from "../../scenario/budgets/unknown-spread.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import type { Checkable } from "../engine.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Names the budgets that a search leaves out, because they have no verdict at any load. */
export async function noteUnjudgedGoals(scenario: AnyScenario, { stderr }: Terminal): Promise<void> {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return;
  for (const budget of architecture.budgets) {
    const why = whyNoQuantile(budget, architecture);
    if (why !== undefined) await stderr.write(`Note: budget “${budget.id}” is left out: ${why}\n`);
  }
}

/** For commands that give verdicts on budgets only. */
export async function noteUnjudgedGate({ file, scenario }: Checkable, { stderr }: Terminal): Promise<void> {
  if (hasGate({ scenario }))
    await stderr.write(`${file}: this command ignores the failure gate; hongbao check tests it\n`);
}
