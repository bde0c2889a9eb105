import { surveySummary } from "../../../findings/ask/survey-summary.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { surveyFailures } from "./survey.ts";
import { withFixes } from "./weak-points.ts";

/** What happens if any one part fails? */
export async function answer({ trials, survey, fixes }: Experiment): Promise<AnswerDetails> {
  const surveyed = await surveyFailures(trials, survey);
  const failures = fixes ? await withFixes(trials, surveyed, fixes) : surveyed;
  const { tone, headline, terms, warnings } = surveySummary(failures);
  return {
    tone,
    findings: [],
    heading: { headline, told: [terms, ...warnings] },
    tries: [],
    more: { failures },
  };
}
