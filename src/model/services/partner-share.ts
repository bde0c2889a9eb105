import { sum } from "d3-array";
import type { Partner } from "./partner.ts";

/** Demand is averaged over this number of calls, within these minimum and maximum times [ms]. */
const MEAN_CALLS = 100;
const MEAN_MIN_MS = 1000;
const MEAN_MAX_MS = 30_000;

/** Minimum share for each caller, so that it can begin to call. */
export const LEAST_SHARE = 0.01;

const NONE = Number.POSITIVE_INFINITY;

/** Measures the demand of the group that uses an instance's limits: a region, or a queue's consumers in some sets. */
export class DemandForPartner {
  /** Demand for calls a second and for connections, as shares of the partner's whole limits. */
  calls: number;
  connections: number;
  private readonly partner: Partner;
  private callsBefore = 0;
  private wantedBeforeMs = 0;

  /** @param demand the demand until it is known */
  constructor(partner: Partner, demand: number) {
    this.partner = partner;
    this.calls = demand;
    this.connections = demand;
  }

  /** Updates the demand: calls since the last update, `overMs` ago, and calls that still wait. */
  update(nowMs: number, overMs: number): void {
    const { limits, usualMs } = this.partner;
    limits.catchUp(nowMs);
    const { calls, wantedMs, pool, limit, groups, ownConnections } = limits;
    const limitPerMs = (limit?.ratePerMs ?? NONE) / (limits.limitShare * limits.limitOfGroup);
    const connections = ownConnections / (limits.poolShare * limits.poolOfGroup);
    const newCalls = calls - this.callsBefore;
    const newCallsMs = wantedMs - this.wantedBeforeMs;
    this.callsBefore = calls;
    this.wantedBeforeMs = wantedMs;
    // One of several groups often makes no call by chance, so only other callers give up their connections at once.
    const idlePerMs = groups === 1 ? NONE : connections / usualMs;
    const maxPerMs = Math.min(limitPerMs, newCalls === 0 ? idlePerMs : (connections * newCalls) / newCallsMs);
    // Each group sees only its own calls. The root weighs the noise of a short average against the delay of a long one.
    const meanMs = Math.min(MEAN_MAX_MS, Math.max(MEAN_MIN_MS, (Math.sqrt(groups) * MEAN_CALLS) / maxPerMs));
    const weight = Math.min(1, overMs / meanMs);
    const waiting = limit?.backlogAt(nowMs) ?? 0;
    const waitingMs = pool === undefined ? 0 : pool.backlogMs(nowMs) * ownConnections;
    const mean = (before: number, now: number) =>
      Math.max(LEAST_SHARE / groups, before + weight * (now - before));
    this.calls = mean(this.calls, (newCalls + waiting) / overMs / limitPerMs);
    this.connections = mean(this.connections, (newCallsMs + waitingMs) / overMs / connections);
  }
}

/** A caller's share of one limit, and the fraction of that share for each of its groups. */
interface CallerShare {
  readonly share: number;
  readonly ofGroups: readonly number[];
}

/**
 * Divides one limit of a partner. A caller may use what the other callers leave. The groups of a queue get their demand and equal parts of the
 * rest, because a spike reaches all groups at once. If the demand exceeds the limit, both divisions are in proportion to demand.
 *
 * @param demands by caller and group, as shares of the limit
 */
export function divideLimit(demands: readonly (readonly number[])[]): CallerShare[] {
  const total = sum(demands, (groups) => sum(groups));
  return demands.map((groups) => {
    const demand = sum(groups);
    const share = Math.max(LEAST_SHARE, total > 1 ? demand / total : 1 - (total - demand));
    const spare = Math.max(0, share - demand);
    return { share, ofGroups: groups.map((own) => (own + spare / groups.length) / (demand + spare)) };
  });
}
