import { extent, mean, ticks } from "d3-array";
import type { Drawing } from "../../report/drawing/chart.ts";
import { startDrawing } from "../../report/drawing/draw.ts";
import { drawnFigure } from "../../report/drawing/figure.ts";
import { type PointChart, pointChart } from "../../report/drawing/point-chart.ts";
import { html, type Markup } from "../../report/markup.ts";
import { escapeControlsIn, shorten } from "../../report/safe-text.ts";
import { staticPage } from "../../report/static-page.ts";
import { tableMarkup } from "../../report/table-markup.ts";
import { counted, countLabel, duration, rate } from "../../report/words.ts";
import { adviceTable } from "../../result/lab/advice-table.ts";
import type { LabResult, LabSeries } from "../../result/lab/lab-result.ts";
import { knownValuesTable, labFigureTables } from "../../result/lab/lab-rows.ts";
import { labAnswer, labRunText } from "../../result/lab/lab-summary.ts";

/** Charts on the page; series.csv has all parts. */
const CHARTS_MAX = 12;
const TITLE_MAX = 60;

/**
 * A lab's result as one HTML file without a script: charts over time, known values, then the figures of all parts. The same result gives
 * the same bytes. Loading this module loads vega (0.2 s).
 */
export function renderLab(given: LabResult): string {
  const result = escapeControlsIn(given);
  startDrawing();
  const { scenario, seed } = result;
  return staticPage({
    kind: "lab",
    name: scenario.name,
    description: scenario.description,
    answer: labAnswer(result),
    about: `${labRunText(result)}, seed ${shorten(seed, TITLE_MAX)}${result.complete ? "" : "; incomplete"}`,
    sections: [
      ...(result.complete
        ? []
        : [{ id: "incomplete", title: "Incomplete run", body: listOf(result.incompleteBecause) }]),
      { id: "time", title: "Over time", body: overTime(result) },
      ...(result.exact.length > 0
        ? [{ id: "known", title: "Known values", body: knownValuesSection(result) }]
        : []),
      { id: "figures", title: "Metrics", body: figures(result) },
      { id: "length", title: "Is the run long enough?", body: tableMarkup(adviceTable(result)) },
      { id: "repeat", title: "To reproduce this run", body: html`<p><code>${result.command}</code></p>` },
    ],
  });
}

function knownValuesSection(result: LabResult): Markup {
  return html`${tableMarkup(knownValuesTable([result]))}
<p class="note">The simulation disagrees with a known value if the value is outside the confidence interval. It agrees if the value is inside, and the interval is no wider than the tolerance.</p>`;
}

function figures(result: LabResult): Markup {
  return html`${labFigureTables(result).map(tableMarkup)}
<p class="note">Means are averaged over the replications, with Student's t intervals. Quantiles are those of all replications' requests together.</p>`;
}

function overTime({ series }: LabResult): Markup {
  if (series === null) return html`<p>The run was shorter than the first window of the charts.</p>`;
  const parts = labSeries(series);
  const charts = parts
    .slice(0, CHARTS_MAX)
    .map(({ of, drawing }, i) => drawnFigure(`part-${i}`, shorten(of, TITLE_MAX), drawing));
  const left = parts.length - charts.length;
  const more =
    left > 0
      ? html`<p class="note">series.csv has the data of ${counted(left, "more component")}.</p>`
      : null;
  return html`<p class="lead">Means over the replications, including the warm-up.</p>
<div class="figures">${charts}</div>${more}`;
}

function listOf(lines: readonly string[]): Markup {
  return html`<ul>${lines.map((line) => html`<li>${line}</li>`)}</ul>`;
}

/** Maximum number of rows in the table behind a chart. With more windows, a row is the mean of several. */
const ROWS_MAX = 50;

const WORDS: Readonly<Record<LabSeries["parts"][number]["quantity"], string>> = {
  offered: "first attempts",
  attempts: "all attempts",
  done: "responses in time",
  waiting: "waiting",
  busy: "in service",
};

interface PartOverTime {
  /** Id of the source or station. */
  of: string;
  drawing: Drawing;
}

/**
 * A chart for each part over time, with means over the replications. Stations show their number of customers, sources their
 * rates.
 */
function labSeries({ windowMs, parts }: LabSeries): PartOverTime[] {
  const names = [...new Set(parts.map(({ of }) => of))];
  return names.map((name) => {
    const own = parts.filter((part) => part.of === name);
    const levels = own.filter(({ quantity }) => quantity === "waiting" || quantity === "busy");
    const shown = levels.length > 0 ? levels : own;
    return { of: name, drawing: pointChart(chartOf(windowMs, shown, levels.length > 0)) };
  });
}

function chartOf(windowMs: number, parts: LabSeries["parts"], isLevel: boolean): PointChart {
  const text = isLevel ? countLabel : rate;
  const at = (window: number) => (window + 0.5) * windowMs;
  const windows = Math.max(...parts.map(({ values }) => values.length));
  const endMs = windows * windowMs;
  const most = parts.map(({ quantity, values }) => {
    const [, top = 0] = extent(values);
    return `${WORDS[quantity]} at most ${text(top)}`;
  });
  const stride = Math.ceil(windows / ROWS_MAX);
  const rows = Array.from({ length: Math.ceil(windows / stride) }, (_, row) => [
    duration(row * stride * windowMs),
    ...parts.map(({ values }) => text(mean(values.slice(row * stride, (row + 1) * stride)) ?? null)),
  ]);
  return {
    lead: `Means of ${duration(windowMs)}: ${most.join(", ")}.`,
    series: parts.map(({ quantity, values }) => ({
      name: WORDS[quantity],
      points: values.map((y, window) => ({ x: at(window), y, low: null, high: null })),
    })),
    scattered: false,
    dots: false,
    x: {
      title: "simulated time",
      ticks: ticks(0, endMs, 6).map((ms) => ({ at: ms, text: duration(ms) })),
      domain: [0, endMs],
    },
    y: { title: isLevel ? "mean number" : "a second", text },
    limits: [],
    table: {
      caption: `Means of ${duration(stride * windowMs)}`,
      columns: ["from", ...parts.map(({ quantity }) => WORDS[quantity])],
      rows,
    },
  };
}
