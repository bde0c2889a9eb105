import type { AskResult } from "../../result/ask/asked.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised, plainText } from "../../result/text/message.ts";
import { noteText } from "../form/note-codes.ts";
import { effectText, noteRecord } from "../form/records.ts";
import { chanceNote, provisionalNotes } from "../form/run-notes.ts";
import { type AlertsFinding, alertsTexts } from "./alerts-text.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { comparisonOf, type FindingOf } from "./finding.ts";
import { type LimitFinding, limitText } from "./limit-text.ts";
import { type RecoveryFinding, recoveryText } from "./recovery-text.ts";
import { remedies } from "./remedies.ts";
import { type SwitchFinding, switchTexts } from "./switch-text.ts";
import { goalsText } from "./verdict-text.ts";

/**
 * What the experiments of a question have shown: findings of its run, and those of searches, which try many values. Only `answerText` makes
 * sentences of them, so that all questions use the same words for the same evidence.
 */
export type AnswerFinding =
  | AlertsFinding
  | LimitFinding
  | RecoveryFinding
  | SwitchFinding
  | { readonly kind: "ofRun"; readonly result: Result; readonly finding: FindingOf<"remedy" | "harmful"> }
  /** Other seeds miss goals that the scenario's own run does not miss. */
  | ({ readonly kind: "otherSeeds" } & NonNullable<Result["missedByChance"]>)
  /** The verdicts of the unchanged run that its chosen scale does not decide. None give no sentence. */
  | { readonly kind: "provisional"; readonly result: Result }
  /** `isClear`: no goal is undecided either. */
  | {
      readonly kind: "noneMissed";
      readonly isClear: boolean;
    }
  /** Threads that were still blocked long after a disturbance: "tax does not answer for 8 s". */
  | {
      readonly kind: "blocked";
      readonly after: string;
      readonly threads: string;
      readonly downMs: number | null;
    }
  /** The answer is about the run with another seed, because the scenario's own run misses no goal. */
  | ({ readonly kind: "unlucky" } & NonNullable<Result["missedByChance"]>)
  /** Goals close to their limits, and the few of many runs that miss one, all narrowly. */
  | {
      readonly kind: "nearLimit";
      readonly goals: readonly string[];
      readonly runs: number;
      readonly of: number;
    }
  /** Why the met goals of a run say less than they seem to. */
  | { readonly kind: "caveat"; readonly run: string; readonly caveat: string }
  /** A limit near which some seeds miss a goal by far, and the number of runs that confirmed it. */
  | { readonly kind: "tipping"; readonly runs: number }
  /** Values that miss no further goal, and lose not many more requests. */
  | { readonly kind: "noWorse"; readonly setting: string; readonly range: string; readonly now: string }
  /** No change of this kind helps without another drawback: "switch". */
  | { readonly kind: "helpless"; readonly tried: string; readonly aim?: string }
  /** The scenario has nothing that the question could vary. */
  | { readonly kind: "lacking"; readonly what: string; readonly example?: string }
  /** A goal on the whole run, which hides short failures. */
  | { readonly kind: "wholeRun"; readonly goal: string; readonly runMs: number }
  /** A goal that the scenario lacks. */
  | { readonly kind: "assumedGoal"; readonly goal: string; readonly min: number; readonly isOfCore: boolean }
  | { readonly kind: "incomplete" }
  | Listed;

/** Goals, values or changes of which the same is true. None give no sentence. */
interface Listed {
  readonly kind: keyof typeof LISTED;
  readonly all: readonly string[];
  /** What was tried: "switch", or " without the faults". */
  readonly tried?: string;
}

