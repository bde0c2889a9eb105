import { gradeOf } from "../../findings/ask/cell-metric.ts";
import { failureFacts } from "../../findings/ask/failure-facts.ts";
import { impactOf, type MatrixCell } from "../../findings/ask/failure-matrix.ts";
import { isDistinct, type SurveySummary, surveySummary, tagsIn } from "../../findings/ask/survey-summary.ts";
import type { MetricValue, WeakPointMetric } from "../../findings/ask/weak-point-metrics.ts";
import type { TogetherView, WeakPointView } from "../../findings/ask/weak-point-views.ts";
import { type FailureRow, type FailureSurvey, isWeakPoint, rowCommands } from "../../result/ask/failures.ts";
import { capitalised } from "../../result/text/message.ts";
import { html, type Markup, withCode } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { barsPath, chartedRow, failureChart } from "./failure-chart.ts";
import { hasChart, legendMarkup } from "./survey-legend.ts";

/** Makes the element that a user clicks to choose a failure. */
type Control = (row: FailureRow, content: Markup) => Markup;

const anchorOf = ({ tag }: WeakPointView): string => `weak-point-${tag}`;

/** Leads to a failure's weak point, or else to its details. */
const linkIn =
  ({ weakPoints }: SurveySummary): Control =>
  ({ id, sameAs = id, label }, content) => {
    const point = weakPoints.find(({ failures }) => failures.includes(sameAs));
    return html`<a href="#${point ? anchorOf(point) : sameAs}" title="${label}">${content}</a>`;
  };

const tagMarkup = (tag: string): Markup => html`<b class="tag">${tag}</b>`;
const textMarkup = (text: string): Markup => html`<bdi>${withCode(withNbsp(text))}</bdi>`;
const warningMarkup = (text: string): Markup => html`<p class="note warn">${textMarkup(text)}</p>`;

/** A survey below its headline, for the page and the editor. */
export function surveyMarkup(given: FailureSurvey, ownControl?: Control): Markup {
  const survey = escapeControlsIn(given);
  const summary = surveySummary(survey);
  const control = ownControl ?? linkIn(summary);
  const { warnings, weakPoints, together } = summary;
  return html`<div class="failures"><div class="halves"><section><h2>What users see</h2>${matrixMarkup(summary, control)}
${legendMarkup(summary)}${warnings.map(warningMarkup)}</section>
${weakPoints.length > 0 && html`<section><h2>${survey.fixes ? "What to change" : "Weak points"}</h2>${weakPoints.map((point) => weakPointMarkup(point, survey.start))}${together && togetherMarkup(together)}</section>`}</div>
${folded("All failures, with recovery times and commands", detailsMarkup(survey, control))}</div>`;
}

function matrixMarkup(summary: SurveySummary, control: Control): Markup {
  const { modes, rows } = summary.matrix;
  const cellMarkup = (cell: MatrixCell): Markup => {
    const [worst] = cell.failures;
    if (worst === undefined) return html`<span class="impact-unused">${cell.text}</span>`;
    const reason = cell.metric?.reason;
    const style = `impact-${impactOf(worst)}${isWeakPoint(worst) ? ` ${gradeOf(worst)}` : ""}`;
    return control(
      worst,
      html`<span class="${style}">${tagsIn(cell, summary).map(tagMarkup)}${withNbsp(cell.text)}${chartMarkup(worst)}${reason && html` <small><bdi>${reason}</bdi></small>`}</span>`,
    );
  };
  return tableMarkup({
    caption: "",
    style: "matrix",
    columns: ["Component", ...modes.map(capitalised)],
    rows: rows.map(({ name, cells }) => [name, ...cells.map((cell) => (cell ? cellMarkup(cell) : ""))]),
    marks: rows.map(({ section }, i) => (section === rows[i - 1]?.section ? {} : { tone: "opening" })),
  });
}

const chartMarkup = (row: FailureRow): Markup | false =>
  hasChart(row) &&
  html`<svg viewBox="0 0 ${row.strip.lost.length} 100" preserveAspectRatio="none" aria-hidden="true">${barsPath(row.strip.lost, 1)}</svg>`;

function weakPointMarkup(point: WeakPointView, start: string): Markup {
  const { tag, title, finding, metrics, change, warnings, rows } = point;
  const [before, after] = [rows.before, rows.after].map(chartedRow);
  const runs = html`${before && runMarkup(after ? "Before: " : "", before, start)}${after && runMarkup("After: ", after, start)}`;
  return html`<article id="${anchorOf(point)}"><h3>${tagMarkup(tag)}${textMarkup(title)}</h3>${finding && html`<p class="note">${textMarkup(finding)}.</p>`}
${change && html`<p>${textMarkup(capitalised(change.changes.join("; ")))}.</p>`}${before && failureChart(before, after)}${metrics.length > 0 && metricsMarkup(metrics)}
${change && html`<pre>${change.set.join("\n")}</pre><p class="note">Cost: ${change.price}.</p>`}${warnings.map(warningMarkup)}${folded("Details and commands", runs)}</article>`;
}

/** A change may move the worst start of a failure, so the run with the change has a command of its own. */
const runMarkup = (name: string, row: FailureRow, start: string): Markup =>
  html`<p><b>${name}${textMarkup(row.label)}</b></p>${factsMarkup(row, start)}`;

const factsMarkup = (row: FailureRow, start: string): Markup =>
  html`<dl>${failureFacts(row, start).map(([label, value]) => html`<dt>${label}<dd>${textMarkup(value)}`)}</dl><pre>${rowCommands(row).join("\n")}</pre>`;

/** Colour alone would not reach every reader. */
const SIGNS = { met: "✓", undecided: "?", missed: "✗" };

const valueMarkup = ({ text, state }: MetricValue): Markup | string =>
  state ? html`<b class="${state}" title="${state}">${SIGNS[state]}&nbsp;${withNbsp(text)}</b>` : text;

function metricsMarkup(metrics: readonly WeakPointMetric[]): Markup {
  const hasChange = metrics.some(({ after }) => after !== undefined);
  return tableMarkup({
    caption: "",
    style: "effect",
    columns: hasChange ? ["Metric", "Before", "After"] : [],
    rows: metrics.map(({ label, limit, before, after }) => [
      html`${textMarkup(capitalised(label))}${limit && html` <small>${withNbsp(limit)}</small>`}`,
      ...(after ? [before, after] : [before]).map(valueMarkup),
    ]),
  });
}

const togetherMarkup = ({ title, text, command }: TogetherView): Markup =>
  html`<article><h3>${title}</h3><p>${textMarkup(text)}</p>${command && folded("The command that tests all failures again", html`<pre>${command}</pre>`)}</article>`;

/** A failure that has two ids stands once, with both. */
const detailsMarkup = ({ rows, notRun, start }: FailureSurvey, control: Control): Markup =>
  tableMarkup({
    caption: "",
    style: "each-failure",
    columns: [],
    rows: [
      ...rows
        .filter(isDistinct)
        .map((row) => [
          html`<p id="${row.id}">${control(row, textMarkup(row.label))}</p>${rows.map(({ id, sameAs = id }) => sameAs === row.id && html`<code>${id}</code> `)}`,
          html`${failureChart(row)}${factsMarkup(row, start)}`,
        ]),
      ...notRun.filter(isDistinct).map(({ label, why }) => [label, `Not run: ${why}`]),
    ],
  });
