import type { Figure, Replication } from "../../result/figures/figure.ts";
import type { AnyScenario } from "../scenario.ts";
import { checkAny } from "../schema/check-tree.ts";

/** Prefix for the ids of another scenario's budgets. It cannot occur in a file, where ids have no spaces. */
const MARK = "of B ";

interface ScenarioWithBudgets {
  scenario: AnyScenario;
  /** Budgets that cannot be measured in this scenario, by id, with the reason: for instance, it has no fault of that name. */
  misfits: ReadonlyMap<string, string>;
}

/** Adds another scenario's budgets to a scenario, so that its runs measure them, too. This does not change the simulation. */
export function withBudgetsOf(scenario: AnyScenario, budgets: AnyScenario["budgets"]): ScenarioWithBudgets {
  const marked = budgets.map((budget) => ({ ...budget, id: `${MARK}${budget.id}` }));
  const extended = (more: readonly object[]) =>
    ({ ...scenario, budgets: [...scenario.budgets, ...more] }) as AnyScenario;
  const all = extended(marked);
  const misfits = new Map<string, string>();
  for (const { path, complaint } of checkAny(all)) {
    const budget = budgets[Number(path[1]) - scenario.budgets.length];
    if (path[0] !== "budgets" || budget === undefined || misfits.has(budget.id)) continue;
    misfits.set(budget.id, `${path.slice(2).join(".")}: expected ${complaint.expected}`);
  }
  return { scenario: extended(marked.filter((_, i) => !misfits.has(budgets[i]?.id ?? ""))), misfits };
}

/** Separates the figures of such runs: for the scenario's own budgets, and for the other scenario's budgets with their original ids. */
export function separateFigures(replications: readonly Replication[]): Record<"own" | "also", Replication[]> {
  const isMarked = ({ id }: Figure) => id.startsWith(MARK);
  return {
    own: replications.map((run) => ({ ...run, budgets: run.budgets.filter((figure) => !isMarked(figure)) })),
    also: replications.map((run) => ({
      ...run,
      budgets: run.budgets
        .filter(isMarked)
        .map((figure) => ({ ...figure, id: figure.id.slice(MARK.length) })),
    })),
  };
}
