import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { BaselineFigure } from "../../../result/compare/baseline.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import { canonicalJson, type Json } from "../../../result/json/canonical-json.ts";
import { jackknifed } from "../estimate.ts";
import { figuresByKey } from "../figures-of-runs.ts";
import type { Limit } from "../limit.ts";

/**
 * The figures of several runs in the form of a baseline, without figures that have too few samples.
 *
 * @param budgets the budgets whose figures are stored
 */
export function baselineFigures(
  replications: readonly Replication[],
  budgets: readonly Limit[] = [],
): BaselineFigure[] {
  const measured = new Map(budgets.map(({ id, measures }) => [id, measures]));
  return [...figuresByKey(replications)].flatMap(([key, figures]): BaselineFigure[] => {
    const [figure] = figures;
    const found = figures.length === replications.length ? jackknifed(figures) : undefined;
    if (figure === undefined || found === undefined) return [];
    const { value, without, each, samples, trials } = found;
    const kind = key.startsWith("budgets/") ? "budgets" : "figures";
    const measures = kind === "budgets" ? measured.get(budgetIdOf(figure)) : undefined;
    return [
      {
        of: kind,
        id: figure.id,
        text: figure.text,
        unit: figure.unit,
        value,
        each: each.map((own) => (Number.isNaN(own) ? null : own)),
        without: [...without],
        samples,
        trials: [...trials],
        ...(measures === undefined ? {} : { measures: { ...measures } }),
      },
    ];
  });
}

/** Number of figures in a baseline that exist now, too, and of those that differ in any digit. */
export function differingFigures(
  then: readonly BaselineFigure[],
  now: readonly BaselineFigure[],
): { both: number; differing: string[] } {
  const both = then.flatMap((before) => {
    const after = now.find(
      ({ of, id, measures }) =>
        of === before.of && id === before.id && isSameMeasure(before.measures ?? measures, measures),
    );
    return after === undefined ? [] : [{ before, after }];
  });
  const differing = both.filter(({ before, after }) => !isSameFigure(before, after));
  return { both: both.length, differing: differing.map(({ before: { of, id } }) => `${of}/${id}`) };
}

/** Whether two budgets measure the same figure, whatever the order of their keys. */
export function isSameMeasure(a: BaselineFigure["measures"], b: BaselineFigure["measures"]): boolean {
  return canonicalJson((a ?? null) as Json) === canonicalJson((b ?? null) as Json);
}

export function isSameFigure(a: BaselineFigure, b: BaselineFigure): boolean {
  const values = ({ value, each, without, samples, trials }: BaselineFigure) =>
    JSON.stringify([value, each, without, samples, trials]);
  return values(a) === values(b);
}
