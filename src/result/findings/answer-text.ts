import { listText } from "../listed.ts";
import { capitalised, plainText } from "../message.ts";
import { countText, durationText, percentText } from "../number-text.ts";
import type { Result } from "../result.ts";
import { type AlertsFinding, alertsTexts } from "./alerts-text.ts";
import type { Finding, Question } from "./finding.ts";
import { findingText, triedText } from "./finding-text.ts";
import { findingsOf } from "./findings.ts";
import { goalsText } from "./verdict-text.ts";

/** The goals of runs with one value or change, by their state. */
export interface Tested {
  /** The value, as text that begins a sentence: "with 9 s of the slow partner provider". */
  readonly at: string;
  readonly missed: readonly string[];
  /** Goals that are met only with this value. */
  readonly met?: readonly string[];
  /** Goals on which the runs disagree. */
  readonly undecided?: readonly string[];
  /** Why the runs have no verdict, as a clause. */
  readonly why?: string;
}

/**
 * What the experiments of a question have shown: findings of its run, and those of searches, which try many values. Only `answerText` makes
 * sentences of them, so that all questions use the same words for the same evidence.
 */
export type AnswerFinding =
  | AlertsFinding
  | { readonly kind: "ofRun"; readonly result: Result; readonly finding: Finding }
  | (Limit & {
      readonly kind: "limit";
      /** A condition of all these runs: "without the faults". */
      readonly given?: string;
      /** Whether some goals are missed at any value, so that the limit is that of the others. */
      readonly isOfOthers?: boolean;
      /** Whether some goals are close to their limits at any value. */
      readonly isClose?: boolean;
      /** Whether other seeds have the same limit. */
      readonly isConfirmed?: boolean;
    })
  | {
      /** Durations of a fault or rush, and whether the system recovered from them; null if runs disagree. */
      readonly kind: "recovery";
      readonly trouble: string;
      readonly tried: readonly { readonly lastsMs: number; readonly isBack: boolean | null }[];
      /** A change of the system, in words. */
      readonly change?: string;
      /** Whether only a short trouble was tried with it. */
      readonly isShort?: boolean;
      /** Longest time until the system had recovered. */
      readonly afterMs?: number;
    }
  /** The system fails at today's load without any trouble, and is well at a share of it. */
  | {
      readonly kind: "overload";
      readonly trouble: string;
      readonly rps: number;
      readonly wellAt: number | null;
    }
  | { readonly kind: "noneMissed" }
  /** Values that miss no further goal, and lose not many more requests. */
  | { readonly kind: "noWorse"; readonly holds: string }
  /** No change of this kind helps: "switch". */
  | { readonly kind: "helpless"; readonly tried: string }
  /** The scenario has nothing that the question could vary. */
  | { readonly kind: "lacking"; readonly what: string; readonly example?: string }
  /** A goal on the whole run, which hides short failures. */
  | { readonly kind: "wholeRun"; readonly goal: string; readonly runMs: number }
  /** A goal that the scenario lacks. */
  | { readonly kind: "assumedGoal"; readonly goal: string; readonly min: number }
  /** Several faults or rushes, whose durations are varied together. */
  | { readonly kind: "stretched"; readonly trouble: string; readonly lastsMs: number }
  /** A fault that the scenario lacks. */
  | { readonly kind: "assumedFault"; readonly trouble: string }
  | Listed;

/** Goals, values or changes of which the same is true. None give no sentence. */
interface Listed {
  readonly kind: keyof typeof LISTED;
  readonly all: readonly string[];
  /** What was tried: "switch", or "from an eighth to 8 times the value". */
  readonly tried?: string;
}

