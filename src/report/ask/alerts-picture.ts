import { scrapesText, withOwnNames } from "../../findings/ask/alert-words.ts";
import {
  type AlertAnswer,
  type AlertsAnswer,
  dependsOnScrapes,
  shownPeriod,
} from "../../result/ask/alerts.ts";
import { countText, durationText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { Clock } from "../clock.ts";
import { html, type Markup, raw } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";

/** The sizes of the picture on a desk and on a phone [px]. */
const FRAMES = [
  { name: "wide", width: 988, ticks: 8 },
  { name: "phone", width: 330, ticks: 5 },
] as const;
const LEFT = 4;
const RIGHT = 12;
const TOP = 22;
const ERRORS_HEIGHT = 90;
/** Height of a row: the name of the alert, and its bar below. */
const ROW_HEIGHT = 38;
const BAR_HEIGHT = 14;
/** Width of a letter [px]. */
const LETTER_PX = 7;
/** Number of columns of the errors. */
const COLUMNS = 160;
const ROWS_MAX = 40;

const VERDICTS: Readonly<Record<AlertAnswer["verdict"], string>> = {
  fires: "fires",
  edge: "fires in some runs only, depending on the seed and the timing of the scrapes",
  never: "never fires",
  falseAlarm: "false alarm: it also fires on a quiet day",
  unknown: "cannot be judged",
};

const verdictText = (rule: AlertAnswer): string =>
  dependsOnScrapes(rule) ? `fires only ${scrapesText(rule)}` : VERDICTS[rule.verdict];

/** The errors over time, and below them a row for each alert: pale while it is pending, full while it fires. */
export function alertsPicture(alerts: AlertsAnswer): Markup {
  const rules = withOwnNames(alerts.rules);
  const rows = rules.filter(({ verdict }) => verdict !== "unknown").slice(0, ROWS_MAX);
  return html`<figure class="full">${
    rows.length === 0
      ? null
      : html`<div class="plots">${FRAMES.map((frame) => raw(drawPicture(alerts, rows, frame)))}</div>
<p class="note">A pale bar means pending: the condition is true, but not yet for the time in <code>for</code>. A solid bar means firing. The chart shows the first of three runs, with scrapes every ${durationText(alerts.everyMs)}.</p>`
  }
<details><summary>Table: all rules</summary>${tableMarkup({
    caption: "Alerting rules, the earliest first",
    columns: ["alert", "result", "fires after", "errors until then", "defined in"],
    rows: rules.map((rule) => [
      rule.name,
      [verdictText(rule), ...(rule.why === null ? [] : [rule.why]), ...conditionsOf(rule)].join(", "),
      rule.firesAfterMs === null ? "–" : durationText(rule.firesAfterMs[0]),
      rule.lostBefore === null ? "–" : countText(rule.lostBefore),
      rule.place,
    ]),
  })}</details></figure>`;
}

const conditionsOf = ({ conditions }: AlertAnswer): string[] =>
  conditions.length === 0 ? [] : [`if your series have ${conditions.join(" and ")}`];

/** Converts a time to a coordinate [px]. */
type TimeScale = (ms: number) => number;

function drawPicture(
  alerts: AlertsAnswer,
  rules: readonly AlertAnswer[],
  { name, width, ticks }: (typeof FRAMES)[number],
): string {
  const { beganAtMs, everyMs, start, lost } = alerts;
  const period = shownPeriod(alerts, rules);
  const { fromMs, toMs } = period;
  const right = width - RIGHT;
  const x: TimeScale = (ms) =>
    px(LEFT + ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * (right - LEFT));
  const errorsHeight = lost.some((count) => count > 0) ? ERRORS_HEIGHT : 0;
  const errorsBottom = TOP + errorsHeight;
  const height = errorsBottom + rules.length * ROW_HEIGHT + 30;

  const columns = errorColumns(alerts, period);
  const peakRate = Math.max(0, ...columns.map(({ rate }) => rate));
  const title = peakRate === 0 ? "no errors" : `errors, up to ${countText(peakRate, 2)} a second`;
  const outline = columns.map((column) => {
    const y = px(errorsBottom - (column.rate / (peakRate || 1)) * (errorsHeight - 14));
    return `L${x(column.fromMs)},${y}L${x(column.toMs)},${y}`;
  });

  // A state lasts until the scrape after the last one that saw it.
  const shownSpans = (scrapes: AlertAnswer["firing"]): Span[] =>
    scrapes
      .map(([firstMs, lastMs]) => ({ fromMs: firstMs, toMs: lastMs + everyMs }))
      .filter((span) => span.toMs > fromMs && span.fromMs < toMs);
  const rows = rules.map((rule, i) => {
    const top = errorsBottom + i * ROW_HEIGHT;
    const barY = top + 21;
    const label = html`${shorten(rowTitle(rule), Math.floor((width - LEFT) / LETTER_PX))}`.text;
    const pending = bars(shownSpans(rule.pending), x, barY, 0.35);
    const firing = bars(shownSpans(rule.firing), x, barY, 1);
    return `<text x="${LEFT}" y="${top + 16}" fill="var(--ink)" stroke="var(--page)" stroke-width="4" paint-order="stroke">${label}</text>
<rect x="${LEFT}" y="${barY}" width="${px(right - LEFT)}" height="${BAR_HEIGHT}" fill="var(--box)"/>${pending}${firing}`;
  });

  const clock = new Clock(start);
  const times = clock
    .ticks(fromMs, toMs, ticks)
    .filter((ms) => x(ms) > LEFT + 20 && x(ms) < right - 20)
    .map(
      (ms) =>
        `<text x="${x(ms)}" y="${height - 6}" text-anchor="middle" fill="var(--muted)">${clock.time(ms)}</text>`,
    );
  const beginning = beganAtMs === null ? "" : line(x(beganAtMs), TOP, height - 24);
  return `<svg class="plot ${name}" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-label="When the alerts fire" font-size="12">
<text x="${LEFT}" y="14" font-weight="700" fill="var(--ink)">${title}</text>
<path d="M${LEFT},${errorsBottom}${outline.join("")}L${right},${errorsBottom}Z" fill="var(--lost)"/>
<line x1="${LEFT}" x2="${right}" y1="${errorsBottom}" y2="${errorsBottom}" stroke="var(--ink)"/>
${beginning}
${rows.join("\n")}
${times.join("")}
</svg>`;
}

/** The mean number of errors a second in each column of the chart. `lost` has the errors of each second. */
function errorColumns({ lost, fromMs: firstMs }: AlertsAnswer, period: Span): (Span & { rate: number })[] {
  const periodMs = period.toMs - period.fromMs;
  const columnMs = Math.max(1000, periodMs / COLUMNS);
  const startOf = (column: number) => period.fromMs + column * columnMs;
  const secondOf = (column: number) => Math.round((startOf(column) - firstMs) / 1000);
  return Array.from({ length: Math.ceil(periodMs / columnMs) }, (_, column) => {
    const errors = lost
      .slice(secondOf(column), secondOf(column + 1))
      .reduce((total, count) => total + count, 0);
    const seconds = Math.max(1, secondOf(column + 1) - secondOf(column));
    return { fromMs: startOf(column), toMs: startOf(column) + columnMs, rate: errors / seconds };
  });
}

/** "HighErrorRate: after 2 min", or "HighLatency: never fires" */
function rowTitle(rule: AlertAnswer): string {
  const { name, verdict, firesAfterMs } = rule;
  const remarks: string[] = [];
  const hasTime = verdict === "fires" || dependsOnScrapes(rule);
  if (hasTime && firesAfterMs !== null) remarks.push(`after ${durationText(firesAfterMs[0])}`);
  if (verdict !== "fires") remarks.push(verdictText(rule));
  return `${name}: ${remarks.join(", ")}`;
}

const bars = (spans: readonly Span[], x: TimeScale, y: number, opacity: number): string =>
  spans
    .map(({ fromMs, toMs }) => {
      const width = px(Math.max(1, x(toMs) - x(fromMs)));
      return `<rect x="${x(fromMs)}" y="${y}" width="${width}" height="${BAR_HEIGHT}" fill="var(--accent)" fill-opacity="${opacity}"/>`;
    })
    .join("");

const line = (x: number, from: number, to: number): string =>
  `<line x1="${x}" x2="${x}" y1="${from}" y2="${to}" stroke="var(--ink)" stroke-dasharray="2 3"/>`;

const px = (value: number): number => Math.round(10 * value) / 10;
