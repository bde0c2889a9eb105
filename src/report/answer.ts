import type { Answer } from "../result/schema/answer.ts";
import { html, type Markup, withCode } from "./markup.ts";
import { withNbsp } from "./words.ts";

const SIGNS = { good: "✓", warn: "!", bad: "✗" } as const;

/** A sign next to the text, so that colour is not the only difference. */
export const signOf = (tone: Answer["tone"]): Markup | null =>
  tone === "plain" ? null : html`<span class="sign" aria-hidden="true">${SIGNS[tone]}</span>`;

/**
 * The header of a page: the answer, and the sentences that explain it.
 *
 * @param line replaces those sentences
 */
export function answerHeader({ tone, headline, details }: Answer, kicker: Markup, line?: Markup): Markup {
  const lines = line ? [line] : details.map((text) => html`<bdi>${withCode(withNbsp(text))}</bdi>`);
  return html`<header class="top verdict ${tone}"><p class="kicker">${kicker}</p>
<h1 class="headline said">${signOf(tone)}<bdi>${withNbsp(headline)}</bdi></h1>
${lines.map((content) => html`<p class="stand">${content}</p>`)}</header>`;
}
