import type { AskResult } from "../../result/ask/asked.ts";
import { durationText } from "../../result/number-text.ts";
import { html, type Markup, raw } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";

type RecoveryLimit = NonNullable<AskResult["edge"]>;

/** The widths of the picture on a desk and on a phone [px]. */
const FRAMES = [
  { name: "wide", width: 988 },
  { name: "phone", width: 330 },
] as const;
const LEFT = 8;
const RIGHT = 24;
const BAR_TOP = 62;
const BAR = 56;
const HEIGHT = 168;
/** Width of a bold letter [px]. */
const LETTER_PX = 7.5;
/** Width of a tick's label [px]. */
const TICK_PX = 44;
/** Ticks for the duration [s]. */
const SECONDS = [1, 2, 5, 10, 20, 60, 120, 300, 600, 1200, 3600, 7200, 18_000, 43_200];

/** A bar of durations at today's load: from which the system recovers, and from which it does not. */
export function recoveryLimitPicture(recoveryLimit: RecoveryLimit, headline: string): Markup {
  const { trouble: disturbance, goal, points } = recoveryLimit;
  const [own] = points;
  const rows = [
    ["the system recovers", own?.always ?? null],
    ["the system does not recover", own?.never ?? null],
    [`a budget ${goal?.isSure === false ? "may be" : "is"} missed`, goal?.missedMs ?? null],
  ] as const;
  return html`<figure class="full edge"><div class="plots">${FRAMES.map((frame) => raw(drawPicture(recoveryLimit, frame, headline)))}</div>
<p class="note">Durations up to ${durationText(recoveryLimit.longestMs, 2)} were tested. Between “recovers” and “does not recover”, either may happen.</p>
<details><summary>Table: the limits</summary>${tableMarkup({
    caption: `How long ${disturbance.happens}, at the current load`,
    columns: ["result", "duration"],
    rows: rows.map(([what, ms]) => [what, ms === null ? "none found" : durationText(ms, 2)]),
  })}</details></figure>`;
}

function drawPicture(
  recoveryLimit: RecoveryLimit,
  { name, width }: (typeof FRAMES)[number],
  headline: string,
): string {
  const { trouble: disturbance, shortestMs, longestMs, points, goal } = recoveryLimit;
  const [own] = points;
  const right = width - RIGHT;
  const x = (ms: number) => {
    const share =
      Math.log(Math.min(longestMs, Math.max(shortestMs, ms)) / shortestMs) / Math.log(longestMs / shortestMs);
    return Math.round(10 * (LEFT + share * (right - LEFT))) / 10;
  };
  const safe = own?.always == null ? LEFT : x(own.always);
  const lost = own?.never == null ? right : x(own.never);
  const part = (from: number, to: number, colour: string) =>
    to <= from
      ? ""
      : `<rect x="${from}" y="${BAR_TOP}" width="${to - from}" height="${BAR}" fill="${colour}"/>`;
  const mark = (ms: number, text: string, y: number) => {
    const isRight = x(ms) > LEFT + 0.6 * (right - LEFT);
    return `<line x1="${x(ms)}" x2="${x(ms)}" y1="${y - 10}" y2="${BAR_TOP + BAR}" stroke="var(--ink)" stroke-width="2"/><text x="${x(ms) + (isRight ? -6 : 6)}" y="${y}"${isRight ? ' text-anchor="end"' : ""} font-weight="700" fill="var(--ink)" stroke="var(--page)" stroke-width="4" paint-order="stroke">${text}</text>`;
  };
  const ticks = SECONDS.map((s) => 1000 * s).filter((ms) => ms >= shortestMs && ms <= longestMs);
  const shown = ticks.filter((ms, i) => i === 0 || x(ms) - x(ticks[i - 1] ?? ms) > TICK_PX || i % 2 === 0);
  const title = html`${shorten(`how long ${disturbance.happens} →`, Math.floor(width / LETTER_PX))}`.text;
  return `<svg class="plot ${name}" viewBox="0 0 ${width} ${HEIGHT}" width="${width}" height="${HEIGHT}" role="img" aria-label="${html`${headline}`.text}" font-size="12">
${part(LEFT, safe, "var(--l1)")}${part(safe, lost, "var(--box)")}${part(lost, right, "var(--lost)")}
${safe - LEFT > 70 ? `<text x="${LEFT + 8}" y="${BAR_TOP + BAR - 10}" font-weight="700" fill="var(--accent)">recovers</text>` : ""}
${right - lost > 125 ? `<text x="${right - 8}" y="${BAR_TOP + BAR - 10}" font-weight="700" text-anchor="end" fill="var(--page)">does not recover</text>` : ""}
${disturbance.isAssumed ? "" : mark(disturbance.lastsMs, `your scenario: ${durationText(disturbance.lastsMs, 2)}`, 20)}
${goal?.missedMs == null ? "" : mark(goal.missedMs, `budget ${goal.isSure ? "" : "may be "}missed: ${durationText(goal.missedMs, 2)}`, 44)}
${shown.map((ms) => `<text x="${x(ms)}" y="${BAR_TOP + BAR + 18}" text-anchor="${ms === shortestMs ? "start" : "middle"}" fill="var(--muted)">${durationText(ms)}</text>`).join("")}
<text x="${right}" y="${HEIGHT - 6}" text-anchor="end" font-weight="700" fill="var(--ink)">${title}</text>
</svg>`;
}