const LISTED = {
  /** Goals on which seeds disagree. */
  undecided: (all) => `Undecided, as seeds disagree: ${names(all)}.`,
  /** Goals that no duration of a fault decides. */
  close: (all) => `Close to the limit, however short the trouble is: ${goalsText(all, NAMES_MAX)}.`,
  /** Switches that get in each other's way. */
  notTogether: (all) => `Do not combine ${names(all)}: together they help less than the first alone.`,
  /** Goals that a handful of requests decide, so that any limit would be chance. */
  byChance: (all) =>
    `Only a few requests decide ${goalsText(all, NAMES_MAX)}, so finding a limit takes a longer run.`,
  /** Goals on a rate of answers, in a search for a lower load. */
  needingLoad: (all) => `Left out, because less load cannot meet a rate of answers: ${names(all)}.`,
  /** Goals that need a finer scale than the search could afford. */
  unjudged: (all) => `Not judged, for lack of a finer scale: ${names(all)}.`,
  /** Goals that no change meets, unless it does other harm. */
  unmet: (all, tried) =>
    `${tried === undefined ? "No fix was found" : `No ${tried} that was tried is a fix`} for ${goalsText(all, NAMES_MAX)}.`,
  /** Goals that depend on none of the suspects. */
  unexplained: (all) => `No cause was found for missing ${goalsText(all, NAMES_MAX)}.`,
  /** Goals that are missed without the causes that were found, too. */
  anyway: (all) => `Even without the cause, ${goalsText(all, NAMES_MAX)} would have been missed.`,
  /** Changes that a search has tried. */
  tried: (all) => triedText(all, TRIED_MAX),
  /** Values or changes that decide no goal. */
  idle: (all, tried = "") => `No effect on any goal${tried}: ${names(all)}.`,
  /** Values that decide none of the goals that were judged. */
  idleForOthers: (all, tried = "") => `No effect on the other goals${tried}: ${names(all)}.`,
  /** Goals so close to their limits that any change may decide them. */
  leftOut: (all) =>
    `Left out, because any change may decide a goal that is so close to its limit: ${names(all)}.`,
  /** Values that meet no missed goal. They may still do harm. */
  noFix: (all, tried = "") => `Alone, none of these meets a missed goal${tried}: ${names(all)}.`,
  /** Goals with too few requests for a figure. */
  unseen: (all, tried = "") => `Not judged${tried}, for lack of requests: ${names(all)}.`,
  /** Values that decide a goal when halved or doubled. */
  decisive: (all) => `Halved or doubled, these decide a goal, too: ${names(all)}.`,
  /** Changes that do as much as the one before. */
  alike: (all) => `${capitalised(names(all, "or"))} would do the same.`,
  /** What was skipped to save time. */
  untried: (all) =>
    `Not tried, to save time: ${names(all)}. The same command with a larger --runs goes on from there.`,
} as const satisfies Readonly<Record<string, (all: readonly string[], tried?: string) => string>>;

/** The largest value at which all goals were met, and one at which some were missed. */
type Limit =
  | { readonly holds: string; readonly fails?: Tested }
  | { readonly holds?: undefined; readonly fails: Tested };

export const NONE_MISSED = "No goal is clearly missed.";

const NAMES_MAX = 8;
const TRIED_MAX = 16;
const names = (all: readonly string[], word?: "or") => listText(all, NAMES_MAX, word);

/** The findings of a run on a question. */
export const findingsOn = (question: Question, result: Result): AnswerFinding[] =>
  findingsOf(result, [question]).map((finding) => ({ kind: "ofRun", result, finding }));

