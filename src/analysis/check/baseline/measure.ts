import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { BaselineFigure } from "../../../result/compare/baseline.ts";
import type { Figure, Replication } from "../../../result/figures/figure.ts";
import { withoutErrors } from "../../../result/figures/latency-errors.ts";
import { isComparable, isSameScope } from "../../../result/figures/measures.ts";
import { jackknifed } from "../estimate.ts";
import { describedIn, figuresByKey } from "../figures-of-runs.ts";

/** The figures of several runs in the form of a baseline, without figures that have too few samples. */
export function baselineFigures(replications: readonly Replication[]): BaselineFigure[] {
  return [...figuresByKey(replications)].flatMap(([key, figures]) =>
    figures.length === replications.length
      ? (baselineFigure(key.startsWith("budgets/") ? "budgets" : "figures", figures) ?? [])
      : [],
  );
}

/** One figure of several runs; undefined if it has too few samples. */
export function baselineFigure(
  of: BaselineFigure["of"],
  figures: readonly Figure[],
): BaselineFigure | undefined {
  const [figure] = figures;
  const values = valuesOf(figures);
  if (figure === undefined || values === null) return undefined;
  const { id, text, unit } = figure;
  const described = describedIn(figures);
  const responses = described.lossesCountAsMs !== undefined && {
    responses: valuesOf(figures.map(withoutErrors)),
  };
  return { of, id, text, unit, ...values, ...described, ...responses };
}

function valuesOf(figures: readonly Figure[]) {
  const found = jackknifed(figures);
  if (found === undefined) return null;
  const { value, without, each, samples, trials } = found;
  return {
    value,
    each: each.map((own) => (Number.isNaN(own) ? null : own)),
    without: [...without],
    samples,
    trials: [...trials],
  };
}

/** Number of figures in a baseline that exist now, too, and of those that differ in any digit. */
export function differingFigures(
  then: readonly BaselineFigure[],
  now: readonly BaselineFigure[],
): { both: number; differing: string[] } {
  const both = then.flatMap((before) => {
    const after = now.find((figure) => figure.id === before.id && isEarlierValue(before, figure));
    return after === undefined ? [] : [{ before, after }];
  });
  const differing = both.filter(({ before, after }) => !isSameFigure(before, after));
  return { both: both.length, differing: differing.map(({ before: { of, id } }) => `${of}/${id}`) };
}

/** Whether a stored figure measures the same as a present one. Figures without a description are matched by id. */
export function isEarlierValue(before: BaselineFigure, now: BaselineFigure): boolean {
  if (before.of !== now.of) return false;
  if (before.measures === undefined || now.measures === undefined) return before.id === now.id;
  if (partOf(before.id) !== partOf(now.id)) return false;
  return isSameFigure(before, now) ? isSameScope(before.measures, now.measures) : isComparable(before, now);
}

/** The part of an id, if each part is judged: "[sh]" in "fast[sh]". */
const partOf = (id: string): string => id.slice(budgetIdOf({ id }).length);

export function isSameFigure(a: BaselineFigure, b: BaselineFigure): boolean {
  const values = ({ value, each, without, samples, trials }: BaselineFigure) =>
    JSON.stringify([value, each, without, samples, trials]);
  return values(a) === values(b);
}
