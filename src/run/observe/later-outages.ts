/**
 * A budget on recovery limits how long the system needs to get over one fault or spike. If it recovers, and a later fault causes another
 * outage, that outage must not count against the budget. An outage without such a cause is a *relapse*, and does count.
 */

import { sort } from "d3-array";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Incident } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { activeActions, activeFaults, hasNoEnd } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { reachTestOf } from "../fault-reach.ts";
import { longestPeriodMs, STRETCH_S } from "../recovery/recovered.ts";
import type { ObservedRun } from "./observed.ts";

/** An outage that begins this soon after an event follows from it, and this long a time without errors ends an outage [ms]. */
const GAP_MS = 1000 * STRETCH_S;

/** The recovery that a budget measures. */
interface Recovery {
  readonly budget: BudgetOn<"responses" | "late messages", "duration">;
  /** The start of the fault, or the end of the spike, from which the system recovers. */
  readonly fromMs: number;
  /** Requests and messages count from their start, which may be this long before the fault that they meet [ms]. */
  readonly leadMs: number;
}

/**
 * The bad periods of a recovery, without the outages of faults that began after the system had recovered.
 *
 * @param badPeriods in order, without overlaps
 */
export function withoutLaterOutages(
  badPeriods: readonly Span[],
  recovery: Recovery,
  run: ObservedRun,
): readonly Span[] {
  const faults = sort(run.result.incidents ?? [], ({ atMs }) => atMs);
  let periods = badPeriods;
  for (const fault of faults) periods = withoutOutageOf(fault, periods, recovery, run);
  return periods;
}

/** Removes the outage that one fault caused, if the system had recovered before that fault. */
function withoutOutageOf(
  fault: Incident,
  periods: readonly Span[],
  recovery: Recovery,
  run: ObservedRun,
): readonly Span[] {
  const { scenario } = run.world.params;
  const disturbanceEndMs = endOfDisturbance(scenario, recovery.budget.fault, recovery.fromMs);
  // Requests count at their start, so the outage of a fault may seem to begin a little before the fault. Only periods within this margin
  // are attributed to the fault, and never those right after the budget's own disturbance.
  const marginMs = Math.min(recovery.leadMs, GAP_MS);
  const splitMs = Math.max(disturbanceEndMs + marginMs, fault.atMs - marginMs);
  const periodsBefore = periods.filter(({ fromMs }) => fromMs <= splitMs);
  const periodsAfter = periods.slice(periodsBefore.length);

  const healthySinceMs = Math.max(disturbanceEndMs, periodsBefore.at(-1)?.toMs ?? 0);
  const hadRecovered = healthySinceMs + settlingMsOf(scenario) <= fault.atMs;
  const [outage] = periodsAfter;
  if (!hadRecovered || outage === undefined) return periods;

  const faultEndMs = endMsOf(run.result, fault) ?? Number.POSITIVE_INFINITY;
  const beginsAtOnce = outage.fromMs < fault.atMs + GAP_MS + startupDelayMs(fault, scenario);
  const beginsDuringFault = outage.fromMs < faultEndMs + GAP_MS;
  const followsFault = beginsAtOnce || (beginsDuringFault && !hasOtherCause(outage, recovery, scenario));
  if (!followsFault) return periods;

  const canAffect = reachTestOf(scenario, run.result);
  if (!canAffect(fault, recovery.budget)) return periods;
  return [...periodsBefore, ...afterFirstOutage(periodsAfter, faultEndMs)];
}

/** When the last fault with this name ends, but at least `fromMs` [ms]. A spike has no `faultName`, and ends at `fromMs`. */
export function endOfDisturbance(scenario: Scenario, faultName: string | undefined, fromMs: number): number {
  const faults = activeFaults(scenario).filter(({ name, kind }) => (name ?? kind) === faultName);
  const endsMs = faults.map(({ at, for: lastsMs = 0 }) => at + lastsMs);
  return Math.max(fromMs, ...endsMs);
}

/** A system has recovered once it has been healthy for longer than it needs to fail again by itself [ms]. */
const settlingMsOf = (scenario: Scenario): number => Math.max(GAP_MS, longestPeriodMs(scenario));

/** A rolling update stops its first old server only when a new server has started. Other faults act at once [ms]. */
const startupDelayMs = (fault: Incident, scenario: Scenario): number =>
  hasTrait(fault, "restarts servers") ? settlingMsOf(scenario) : 0;

/** Whether something else explains an outage better than a fault that has had no impact so far. */
function hasOtherCause(outage: Span, { budget, leadMs }: Recovery, scenario: Scenario): boolean {
  // The budget's own fault may do its damage slowly, if it is permanent.
  if (budget.fault !== undefined && hasNoEnd(scenario, budget.fault)) return true;
  return activeActions(scenario).some(({ at }) => at - leadMs < outage.fromMs && outage.fromMs < at + GAP_MS);
}

/** Drops the periods of the first outage. That outage lasts until the first gap of `GAP_MS` after the end of its fault. */
function afterFirstOutage(periods: readonly Span[], faultEndMs: number): readonly Span[] {
  const relapseIndex = periods.findIndex((period, i) => {
    const previous = periods[i - 1];
    return previous !== undefined && period.fromMs >= Math.max(faultEndMs, previous.toMs) + GAP_MS;
  });
  return relapseIndex < 0 ? [] : periods.slice(relapseIndex);
}
