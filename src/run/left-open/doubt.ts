import { isOn } from "../../result/figures/budget-figures.ts";
import { type Figure, type Observation, sliceSpan } from "../../result/figures/figure.ts";
import type { Span } from "../../result/span.ts";
import { BEYOND } from "../../scenario/budgets/loss-rule.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { withMore } from "../../stats/log-bins.ts";
import type { ObservedRun } from "../observe/observed.ts";

/** Something that a run has left open, and that is not in the value of a figure. */
export interface Doubt {
  readonly why: string;
  /** The components and request types that the reason is about. */
  readonly about?: string[];
  /** The figure if it ends badly; undefined if it has no bound. */
  readonly worst?: Figure;
  /** Set if the damage never heals, and only grows in a longer run. */
  readonly isForGood?: true;
  /** Set if the run needs more than `cluster` has. */
  readonly isOfCluster?: true;
  /** Set if the run needs what hardly any machine has, of a component without a limit. No component is overloaded then. */
  readonly isOfNeed?: true;
}

/** Looks for one kind of doubt about a figure that meets its budget. */
export type Source<Of extends Budget = Budget> = (
  budget: Of,
  figure: Figure,
  run: ObservedRun,
) => Doubt | undefined;

/** Whether the period of a figure lasts until the traffic ends. */
export const reachesEnd = (budget: Budget, { toMs }: Figure, { result }: ObservedRun): boolean =>
  !("when" in budget) || budget.when === undefined || toMs >= result.clock.toMs;

/** Whether a figure covers a part of its budget. With `judge: each`, each part has a figure of its own. */
export const coversPart = ({ parts }: Figure, name: string): boolean =>
  parts.some(({ part }) => part === "" || part === name);

export function withSlices(figure: Figure, change: (seen: Observation, slice: Span) => Observation): Figure {
  const parts = figure.parts.map(({ part, slices }) => ({
    part,
    slices: slices.map((seen, i) => change(seen, sliceSpan(figure, i))),
  }));
  return { ...figure, parts };
}

/** A share or a distribution with further simulated samples, all of them bad. */
export const withBadSamples = (
  { max = 0 }: Budget,
  figure: Figure,
  countIn: (slice: Span, samples: number) => number,
): Figure =>
  withSlices(figure, (seen, slice) => {
    if (seen.kind === "level") return seen;
    const more = countIn(slice, seen.samples);
    const samples = seen.samples + more;
    if (seen.kind === "ratio")
      return {
        ...seen,
        samples,
        whole: seen.whole + more,
        part: seen.part + (figure.better === "less" ? more : 0),
      };
    const bins = withMore(seen, Math.max(1, BEYOND * max), more);
    return { ...seen, samples, bins, beyond: (seen.beyond ?? 0) + more };
  });

export const withLevel = (figure: Figure, worst: (level: number) => number): Figure =>
  withSlices(figure, (seen) => (seen.kind === "level" ? { ...seen, value: worst(seen.value ?? 0) } : seen));

/** A share, rate or quantile in which some of the good requests are errors instead. */
export function withErrors(budget: Budget, figure: Figure, errorsIn: (slice: Span) => number): Figure {
  if (isOn(budget, "response time", "quantile")) {
    // Samples can only be added, so it takes more of them to reach the same share.
    return withBadSamples(budget, figure, (slice, samples) => {
      const errors = errorsIn(slice);
      return Math.ceil((errors * samples) / Math.max(1, samples - errors));
    });
  }
  return withSlices(figure, (seen, slice) => {
    if (seen.kind !== "ratio") return seen;
    const errors = errorsIn(slice);
    const part =
      figure.better === "more" ? Math.max(0, seen.part - errors) : Math.min(seen.whole, seen.part + errors);
    return { ...seen, part };
  });
}
