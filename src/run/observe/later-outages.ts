import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { longestPeriodMs, STRETCH_S } from "../recovery/recovered.ts";

/** An outage begins at most this long after its fault, and ends with a calm time of this length [ms]. */
const GAP_MS = 1000 * STRETCH_S;

/** The end of the faults with this name. Without such an end, the start of the recovery [ms]. */
export function endOfTrouble(scenario: Scenario, fault: string | undefined, fromMs: number): number {
  const own = activeFaults(scenario).filter(({ name, kind }) => (name ?? kind) === fault);
  return Math.max(fromMs, ...own.map(({ at, for: lastsMs = 0 }) => at + lastsMs));
}

/**
 * The bad seconds of a recovery, without the outages of faults that began after the system had recovered. It has recovered if it was calm for
 * longer than it needs to fail again by itself. An outage that does not begin with such a fault is a relapse, and stays.
 *
 * @param fromMs the start of the fault, or the end of the round, from which the system recovers
 * @param fault the name of that fault
 */
export function withoutLaterOutages(
  bad: readonly Span[],
  fromMs: number,
  fault: string | undefined,
  scenario: Scenario,
): readonly Span[] {
  const faults = activeFaults(scenario);
  const overMs = endOfTrouble(scenario, fault, fromMs);
  const calmMs = Math.max(GAP_MS, longestPeriodMs(scenario));
  let left = bad;
  for (const { kind, at, for: lastsMs = Number.POSITIVE_INFINITY } of faults.toSorted(
    (a, b) => a.at - b.at,
  )) {
    // A request counts when it begins, which may be just before the fault that it meets.
    const before = left.filter(({ toMs }) => toMs <= at - STEP_WINDOW_MS);
    const after = left.slice(before.length);
    const hasRecovered = Math.max(overMs, before.at(-1)?.toMs ?? 0) + calmMs <= at;
    // A rolling update stops its first old server only when a new server has started.
    const onsetMs = at + GAP_MS + (hasTrait({ kind }, "restarts servers") ? calmMs : 0);
    if (!hasRecovered || after[0] === undefined || after[0].fromMs >= onsetMs) continue;
    const relapse = after.findIndex(
      (second, i) => i > 0 && second.fromMs >= Math.max(at + lastsMs, after[i - 1]?.toMs ?? 0) + GAP_MS,
    );
    left = relapse < 0 ? before : [...before, ...after.slice(relapse)];
  }
  return left;
}
