import { sort } from "d3-array";
import { isReversed, usedOf } from "../../findings/first-screen/budget-words.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import { assumptionLines } from "../../result/schema/verdict-assumption.ts";
import { budgetWords, reasonTexts } from "../../result/text/verdict-table.ts";
import { gauge } from "../first-screen/bars.ts";
import { wholePercentText } from "../map/figures.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { counted, withNbsp } from "../words.ts";
import { NOTES_ID } from "./check-notes.ts";
import { namedRow } from "./missed-budgets.ts";
import { type PageVerdict, sentenceMarkup } from "./verdict-rows.ts";

/** The share of its allowance that a budget has used. Undefined if its limit is no allowance, as that of a minimum latency. */
function allowanceUsed(judged: PageVerdict): number | undefined {
  const { estimate: value, measures, change } = judged;
  if (change === undefined && isReversed(String(measures?.figure), judged)) return undefined;
  const used = usedOf({ ...judged, value });
  // A metric that has improved uses none of its allowed change.
  return used === undefined ? undefined : Math.max(0, used);
}

/** The met budgets with their bars. Budgets with a note come first, and then the closest to its limit. */
export function metBudgets(verdicts: readonly PageVerdict[]): Markup | null {
  if (verdicts.length === 0) return null;
  const items = sort(
    verdicts,
    (judged) => (reasonTexts(judged).length > 0 ? 0 : 1),
    (judged) => -(allowanceUsed(judged) ?? 0),
  ).map(itemMarkup);
  return namedRow(`${counted(verdicts.length, "budget")} met`, html`<ul class="goals">${items}</ul>`);
}

/** Explains the bar of a met budget such as an availability, if there is one. */
export function allowanceTexts(verdicts: readonly PageVerdict[]): string[] {
  const hasErrorBudget = verdicts.some(
    ({ verdict, unit, min }) => verdict === "pass" && unit === "share" && min !== null,
  );
  return hasErrorBudget ? [withNbsp("The allowance of a minimum percentage is its gap to 100 %.")] : [];
}

function itemMarkup(judged: PageVerdict): Markup {
  const { name, estimate, needs } = budgetWords(judged);
  const used = allowanceUsed(judged);
  const details = reasonTexts(judged).map((text) => html`<small>${sentenceMarkup(text)}</small>`);
  const assumption =
    assumptionLines(judged).length > 0 && html`; met <a href="#${NOTES_ID}">under an assumption</a>`;
  const bar =
    used !== undefined &&
    html`${gauge(used, "cost")}<div class="used">${withNbsp(wholePercentText(used))} of the allowance used</div>`;
  return html`<li><strong><bdi>${shorten(name, 60)}</bdi></strong><b>${withNbsp(estimate)}</b><span><bdi>${withNbsp(shorten(inPlainWords(judged.text), 200))}</bdi> must be ${withNbsp(needs)}${assumption}${details}</span>${bar}</li>\n`;
}
