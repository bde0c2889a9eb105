import type { Answer as LabAnswer } from "../../../result/schema/answer.ts";
import type { Answer } from "./answer-view.ts";
import { byId, html, nothing, render, type TemplateResult } from "./dom.ts";
import { keyFigures } from "./key-figures.ts";
import type { Notice } from "./notices.ts";
import { showTab } from "./tabs.ts";

/** What stands in the place of a run's verdict: a problem, or the answer of a lab. */
export type Headline = Pick<LabAnswer, "headline" | "tone">;

/** The two lines above the map: the verdict and what the engine is doing, then the key figures. */
export function drawVerdict(
  answer: Answer | undefined,
  other: Headline | undefined,
  { text, actions = {} }: Notice,
): void {
  const { headline = "Simulating …", tone = "" } = other ?? {
    ...answer?.findings,
    tone: answer?.findings.form.tone,
  };
  render(
    html`<h1 id="headline" class=${tone} aria-live="polite">${headline}</h1>
      <p id="change" aria-live="polite">${answer === undefined || other !== undefined ? nothing : figures(answer)}</p>
      <p id="wait"><span role="status" title=${text}>${text}</span>${Object.entries(actions).map(
        ([label, act]) => html`<button type="button" class="text-button" @click=${act}>${label}</button>`,
      )}</p>`,
    byId("verdict"),
  );
}

function figures({ result, earlier, findings }: Answer): TemplateResult {
  const shown = keyFigures(result, earlier).map(({ kind, label, value, text, before, isClearChange }) => {
    const first = before === undefined ? html`<b>${text}</b>` : before.text;
    const trend = before && value > before.value ? "worse" : "better";
    const change =
      before &&
      (isClearChange
        ? html` → <b class=${trend}>${text}</b>`
        : html` → <b>${text}</b> <span class="meaning">(may be chance)</span>`);
    return html`<span data-figure=${kind}>${label}: ${first}${change}</span> `;
  });
  // Readers stop at a good verdict.
  const { length } = findings.form.notes.filter(
    ({ level, columns }) => level === "warning" && columns.length === 0,
  );
  const showWarnings = () => {
    showTab("answer");
    byId("notes").scrollIntoView({ block: "nearest" });
  };
  return html`${shown}${length === 0 ? nothing : html`<button type="button" class="text-button warn" @click=${showWarnings}>${length} warning${length === 1 ? "" : "s"}</button>`}`;
}
