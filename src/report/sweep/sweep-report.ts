import { extent } from "d3-array";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { firstRows } from "../../result/text/report-table.ts";
import { startDrawing } from "../drawing/draw.ts";
import { drawnFigure } from "../drawing/figure.ts";
import { html } from "../markup.ts";
import { type StaticPage, staticPage } from "../static-page.ts";
import { tableMarkup } from "../table-markup.ts";
import { counted } from "../words.ts";
import { bestOfSweep } from "./best-point.ts";
import { multiples } from "./multiples.ts";
import { pointsTable } from "./points-table.ts";

/** Maximum number of charts on the page. The CSV tables have all figures. */
const FIGURES_MAX = 12;
/** A figure that moves by fewer half-widths of its intervals may vary by chance. */
const SURE = 2;
/** Maximum number of rows in the table of incomplete runs. */
const INCOMPLETE_MAX = 50;

/**
 * A sweep as one HTML file: a small chart for each figure, budgets' figures first, then those that move most.
 * The same sweep gives the same bytes. Loading this module loads vega (0.2 s).
 */
export function renderSweep(result: SweepResult): string {
  const { plan, figures } = result;
  startDrawing();
  const shown = byMovement(result).slice(0, FIGURES_MAX);
  const charts = shown.flatMap((at) =>
    multiples(result, at).map(({ drawing, title }, i) => drawnFigure(`f${at}-${i}`, title, drawing)),
  );
  const left = figures.length - shown.length;
  const more =
    left > 0
      ? html`<p class="note">${counted(left, "more metric")} ${left === 1 ? "is" : "are"} in points.csv: ${left === 1 ? "it changes" : "they change"} less, or may have changed by chance.</p>`
      : null;
  return staticPage({
    kind: "sweep",
    name: plan.scenario.name,
    description: plan.scenario.description,
    about: sweepFacts(result),
    answer: bestOfSweep(result),
    sections: [
      {
        id: "figures",
        title: "How the metrics change with the varied values",
        body: html`<p class="lead">Whiskers are 95 % confidence intervals over runs with different seeds. Percentiles are over the requests of all runs.</p>
<div class="figures">${charts}</div>${more}`,
      },
      { id: "points", title: "The points", body: tableMarkup(pointsTable(result, shown)) },
      ...incompleteRuns(result),
    ],
  });
}

function sweepFacts({ plan, complete }: SweepResult): string {
  const { points, seeds, axes, flags, engine } = plan;
  const given = flags.length === 0 ? "" : `, ${flags.join(" ")}`;
  const state = complete ? "" : "; some runs failed, are missing or are incomplete";
  return `${counted(points.length, "point")} of ${axes.join(", ")}, ${counted(seeds.length, "seed")} each${given}; hongbao ${engine.version}${state}`;
}

function incompleteRuns({ plan, points }: SweepResult): StaticPage["sections"] {
  const rows = points.flatMap(({ runs }, i) =>
    runs
      .filter(({ status }) => status !== "done")
      .map(({ seed, status, message }) => [plan.points[i]?.values.join(", ") ?? "", seed, status, message]),
  );
  if (rows.length === 0) return [];
  const table = {
    caption: "The metrics leave out these runs",
    columns: ["point", "seed", "status", "reason"],
    rows,
  };
  const body = tableMarkup(firstRows(table, INCOMPLETE_MAX, "runs.csv"));
  return [{ id: "incomplete", title: "Runs that failed or are missing", body }];
}

/**
 * Positions of the figures: first figures with budgets, then the others by how much they vary between points, in half-widths of their
 * intervals. A figure without a budget is left out if no point has it, if it may vary by chance only, or if a budget has the same figure.
 */
function byMovement({ figures, points }: SweepResult): number[] {
  const movement = figures.map((_, at) => {
    const estimates = points.flatMap(({ figures: all }) => all[at] ?? []);
    if (estimates.length === 0) return Number.NaN;
    const [least = 0, most = 0] = extent(estimates, ({ estimate }) => estimate);
    const spread = most - least;
    const halves = estimates.map(({ estimate, low, high }) =>
      Math.max((high ?? estimate) - estimate, estimate - (low ?? estimate)),
    );
    const noise = halves.reduce((sum, half) => sum + half, 0) / halves.length;
    return spread === 0 ? 0 : spread / Math.max(noise, 1e-3 * Math.abs(most));
  });
  const budgetedTexts = new Set(figures.flatMap(({ budgeted, text }) => (budgeted ? [text] : [])));
  return figures
    .map(({ budgeted }, at) => ({ at, budgeted, by: movement[at] ?? Number.NaN }))
    .filter(
      ({ at, by, budgeted }) =>
        !Number.isNaN(by) && (budgeted || (by >= SURE && !budgetedTexts.has(figures[at]?.text ?? ""))),
    )
    .sort((a, b) => Number(b.budgeted) - Number(a.budgeted) || b.by - a.by || a.at - b.at)
    .map(({ at }) => at);
}
