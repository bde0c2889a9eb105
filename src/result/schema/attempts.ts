import { z } from "zod";

const perSecond = z.array(z.number());

/** Attempts that ended in the same way. Each value belongs to the second in which they ended. */
const ended = {
  /** The HTTP status with which they ended. */
  status: z.number(),
  /** "answered", the part that rejected the attempt, or why it failed. */
  cause: z.string(),
  attempts: perSecond,
  /** Sum of their durations [ms]. */
  tookMs: perSecond,
  /** By bucket: attempts that took longer than its limit. */
  longer: z.array(perSecond),
};

/** Attempts by how they ended, as the part that answered them counts them. */
export const attemptsSchema = z.strictObject({
  /** Upper limits of the buckets of durations, rising [ms]. */
  limitsMs: z.array(z.number()),
  ended: z.array(
    z.strictObject({
      /** "gateway", or a service. */
      part: z.string(),
      ...ended,
    }),
  ),
  /** Attempts between services, by both sides. Older results lack them. */
  calls: z
    .array(
      z.strictObject({
        /** The calling service, or "gateway". */
        from: z.string(),
        to: z.string(),
        /** The server that counts them; null: the caller does. */
        server: z.string().nullable(),
        ...ended,
      }),
    )
    .optional(),
  /** The periods in which servers run. A service with many servers has a single entry. Older results lack them. */
  servers: z
    .array(
      z.strictObject({
        service: z.string(),
        server: z.string(),
        /** First second, and the second after the last; null: until the end. */
        runs: z.array(z.tuple([z.number(), z.number().nullable()])),
      }),
    )
    .optional(),
  /**
   * By instance of a named database, second by second: the age of the oldest write that it has received, but not applied [ms]; null while it
   * is down. Older results lack them.
   */
  replicas: z.record(z.string(), z.array(z.number().nullable())).optional(),
});

export type Attempts = z.infer<typeof attemptsSchema>;
