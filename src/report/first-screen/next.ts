import { sentencesAfterHeadline } from "../../result/ask/sentences.ts";
import { explanationMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import type { View } from "../view.ts";
import { withNbsp } from "../words.ts";

/** Questions whose answers say what to do: during an incident, and before the next one. */
const TO_DO = ["plan", "cure"] as const;
const WHEN = { plan: "During the incident", cure: "Before the next incident" };

/** What to do, if a question about it was answered. */
export function next({ answers }: View): Markup | null {
  const found = TO_DO.flatMap((question) => answers.filter((of) => of.question === question));
  if (found.length === 0) return null;
  return html`<section id="next" aria-labelledby="next-title"><h2 id="next-title">What to do</h2>${found.map(
    ({ question, headline, findings, form }) => html`<h3>${WHEN[question as (typeof TO_DO)[number]]}</h3>
${form === undefined ? html`<ul>${[headline, ...sentencesAfterHeadline({ findings })].map((line) => html`<li><bdi>${withNbsp(line)}</bdi></li>`)}</ul>` : explanationMarkup({ ...form, lines: form.lines.filter((line) => line.question !== "what") })}`,
  )}</section>`;
}
