import type { ComponentRow, LoadColumn } from "../../findings/capacity/component-rows.ts";
import { quotedText } from "../../findings/capacity/order-table.ts";
import type { ComponentLoad } from "../../result/capacity/component-load.ts";
import { percentText } from "../../result/number-text.ts";
import { FULL } from "../../result/parts/utilisation.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { capitalised } from "../../result/text/message.ts";
import { barOf, gauge } from "../first-screen/bars.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { columnHeads, small } from "./options-section.ts";

const PEAKS =
  "Peak utilisation in one run, in the busiest set, region or direction. Periods with faults count. A saturated component holds traffic back from those behind it, so these may be busier after a purchase.";
const QUEUES = "A queue is at its limit only when its lag is, however busy its consumers are.";

/** A row of bars for each kind of component. */
export function componentsSection(
  columns: readonly LoadColumn[],
  rows: readonly ComponentRow[],
): Markup | null {
  if (rows.length === 0) return null;
  const hasQueue = rows.some(({ loads }) => loads.some((load) => load?.lag !== undefined));
  // A run leaves out its idle components. A column without any has had no run.
  const cellOf = (load: ComponentLoad | undefined, i: number) =>
    columns[i]?.components.length ? loadMarkup(load) : "no data";
  return html`<section id="components"><h2>What fills up</h2>${tableMarkup({
    caption: "",
    style: "choices loads",
    ...columnHeads("Component", columns),
    rows: rows.map((row) => [nameMarkup(row), ...row.loads.map(cellOf)]),
    notes: [hasQueue ? `${PEAKS} ${QUEUES}` : PEAKS],
  })}</section>`;
}

const nameMarkup = ({ name, isBottleneck, isBought }: ComponentRow): Markup =>
  html`<bdi>${escapeControls(capitalised(name))}</bdi>${isBottleneck && html` <b class="mark bottleneck">bottleneck</b>`}${isBought && html` <b class="mark bought">more is bought</b>`}`;

/** A queue's bar is red only for its lag, because its consumers may be saturated for a while. */
function loadMarkup(load: ComponentLoad | undefined): Markup {
  const { busy = 0, lag, isWaiting } = load ?? {};
  const isFull = busy >= FULL;
  const remark = load && remarkOn(load);
  return html`${barOf(busy, isFull && !lag && !isWaiting ? "cost" : "did")}${withNbsp(percentText(isFull ? 1 : busy, 2))}${lag && " busy"}${remark && small(remark)}${lag && lagMarkup(lag)}`;
}

function remarkOn({ busy, calmBusy, isWaiting, turnedOff }: ComponentLoad): string | undefined {
  if (isWaiting) return "waits for another component";
  if (calmBusy !== undefined) return `during a fault; ${percentText(calmBusy, 2)} at other times`;
  return turnedOff && `${busy >= FULL ? "even" : "only"} with ${quotedText(turnedOff, 2)} off`;
}

function lagMarkup({ ms, allowedMs }: NonNullable<ComponentLoad["lag"]>): Markup {
  const text = withNbsp(`lag ${figureText(ms, "ms", allowedMs)}`);
  return html`${gauge(ms === 0 ? 0 : ms / allowedMs, "cost")}${ms > allowedMs ? html`<b class="tone bad">${text}</b>` : text}${small(`${figureText(allowedMs, "ms")} allowed`)}`;
}
