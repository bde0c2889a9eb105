import { lateWords } from "../../answer/findings/count-text.ts";
import { commandOn } from "../../answer/first/next-question.ts";
import { roomTold, smallestHeadroom } from "../../answer/room-left.ts";
import { amountText, costText } from "../../result/bill.ts";
import { lateQueues } from "../../result/late-messages.ts";
import { withText } from "../../result/message.ts";
import { type Headroom, hasNoHeadroom } from "../../result/parts/headroom.ts";
import { kindText } from "../../result/parts/kinds.ts";
import { partLoads } from "../../result/parts/part-loads.ts";
import { hasScaling } from "../../result/resolved.ts";
import { hasPackets } from "../../result/steps.ts";
import { bar, html, type Markup } from "../markup.ts";
import { resultFigure, sentence } from "../sentence.ts";
import { type PageCell, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { countLabel, rate, share } from "../words.ts";
import { fullAt, fullestOfEach, rooms } from "./capacity.ts";

const ROWS_MAX = 40;
/** A queue whose consumers got nothing done has a huge ratio, which says nothing more. */
const FAR_BEHIND = 10;

function row(view: View, room: Headroom): PageCell[] {
  const { load, full, span, lost } = room;
  const { fromMs, partWindowMs } = view.result.series;
  const { driver, rps } = fullAt(view, room);
  const isLate = load.late !== undefined && lateQueues(view.result).some(({ queue }) => queue === load.name);
  const [from, to] = span.map((window) => view.clock.second(fromMs + window * partWindowMs));
  return [
    load.part,
    kindText(load.kind),
    html`<span class="gauge">${bar(Math.min(1, full.value), full.value >= 0.9 ? "var(--failed)" : "var(--full)")} ${sentence([withText(full, (value) => (value > FAR_BEHIND ? "fell behind" : share(value)))])}</span>`,
    `${from} to ${to}`,
    lost > 0 ? share(lost) : isLate ? `${lateWords(view.result)} messages` : "nothing",
    rps === null
      ? "no load then"
      : `${load.late !== undefined && hasNoHeadroom(room) ? "at most " : ""}${rate(rps)} ${driver}`,
    hasNoHeadroom(room) ? "none" : [roomTold(room)],
  ];
}

/** "Headroom: at most 15 % more load; the fullest part, sz-1/mobile (access cluster, servers): 87 % busy". */
function left({ result }: View): Markup {
  const { short, why, isEstimate } = smallestHeadroom(result);
  return html`<p class="lead">Headroom: <b>${sentence(short)}</b>; ${sentence(why)}.${isEstimate ? html` <code>${commandOn(result, "capacity")}</code> finds the limit.` : null}</p>`;
}

const COLUMNS = ["part", "kind", "peak", "when", "lost", "full at", "headroom"];

/** For each part its peak utilisation, its headroom, and the load at which it would be full. */
export function capacity(view: View): Markup {
  const found = rooms(view);
  const kinds = fullestOfEach(found);
  if (kinds.length === 0)
    return partLoads(view.result).length === 0
      ? html`<p>No part of this run reported a utilisation.</p>`
      : html`<p>No part had any load.</p>`;
  const all = tableMarkup({
    caption:
      found.length > ROWS_MAX
        ? `The fullest ${ROWS_MAX} of ${found.length} parts`
        : `All ${found.length} parts`,
    columns: COLUMNS,
    rows: found.slice(0, ROWS_MAX).map((room) => row(view, room)),
  });
  return html`${left(view)}
${tableMarkup({ caption: "The fullest part of each kind, faults included", columns: COLUMNS, rows: kinds.map((room) => row(view, room)) })}
<p class="note">“Full at” is an estimate from this run, not a search. It assumes that a part's load grows in proportion to the ${hasPackets(view.result) ? "shakes or packet requests (sends, grabs, opens, shares)" : "requests"} that it accepted at its peak. A queue is full when its messages arrive later than allowed.</p>
<details><summary>Table: every part</summary>${all}</details>`;
}

/** The cost of the layout, if the scenario has prices. */
export function costs({ result }: View): Markup | null {
  const { costs: bill } = result;
  if (bill === undefined) return null;
  const total = (value: number | null) => (value === null ? "no data" : costText(value, bill.unit));
  return html`<p class="lead">The layout costs ${hasScaling(result) ? "at most " : null}<bdi>${resultFigure(result, "costs.total", total)}</bdi>.</p>
${tableMarkup({
  caption: `Costs in ${bill.unit}`,
  columns: ["part", "number", "cost of each", "total"],
  rows: bill.items.map((item) => [
    item.of,
    countLabel(item.count),
    amountText(item.each),
    amountText(item.total),
  ]),
})}`;
}
