import type { Cure } from "../../result/schema/fixes.ts";
import type { Sentence, SourcedNumber } from "../../result/text/message.ts";
import { type Comparison, isMinorImprovement } from "./comparison.ts";

/** The questions that findings answer: why it went wrong, and what would help. */
export type Question = "why" | "help";

/**
 * What a run and its experiments have shown. Each kind needs its own evidence: a count, or two runs that differ in one change. The
 * form gives each kind its place.
 */
export type Finding = {
  readonly question: Question;
  /** Number of requests or messages that it is about; ten slow answers weigh as much as a missing one. Findings on one question are sorted by it. */
  readonly weight: number;
} & (
  | {
      /** Faults, a burst, a rule or another change of the run, without which fewer requests are lost. */
      readonly kind: "cause";
      /** As a noun: "the slow partner provider". */
      readonly what: Sentence;
      /** As a clause: "provider was slow". Absent if the cause is no fault, or several. */
      readonly happened?: Sentence;
      /** The name that the scenario gives the fault, if `happened` is there. */
      readonly called?: string;
      /** Indexes in `incidents`; empty if the cause is no fault. */
      readonly faults: readonly number[];
      /** Whether a run with each of several changes put back has shown that this one is enough for the impact. */
      readonly isEachEnough: boolean;
      /** Whether some of several changes may not matter, because they were left out only together. */
      readonly isAmbiguous: boolean;
      /** Whether `what` lists several changes. */
      readonly isList: boolean;
      /** The run of another cause in the list, if this one is among its changes, and meets fewer goals. */
      readonly whole?: Comparison;
      /** Its other changes, if the run `main` shows one of them to be a cause of its own, with most of the impact. */
      readonly rest?: { readonly what: Sentence; readonly main: Comparison };
      /** Sizes that its run enlarges, too, as in `tooSmall`. */
      readonly shortage?: { readonly what: Sentence; readonly more: Sentence };
      /** The end of its faults, if the outage went on to the end of the run, long after them. */
      readonly overMs?: SourcedNumber;
      /** When the outage ends without it, if it otherwise lasts to the end of the run, and much other impact is left. */
      readonly recoveredMs?: SourcedNumber | undefined;
      /** The counts with another seed, if it is the main cause with that seed, and a minor one with the run's. */
      readonly otherSeed?: Comparison["doubt"] | undefined;
      /** The end of its only fault, if the outage began after it. */
      readonly afterMs?: SourcedNumber;
      /** Ids of missed goals that are met without it. */
      readonly goals: readonly string[];
      readonly without: Comparison;
    }
  | {
      /** No change of the run explains the impact, but it is smaller with ten times a size. */
      readonly kind: "tooSmall";
      /** "too few servers of rows", and "ten times the servers of rows" */
      readonly what: Sentence;
      readonly more: Sentence;
      readonly goals: readonly string[];
      readonly enlarged: Comparison;
    }
  | {
      /** Faults without which the impact is as large. */
      readonly kind: "harmless";
      readonly what: readonly Sentence[];
      readonly faults: readonly number[];
      readonly without: Comparison;
      /** Whether most requests failed just before the first of these faults, so that a sound system may not survive them. */
      readonly isDuringOutage?: boolean;
      /** The counts with another seed, if most of its impact is gone without these faults. */
      readonly otherSeed?: Comparison["doubt"];
    }
  | {
      /** A change that would help. */
      readonly kind: "remedy";
      readonly what: Sentence;
      readonly cure: Cure;
      readonly changed: Comparison;
      /** Ids of missed goals that it meets. */
      readonly goals: readonly string[];
    }
  | {
      /** A change that makes things worse: more requests are lost, or goals are missed that were met. */
      readonly kind: "harmful";
      readonly cure: Cure;
      readonly what: Sentence;
      readonly changed: Comparison;
      readonly goals: readonly string[];
      /** Whether it does good, too. */
      readonly isTradeOff: boolean;
      /** A setting without which it always makes things worse, or a gain that its counts do not show. */
      readonly hint?: string;
    }
  /** Causes were found, but not of the many unanswered requests, of most of them, or of the slow answers that miss a goal. */
  | { readonly kind: "lossesUnexplained"; readonly impact: "unanswered" | "rest" | "slow" | "late" }
  | {
      /** Parts that failed as a whole, which no setting replaces. */
      readonly kind: "standby";
      readonly part: string;
    }
);

export type FindingOf<Kind extends Finding["kind"]> = Extract<Finding, { readonly kind: Kind }>;

/** A cause of few losses is not minor if it keeps the system from recovering, or causes most of the impact with another seed. */
export const isMinorCause = ({ without, goals, recoveredMs, otherSeed }: FindingOf<"cause">): boolean =>
  isMinorImprovement(without, goals) && recoveredMs === undefined && otherSeed === undefined;

/** The two runs behind a cause or a remedy. */
export function comparisonOf(finding: Finding): Comparison | undefined {
  switch (finding.kind) {
    case "cause":
    case "harmless":
      return finding.without;
    case "tooSmall":
      return finding.enlarged;
    case "remedy":
    case "harmful":
      return finding.changed;
    default:
      return undefined;
  }
}
