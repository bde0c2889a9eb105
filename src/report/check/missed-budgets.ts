import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { DEFAULT_LABEL, defaultTexts } from "../../result/schema/deciding-defaults.ts";
import { NO_PROOF, type Seen } from "../../result/schema/miss.ts";
import { runAmongText, seedOptionText } from "../../result/text/seed-text.ts";
import { type BudgetVerdict, budgetWords, onlyWarns } from "../../result/text/verdict-table.ts";
import { confidenceIntervalText, remainingWhy, slowErrorsText } from "../../result/text/verdict-text.ts";
import { html, type Markup } from "../markup.ts";
import { goalStrip } from "../missed/budget-strip.ts";
import { shorten } from "../safe-text.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import { viewOf } from "../view.ts";
import { commandMarkup } from "./verdict-rows.ts";

/** A missed budget, with the run that shows it. */
export interface DrawnBudget {
  readonly judged: BudgetVerdict;
  readonly seen: Seen;
  readonly result: Result;
}

/** A row of the page that has a name, as a strip has, but no chart. */
export const namedRow = (name: string, content: Markup): Markup =>
  html`<div class="check-row"><b>${name}</b><div>${content}</div></div>\n`;

/** A budget's large number. A latency that errors decide is only the time with which they count, so their share replaces it. */
function leadOf(judged: BudgetVerdict): { estimate: string; follows?: string } {
  const { estimate, needs } = budgetWords(judged);
  const { decidingErrors: errors } = judged;
  return errors === undefined
    ? { estimate }
    : {
        estimate: percentText(errors.share),
        follows: `${slowErrorsText(errors)}; the latency must be ${needs}`,
      };
}

/** The budgets that one run shows, each with its curve and its rows; then the run itself, and its commands. */
export function drawnRun(
  budgets: readonly [DrawnBudget, ...DrawnBudget[]],
  seeds?: readonly string[],
): Record<"missed" | "run", Markup> {
  const [{ judged: worst, seen, result }] = budgets;
  const { recorded, clock } = viewOf(result);
  const run = stripsOf(recorded);
  const strips = budgets.flatMap(({ judged }) => {
    const goal = recorded.goals?.find(({ id }) => id === judged.id);
    const { decidingErrors: errors } = judged;
    const interval = errors ? undefined : confidenceIntervalText(judged);
    const why = remainingWhy(judged);
    const about = why === null ? judged.text : `${judged.text}; ${why}`;
    const remark = [
      ...(interval === undefined ? [] : [interval]),
      ...(onlyWarns(judged) ? ["only a warning"] : []),
    ].join("; ");
    return goal === undefined ? [] : goalStrip(recorded, goal, run, { ...leadOf(judged), about, remark });
  });
  const defaults = budgets
    .flatMap(({ judged }) => defaultTexts(judged))
    .map((text) => namedRow(DEFAULT_LABEL, html`<bdi>${text}</bdi>`));
  const runName = html`<bdi>${shorten(runAmongText(seen.seed, seeds), 80)}</bdi>`;
  const option = seedOptionText(shorten(seen.seed, 60));
  const replay = html`${commandMarkup(seen.replay)}${option && html`<small><bdi>${option}</bdi></small>`}`;
  return {
    missed: html`<p class="stand">Each budget’s result is from all runs together. All charts and their details are from ${runName}, the worst run for “<bdi>${shorten(worst.id, 60)}</bdi>”. ${NO_PROOF}</p>
<div class="missed">${stripsMarkup({ ...run, strips }, clock)}</div>${defaults}`,
    run: html`<h3 class="check-heading">Traffic and faults in ${runName}</h3>${stripsMarkup(run, clock)}
${namedRow("Reproduce this run", replay)}${namedRow("Find the cause", commandMarkup(seen.ask))}`,
  };
}
