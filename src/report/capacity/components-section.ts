import type { ComponentRow, LoadColumn } from "../../findings/capacity/component-rows.ts";
import { quotedText } from "../../findings/capacity/order-table.ts";
import type { ComponentLoad } from "../../result/capacity/component-load.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import { FULL } from "../../result/parts/utilisation.ts";
import { capitalised } from "../../result/text/message.ts";
import { barOf } from "../first-screen/bars.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { columnHeads, small } from "./options-section.ts";

const PEAKS =
  "Peak utilisation in one run, in the busiest set, region or direction. Periods with faults count.";
const QUEUES = "The consumers of a queue may be saturated while its lag is within its budget.";

/** A row of bars for each kind of component. */
export function componentsSection(
  columns: readonly LoadColumn[],
  rows: readonly ComponentRow[],
): Markup | null {
  if (rows.length === 0) return null;
  const hasQueue = rows.some(({ loads }) => loads.some((load) => load?.lagMs !== undefined));
  return html`<section id="components"><h2>What fills up</h2>${tableMarkup({
    caption: "",
    style: "choices loads",
    ...columnHeads("Component", columns),
    rows: rows.map((row) => [nameMarkup(row), ...row.loads.map(loadMarkup)]),
    notes: [hasQueue ? `${PEAKS} ${QUEUES}` : PEAKS],
  })}</section>`;
}

const nameMarkup = ({ name, isBottleneck, isBought }: ComponentRow): Markup =>
  html`<bdi>${escapeControls(capitalised(name))}</bdi>${isBottleneck && html` <b class="mark bottleneck">bottleneck</b>`}${isBought && html` <b class="mark bought">more is bought</b>`}`;

function loadMarkup(load: ComponentLoad | undefined): Markup {
  const { busy = 0, lagMs, turnedOff } = load ?? {};
  const isFull = busy >= FULL;
  const remarks = [
    ...(lagMs === undefined ? [] : [`lag ${durationText(lagMs, 2)}`]),
    ...(turnedOff ? [`${isFull ? "even" : "only"} with ${quotedText(turnedOff, 2)} off`] : []),
  ];
  return html`${barOf(busy, isFull ? "cost" : "did")}${withNbsp(percentText(isFull ? 1 : busy, 2))}${remarks.map(small)}`;
}
