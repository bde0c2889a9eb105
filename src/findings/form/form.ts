import type { Result } from "../../result/result.ts";
import type { Explanation, Note, Row } from "../../result/schema/form.ts";
import { isTooCoarse, judgementOf } from "../judgement.ts";
import { findingsOf, firstOf } from "../run/findings.ts";
import { commandsOf, type NextCommand } from "./commands.ts";
import { besideLines, impactLines } from "./impact.ts";
import { missLines } from "./miss-rows.ts";
import { mergedNotes } from "./note-codes.ts";
import { untoldOutages } from "./outages.ts";
import { runNotes } from "./run-notes.ts";
import {
  causeSearchLines,
  decidingDefaultLines,
  fixSearchLines,
  incompleteLines,
  isSearchMoot,
  triedLines,
} from "./search-lines.ts";
import { type TimelineEntry, timelineOf } from "./timeline.ts";
import { trialLines } from "./trial-lines.ts";
import { findingNotes, trialNotes } from "./trial-notes.ts";
import { ownColumn, type Trial, trialsOf } from "./trials.ts";
import { verdictLine, verdictOf } from "./verdict.ts";
import { rowsOf } from "./what-if.ts";

/**
 * The answer of a run as data, which every medium only draws. Four rules keep it small:
 *
 * 1. No line reads, refers to or suppresses another line.
 * 2. A cell holds a count or a goal's state, never a judgement.
 * 3. No logic reads English.
 * 4. A complaint may change a label, add a row or add a code. It never adds a variant for one case.
 */
export interface Form extends Explanation {
  readonly timeline: readonly TimelineEntry[];
  readonly commands: readonly NextCommand[];
}

export function formOf(result: Result): Form {
  const explanation = explanationOf(result);
  const timeline = isTooCoarse(result) ? [] : timelineOf(result);
  return { ...explanation, timeline, commands: commandsOf(result, explanation) };
}

/**
 * Verdict and impact, then causes and fixes with their table, and the notes.
 *
 * @param questions whether to show causes ("why"), fixes ("help"), both or neither
 * @param pick selects the findings that are no details
 * @param notes further notes on the run
 * @param hasAllRuns whether to add the runs of minor faults, and of changes that made things worse
 */
export function explanationOf(
  result: Result,
  questions: readonly ("why" | "help")[] = ["why", "help"],
  { pick = firstOf, notes = [] as readonly Note[], hasAllRuns = false } = {},
): Explanation {
  const findings = findingsOf(result, questions);
  const all = trialsOf(result, findings, pick(result, findings), hasAllRuns);
  const showsFixes = questions.includes("help") && !isSearchMoot(result, findings);
  const trials = all.filter(({ kind }) => kind !== "rejected" || showsFixes);
  const linesOf = (kind: Trial["kind"]) =>
    trials.flatMap((trial) => (trial.kind === kind ? trialLines(result, trial) : []));
  const isCoarse = isTooCoarse(result);
  const ofRun = [...runNotes(result), ...notes];
  return {
    verdict: verdictOf(result),
    tone: judgementOf(result).tone,
    lines: [
      verdictLine(result, ofRun.filter(({ level }) => level === "warning").length),
      ...(isCoarse ? [] : [...impactLines(result), ...untoldOutages(result)]),
      ...besideLines(result),
      ...(isCoarse ? [] : missLines(result)),
      ...incompleteLines(result),
      ...(questions.includes("why")
        ? [...decidingDefaultLines(result), ...causeSearchLines(result, findings), ...linesOf("rerun")]
        : []),
      ...(showsFixes
        ? [
            ...fixSearchLines(result, findings),
            ...linesOf("cure"),
            ...linesOf("rejected"),
            ...triedLines(result, findings, trials),
          ]
        : []),
    ],
    columns: [ownColumn(result), ...trials.map(({ column }) => column)],
    rows: rowsOf(result, trials),
    notes: mergedNotes([
      ...ofRun,
      ...findings.flatMap((finding) => findingNotes(result, finding)),
      ...trials.flatMap((trial) => (trial.isContext ? [] : trialNotes(result, trial))),
    ]),
  };
}

/** The form without its details. It keeps every warning about the runs that it shows. */
export function brief<Whole extends Explanation & Partial<Form>>(form: Whole): Whole {
  const main = <Item extends { readonly isDetail?: boolean | undefined }>(all: readonly Item[]) =>
    all.filter(({ isDetail }) => !isDetail);
  const columns = main(form.columns);
  const isShown = (id: string) => columns.some((column) => column.id === id);
  const withMainCells = (row: Row) => ({
    ...row,
    cells: row.cells.filter((_, i) => !form.columns[i]?.isDetail),
  });
  return {
    ...form,
    columns,
    lines: main(form.lines),
    rows: columns.length > 1 ? main(form.rows).map(withMainCells) : [],
    notes: main(form.notes).filter((one) => one.columns.length === 0 || one.columns.some(isShown)),
    timeline: main(form.timeline ?? []),
    commands: main(form.commands ?? []),
  };
}
