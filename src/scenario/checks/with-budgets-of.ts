import type { Replication } from "../../result/figures/figure.ts";
import { type AnyBudget, measuresOf } from "../budgets/measures-of.ts";
import { architectureOf } from "../by-kind.ts";
import type { AnyScenario } from "../scenario.ts";
import { checkAny } from "./check-tree.ts";

/** Prefix for the ids of another scenario's budgets. It cannot occur in a file, where ids have no spaces. */
const MARK = "of the other side ";

interface ScenarioWithBudgets {
  scenario: AnyScenario;
  /** Budgets that cannot be measured in this scenario, by id, with the reason: for instance, it has no fault of that name. */
  misfits: ReadonlyMap<string, string>;
}

export const isOfOtherSide = ({ id }: { readonly id: string }): boolean => id.startsWith(MARK);

/** Adds another scenario's budgets to a scenario, so that its runs measure them, too. Each budget measures what it does in its own file. */
export function withBudgetsOf(scenario: AnyScenario, other: AnyScenario): ScenarioWithBudgets {
  const own: readonly AnyBudget[] = scenario.budgets;
  const wanted = (other.budgets as readonly AnyBudget[]).filter(({ severity }) => severity !== "off");
  const misfits = new Map<string, string>();
  const moved = wanted.flatMap((budget) => {
    const onClock = onClockOf(scenario, budget, other);
    if (onClock === undefined) misfits.set(budget.id, AMBIGUOUS);
    return onClock ? [{ ...onClock, measures: measuresOf(budget, other) }] : [];
  });
  const withBudgets = (budgets: readonly AnyBudget[]) => ({ ...scenario, budgets }) as AnyScenario;
  const marked = (budget: AnyBudget): AnyBudget => ({ ...budget, id: `${MARK}${budget.id}` });
  for (const { path, complaint } of checkAny(withBudgets([...own, ...moved.map(marked)]))) {
    const budget = moved[Number(path[1]) - own.length];
    if (path[0] === "budgets" && budget !== undefined)
      misfits.getOrInsert(budget.id, `${path.slice(2).join(".")}: expected ${complaint.expected}`);
  }
  const added = moved.filter(({ id }) => !misfits.has(id)).map(marked);
  const resolved = own.map((budget) =>
    budget.severity === "off" ? budget : { ...budget, measures: measuresOf(budget, scenario) },
  );
  return { scenario: withBudgets([...resolved, ...added]), misfits };
}

const AMBIGUOUS = "when: the runs start at different times, so add this budget to both files";
const DAY_MS = 86_400_000;

/**
 * A budget in a scenario that starts at another time; undefined if its period is ambiguous there. The period may have been written as durations,
 * with a date, or as times of day. A budget of the same id in that scenario tells which. Runs that do not overlap leave only durations.
 */
function onClockOf(scenario: AnyScenario, budget: AnyBudget, source: AnyScenario): AnyBudget | undefined {
  const periodOf = (some?: AnyBudget) => (some && "when" in some ? some.when : undefined) ?? {};
  const when = periodOf(budget);
  const ends = (["from", "to"] as const).filter((end) => when[end] !== undefined);
  if (ends.length === 0) return budget;
  const startOf = (some: AnyScenario) => Date.parse(`${architectureOf(some)?.run.from}Z`);
  const laterMs = startOf(source) - startOf(scenario);
  const shifts = [0, laterMs, laterMs - DAY_MS * Math.round(laterMs / DAY_MS)];
  const readings = shifts.map((ms) => Object.fromEntries(ends.map((end) => [end, (when[end] ?? 0) + ms])));
  const twin = periodOf(scenario.budgets.find(({ id }) => id === budget.id));
  const isTwin = (["from", "to"] as const).every((end) =>
    readings.some((reading) => reading[end] === twin[end]),
  );
  if (isTwin) return { ...budget, when: twin } as AnyBudget;
  const longestMs = Math.max(...[scenario, source].map((some) => architectureOf(some)?.run.to ?? 0));
  return shifts.every((ms) => ms === 0 || Math.abs(ms) >= longestMs) ? budget : undefined;
}

/** Separates the figures of such runs: for the scenario's own budgets, and for the other scenario's budgets with their original ids. */
export function separateFigures(replications: readonly Replication[]): Record<"own" | "also", Replication[]> {
  return {
    own: replications.map((run) => ({
      ...run,
      budgets: run.budgets.filter((figure) => !isOfOtherSide(figure)),
    })),
    also: replications.map((run) => ({
      ...run,
      budgets: run.budgets
        .filter(isOfOtherSide)
        .map((figure) => ({ ...figure, id: figure.id.slice(MARK.length) })),
    })),
  };
}
