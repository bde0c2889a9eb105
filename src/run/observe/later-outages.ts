import { sort } from "d3-array";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import { activeActions, activeFaults, hasNoEnd } from "../../scenario/names.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { reachTestOf } from "../fault-reach.ts";
import { longestPeriodMs, STRETCH_S } from "../recovery/recovered.ts";
import type { ObservedRun } from "./observed.ts";

/** An outage that begins this soon after an event follows from it, and a calm time of this length ends an outage [ms]. */
const GAP_MS = 1000 * STRETCH_S;

/** The end of the faults with this name. Without such an end, the start of the recovery [ms]. */
export function endOfDisturbance(scenario: Scenario, fault: string | undefined, fromMs: number): number {
  const own = activeFaults(scenario).filter(({ name, kind }) => (name ?? kind) === fault);
  return Math.max(fromMs, ...own.map(({ at, for: lastsMs = 0 }) => at + lastsMs));
}

interface Recovery {
  readonly budget: Extract<Budget, { figure: "recovery" | "allRight" | "moneyRight" }>;
  /** The start of the fault, or the end of the spike, from which the system recovers. */
  readonly fromMs: number;
  /** Requests and messages count from their start, which may be this long before the fault that they meet [ms]. */
  readonly leadMs: number;
}

/**
 * The bad periods of a recovery, without the outages of faults that began after the system had recovered. It has recovered if it was calm for
 * longer than it needs to fail again by itself. An outage that does not begin during such a fault is a relapse, and stays.
 *
 * @param bad in order, without overlaps
 */
export function withoutLaterOutages(
  bad: readonly Span[],
  { budget, fromMs, leadMs }: Recovery,
  { world, result }: ObservedRun,
): readonly Span[] {
  const { scenario } = world.params;
  const overMs = endOfDisturbance(scenario, budget.fault, fromMs);
  const calmMs = Math.max(GAP_MS, longestPeriodMs(scenario));
  // A permanent fault may do its damage slowly, too, and an action is a nearer cause than a fault that has had no impact so far.
  const hasOtherCause = (atMs: number) =>
    (budget.fault !== undefined && hasNoEnd(scenario, budget.fault)) ||
    activeActions(scenario).some(({ at }) => at - leadMs < atMs && atMs < at + GAP_MS);
  // Work that had waited for longer than this, or that began this soon after the budget's own fault, shows that there was no recovery.
  const nearMs = Math.min(leadMs, GAP_MS);
  let left = bad;
  for (const incident of sort(result.incidents ?? [], ({ atMs }) => atMs)) {
    const { atMs } = incident;
    const before = left.filter((span) => span.fromMs <= Math.max(overMs + nearMs, atMs - nearMs));
    const after = left.slice(before.length);
    const hasRecovered = Math.max(overMs, before.at(-1)?.toMs ?? 0) + calmMs <= atMs;
    const onsetMs = after[0]?.fromMs;
    if (!hasRecovered || onsetMs === undefined) continue;
    const endMs = endMsOf(result, incident) ?? Number.POSITIVE_INFINITY;
    // A rolling update stops its first old server only when a new server has started.
    const isPrompt = onsetMs < atMs + GAP_MS + (hasTrait(incident, "restarts servers") ? calmMs : 0);
    const isOfFault = isPrompt || (onsetMs < endMs + GAP_MS && !hasOtherCause(onsetMs));
    if (!isOfFault || !reachTestOf(scenario, result)(incident, budget)) continue;
    const relapse = after.findIndex(
      (span, i) => i > 0 && span.fromMs >= Math.max(endMs, after[i - 1]?.toMs ?? 0) + GAP_MS,
    );
    left = relapse < 0 ? before : [...before, ...after.slice(relapse)];
  }
  return left;
}
