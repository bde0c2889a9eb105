import { BURST_REQUESTS, backlogWaitedFor, SHARED_BURST } from "./pool.ts";
import type { PlaceInLoad } from "./shared-load.ts";

/** A limit on a rate at scale 1/k. */
interface RateLimitOptions {
  /** Limit of the real part [1/s]; Infinity: no limit. */
  ratePerS: number;
  /** One simulated operation represents k. */
  k: number;
  /** When k > 1: the limit's place among similar limits that share their load; default: no shared load. */
  among?: PlaceInLoad | undefined;
  /** Corrects a wait for the calls of `slow` that will come during it; default: the rate stays. */
  slowdowns?: { drainMs(nowMs: number, backlogMs: number): number } | undefined;
}

/**
 * At most ratePerS / k operations a second, in the order of the calls: the commit rate of a database.
 *
 * A backlog of operations drains at the rate: wait = max(0, backlog - burst) / rate with burst = BURST_REQUESTS x (1 - 1/k). At
 * full size this is an exact server with a constant time of 1 / rate. At scale 1/k the coarser grain of the traffic (k /
 * ratePerS) does not cause a queue.
 */
export class RateLimit {
  /** Current rate after scaling [1/ms]. */
  ratePerMs: number;
  arrived = 0;
  waitedMs = 0;

  private readonly normalRatePerMs: number;
  private readonly burst: number;
  private readonly among: PlaceInLoad | undefined;
  private readonly slowdowns: RateLimitOptions["slowdowns"];
  /** Number of operations that used up capacity. At a coarse scale, it is this limit's share of the operations at all similar limits. */
  private charged = 0;
  private backlog = 0;
  private drainedAtMs = 0;
  /** Time of the last change of the rate [ms], and the number of operations that were possible before it. */
  private pacedAtMs = 0;
  private couldBefore = 0;

  constructor(options: RateLimitOptions) {
    const { ratePerS, k } = options;
    if (!(ratePerS > 0) || !(k >= 1)) throw new RangeError(`a limit of ${ratePerS}/s at scale 1/${k}`);
    this.ratePerMs = ratePerS / k / 1000;
    this.normalRatePerMs = this.ratePerMs;
    this.burst = BURST_REQUESTS * (1 - 1 / k);
    this.among = k === 1 ? undefined : options.among;
    this.slowdowns = options.slowdowns;
  }

  /** Adds an operation that arrives at `atMs`, or now. Returns when it may start [ms]. */
  arrive(nowMs: number, atMs = nowMs): number {
    this.arrived++;
    const backlogMs = this.backlogMs(nowMs);
    const waitMs = this.slowdowns === undefined ? backlogMs : +this.slowdowns.drainMs(nowMs, backlogMs);
    this.addWork(nowMs, this.among?.come(1) ?? 1);
    this.waitedMs += waitMs;
    return atMs + waitMs;
  }

  /** Wait of an operation that would arrive at `nowMs`, at the current rate [ms]. */
  backlogMs(nowMs: number): number {
    const burst = this.among?.isApart === false ? SHARED_BURST : this.burst;
    return backlogWaitedFor(this.backlogAt(nowMs), burst) / this.ratePerMs;
  }

  /** Operations completed up to `nowMs`. Its growth over a window / `couldPass` is the utilisation. */
  passed(nowMs: number, isPassive = false): number {
    if (!isPassive) this.addWork(nowMs, this.among?.due() ?? 0);
    return this.charged - this.backlogAt(nowMs);
  }

  /** Number of operations that were possible in the last `windowMs`. `before` is the value of `couldUntil` at the start of this window. */
  couldPass(nowMs: number, windowMs: number, before: number): number {
    // Without a change of the rate this avoids the rounding of sums.
    return this.pacedAtMs <= Math.max(0, nowMs - windowMs)
      ? windowMs * this.ratePerMs
      : this.couldUntil(nowMs) - before;
  }

  /** Number of operations possible until `nowMs`. */
  couldUntil(nowMs: number): number {
    return this.couldBefore + (nowMs - this.pacedAtMs) * this.ratePerMs;
  }

  /** From `nowMs` on, each operation takes `factor` times as long as normal, including waiting ones. */
  slow(nowMs: number, factor: number): void {
    this.addWork(nowMs, this.among?.due() ?? 0);
    this.couldBefore = this.couldUntil(nowMs);
    this.pacedAtMs = nowMs;
    this.ratePerMs = this.normalRatePerMs / factor;
  }

  private addWork(nowMs: number, operations: number): void {
    this.backlog = this.backlogAt(nowMs) + operations;
    if (nowMs > this.drainedAtMs) this.drainedAtMs = nowMs;
    this.charged += operations;
  }

  /** Operations not completed at `nowMs`, including a part of the last one. */
  backlogAt(nowMs: number): number {
    const sinceMs = nowMs - this.drainedAtMs;
    return sinceMs > 0 ? Math.max(0, this.backlog - sinceMs * this.ratePerMs) : this.backlog;
  }
}
