import { sort } from "d3-array";
import type { AskResult } from "../../result/ask/asked.ts";
import type { Result } from "../../result/result.ts";
import { type AnswerFinding, answerRecords } from "../findings/answer-text.ts";
import { explanationOf } from "../form/form.ts";
import { type NoteCode, note } from "../form/note-codes.ts";
import { type FindingRecord, recordsOf, storedExplanation } from "../form/records.ts";

/** The codes of what a long search has found besides causes and fixes; default "search". */
const CODES: Readonly<Partial<Record<AnswerFinding["kind"], NoteCode>>> = {
  unlucky: "chance",
  undecided: "chance",
  nearLimit: "close",
  growingInSome: "unsettled",
  unprovable: "few",
  unseen: "few",
  brokeFirst: "why",
  assumedGoal: "assumed",
};

/**
 * The answer to `why` or `cure`: its form, and the same facts as a list of texts. The first text is the headline.
 *
 * @param result the unchanged run with the causes or fixes
 * @param findings what else the search has found
 */
export function askedForm(
  result: Result,
  question: "why" | "help",
  findings: readonly AnswerFinding[],
): Required<Pick<AskResult, "form" | "findings">> {
  const others = findings.flatMap((finding) =>
    answerRecords(finding).map((record) => ({
      record,
      note: note(CODES[finding.kind] ?? "search", record.text),
    })),
  );
  const form = explanationOf(result, [question], {
    pick: (_, all) => [...all],
    notes: others.map((other) => other.note),
  });
  const notes = form.notes.filter(({ text }) => !others.some((other) => other.note.text === text));
  const isFirst = (record: FindingRecord) => form.verdict === "missed" && record.question === question;
  const records = sort(
    recordsOf({ ...form, notes }),
    ({ kind }) => kind !== "incomplete",
    (record) => !isFirst(record),
  );
  return {
    form: storedExplanation(form),
    findings: [...records.map(({ question: _, ...record }) => record), ...others.map(({ record }) => record)],
  };
}
