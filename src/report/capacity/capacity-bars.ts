import { max } from "d3-array";
import { isCaseMissed, optionCapacity } from "../../findings/capacity/option-capacity.ts";
import { choiceName, recommendedOf } from "../../findings/capacity/order-table.ts";
import { rateText } from "../../findings/capacity/search-words.ts";
import { type Demand, peakOf } from "../../result/capacity/demand.ts";
import { caseResultOf, type Order } from "../../result/capacity/order.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { withNbsp } from "../words.ts";

/** The axis reaches at least this multiple of the planned peak, so that its mark stands clear of the edge. */
const AXIS_MIN = 1.1;

/** A bar for each option, against the planned peak; null if no option has an estimate. */
export function capacityBars(order: Order, demand: Demand): Markup | null {
  const capacities = order.choices.map((choice) => optionCapacity(order, choice));
  const largest = max(capacities, (capacity) => capacity?.perSecond);
  if (largest === undefined) return null;
  const peak = peakOf(demand);
  const end = Math.max(largest, AXIS_MIN * peak);
  const xOf = (rate: number) => `${((100 * rate) / end).toFixed(1)}%`;
  const mark = html`<line x1="${xOf(peak)}" x2="${xOf(peak)}" y2="100%"/>`;
  const rows = order.choices.map((choice, i) => {
    const capacity = capacities[i];
    const isMissed = isCaseMissed(caseResultOf(choice, "planned"));
    const limit = capacity?.component && `limited by ${escapeControls(capacity.component)}`;
    const style = isMissed ? "too-small" : choice === recommendedOf(order) ? "recommended" : "other";
    return html`<li class="${style}"><p>${choiceName(order, choice)}: <b>${withNbsp(capacity ? `≈ ${rateText(capacity.perSecond)}` : "no estimate")}</b> <small><bdi>${[isMissed && "not enough", limit].filter(Boolean).join(", ")}</bdi></small></p>
<svg aria-hidden="true">${capacity && html`<rect y="4" height="14" width="${xOf(capacity.perSecond)}"/>`}${mark}</svg></li>`;
  });
  const isLeft = peak > end / 2;
  return html`<section class="capacities"><h2>Capacity of each option</h2>
<p class="note">The requests/s at which the first component is saturated, estimated from its utilisation. Budgets may be missed earlier; degradation or scaling may allow more.</p>
<ul>${rows}</ul><svg>${mark}<text x="${xOf(peak)}" y="16" dx="${isLeft ? "-6" : "6"}" text-anchor="${isLeft ? "end" : "start"}">Planned peak: ${rateText(peak)}</text></svg></section>`;
}
