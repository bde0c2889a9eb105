import { engineVersion } from "../../result/engine-version.ts";
import { html } from "../markup.ts";
import { escapeControls } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";

/** The page of a check or comparison that has no verdicts, because of an error or because it has not finished. */
export function renderError(message: string): string {
  return staticPage({
    kind: "check",
    name: "error",
    description: "Repeat the command to get its verdicts.",
    about: `hongbao ${engineVersion()}`,
    answer: { tone: "bad", headline: "No verdict: the command did not reach its end.", details: [] },
    body: html`${message.split("\n").map((line) => html`<p><code>${escapeControls(line)}</code></p>`)}`,
    sections: [],
  });
}
