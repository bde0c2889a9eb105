import { max, sort } from "d3-array";
import type { CapacityBudget, CapacityResult, Place } from "../../result/capacity/capacity-result.ts";
import type { BudgetValues } from "../../result/capacity/curve.ts";
import { shareUsed } from "./budget-used.ts";
import { isSameLoad, loadsOf, placeOf, shownLimit } from "./loads.ts";
import { type Option, optionsOf } from "./options.ts";
import { isClusterFull, numbersOf } from "./search-words.ts";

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

export function curvesOf(result: CapacityResult): Curves {
  const { order, system, curve, first } = result;
  const { all, purchase } = optionsOf(result) ?? {};
  const pointOf = (option: Option | undefined): Point[] => {
    const { values, seeds = 1 } = option?.cells[0] ?? {};
    return values ? [{ ...placeOf((order ?? system?.larger)?.load ?? 0), seeds, values }] : [];
  };
  const tested = testedPoints(result);
  const hasSameFaults = !order?.withoutFaults === !system?.withoutFaults;
  const planned = pointOf(all?.[0]).filter(({ number }) => hasSameFaults && !pointAt(tested, number));
  const today = sort([...tested, ...planned], ({ number }) => number);
  const further = (purchase && curve?.points) ?? [];
  const bought = [
    ...pointOf(purchase),
    ...further.map(({ load, values }) => ({ ...placeOf(load), seeds: 1, values })),
  ];
  const valuesOf = ({ id }: CapacityBudget) =>
    [...today, ...bought].flatMap(({ values }) => values[id] ?? []);
  const measured = result.budgets.filter((budget) => valuesOf(budget).length > 0);
  const isZero = (budget: CapacityBudget) =>
    !isBeyond(budget, 0) && valuesOf(budget).every((value) => value === 0);
  return {
    today,
    bought,
    letter: purchase?.letter,
    marks: marksOf(result),
    budgets: sort(
      measured.filter((budget) => !isZero(budget)),
      ({ id, severity }) => (id === first ? 0 : severity === "error" ? 1 : 2),
      (budget) => -(max(valuesOf(budget), shareUsed(budget)) ?? 0),
    ),
    alwaysZero: measured.filter(isZero).map(({ id }) => id),
  };
}

export const pointAt = (points: readonly Point[], at: number): Point | undefined =>
  points.find(({ number }) => number === at) ?? points.find(({ number }) => isSameLoad(number, at));

export function testedPoints(result: CapacityResult): Point[] {
  const { plan, points, figures } = result.tested;
  return points.map((point, i) => ({
    number: numbersOf(result)[i] ?? 0,
    text: plan.points[i]?.values[0] ?? "",
    seeds: point.runs.length,
    values: Object.fromEntries(
      figures.flatMap(({ id, budgeted }, at) => {
        const figure = point.figures[at];
        return budgeted && figure ? [[id, figure.estimate]] : [];
      }),
    ),
  }));
}

function marksOf(result: CapacityResult): Curves["marks"] {
  const { today, plan } = loadsOf(result);
  const limit = shownLimit(result);
  const first = result.budgets.find(({ id }) => id === result.first);
  const places = [
    ["Today", today && placeOf(today)],
    ["Limit", limit],
    ["Missed", limit && !isClusterFull(result) && (result.missed ?? first?.between?.[1])],
    ["Plan", plan && placeOf(plan)],
  ] as const;
  return sort(
    places.flatMap(([name, place]) => (place ? [{ name, ...place }] : [])),
    ({ number }) => number,
  );
}
