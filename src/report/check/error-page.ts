import { engineVersion } from "../../result/engine-version.ts";
import { html } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";

/** The page of a check or comparison that an error has ended before any verdict. */
export function renderError(message: string): string {
  return staticPage({
    kind: "check",
    name: "error",
    description: "Correct the error, and repeat the command.",
    about: `hongbao ${engineVersion()}`,
    answer: { tone: "bad", headline: "No verdict: the command ended with an error.", details: [] },
    body: html`${message.split("\n").map((line) => html`<p><code>${escapeControls(line)}</code></p>`)}`,
    sections: [],
  });
}
