import type { Answer } from "../result/schema/answer.ts";
import { answerHeader } from "./answer.ts";
import { readAssets } from "./assets.ts";
import { hashSource, html, type Markup, raw } from "./markup.ts";
import { pageHead, patterns } from "./page-head.ts";
import { escapeControls, shorten } from "./safe-text.ts";

export interface StaticPage {
  /** The kind of page, such as "ask", for the title. */
  kind: string;
  name: string;
  description: string;
  /** One line about what was run. */
  about: string;
  /** The first lines of the page. */
  answer?: Answer;
  /** Replaces `answer` if the page has a header of its own. */
  top?: Markup;
  /** The content before the sections. */
  body?: Markup;
  sections: readonly { id: string; title: string; body: Markup }[];
  /** Notes at the top of the footer. */
  smallPrint?: readonly string[];
}

const NAME_MAX = 120;
const DESCRIPTION_MAX = 300;

/** A page without scripts. Its policy allows only its own style, identified by a hash. */
export function staticPage({
  kind,
  name,
  description,
  about,
  answer,
  top,
  body,
  sections,
  smallPrint = [],
}: StaticPage): string {
  const { style } = readAssets();
  const called = shorten(escapeControls(name), NAME_MAX);
  const policy = html`default-src 'none'; style-src ${raw(hashSource(style))}; base-uri 'none'; form-action 'none'`;
  return html`${pageHead(`${shorten(called, 60)} · hongbao ${kind}`, policy, style)}
<body>
${patterns()}
${top ?? (answer && answerHeader(answer, html`${kind.charAt(0).toUpperCase()}${kind.slice(1)}: <bdi>${called}</bdi>`))}
<main>
${body}${sections.map(({ id, title, body }) => html`<section id="${id}" aria-labelledby="${id}-title"><h2 id="${id}-title">${title}</h2>\n${body}</section>\n`)}
</main>
<footer>${smallPrint.map((note) => html`<p><bdi>${note}</bdi></p>`)}<p><bdi>${shorten(escapeControls(description), DESCRIPTION_MAX)}</bdi></p>
<p>${escapeControls(about)}</p>
<p>Made by hongbao. This file works offline, and loads or sends nothing.</p></footer>
</body>
</html>
`.text;
}
