import type { SurveySummary } from "../../findings/ask/survey-summary.ts";
import { type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { capitalised } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { withNbsp } from "../words.ts";

export const hasChart = ({ strip }: FailureRow): boolean => strip.lost.some((share) => share >= NOTABLE_LOSS);

/** The signs of a matrix that do not explain themselves. */
export function legendMarkup({ legend, matrix }: SurveySummary): Markup {
  const shown = matrix.rows.flatMap((row) => row.cells).flatMap((cell) => cell?.failures[0] ?? []);
  const terms = legend.map(
    ({ term, meaning, detail }) =>
      html`<li><b>${term}</b> ${withNbsp(`${capitalised(meaning)}. ${detail ?? ""}`.trim())}`,
  );
  return html`<ul class="terms">${terms}${shown.some(hasChart) && html`<li><b>Chart</b> Error rate over time, from 0 to 100&nbsp;%.`}</ul>`;
}
