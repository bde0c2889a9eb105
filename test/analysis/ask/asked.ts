import { answer } from "../../../src/analysis/ask/answer.ts";
import type { Experiment } from "../../../src/analysis/ask/answer-details.ts";
import type { AskResult } from "../../../src/result/ask/asked.ts";
import { sentencesAfterHeadline } from "../../../src/result/ask/sentences.ts";
import type { Column } from "../../../src/result/schema/form.ts";

export interface Answer extends AskResult {
  /** The sentences after the headline. */
  sentences: string[];
}

/** The answer to a question, whose commands are only the overrides. */
export async function asked(
  question: Parameters<typeof answer>[0],
  experiment: Pick<Experiment, "trials" | "scenario" | "alerts">,
): Promise<Answer> {
  const found = await answer(question, { ...experiment, commandOf: (overrides) => overrides.join(" ") });
  return { ...found, sentences: sentencesAfterHeadline(found) };
}

/** The overrides of each column of a kind in the table "What if". */
export const columnsOf = ({ form }: AskResult, kind: Column["kind"]): string[][] =>
  (form?.columns ?? []).filter((column) => column.kind === kind).map(({ set }) => set);
