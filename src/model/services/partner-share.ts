import type { Partner } from "./partner.ts";

/** Demand is averaged over this number of calls, within these minimum and maximum times [ms]. */
const MEAN_CALLS = 100;
const MEAN_MIN_MS = 1000;
const MEAN_MAX_MS = 30_000;

/** Minimum share for each caller, so that it can begin to call. */
export const LEAST_SHARE = 0.01;

const NONE = Number.POSITIVE_INFINITY;

/**
 * A caller's share of a partner's limits. A caller is a region, or the consumers of a queue. The limits are for all callers together, and
 * districts exchange only messages, so each caller regularly announces its demand.
 */
export class PartnerShare {
  private readonly partner: Partner;
  private readonly caller: number;
  /** Demand of each caller for calls a second and for connections, as shares of the partner's limits. */
  private readonly calls: Float64Array;
  private readonly connections: Float64Array;
  /** Demand of this caller, to be announced next. */
  wantsCalls: number;
  wantsConnections: number;
  private callsBefore = 0;
  private wantedBeforeMs = 0;

  /** @param demands the demand of each caller until it is known */
  constructor(partner: Partner, caller: number, demands: readonly number[]) {
    this.partner = partner;
    this.caller = caller;
    this.calls = Float64Array.from(demands);
    this.connections = Float64Array.from(demands);
    this.wantsCalls = demands[caller];
    this.wantsConnections = demands[caller];
    this.share(0);
  }

  /** Updates the caller's demand: calls since the last update, `overMs` ago, and calls that still wait. */
  check(nowMs: number, overMs: number): void {
    const { partner } = this;
    const { calls, wantedMs, pool, limit } = partner;
    const limitPerMs = (limit?.ratePerMs ?? NONE) / partner.limitShare;
    const connections = (pool?.capacity ?? NONE) / partner.poolShare;
    const newCalls = calls - this.callsBefore;
    const newCallsMs = wantedMs - this.wantedBeforeMs;
    this.callsBefore = calls;
    this.wantedBeforeMs = wantedMs;
    const maxPerMs = Math.min(
      limitPerMs,
      newCalls === 0 ? limitPerMs : (connections * newCalls) / newCallsMs,
    );
    const meanMs = Math.min(MEAN_MAX_MS, Math.max(MEAN_MIN_MS, MEAN_CALLS / maxPerMs));
    const weight = Math.min(1, overMs / meanMs);
    const waiting = limit?.backlogAt(nowMs) ?? 0;
    const waitingMs = pool === undefined ? 0 : pool.backlogMs(nowMs) * pool.capacity;
    const mean = (before: number, now: number) => Math.max(LEAST_SHARE, before + weight * (now - before));
    this.wantsCalls = mean(this.wantsCalls, (newCalls + waiting) / overMs / limitPerMs);
    this.wantsConnections = mean(this.wantsConnections, (newCallsMs + waitingMs) / overMs / connections);
  }

  /** Records the demand that a caller has announced. All callers receive it at the same moment. */
  hear(caller: number, calls: number, connections: number, nowMs: number): void {
    this.calls[caller] = calls;
    this.connections[caller] = connections;
    this.share(nowMs);
  }

  private share(nowMs: number): void {
    this.partner.share(partOf(this.calls, this.caller), partOf(this.connections, this.caller), nowMs);
  }
}

/** Share of one caller: the part that the others leave or, if demand exceeds the limit, a part in proportion to its demand. */
function partOf(wanted: Float64Array, caller: number): number {
  let total = 0;
  for (let i = 0; i < wanted.length; i++) total += wanted[i];
  const demand = wanted[caller];
  return Math.max(LEAST_SHARE, total > 1 ? demand / total : 1 - (total - demand));
}
