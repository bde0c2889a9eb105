import { GRADE_RATES, GRADES, type Grade, gradeOf } from "../../findings/ask/cell-metric.ts";
import type { Impact } from "../../findings/ask/failure-matrix.ts";
import type { SurveySummary } from "../../findings/ask/survey-summary.ts";
import { type FailureRow, isWeakPoint, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { percentText } from "../../result/number-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { counted, withNbsp } from "../words.ts";

const SAMPLES: Readonly<Record<Impact, Markup | string>> = {
  weak: html`<b class="tag">A</b>`,
  expected: "( )",
  mild: "errors",
  ok: "ok",
  unused: "unused",
};

/** Follows the count of failures. The same error rate may be a weak point in one cell, and expected in another. */
const EXPLANATIONS: Readonly<Partial<Record<Impact, string>>> = {
  weak: ": redundancy fails, errors spread or persist, or data is lost",
  expected: ", and the errors do not spread. These are not weak points",
};

const GRADE_TEXTS: Readonly<Record<Grade, string>> = {
  severe: `from ${percentText(GRADE_RATES.severe)} errors, lost data or no recovery`,
  serious: `from ${percentText(GRADE_RATES.serious)} errors`,
  slight: `under ${percentText(GRADE_RATES.serious)} errors`,
};

export const hasChart = ({ strip }: FailureRow): boolean => strip.lost.some((share) => share >= NOTABLE_LOSS);

/** The colours and terms that a matrix uses. */
export function legendMarkup({ counts, legend, matrix }: SurveySummary): Markup {
  const cells = matrix.rows.flatMap((row) => row.cells);
  const shown = cells.flatMap((cell) => cell?.failures[0] ?? []);
  const grades = GRADES.filter((grade) =>
    shown.some((row) => isWeakPoint(row) && gradeOf(row) === grade),
  ).map((grade) => html`<span class="impact-weak ${grade}">${withNbsp(GRADE_TEXTS[grade])}</span>`);
  const colours = counts.map(
    ({ impact, count, text }) =>
      html`<li><span class="impact-${impact}">${SAMPLES[impact]}</span> ${counted(count, "failure")} ${text}${EXPLANATIONS[impact]}${impact === "weak" && html`<div class="grades">${grades}</div>`}`,
  );
  const terms = legend.map(
    ({ term, meaning, detail }) =>
      html`<li><b>${term}</b> ${withNbsp(`${capitalised(meaning)}. ${detail ?? ""}`.trim())}`,
  );
  return html`<ul>${colours}</ul><ul class="terms">${terms}${cells.includes(undefined) && html`<li><b>Blank</b> Not tested.`}${shown.some(hasChart) && html`<li class="of-charts"><b>Chart</b> The error rate over time, from 0 to 100&nbsp;%.`}</ul>`;
}
