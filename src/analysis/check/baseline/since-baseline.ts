import type { Baseline, BaselineFigure } from "../../../result/compare/baseline.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import { figureKey } from "../figures-of-runs.ts";
import type { Limit } from "../limit.ts";
import type { Earlier } from "./judge-increases.ts";
import { baselineFigures, isSameFigure, isSameMeasure } from "./measure.ts";

/**
 * The figures of a baseline next to the present figures. Budgets are matched by the measured figure, so they may have been renamed. A
 * new budget may match a standard figure.
 *
 * @param replications with the baseline's seeds, in its order
 * @param budgets the present budgets
 */
export function sinceBaseline(
  baseline: Baseline,
  replications: readonly Replication[],
  budgets: readonly Limit[],
): Earlier {
  const then = byKey(baseline.figures);
  const now = byKey(baselineFigures(replications, budgets));
  return {
    since: "since the baseline",
    whole: "the baseline",
    ofSeeds: (seeds) => `a baseline of ${seeds} seeds`,
    replications: [],
    pairOf: (budget, { id }) => {
      const own = { before: ownFigure(baseline, budget, id, now), now: now.get(figureKey("budgets", id)) };
      const everyRun = figureKey("figures", budget.inEveryRun ?? "");
      const { before, now: after } =
        own.before === undefined ? { before: then.get(everyRun), now: now.get(everyRun) } : own;
      if (before !== undefined && after !== undefined)
        return { before, now: after, isExact: isSameFigure(before, after) };
      return own.now === undefined ? undefined : LACKING;
    },
  };
}

const LACKING =
  "the baseline does not have this metric: the budget is new, or there were too few samples. To add it, run `hongbao baseline write`";

/**
 * The earlier figure of a budget: that of the same id, or else of another budget that measures the same. Budgets of older files, which
 * do not describe their figures, are matched by id.
 */
function ownFigure(
  { figures }: Baseline,
  { measures }: Limit,
  id: string,
  now: ReadonlyMap<string, BaselineFigure>,
): BaselineFigure | undefined {
  const alike = figures.filter(({ of, ...figure }) => {
    if (of !== "budgets") return false;
    if (figure.measures === undefined || measures === undefined) return figure.id === id;
    return partOf(figure.id) === partOf(id) && isSameMeasure(figure.measures, measures);
  });
  const own = now.get(figureKey("budgets", id));
  const isUsable = (figure: BaselineFigure) =>
    !countsDifferently(own, now.get(figureKey("budgets", figure.id)));
  return alike.find((figure) => figure.id === id) ?? alike.find(isUsable);
}

/** Two budgets on the same figure can differ in the same runs, because only a latency with a `max` counts errors as too slow. */
function countsDifferently(a: BaselineFigure | undefined, b: BaselineFigure | undefined): boolean {
  return a !== undefined && b !== undefined && isSameMeasure(a.measures, b.measures) && !isSameFigure(a, b);
}

/** The part of an id, if each part is judged: "[sh]" in "fast[sh]". */
function partOf(id: string): string {
  return /\[.*$/.exec(id)?.[0] ?? "";
}

function byKey(figures: readonly BaselineFigure[]): Map<string, BaselineFigure> {
  return new Map(figures.map((figure) => [figureKey(figure.of, figure.id), figure]));
}
