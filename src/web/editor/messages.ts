import type { Window } from "../../analysis/execute/task.ts";
import type { Form } from "../../findings/form/form.ts";
import type { FailureSurvey } from "../../result/ask/failures.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Answer as Verdict } from "../../result/schema/answer.ts";
import type { Problem } from "../../scenario/problem.ts";
import type { Reading } from "../../scenario/read/reading.ts";
import type { FileContent } from "./file-content.ts";

/** Why a file cannot be read, and what it gave when it could. */
export interface AbsentFile {
  readonly why: string;
  readonly readings?: readonly Reading[];
}

/** The files that a system extends or measures, by their paths from the folder of its own file. */
export type GivenFiles = Readonly<Record<string, FileContent | AbsentFile>>;

/** The folder of given files that come from the gallery. */
export const GIVEN_GALLERY = "(gallery)";

/** What the engine should do with a system. */
export interface SystemTask {
  /** Text of the scenario file. */
  readonly text: string;
  /**
   * "fixes", the default, is a run with its strips and the search for causes and fixes. "run" leaves out the search. "rehearsal" leaves
   * out the strips, too, and lists the possible actions. "survey" breaks each part in turn.
   */
  readonly wanted?: "fixes" | "run" | "rehearsal" | "survey";
  /** With "survey": its earlier result, to which the engine adds tested changes. */
  readonly survey?: FailureSurvey;
  /** Overrides, as `--set` takes them. */
  readonly set?: readonly string[];
  readonly window?: Window;
  /** Whether the user has chosen the offered scale. */
  readonly isFine?: boolean;
}

/** A message from the page to the worker. Each stops the work on the task before. Answers repeat the `id`. Without `files`, those of the task before stay. */
export type EngineTask = "stop" | (SystemTask & { readonly id: number; readonly files?: GivenFiles });

/** The page simulates at scale 1/k, and offers 1/offeredK if that is finer: the file's own scale, or one that is enough for a verdict. */
export interface PageScale {
  readonly k: number;
  readonly offeredK: number;
}

/** What the players of a rehearsal can do. */
export interface PossibleAction {
  /** The part that it changes: "shop > payments". */
  readonly part: string;
  /** "timeout of 1s" */
  readonly text: string;
  /** The element that it adds to one of the file's lists. Its time is missing. */
  readonly adds:
    | { readonly list: "actions"; readonly set: string; readonly to: string | number }
    | { readonly list: "faults"; readonly kind: "restartServers"; readonly service: string };
  /** Whether it restores the value of the file, so that it takes another action back. */
  readonly isUsual: boolean;
}

/** A problem of the text. Its message lacks the position, because the page shows it beside the field or the line. */
export interface TextProblem extends Problem {
  readonly message: string;
}

/** A fault, or a spike of additional traffic, as a bar of the timeline. */
export interface TimelineBar {
  /** Where the file defines it: `["faults", 0]`. */
  readonly path: readonly (string | number)[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly text: string;
}

/** The simulated period [ms since `start`]. */
export interface Clock {
  /** "2026-11-27T20:00:00" */
  readonly start: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** What a run showed: what happened, why, and what would help. */
export interface Findings {
  readonly headline: string;
  /** The verdict on each goal, and whether other seeds miss a goal that this run does not miss. */
  readonly goals: readonly (Pick<Goal, "id" | "isKept"> & { readonly isByChance: boolean })[];
  readonly form: Form;
}

/** A part of the answer. They arrive in this order; `problems`, `lab` or `failed` end it, else `fixes`. */
export type AnswerPart =
  | { readonly kind: "problems"; readonly problems: readonly TextProblem[] }
  | {
      readonly kind: "read";
      readonly clock: Clock;
      readonly bars: readonly TimelineBar[];
      readonly scale: PageScale;
      /** The component that needs the offered scale, if a verdict does. */
      readonly scaleCause?: string | undefined;
      /** The notes of `hongbao validate`, without those that the result has. */
      readonly notes: readonly string[];
      /** For a rehearsal. */
      readonly actions?: readonly PossibleAction[];
    }
  /** Completed share of the run, or of the search for causes and fixes, 0 to 1. */
  | { readonly kind: "progress"; readonly step: "run" | "search"; readonly share: number }
  /** A lab has no map and no fixes: its answer ends here. */
  | { readonly kind: "lab"; readonly answer: Verdict }
  | { readonly kind: "result"; readonly result: Result; readonly findings: Findings }
  /** The strips of the report, as HTML. */
  | { readonly kind: "strips"; readonly markup: string }
  /** The findings once causes are proven. */
  | { readonly kind: "causes"; readonly findings: Findings }
  | { readonly kind: "fixes"; readonly findings: Findings }
  /** A survey and its search for changes tell how many failures are done. Both end with the survey. */
  | { readonly kind: "surveying"; readonly done: number; readonly total: number }
  | { readonly kind: "survey"; readonly survey: FailureSurvey }
  | { readonly kind: "failed"; readonly message: string };

/** A message from the worker to the page. */
export type Answer = AnswerPart & { readonly id: number };
