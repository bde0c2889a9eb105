import { z } from "zod";
import { longList } from "./long-list.ts";
import { otherSeedSchema } from "./people.ts";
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
  /** Ids of missed budgets, and of budgets that another seed may decide differently. */
  missed: z.array(z.string()),
  onEdge: z.array(z.string()).optional(),
  /** Ids of met or missed budgets that are so close to their limits that a single run cannot tell. */
  closeGoals: z.array(z.string()).optional(),
  evidence: evidenceSchema,
  /** How users fared with other seeds. */
  others: z.array(otherSeedSchema).optional(),
  /** Answered, degraded and unanswered requests by step, in each `stepWindowMs` of the run. Only for charts; older results lack `degraded`. */
  series: z
    .record(z.string(), z.strictObject({ answered: counts, degraded: counts.optional(), unanswered: counts }))
    .optional(),
});

export type Rerun = z.infer<typeof rerunSchema>;
