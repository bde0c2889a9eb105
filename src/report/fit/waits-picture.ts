import { ticks } from "d3-array";
import type { Prediction, Wait } from "../../result/measured/prediction.ts";
import { durationText, rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { html, type Markup, raw, swatch } from "../markup.ts";

/** The sizes of the picture on a desk and on a phone. Text has the same size on both [px]. */
const FRAMES = [
  { name: "wide", width: 988, waitsHeight: 300, learned: "used for fitting", peak: "not used for fitting" },
  { name: "phone", width: 330, waitsHeight: 240, learned: "fitted", peak: "not fitted" },
] as const;
/** The share of the width for the quiet time, and the gap between it and the peak [px]. */
const QUIET_SHARE = 0.38;
const GAP = 18;
const TOP = 6;
/** Heights of the load's bars, and of the times below them [px]. */
const LOADS_HEIGHT = 80;
const TIMES_HEIGHT = 22;
/** Space for the labels above all lines, as a share of the highest value. */
const HEADROOM = 1.25;
const PREDICTED_PX = 8;

/** The predicted waits below the measured waits, over the load. */
export function waitsPicture(test: Prediction): Markup {
  const key = (colour: string, width: number, text: string) =>
    html`<li>${swatch(22, 10, `<path d="M0,5h22" stroke="${colour}" stroke-width="${width}"/>`)} ${text}</li>`;
  return html`<figure class="full"><ul class="legend">${key("var(--l4)", PREDICTED_PX, "predicted")}${key("var(--ink)", 2.5, "measured")}</ul>
<div class="plots">${FRAMES.map((frame) => raw(drawPicture(test, frame)))}</div></figure>`;
}

type Frame = (typeof FRAMES)[number];
/** Converts a time or a wait to a coordinate [px]. */
type Scale = (value: number) => number;

/** One of the two periods side by side: the quiet time, or the peak. */
interface Panel extends Span {
  readonly steps: readonly Wait[];
  readonly x: Scale;
}

/** Draws the waits over time, and below them the load as bars. The quiet time is on the left, and the peak on the right. */
function drawPicture({ parts, learned, peak, start, answer, figure }: Prediction, frame: Frame): string {
  const { name, width, waitsHeight } = frame;
  const steps = parts.flat();
  const topMs =
    HEADROOM * Math.max(...steps.flatMap(({ measured = 0, predicted }) => [measured, predicted?.[1] ?? 0]));
  const loadMax = Math.max(...steps.map((step) => step.load));
  const waitsBottom = TOP + waitsHeight;
  const loadsBottom = waitsBottom + LOADS_HEIGHT;
  const y = (ms: number) => px(waitsBottom - (ms / topMs) * waitsHeight);
  const timeText = timeFormat(start, steps);
  const middle = QUIET_SHARE * width;
  const panels = parts.map((part, i) =>
    i === 0 ? panelOf(part, 0, middle - GAP / 2) : panelOf(part, middle + GAP / 2, width),
  );

  const backgrounds = panels.map(
    (panel) =>
      shadedPeriod(panel, learned, waitsHeight, 'fill="var(--box)"', frame.learned) +
      shadedPeriod(panel, peak, waitsHeight, 'fill="var(--late)" fill-opacity="0.14"', frame.peak),
  );
  const plots = panels.map(({ steps, x, fromMs, toMs }, i) => {
    const time =
      i === 0
        ? `<text x="0" y="${loadsBottom + 16}" fill="var(--muted)">${timeText(fromMs)}</text>`
        : `<text x="${width}" y="${loadsBottom + 16}" text-anchor="end" fill="var(--muted)">${timeText(toMs)}</text>`;
    return (
      loadBars(steps, x, loadMax, loadsBottom) + predictedPath(steps, x, y) + measuredPath(steps, x, y) + time
    );
  });
  const ticksMs = ticks(0, topMs / HEADROOM, 4).filter((ms) => ms > 0);
  const grid = ticksMs.map(
    (ms) => `<line x1="0" x2="${width}" y1="${y(ms)}" y2="${y(ms)}" stroke="var(--grid)"/>`,
  );
  const labels = ticksMs.map(
    (ms) =>
      `<text x="4" y="${px(y(ms) - 4)}" fill="var(--muted)" stroke="var(--page)" stroke-width="3" paint-order="stroke">${durationText(ms)}</text>`,
  );
  return `<svg class="plot ${name}" viewBox="0 0 ${width} ${loadsBottom + TIMES_HEIGHT}" width="${width}" height="${loadsBottom + TIMES_HEIGHT}" role="img" aria-label="${html`${figure}: ${answer.headline}`.text}" font-size="13">
${backgrounds.join("")}${grid.join("")}
${plots.join("\n")}${labels.join("")}
<line x1="0" x2="${width}" y1="${waitsBottom}" y2="${waitsBottom}" stroke="var(--ink)"/><text x="4" y="${waitsBottom + 17}" fill="var(--ink)" font-weight="700">requests/s</text>
<line x1="0" x2="${width}" y1="${loadsBottom}" y2="${loadsBottom}" stroke="var(--ink)"/>
</svg>`;
}

function panelOf(steps: readonly Wait[], left: number, right: number): Panel {
  const fromMs = steps[0]?.fromMs ?? 0;
  const toMs = steps.at(-1)?.toMs ?? 1;
  const shareAt = (ms: number) => (Math.min(Math.max(ms, fromMs), toMs) - fromMs) / (toMs - fromMs);
  return { steps, fromMs, toMs, x: (ms) => px(left + shareAt(ms) * (right - left)) };
}

/** Writes times with seconds if all steps are on one day, and otherwise with the date instead. */
function timeFormat(start: Prediction["start"], steps: readonly Wait[]): (ms: number) => string {
  const fullText = (ms: number) => clockText(start, Math.floor(ms / 1000) * 1000).replace("T", " ");
  const dateLength = "2015-02-18 ".length;
  const dateOf = (ms = 0) => fullText(ms).slice(0, dateLength);
  const isOneDay = dateOf(steps[0]?.fromMs) === dateOf(steps.at(-1)?.toMs);
  return (ms) => (isOneDay ? fullText(ms).slice(dateLength) : fullText(ms).slice(0, -":00".length));
}

/** A coloured background with a title and the load, if the period is in the panel. */
function shadedPeriod(
  { fromMs, toMs, x }: Panel,
  period: (Span & { load: number }) | undefined,
  waitsHeight: number,
  fill: string,
  title: string,
): string {
  if (period === undefined || period.toMs <= fromMs || period.fromMs >= toMs) return "";
  const left = x(period.fromMs);
  const right = x(period.toMs);
  const centre = px((left + right) / 2);
  return [
    `<rect x="${left}" y="${TOP}" width="${px(right - left)}" height="${waitsHeight + LOADS_HEIGHT}" ${fill}/>`,
    `<text x="${centre}" y="${TOP + 18}" text-anchor="middle" font-weight="700" fill="var(--ink)">${title}</text>`,
    `<text x="${centre}" y="${TOP + 36}" text-anchor="middle" fill="var(--ink)">${rateText(period.load)}</text>`,
  ].join("");
}

const loadBars = (steps: readonly Wait[], x: Scale, loadMax: number, bottom: number): string =>
  steps
    .map(({ fromMs, toMs, load }) => {
      const height = px((load / loadMax) * (LOADS_HEIGHT - 24));
      return `<rect x="${x(fromMs)}" y="${px(bottom - height)}" width="${px(x(toMs) - x(fromMs) + 0.3)}" height="${height}" fill="var(--ok)"/>`;
    })
    .join("");

/** A band between the lowest and the highest value of single runs. */
const predictedPath = (steps: readonly Wait[], x: Scale, y: Scale): string =>
  steps
    .map(({ fromMs, toMs, predicted }) => {
      if (predicted === undefined) return "";
      const low = y(predicted[0]);
      const high = y(predicted[1]);
      const extra = Math.max(0, PREDICTED_PX - (low - high));
      return `<rect x="${x(fromMs)}" y="${px(high - extra / 2)}" width="${px(x(toMs) - x(fromMs) + 0.3)}" height="${px(low - high + extra)}" fill="var(--l4)"/>`;
    })
    .join("");

/** A step for each row of the table, with gaps where no request was answered. */
function measuredPath(steps: readonly Wait[], x: Scale, y: Scale): string {
  const d = steps.flatMap(({ fromMs, toMs, measured }, i) => {
    if (measured === undefined) return [];
    const isFirst = steps[i - 1]?.measured === undefined;
    return [`${isFirst ? `M${x(fromMs)},` : "V"}${y(measured)}H${x(toMs)}`];
  });
  return `<path d="${d.join("")}" fill="none" stroke="var(--ink)" stroke-width="2.5"/>`;
}

const px = (value: number): number => Math.round(10 * value) / 10;
