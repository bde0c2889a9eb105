/** Decides whether a budget's metric clearly differs between 1/1 and a coarse scale. */
import { mean, variance } from "d3-array";
import type { Budget, Figure } from "./budgets.ts";
import type { Values } from "./runs.ts";

export type Metric = Figure | "full responses";
export type Bias = "none" | "optimistic" | "pessimistic";

export interface Difference {
  readonly budget: string;
  readonly metric: Metric;
  readonly bias: Bias;
  /** Means of the seeds. An availability is given as its share of errors, so more is always worse. */
  readonly real: number;
  readonly scaled: number;
}

/** A difference matters if it reaches both the factor and the amount. Times are in ms. */
export const MATTERS: Record<Metric, { factor: number; amount: number }> = {
  availability: { factor: 1.5, amount: 0.002 },
  "full responses": { factor: 1.5, amount: 0.02 },
  latency: { factor: 1.25, amount: 50 },
  queueAge: { factor: 1.25, amount: 500 },
  lag: { factor: 1.25, amount: 500 },
  lostWrites: { factor: 1.5, amount: 0.5 },
  recovery: { factor: 1.25, amount: 3000 },
  timeToMask: { factor: 1.25, amount: 500 },
  utilisation: { factor: 1, amount: 0.05 },
};
export const METRICS = Object.keys(MATTERS) as Metric[];

/** A smaller difference may be chance. */
export const STANDARD_ERRORS = 3;
/** Fewer scaled runs with a value tell too little about its variance. */
export const SEEDS_MIN = 3;

/** Returns `undefined` if too few runs have a value. */
export function differenceOf(
  budget: Budget,
  realRuns: readonly Values[],
  scaledRuns: readonly Values[],
): Difference | undefined {
  const realValues = impactsOf(budget, realRuns);
  const scaledValues = impactsOf(budget, scaledRuns);
  const real = mean(realValues);
  const scaled = mean(scaledValues);
  if (real === undefined || scaled === undefined || scaledValues.length < SEEDS_MIN) return undefined;
  const metric = metricOf(budget);
  const { factor, amount } = MATTERS[metric];
  const standardError = Math.sqrt(varianceOfMean(realValues) + varianceOfMean(scaledValues));
  const margin = Math.max(amount, (factor - 1) * Math.min(real, scaled), STANDARD_ERRORS * standardError);
  return { budget: budget.id, metric, bias: biasOf(scaled - real, margin), real, scaled };
}

export const metricOf = ({ answers, figure }: Budget): Metric =>
  answers === "full" ? "full responses" : figure;

function biasOf(excess: number, margin: number): Bias {
  if (Math.abs(excess) < margin) return "none";
  return excess < 0 ? "optimistic" : "pessimistic";
}

const varianceOfMean = (values: readonly number[]): number => (variance(values) ?? 0) / values.length;

export function impactsOf({ id, figure }: Budget, runs: readonly Values[]): number[] {
  const values = runs.flatMap((values) => values[id] ?? []);
  return figure === "availability" ? values.map((share) => 1 - share) : values;
}
