import type { FormattedNumber, Sentence, SourcedNumber } from "../../result/message.ts";
import type { Need } from "../../result/parts/need.ts";
import type { LatencyLimit } from "../../result/people-of.ts";
import type { FaultHarm, Goal, Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { type Comparison, isMinor } from "./comparison.ts";
import type { SlowAnswers } from "./slow-answers.ts";

/** The questions that findings answer, in the order of every medium: what happened, why, what would help, how sure that is, and when each thing happened. */
export const QUESTIONS = ["what", "why", "help", "sure", "when"] as const;
export type Question = (typeof QUESTIONS)[number];

/**
 * What a run and its experiments have shown. Each kind needs its own evidence: a count, or two runs that differ in one change. Only
 * the files `*-text.ts` and `headline.ts` make sentences of findings, so that all media use the same words for the same evidence. Moments bring
 * their own words.
 */
export type Finding = {
  readonly question: Question;
  /** Number of requests or messages that it is about; ten slow answers weigh as much as a missing one. Findings on one question are sorted by it. */
  readonly weight: number;
} & (
  | {
      /** The run does not allow a verdict. */
      readonly kind: "noVerdict";
      readonly why: Sentence;
      readonly hint?: Sentence;
    }
  | {
      /** No request went unanswered, or fewer than a coarse scale can count. */
      readonly kind: "answered";
      readonly of: SourcedNumber;
      readonly fewerThan?: SourcedNumber;
    }
  | {
      readonly kind: "unanswered";
      /** Kinds of requests with nearly all losses, the most affected first. */
      readonly steps: readonly Step[];
      /** Unanswered requests of all kinds, and all requests. */
      readonly count: SourcedNumber;
      readonly of: SourcedNumber;
      /** The times in which nearly all of them went unanswered, each with its most affected kinds and their share. */
      readonly spells: readonly {
        readonly fromMs: SourcedNumber;
        readonly toMs: SourcedNumber;
        readonly steps: readonly Step[];
        readonly share: SourcedNumber;
      }[];
      /** The share of `steps` that went unanswered in all these times. */
      readonly share: SourcedNumber;
      /** Whether a single spell has several calm times in it. */
      readonly isOnAndOff: boolean;
      /** Whether requests still went unanswered when the traffic ended. */
      readonly isOpenEnded: boolean;
      /** Whether hardly any request got an answer during a single spell, although many did not fail. */
      readonly isStandstill: boolean;
      /** The time until which hardly any request got an answer, if a standstill took only the greater part of the spell. */
      readonly stalledUntilMs?: SourcedNumber;
      /** The time from which on requests piled up, if that was well before the first of them failed. */
      readonly waitingSinceMs?: SourcedNumber;
      /** Many requests that went unanswered well before the first spell, and the time of the first of them. */
      readonly earlier?: { readonly count: SourcedNumber; readonly fromMs: SourcedNumber };
      /** A short time within a single spell that has most of its losses. */
      readonly peak?: {
        readonly fromMs: SourcedNumber;
        readonly toMs: SourcedNumber;
        readonly share: SourcedNumber;
      };
      /** Unanswered `steps` that follow the last spell without a break, and their end. */
      readonly later?: { readonly count: SourcedNumber; readonly untilMs: SourcedNumber };
      /** The last seconds of the traffic and their share of unanswered `steps`, if the outage has only eased. */
      readonly rest?: { readonly forMs: SourcedNumber; readonly share: SourcedNumber };
    }
  | {
      /** Messages that were late or missing. */
      readonly kind: "late";
      readonly queue: string;
      readonly count: SourcedNumber;
      readonly of: SourcedNumber;
      readonly limitMs: SourcedNumber;
      /** Whether all these messages are missing. */
      readonly isNeverHandled: boolean;
      /** The missing messages within `count`, if other messages were only late. */
      readonly missing?: SourcedNumber;
    }
  | {
      /** Messages that were handled twice. */
      readonly kind: "twice";
      readonly queue: string;
      readonly count: SourcedNumber;
      readonly of: SourcedNumber;
    }
  | {
      /** Work that was not done when the run ended: "400 messages of mails were still not handled". */
      readonly kind: "unfinished";
      readonly what: Sentence;
    }
  | (SlowAnswers & { readonly kind: "slow" })
  | {
      /** Answers without something that users expect. */
      readonly kind: "reduced";
      /** The kind of requests with most degraded answers, and all kinds that are counted. */
      readonly step: Step;
      readonly steps: readonly Step[];
      readonly count: SourcedNumber;
      readonly of: SourcedNumber;
    }
  | {
      readonly kind: "goals";
      readonly missed: readonly string[];
      readonly undecided: readonly string[];
      /** Whether the scenario expects a failure, as a file that reproduces an outage does. */
      readonly areClaims: boolean;
      readonly of: SourcedNumber;
      /** A kind of requests that would miss a met goal alone. */
      readonly partly?: Sentence;
      /** Ids of all goals, if these are met, and none covers the outage of this step. */
      readonly metBesideOutage?: { readonly goals: readonly string[]; readonly step: Step };
      /** The time without answers that missed a goal on recovery, although hardly any request failed. */
      readonly stall?: Sentence;
      /** The reason why goals are undecided, unless another finding gives the reason. */
      readonly whyOpen?: string;
      /** Ids of goals on latency that unanswered requests have missed. The latency of the answers may look fine. */
      readonly byLosses: readonly string[];
      /** Ids of goals on the age of messages that only lost messages have missed. */
      readonly byLostMessages: readonly string[];
      /** A missed goal whose figure no other finding counts. */
      readonly measured?: {
        readonly id: string;
        /** The figure as a noun: "utilisation of web". */
        readonly what: Sentence;
        readonly unit: Goal["unit"];
        readonly value: SourcedNumber;
        readonly limit: SourcedNumber;
        /** Words before the figure, if the goal does not judge the whole run at once: "In the worst 10 s, ". */
        readonly period: string;
        /** The time with which unanswered requests are part of a mean latency: "15 s". */
        readonly lossTime: string | undefined;
        readonly countsCopies: boolean;
        /** Of a goal on recovery: the share of requests that a good second answers. */
        readonly good?: SourcedNumber;
        readonly isOfFull?: boolean;
        /** Whether seconds before the first fault were below that share, too. */
        readonly isBelowBefore?: boolean;
      };
      /** The kinds of requests that make up the load, and their highest rate together. */
      readonly busiest: readonly Step[];
      readonly peak: SourcedNumber;
    }
  | {
      /** The minute in which most requests of a kind went unanswered, although goals were met. */
      readonly kind: "worstMinute";
      readonly step: Step;
      readonly share: SourcedNumber;
      readonly fromMs: SourcedNumber;
      /** The end of an outage that lasted longer than this minute. */
      readonly until?: SourcedNumber | "the end";
    }
  | {
      /** A good result holds only if parts have sizes that the scenario does not set. */
      readonly kind: "assumes";
      readonly needs: readonly Need[];
    }
  | {
      /** Another scenario that was simulated over the same hours. */
      readonly kind: "beside";
      readonly name: string;
      readonly step: Step;
      readonly share: SourcedNumber;
    }
  | {
      /** Faults, a burst, a rule or another change of the run, without which fewer requests are lost. */
      readonly kind: "cause";
      /** As a noun: "the slow partner provider". */
      readonly what: Sentence;
      /** As a clause for headlines: "provider was slow". Absent if the cause is no fault, or several. */
      readonly happened?: Sentence;
      /** The name that the scenario gives the fault, if `happened` is there. */
      readonly called?: string;
      /** Indexes in `incidents`; empty if the cause is no fault. */
      readonly faults: readonly number[];
      /** Whether a run with each of several changes put back has shown that this one is enough for the harm. */
      readonly isEachEnough: boolean;
      /** Whether some of several changes may not matter, because they were left out only together. */
      readonly isAmbiguous: boolean;
      /** Whether `what` lists several changes. */
      readonly isList: boolean;
      /** Another cause in the list, if this one is among its changes, with the goals that this one does not meet alone. */
      readonly whole?: { readonly without: Comparison; readonly goals: readonly string[] };
      /** The goals that only it meets, if it joins two causes in the list, of which each explains as much harm. */
      readonly goalsOfBoth?: readonly string[];
      /** Its other faults, if one change is a cause of its own with most of the harm. `beside` names that change, unless there are just two causes. */
      readonly rest?: {
        readonly what: Sentence;
        readonly areSeveral: boolean;
        readonly beside: Sentence | undefined;
      };
      /** Sizes that its run enlarges, too, as in `tooSmall`. `isMain`: they are a cause of their own, with most of the harm. */
      readonly shortage?: { readonly what: Sentence; readonly more: Sentence; readonly isMain?: boolean };
      /** Whether the list has another cause without which nearly no harm is left either. */
      readonly hasPartner?: boolean;
      /** The end of its faults, if the outage went on to the end of the run, long after them. */
      readonly overMs?: SourcedNumber;
      /** When the outage ends without it, if it otherwise lasts to the end of the run, and much other harm is left. */
      readonly recoveredMs?: SourcedNumber | undefined;
      /** The counts with another seed, if it is the main cause with that seed, and a minor one with the run's. */
      readonly otherSeed?: Comparison["doubt"] | undefined;
      /** The end of its only fault, if the outage began after it. */
      readonly afterMs?: SourcedNumber;
      /** Ids of goals that are missed without it, too, if it is told by messages or slow answers and meets no goal. */
      readonly missed: readonly string[];
      /** Ids of missed goals that are met without it. */
      readonly goals: readonly string[];
      readonly without: Comparison;
    }
  | {
      /** No change of the run explains the harm, but it is smaller with ten times a size. */
      readonly kind: "tooSmall";
      /** "too few servers of rows", and "ten times the servers of rows" */
      readonly what: Sentence;
      readonly more: Sentence;
      readonly goals: readonly string[];
      readonly enlarged: Comparison;
    }
  | {
      /** Harm beside a fault that no run has left out: a coincidence in time, not a cause. */
      readonly kind: "during";
      /** The fault as a noun, and as a clause if it has one. */
      readonly what: Sentence;
      readonly happened: Sentence | undefined;
      readonly faults: readonly number[];
      readonly harm: Pick<FaultHarm, "kind" | "of" | "mostOverMs">;
      readonly count: SourcedNumber;
      /** As in `HarmAtTime`. */
      readonly hasAftermath: boolean;
      readonly others?: SourcedNumber;
    }
  | {
      /** Faults without which as much harm is done. */
      readonly kind: "harmless";
      readonly what: readonly Sentence[];
      readonly faults: readonly number[];
      readonly without: Comparison;
      /** If too few requests were lost to tell by them: ids of the goals that are missed without these faults, too. */
      readonly missed: readonly string[];
      /** Whether most requests failed just before the first of these faults, so that a sound system may not survive them. */
      readonly isDuringOutage?: boolean;
      /** The counts with another seed, if most of its harm is gone without these faults. */
      readonly otherSeed?: { readonly before: SourcedNumber; readonly after: SourcedNumber };
    }
  | {
      /** A change that would help, with its command. */
      readonly kind: "remedy";
      /** The slow answers by which it still misses a goal, if its count is about other requests. */
      readonly stillSlow?: LatencyLimit;
      readonly what: Sentence;
      /** What must be true for it, and the scenario does not say. */
      readonly condition?: string;
      readonly changed: Comparison;
      /** Ids of missed goals that it meets. */
      readonly goals: readonly string[];
      /** The goals on latency among them that leave out many requests which it still loses. */
      readonly ofAnswers: readonly string[];
      /** Ids of goals that it still misses, and of those that only it misses. */
      readonly missed: readonly string[];
      readonly broken: readonly string[];
      /** Ids of missed goals that it neither meets nor clearly misses. */
      readonly undecided: readonly string[];
      /** Kinds of requests of which most still go unanswered, while others are answered. */
      readonly stillFailing: { readonly steps: readonly Step[]; readonly areAll: boolean };
      /** The only kind of requests that it leaves unanswered, if it saves other kinds. */
      readonly onlyFailing: Step | undefined;
      /** Whether an outage lasts to the end of the run with it, too, although it saves requests. */
      readonly isStillDown: boolean;
      /** Degraded answers with it, if it degrades clearly more answers. */
      readonly degraded?: SourcedNumber;
      /** Why a longer run with it would fare worse. */
      readonly unsettled?: string;
      /** Why the goals that it meets say less than they seem to. */
      readonly caveat?: string;
      /** Goals that it meets in this run and misses in others, those of them that it misses in most runs, and how many runs miss them. */
      readonly chance?:
        | { readonly goals: readonly string[]; readonly mostly: readonly string[]; readonly text: Sentence }
        | undefined;
      /** Additional cost by the scenario's prices. */
      readonly cost?: { readonly amount: SourcedNumber; readonly unit: string };
      /** Whether it does more harm in a longer or slower trouble. */
      readonly isForThisOnly: boolean;
      /** Another trouble in which it loses more requests than the unchanged system. */
      readonly backfires?: {
        readonly when: string;
        readonly before: SourcedNumber;
        readonly after: SourcedNumber;
      };
      /** The median of its unanswered requests in many runs, if its own run was lucky. */
      readonly usuallyUnanswered?: SourcedNumber;
      /** A smaller change that was not tried: "Fewer than 12 servers of web". */
      readonly smaller: Sentence | undefined;
      readonly command: string;
    }
  | {
      /** A change that does harm: more requests are lost, or goals are missed that were met. */
      readonly kind: "harmful";
      readonly what: Sentence;
      readonly changed: Comparison;
      readonly goals: readonly string[];
      /** Whether it does good, too. */
      readonly isTradeOff: boolean;
      /** A setting without which it always does harm, or a gain that its counts do not show. */
      readonly hint?: string;
    }
  | {
      /** Runs with changes that showed no cause, or no remedy. */
      readonly kind: "notFound";
      /** Absent if more changes were tried than runs were counted, because the search for causes had done some runs. */
      readonly runs?: SourcedNumber;
    }
  /** Causes were found, but not of the many unanswered requests, of most of them, or of the slow answers that miss a goal. */
  | { readonly kind: "lossesUnexplained"; readonly harm: "unanswered" | "rest" | "slow" | "late" }
  | {
      /** Changes of which none was enough, in words. */
      readonly kind: "tried";
      readonly changes: readonly string[];
    }
  | {
      /** Whether other seeds were tried, and confirm the first causes and remedies. */
      readonly kind: "certainty";
      readonly isConfirmed: boolean;
      /** The smallest number of other seeds that one of them was tried with. */
      readonly seeds: number;
      /** Whether only a cause was tried, because there is no fix. */
      readonly isOfCause: boolean;
      /** Whether it follows several fixes, or several causes without a fix. */
      readonly isOfSeveral: boolean;
      /** Whether a fix leaves a goal missed or undecided, so that only its count is confirmed. */
      readonly hasOpenGoal: boolean;
      /** Whether it follows further findings, which it does not cover. */
      readonly isOfFirst?: boolean;
      /** Whether that table has a single fix. */
      readonly isOnlyFix?: boolean;
    }
  /** Other seeds miss goals that this run does not miss: see `missedByChance` of the result. */
  | { readonly kind: "otherSeeds" }
  | {
      /** Parts that failed as a whole, which no setting replaces. */
      readonly kind: "standby";
      readonly part: string;
      /** The goals without a fix, if other goals have one. */
      readonly missed: readonly string[];
    }
  | {
      /** An event in the course of the run, or a window in which a part was saturated. It names no cause. */
      readonly kind: "moment";
      readonly atMs: number;
      readonly at: FormattedNumber;
      readonly text: Sentence;
      /** Empty if there is nothing to add. */
      readonly detail: Sentence;
      /** The faulty or overloaded part. Absent if it is unknown, and the moment is only a symptom. */
      readonly part?: string;
      /** A fault, an overloaded part, a feature switched off to protect others, an operator's action, the end of the trouble, or trouble without end. */
      readonly role: "fault" | "broke" | "saved" | "hand" | "end" | "open";
      /** Saturated or missing parts, and when. */
      readonly full?: { readonly text: Sentence; readonly spans: readonly Span[] };
    }
);

export type FindingOf<Kind extends Finding["kind"]> = Extract<Finding, { readonly kind: Kind }>;
export type Moment = FindingOf<"moment">;

/** A cause of few losses is not minor if it keeps the system from recovering, or does most of the harm with another seed. */
export const isMinorCause = ({ without, goals, recoveredMs, otherSeed }: FindingOf<"cause">): boolean =>
  isMinor(without, goals) && recoveredMs === undefined && otherSeed === undefined;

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
