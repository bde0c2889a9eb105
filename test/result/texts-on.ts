import { findingRecords } from "../../src/findings/form/records.ts";
import type { Result } from "../../src/result/result.ts";

/** All findings of a run on a question, in words. */
export const textsOn = (question: string, result: Result): string[] =>
  findingRecords(result).flatMap((finding) => (finding.question === question ? [finding.text] : []));
