import { z } from "zod";

const count = z.number().nonnegative();

/** How users fared in a run, in real-world counts. Zeros are left out. */
export const peopleSchema = z.strictObject({
  /** Requests, by step. */
  asked: z.record(z.string(), count),
  /** Requests without an answer, by step. */
  unanswered: z.record(z.string(), count),
  /** Answers slower than 10 s, by step. */
  waited: z.record(z.string(), count),
  /** Answers slower than a latency budget's `max`, by its id, zeros included; absent without such budgets, and in older results. */
  tooSlow: z.record(z.string(), count).optional(),
  /** Late and missing messages, by queue; credits under "wallet". */
  late: z.record(z.string(), count),
  /** Answers that lacked something, and kept units of items that sold out; absent without any, and in older results. */
  degraded: count.optional(),
  sold: count.optional(),
  /** Kept units of all items, sold out or not; absent without items, and in older results. */
  kept: count.optional(),
  /** Messages in `late` that never arrived; absent without any, and in older results. */
  missing: count.optional(),
  /** Messages that were published or handled twice; absent without any, and in older results. */
  twice: count.optional(),
  /** Acknowledged writes that databases lost; absent without any, and in older results. */
  lostWrites: count.optional(),
  /** Messages of all queues; absent without any, and in older results. */
  messages: count.optional(),
  /** The end of the last 10 s with many unanswered requests; absent without any, and in older results [ms]. */
  lostUntilMs: z.number().optional(),
});

export type People = z.infer<typeof peopleSchema>;
/** The counts by step or queue. */
export type CountByName = "asked" | "unanswered" | "waited" | "late";

/** How users fared in a run with a change and another seed, and in the unchanged run with that seed; older results lack the seed and the latter. */
export const otherSeedSchema = z.strictObject({
  ...peopleSchema.shape,
  seed: z.string().optional(),
  unchanged: peopleSchema.optional(),
  /** Ids of the goals that are missed with the change and this seed. */
  missed: z.array(z.string()).optional(),
  /** Those of these goals whose figures are within their limits, but give no verdict. */
  open: z.array(z.string()).optional(),
});
export type OtherSeed = z.infer<typeof otherSeedSchema>;