const LISTED = {
  /** Goals on which seeds disagree. */
  undecided: (all) =>
    `Without any change, ${goalsAre(all)} undecided: three runs with different seeds are too few to tell. \`hongbao check\` runs more seeds.`,
  /** Goals on which seeds disagree, because waits keep growing in some runs. */
  growingInSome: (all, why) => `${capitalised(goalsAre(all))} undecided: in some runs, ${why}.`,
  /** Goals without a verdict in a single run, which questions count as missed. */
  growing: (all, why = "") => `${capitalised(goalsAre(all))} at risk, and counted as missed here: ${why}.`,
  /** Goals that the unchanged scenario misses, in an answer about other values. */
  missedNow: (all) => `With the values in the file, ${goalsAre(all)} missed.`,
  /** Goals so close to their limits that any change may decide them. */
  close: (all) =>
    `This result leaves out ${goals(all)}, which may be met with one seed and missed with another.`,
  /** Goals that have not passed the check of a load. */
  unproven: (all) =>
    `No load is called safe, because no check of ${goals(all)} has passed. Longer runs may decide it.`,
  /** An impact that no goal limits. */
  uncovered: (all, at = "") => `However, ${at}, ${all.join(", and ")}. No budget covers that.`,
  /** Switches that get in each other's way. */
  notTogether: (all, best) =>
    `Do not combine ${names(all, "or")} with ${best}: that is worse than ${best} alone.`,
  /** Helpful switches that add nothing to better switches. */
  needless: (all, best) => `With ${best}, there is no need for ${names(all, "or")}.`,
  /** Goals that a handful of requests decide, so that any limit would be chance. */
  byChance: (all) =>
    `Only a few requests decide ${goals(all)}, so no limit can be found. Make the run longer.`,
  /** Goals on a rate of answers, in a search for a lower load. */
  needingLoad: (all) =>
    `This result leaves out ${goals(all)}, because a minimum throughput cannot be met at a lower load.`,
  /** Goals that only warn, and so limit nothing. */
  warning: (all) => `This result leaves out ${goals(all)}, which ${onlyWarn(all)}.`,
  /** Goals that need a finer scale than the search could afford. */
  unjudged: (all) => `The search simulated too small a share of the requests to judge ${goals(all)}.`,
  /** Goals that no change meets, unless it has another drawback. */
  unmet: (all, tried) =>
    `No ${tried === undefined ? "fix was found for" : `${tried} was found that meets`} ${goals(all)}.`,
  /** Changes that a search has tried. */
  tried: (all) => `Tested, but not advised: ${all.join("; ")}.`,
  /** Values or changes that decide no goal. */
  idle: (all, tried) =>
    tried === undefined
      ? `These settings change no verdict ${TESTED_RANGE} (one run each): ${names(all)}.`
      : `No verdict changes ${tried} ${names(all, "or")}.`,
  /** Switches that help or make things worse with some seeds only. */
  unsureSwitch: (all) => `The runs disagree on the effect of the switch ${names(all, "or")}.`,
  /** The time that lost servers need to start. */
  startTime: ([time]) => `However short the fault is, the servers need ${time} to start again.`,
  /** Switches for the servers of an autoscaled service. */
  undone: (all) => `The autoscaler may undo the switch ${names(all)}. Raise its minimum instead.`,
  /** Faults that miss no goal without the others. */
  harmless: (all) => `No switch is needed if the only fault is ${names(all, "or")}.`,
  /** Values that meet no missed goal. They may still make things worse. */
  noFix: (all) => `These settings fix no missed budget ${TESTED_RANGE}: ${names(all)}.`,
  /** Goals that more or faster retries meet, or more room to wait in. */
  risky: (all, values) =>
    `Setting ${values} met ${goals(all)} in a run. That is not advised, because it can prolong an overload.`,
  /** Settings whose range has only the current value. */
  noLeeway: (all) => `Do not change ${names(all)}: other values may make things worse.`,
  neededRetries: (all) => `Do not lower ${names(all)}: lower values make things worse.`,
  /** Goals that all seeds meet, close to their limits. */
  narrow: (all, at = "") => `${capitalised(at)}, ${goalsAre(all)} met only narrowly.`,
  /** Goals that set a limit, although they only warn. */
  limitingWarning: (all) =>
    `${capitalised(goals(all))} ${onlyWarn(all)}. For the limit of the other budgets, add ${all.map((id) => `--set budgets.${id}.severity=off`).join(" ")}`,
  /** Calls and requests that a fault loses. */
  endless: (all) => `${capitalised(names(all))} have no timeout, so they wait forever if no response comes.`,
  /** Goals with too few requests for a figure. */
  unseen: (all, tried = "") => `There are too few requests${tried} to judge ${goals(all)}.`,
  /** Values that decide a goal when halved or doubled. */
  decisive: (all) => `These values also change a verdict if they are halved or doubled: ${names(all)}.`,
  /** The override that leaves out the only fault that was varied. */
  firstOnly: ([off]) => `Only the first fault was varied. To ask about the next one, add --set ${off}.`,
  /** Goals that a run has enough requests to miss, but too few to meet. */
  unprovable: (all) =>
    `A single run has too few requests to judge ${goals(all)} after a change. Make the run longer, or test the change with \`hongbao check\`.`,
  /** Settings with a range each. */
  eachAlone: () => "Each setting was varied alone. Changing two at once may not be safe.",
  /** What a question does not vary. */
  fixed: (all) => `Not varied: ${names(all)}.`,
  /** Values that decide a goal narrowly, or with some seeds only. */
  unsure: (all) =>
    `These values may change a verdict if they are halved or doubled, but the runs leave that open: ${names(all)}.`,
  /** Changes that do as much as the one before. */
  alike: (all, met) => `Also worth trying for ${met}: ${names(all, "or")}.`,
  /** What was skipped to save time. */
  untried: (all) => `Not tested, to save time: ${names(all)}. ${CONTINUE_SEARCH}`,
} as const satisfies Readonly<Record<string, (all: readonly string[], tried?: string) => string>>;

const NAMES_MAX = 8;
const names = (all: readonly string[], word?: "or") => listText(all, NAMES_MAX, word);
const goals = (all: readonly string[]) => goalsText(all, NAMES_MAX);
const goalsAre = (all: readonly string[]) => `${goals(all)} ${all.length === 1 ? "is" : "are"}`;
const onlyWarn = (all: readonly string[]) =>
  `only ${all.length === 1 ? "warns" : "warn"} (\`severity: warn\`)`;
