import { max } from "d3-array";
import { failureFindings } from "../../findings/ask/failure-findings.ts";
import {
  databaseTable,
  errorRateText,
  failureGroups,
  notRunTable,
  type ShownRow,
  shownSteps,
} from "../../findings/ask/failure-tables.ts";
import {
  BAR_MS,
  type FailureRow,
  type FailureSurvey,
  isHarmedBystander,
  verdictCommand,
} from "../../result/ask/failures.ts";
import { roundedSecondsText } from "../../result/text/failure-text.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";

/** The tables of a survey: one for each verdict, the obvious verdicts folded. The name of a failure opens its command. */
export function failuresMarkup(given: FailureSurvey): Markup {
  const survey = escapeControlsIn(given);
  const steps = shownSteps(survey);
  const columns = ["Failure", ...steps.map((step) => `${step} errors`), "Over time", "What happened"];
  const peak = max(survey.rows, ({ strip }) => max(strip.overdue)) ?? 0;
  const groups = failureGroups(survey).map(
    ({ heading, count, meaning, advice, isFolded, rows }) =>
      html`<details class="verdict-group quiet${isFolded ? "" : " attention"}"${!isFolded && html` open`}><summary><b>${heading} (${count})</b> <span>${meaning}</span></summary>
${tableMarkup({ caption: "", columns, rows: rows.map((row) => cellsMarkup(row, steps, peak)), notes: advice === undefined ? [] : [advice] })}</details>\n`,
  );
  const others = [notRunTable(survey), databaseTable(survey, ({ label }) => label)].map(
    (table) =>
      table.rows.length > 0 &&
      html`<h3>${table.caption}</h3>${tableMarkup({ ...table, caption: "", style: "plain" })}`,
  );
  return html`<div class="failures"><p class="key">Percentages are error rates during the failure. They are <mark>highlighted</mark> for requests that do not use the failed component.
Charts: <span class="broken">period of the failure</span> <span class="lost">error rate</span>${peak > 0 && html` <span class="overdue">overdue messages</span>`}</p>
${groups}${others}</div>`;
}

function cellsMarkup(row: ShownRow, steps: readonly string[], peak: number): (Markup | string)[] {
  const findings = failureFindings(row).map((text) => html`<p><bdi>${withNbsp(text)}</bdi></p>`);
  return [
    html`<details class="quiet"><summary data-failure="${row.id}"><bdi>${row.label}</bdi></summary><small>Its id is ${row.id}. It lasts ${roundedSecondsText(row.forMs)}, and budgets must be met again after ${roundedSecondsText(row.withinMs)}. To reproduce it:</small><code>${verdictCommand(row)}</code></details>`,
    ...steps.map((name) => {
      const step = row.steps.find((one) => one.step === name);
      if (!step?.during) return "";
      const text = withNbsp(errorRateText(step.during));
      return isHarmedBystander(step) ? html`<mark>${text}</mark>` : text;
    }),
    stripMarkup(row, peak),
    html`${findings}`,
  ];
}

const WIDTH = 120;
const HEIGHT = 22;
const LOWEST = 1.5;

/** Lost shares from 0 to 100 %, and overdue messages from 0 to their peak in any row. */
function stripMarkup({ strip: { lost, overdue }, forMs }: FailureRow, peak: number): Markup {
  const heightOf = (share: number) => (share === 0 ? 0 : Math.max(LOWEST, (HEIGHT - 2) * share));
  const stairs = (shares: readonly number[]) =>
    `M0 ${HEIGHT}${shares.map((share) => `V${Number((HEIGHT - heightOf(share)).toFixed(1))}h1`).join("")}`;
  return html`<svg width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${lost.length} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label="Error rate over ${(lost.length * BAR_MS) / 1000} s"><rect class="broken" width="${forMs / BAR_MS}" height="${HEIGHT}"/><path class="lost" d="${stairs(lost)}V${HEIGHT}"/>${overdue.some((count) => count > 0) && html`<path class="overdue" d="${stairs(overdue.map((count) => count / peak))}"/>`}</svg>`;
}
