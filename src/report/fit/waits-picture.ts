import { ticks } from "d3-array";
import type { Prediction, Wait } from "../../result/measured/prediction.ts";
import { durationText, rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { html, type Markup, raw, swatch } from "../markup.ts";

/** The sizes of the picture on a desk and on a phone. Text has the same size on both [px]. */
const FRAMES = [
  { name: "wide", width: 988, high: 300, learned: "used for fitting", peak: "not used for fitting" },
  { name: "phone", width: 330, high: 240, learned: "fitted", peak: "not fitted" },
] as const;
/** The share of the width for the quiet time, and the gap between it and the peak [px]. */
const QUIET = 0.38;
const GAP = 18;
const TOP = 6;
const LOADS = 80;
const CLOCK = 22;
/** Space for the labels above all lines, as a share of the highest value. */
const HEAD = 1.25;
const PREDICTED_PX = 8;

/** The predicted waits below the measured waits, over the load. */
export function waitsPicture(test: Prediction): Markup {
  const key = (colour: string, width: number, text: string) =>
    html`<li>${swatch(22, 10, `<path d="M0,5h22" stroke="${colour}" stroke-width="${width}"/>`)} ${text}</li>`;
  return html`<figure class="full"><ul class="legend">${key("var(--l4)", PREDICTED_PX, "predicted")}${key("var(--ink)", 2.5, "measured")}</ul>
<div class="plots">${FRAMES.map((frame) => raw(drawPicture(test, frame)))}</div></figure>`;
}

function drawPicture(
  { parts, learned, peak, start, answer, figure }: Prediction,
  { name, width, high, ...words }: (typeof FRAMES)[number],
): string {
  const steps = parts.flat();
  const most =
    HEAD * Math.max(...steps.flatMap(({ measured = 0, predicted }) => [measured, predicted?.[1] ?? 0]));
  const load = Math.max(...steps.map((step) => step.load));
  const bottom = TOP + high;
  const ground = TOP + high + LOADS;
  const y = (ms: number) => px(bottom - (ms / most) * high);
  const middle = QUIET * width;
  const places = [
    { from: 0, to: middle - GAP / 2 },
    { from: middle + GAP / 2, to: width },
  ];
  const clock = (ms: number) => clockText(start, Math.floor(ms / 1000) * 1000).replace("T", " ");
  const [first = "", last = ""] = [steps[0]?.fromMs ?? 0, steps.at(-1)?.toMs ?? 0].map(clock);
  const day = "2015-02-18 ".length;
  const isOneDay = first.slice(0, day) === last.slice(0, day);
  const timeText = (ms: number) => (isOneDay ? clock(ms).slice(day) : clock(ms).slice(0, -3));
  const drawnParts = parts.map((part, i) => {
    const { from, to } = places[i] as (typeof places)[number];
    const begin = part[0]?.fromMs ?? 0;
    const end = part.at(-1)?.toMs ?? 1;
    const x = (ms: number) =>
      px(from + ((Math.min(Math.max(ms, begin), end) - begin) / (end - begin)) * (to - from));
    const ground = (span: (Span & { load: number }) | undefined, colour: string, text: string): string => {
      if (span === undefined || span.toMs <= begin || span.fromMs >= end) return "";
      const left = x(span.fromMs);
      const right = x(span.toMs);
      return `<rect x="${left}" y="${TOP}" width="${px(right - left)}" height="${high + LOADS}" ${colour}/><text x="${px((left + right) / 2)}" y="${TOP + 18}" text-anchor="middle" font-weight="700" fill="var(--ink)">${text}</text><text x="${px((left + right) / 2)}" y="${TOP + 36}" text-anchor="middle" fill="var(--ink)">${rateText(span.load)}</text>`;
    };
    const under = `${ground(learned, 'fill="var(--box)"', words.learned)}${ground(peak, 'fill="var(--late)" fill-opacity="0.14"', words.peak)}`;
    const bars = part
      .map((step) => {
        const height = px((step.load / load) * (LOADS - 24));
        return `<rect x="${x(step.fromMs)}" y="${px(bottom + LOADS - height)}" width="${px(x(step.toMs) - x(step.fromMs) + 0.3)}" height="${height}" fill="var(--ok)"/>`;
      })
      .join("");
    const time = `<text x="${px(i === 0 ? from : to)}" y="${bottom + LOADS + 16}"${i === 0 ? "" : ' text-anchor="end"'} fill="var(--muted)">${timeText(i === 0 ? begin : end)}</text>`;
    return { under, over: `${bars}${predictedPath(part, x, y)}${measuredPath(part, x, y)}${time}` };
  });
  const lines = ticks(0, most / HEAD, 4).filter((ms) => ms > 0);
  const grid = lines
    .map((ms) => `<line x1="0" x2="${width}" y1="${y(ms)}" y2="${y(ms)}" stroke="var(--grid)"/>`)
    .join("");
  const labels = lines
    .map(
      (ms) =>
        `<text x="4" y="${px(y(ms) - 4)}" fill="var(--muted)" stroke="var(--page)" stroke-width="3" paint-order="stroke">${durationText(ms)}</text>`,
    )
    .join("");
  return `<svg class="plot ${name}" viewBox="0 0 ${width} ${ground + CLOCK}" width="${width}" height="${ground + CLOCK}" role="img" aria-label="${html`${figure}: ${answer.headline}`.text}" font-size="13">
${drawnParts.map(({ under }) => under).join("")}${grid}
${drawnParts.map(({ over }) => over).join("\n")}${labels}
<line x1="0" x2="${width}" y1="${bottom}" y2="${bottom}" stroke="var(--ink)"/><text x="4" y="${bottom + 17}" fill="var(--ink)" font-weight="700">requests/s</text>
<line x1="0" x2="${width}" y1="${ground}" y2="${ground}" stroke="var(--ink)"/>
</svg>`;
}

type Place = (value: number) => number;

/** A band between the lowest and the highest value of single runs. */
const predictedPath = (part: readonly Wait[], x: Place, y: Place): string =>
  part
    .map(({ fromMs, toMs, predicted }) => {
      if (predicted === undefined) return "";
      const low = y(predicted[0]);
      const high = y(predicted[1]);
      const extra = Math.max(0, PREDICTED_PX - (low - high));
      return `<rect x="${x(fromMs)}" y="${px(high - extra / 2)}" width="${px(x(toMs) - x(fromMs) + 0.3)}" height="${px(low - high + extra)}" fill="var(--l4)"/>`;
    })
    .join("");

/** A step for each row of the table, with gaps where no request was answered. */
function measuredPath(part: readonly Wait[], x: Place, y: Place): string {
  const d = part.flatMap(({ fromMs, toMs, measured }, i) => {
    if (measured === undefined) return [];
    const isFirst = part[i - 1]?.measured === undefined;
    return [`${isFirst ? `M${x(fromMs)},` : "V"}${y(measured)}H${x(toMs)}`];
  });
  return `<path d="${d.join("")}" fill="none" stroke="var(--ink)" stroke-width="2.5"/>`;
}

const px = (value: number): number => Math.round(10 * value) / 10;
