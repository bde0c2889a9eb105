import type { Columns } from "../../answer/first/columns.ts";
import type { Peak } from "../../answer/first/peak.ts";
import type { Sentence } from "../../result/message.ts";
import { html, type Markup, raw, swatch } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { svgSentence } from "./sheet.ts";
import { steps } from "./steps.ts";
import { percent, placeIn } from "./time-row.ts";

/** The requests over time, from the axis upwards: answered in full, answered in part, unanswered. */
const LOOKS = ["whole", "reduced", "lost"] as const;
type Look = (typeof LOOKS)[number];

/** The requests of a run over time, with a legend that counts them. */
export interface RequestChart {
  readonly columns: Columns;
  readonly legend: readonly {
    readonly look: Look;
    readonly text: Sentence;
    /** Whether the text is red. */
    readonly isBad?: boolean;
  }[];
}

/** The time in which most requests were offered, and their rate in words. */
interface PeakLabel extends Pick<Peak, "fromMs" | "toMs" | "isFlat"> {
  readonly text: Sentence;
}

/** Number of requests in each column. */
const askedIn = ({ whole, reduced, lost }: Columns): number[] =>
  whole.map((count, i) => count + (reduced[i] ?? 0) + (lost[i] ?? 0));

/** The highest request rate of several charts [1/s]. They share one scale, so that readers can compare them. */
export const highestRate = (charts: readonly RequestChart[]): number =>
  charts.flatMap(({ columns }) => askedIn(columns)).reduce((most, count) => Math.max(most, count), 1e-9);

/** The meaning of each colour, with its number of requests. */
export const chartLegend = ({ legend }: RequestChart): Markup =>
  html`<p class="legend key">${legend.map(({ look, text, isBad }) => html`<span${isBad === true ? raw(' class="bad"') : null}>${swatch(13, 13, `<rect class="${look}" x="1" y="1" width="11" height="11"/>`)} ${sentence(text, 100)}</span>`)}</p>`;

const HARDLY_PX = 0.25;
/** Height of a chart, and the space above it for the peak's label. */
export const CHART_PX = 120;
const PEAK_PX = 24;

/** Draws the requests of a run on the time axis. A rate of `most` requests a second fills the height. */
export function requestChart({ columns }: RequestChart, most: number, peak?: PeakLabel): Markup {
  const px = (count: number) => (count / most) * CHART_PX;
  const { whole, reduced, lost } = columns;
  const all = askedIn(columns);
  // Each layer covers the one behind it. An empty layer has no height, otherwise its edge would be visible.
  const layers = {
    lost: all.map((count, i) => (px(lost[i] ?? 0) < HARDLY_PX ? 0 : px(count))),
    reduced: whole.map((count, i) => (px(reduced[i] ?? 0) < HARDLY_PX ? 0 : px(count + (reduced[i] ?? 0)))),
    whole: whole.map(px),
  };
  const top = peak === undefined ? 4 : PEAK_PX;
  const bottom = top + CHART_PX;
  return html`<svg class="sheet" width="100%" height="${bottom + 1}">${Object.entries(layers).map(
    ([look, heights]) => steps(heights, look, top, CHART_PX, true),
  )}<line class="axis" x1="0" x2="100%" y1="${bottom}" y2="${bottom}"/>${peak === undefined ? null : peakMark(peak, placeIn(columns, (peak.fromMs + peak.toMs) / 2), top)}</svg>`;
}

/** The highest rate, above its time. */
function peakMark({ text, isFlat }: PeakLabel, at: number, y: number): Markup {
  if (isFlat) return html`<text class="strong" y="15">${svgSentence(text)}</text>`;
  const [side, gap] = at > 0.5 ? [" end", -6] : ["", 6];
  return html`<svg x="${percent(at)}" overflow="visible"><line class="axis" y1="2" y2="${y}"/><text class="strong${side}" x="${gap}" y="15">${svgSentence(text)}</text></svg>`;
}
