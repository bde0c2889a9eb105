import { durationText, percentText, rateText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { clockText, timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { scenarioShareText } from "./crowding.ts";
import { type Fit, isTrusted, type Range } from "./fit-and-predict.ts";
import { type Forecast, type PredictedFigure, TRUSTED, type Verdict } from "./predict.ts";
import type { Stretch } from "./stretches.ts";

/** The outcome of a fit as text. The error comes before the advice. */
export function fitLines(fit: Fit, file: string, start: string): string[] {
  const { quiet, peak, isAfterSlower, before, learned } = fit;
  const dayOf = ({ fromMs }: Span) => clockText(start, fromMs).slice(0, "2015-02-18".length);
  const during = (stretch: Stretch) =>
    `${dayOf(quiet) === dayOf(peak) ? "" : `${dayOf(stretch)} `}${spanText(stretch, start)}, ${rateText(stretch.load, 3).replace("/s", " requests/s")}`;
  const asItStood =
    before === undefined
      ? []
      : [`Before fitting, ${file} predicts for the peak (${during(peak)}):`, ...forecastLines(before)];
  if (learned === undefined) return asItStood;
  const cold = isAfterSlower
    ? " Earlier rows were left out: all requests were slower then, as during a warm-up."
    : "";
  return [
    ...asItStood,
    `Fitted to the quietest period (${during(quiet)}).${cold}`,
    `Prediction for the peak (${during(peak)}), which was not used for fitting:`,
    ...("verdict" in learned.outcome ? forecastLines(learned.outcome) : rangeLines(learned.outcome)),
    ...spreadText(fit),
    ...crowdingText(fit),
  ];
}

/** How much longer servers take in a crowd, or which load would show it. */
function crowdingText({ learned }: Fit): string[] {
  if (learned === undefined) return [];
  const { crowding, outcome } = learned;
  const isWritten = "verdict" in outcome && isTrusted(outcome);
  const found = crowding.flatMap(({ service, share }) => {
    if (share === undefined) return [];
    const text = `Each time the number of concurrent requests on the cores of ${service} doubles, a request takes ${scenarioShareText(share)} more CPU time.`;
    return [
      isWritten
        ? text
        : `${text} Add \`crowding: ${scenarioShareText(share)}\` to ${service}, and repeat the command.`,
    ];
  });
  const unknown = crowding.flatMap(({ service, share }) => (share === undefined ? [service] : []));
  if (unknown.length === 0) return found;
  return [
    ...found,
    `Not fitted: \`crowding\` of ${listText(unknown, 4, "and")}. Fitting it needs a period in which all cores are busy and no requests fail.`,
  ];
}

/** If a prediction is wrong, the columns that would show how much times vary. */
export function spreadText({ latencies, learned }: Fit): string[] {
  if (learned === undefined || !("verdict" in learned.outcome) || isTrusted(learned.outcome)) return [];
  const names = latencies.flatMap(({ request, middle, slow }) =>
    slow === undefined ? `"${request} ${middle.quantile === 0.5 ? "p95" : "p50"} [ms]"` : [],
  );
  return names.length === 0
    ? []
    : [`The variation of the service times is only assumed. To measure it, export ${names.join(" and ")}.`];
}

/** "20:00:00 to 20:01:20" */
export const spanText = ({ fromMs, toMs }: Span, start: string): string =>
  `${timeOfDay(start, fromMs)} to ${timeOfDay(start, toMs)}`;

/** Each figure of the peak: its name, the predicted and the measured value. */
export const predictedFigureTexts = ({ figures }: Forecast): [string, string, string][] =>
  figures.map((figure) => [figure.name, predictedText(figure), valueText(figure.measured, figure)]);

function forecastLines(forecast: Forecast): string[] {
  const texts = predictedFigureTexts(forecast);
  const [first = 0, second = 0, third = 0] = [0, 1, 2].map((i) =>
    Math.max(...texts.map((cells) => cells[i]?.length ?? 0)),
  );
  return [
    ...texts.map(
      ([name, predicted, measured]) =>
        `  ${name.padEnd(first)}  ${predicted.padStart(second)}   measured ${measured.padStart(third)}`,
    ),
    ...worthText(forecast),
  ];
}

/** How reliable a prediction is. */
export const worthText = ({ figures, verdict }: Forecast): string[] => [
  verdictText(verdict),
  ...(verdict.kind === "tested" ? notesOnWrongLatencies(figures) : []),
];

/** A latency with a larger error is not reliable, even if the load is predicted well. */
const LATENCY_ERROR_MAX = 0.3;

function notesOnWrongLatencies(figures: readonly PredictedFigure[]): string[] {
  const off = figures.filter(
    ({ unit, least, most, measured }) =>
      unit === "ms" &&
      (least > measured * (1 + LATENCY_ERROR_MAX) || most * (1 + LATENCY_ERROR_MAX) < measured),
  );
  if (off.length === 0) return [];
  return [
    `Do not rely on the predicted ${off.map(({ name }) => name).join(" and ")}, which ${off.length === 1 ? "is" : "are"} more than 30 % off.`,
  ];
}

/** If seeds differ by more than this share of their mean, the text shows their range. */
const WIDE = 0.25;

function predictedText(figure: PredictedFigure): string {
  const { predicted, least, most } = figure;
  if (most - least <= WIDE * predicted || most < 0.01) return valueText(predicted, figure);
  return `${valueText(least, figure)} to ${valueText(most, figure)}`;
}

const valueText = (value: number, { unit }: Pick<PredictedFigure, "unit">): string =>
  unit === "ms" ? durationText(value) : percentText(value, 2);

function verdictText(verdict: Verdict): string {
  if (verdict.kind === "untested")
    return "As predicted, requests were no slower at the peak, so the data does not test any capacity limit.";
  if (verdict.kind === "limit missing")
    return "Not reliable yet: the scenario lacks a bottleneck that your system has. Even at twice the traffic, the model would be faster than measured. Look for a connection pool, a lock or a database.";
  if (verdict.kind === "limit too low")
    return "Not reliable yet: the scenario has a bottleneck that your system does not have. Even at half the traffic, the model would be slower than measured.";
  const by = Math.round(100 * Math.abs(verdict.traffic - 1));
  if (by === 0) return "The scenario is reliable up to this load.";
  const fills = `the model saturates at ${by} % ${verdict.traffic > 1 ? "more" : "less"} traffic than your system.`;
  return Math.abs(verdict.traffic - 1) > TRUSTED
    ? `Not reliable yet: ${fills}`
    : `Reliable up to this load: ${fills}`;
}

const rangeLines = (range: Range): string[] => [
  `  ${range.name} between ${durationText(range.from)} and ${durationText(range.to)}   measured ${durationText(range.measured)}`,
  wantedText(range),
];

/** The text that names the missing columns or times. */
export function wantedText({ between }: Range): string {
  const ownersOf = (isWork: boolean) => [
    ...new Set(
      between.flatMap(({ kind, owner, isAdded }) => (!isAdded && (kind === "logic") === isWork ? owner : [])),
    ),
  ];
  const workers = ownersOf(true);
  const others = ownersOf(false);
  const wanted = [
    ...workers.map((owner) => `a column "CPU of ${owner} [%]"`),
    ...(others.length === 0
      ? []
      : [
          `the time of ${listText(others, 4, "or")} alone, in the file as {lognormal: {median: 90ms, p99: 270ms}}`,
        ]),
  ];
  return `The data only shows the sum of several times. Add ${listText(wanted, 4, "or")}.`;
}
