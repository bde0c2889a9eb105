import type { Prediction } from "../../result/measured/prediction.ts";
import { html } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { staticPage } from "../static-page.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { waitsPicture } from "./waits-picture.ts";

/** The page of a model test: the prediction for a peak, compared with its measurements. */
export function renderPrediction(found: Prediction): string {
  const test = escapeControlsIn(found);
  const { name, description, about, answer, figures, changes } = test;
  return staticPage({
    kind: "test of the model",
    name,
    description,
    about,
    answer,
    sections: [
      { id: "waits", title: `Predicted and measured latency: ${test.figure}`, body: waitsPicture(test) },
      {
        id: "rush",
        title: "At the peak",
        body: tableMarkup({
          caption: "Each metric",
          columns: ["metric", "predicted", "measured"],
          rows: figures.map((cells) => cells.map(withNbsp)),
        }),
      },
      ...(changes.length === 0
        ? []
        : [{ id: "learned", title: "Changes to the file", body: html`<pre>${changes.join("\n")}</pre>` }]),
    ],
  });
}