/** A finding of an answer in words: usually a sentence, several for alerts, and none for an empty list. */
export function answerText(finding: AnswerFinding): string | string[] {
  switch (finding.kind) {
    case "alerts":
      return alertsTexts(finding);
    case "ofRun":
      return plainText(findingText(finding.result, finding.finding));
    case "limit":
      return limitText(finding);
    case "recovery":
      return recoveryText(finding);
    case "overload": {
      const well =
        finding.wellAt === null
          ? ""
          : ` In the long run, it copes with ${percentText(finding.wellAt, 2)} of that load.`;
      return `If today’s load of ${countText(finding.rps, 2)} requests a second went on, it would be too much for the system, even without ${finding.trouble}.${well}`;
    }
    case "noneMissed":
      return NONE_MISSED;
    case "noWorse":
      return `Nothing gets much worse ${finding.holds}.`;
    case "helpless":
      return `No ${finding.tried} that was tried helps.`;
    case "lacking":
      return `The scenario has no ${finding.what}.${finding.example === undefined ? "" : ` To add one: ${finding.example}`}`;
    case "wholeRun":
      return `“${finding.goal}” judges the whole run of ${durationText(finding.runMs)}, so a short failure counts little. To judge the worst 10 s: --set budgets.${finding.goal}.slices.each=10s`;
    case "stretched":
      return `In the file, ${finding.trouble} take ${durationText(finding.lastsMs)} from the first start to the last end. For a tenth of that, each of them lasts a tenth as long.`;
    case "assumedFault":
      return `The scenario has no fault with a duration, so one was added: ${finding.trouble}.`;
    case "assumedGoal":
      return `The scenario has no goal for its requests. Assumed is “${finding.goal}”: at least ${percentText(finding.min)} of them get an answer.`;
    default:
      return finding.all.length === 0 ? [] : LISTED[finding.kind](finding.all, finding.tried);
  }
}

/** "All goals are met with about 17 % more load. Above that, the goal “core” is missed." */
function limitText(finding: Extract<AnswerFinding, { kind: "limit" }>): string {
  const { given, holds, fails, isOfOthers = false, isClose = false, isConfirmed = true } = finding;
  const met =
    holds === undefined
      ? []
      : [
          `${isClose ? "no goal is clearly missed" : `${isOfOthers ? "the other" : "all"} goals are met`} ${holds}`,
        ];
  const missed = fails === undefined ? [] : [testedText(fails)];
  const [first = "", ...others] = [...met, ...missed];
  const sentences = [given === undefined ? first : `${given}, ${first}`, ...others].map(capitalised);
  return `${sentences.join(". ")}.${isConfirmed ? "" : " With other random numbers, the limit differs."}`;
}

/** "with 9 s of the slow partner provider, the goal “browsing” is missed" */
function testedText({ at, missed, met = [], undecided = [], why }: Tested): string {
  const clause = (goals: readonly string[], state: string) =>
    goals.length === 0 ? [] : [`${goalsText(goals, NAMES_MAX)} ${state}`];
  const isAre = (goals: readonly string[]) => (goals.length === 1 ? "is" : "are");
  const states = [
    ...clause(missed, `${isAre(missed)} missed`),
    ...clause(met, `${isAre(met)} met`),
    ...clause(undecided, "may be missed"),
  ];
  return `${at}, ${why ?? (listText(states) || "a goal is missed")}`;
}

/** "The system recovers from 8 s of the slow service db, but not from 12 s." */
function recoveryText(finding: Extract<AnswerFinding, { kind: "recovery" }>): string {
  const { trouble, tried, change, isShort = false, afterMs } = finding;
  const those = (state: boolean | null) =>
    listText(
      tried.flatMap(({ lastsMs, isBack }) => (isBack === state ? [durationText(lastsMs, 2)] : [])),
      tried.length,
      "or",
    );
  const [back, down, unsure] = [those(true), those(false), those(null)];
  const recovers = change === undefined ? "The system recovers" : `With ${change}, the system recovered`;
  const even = down + unsure === "" && !isShort ? "even " : "";
  const sentences = [
    back === ""
      ? ""
      : `${recovers} ${even}from ${back} of ${trouble}${down === "" ? "" : `, but not from ${down}`}.`,
    back === "" && down !== "" ? `The system does not recover from ${down} of ${trouble}.` : "",
    unsure === "" ? "" : `It is not sure whether the system recovers from ${unsure} of ${trouble}.`,
    isShort ? "Longer durations were not tried." : "",
    afterMs === undefined ? "" : `In these runs, recovery took up to ${durationText(afterMs, 2)}.`,
  ];
  return sentences.filter((sentence) => sentence !== "").join(" ");
}
