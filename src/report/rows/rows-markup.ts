import { groups } from "d3-array";
import { countText, durationText, rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { plainText } from "../../result/text/message.ts";
import type { Clock } from "../clock.ts";
import { textWidth } from "../first-screen/text-width.ts";
import { html, type Markup, percent, swatch } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { sentence } from "../sentence.ts";
import { axisSvg } from "../strips/axis.ts";
import { layersSvg } from "../strips/chart.ts";
import type { RunStrips } from "../strips/choose.ts";
import { SPACE_PX, WIDTHS } from "../strips/labels.ts";
import { shareOf } from "../strips/shapes.ts";
import { forAllWidths } from "../strips/strips-markup.ts";
import { withNbsp } from "../words.ts";
import { peakOf } from "./curves.ts";
import { piecesOf, type Scale } from "./pieces.ts";
import {
  type Key,
  type Outage,
  type Panel,
  type Peak,
  type Row,
  type RowGroup,
  twoDigitPercentText,
} from "./row.ts";

const NAME_MAX = 60;
/** Maximum number of faults with a vertical line. More lines would only be a grey ground. */
export const FAULTS_MAX = 40;
/** Maximum number of outages in the text for screen readers. */
const SPOKEN_MAX = 3;
/** Space for the label of the peak [px]. */
const HEAD_PX = 17;
/** Height of a curve [px]. */
const CURVE_PX = 25;
/** Height of a row of cells [px]. */
const CELL_PX = 13;
/** Font size of labels [px]. */
const TEXT_PX = 11.5;

const TEXTS = { count: countText, rate: rateText, share: twoDigitPercentText, ms: durationText };

const CELLS: Scale = { max: 1, top: 0, bottom: CELL_PX };

export const scaleOf = ({ max }: Row): Scale =>
  max === undefined ? CELLS : { max, top: HEAD_PX, bottom: HEAD_PX + CURVE_PX };

export const rowsIn = (panels: readonly Panel[]): Row[] =>
  panels.flatMap((panel) => panel.groups.flatMap(({ rows }) => rows));

/** The panels below the time axis of the strips. They need no script; `live/` adds the pointer and the zoom. */
export function rowsMarkup(panels: readonly Panel[], run: RunStrips, clock: Clock): Markup {
  const axis = forAllWidths((px) => axisSvg(run, clock, px));
  return html`<div class="time-rows">
<div class="time-row row-axis"><b>${run.faults.length > 0 ? "Faults" : "Time"}</b><div class="strip-plot">${axis}</div><p id="zoom" hidden><span>Hover for values, drag to zoom.</span><button type="button" id="reset" hidden>Whole run</button></p></div>
${panels.map((panel) => panelMarkup(panel, run, clock))}</div>`;
}

function panelMarkup({ id, title, groups: all, notes }: Panel, run: RunStrips, clock: Clock): Markup {
  const parts = all.map(
    (group, i) =>
      html`<div class="time-row row-head">${i === 0 && html`<h2 id="${id}-title">${title}</h2>`}<p>${group.about} ${group.keys.map(keyMarkup)}</p><div class="row-figures" aria-hidden="true">${group.heads.map((head) => html`<span>${head}</span>`)}</div></div>
${group.rows.map((row) => rowMarkup(row, group, run, clock))}`,
  );
  return html`<section id="${id}" aria-labelledby="${id}-title">${parts}${notes && html`<div class="time-row"><div class="row-notes">${notes}</div></div>`}</section>\n`;
}

const keyMarkup = ({ text, colour, isLine }: Key): Markup =>
  html`<span class="row-key">${swatch(14, 10, `<rect y="${isLine ? 4 : 0}" width="14" height="${isLine ? 2 : 10}" fill="${colour}"/>`)} ${text}</span> `;

function rowMarkup(row: Row, { heads, mainHead }: RowGroup, run: RunStrips, clock: Clock): Markup {
  const { name, family, max, figures, figuresBefore, isStrong } = row;
  const cells = figures.map((figure, i) => {
    const before = figuresBefore?.[i];
    // The heads are hidden on a phone and from screen readers, so each figure has its own.
    return html`<span>${max !== undefined && html`<small>${heads[i]} </small>`}${heads[i] === mainHead ? html`<b>${sentence(figure)}</b>` : sentence(figure)}${before && html` <i>A ${withNbsp(plainText(before))}</i>`}</span> `;
  });
  const classes = [
    "time-row",
    max === undefined ? "row-cells" : "row-curves",
    family && "row-first",
    isStrong && "row-strong",
  ];
  return html`<div class="${classes.filter(Boolean).join(" ")}"><p class="row-name">${family && html`<b>${family}</b> `}<bdi>${shorten(name, NAME_MAX)}</bdi></p><div class="strip-plot" role="img" aria-label="${summaryOf(row, run.axis, clock)}">${chartOf(row, run)}${labelsOf(row, run.axis)}</div><div class="row-figures">${cells}</div></div>\n`;
}

const valueText = ({ curve, value }: Peak): string => TEXTS[curve.unit](value, 2);

/** The row in words, for screen readers. */
function summaryOf(
  { name, fullName = name, curves, peak, outages = [] }: Row,
  axis: Span,
  clock: Clock,
): string {
  const peakText = (one: Peak) => `${one.curve.name} up to ${valueText(one)} at ${clock.second(one.fromMs)}`;
  const texts = [
    peak
      ? peakText(peak)
      : `${curves[0]?.name}: ${curves[0]?.values.includes(0) ? "none" : "too few samples"}`,
    ...curves.flatMap((curve) => (curve.isProblem && peakOf([curve], axis)) || []).map(peakText),
    ...outages
      .slice(0, SPOKEN_MAX)
      .map(
        ({ text, fromMs, toMs }) =>
          `${shorten(text, NAME_MAX)} from ${clock.second(fromMs)} to ${clock.second(toMs)}`,
      ),
  ];
  return `${shorten(fullName, NAME_MAX)}: ${texts.join("; ")}`;
}

function chartOf(row: Row, { axis, faults }: RunStrips): Markup {
  const scale = scaleOf(row);
  const drawn = (isLine: boolean) =>
    row.curves.flatMap(({ look, ...windows }) =>
      look === undefined || (look.mark === "line") !== isLine
        ? []
        : groups(piecesOf(windows, look, axis, scale), ({ colour }) => colour).map(([colour, boxes]) => ({
            colour,
            boxes,
          })),
    );
  const hasCurves = row.max !== undefined;
  return layersSvg(scale.bottom + 1, {
    faults: hasCurves ? [...new Set(faults.map(({ atMs }) => shareOf(axis, atMs)))].slice(0, FAULTS_MAX) : [],
    bases: hasCurves ? [scale.bottom] : [],
    areas: drawn(false),
    lines: drawn(true),
  });
}

/** The label of the peak, and the frames of outages. Their places are shares of the axis, so that a zoom only has to widen the drawing. */
function labelsOf(row: Row, axis: Span): Markup {
  const { bottom } = scaleOf(row);
  const frames = (row.outages ?? []).map((outage) => outageSvg(row, outage, axis));
  return html`<div><svg class="row-labels" width="100%" height="${bottom + 1}">${frames}${peakLabel(row, axis)}</svg></div>`;
}

/** A frame with the number of the fault. Its text needs room, and must not cover cells that show problems. */
function outageSvg({ curves }: Row, outage: Outage, axis: Span): Markup {
  const { text, number } = outage;
  const left = shareOf(axis, outage.fromMs);
  const right = shareOf(axis, outage.toMs);
  const x = percent(left);
  const indentPx = SPACE_PX + (number === undefined ? 0 : CELL_PX / 2);
  const coversProblem = curves.some(
    (curve) => curve.isProblem && curve.look && piecesOf(curve, curve.look, outage, CELLS).length > 0,
  );
  const texts = Object.entries(WIDTHS).map(
    ([name, px]) =>
      !coversProblem &&
      indentPx + textWidth(text, TEXT_PX - 1, true) + SPACE_PX <= (right - left) * px &&
      html`<text class="strip-${name}" x="${x}" dx="${indentPx}" y="10">${text}</text>`,
  );
  const badge =
    number !== undefined &&
    html`<circle cx="${x}" cy="${CELL_PX / 2}" r="${CELL_PX / 2}"/><text class="number" x="${x}" y="10">${number}</text>`;
  return html`<rect x="${x}" y="0.5" width="${percent(right - left)}" height="${CELL_PX - 1}"/>${texts}${badge}`;
}

function peakLabel(row: Row, axis: Span): Markup | null {
  const { peak, max } = row;
  if (peak === undefined || max === undefined) return null;
  const text = `${peak.prefix ?? ""} ${valueText(peak)}`.trim();
  const left = shareOf(axis, peak.fromMs);
  const right = shareOf(axis, peak.toMs);
  const middle = (left + right) / 2;
  const half = textWidth(text, TEXT_PX, true) / 2 / WIDTHS.small;
  const [x, anchor] =
    middle < half ? [left, "start"] : middle > 1 - half ? [right, "end"] : [middle, "middle"];
  const y = Math.round(scaleOf(row).bottom - (CURVE_PX * peak.value) / max) - 4;
  return html`<text class="${peak.isLoss ? "loss" : "peak"}" x="${percent(x)}" y="${y}" text-anchor="${anchor}">${withNbsp(text)}</text>`;
}
