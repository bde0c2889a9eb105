import { max } from "d3-array";
import { type FailureSurvey, isInProgress, lacksRuns } from "../../result/ask/failures.ts";
import { allDigitsText } from "../../result/number-text.ts";
import { mergedAssumptions, passAssumptionText } from "../../result/schema/verdict-assumption.ts";
import { MISSED_ANYWAY, secondsRangeText } from "../../result/text/failure-text.ts";
import type { Tone } from "../../result/text/report-table.ts";
import { doubtOf, type FailureMatrix, failureMatrix, type MatrixCell } from "./failure-matrix.ts";
import { type LegendTerm, matrixLegend } from "./matrix-legend.ts";
import {
  reasonTexts,
  type TogetherView,
  togetherView,
  type WeakPointView,
  weakPointViews,
} from "./weak-point-views.ts";

/** A survey as the terminal, the page and the editor show it. */
export interface SurveySummary {
  readonly headline: string;
  readonly tone: Tone;
  /** How the failures were simulated. */
  readonly terms: string;
  readonly matrix: FailureMatrix;
  readonly legend: readonly LegendTerm[];
  /** What the matrix leaves open or assumes. */
  readonly warnings: readonly string[];
  readonly weakPoints: readonly WeakPointView[];
  readonly together: TogetherView | undefined;
}

const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** A failure that has two ids counts once. */
export const isDistinct = ({ sameAs }: { sameAs?: string | undefined }): boolean => sameAs === undefined;

export function surveySummary(all: FailureSurvey): SurveySummary {
  const survey = { ...all, rows: all.rows.filter(isDistinct) };
  const { rows, notRun, missedAnyway, notJudged } = survey;
  const weakPoints = weakPointViews(survey);
  const matrix = failureMatrix(all);
  const doubts = [
    ...reasonTexts(rows, doubtOf).map((text) => `? ${text}`),
    ...unaffordableTexts(notRun),
    ...reasonTexts(notRun, ({ why, needs, isPending }) =>
      needs || isPending ? undefined : `Not run (${why})`,
    ),
    ...(missedAnyway.length === 0 ? [] : [`${MISSED_ANYWAY}: ${missedAnyway.join(", ")}.`]),
  ];
  const isTested =
    doubts.length === 0 && !lacksRuns(survey) && rows.some(({ unused }) => unused === undefined);
  return {
    headline: headlineOf(survey, weakPoints.length),
    tone: weakPoints.length > 0 ? "bad" : isTested ? "good" : "warn",
    terms: termsOf(survey),
    matrix,
    legend: matrixLegend(rows, matrix),
    warnings: [
      ...doubts,
      ...(mergedAssumptions(rows).assumes ?? []).map((one) => `* ${passAssumptionText(one)}`),
      ...(notJudged.length === 0 ? [] : [`Budgets that are not judged: ${notJudged.join(", ")}.`]),
      ...scaleTexts(survey),
    ],
    weakPoints,
    together: togetherView(survey),
  };
}

/** A survey that lacks runs says so first, because its other failures may have further weak points. */
function headlineOf(survey: FailureSurvey, weakPoints: number): string {
  const { rows, notRun } = survey;
  const failures = plural(rows.length + notRun.filter(isDistinct).length, "single failure");
  if (!lacksRuns(survey)) return `${plural(weakPoints, "weak point")} in ${failures}`;
  const state = isInProgress(survey) ? "In progress" : "Incomplete";
  const tested = rows.filter(({ lacksRun }) => !lacksRun).length;
  const found = weakPoints > 0 ? `, ${plural(weakPoints, "weak point")} so far` : "";
  return `${state}: ${tested} of ${failures} tested${found}`;
}

/** One line that names all failures whose scale would take too long, each with that scale. */
function unaffordableTexts(notRun: FailureSurvey["notRun"]): string[] {
  const names = notRun.flatMap(({ id, needs }) => (needs === undefined ? [] : `${id} (1/${needs.k})`));
  if (names.length === 0) return [];
  return [
    `Not run, because the finer scale that they need takes long: ${names.join(", ")}. To run one, add its --scale, and --only with its id.`,
  ];
}

/** The letters of the weak points that have a failure in a cell. */
export const tagsIn = ({ failures }: MatrixCell, { weakPoints }: SurveySummary): string[] =>
  weakPoints.flatMap((point) =>
    failures.some(({ id, sameAs = id }) => point.failures.includes(sameAs)) ? point.tag : [],
  );

function scaleTexts({ rows }: FailureSurvey): string[] {
  const k = max(rows, (row) => row.k) ?? 1;
  return k > 1 ? [`Counts are estimates: at least 1 in ${allDigitsText(k)} requests was simulated.`] : [];
}

function termsOf(survey: FailureSurvey): string {
  const { rows } = survey;
  if (rows.length === 0) return "No failure was simulated.";
  const terms = `Each component failed alone for ${secondsRangeText(rows.map(({ forMs }) => forMs))} at a peak.`;
  // Where writes were exposed, only luck has saved them.
  const isSafe =
    rows.some(({ rtoMs }) => rtoMs !== null) &&
    !rows.some((row) => row.lostWrites > 0 || (row.exposed ?? row.exposedWithinLimits));
  return isSafe && !lacksRuns(survey) ? `${terms} No write was lost.` : terms;
}
