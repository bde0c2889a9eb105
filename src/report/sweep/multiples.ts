import { groups } from "d3-array";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import type { SweepFigure, SweepLimit, SweepResult } from "../../result/sweep/sweep-result.ts";
import type { Drawing } from "../drawing/chart.ts";
import { type PlaceAxis, type Point, placeAxis, pointChart } from "../drawing/point-chart.ts";
import { SERIES } from "../drawing/tokens.ts";
import { escapeControls, shorten } from "../safe-text.ts";
import type { PageTable } from "../table-markup.ts";
import { figureWords, listText } from "../words.ts";

interface PointEstimate {
  values: readonly string[];
  estimate: number;
  low: number | null;
  high: number | null;
}

/**
 * The charts of a figure. There is one chart over the axis with the most values, with a line for each combination of the other
 * values. If points are random, or if there would be too many lines, each axis has a chart of single points.
 */
export function multiples(
  { plan, figures, points }: SweepResult,
  at: number,
): { title: string; drawing: Drawing | string }[] {
  const figure = figures[at];
  if (figure === undefined) return [];
  const placed = points.flatMap(({ figures: of }, i): PointEstimate[] => {
    const found = of[at];
    return found === undefined || found === null ? [] : [{ values: plan.points[i]?.values ?? [], ...found }];
  });
  // Two budgets may limit the same figure, such as in the whole run and in its worst 10 s.
  const isTwice = figures.some((other) => other !== figure && other.budgeted && other.text === figure.text);
  const title = shorten(
    escapeControls(isTwice ? `${inPlainWords(figure.text)} (${figure.id})` : inPlainWords(figure.text)),
    90,
  );
  if (placed.length === 0) return [{ title, drawing: "No run has data for this metric." }];
  const counts = plan.axes.map((_, axis) => new Set(plan.points.map(({ values }) => values[axis])).size);
  const main = counts.indexOf(Math.max(...counts));
  const lines = linesOf(placed, main, plan.axes);
  const joined = lines.length <= SERIES.length && (lines.length < placed.length || placed.length === 1);
  const axes = joined ? [main] : plan.axes.map((_, axis) => axis);
  const limits = limitsOf(
    plan.points.map((point) => point.limits),
    figure,
  );
  return axes.map((axis) => {
    const place = placeAxis(
      plan.axes[axis] ?? "",
      plan.points.map(({ values }) => values[axis] ?? ""),
    );
    const series = joined ? lines : [{ name: "", placed }];
    return {
      title: axes.length > 1 ? `${title}, by ${shorten(place.title, 40)}` : title,
      drawing: pointChart({
        lead: leadOf(placed, plan.points.length, figure),
        series: series.map(({ name, placed: own }) => ({
          name,
          points: own.map((point) => pointAt(point, axis, place)),
        })),
        scattered: !joined,
        x: place,
        y: { title: "", text: (value) => figureWords(value, figure.unit) },
        limits,
        table: tableOf(placed, figure, plan.axes),
      }),
    };
  });
}

/** Groups of points that differ on the main axis only. Their names have the other values: "servers 12". */
function linesOf(
  placed: readonly PointEstimate[],
  main: number,
  axes: readonly string[],
): { name: string; placed: PointEstimate[] }[] {
  const nameOf = ({ values }: PointEstimate) =>
    values
      .map((value, axis) => `${axes[axis]?.split(".").at(-1)} ${value}`)
      .filter((_, axis) => axis !== main)
      .map((other) => shorten(escapeControls(other), 40))
      .join(", ");
  return groups(placed, nameOf).map(([name, own]) => ({ name, placed: own }));
}

function pointAt({ values, estimate, low, high }: PointEstimate, axis: number, place: PlaceAxis): Point {
  return { x: place.at(values[axis] ?? ""), y: estimate, low, high };
}

/** Limits that all points share. A limit that the sweep varies has no line. */
function limitsOf(all: readonly (readonly SweepLimit[])[], { id, budgeted }: SweepFigure): number[] {
  if (!budgeted) return [];
  const own = all.map((limits) => limits.find((limit) => limit.id === budgetIdOf({ id })));
  const [first] = own;
  if (first === undefined || own.some((limit) => limit?.max !== first.max || limit?.min !== first.min))
    return [];
  return [first.max, first.min].filter((limit) => limit !== null);
}

/** @param all the number of all points, including points without this figure */
function leadOf(placed: readonly PointEstimate[], all: number, { unit }: SweepFigure): string {
  const sorted = [...placed].sort((a, b) => a.estimate - b.estimate);
  const least = sorted[0];
  const most = sorted.at(-1);
  if (least === undefined || most === undefined) return "";
  if (least.estimate === most.estimate) {
    const where =
      placed.length < all ? `${placed.length} of ${all} points; the rest have no data` : "every point";
    return `${figureWords(least.estimate, unit)} at ${where}.`;
  }
  const pointText = ({ values }: PointEstimate) =>
    listText(values.map((value) => shorten(escapeControls(value), 30)));
  return `Lowest at ${pointText(least)}: ${figureWords(least.estimate, unit, most.estimate)}. Highest at ${pointText(most)}: ${figureWords(most.estimate, unit, least.estimate)}.`;
}

function tableOf(
  placed: readonly PointEstimate[],
  { id, unit }: SweepFigure,
  axes: readonly string[],
): PageTable {
  return {
    caption: escapeControls(id),
    columns: [...axes.map(escapeControls), "estimate", "from", "to"],
    rows: placed.map(({ values, estimate, low, high }) => [
      ...values.map(escapeControls),
      figureWords(estimate, unit),
      figureWords(low, unit),
      figureWords(high, unit),
    ]),
  };
}
