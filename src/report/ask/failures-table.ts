import { max } from "d3-array";
import {
  CELL_NAMES,
  cellsOf,
  databaseTable,
  failureGroups,
  lostText,
  notRunTable,
  type ShownRow,
  shownSteps,
} from "../../answer/ask/failure-tables.ts";
import {
  BAR_MS,
  type FailureRow,
  type FailureSurvey,
  isHarmedBystander,
  judgedGoals,
  verdictCommand,
} from "../../result/ask/failures.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";

const AFTER_STRIP = ["end", "reaction", "data", "answers"] as const;
/** More goals are only counted in their column. */
const GOALS_MAX = 2;

/** The tables of a survey: one for each verdict, the obvious verdicts folded. The name of a failure opens its command. */
export function failuresMarkup(given: FailureSurvey): Markup {
  const survey = escapeControlsIn(given);
  const steps = shownSteps(survey);
  const columns = [
    "Failure",
    ...steps,
    CELL_NAMES.requests,
    "Losses over time",
    ...AFTER_STRIP.map((key) => CELL_NAMES[key]),
    CELL_NAMES.goals,
  ];
  const peak = max(survey.rows, ({ strip }) => max(strip.overdue)) ?? 0;
  const groups = failureGroups(survey).map(
    ({ verdict, count, meaning, isFolded, rows }) =>
      html`<details class="verdict-group quiet${isFolded ? "" : " attention"}"${!isFolded && html` open`}><summary><b>${verdict}: ${count}</b> <span>${meaning}</span></summary>
${tableMarkup({ caption: "", columns, rows: rows.map((row) => cellsMarkup(row, steps, peak)) })}</details>\n`,
  );
  const others = [notRunTable(survey), databaseTable(survey, ({ label }) => label)].map(
    (table) =>
      table.rows.length > 0 &&
      html`<h3>${table.caption}</h3>${tableMarkup({ ...table, caption: "", look: "plain" })}`,
  );
  return html`<div class="failures"><p class="key">Percentages are requests lost during the failure. <mark>Marked</mark> requests do not use the broken part.
Over time: <span class="broken">failure</span> <span class="lost">lost requests</span> <span class="overdue">overdue messages</span></p>
${groups}${others}</div>`;
}

function cellsMarkup(row: ShownRow, steps: readonly string[], peak: number): (Markup | string)[] {
  const cells = cellsOf(row);
  const missed = judgedGoals(row.missed).length;
  const lines = (...keys: (keyof typeof cells)[]) =>
    keys.map((key) => cells[key] !== "" && html`<small>${CELL_NAMES[key]}: <bdi>${cells[key]}</bdi></small>`);
  return [
    html`<details class="quiet"><summary data-failure="${row.id}"><bdi>${row.label}</bdi></summary><small>${row.id}</small>${lines("terms", "goals", "undecided")}<code>${verdictCommand(row)}</code></details>${lines("lasting", "alike", "omitted", "unused")}`,
    ...steps.map((name) => {
      const step = row.steps.find((one) => one.step === name);
      if (!step?.during) return "";
      const text = `${lostText(step.during)}\u00a0%`;
      return isHarmedBystander(step) ? html`<mark>${text}</mark>` : text;
    }),
    cells.requests,
    stripMarkup(row, peak),
    ...AFTER_STRIP.map((key) => cells[key]),
    missed > GOALS_MAX ? `${missed} goals` : cells.goals,
  ];
}

const [WIDTH, HEIGHT, LOWEST] = [120, 22, 1.5];

/** Lost shares from 0 to 100 %, and overdue messages from 0 to their peak in any row. */
function stripMarkup({ strip: { lost, overdue }, forMs }: FailureRow, peak: number): Markup {
  const heightOf = (share: number) => (share === 0 ? 0 : Math.max(LOWEST, (HEIGHT - 2) * share));
  const stairs = (shares: readonly number[]) =>
    `M0 ${HEIGHT}${shares.map((share) => `V${Number((HEIGHT - heightOf(share)).toFixed(1))}h1`).join("")}`;
  return html`<svg width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${lost.length} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label="Losses over ${(lost.length * BAR_MS) / 1000} s"><rect class="broken" width="${forMs / BAR_MS}" height="${HEIGHT}"/><path class="lost" d="${stairs(lost)}V${HEIGHT}"/>${overdue.some((count) => count > 0) && html`<path class="overdue" d="${stairs(overdue.map((count) => count / peak))}"/>`}</svg>`;
}
