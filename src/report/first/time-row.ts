import type { Columns } from "../../answer/first/columns.ts";
import type { Span } from "../../result/span.ts";
import type { Clock } from "../clock.ts";
import { html, type Markup } from "../markup.ts";

/** A row of the picture: a name, a drawing over the common time axis, and figures. On phones these stand below each other. */
export const timeRow = (name: Markup, drawing: Markup, figures: Markup | null): Markup =>
  html`<div class="time-row"><div>${name}</div><div class="plot-cell">${drawing}</div><div>${figures}</div></div>`;

export const percent = (share: number): string =>
  `${Number((100 * Math.min(1, Math.max(0, share))).toFixed(2))}%`;

export const placeIn = ({ fromMs, toMs }: Columns, atMs: number): number =>
  Math.min(1, Math.max(0, (atMs - fromMs) / (toMs - fromMs)));

/** Bars over the time axis, at least a hairline wide. */
export const bars = (columns: Columns, spans: readonly Span[], look: string): Markup =>
  html`${spans.map(({ fromMs, toMs }) => {
    const from = placeIn(columns, fromMs);
    return html`<rect class="bar ${look}" x="${percent(from)}" width="${percent(Math.max(0.002, placeIn(columns, toMs) - from))}" height="5"/>`;
  })}`;

/** The times of the axis. A phone shows every other one. */
export const axis = (columns: Columns, clock: Clock): Markup =>
  html`<svg class="sheet" width="100%" height="20">${clock
    .ticks(columns.fromMs, columns.toMs, 7)
    .map((atMs, i) => {
      const at = placeIn(columns, atMs);
      // Near an edge, a time is aligned to that edge.
      const side = at < 0.05 ? "" : at > 0.95 ? " end" : " middle";
      return html`<text class="tick${side}${i % 2 === 1 ? " odd" : ""}" x="${percent(at)}" y="15">${clock.time(atMs)}</text>`;
    })}</svg>`;
