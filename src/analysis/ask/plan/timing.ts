import { greatest } from "d3-array";
import { endOfFault } from "../../../findings/run/impact-at-time.ts";
import { LEAD_MS, mainOutagesOf } from "../../../findings/run/outage.ts";
import type { Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { activeActions } from "../../../scenario/names.ts";
import { curvesOf } from "../../../scenario/parts/traffic.ts";
import type { Scenario, Switch } from "../../../scenario/scenario.ts";
import type { Suspect } from "../../changes/suspects/suspects.ts";
import { trafficPartsOf } from "../../changes/suspects/traffic-suspects.ts";
import { beginOf, firstLossesMs, type Thrown } from "../../changes/switches.ts";
import { disturbancesOf } from "../../search/disturbance.ts";
import { reducedImpacts, type TrialOutcome } from "../../search/outcome.ts";
import { effectOf, isAsGood, isHelp, WORTH } from "./effect.ts";

/** The times at which operators may act, in whole seconds [ms]. */
export interface Moments {
  /** The start of the first disturbance, and the time at which requests have been lost for some seconds. */
  readonly beginsMs: number;
  readonly lossesMs: number;
  /** The end of the last fault and of the last spike, if they are within the run. */
  readonly ends: readonly number[];
  /** Each fault and the last spike, without an end if they outlast the run. */
  readonly disturbances: readonly Omit<Thrown, "switch">[];
}

/** A switch may have to stay on for this long after a disturbance, until the backlog is gone [ms]. */
export const DRAIN_MS = 20_000;

const roundedUp = (ms: number): number => 1000 * Math.ceil(ms / 1000);

/** The times at which the disturbances of a run begin and end. */
export function momentsOf(
  scenario: Scenario,
  result: Result,
  faults: readonly Suspect[],
  { fromMs, toMs }: Span,
): Moments {
  const faultMs = beginOf(scenario, faults, fromMs);
  const lossesMs = firstLossesMs(result) ?? faultMs;
  // An action or the load may lose requests before any fault.
  const actions = activeActions(scenario).flatMap(({ at }) => (at < lossesMs ? at : []));
  const ends = faults.flatMap(({ incidents }) => incidents.map((i) => endOfFault(result, i)?.value ?? toMs));
  const spike = lastSpike(scenario, result);
  const spans = [
    ...disturbancesOf(scenario, fromMs, toMs).map(({ atMs, lastsMs }) => ({
      fromMs: atMs,
      toMs: atMs + lastsMs,
    })),
    ...faults.map((fault) => ({ fromMs: beginOf(scenario, [fault], fromMs), toMs })),
    ...(spike ? [spike] : []),
  ];
  return {
    beginsMs: lossesMs < faultMs ? roundedUp(Math.max(fromMs, ...actions)) : faultMs,
    lossesMs,
    ends: [Math.max(0, ...ends), spike?.toMs ?? 0].map(roundedUp).filter((ms) => ms > 0 && ms < toMs),
    disturbances: spans.map((span) => ({
      atMs: roundedUp(Math.max(fromMs, span.fromMs)),
      backMs: roundedUp(span.toMs) < toMs ? roundedUp(span.toMs) : undefined,
    })),
  };
}

/** A switch at a time, and its runs. */
export interface TimedSwitch extends Thrown {
  readonly outcome: TrialOutcome;
  /** Whether it did not help when it was set earlier. */
  readonly isOnlyLater: boolean;
}

/** The runs with which the times of switches are compared. */
export interface Rehearsal extends Moments {
  /** The outcome without action. */
  readonly unchanged: TrialOutcome;
  /** Whether runs are short enough to try each switch during each disturbance. */
  readonly isThorough: boolean;
  /** Undefined if switches cannot be thrown at these times. */
  run(...all: readonly Thrown[]): Promise<TrialOutcome | undefined>;
}

/** The best of the times at which a switch may be thrown, and thrown back; undefined if the scenario refuses the switch. */
export async function bestTime(rehearsal: Rehearsal, one: Switch): Promise<TimedSwitch | undefined> {
  const { beginsMs, lossesMs, ends, disturbances, unchanged, isThorough } = rehearsal;
  const first = await rehearsal.run({ switch: one, atMs: beginsMs });
  if (first === undefined) return undefined;
  let best: TimedSwitch = { switch: one, atMs: beginsMs, outcome: first, isOnlyLater: false };
  const attempt = async (atMs: number, backMs?: number) => {
    const outcome = await rehearsal.run({ switch: one, atMs, backMs });
    const isOnlyLater =
      outcome !== undefined && atMs === lossesMs && atMs > beginsMs && isHelp(first, outcome);
    const next = outcome && { switch: one, atMs, backMs, outcome, isOnlyLater };
    if (next && isBetter(rehearsal, best, next)) best = next;
  };
  if (first.isSameAs(unchanged) && one.for === undefined) return best;
  if (!isHelp(unchanged, first) && lossesMs > beginsMs) await attempt(lossesMs);
  for (const backMs of ends) await attempt(best.atMs, backMs);
  for (const { atMs, backMs } of disturbances) {
    if (atMs > best.atMs && effectOf(unchanged, best.outcome).does !== "nothing")
      await attempt(atMs, best.backMs);
    if (isThorough) await attempt(atMs, backMs);
  }
  if (isThorough && best.backMs === undefined && isHelp(unchanged, best.outcome))
    for (const endMs of ends) await attempt(best.atMs, endMs + DRAIN_MS);
  return best;
}

/** Of two times that help alike, that of a later disturbance is better, or that with fewer degraded answers. */
function isBetter({ unchanged, disturbances }: Rehearsal, best: TimedSwitch, next: TimedSwitch): boolean {
  const before = best.outcome;
  const after = next.outcome;
  const was = effectOf(unchanged, before);
  const is = effectOf(unchanged, after);
  const isAtDisturbance = disturbances.some(({ atMs }) => atMs === next.atMs);
  // A warning against a switch is about its best time.
  if (is.does !== "helps")
    return (
      was.does === "harms" &&
      is.does === "harms" &&
      isAtDisturbance &&
      is.saved.length >= was.saved.length &&
      isHelp(before, after)
    );
  if (was.does !== "helps" || isHelp(before, after)) return true;
  const isForLater =
    next.atMs > best.atMs &&
    !disturbances.some(({ atMs, backMs = 0 }) => atMs === best.atMs && backMs > next.atMs);
  const isMilder = after.totalOf("degraded") < (1 - WORTH) * before.totalOf("degraded");
  return isAsGood(before, after) && (isForLater || isMilder || reducedImpacts(before, after).length > 0);
}

/** The last spike that begins before the first losses, in whole seconds. */
function lastSpike(scenario: Scenario, result: Result): Span | undefined {
  const [outage] = mainOutagesOf(result);
  const spikes = curvesOf(scenario.traffic)
    .flatMap(([, curve]) => trafficPartsOf(curve))
    .filter(
      ({ fromMs }) =>
        fromMs > result.clock.fromMs && fromMs <= (outage ? outage.fromMs + LEAD_MS : result.clock.toMs),
    );
  const last = greatest(spikes, ({ fromMs }) => fromMs);
  return last && { fromMs: 1000 * Math.floor(last.fromMs / 1000), toMs: 1000 * Math.ceil(last.toMs / 1000) };
}
