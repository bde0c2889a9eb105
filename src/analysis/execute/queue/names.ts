import type { Redis } from "ioredis";

/** Every key begins with this prefix and a colon, so that an account can be limited to hongbao's keys. */
export const PREFIX = "hongbao";

/** A sweep or search that has not renewed its requests for this long counts as dead [s]. */
export const ASKED_FOR_S = 60;

/** Keys that are no longer requested expire after this time [s]. */
export const KEPT_S = 86_400;

/** A lock that is not renewed for this long expires, and its job goes to another worker [ms]. */
export const LOCK_MS = 15_000;
/** Interval between checks for expired locks [ms]. */
export const LOST_EVERY_MS = 5000;
/** A job fails after it has killed this many workers. */
export const WORKERS_LOST_MAX = 3;

/** Key of the requested version, for workers of another version. */
const NEEDED_VERSION = `${PREFIX}:needed-version`;

function askedKey(version: string): string {
  return `${PREFIX}:${version}:asked`;
}

/** Announces that a version is requested. It must be repeated before ASKED_FOR_S is over. */
export async function askForVersion(redis: Redis, version: string): Promise<void> {
  const needed = await redis.get(NEEDED_VERSION);
  const pipeline = redis.pipeline().set(askedKey(version), 1, "EX", ASKED_FOR_S);
  // Two versions may be requested at once: the first announcement stays.
  if (needed === null || needed === version) pipeline.set(NEEDED_VERSION, version, "EX", ASKED_FOR_S);
  await pipeline.exec();
}

/** The version that running sweeps request, if it differs from `version` and no sweep requests `version`. */
export async function neededInstead(redis: Redis, version: string): Promise<string | undefined> {
  const [needed, asked] = await redis.mget(NEEDED_VERSION, askedKey(version));
  return needed == null || needed === version || asked != null ? undefined : needed;
}

/** The keys of a queue, without its jobs and without keys that expire by themselves. */
const PARTS = ["meta", "id", "marker", "wait", "active", "stalled", "completed", "failed", "events"];
/** The queue's events are not used, and would store each outcome a second time. */
const EVENTS_MAX = 0;

/**
 * Postpones the expiry of a queue by a day, and limits its list of events again, because a restarted server may have lost that limit. Each
 * build has its own queue, which expires when it is no longer used.
 *
 * @param toKey returns the full key of a part
 */
export async function keepQueue(redis: Redis, toKey: (part: string) => string): Promise<void> {
  const pipeline = redis.pipeline().hset(toKey("meta"), "opts.maxLenEvents", EVENTS_MAX);
  for (const part of PARTS) pipeline.expire(toKey(part), KEPT_S);
  await pipeline.exec();
}
