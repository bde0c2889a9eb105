import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import { capitalised } from "../../result/text/message.ts";
import type { Clock } from "../clock.ts";
import { badges } from "../first-screen/badges.ts";
import { html, type Markup, percent } from "../markup.ts";
import { sentence, svgSentence } from "../sentence.ts";
import { axisSvg, badgeSvg } from "./axis.ts";
import { chartSvg } from "./chart.ts";
import type { RunStrips } from "./choose.ts";
import {
  BADGE_PX,
  LaneLabels,
  type MarginNote,
  type PlacedFault,
  type PlacedLabel,
  SPACE_PX,
  WIDTHS,
} from "./labels.ts";
import { type Box, shapesOf, shareOf } from "./shapes.ts";
import { type Fact, faultsIn, type Strip } from "./strip.ts";

const TEXT_MAX = 200;

/** What a report adds to the strips. */
interface Player {
  /** Lies on the time axis. */
  readonly slider: Markup;
  readonly buttons: Markup;
  /** Follows the strips. The axis stays in sight until its end. */
  readonly map: Markup;
}

/** The time axis and the strips. They need no script. */
export function stripsMarkup(run: RunStrips, clock: Clock, player?: Player): Markup {
  const { axis, faults, strips } = run;
  return html`<div class="strips" data-from="${axis.fromMs}" data-to="${axis.toMs}">
<div class="strip-axis"><b class="strip-name">${faults.length > 0 ? "Faults" : "Time"}</b><div class="strip-plot">${forAllWidths((px) => axisSvg(run, clock, px))}${player?.slider}</div>${player?.buttons}</div>
${strips.map((strip) => stripMarkup(run, strip))}${unmarkedFaults(run)}${player?.map}</div>`;
}

export const forAllWidths = (draw: (widthPx: number) => Markup): Markup[] =>
  Object.entries(WIDTHS).map(([name, px]) => html`<div class="strip-${name}">${draw(px)}</div>`);

function stripMarkup(run: RunStrips, strip: Strip): Markup {
  const { kind, title, about, figure, facts } = strip;
  const fact = ({ value, tone, what, faults = [] }: Fact, isLarge: boolean) => {
    const number = html`<b class="tone-${tone}">${sentence([typeof value === "string" ? { name: value } : value])}</b> `;
    const causes = badges(run.faults, faults);
    // A value in the tone "context" is the label of a row, and keeps its own column.
    return html`${isLarge || tone === "context" ? [number, causes] : [causes, number]}${sentence(what, TEXT_MAX)}`;
  };
  return html`<section class="strip" data-strip="${kind}"><div class="strip-name"><h2>${sentence([{ name: title }], TEXT_MAX)}</h2><p>${sentence(about, TEXT_MAX)}</p></div>
<p class="strip-figure">${fact(figure, true)}</p>${plotMarkup(run, strip)}
<div class="strip-facts">${facts.map((one) => html`<p>${fact(one, false)}</p>`)}</div></section>\n`;
}

function plotMarkup({ axis, faults }: RunStrips, { lanes }: Strip): Markup {
  const shapes = shapesOf(lanes, axis);
  const height = (shapes.at(-1)?.bottom ?? 0) + 2;
  const labels = forAllWidths((px) => {
    const all = shapes.map((shape) => new LaneLabels(shape, axis, px));
    const margin = all.flatMap((lane) => lane.margin);
    return html`<svg class="strip-labels" width="100%" height="${height}">${all.map((lane) => [lane.labels.map(labelSvg), lane.faults.map((one) => faultSvg(faults, one))])}</svg>${margin.length > 0 && marginMarkup(faults, margin)}`;
  });
  return html`<div class="strip-plot">${chartSvg(
    shapes,
    faults.map(({ atMs }) => shareOf(axis, atMs)),
    height,
  )}${labels}</div>`;
}

const middleOf = ({ left, right, top, bottom }: Box) => ({
  x: percent((left + right) / 2),
  y: (top + bottom) / 2,
});

/** Distance from the middle of a text to its base line [px]. */
const BASE_PX = 4.5;

function labelSvg({ box, text, tone, isInside }: PlacedLabel): Markup {
  const { x, y } = middleOf(box);
  const style = tone === undefined ? "remark" : `${isInside ? "on" : "tone"}-${tone}`;
  const place = box.left === 0 ? html`x="${isInside ? SPACE_PX : 0}"` : html`x="${x}" text-anchor="middle"`;
  return html`<text class="${style}" ${place} y="${y + BASE_PX}">${svgSentence(text)}</text>`;
}

function faultSvg(all: readonly FaultGroup[], { fault, box, text, isTextBefore }: PlacedFault): Markup {
  const { x, y } = middleOf(box);
  const side = BADGE_PX / 2 + SPACE_PX;
  const place = isTextBefore ? html`x="${-side}" text-anchor="end"` : html`x="${side}"`;
  return html`<svg x="${x}" y="${y}">${badgeSvg(all.indexOf(fault) + 1)}${text !== "" && html`<text ${place} y="${BASE_PX}">${svgSentence([{ name: text }])}</text>`}</svg>`;
}

function marginMarkup(all: readonly FaultGroup[], notes: readonly MarginNote[]): Markup {
  const items = notes.map((note) =>
    "fault" in note
      ? html`<li>${badges(all, [note.fault])}${sentence([{ name: capitalised(note.fault.text) }], TEXT_MAX)}</li>`
      : html`<li>${note.label.tone && html`<span class="key-${note.label.tone}"></span>`}${sentence(note.label.texts[0] ?? [], TEXT_MAX)}</li>`,
  );
  // Several lanes may have the same label.
  const distinct = new Map(items.map((item) => [item.text, item]));
  return html`<ul class="strip-margin">${[...distinct.values()]}</ul>`;
}

/** Of many faults, the strips mark only those with the most impact. */
function unmarkedFaults({ faults, strips }: RunStrips): Markup | null {
  const marked = new Set(strips.flatMap(faultsIn));
  const others = faults.flatMap((fault) => (marked.has(fault) ? [] : { fault }));
  return others.length === 0
    ? null
    : html`<details><summary>Other faults</summary>${marginMarkup(faults, others)}</details>`;
}
