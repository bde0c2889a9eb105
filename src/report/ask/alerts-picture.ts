import { scrapesText, withOwnNames } from "../../findings/ask/alert-words.ts";
import {
  type AlertAnswer,
  type AlertsAnswer,
  dependsOnScrapes,
  shownPeriod,
} from "../../result/ask/alerts.ts";
import { countText, durationText } from "../../result/number-text.ts";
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
const LOST_HEIGHT = 90;
/** Height of a row: the name of the alert, and its bar below. */
const ROW_HEIGHT = 38;
const BAR_HEIGHT = 14;
/** Width of a letter [px]. */
const LETTER_PX = 7;
/** Number of columns of the lost requests. */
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

/** The lost requests over time, and below them a row for each alert: pale while it is pending, full while it fires. */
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

function drawPicture(
  alerts: AlertsAnswer,
  rows: readonly AlertAnswer[],
  { name, width, ticks }: (typeof FRAMES)[number],
): string {
  const { beganAtMs, everyMs, start, lost, fromMs: firstMs } = alerts;
  const { fromMs, toMs } = shownPeriod(alerts, rows);
  const clock = new Clock(start);
  const right = width - RIGHT;
  const x = (ms: number) =>
    px(LEFT + ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * (right - LEFT));
  const lostHeight = lost.some((count) => count > 0) ? LOST_HEIGHT : 0;
  const bottom = TOP + lostHeight;
  const height = bottom + rows.length * ROW_HEIGHT + 30;
  const columnMs = Math.max(1000, (toMs - fromMs) / COLUMNS);
  const columns = Array.from({ length: Math.ceil((toMs - fromMs) / columnMs) }, (_, i) => {
    const [first, end] = [i, i + 1].map((at) => Math.round((fromMs + at * columnMs - firstMs) / 1000)) as [
      number,
      number,
    ];
    const sum = lost.slice(first, end).reduce((total, count) => total + count, 0);
    return { atMs: fromMs + i * columnMs, perSecond: sum / Math.max(1, end - first) };
  });
  const most = Math.max(0, ...columns.map(({ perSecond }) => perSecond));
  const area = columns
    .map(({ atMs, perSecond }) => {
      const y = px(bottom - (perSecond / (most || 1)) * (lostHeight - 14));
      return `L${x(atMs)},${y}L${x(atMs + columnMs)},${y}`;
    })
    .join("");
  const bars = (periods: AlertAnswer["firing"], y: number, opacity: number) =>
    periods
      .filter(([first, last]) => last + everyMs > fromMs && first < toMs)
      .map(([first, last]) => {
        const from = x(first);
        const to = x(last + everyMs);
        return `<rect x="${from}" y="${y}" width="${px(Math.max(1, to - from))}" height="${BAR_HEIGHT}" fill="var(--accent)" fill-opacity="${opacity}"/>`;
      })
      .join("");
  const label = (text: string) => html`${shorten(text, Math.floor((width - LEFT) / LETTER_PX))}`.text;
  const drawnRows = rows.map((rule, i) => {
    const y = bottom + i * ROW_HEIGHT;
    const isSure = rule.verdict === "fires" || dependsOnScrapes(rule);
    const after = isSure && rule.firesAfterMs !== null ? `after ${durationText(rule.firesAfterMs[0])}` : "";
    const words = [after, ...(rule.verdict === "fires" ? [] : [verdictText(rule)])].filter(
      (text) => text !== "",
    );
    return `<text x="${LEFT}" y="${y + 16}" fill="var(--ink)" stroke="var(--page)" stroke-width="4" paint-order="stroke">${label(`${rule.name}: ${words.join(", ")}`)}</text>
<rect x="${LEFT}" y="${y + 21}" width="${px(right - LEFT)}" height="${BAR_HEIGHT}" fill="var(--box)"/>${bars(rule.pending, y + 21, 0.35)}${bars(rule.firing, y + 21, 1)}`;
  });
  const times = clock.ticks(fromMs, toMs, ticks).filter((ms) => x(ms) > LEFT + 20 && x(ms) < right - 20);
  const began = beganAtMs === null ? "" : line(x(beganAtMs), TOP, height - 24);
  return `<svg class="plot ${name}" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-label="When the alerts fire" font-size="12">
<text x="${LEFT}" y="14" font-weight="700" fill="var(--ink)">${most === 0 ? "no errors" : `errors, up to ${countText(most, 2)} a second`}</text>
<path d="M${LEFT},${bottom}${area}L${right},${bottom}Z" fill="var(--lost)"/>
<line x1="${LEFT}" x2="${right}" y1="${bottom}" y2="${bottom}" stroke="var(--ink)"/>
${began}
${drawnRows.join("\n")}
${times.map((ms) => `<text x="${x(ms)}" y="${height - 6}" text-anchor="middle" fill="var(--muted)">${clock.time(ms)}</text>`).join("")}
</svg>`;
}

const line = (x: number, from: number, to: number): string =>
  `<line x1="${x}" x2="${x}" y1="${from}" y2="${to}" stroke="var(--ink)" stroke-dasharray="2 3"/>`;

const px = (value: number): number => Math.round(10 * value) / 10;
