import { INCREASE_LIMITS } from "../../result/compare/increase-limits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Measures } from "../../result/figures/measures.ts";
import { byKind } from "../by-kind.ts";
import { curvesOf } from "../parts/traffic.ts";
import type { AnyScenario, Budget, Scenario } from "../scenario.ts";
import { lossRuleOf } from "./loss-rule.ts";

/** A budget of any kind. If it has `measures`, they were resolved in its own file, and hold in any scenario that it is added to. */
export type AnyBudget = AnyScenario["budgets"][number] & { readonly measures?: Measures | undefined };

/** Keys that select neither the metric, nor its scope or period. */
const JUDGING: readonly string[] = [
  "id",
  "max",
  "min",
  ...INCREASE_LIMITS,
  "severity",
  "confidence",
  "doubt",
  "errors",
];

/** Describes what a budget measures. Faults and rounds are identified by their position, not by their name. */
export function measuresOf(budget: AnyBudget, scenario: AnyScenario): Measures {
  if (budget.measures !== undefined) return budget.measures;
  const scope = Object.entries(budget).filter(
    ([key, value]) => !JUDGING.includes(key) && value !== undefined,
  );
  return byKind<AnyScenario, Measures>(scenario, {
    architecture: (architecture) => {
      const losses = lossRuleOf(budget as Budget, architecture);
      const threshold = thresholdOf(budget as Budget);
      return {
        ...withPositions(scope, architecture),
        ...(losses && { losses }),
        ...(threshold !== undefined && { threshold }),
      };
    },
    lab: () => Object.fromEntries(scope),
  });
}

/** A slice with few responses counts if enough of them are above `max`. A slice of the drain counts unless its load is below `min`. */
function thresholdOf(budget: Budget): number | undefined {
  if (isOn(budget, "response time", "quantile"))
    return budget.slices || budget.judge === "worst" ? budget.max : undefined;
  return isOn(budget, "load") && budget.slices ? budget.min : undefined;
}

function withPositions(members: readonly [string, unknown][], scenario: Scenario): Record<string, unknown> {
  const { faults, traffic } = scenario;
  const positionOf = (key: string, value: unknown): unknown => {
    switch (key) {
      case "when":
        return withPositions(Object.entries(value as object), scenario);
      case "fault":
      case "during":
      case "after":
        return positions(faults, ({ name, kind }) => (name ?? kind) === value);
      case "phase":
        return curvesOf(traffic).map(([, { rounds }]) => positions(rounds, ({ name }) => name === value));
      default:
        return value;
    }
  };
  return Object.fromEntries(members.map(([key, value]) => [key, positionOf(key, value)]));
}

function positions<T>(list: readonly T[], matches: (item: T) => boolean): number[] {
  return list.flatMap((item, i) => (matches(item) ? [i] : []));
}
