import { z } from "zod";
import { otherSeedSchema } from "./people.ts";
import { evidenceSchema } from "./trials.ts";

/** A size that was increased. */
const more = z.strictObject({
  /** The size in words: "threads in each server of lists". */
  what: z.string(),
  /** Whether it has whole units: "40 instead of 25" rather than "1.6 times". */
  isCounted: z.boolean(),
  /** The old size and one that is enough; for links in bit/s, for calls in calls a second. */
  from: z.number(),
  to: z.number(),
  /** The largest size that was tried and not enough, or else the old size. */
  tooFew: z.number(),
});

/** Goals that some seeds clearly miss, the number of runs that are beyond their limits among all runs, and the seed of a clear miss. */
export const missedByChanceSchema = z.strictObject({
  goals: z.array(z.string()),
  runs: z.number(),
  /** How many of these runs are within the limits, but have no verdict, and the reason of the first one. */
  open: z.strictObject({ runs: z.number(), why: z.string() }).optional(),
  of: z.number(),
  seed: z.string(),
});

/** A change that meets missed goals, proven by a run at the same scale and with the same seed. */
export const cureSchema = z.strictObject({
  /** Ids of the missed goals that it meets; "answered" is the default goal of 99.9 % answered. Empty if it only reduces unanswered requests. */
  goals: z.array(z.string()),
  /** Ids of missed goals that it meets too narrowly to be sure, and of goals that it still misses; absent in older results. */
  closeGoals: z.array(z.string()).optional(),
  missed: z.array(z.string()).optional(),
  /** Ids of missed goals that it meets with the run's seed, but not with all others. */
  unconfirmedGoals: z.array(z.string()).optional(),
  /** The unconfirmed goals that are beyond their limits in most of many runs, the number of runs that meet all of them, and the number of all runs. */
  mostlyMissed: z
    .strictObject({
      goals: z.array(z.string()),
      met: z.number().optional(),
      open: missedByChanceSchema.shape.open,
      of: z.number(),
    })
    .optional(),
  /** The median number of unanswered requests in these runs, if the run's own seed has far fewer. */
  usuallyUnanswered: z.number().nonnegative().optional(),
  /** The goals that at most half of many runs miss. */
  missedByChance: missedByChanceSchema.optional(),
  /** Ids of goals in `missedByChance` that this run meets, and that the unchanged system misses with an unlucky seed, too. */
  alsoUnchanged: z.array(z.string()).optional(),
  /** Why a longer run with it would fare worse: "messages of jobs wait longer and longer, ...". */
  unsettled: z.string().optional(),
  /** The changes, as `--set` takes them. */
  set: z.array(z.string()),
  evidence: evidenceSchema,
  /** How users fared with other seeds. */
  others: z.array(otherSeedSchema).optional(),
  /** The change in words, if it is not a size: "keeping at least 20 servers of web". */
  what: z.string().optional(),
  /** What must be true for the change to have no drawback, and the scenario does not say: "web may answer without ads". */
  condition: z.string().optional(),
  /** The single changes in words, sizes included, and the single conditions with their kinds; absent in older results. */
  changes: z.array(z.string()).optional(),
  conditions: z.array(z.strictObject({ kind: z.string(), text: z.string() })).optional(),
  /** Whether a smaller change of its number was not tried. */
  isUntuned: z.boolean().optional(),
  /** Requests that it refuses on purpose, by step. */
  refuses: z.array(z.string()).optional(),
  /** Whether it loses more requests in each minute of a longer disturbance, or of one with longer delays. */
  fitsOnlyThis: z.boolean().optional(),
  /** Another disturbance in which it loses clearly more requests than the unchanged system: its words after "if", its overrides, and both counts. */
  backfires: z
    .strictObject({
      when: z.string(),
      set: z.array(z.string()),
      before: z.number().nonnegative(),
      after: z.number().nonnegative(),
    })
    .optional(),
  /** If no change helps: the parts that failed as a whole, of which a standby is needed. */
  standby: z.string().optional(),
  /** Increased sizes, which help only together. */
  more: z.array(more),
  /** Additional cost by the scenario's prices, in the unit of `costs`; absent without a price. */
  cost: z.number().optional(),
});

/** Maximum number of events of a run that searches for a fix by default. For longer runs the search would take too long. */
export const CURED_EVENTS = 5e7;

export type Cure = z.infer<typeof cureSchema>;
