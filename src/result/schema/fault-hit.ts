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
  /** Set if an old release did not record what the fault hit. The lists then follow from its keys, and lack its servers and the replicas in its place. */
  isInferred: z.literal(true).optional(),
});

export type FaultHit = z.infer<typeof faultHit>;

/** The requests of one type that began during a fault of sets, and have ended. */
export const requestsBySet = z.strictObject({
  step: z.string(),
  /** Requests that only a set that the fault hit could serve. */
  bound: z.number(),
  /** New orders that belong to such a set, but that another set of the region could take. */
  movable: z.number(),
  /** Requests that belong to other sets. */
  other: z.number(),
  /**
   * Errors of movable requests whose set was not masked, and of other requests. They are listed by the second of the fault in which their
   * requests began, up to the last error.
   */
  unmaskedErrors: z.array(z.number()),
  otherErrors: z.array(z.number()),
});

export type RequestsBySet = z.infer<typeof requestsBySet>;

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
