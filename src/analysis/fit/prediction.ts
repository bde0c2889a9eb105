import type { Prediction } from "../../result/measured/prediction.ts";
import { countText, durationText } from "../../result/number-text.ts";
import type { Answer } from "../../result/schema/answer.ts";
import type { Dashboard } from "./dashboard.ts";
import { type Fit, isTrusted, type Range } from "./fit-and-predict.ts";
import { predictedFigureTexts, spreadText, wantedText, worthText } from "./fit-text.ts";
import type { Forecast } from "./predict.ts";
import { waitsIn } from "./waits.ts";

/** The outcome of a fit, for its report. */
export function predictionOf(
  fit: Fit,
  { rows }: Dashboard,
  about: Pick<Prediction, "name" | "description" | "about" | "start" | "changes">,
): Prediction {
  const { quiet, peak, latencies, before, learned } = fit;
  const outcome = learned?.outcome ?? (before as Forecast);
  const isRange = !("verdict" in outcome);
  const had =
    learned === undefined
      ? "was tested without fitting"
      : `was fitted only to the quietest period, at ${countText(quiet.load)} requests/s`;
  return {
    ...about,
    answer: {
      ...forecastAnswer(outcome),
      details: [
        `The model ${had}. The peak, at ${countText(peak.load)} requests/s, was not used for fitting.`,
        ...(isRange ? [wantedText(outcome)] : [...worthText(outcome), ...spreadText(fit)]),
      ],
    },
    ...(learned === undefined ? {} : { learned: quiet }),
    peak,
    ...waitsIn(rows, fit, latencies, outcome.runs),
    figures: isRange
      ? [
          [
            outcome.name,
            `${durationText(outcome.from)} to ${durationText(outcome.to)}`,
            durationText(outcome.measured),
          ],
        ]
      : predictedFigureTexts(outcome),
  };
}

/** If the error of latencies is at most this, the headline states it; otherwise it states the error of the traffic. */
const HEADLINE_ERROR_MAX = 0.2;

function forecastAnswer(forecast: Forecast | Range): Pick<Answer, "tone" | "headline"> {
  if (!("verdict" in forecast))
    return { tone: "warn", headline: `The data does not determine the ${forecast.name} at the peak` };
  const { figures, verdict } = forecast;
  if (verdict.kind === "untested")
    return {
      tone: "plain",
      headline: "Requests were no slower at the peak, so no capacity limit was tested",
    };
  if (verdict.kind === "limit missing")
    return { tone: "bad", headline: "The scenario lacks a bottleneck that your system has" };
  if (verdict.kind === "limit too low")
    return { tone: "bad", headline: "The scenario has a bottleneck that your system lacks" };
  const tone = isTrusted(forecast) ? "good" : "bad";
  const waits = figures.filter(({ unit }) => unit === "ms");
  const worst = Math.max(...waits.map(({ predicted, measured }) => Math.abs(predicted / measured - 1)));
  if (tone === "good" && worst <= HEADLINE_ERROR_MAX)
    return {
      tone,
      headline: `The predicted latencies at the peak are within ${Math.max(1, Math.ceil(100 * worst))} % of the measured ones`,
    };
  const by = Math.round(100 * (verdict.traffic - 1));
  if (by === 0) return { tone, headline: "The model saturates at the same load as the real system" };
  return {
    tone,
    headline: `The model saturates at ${Math.abs(by)} % ${by > 0 ? "more" : "less"} traffic than the real system`,
  };
}
