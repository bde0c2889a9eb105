import { z } from "zod";

const ids = z.array(z.string());

/** The components that a fault hit. */
export const faultHit = z.strictObject({
  /** Sets whose database, caches, servers or data centre it hit. */
  sets: ids,
  lines: ids,
  /** Replicas of sets that it stopped, and the primaries among them. */
  replicas: ids,
  primaries: ids,
  /** For the fault of a service or named database. A service without shards has one in each region. */
  shards: z.array(
    z.strictObject({
      /** The shard's id in `series.parts.services`. */
      part: z.string(),
      region: z.string(),
      set: z.string().optional(),
      instance: z.string().optional(),
      /** Whether the fault hit all servers of the shard. */
      isWhole: z.boolean(),
    }),
  ),
  /** How much of the service it hit, if that was not all. For a fault of a region without `in`, only that region counts. */
  portion: z
    .strictObject({ unit: z.enum(["server", "shard", "set", "instance"]), count: z.number(), of: z.number() })
    .optional(),
});

export type FaultHit = z.infer<typeof faultHit>;

/** The first time at which none of a service's faulty servers got requests. The slowest region counts. */
export const removal = z.strictObject({
  service: z.string(),
  /** 0 if they got none before the fault either. */
  afterMs: z.number(),
  /** Otherwise the last server was stopped or replaced. */
  isByHealthChecks: z.boolean(),
  /** Whether a server got requests again before the fault ended. */
  isTemporary: z.boolean(),
});

export type Removal = z.infer<typeof removal>;
