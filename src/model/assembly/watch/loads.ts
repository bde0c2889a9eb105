import { Pool } from "../../base/pool.ts";
import type { RateLimit } from "../../base/rate-limit.ts";
import { counterIncrease } from "../../measure/part-series.ts";
import type { PartnerLimits } from "../../services/partner-limits.ts";

/** Mean utilisation during the last windowMs, 0..1. */
export type Load = (windowMs: number) => number;

/** @param isPassive whether readings leave the part as it is. Otherwise they charge it its share of a common load, which changes the run. */
export const loadOf = (part: Pool | RateLimit, now: () => number, isPassive = false): Load =>
  part instanceof Pool ? poolLoad(part, now, isPassive) : limitLoad(part, now, isPassive);

/**
 * Utilisation of a partner's connections or rate limit, with the part that other callers use; undefined without this limit. For a queue, the
 * values of all groups add up to it.
 */
export function partnerLoad(
  limits: PartnerLimits,
  part: "pool" | "limit",
  now: () => number,
): Load | undefined {
  const limited = limits[part];
  if (limited === undefined) return undefined;
  const ofOwnShare = loadOf(limited, now);
  const load: Load = (windowMs) => {
    limits.catchUp(now());
    return ofOwnShare(windowMs);
  };
  return part === "pool"
    ? (windowMs) => limits.poolOfGroup * (load(windowMs) * limits.poolShare + limits.poolElsewhere)
    : (windowMs) => limits.limitOfGroup * (load(windowMs) * limits.limitShare + limits.limitElsewhere);
}

export function poolLoad(pool: Pool, now: () => number, isPassive = false): Load {
  const busyMs = counterIncrease(() => pool.busyMs(now(), isPassive));
  return (windowMs) => busyMs() / (windowMs * pool.capacity);
}

export function limitLoad(limit: RateLimit, now: () => number, isPassive = false): Load {
  const passed = counterIncrease(() => limit.passed(now(), isPassive));
  let couldBefore = 0;
  return (windowMs) => {
    const could = limit.couldPass(now(), windowMs, couldBefore);
    couldBefore = limit.couldUntil(now());
    return passed() / could;
  };
}