const TESTED_RANGE = "between an eighth and 8 times their current value";

export const CONTINUE_SEARCH = "To continue the search, repeat the command with a larger --runs.";

/** The reason why a question counts goals as missed that the run leaves undecided. */
export function growingIn({ goals = [] }: Result, missed: readonly string[]): AnswerFinding {
  const open = goals.filter(
    ({ id, isKept, unsettled }) => isKept === null && unsettled && missed.includes(id),
  );
  const why = open[0]?.unsettled ?? "";
  return {
    kind: "growing",
    all: open.flatMap(({ id, unsettled }) => (unsettled === why ? [id] : [])),
    tried: why,
  };
}

/**
 * A system that answers again has not recovered if a disturbance has blocked threads for good.
 *
 * @param downMs a longer duration, after which requests keep failing
 */
export function blockedIn(
  result: Result,
  lastsMs: number,
  lasts: string,
  downMs: number | null = null,
): AnswerFinding[] {
  const threads = blockedThreadsText(result);
  const after = `${lasts} ${durationText(lastsMs, 2)}`;
  return threads === undefined ? [] : [{ kind: "blocked", after, threads: plainText(threads), downMs }];
}

/** A finding as the document of an answer holds it. */
export function answerRecords(finding: AnswerFinding): NonNullable<AskResult["findings"]> {
  const { kind } = finding.kind === "ofRun" ? finding.finding : finding;
  const set =
    finding.kind === "ofRun"
      ? comparisonOf(finding.finding)?.set
      : "set" in finding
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
      return `${leadOf(finding.finding)} ${plainText(finding.finding.what)}. ${effectText(finding.result, finding.finding)}`;
    case "otherSeeds":
      return noteRecord(chanceNote(finding)).text;
    case "provisional":
      return provisionalNotes(finding.result).map((note) => noteRecord(note).text);
    case "incomplete":
      return "INCOMPLETE: the search was interrupted.";
    case "limit":
      return limitText(finding);
    case "recovery":
    case "overload":
    case "staysDown":
    case "heldTraffic":
    case "fixedBurst":
    case "ownLength":
    case "oneAtATime":
    case "assumedFault":
      return recoveryText(finding);
    case "messages":
    case "inTime":
      return switchTexts(finding);
    case "blocked":
      return `The system never fully recovers. In a run where ${finding.after}, ${finding.threads} long afterwards. Every repeat of the fault blocks more threads, unless these calls get a timeout.${finding.downMs === null ? "" : ` If the fault lasts ${durationText(finding.downMs, 2)}, the system does not recover at all.`}`;
    case "noneMissed":
      return `No budget ${finding.isClear ? "was missed in any run" : "is clearly missed"}.`;
    case "unlucky":
      return `${capitalised(plainText(noteText(chanceNote(finding))))}. This result describes the run with that seed.`;
    case "nearLimit":
      return finding.runs === 0
        ? `All ${finding.of} runs meet ${goals(finding.goals)}, some of them only narrowly.`
        : `The scenario narrowly misses ${goalsText(finding.goals, NAMES_MAX, "or")} in ${finding.runs} of ${finding.of} runs.`;
    case "caveat":
      return `Warning about ${finding.run}: ${finding.caveat}.`;
    case "tipping":
      return `Near this limit, results vary widely. Within the limit, the budgets were met in ${finding.runs} of ${finding.runs} runs (different seeds), but a rare run may still miss one.`;
    case "noWorse":
      return `${finding.setting} should be ${finding.range} (now ${finding.now}): other values may make things worse.`;
    case "helpless":
      return `No ${finding.tried} that was tested ${finding.aim ?? "helps"}.`;
    case "lacking":
      return `The scenario has no ${finding.what}.${finding.example === undefined ? "" : ` To add one: ${finding.example}`}`;
    case "wholeRun":
      return `${capitalised(goals([finding.goal]))} covers the whole run of ${durationText(finding.runMs)}, so a short outage hardly affects it. To apply it to the worst 10 s, add --set budgets.${finding.goal}.slices.each=10s`;
    case "assumedGoal":
      return `The scenario has no budget for its requests, so ${goals([finding.goal])} was added: availability${finding.isOfCore ? " of core requests" : ""} must be at least ${percentText(finding.min)}.`;
    default:
      return finding.all.length === 0 ? [] : LISTED[finding.kind](finding.all, finding.tried);
  }
}

const leadOf = (finding: FindingOf<"remedy" | "harmful">): string =>
  finding.kind === "remedy" ? "Fix:" : finding.isTradeOff ? "Trade-off:" : "Avoid";

/** What a change would do; nothing if its runs do not prove a help. */
export const remedyFindings = (result: Result, cure: Cure): AnswerFinding[] =>
  remedies({ ...result, cures: [cure] }).flatMap((finding) =>
    finding.kind === "remedy" ? { kind: "ofRun", result, finding } : [],
  );
