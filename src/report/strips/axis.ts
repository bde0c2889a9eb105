import { least, range } from "d3-array";
import { capitalised } from "../../result/text/message.ts";
import type { Clock } from "../clock.ts";
import { textWidth } from "../first-screen/text-width.ts";
import { html, type Markup, percent } from "../markup.ts";
import type { RunStrips } from "./choose.ts";
import { BADGE_PX, SPACE_PX, TEXT_PX, WIDTHS } from "./labels.ts";
import { shareOf } from "./shapes.ts";

/** Height of a line of a fault's name [px]. */
const NAME_PX = 15;
/** Height of a row of bars [px]. */
const BAR_PX = 4;
/** Height of the row of times [px]. */
const TIMES_PX = 24;
const BAR_ROWS_MAX = 3;
/** Minimum distance between two times without seconds [px]. */
const MINUTE_PX = 50;
/** Minimum distance between two times with seconds [px]. */
const SECOND_PX = 84;
const TICKS_MAX = 9;

/** A fault's number in a circle around the origin. */
export const badgeSvg = (number: number): Markup =>
  html`<circle r="${BADGE_PX / 2}"/><text class="number" y="4">${number}</text>`;

/** A name on one line or on two lines of a width; no line if it does not fit. */
function wrapped(name: string, widthPx: number): string[] {
  const words = name.split(" ");
  const widthOf = (lines: readonly string[]) => Math.max(...lines.map((line) => textWidth(line, TEXT_PX)));
  const best = least(
    range(1, words.length).map((at) => [words.slice(0, at).join(" "), words.slice(at).join(" ")]),
    widthOf,
  ) ?? [name];
  return widthOf(best) <= widthPx ? best : [];
}

/** The numbers of the faults at their times. Numbers of faults that begin together stand side by side, as long as they are near that time. */
function badgesOf({ axis, faults }: RunStrips, widthPx: number) {
  let freePx = BADGE_PX / 2;
  const lastPx = widthPx - BADGE_PX / 2;
  const placed = faults.flatMap((fault, i) => {
    const atPx = Math.min(lastPx, widthPx * shareOf(axis, fault.atMs));
    const px = Math.max(atPx, freePx);
    if (px > Math.min(lastPx, atPx + 3 * BADGE_PX)) return [];
    freePx = px + BADGE_PX + 1;
    return { fault, number: i + 1, px };
  });
  const named = placed.map((badge, i) => ({
    ...badge,
    name: capitalised(badge.fault.short),
    // On a phone, the axis must leave the screen to the strips, which name the faults, too.
    roomPx:
      widthPx === WIDTHS.small ? 0 : (placed[i + 1]?.px ?? widthPx) - badge.px - BADGE_PX - 2 * SPACE_PX,
  }));
  const isRoomy = named.every(({ name, roomPx }) => textWidth(name, TEXT_PX) <= roomPx);
  return named.map(({ name, roomPx, ...badge }) => ({
    ...badge,
    lines: isRoomy ? [name] : wrapped(name, roomPx),
  }));
}

/** How long each fault lasted. Faults that overlap get rows of their own. */
function barsOf({ axis, faults }: RunStrips) {
  const ends: number[] = [];
  return faults.map(({ atMs, untilMs }) => {
    const left = shareOf(axis, atMs);
    const right = shareOf(axis, untilMs ?? axis.toMs);
    const row = range(BAR_ROWS_MAX).find((one) => (ends[one] ?? -1) < left) ?? BAR_ROWS_MAX - 1;
    ends[row] = Math.max(right, ends[row] ?? 0);
    return { left, right, row, isOpenEnded: untilMs === null };
  });
}

/** The time axis with the numbered faults, for charts of at least this width. */
export function axisSvg(run: RunStrips, clock: Clock, widthPx: number): Markup {
  const { axis } = run;
  const badges = badgesOf(run, widthPx);
  const bars = barsOf(run);
  const barsTop =
    badges.length === 0 ? 0 : Math.max(BADGE_PX, ...badges.map(({ lines }) => NAME_PX * lines.length)) + 4;
  const height = barsTop + BAR_PX * Math.max(0, ...bars.map(({ row }) => row + 1)) + TIMES_PX;
  const lengths = bars.map(({ left, right, row, isOpenEnded }) => {
    const y = barsTop + BAR_PX * row;
    return html`<rect x="${percent(left)}" y="${BADGE_PX}" width="1" height="${y - BADGE_PX}"/><rect x="${percent(left)}" y="${y}" width="${percent(right - left)}" height="${isOpenEnded ? 1 : BAR_PX - 1}"/>`;
  });
  const numbers = badges.map(
    ({ fault, number, px, lines }) =>
      html`<svg x="${percent(px / widthPx)}" y="${BADGE_PX / 2 + 1}"><a href="#at=${clock.second(fault.atMs)}" data-at="${fault.atMs}">${badgeSvg(number)}${lines.map((line, i) => html`<text x="${BADGE_PX / 2 + SPACE_PX}" y="${3 + NAME_PX * i}"><tspan>${line}</tspan></text>`)}</a></svg>`,
  );
  const ticksEvery = (px: number) => clock.ticks(axis.fromMs, axis.toMs, Math.min(TICKS_MAX, widthPx / px));
  const areMinutes = ticksEvery(MINUTE_PX).every((ms) => (clock.startOfDayMs + ms) % 60_000 === 0);
  const ticks = ticksEvery(areMinutes ? MINUTE_PX : SECOND_PX);
  const hasSeconds =
    new Set(ticks.map((ms) => clock.time(ms).length)).size > 1 && ticks.every((ms) => ms % 1000 === 0);
  const times = ticks.map((ms) => {
    const at = shareOf(axis, ms);
    const text = hasSeconds ? clock.second(ms) : clock.time(ms);
    // A time that is moved inwards would stand above the wrong moment.
    const fits = widthPx * Math.min(at, 1 - at) >= textWidth(text, TEXT_PX) / 2;
    return html`<rect x="${percent(at)}" y="${height - 5}" width="1" height="5"/>${fits && html`<text class="tick" x="${percent(at)}" y="${height - 8}">${text}</text>`}`;
  });
  return html`<svg class="strip-labels" width="100%" height="${height}">${lengths}${numbers}${times}</svg>`;
}
