import type { Failure } from "../../scenario/reasoning/failures/catalogue.ts";
import { PART_WINDOW_MS, WATCH_MS } from "../../scenario/windows.ts";

/** The shortest window in which goals are judged [ms]. */
export const JUDGED_MS = 30_000;
/** The time that a spare gets by default to take over. It has a maximum, because it must not grow with the failover that it limits [ms]. */
const WITHIN_MS = { min: 30_000, max: 120_000 };
/** A failure does not wait longer for a takeover [ms]. */
const TAKEOVER_MAX_MS = 30 * 60_000;
/** The gate has a seed for each of these delays, so that failures meet health checks at different moments [ms]. */
export const SHIFTS_MS = [0, 3000, 7000];

/** When a failure begins, how long it lasts, and after how long its spare must have taken over. */
export interface Timing {
  readonly atMs: number;
  readonly forMs: number;
  readonly withinMs: number;
}

const inWholeWindows = (ms: number): number => PART_WINDOW_MS * Math.ceil(ms / PART_WINDOW_MS);

/** A failure outlasts the health checks and failovers of its part. Otherwise the repair would hide whether they work. */
export function timingOf({ takeoverMs = 0 }: Failure, atMs: number, withinMs?: number): Timing {
  const derivedMs = Math.min(TAKEOVER_MAX_MS, Math.max(WITHIN_MS.min, inWholeWindows(takeoverMs)));
  const forMs = Math.max(derivedMs, inWholeWindows(withinMs ?? 0)) + JUDGED_MS;
  return { atMs, forMs, withinMs: withinMs ?? Math.min(derivedMs, WITHIN_MS.max) };
}

/** The periods of an experiment. `whole` lasts from the failure to the last arrivals. */
export function windowsOf({ atMs, forMs, withinMs }: Timing) {
  const overMs = atMs + forMs;
  const toMs = atMs + forMs + WATCH_MS;
  return {
    during: { fromMs: atMs, toMs: overMs },
    settled: { fromMs: atMs + withinMs, toMs: overMs },
    after: { fromMs: toMs - JUDGED_MS, toMs },
    whole: { fromMs: atMs, toMs },
  };
}
