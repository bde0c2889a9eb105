import type { Question } from "../../src/answer/findings/finding.ts";
import { findingRecords } from "../../src/answer/findings/records.ts";
import type { Result } from "../../src/result/result.ts";

/** All findings of a run on a question, in words. */
export const textsOn = (question: Question, result: Result): string[] =>
  findingRecords(result).flatMap((finding) => (finding.question === question ? [finding.text] : []));
