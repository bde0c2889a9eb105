import type { About } from "../../result/figures/budget-figures.ts";
import type { Observation } from "../../result/figures/figure.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetAbout } from "../../scenario/budgets/budget-on.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import type { BudgetMeasurements, ObservedRun } from "../observe/observed.ts";

/** How a metric is measured in a run, and what it is called. */
export interface Measurement<Of extends Budget> {
  readonly measure: (budget: Of, run: ObservedRun, span: Span) => BudgetMeasurements;
  /** The name without places and periods: "availability of browse requests". */
  readonly name: (budget: Of, scenario: Scenario, result: Result) => string;
}

/** One measurement for each metric of a kind of target. */
export type Measurements<Target extends About> = {
  readonly [Of in BudgetAbout<Target> as Of["figure"]]: Measurement<Of>;
};

/** A single observation for a whole period. */
export const ofWholeRun = (span: Span, seen: Observation): BudgetMeasurements => ({
  span,
  parts: [{ part: "", slices: [seen] }],
});

export const level = (value: number | null): Observation => ({ kind: "level", value, samples: 1 });
