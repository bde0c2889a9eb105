import type { SystemService } from "./system.ts";

/** The mean times that a service spends on a request, apart from its calls [ms]. */
export interface Times {
  /** Work that needs a core. */
  readonly workMs: number;
  /** A wait for something that the model does not know, such as a database without metrics. */
  readonly waitMs: number;
  /**
   * The measurement that gives the work: CPU use, or the latency if the service is mostly idle. Without measured CPU use, all time counts
   * as a wait, because guessed work could make services seem saturated.
   */
  readonly source: "processor" | "idle" | "unmeasured" | "none";
  /** Cores that all servers together use for other things than requests; only if they are a relevant share of the limit. */
  readonly idleCores?: number;
}

/** A service whose processor time for a request is this many times its latency does other things, too. */
const IDLE = 2;
/** Below this share of its limit, idle use is irrelevant. */
const IDLE_USE_MIN = 0.25;
/** Processor time that a request may need before and after its measured latency, to be read and written [ms]. */
const OUTSIDE_MS = 5;

/** Splits the time of a request into work and waiting. */
export function timesOf({ measured, usedCores, workload }: SystemService): Times {
  const { rate = 0, latencyMs, ownMs = 0, isUnseen = false } = measured ?? {};
  const own = Math.max(0, ownMs);
  if (isUnseen && !usedCores) return { workMs: 0, waitMs: own, source: "none" };
  if (rate === 0) return { workMs: 0, waitMs: 0, source: "none" };
  if (usedCores === undefined || usedCores === 0) return { workMs: 0, waitMs: own, source: "unmeasured" };
  const workMs = (1000 * usedCores) / rate;
  const cores = workload?.cores ?? 1;
  const isIdle = usedCores < IDLE_USE_MIN * cores * (workload?.servers ?? 1);
  // A request cannot compute for longer than its latency on all cores. A limit below 1 core allows a whole core for a short time.
  const longest = latencyMs === undefined ? Number.POSITIVE_INFINITY : latencyMs * Math.max(1, cores);
  if (workMs > IDLE * longest && (isIdle || workMs > longest + OUTSIDE_MS)) {
    const idleCores = usedCores - (own * rate) / 1000;
    return { workMs: own, waitMs: 0, source: "idle", ...(isIdle ? {} : { idleCores }) };
  }
  return { workMs, waitMs: Math.max(0, own - workMs), source: "processor" };
}
