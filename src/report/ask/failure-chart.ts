import { greatest, max } from "d3-array";
import { errorRateText, failureCountText } from "../../findings/ask/failure-facts.ts";
import { BAR_MS, type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { roundedSecondsText } from "../../result/text/failure-text.ts";
import { html, type Markup, percent } from "../markup.ts";
import { withNbsp } from "../words.ts";

/** The series of a failure. Its chart shows the first that has a notable value. */
const SERIES = [
  { key: "lost", min: NOTABLE_LOSS, title: "Error rate of the worst request type", text: errorRateText },
  { key: "overdue", min: 1, title: "Overdue messages", text: failureCountText },
  { key: "lost", min: Number.MIN_VALUE, title: "Error rate of the worst request type", text: errorRateText },
] as const;

/** The area of some bars, in a box that is as wide as their number and 100 high. */
export const barsPath = (values: readonly number[], top: number): Markup =>
  html`<path d="M0 100${values.map((value) => `V${Math.round(100 * (1 - value / top))}h1`)}V100"/>`;

const TOP_PX = 18;
const PLOT_PX = 48;
const BASE_PX = TOP_PX + PLOT_PX;

/** Of some failures, the run that their chart shows. The table of metrics has the errors of this run. */
export const chartedRow = (rows: readonly FailureRow[]): FailureRow | undefined =>
  greatest(rows, (a, b) => a.lostRequests - b.lostRequests || overdueOf(a) - overdueOf(b));

const overdueOf = ({ strip }: FailureRow): number => max(strip.overdue) ?? 0;

/** A failure over time, and the same with a change, on equal axes. False without errors and overdue messages. */
export function failureChart(before: FailureRow, after?: FailureRow): Markup | false {
  const series = SERIES.find(({ key, min }) => before.strip[key].some((value) => value >= min));
  if (series === undefined) return false;
  const rows = after === undefined ? [before] : [before, after];
  const top = max(rows, ({ strip }) => max(strip[series.key])) ?? 1;
  const bars = max(rows, ({ strip }) => strip[series.key].length) ?? 1;
  const plots = rows.map(({ strip, forMs }, i) => {
    const values = strip[series.key];
    const name = after === undefined ? "" : i === 0 ? "Before: " : "After: ";
    const highest = max(values) ?? 0;
    const peak = `${name}${highest === 0 ? "none" : `up to ${series.text(highest)}`}`;
    const repair = percent(forMs / (bars * BAR_MS));
    const repairText = `repair at ${roundedSecondsText(forMs)}`;
    const below = BASE_PX + 14;
    return html`<svg class="of-run" height="${below + 4}" role="img" aria-label="${peak}; ${repairText}"><text y="12">${withNbsp(peak)}</text><svg y="${TOP_PX}" height="${PLOT_PX}" viewBox="0 0 ${bars} 100" preserveAspectRatio="none">${barsPath(values, top)}</svg><line x2="100%" y1="${BASE_PX}" y2="${BASE_PX}"/><line class="repair" x1="${repair}" x2="${repair}" y1="${TOP_PX}" y2="${BASE_PX + 3}"/><text y="${below}">0&nbsp;s</text><text x="${repair}" y="${below}" text-anchor="middle">${withNbsp(repairText)}</text></svg>`;
  });
  return html`<figure class="failure-chart ${series.key}"><figcaption>${series.title}, from the start of the failure</figcaption>${plots}</figure>`;
}
