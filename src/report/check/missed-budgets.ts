import { groups } from "d3-array";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { DEFAULT_LABEL, defaultTexts } from "../../result/schema/deciding-defaults.ts";
import { NO_PROOF, type Seen } from "../../result/schema/miss.ts";
import { runAmongText, seedOptionText } from "../../result/text/seed-text.ts";
import { type BudgetVerdict, budgetWords, onlyWarns } from "../../result/text/verdict-table.ts";
import { confidenceIntervalText, remainingWhy } from "../../result/text/verdict-text.ts";
import { html, type Markup } from "../markup.ts";
import { DRAWN_MAX, goalStrip } from "../missed/budget-strip.ts";
import { shorten } from "../safe-text.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import { viewOf } from "../view.ts";
import { listText } from "../words.ts";
import { commandMarkup } from "./verdict-rows.ts";

/** A missed budget, with the run that shows it. */
export interface DrawnBudget {
  readonly judged: BudgetVerdict;
  readonly seen: Seen;
  readonly result: Result;
}

/** The budgets that one run shows. It is the worst run for the first of them. */
type BudgetsOfRun = readonly [DrawnBudget, ...DrawnBudget[]];

export const budgetsByRun = (drawn: readonly DrawnBudget[]): BudgetsOfRun[] =>
  groups(drawn, ({ result }) => result).flatMap(([, [first, ...others]]) =>
    first === undefined ? [] : [[first, ...others] as const],
  );

/** The sentences on the runs from which the charts are. */
export function chartTexts(drawn: readonly DrawnBudget[], seeds?: readonly string[]): string[] {
  if (drawn.length === 0) return [];
  const nameOf = ({ judged }: DrawnBudget) => `“${shorten(judged.id, 60)}”`;
  const sources = budgetsByRun(drawn).map((budgets) => {
    const [worst] = budgets;
    const run = shorten(runAmongText(worst.seen.seed, seeds), 80);
    return `The charts and details of ${listText(budgets.map(nameOf), DRAWN_MAX)} are from ${run}, the worst run for ${nameOf(worst)}.`;
  });
  return [`Each budget’s result is from all runs together. ${sources.join(" ")} ${NO_PROOF}`];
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
        estimate: `${percentText(errors.share)} errors`,
        follows: `${errors.isSliced ? "in the worst time window, " : ""}which count as too slow; the latency must be ${needs}`,
      };
}

/** The budgets that one run shows, each with its curve and its rows; then the run itself, and its commands. */
export function drawnRun(budgets: BudgetsOfRun, seeds?: readonly string[]): Record<"missed" | "run", Markup> {
  const [{ seen, result }] = budgets;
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
    missed: html`<div class="missed">${stripsMarkup({ ...run, strips }, clock)}</div>${defaults}`,
    run: html`<h3 class="check-heading">Traffic and faults in ${runName}</h3>${stripsMarkup(run, clock)}
${namedRow("Reproduce this run", replay)}${namedRow("Find the cause", commandMarkup(seen.ask))}`,
  };
}
