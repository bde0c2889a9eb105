import { isJsonRecord, scenarioValue, textMember } from "../../result/resolved.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import type { View } from "../view.ts";

const TEXT_MAX = 600;

/** The published facts of the outage that a scenario repeats, with their source. */
export function published({ result }: View): Markup | null {
  const outage = scenarioValue(result, "published");
  if (!isJsonRecord(outage)) return null;
  const title = html`<bdi>${shorten(textMember(outage, "title"), TEXT_MAX)}</bdi>`;
  const address = textMember(outage, "address");
  // A result may come from an untrusted source, and a link could run a script.
  const source = /^https?:\/\//.test(address)
    ? html`<a href="${address}" rel="noreferrer">${title}</a>`
    : title;
  return html`<p class="published"><strong>What really happened:</strong> <bdi>${shorten(textMember(outage, "what"), TEXT_MAX)}</bdi> Source: ${source}, <bdi>${shorten(textMember(outage, "date"), TEXT_MAX)}</bdi></p>`;
}
