import { surveySummary } from "../../findings/ask/survey-summary.ts";
import { type FailureSurvey, isWeakPoint } from "../../result/ask/failures.ts";
import { surveyFailures } from "../failures/survey.ts";
import { withFixes } from "../failures/weak-points.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/**
 * What happens if any one part fails?
 *
 * @param onMatrix takes the answer without changes: while the survey goes on, and before the search for changes
 */
export async function answer(
  { trials, survey, surveySoFar, fixes }: Experiment,
  onMatrix: (details: AnswerDetails) => Promise<void>,
): Promise<AnswerDetails> {
  const soFar = surveySoFar && { ...surveySoFar, take: (part: FailureSurvey) => onMatrix(detailsOf(part)) };
  const surveyed = await surveyFailures(trials, { ...survey, soFar });
  if (fixes === undefined) return detailsOf(surveyed);
  if (surveyed.rows.some(isWeakPoint) && trials.end === "complete") await onMatrix(detailsOf(surveyed));
  return detailsOf(await withFixes(trials, surveyed, fixes));
}

function detailsOf(failures: FailureSurvey): AnswerDetails {
  const { tone, headline } = surveySummary(failures);
  return { tone, findings: [], headline, tries: [], more: { failures } };
}
