import { z } from "zod";
import { caveatSchema } from "../figures/figure.ts";
import { peopleSchema } from "./people.ts";

const count = z.number().nonnegative();
const ids = z.array(z.string());

/** How a goal fares in a trial. Each seed is judged as `hongbao run` would judge it. */
const goalEvidenceSchema = z.strictObject({
  /** The figure with the first seed, in the goal's unit; null without data. */
  value: z.number().nullable(),
  /** The verdict with the first seed. */
  state: z.enum(["met", "missed", "undecided"]),
  /** Number of seeds by verdict, including the first one. All are 0 if an old release did not count them. */
  met: count,
  missed: count,
  undecided: count,
  /** Number of undecided seeds whose figure is beyond the limit, but too close to it for a verdict. */
  narrowlyMissed: count.optional(),
  /** The first seed that misses the goal. */
  missedWith: z.string().optional(),
  /** Why a longer run with the first seed would fare worse for this goal. */
  unsettled: z.string().optional(),
});

/** In counts by request type or queue: the key of a total that an old release did not divide. */
export const UNDIVIDED = "*";

/** Old releases did not count all requests and long waits. */
const trialCountsSchema = peopleSchema.partial({ asked: true, waited: true });

/** What all runs with one change have shown. Causes, fixes, rejected changes and the unchanged scenario all have this record. */
export const evidenceSchema = z.strictObject({
  /** The scale, 1/k. */
  k: z.number(),
  /** Number of seeds that were run. */
  seeds: count,
  /** By id. "answered" is the default goal of scenarios without a goal on requests. */
  goals: z.record(z.string(), goalEvidenceSchema),
  /** How users fared with the first seed; absent without such a run, or if it ended early. */
  people: trialCountsSchema.optional(),
  /** Why the goals that the first seed meets say less than they seem to. */
  caveats: z.array(caveatSchema),
});

/** The suspects of a run that looks for a cause, by name: those left out, and sizes that are ten times as large. */
export const suspectNames = {
  leftOut: z.array(z.string()),
  enlarged: z.array(z.string()),
};

/** The drawback for which a change is not advised. */
const drawbackSchema = z.strictObject({
  kind: z.enum([
    "breaksGoals",
    "sellsLess",
    "losesMessages",
    "losesWrites",
    "staysDown",
    "moreUnanswered",
    "moreLate",
    "longWaits",
    "harmsQuietDay",
    "movesHarm",
    "failsWithOtherSeeds",
  ]),
  /** For `breaksGoals`: goals that are met only without the change. */
  goals: ids.optional(),
});

/** A change that was simulated, and is not advised. */
const triedChangeSchema = z.strictObject({
  /** The change in words, and as `--set` takes it. */
  what: z.string(),
  set: z.array(z.string()),
  /** What must be true for the change to have no drawback. */
  condition: z.string().optional(),
  /** Ids of the missed goals that it met. Without a drawback, it lost to a better fix, or other seeds did not confirm it. */
  meets: ids,
  /** Whether it reduced the impact. */
  helps: z.boolean(),
  drawback: drawbackSchema.optional(),
  /** Absent for a change that was run only in a part of a long run, and in some older results. */
  evidence: evidenceSchema.optional(),
});

/**
 * How a search ended. It is `limited` if it ran out of events or runs, and has `failed` if one of its runs did. It does not begin if the run is
 * `tooLong`, or its scale is `tooCoarse` for a verdict.
 */
export const endSchema = z.enum(["complete", "limited", "interrupted", "failed", "tooLong", "tooCoarse"]);

/** The record of the searches for causes and fixes. What they found is in `reruns` and `cures`. */
export const searchSchema = z.strictObject({
  /** Absent if there was no search: it was not asked for, or nothing went wrong. */
  causes: endSchema.optional(),
  fixes: endSchema.optional(),
  /** Whether any step was interrupted, including the runs with other seeds. */
  isInterrupted: z.literal(true).optional(),
  /** Set in a result that is written before its search. The command replaces that result when the search ends. */
  isRunning: z.literal(true).optional(),
  /** The scenario without a change. */
  unchanged: evidenceSchema.optional(),
  /** In the order in which they were tried. */
  tried: z.array(triedChangeSchema).optional(),
  /** Kinds of changes that a limited search did not finish. */
  untried: z.array(z.enum(["settings", "sizes", "switches", "values"])).optional(),
});

export type Evidence = z.infer<typeof evidenceSchema>;
export type TrialCounts = z.infer<typeof trialCountsSchema>;
export type GoalEvidence = z.infer<typeof goalEvidenceSchema>;
export type Drawback = z.infer<typeof drawbackSchema>;
export type TriedChange = z.infer<typeof triedChangeSchema>;
export type SearchEnd = z.infer<typeof endSchema>;
export type Search = z.infer<typeof searchSchema>;
export type KindOfChange = NonNullable<Search["untried"]>[number];
