import { sort } from "d3-array";
import type { AskResult } from "../../result/ask/asked.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { Note } from "../../result/schema/form.ts";
import { joined, msg } from "../../result/text/message.ts";
import { faultName } from "../causes/fault-names.ts";
import { faultGroupsOf } from "../first-screen/fault-groups.ts";
import { observedText } from "../form/fault-impacts.ts";
import { explanationOf } from "../form/form.ts";
import { type NoteCode, note } from "../form/note-codes.ts";
import { type FindingRecord, recordsOf, storedExplanation } from "../form/records.ts";
import { type AnswerFinding, answerRecords } from "../run/answer-text.ts";
import { findingsOf } from "../run/findings.ts";
import { estimatedImpact, observedDuring } from "../run/impact-at-time.ts";

/** The codes of what a long search has found besides causes and fixes; default "search". */
const CODES: Readonly<Partial<Record<AnswerFinding["kind"], NoteCode>>> = {
  unlucky: "chance",
  undecided: "chance",
  nearLimit: "close",
  growing: "unsettled",
  growingInSome: "unsettled",
  unprovable: "few",
  unseen: "few",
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
    notes: [...others.map((other) => other.note), ...(question === "why" ? unprovenFaults(result) : [])],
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

/** The impact at the time of each fault that no run blames or acquits. These answers have no timeline that would show it. */
function unprovenFaults(result: Result): Note[] {
  const judged = findingsOf(result, ["why"]).flatMap((one) => ("faults" in one ? one.faults : []));
  return faultGroupsOf(result).flatMap((fault) => {
    const counts = observedDuring(result, fault).map((one) => observedText(result, one));
    const isJudged = fault.places.some((place) => judged.includes(place));
    if (isJudged || counts.length === 0 || estimatedImpact(result, fault) < REPORTED_MIN) return [];
    return note(
      "unexplained",
      msg`${joined(counts, " and ")} at the time of ${faultName(result, fault)}, but no run proves that this fault is the cause`,
    );
  });
}
