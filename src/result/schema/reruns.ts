import { z } from "zod";
import { longList } from "./long-list.ts";
import { otherSeedSchema, peopleSchema } from "./people.ts";
import { evidenceSchema, suspectNames } from "./trials.ts";

const count = z.number().nonnegative();
export const counts = longList(count, (item) => Number.isFinite(item) && Number(item) >= 0);

/** The outcome of the scenario with a change, in real-world counts. Causes are proven by comparing reruns. */
export const rerunSchema = z.strictObject({
  /** The changes, as `--set` takes them; empty for the unchanged run at the scale of the other reruns. */
  set: z.array(z.string()),
  /** The changes in words: "ten times the connections of provider". Absent if only faults were left out. */
  what: z.string().optional(),
  /** How another scenario differs, for readers of neither file. */
  description: z.string().optional(),
  /** Indexes in `incidents` of the faults that were left out. */
  without: z.array(count),
  ...suspectNames,
  /** The scale, 1/k. If it is coarser than the run's own, the counts are rough. */
  k: z.number(),
  /** Ids of missed budgets, and of budgets that another seed may decide differently. */
  missed: z.array(z.string()),
  onEdge: z.array(z.string()).optional(),
  /** Ids of met or missed budgets that are so close to their limits that a single run cannot tell. */
  closeGoals: z.array(z.string()).optional(),
  /** Requests without an answer, by step. */
  unanswered: z.record(z.string(), count),
  /** Requests, and answers slower than 10 s, by step; absent in older results. */
  asked: z.record(z.string(), count).optional(),
  waited: z.record(z.string(), count).optional(),
  /** Late and missing messages, by queue; credits under "wallet". */
  late: z.record(z.string(), count),
  tooSlow: peopleSchema.shape.tooSlow,
  degraded: peopleSchema.shape.degraded,
  sold: peopleSchema.shape.sold,
  kept: peopleSchema.shape.kept,
  missing: peopleSchema.shape.missing,
  twice: peopleSchema.shape.twice,
  lostWrites: peopleSchema.shape.lostWrites,
  messages: peopleSchema.shape.messages,
  lostUntilMs: peopleSchema.shape.lostUntilMs,
  /** Goals and counts, in the same form for every trial; absent in older results. */
  evidence: evidenceSchema.optional(),
  /** How users fared with other seeds. */
  others: z.array(otherSeedSchema).optional(),
  /** Answered, degraded and unanswered requests by step, in each `stepWindowMs` of the run. Only for charts; older results lack `degraded`. */
  series: z
    .record(z.string(), z.strictObject({ answered: counts, degraded: counts.optional(), unanswered: counts }))
    .optional(),
});

export type Rerun = z.infer<typeof rerunSchema>;
