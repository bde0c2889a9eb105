import { html, type Markup } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";

/** A value or mix that was tried, with its result. */
export interface Rung {
  /** Bold text before `text`: "29,000 EUR/month", "6 access servers". */
  readonly strong: string;
  readonly text: string;
  readonly size: number;
  /** The sections of its bar, in the unit of `size`. */
  readonly parts?: readonly number[] | undefined;
  readonly style: "short" | "first" | "seen";
  readonly fate: string;
}

/**
 * A bar for each value or mix, as long as its size. It is red if a goal was missed, and dark for the answer.
 *
 * @param full the size of a bar that takes the whole width; default: the largest
 */
export function rungs(title: string, all: readonly Rung[], full?: number): Markup {
  const most = full ?? Math.max(...all.map(({ size }) => size));
  return html`<figure class="picture"><div class="row"><h2>${title}</h2></div><ul class="mixes">${all.map(
    ({ strong, text, style, fate, ...rung }) =>
      html`<li><p><b>${escapeControls(strong)}</b> ${escapeControls(text)}</p>${bar(rung, most, style)}<p class="${style === "short" ? "red" : "muted"}">${escapeControls(fate)}</p></li>\n`,
  )}</ul></figure>`;
}

function bar({ size, parts = [] }: Pick<Rung, "size" | "parts">, most: number, style: string): Markup {
  const percent = (value: number) => `${((100 * value) / most).toFixed(2)}%`;
  const ends = parts.map((_, i) => parts.slice(0, i + 1).reduce((sum, part) => sum + part, 0));
  return html`<svg class="sheet" width="100%" height="26" aria-hidden="true"><rect width="100%" height="26" class="bar others"/><rect width="${percent(size)}" height="26" class="${style}"/>${ends
    .filter((end) => end < 0.999 * size)
    .map((end) => html`<line x1="${percent(end)}" x2="${percent(end)}" y1="0" y2="26" class="cut"/>`)}</svg>`;
}
