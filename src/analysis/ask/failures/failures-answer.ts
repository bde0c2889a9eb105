import { failuresHeadline, surveyNotes } from "../../../findings/ask/failure-tables.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { surveyFailures } from "./survey.ts";
import { withFixes } from "./weak-points.ts";

/** What happens if any one part fails? */
export async function answer({ trials, survey, fixes }: Experiment): Promise<AnswerDetails> {
  const surveyed = await surveyFailures(trials, survey);
  const failures = fixes ? await withFixes(trials, surveyed, fixes) : surveyed;
  const { tone, headline } = failuresHeadline(failures);
  return {
    tone,
    findings: [],
    heading: { headline, told: surveyNotes(failures) },
    tries: [],
    more: { failures },
  };
}
