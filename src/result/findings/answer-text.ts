import type { AskResult } from "../ask/asked.ts";
import { listText } from "../listed.ts";
import { capitalised, plainText } from "../message.ts";
import { countText, durationText, percentText } from "../number-text.ts";
import type { Result } from "../result.ts";
import { type AlertsFinding, alertsTexts } from "./alerts-text.ts";
import { comparisonOf, type Finding, type Question } from "./finding.ts";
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

/** The goals that runs have met at the ends of a range of values. */
export interface Held {
  /** The range, as text that ends a sentence: "with up to 9 s of the slow partner provider". */
  readonly at: string;
  readonly met: readonly string[];
  /** All other goals: missed, undecided, or not judged. */
  readonly others: readonly string[];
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
    })
  | {
      /** Durations of a fault or rush, and whether the system recovered from them; null if runs disagree. */
      readonly kind: "recovery";
      readonly trouble: string;
      readonly tried: readonly { readonly lastsMs: number; readonly isBack: boolean | null }[];
      /** A change of the system, in words. */
      readonly change?: string;
      readonly set?: readonly string[];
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
  /** No change of this kind helps without other harm: "switch". */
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
  undecided: (all) => `Chance decides ${goals(all)}: other random numbers give another verdict.`,
  /** Goals so close to their limits that any change may decide them. */
  close: (all) => `Left out as too close to call: ${goals(all)}.`,
  /** Switches that get in each other's way. */
  notTogether: (all) => `Do not combine ${names(all)}: together they help less than the first alone.`,
  /** Goals that a handful of requests decide, so that any limit would be chance. */
  byChance: (all) => `Only a few requests decide ${goals(all)}, so finding a limit takes a longer run.`,
  /** Goals on a rate of answers, in a search for a lower load. */
  needingLoad: (all) =>
    `Left out, because a lower load cannot meet a goal for a rate of answers: ${goals(all)}.`,
  /** Goals that only warn, and so limit nothing. */
  warning: (all) => `Left out as only a warning: ${goals(all)}.`,
  /** Goals that need a finer scale than the search could afford. */
  unjudged: (all) => `The scale was too coarse to judge ${goals(all)}.`,
  /** Goals that no change meets, unless it does other harm. */
  unmet: (all, tried) =>
    `${tried === undefined ? "No fix was found" : `No ${tried} that was tried is a fix`} for ${goals(all)}.`,
  /** Goals that depend on none of the suspects. */
  unexplained: (all) => `No cause was found for missing ${goals(all)}.`,
  /** Goals that are missed without the causes that were found, too. */
  anyway: (all) => `Even without the cause, ${goals(all)} would have been missed.`,
  /** Changes that a search has tried. */
  tried: (all) => triedText(all, TRIED_MAX),
  /** Values or changes that decide no goal. */
  idle: (all, tried = "with") => `No verdict changes ${tried} ${names(all, "or")}.`,
  /** Faults that miss no goal without the others. */
  harmless: (all) => `Without the other faults, no goal is missed with ${names(all, "or")}.`,
  /** Values that meet no missed goal. They may still do harm. */
  noFix: (all, tried = "") => `No missed goal is met ${tried} ${names(all, "or")}.`,
  /** Goals with too few requests for a figure. */
  unseen: (all, tried = "") => `There are too few requests${tried} to judge ${goals(all)}.`,
  /** Values that decide a goal when halved or doubled. */
  decisive: (all) => `Halved or doubled, these decide a goal, too: ${names(all)}.`,
  /** Values that decide a goal with some seeds only. */
  unsure: (all) => `Halved or doubled, ${names(all)} may decide a goal: that depends on chance.`,
  /** Changes that do as much as the one before. */
  alike: (all) => `${capitalised(names(all, "or"))} would do the same.`,
  /** What was skipped to save time. */
  untried: (all) =>
    `Not tried, to save time: ${names(all)}. The same command with a larger --runs goes on from there.`,
} as const satisfies Readonly<Record<string, (all: readonly string[], tried?: string) => string>>;

/** The largest value at which all goals were met, and one at which some were missed. */
type Limit =
  | { readonly holds: Held; readonly fails?: Tested }
  | { readonly holds?: undefined; readonly fails: Tested };

