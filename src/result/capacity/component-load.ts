import { z } from "zod";

/** How busy one kind of component was in a run, in its busiest set, region or direction. Periods with faults count. */
export const componentLoadSchema = z.strictObject({
  /** Its name in reports: "service shop", "access servers". */
  name: z.string(),
  /** Its peak utilisation. For a queue, that of its consumers. */
  busy: z.number().nonnegative(),
  /** If it was saturated only during faults: its peak utilisation at other times. */
  calmBusy: z.number().nonnegative().optional(),
  /** For a queue: the age of its oldest message as its budget measures it, and that budget's limit, or else its `allowedLag` [ms]. */
  lag: z.strictObject({ ms: z.number().nonnegative(), allowedMs: z.number().nonnegative() }).optional(),
  /** Set if it was saturated only because it waited for another component. */
  isWaiting: z.literal(true).optional(),
  /** The features that were turned off by the degradation rules that watch it. */
  turnedOff: z.array(z.string()).optional(),
  /** Whether the run has more of it than today's system. */
  isBought: z.literal(true).optional(),
});

export type ComponentLoad = z.infer<typeof componentLoadSchema>;
