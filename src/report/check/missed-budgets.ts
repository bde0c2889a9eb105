import { DEFAULT_LABEL, defaultTexts } from "../../result/deciding-defaults.ts";
import { NO_PROOF, type Seen } from "../../result/miss.ts";
import type { Result } from "../../result/result.ts";
import { type BudgetVerdict, budgetWords, intervalLabel } from "../../result/verdict-table.ts";
import { html, type Markup } from "../markup.ts";
import { goalStrip } from "../missed/goal-strip.ts";
import { shorten } from "../safe-text.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import { viewOf } from "../view.ts";

/** A missed budget, with the run that shows it. */
export interface DrawnBudget {
  readonly judged: BudgetVerdict;
  readonly seen: Seen;
  readonly result: Result;
}

/** A row of the page that has a name, as a strip has, but no chart. */
export const namedRow = (name: string, content: Markup): Markup =>
  html`<div class="check-row"><b>${name}</b><div>${content}</div></div>\n`;

/** The budgets that one run shows, each with its curve and its rows; then the run itself, and its commands. */
export function drawnRun(
  budgets: readonly [DrawnBudget, ...DrawnBudget[]],
): Record<"missed" | "run", Markup> {
  const [{ judged: worst, seen, result }] = budgets;
  const { recorded, clock } = viewOf(result);
  const run = stripsOf(recorded);
  const strips = budgets.flatMap(({ judged }) => {
    const goal = recorded.goals?.find(({ id }) => id === judged.id);
    const { estimate, range } = budgetWords(judged);
    const about = judged.why === null ? judged.text : `${judged.text}; ${judged.why}`;
    const remark = [
      ...(range === undefined ? [] : [`${intervalLabel(judged)}: ${range}`]),
      ...(judged.severity === "warn" ? ["only warns"] : []),
    ].join("; ");
    return goal === undefined ? [] : goalStrip(recorded, goal, run, { estimate, about, remark });
  });
  const defaults = budgets
    .flatMap(({ judged }) => defaultTexts(judged))
    .map((text) => namedRow(DEFAULT_LABEL, html`<bdi>${text}</bdi>`));
  const command = (text: string) => html`<code>${text}</code>`;
  return {
    missed: html`<p class="stand">Charts and rows show one run, seed <bdi>${shorten(seen.seed, 60)}</bdi>, the worst for “<bdi>${shorten(worst.id, 60)}</bdi>”. ${NO_PROOF}</p>
<div class="missed">${stripsMarkup({ ...run, strips }, clock)}</div>${defaults}`,
    run: html`${namedRow("The same run", html`<span class="muted">seed <bdi>${seen.seed}</bdi>, scale 1/${result.scale.k}</span>`)}${stripsMarkup(run, clock)}
${namedRow("Full report", command(seen.replay))}${namedRow("Prove causes", command(seen.ask))}`,
  };
}