const NAMES_MAX = 8;
/** Up to this number, met goals are named. */
const NAMED_GOALS = 3;
const TRIED_MAX = 16;
const names = (all: readonly string[], word?: "or") => listText(all, NAMES_MAX, word);
const goals = (all: readonly string[]) => goalsText(all, NAMES_MAX);
const isAre = (all: readonly string[]) => (all.length === 1 ? "is" : "are");

/** The findings of a run on a question. */
export const findingsOn = (question: Question, result: Result): AnswerFinding[] =>
  findingsOf(result, [question]).map((finding) => ({ kind: "ofRun", result, finding }));

/** A finding as the document of an answer holds it. */
export function answerRecords(finding: AnswerFinding): NonNullable<AskResult["findings"]> {
  const { kind } = finding.kind === "ofRun" ? finding.finding : finding;
  const set =
    finding.kind === "ofRun"
      ? comparisonOf(finding.finding)?.set
      : finding.kind === "recovery"
        ? finding.set
        : undefined;
  return [answerText(finding)].flat().map((text) => ({ kind, text, ...(set && { set: [...set] }) }));
}

/** A finding of an answer in words: usually a sentence, several for alerts, and none for an empty list. */
function answerText(finding: AnswerFinding): string | string[] {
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
      return `If the current load of ${countText(finding.rps, 2)} requests a second went on, it would be too much for the system, even without ${finding.trouble}.${well}`;
    }
    case "noneMissed":
      return "No goal is clearly missed.";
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
function limitText({ given, holds, fails }: Extract<AnswerFinding, { kind: "limit" }>): string {
  const [first = "", ...others] = [
    ...(holds ? [heldText(holds)] : []),
    ...(fails ? [testedText(fails)] : []),
  ];
  const sentences = [given === undefined ? first : `${given}, ${first}`, ...others].map(capitalised);
  return `${sentences.join(". ")}.`;
}

/** Names the goals that are met, or the others if they are fewer. */
function heldText({ at, met, others }: Held): string {
  if (met.length === 0) return `no goal is clearly missed ${at}`;
  if (others.length === 0) return `all goals are met ${at}`;
  return met.length <= Math.max(NAMED_GOALS, others.length)
    ? `${goals(met)} ${isAre(met)} met ${at}`
    : `all goals except ${names(others.map((id) => `“${id}”`))} are met ${at}`;
}

/** "with 9 s of the slow partner provider, the goal “browsing” is missed" */
function testedText({ at, missed, met = [], undecided = [], why }: Tested): string {
  const clause = (all: readonly string[], state: string) =>
    all.length === 0 ? [] : [`${goals(all)} ${state}`];
  const states = [
    ...clause(missed, `${isAre(missed)} missed`),
    ...clause(met, `${isAre(met)} met`),
    ...clause(undecided, "may be missed"),
  ];
  return `${at}, ${why ?? (states.join(", and ") || "the runs have no verdict")}`;
}

/** "The system recovers from 8 s of the slow service db, but not from 12 s." */
function recoveryText(finding: Extract<AnswerFinding, { kind: "recovery" }>): string {
  const { trouble, tried, change, afterMs } = finding;
  const those = (state: boolean | null) =>
    listText(
      tried.flatMap(({ lastsMs, isBack }) => (isBack === state ? [durationText(lastsMs, 2)] : [])),
      tried.length,
      "or",
    );
  const [back, down, unsure] = [those(true), those(false), those(null)];
  const recovers = change === undefined ? "The system recovers" : `With ${change}, the system recovers`;
  const even = down + unsure === "" ? "even " : "";
  const sentences = [
    back === ""
      ? ""
      : `${recovers} ${even}from ${back} of ${trouble}${down === "" ? "" : `, but not from ${down}`}.`,
    back === "" && down !== "" ? `The system does not recover from ${down} of ${trouble}.` : "",
    unsure === ""
      ? ""
      : `Chance decides whether ${back + down === "" ? `the system recovers from ${unsure} of ${trouble}` : `it recovers from ${unsure}`}.`,
    afterMs === undefined ? "" : `In these runs, recovery took up to ${durationText(afterMs, 2)}.`,
  ];
  return sentences.filter((sentence) => sentence !== "").join(" ");
}
