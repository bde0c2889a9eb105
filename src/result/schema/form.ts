import { z } from "zod";
import type { ReportCell } from "../text/report-table.ts";
import { MISS_KINDS } from "./miss.ts";

const names = z.array(z.string());

/** Set on what a terminal leaves to the report. */
const isDetail = z.boolean().optional();

/** A labelled line with one fact. */
const lineSchema = z.strictObject({
  kind: z.enum([
    ...(["goals", "noVerdict", "incomplete", "outage", "worstMinute", "beside"] as const),
    // Impact
    ...(["answered", "unanswered", "lost", "slow", "waited", "retries", "reduced"] as const),
    ...(["late", "missing", "twice", "lostWrites", "unseen"] as const),
    // A missed goal, and where the run shows it
    ...(["miss", ...MISS_KINDS] as const),
    // Runs with a change
    ...(["cause", "tooSmall", "harmless", "remedy", "rejected"] as const),
    // Facts about such a run
    ...(["change", "role", "ended", "condition", "misses", "undecided", "drawback"] as const),
    // What a cause or a fix is about
    ...(["explains", "meets", "reduces"] as const),
    // A default without which a missed goal is met
    "default",
    // Searches
    ...(["notFound", "notSearched", "tried", "untried", "standby"] as const),
  ]),
  question: z.enum(["what", "why", "help", "sure"]),
  label: z.string(),
  text: z.string(),
  /** The id of the column that it is about. */
  column: z.string().optional(),
  /** The kinds of requests, or the queue, item or part, that it is about. */
  about: names.optional(),
  goals: names.optional(),
  /** For impact: the requests or messages that suffered, and all of them. */
  count: z.number().optional(),
  of: z.number().optional(),
  /** For an outage: its time, its share of unanswered requests, and whether it lasted to the end. */
  fromMs: z.number().optional(),
  toMs: z.number().optional(),
  share: z.number().optional(),
  isOpenEnded: z.boolean().optional(),
  isDetail,
});

/** A run in the table "What if". The first column is the run itself. */
const columnSchema = z.strictObject({
  /** "run", "A", "fix 1" */
  id: z.string(),
  kind: z.enum(["run", "cause", "tooSmall", "harmless", "remedy", "rejected"]),
  title: z.string(),
  /** The change, as `--set` takes it. */
  set: names,
  /** The scale, 1/k. If it is not that of the first column, the counts are estimates. */
  k: z.number(),
  isDetail,
});

const cellSchema = z.strictObject({
  text: z.string(),
  /** A count, or a goal's figure, with the run's own seed; absent if it is unknown. */
  value: z.number().optional(),
  /** Whether the impact is larger than in the run itself. */
  isMore: z.boolean().optional(),
  /** For a goal: the worst verdict of any seed, and the number of seeds by verdict. */
  state: z.enum(["met", "missed", "undecided", "unknown"]).optional(),
  seeds: z.strictObject({ met: z.number(), missed: z.number(), undecided: z.number() }).optional(),
});

const rowSchema = z.strictObject({
  kind: z.enum([
    ...(["goal", "figure", "sent", "unanswered", "slow", "waited", "degraded"] as const),
    ...(["late", "missing", "lateOrMissing", "twice", "lostWrites", "kept", "seeds"] as const),
  ]),
  /** The goal, kind of requests or queue; absent for a total. */
  about: z.string().optional(),
  label: z.string(),
  /** A cell for each column. */
  cells: z.array(cellSchema),
  isDetail,
});

const noteSchema = z.strictObject({
  level: z.enum(["warning", "note"]),
  /** The reference has a paragraph on each code. */
  code: z.string(),
  /** Ids of the columns that it is about; none for the run itself. */
  columns: names,
  goals: names,
  text: z.string(),
  isDetail,
});

/** Verdict, impact, causes and fixes in a fixed form: labelled lines, a table with each count of each run, and coded notes. */
export const explanationSchema = z.strictObject({
  verdict: z.enum(["met", "missed", "undecided", "noVerdict", "noGoals"]),
  tone: z.enum(["good", "warn", "bad"]),
  lines: z.array(lineSchema),
  columns: z.array(columnSchema),
  rows: z.array(rowSchema),
  notes: z.array(noteSchema),
});

export type StoredExplanation = z.infer<typeof explanationSchema>;

/** Until a text is stored, its figures know their place in `result.json`. */
type Sourced<Schema> = Omit<z.infer<Schema>, "text"> & { readonly text: ReportCell };

export type Line = Sourced<typeof lineSchema>;
export type Column = z.infer<typeof columnSchema>;
export type Cell = Sourced<typeof cellSchema>;
export type Row = Omit<z.infer<typeof rowSchema>, "cells"> & { readonly cells: readonly Cell[] };
export type Note = Sourced<typeof noteSchema>;

export interface Explanation extends Pick<StoredExplanation, "verdict" | "tone"> {
  readonly lines: readonly Line[];
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly notes: readonly Note[];
}
