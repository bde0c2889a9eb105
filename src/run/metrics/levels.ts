import type { Subject } from "../../result/figures/budget-figures.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Observation } from "../../result/figures/figure.ts";
import { highestLevel, type LevelOf, REPLICA_LAG } from "../../result/figures/part-levels.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { spanInSeries } from "../../scenario/budgets/own-windows.ts";
import { namesOfParts } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { needsSets } from "../../scenario/services/work.ts";
import { type BudgetMeasurements, type ObservedRun, slicesOf } from "../observe/observed.ts";
import { periodMeter } from "../observe/period-levels.ts";

export type LevelBudget = BudgetOn<Subject, "peak">;

/** Corrects the highest level of some parts in a slice of the measured period. */
type Correction = (seen: Observation, parts: readonly string[], slice: Span, period: Span) => Observation;

/** The highest level of parts within the time that the budget covers. */
export function observeLevels(
  budget: LevelBudget,
  run: ObservedRun,
  whole: Span,
  of: LevelOf,
  corrected: Correction = (seen) => seen,
): BudgetMeasurements {
  const { params } = run.world;
  const span = spanInSeries(budget, whole, params);
  const asked = askedParts(budget, params.scenario);
  const groups = budget.judge === "each" ? asked.map((part) => [part]) : [asked];
  const inPeriod = periodMeter(budget, run);
  // A file with a single set does not know that set's name.
  const hasUnnamedSet = params.scenario.sets.count === 1 && figureHas(budget, "about", "messages");
  const highestIn = (group: readonly string[], slice: Span) => {
    const seen = inPeriod(slice, (view, within) => highestLevel(view, of, new Set(group), within));
    const level = corrected(seen, group, slice, span);
    return hasUnnamedSet && level.kind === "level" ? { ...level, part: "" } : level;
  };
  const parts = groups.map((group) => ({
    part: budget.judge === "each" ? (group[0] ?? "") : "",
    slices: slicesOf(span, budget.slices?.each).map((slice) => highestIn(group, slice)),
  }));
  return { span, parts };
}

export const replicaLagOf = ({ except }: BudgetOn<"replica lag">): LevelOf => ({
  ...REPLICA_LAG,
  partOf: (replica) => (except?.includes(replica) ? undefined : REPLICA_LAG.partOf(replica)),
});

export function askedParts(budget: LevelBudget, scenario: Scenario): readonly string[] {
  if (figureHas(budget, "about", "components")) return budget.parts ?? namesOfParts(budget.of, scenario);
  if (figureHas(budget, "about", "database") && budget.sets === undefined)
    return budget.of === undefined
      ? [
          ...(needsSets(scenario) ? namesOfParts("sets", scenario) : []),
          ...Object.keys(scenario.databases ?? {}),
        ]
      : [budget.of];
  return budget.sets ?? namesOfParts("sets", scenario);
}
