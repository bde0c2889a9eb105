import { html, type Markup, percent } from "../markup.ts";

const rect = (style: string, from: number, to: number): Markup =>
  html`<rect class="bar ${style}" x="${percent(from)}" y="2" width="${percent(to - from)}" height="6" rx="3"/>`;

const frame = (content: Markup): Markup =>
  html`<svg class="gauge" width="100%" height="10" aria-hidden="true">${content}</svg>`;

/** A bar that fills a share of its track. */
export const barOf = (share: number, style: string): Markup =>
  frame(html`${rect("others", 0, 1)}${rect(style, 0, share)}`);

/** A bar of the used share of a limit. A bar beyond its limit has a mark at the limit, and from there on the style of an impact. */
export function gauge(used: number, styleBeyondLimit: "cost" | "late"): Markup {
  if (used <= 1) return barOf(used, "did");
  const limit = 1 / used;
  return frame(
    html`${rect("until", 0, limit)}${rect(styleBeyondLimit, limit, 1)}<line class="limit" x1="${percent(limit)}" x2="${percent(limit)}" y2="10"/>`,
  );
}
