import { MORE_SEEDS, settingText } from "../../findings/compare/better-side.ts";
import { byNotice } from "../../findings/compare/noticed.ts";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import type { Answer } from "../../result/schema/answer.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { meanInterval } from "../../stats/interval.ts";
import { escapeControls, shorten } from "../safe-text.ts";
import { listText } from "../words.ts";

interface RankedPoint {
  readonly at: number;
  /** Budgets that are missed by the estimate. */
  readonly broken: readonly string[];
}

/** Points with figures, and their missed budgets. Points with few missed budgets come first, then those that users prefer. */
function rankedPoints({ plan, figures, points }: SweepResult): RankedPoint[] {
  const all = points.flatMap(({ figures: of }, at): RankedPoint[] => {
    if (of.every((figure) => figure === null)) return [];
    const broken = figures.flatMap(({ id, budgeted }, f) => {
      const limit = plan.points[at]?.limits.find((limit) => limit.id === budgetIdOf({ id }));
      const value = of[f]?.estimate;
      if (!budgeted || limit === undefined || value === undefined) return [];
      return value > (limit.max ?? value) || value < (limit.min ?? value) ? [id] : [];
    });
    return [{ at, broken }];
  });
  return all.sort(
    (point, other) => point.broken.length - other.broken.length || compareByFigure(point.at, other.at),
  );

  /** Compares two points by the figure that users notice first, among the figures that differ between them. */
  function compareByFigure(one: number, other: number): number {
    const [first] = differingFigures({ figures, points }, one, other);
    return first === undefined ? one - other : first.b > first.a === (first.better === "more") ? 1 : -1;
  }
}

/** The figures that differ between two points, in the order in which users notice them. */
function differingFigures(
  { figures, points }: Pick<SweepResult, "figures" | "points">,
  one: number,
  other: number,
) {
  return figures
    .flatMap((figure, f) => {
      const a = points[one]?.figures[f]?.estimate;
      const b = points[other]?.figures[f]?.estimate;
      return a === undefined || b === undefined || a === b ? [] : [{ ...figure, f, a, b }];
    })
    .sort(byNotice);
}

/** The index of the best point of a sweep; undefined if no points differ, or if chance may have chosen it. */
export function bestPoint(result: SweepResult): number | undefined {
  const all = rankedPoints(result);
  return isSure(result, all) ? all[0]?.at : undefined;
}

/**
 * Whether the best point is significantly better than the next different point: under the same seeds, the deciding figure differs
 * by more than a 95 % interval.
 */
function isSure(result: SweepResult, [best, ...others]: readonly RankedPoint[]): boolean {
  if (best === undefined) return false;
  const next = others.find(({ at }) => differingFigures(result, at, best.at).length > 0);
  if (next === undefined) return false;
  const isBudget = next.broken.length > best.broken.length;
  const [decisive] = differingFigures(result, next.at, best.at).filter(
    ({ id }) => !isBudget || (next.broken.includes(id) && !best.broken.includes(id)),
  );
  if (decisive === undefined) return false;
  const { f, a, b } = decisive;
  const bySeed = ({ at }: RankedPoint) => result.points[at]?.runs.map(({ figures }) => figures[f]) ?? [];
  const beside = bySeed(next);
  const apart = bySeed(best).flatMap((own, i) => {
    const other = beside[i];
    return typeof own === "number" && typeof other === "number" ? [(own - other) * Math.sign(b - a)] : [];
  });
  return meanInterval(apart).low > 0;
}

/** The best point, its budgets, and its distance from the worst point. Terminal and page share this answer. */
export function bestOfSweep(result: SweepResult): Answer {
  const { plan, figures } = result;
  const all = rankedPoints(result);
  const best = all[0];
  const worst = all.at(-1);
  if (best === undefined || worst === undefined)
    return { tone: "warn", headline: "No point has data.", details: [] };
  const values = (at: number): string =>
    listText(
      (plan.points[at]?.values ?? []).map((value, i) =>
        escapeControls(settingText(plan.axes[i] ?? "", value)),
      ),
    );
  const budgets = figures.filter(({ budgeted }) => budgeted).length;
  const points = plan.points.length;
  const within = all.filter(({ broken }) => broken.length === 0);
  const reasons = within.flatMap(({ at }) => result.points[at]?.unsettled ?? []);
  const keep = within.length - reasons.length;
  const kept =
    budgets === 0 || (keep === 0 && reasons.length > 0)
      ? []
      : keep === 0
        ? [`No point meets all budgets; the best misses ${best.broken.length} of ${budgets}.`]
        : keep === points
          ? ["Every point meets all budgets."]
          : [`${keep} of ${points} points ${keep === 1 ? "meets" : "meet"} all budgets.`];
  if (reasons[0] !== undefined)
    kept.push(
      `Budgets are undecided at ${reasons.length} of ${points} points: ${escapeControls(reasons[0])}.`,
    );
  const isBad = budgets > 0 && within.length === 0;
  const tone = isBad ? "bad" : "plain";
  if (best === worst)
    return { tone, headline: `Only one point has data: ${values(best.at)}.`, details: kept };
  const [first] = differingFigures(result, worst.at, best.at);
  if (first === undefined) return { tone, headline: "All points give the same results.", details: kept };
  const against = `${nameText(first.text)}: ${figureText(first.b, first.unit, first.a)}, compared with ${figureText(first.a, first.unit, first.b)} at the worst point (${values(worst.at)}).`;
  const sure = isSure(result, all);
  return {
    tone: isBad ? "bad" : sure && result.points[best.at]?.unsettled === undefined ? "good" : "warn",
    headline: `${sure ? "Best" : "Perhaps best"} for users: ${values(best.at)}.`,
    details: [...kept, against, ...(sure ? [] : [MORE_SEEDS])],
  };
}

function nameText(text: string): string {
  return capitalised(shorten(escapeControls(inPlainWords(text)), 90));
}
