import { escaped } from "../../result/text/escaped.ts";
import type { AxisTitle, Spec } from "./chart.ts";
import type { Frame } from "./tokens.ts";
import { labels } from "./value-axis.ts";

/** Mean width of a letter of 11 px in the widest of the page's fonts [px]. */
const LETTER_PX = 6.4;
const LINE_PX = 13;

/** Closer to an end of the axis, a label would be cut off. It then ends or begins at its tick. */
const LABEL_FLUSH_PX = 8;
/** vega drops every other tick if there are more than it would have made itself. */
const TICKS_MAX = 99;

/** Wraps a title to the width of a drawing. */
function lines(title: string, { left, width, right }: Frame): string[] {
  const most = Math.floor((left + width + right) / LETTER_PX);
  const broken: string[] = [];
  for (const word of title.split(" ")) {
    const line = broken.at(-1);
    if (line !== undefined && line.length + 1 + word.length <= most)
      broken[broken.length - 1] = `${line} ${word}`;
    else broken.push(word);
  }
  return broken;
}

/** A frame with space above its plot for a title of several lines. */
export function roomForTitle(title: string, frame: Frame): Frame {
  return { ...frame, top: frame.top + (lines(title, frame).length - 1) * LINE_PX };
}

/** The title of a value axis in plot coordinates: upright, from the drawing's left edge on, above the plot. */
export function titleSvg({ text, abovePx }: AxisTitle, frame: Frame): string {
  const broken = lines(text, frame);
  const y = -abovePx - 2 - (broken.length - 1) * LINE_PX;
  const spans = broken.map(
    (line, i) => `<tspan x="0"${i === 0 ? "" : ` dy="${LINE_PX}"`}>${escaped(line)}</tspan>`,
  );
  const inside = broken.length === 1 ? escaped(text) : spans.join("");
  return `<text class="role-axis-title" transform="translate(${2 - frame.left},${y})">${inside}</text>`;
}

/** The horizontal axis, its title under the plot. Which ticks are shown is a signal, as a phone has fewer. */
export function axisBelow(title: string, ticks: readonly (readonly [number, string])[]): Spec {
  return {
    values: { expr: "ticks" },
    labelExpr: labels(ticks),
    title,
    titleY: 31,
    titleBaseline: "bottom",
    grid: true,
    labelFlush: LABEL_FLUSH_PX,
    labelOverlap: false,
    tickCount: TICKS_MAX,
  };
}
