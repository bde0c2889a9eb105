import { groups } from "d3-array";
import type { Column, Note } from "../../result/schema/form.ts";
import { msg, type Sentence } from "../../result/text/message.ts";
import { cellText, type ReportCell } from "../../result/text/report-table.ts";
import { asSentence, budgetsText, present } from "./cells.ts";

/** All codes of notes, with their levels. A warning is always printed. docs/how-to/troubleshooting.md has a paragraph on each code. */
export const NOTE_LEVELS = {
  chance: "warning",
  close: "warning",
  few: "warning",
  lucky: "warning",
  unsettled: "warning",
  saturated: "warning",
  unrecovered: "warning",
  untested: "warning",
  "one-kind": "warning",
  unanswered: "warning",
  degraded: "warning",
  missing: "warning",
  duplicates: "warning",
  standstill: "warning",
  blocked: "warning",
  harm: "warning",
  model: "warning",
  assumption: "warning",
  coarse: "warning",
  provisional: "warning",
  "side-effect": "warning",
  backfires: "warning",
  why: "note",
  unexplained: "note",
  varies: "note",
  seeds: "note",
  counting: "note",
  expected: "note",
  includes: "note",
  fitted: "note",
  untuned: "note",
  cost: "note",
  assumed: "note",
  default: "note",
  gate: "note",
  scale: "note",
  search: "note",
} as const satisfies Record<string, Note["level"]>;

export type NoteCode = keyof typeof NOTE_LEVELS;

/** A note has a code, a subject and one fact. It never depends on another line. */
export const note = (code: NoteCode, text: ReportCell, goals: readonly string[] = []): Note => ({
  level: NOTE_LEVELS[code],
  code,
  columns: [],
  goals: [...goals],
  text,
});

/** "warning[close]" */
export const noteLabel = ({ level, code }: Pick<Note, "level" | "code">): string => `${level}[${code}]`;

/** A note after its subject: "with fix 1, budget “up”: …". */
export function noteText({ columns, goals, text }: Note, all: readonly Column[] = []): Sentence {
  const subjects = present([
    ...all.map(({ id, title }) => columns.includes(id) && title),
    goals.length > 0 && budgetsText(goals),
  ]);
  return subjects.length === 0
    ? asSentence(text)
    : msg`${{ name: subjects.join(", ") }}: ${asSentence(text)}`;
}

/** Warnings first. The same fact about several goals, or about several runs, stands once. */
export function mergedNotes(notes: readonly Note[]): Note[] {
  const merge = (some: readonly Note[], over: "goals" | "columns", same: "goals" | "columns") =>
    groups(some, (one) =>
      JSON.stringify([one.code, cellText(one.text), one[same], one[over].length > 0]),
    ).flatMap(([, equal]) =>
      equal
        .slice(0, 1)
        .map((first) => ({ ...first, [over]: [...new Set(equal.flatMap((one) => one[over]))] })),
    );
  return merge(merge(notes, "goals", "columns"), "columns", "goals").sort(
    (a, b) => Number(a.level === "note") - Number(b.level === "note"),
  );
}
