import { failuresHeadline, surveyNotes } from "../../../findings/ask/failure-tables.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { surveyFailures } from "./survey.ts";

/** What happens if any one part fails? */
export async function answer({ trials, survey }: Experiment): Promise<AnswerDetails> {
  const failures = await surveyFailures(trials, survey);
  const { tone, headline } = failuresHeadline(failures);
  return {
    tone,
    findings: [],
    heading: { headline, told: surveyNotes(failures) },
    tries: [],
    more: { failures },
  };
}
