import { zip } from "d3-array";
import { MORE_SEEDS } from "../../findings/compare/better-side.ts";
import { byNotice } from "../../findings/compare/noticed.ts";
import { settingText } from "../../findings/compare/setting-text.ts";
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
  /** Its index among the points of the sweep. */
  readonly index: number;
  /** The ids of the metrics (`figures`) whose estimate misses a budget. */
  readonly missed: readonly string[];
}

/** The best point, its budgets, and its distance from the worst point. Terminal and page share this answer. */
export function bestOfSweep(result: SweepResult): Answer {
  const ranked = rankedPoints(result);
  const best = ranked[0];
  const worst = ranked.at(-1);
  if (best === undefined || worst === undefined)
    return { tone: "warn", headline: "No point has data.", details: [] };
  const details = budgetSentences(result, ranked, best);
  const bestSettings = settingsText(result, best);
  const missesBudget = best.missed.length > 0;
  const tone = missesBudget ? "bad" : "plain";
  if (best === worst) return { tone, headline: `Only one point has data: ${bestSettings}.`, details };
  const [difference] = differences(result, worst, best);
  if (difference === undefined) return { tone, headline: "All points give the same results.", details };

  const { text, unit, a: worstValue, b: bestValue } = difference;
  const bestText = figureText(bestValue, unit, worstValue);
  const worstText = figureText(worstValue, unit, bestValue);
  details.push(
    `${nameText(text)}: ${bestText}, compared with ${worstText} at the worst point (${settingsText(result, worst)}).`,
  );
  const isSure = isSignificantlyBest(result, ranked);
  if (!isSure) details.push(MORE_SEEDS);
  const headline = `${isSure ? "Best" : "Perhaps best"} for users: ${bestSettings}.`;
  if (missesBudget) return { tone, headline, details };
  const isDecided = result.points[best.index]?.unsettled === undefined;
  return { tone: isSure && isDecided ? "good" : "warn", headline, details };
}

/** The index of the best point of a sweep; undefined if no points differ, or if chance may have chosen it. */
export function bestPoint(result: SweepResult): number | undefined {
  const ranked = rankedPoints(result);
  return isSignificantlyBest(result, ranked) ? ranked[0]?.index : undefined;
}

/** The points with data, the best first. Fewer missed budgets are better. After that, the metric that users notice first decides. */
function rankedPoints(result: SweepResult): RankedPoint[] {
  const byFirstDifference = (point: RankedPoint, other: RankedPoint): number => {
    const [difference] = differences(result, point, other);
    if (difference === undefined) return point.index - other.index;
    const isOtherHigher = difference.b > difference.a;
    return isOtherHigher === (difference.better === "more") ? 1 : -1;
  };
  return [...result.points.keys()]
    .filter((index) => result.points[index]?.figures.some((metric) => metric !== null))
    .map((index) => ({ index, missed: missedMetrics(result, index) }))
    .sort((point, other) => point.missed.length - other.missed.length || byFirstDifference(point, other));
}

function missedMetrics({ plan, figures, points }: SweepResult, index: number): string[] {
  const missed = figures.filter(({ id, budgeted }, column) => {
    const limit = plan.points[index]?.limits.find((limit) => limit.id === budgetIdOf({ id }));
    const value = points[index]?.figures[column]?.estimate;
    if (!budgeted || limit === undefined || value === undefined) return false;
    return value > (limit.max ?? Infinity) || value < (limit.min ?? -Infinity);
  });
  return missed.map(({ id }) => id);
}

/** The metrics that change from one point (value `a`) to another (value `b`), in the order in which users notice them. */
function differences({ figures, points }: SweepResult, point: RankedPoint, other: RankedPoint) {
  return figures
    .flatMap((metric, column) => {
      const from = points[point.index]?.figures[column]?.estimate;
      const to = points[other.index]?.figures[column]?.estimate;
      return from === undefined || to === undefined || from === to
        ? []
        : [{ ...metric, column, a: from, b: to }];
    })
    .sort(byNotice);
}

/**
 * Whether the best point is significantly better than the next different point: under the same seeds, the deciding metric differs
 * by more than a 95 % interval.
 */
function isSignificantlyBest(result: SweepResult, [best, ...others]: readonly RankedPoint[]): boolean {
  if (best === undefined) return false;
  const second = others.find((point) => differences(result, point, best).length > 0);
  if (second === undefined) return false;
  // If the best point wins by meeting more budgets, one of those budgets must decide.
  const winsByBudgets = second.missed.length > best.missed.length;
  const deciding = differences(result, second, best).find(
    ({ id }) => !winsByBudgets || (second.missed.includes(id) && !best.missed.includes(id)),
  );
  if (deciding === undefined) return false;
  const valuesBySeed = ({ index }: RankedPoint) =>
    result.points[index]?.runs.map(({ figures }) => figures[deciding.column]) ?? [];
  const direction = Math.sign(deciding.b - deciding.a);
  const leads: number[] = [];
  for (const [bestValue, secondValue] of zip(valuesBySeed(best), valuesBySeed(second)))
    if (typeof bestValue === "number" && typeof secondValue === "number")
      leads.push((bestValue - secondValue) * direction);
  return meanInterval(leads).low > 0;
}

/** How many points meet all budgets, and at how many that is undecided. */
function budgetSentences(
  { plan, figures, points }: SweepResult,
  ranked: readonly RankedPoint[],
  best: RankedPoint,
): string[] {
  const budgets = figures.filter(({ budgeted }) => budgeted).length;
  const total = plan.points.length;
  const withoutMiss = ranked.filter(({ missed }) => missed.length === 0);
  if (withoutMiss.length === 0)
    return [`No point meets all budgets; the best misses ${best.missed.length} of ${budgets}.`];
  const undecidedReasons = withoutMiss.flatMap(({ index }) => points[index]?.unsettled ?? []);
  const meeting = withoutMiss.length - undecidedReasons.length;
  const sentences: string[] = [];
  if (budgets > 0 && meeting > 0) {
    const verb = meeting === 1 ? "meets" : "meet";
    sentences.push(
      meeting === total
        ? "Every point meets all budgets."
        : `${meeting} of ${total} points ${verb} all budgets.`,
    );
  }
  const [reason] = undecidedReasons;
  if (reason !== undefined)
    sentences.push(
      `Budgets are undecided at ${undecidedReasons.length} of ${total} points: ${escapeControls(reason)}.`,
    );
  return sentences;
}

function settingsText({ plan }: SweepResult, { index }: RankedPoint): string {
  const values = plan.points[index]?.values ?? [];
  return listText(values.map((value, axis) => escapeControls(settingText(plan.axes[axis] ?? "", value))));
}

function nameText(text: string): string {
  return capitalised(shorten(escapeControls(inPlainWords(text)), 90));
}
