import type { z } from "zod";

/** An error in the input, as data. `formatProblem` turns it into a message. */
export interface Problem {
  readonly kind: ProblemKind;
  /** The file, or the flag ("--set access.servers=x"). */
  readonly file: string;
  /** From 1; absent for a flag and for a file that could not be read. Columns count UTF-16 units. */
  readonly line?: number;
  readonly column?: number;
  /** Path of the scenario key: "lines.sz-sh-main.bandwidth"; "" for the whole file. */
  readonly path: string;
  /** The wrong text, or a description of it. */
  readonly found: string;
  readonly expected: string;
  /** The reason why the value is wrong: "it has no unit". */
  readonly why?: string | undefined;
  /** The nearest valid value. */
  readonly suggestion?: string | undefined;
  /** The changes of the file that mend the problem. `why` then says them in words. */
  readonly edits?: readonly Edit[];
  /** Number of similar or later problems that were left out. */
  readonly more?: number;
}

/** "gala.yaml:12:14: access.servers: found "6x8", expected a whole number ... (did you mean "..."?)" */
export function formatProblem(problem: Problem): string {
  const { file, line, column, path, suggestion, more } = problem;
  const where = line === undefined ? file : `${file}:${line}:${column}`;
  const hint = suggestion === undefined ? "" : ` (did you mean "${suggestion}"?)`;
  const rest = more === undefined ? "" : ` (and ${more} more)`;
  const text = `${sentence(problem)}${hint}${rest}`;
  const message = `${where}: ${path === "" ? "" : `${path}: `}${text}${text.includes("\ufffd") ? NOT_UTF_8 : ""}`;
  // A key may contain anything. Characters that would break the line are shown as blanks.
  return message.replace(/[\p{Cc}\u2028\u2029]+/gu, " ");
}

/** Invalid bytes of a table or log are read as U+FFFD. */
const NOT_UTF_8 =
  '. \ufffd stands for bytes that could not be decoded: save the file as UTF-8, or name its code page, such as encoding: windows-1252 next to "file", or --measured-set encoding=windows-1252';

function sentence({ kind, found, expected, why, suggestion, edits }: Problem): string {
  switch (kind) {
    case "file":
    case "syntax":
      return `${why ?? found}${expected === "" ? "" : `, expected ${expected}`}`;
    case "unknown-key":
      if (why !== undefined) return `unknown key ${found}: ${why}`;
      return `unknown key ${found}${suggestion === undefined ? `, expected ${expected}` : ""}`;
    case "duplicate":
      return `${found} is given twice${expected === "" ? "" : `, expected ${expected}`}`;
    case "missing-key":
      return `${found} is missing${edits === undefined ? `, expected ${expected}` : `: ${why}`}`;
    case "version":
    case "bad-value":
    case "bad-reference":
    case "contradiction":
      if (edits !== undefined) return `found ${found}: ${why}`;
      return `found ${found}, expected ${expected}${why === undefined ? "" : `: ${why}`}`;
  }
}

/** Sorts problems by file, in the order in which the files were read, and then by position. */
export function sortProblems(problems: readonly Problem[], files: readonly string[]): Problem[] {
  const rank = (problem: Problem): number => {
    const at = files.indexOf(problem.file);
    return at < 0 ? files.length : at;
  };
  return problems.toSorted(
    (a, b) => rank(a) - rank(b) || (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0),
  );
}

/** Maximum number of reported problems of a kind, and in total, because a mistake in a table occurs in each of its rows. */
export const ALIKE_MAX = 5;
const REPORTED_MAX = 100;

/** The first few problems of each kind. The last one says how many were left out. */
export function firstOfEach(problems: readonly Problem[]): Problem[] {
  const counts = new Map<string, number>();
  const numbered = problems.map((problem) => {
    const kind = kindOf(problem);
    const number = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, number);
    return { problem, kind, number };
  });
  const reported = numbered
    .filter(({ number }) => number <= ALIKE_MAX)
    .map(({ problem, kind, number }) =>
      withOmittedCount(problem, number < ALIKE_MAX ? 0 : (counts.get(kind) ?? 0) - number),
    );
  const shown = reported.slice(0, REPORTED_MAX);
  const last = shown.at(-1);
  if (last === undefined) return [];
  return shown.with(-1, withOmittedCount(last, (last.more ?? 0) + reported.length - shown.length));
}

function withOmittedCount(problem: Problem, more: number): Problem {
  return more === 0 ? problem : { ...problem, more };
}

/** Problems are similar if they differ only in positions and numbers. */
function kindOf({ kind, file, path, expected, why }: Problem): string {
  return file + JSON.stringify([kind, path, expected, why]).replace(/\d+/g, "0");
}

/** The reason why a schema rejects a value, stored in the `params` of a zod issue. */
export interface Complaint {
  kind: ProblemKind;
  /** Description of a valid value. */
  expected: string;
  /** The reason why the value is wrong: "it has no unit". */
  why?: string | undefined;
  /** Description of the wrong value, if its text is not enough. */
  found?: string | undefined;
  suggestion?: string | undefined;
  /** The valid words, if `expected` lists them. */
  choices?: readonly string[];
}

export type ProblemKind =
  | "file"
  | "syntax"
  | "version"
  | "unknown-key"
  | "missing-key"
  | "bad-value"
  | "bad-reference"
  | "duplicate"
  | "contradiction";

interface Sink {
  issues: z.core.$ZodRawIssue[];
}

/** Adds a complaint about the value at `path`, relative to the value that is being parsed. */
export function addProblem(sink: Sink, input: unknown, complaint: Complaint, path: PropertyKey[] = []): void {
  sink.issues.push({ code: "custom", input, path, params: { complaint }, message: complaint.expected });
}

/** The complaint inside an issue that `addProblem` made. */
export function complaintOf(params: unknown): Complaint | undefined {
  return (params as { complaint?: Complaint } | undefined)?.complaint;
}

/** Keys, and places in lists, from the top of the file to a value. */
export type Path = readonly (string | number)[];

/** A change of a scenario file: a new value, a new last element of a list, or the removal of a key. */
export type Edit =
  | { readonly kind: "set" | "add"; readonly path: Path; readonly value: unknown }
  | { readonly kind: "remove"; readonly path: Path };
