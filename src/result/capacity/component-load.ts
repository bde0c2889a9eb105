import { z } from "zod";

/** How busy one kind of component was in a run, in its busiest set, region or direction. Periods with faults count. */
export const componentLoadSchema = z.strictObject({
  /** Its name in reports: "service shop", "access servers". */
  name: z.string(),
  /** Its peak utilisation. For a queue, that of its consumers. */
  busy: z.number().nonnegative(),
  /** For a queue: the age of its oldest message [ms]. */
  lagMs: z.number().nonnegative().optional(),
  /** The features that were turned off to relieve it. */
  turnedOff: z.array(z.string()).optional(),
  /** Whether the run has more of it than today's system. */
  isBought: z.literal(true).optional(),
});

export type ComponentLoad = z.infer<typeof componentLoadSchema>;
