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
import { hasChart, legendMarkup } from "./survey-legend.ts";

/** Makes the element that a user clicks to choose a failure. */
type Control = (row: FailureRow, content: Markup) => Markup;

const linkToDetails: Control = ({ id, sameAs = id, label }, content) =>
  html`<a href="#${sameAs}" title="${label}">${content}</a>`;

const tagMarkup = (tag: string): Markup => html`<b class="tag">${tag}</b>`;
const textMarkup = (text: string): Markup => html`<bdi>${withCode(withNbsp(text))}</bdi>`;
const warningMarkup = (text: string): Markup => html`<p class="note warn">${textMarkup(text)}</p>`;

/** A survey below its headline, for the page and the editor. */
export function surveyMarkup(given: FailureSurvey, control = linkToDetails): Markup {
  const survey = escapeControlsIn(given);
  const summary = surveySummary(survey);
  const { warnings, weakPoints, together } = summary;
  return html`<div class="failures"><div class="halves"><section><h2>What users see</h2>${matrixMarkup(summary, control)}
${legendMarkup(summary)}${warnings.map(warningMarkup)}</section>
${weakPoints.length > 0 && html`<section><h2>${survey.fixes ? "What to change" : "Weak points"}</h2>${weakPoints.map(weakPointMarkup)}${together && togetherMarkup(together)}</section>`}</div>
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
  html`<svg viewBox="0 0 ${row.strip.lost.length} 100" preserveAspectRatio="none" aria-hidden="true"><path d="M0 100${row.strip.lost.map((share) => `V${Math.round(100 * (1 - share))}h1`)}V100"/></svg>`;

const weakPointMarkup = ({ tag, title, finding, metrics, change, warnings }: WeakPointView): Markup =>
  html`<article><h3>${tagMarkup(tag)}${textMarkup(title)}</h3>${finding && html`<p class="note">${textMarkup(finding)}.</p>`}
${change && html`<p>${textMarkup(capitalised(change.changes.join("; ")))}.</p>`}${metrics.length > 0 && metricsMarkup(metrics)}
${change && html`<pre>${change.set.join("\n")}</pre><p class="note">Cost: ${change.price}.</p>`}${warnings.map(warningMarkup)}</article>`;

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
          html`<dl>${failureFacts(row, start).map(([label, value]) => html`<dt>${label}<dd>${textMarkup(value)}`)}</dl><pre>${rowCommands(row).join("\n")}</pre>`,
        ]),
      ...notRun.filter(isDistinct).map(({ label, why }) => [label, `Not run: ${why}`]),
    ],
  });
