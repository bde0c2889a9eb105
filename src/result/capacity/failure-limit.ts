import { z } from "zod";

/** The limit of the load after a failure that the gate's experiments put the system through. */
export const failureLimitSchema = z.strictObject({
  /** Its name in `hongbao ask FILE failures`, and in words. */
  id: z.string(),
  label: z.string(),
  /** Whether `failures.survive` names it. */
  isRequired: z.boolean(),
  /** The time from the failure until goals count [ms]. */
  withinMs: z.number(),
  /** Required goals that are about another fault or another time. */
  unjudged: z.array(z.string()),
  /** The scenario's own load. */
  today: z.number(),
  /** The largest load at which the gate passes the failure with `seeds` of its seeds, up to the limit without the failure, or today's load. */
  met: z
    .strictObject({
      load: z.number(),
      seeds: z.number(),
      /** The time from the failure until the part was taken out of use [ms]; null if it never was. */
      avoidedAfterMs: z.number().nullable(),
    })
    .nullable(),
  /** The smallest load that missed a goal. */
  missed: z.strictObject({ load: z.number() }).nullable(),
  /** Why the search for it has no answer. */
  unknown: z
    .enum(["too few requests", "too few runs", "too large to simulate", "not possible in this run"])
    .optional(),
  /** Why no load is survived, in words. */
  why: z.string().optional(),
  runs: z.number(),
  /** Repeats the run at `met`, or else at `missed`. */
  command: z.string(),
});

export type FailureLimit = z.infer<typeof failureLimitSchema>;
