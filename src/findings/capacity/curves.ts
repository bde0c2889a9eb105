import { max, sort } from "d3-array";
import type { CapacityBudget, CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { BudgetValues } from "../../result/capacity/curve.ts";
import { shareUsed } from "./budget-used.ts";
import { isSameLoad, loadsOf, placeOf, shownLimit } from "./loads.ts";
import { type Option, optionsOf } from "./options.ts";
import { isClusterFull } from "./search-words.ts";

/** The metrics of the budgets at a tested value. */
export interface Point extends Place {
  readonly seeds: number;
  readonly values: BudgetValues;
}

/** What the runs of a search measured. All lists of places are in ascending order. */
export interface Curves {
  readonly today: readonly Point[];
  /** The points of the purchase that the answer names, and its letter. */
  readonly bought: readonly Point[];
  readonly letter: string | undefined;
  readonly marks: readonly (Place & { readonly name: "Today" | "Limit" | "Missed" | "Plan" })[];
  /** The first budget to break, and then the others by how close they come to their limits. */
  readonly budgets: readonly CapacityBudget[];
  /** Ids of the budgets that need no curve, because they are met with a metric of 0 in all runs. */
  readonly alwaysZero: readonly string[];
}

export const isBeyond = (budget: CapacityBudget, value: number | undefined): boolean =>
  value !== undefined && shareUsed(budget)(value) > 1;

/** The data for the charts of a search: each budget's metric over the tested values, for today's system and for the purchase. */
export function curvesOf(result: CapacityResult): Curves {
  const options = optionsOf(result);
  const purchase = options?.purchase;
  const today = todaysPoints(result, options?.all[0]);
  const bought = purchase ? purchasePoints(result, purchase) : [];

  const metricsOf = ({ id }: CapacityBudget) =>
    [...today, ...bought].flatMap(({ values }) => values[id] ?? []);
  const isAlwaysZero = (budget: CapacityBudget) =>
    !isBeyond(budget, 0) && metricsOf(budget).every((metric) => metric === 0);
  const measuredBudgets = result.budgets.filter((budget) => metricsOf(budget).length > 0);
  const budgets = sort(
    measuredBudgets.filter((budget) => !isAlwaysZero(budget)),
    ({ id }) => (id === result.first ? 0 : 1),
    ({ severity }) => (severity === "error" ? 0 : 1),
    (budget) => -(max(metricsOf(budget), shareUsed(budget)) ?? 0),
  );
  const alwaysZero = measuredBudgets.filter(isAlwaysZero).map(({ id }) => id);
  return { today, bought, letter: purchase?.letter, marks: marksOf(result), budgets, alwaysZero };
}

/** The points of the search for the limit, and the plan's run of today's system, if it is comparable and at a new load. */
function todaysPoints(result: CapacityResult, today: Option | undefined): Point[] {
  const { order, system } = result;
  const points = result.status === "not searched" ? [] : testedPoints(result);
  const hasSameFaults = (order?.withoutFaults === undefined) === (system?.withoutFaults === undefined);
  const plannedPoint = today && pointOfOption(result, today);
  if (plannedPoint && hasSameFaults && !pointAt(points, plannedPoint.number)) points.push(plannedPoint);
  return sort(points, ({ number }) => number);
}

/** The purchase at the load that it is for, and at higher loads. */
function purchasePoints(result: CapacityResult, purchase: Option): Point[] {
  const firstPoint = pointOfOption(result, purchase);
  const higherPoints = (result.curve?.points ?? []).map(({ load, values }) => ({
    ...placeOf(load),
    seeds: 1,
    values,
  }));
  return firstPoint ? [firstPoint, ...higherPoints] : higherPoints;
}

/** An option's first cell has its metrics at the load that the options are compared at. */
function pointOfOption({ order, system }: CapacityResult, { cells }: Option): Point | undefined {
  const { values, seeds = 1 } = cells[0] ?? {};
  const load = order?.load ?? system?.larger?.load ?? 0;
  return values && { ...placeOf(load), seeds, values };
}

export const pointAt = (points: readonly Point[], value: number): Point | undefined =>
  points.find(({ number }) => number === value) ?? points.find(({ number }) => isSameLoad(number, value));

export function testedPoints(result: CapacityResult): Point[] {
  const { plan, points, figures: metrics } = result.tested;
  return points.map((point, pointIndex) => {
    const values: [string, number][] = [];
    for (const [index, { id, budgeted }] of metrics.entries()) {
      const metric = point.figures[index];
      if (budgeted && metric) values.push([id, metric.estimate]);
    }
    return {
      number: result.values[pointIndex] ?? 0,
      text: plan.points[pointIndex]?.values[0] ?? "",
      seeds: point.runs.length,
      values: Object.fromEntries(values),
    };
  });
}

/** The named values on the axis of the charts. */
function marksOf(result: CapacityResult): Curves["marks"] {
  const { today, plan } = loadsOf(result);
  const limit = shownLimit(result);
  const firstBudget = result.budgets.find(({ id }) => id === result.first);
  const firstMiss = result.missed ?? firstBudget?.between?.[1];
  const marks: Curves["marks"][number][] = [];
  if (today) marks.push({ name: "Today", ...placeOf(today) });
  if (limit) marks.push({ name: "Limit", ...limit });
  if (limit && firstMiss && !isClusterFull(result)) marks.push({ name: "Missed", ...firstMiss });
  if (plan) marks.push({ name: "Plan", ...placeOf(plan) });
  return sort(marks, ({ number }) => number);
}
