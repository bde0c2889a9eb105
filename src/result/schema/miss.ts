import { z } from "zod";
import { FIGURE_UNITS } from "../figures/figure.ts";

/** A figure over time, beside its limit. */
const curveSchema = z.strictObject({
  /** What stands in for a figure that has no value over time: the share of answered requests, or the age of the oldest message. */
  standIn: z.enum(["availability", "queueAge"]).optional(),
  unit: z.enum(FIGURE_UNITS),
  better: z.enum(["less", "more"]),
  limit: z.number(),
  fromMs: z.number(),
  windowMs: z.number(),
  /** Null for a window with too few samples. A request counts in the window in which it began. */
  values: z.array(z.number().nullable()),
});

/** Parts of one kind, in one region, that were saturated or nearly so. */
const fullSchema = z.strictObject({
  /** The resource, and its parts, by their names in `series.parts`. */
  family: z.string(),
  metric: z.string(),
  parts: z.array(z.string()),
  /** The number of such parts, with those that were not full. */
  of: z.number(),
  region: z.string().optional(),
  /** Means over the period; for a budget on utilisation, the highest value. */
  busy: z.number(),
  refused: z.number(),
  /** The callee that most of their threads waited for, at the end of the chain. */
  waitsFor: z.string().optional(),
});

/** What a run shows in one period of a miss. A member is absent if the run leaves it in doubt. */
const periodSchema = z.strictObject({
  when: z
    .strictObject({
      fromMs: z.number(),
      toMs: z.number(),
      /** Whether the period has long calm times. */
      isOnAndOff: z.literal(true).optional(),
      /** For a budget on requests: the period's share of all bad requests, their share of the period's requests, and the load. */
      requests: z.strictObject({ ofMiss: z.number(), badShare: z.number(), rps: z.number() }).optional(),
    })
    .optional(),
  /** Users or kinds of requests with far more than their share of the period's bad requests. */
  who: z
    .array(
      z.strictObject({
        by: z.enum(["users", "step"]),
        name: z.string(),
        ofMiss: z.number(),
        ofRequests: z.number(),
      }),
    )
    .optional(),
  full: z.array(fullSchema).optional(),
  /** The service or instance of a database whose `maxConnections` refused the largest share of attempts, with that share. */
  noConnection: z.strictObject({ part: z.string(), share: z.number() }).optional(),
  /** The replica or queue that was furthest behind. */
  behind: z.strictObject({ family: z.string(), part: z.string(), maxMs: z.number() }).optional(),
  /** The deepest call that failed, with its share of failures; or the main reason in `totals`, with its share of the losses. */
  lost: z.strictObject({ by: z.enum(["call", "reason"]), name: z.string(), share: z.number() }).optional(),
  /** Indexes in `incidents`: the faults of the period, and those that ended just before it. */
  faults: z.array(z.number()),
});

/** When, for whom and where a run missed a goal. These are observations, which prove no cause. */
export const missSchema = z.strictObject({
  curve: curveSchema.optional(),
  periods: z.array(periodSchema),
});

export type Miss = z.infer<typeof missSchema>;
export type MissCurve = z.infer<typeof curveSchema>;
export type MissPeriod = z.infer<typeof periodSchema>;
export type FullParts = z.infer<typeof fullSchema>;

export const MISS_LABELS = {
  when: "When",
  who: "Affected",
  full: "Saturated",
  behind: "Lagging",
  lostAt: "Failing",
  broken: "Fault",
} as const;

export const MISS_KINDS = ["when", "who", "full", "behind", "lostAt", "broken"] as const;

/** An observation in words: "access servers in Hangzhou", "93 % busy; refuses 22 % of incoming requests". */
const missRowSchema = z.strictObject({
  kind: z.enum(MISS_KINDS),
  what: z.string(),
  detail: z.string(),
});

export type MissRow = z.infer<typeof missRowSchema>;

/** A row without its label. */
export const rowText = ({ what, detail }: MissRow): string => (detail === "" ? what : `${what} (${detail})`);

/** Equal for rows that read the same. */
export const rowsKey = (rows: readonly MissRow[]): string => rows.map(rowText).join("\n");

export const NO_PROOF = "These are observations, not proven causes.";

/** The rows of a missed budget in one run of a check. */
export const seenSchema = z.strictObject({
  seed: z.string(),
  rows: z.array(missRowSchema),
  /** The commands that repeat this run, and that search for its causes. */
  replay: z.string(),
  ask: z.string(),
});

export type Seen = z.infer<typeof seenSchema>;
