/** The goals of a search that only a failure of the gate can test. */

import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { provokedBudgets } from "../../scenario/budgets/provoked.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { stopsWrites } from "../../scenario/reasoning/failures/primaries.ts";
import { requiredFailures } from "../../scenario/reasoning/failures/required.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { isRequired } from "./budgets.ts";
import { goalsOf } from "./window-budgets.ts";

/** The goals on a database whose writes a row of `survive` stops, in a file without faults. A search needs some other goal. */
export function leftToGate(scenario: Scenario): string[] {
  const provoked = provokedBudgets(scenario);
  if (scenario.faults.length > 0 || provoked.length === 0) return [];
  const rows = requiredFailures(scenario).filter(({ rule, accepted }) => rule === "survive" && !accepted);
  const ids = goalsOf(scenario).flatMap(({ id }) => {
    const budget = provoked.find((one) => one.id === id);
    return budget !== undefined && rows.some(({ failure }) => stopsWrites(failure, budget, scenario))
      ? id
      : [];
  });
  return isRequired({ ...scenario, budgets: scenario.budgets.filter(({ id }) => !ids.includes(id)) })
    ? ids
    : [];
}

/** The limits of a search's runs without a failure. Those that are left to the gate are not required, but share the risk as in a check. */
export function searchLimitsOf(scenario: AnyScenario) {
  const architecture = architectureOf(scenario);
  const left = architecture === undefined ? [] : leftToGate(architecture);
  return limitsOf(scenario).map((limit) =>
    left.includes(limit.id) ? { ...limit, severity: "warn" as const } : limit,
  );
}
