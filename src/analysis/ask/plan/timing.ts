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

/** When a switch is turned on (`atMs`), and off again (`backMs`; undefined if it stays on). */
type Times = Omit<Thrown, "switch">;

/** The times at which operators may act, in whole seconds [ms]. */
export interface Moments {
  /** The start of the first disturbance. */
  readonly beginsMs: number;
  /** The time at which requests have been failing for some seconds. */
  readonly lossesMs: number;
  /** The end of the last fault and of the last spike, if they are within the run. */
  readonly ends: readonly number[];
  /** The start and end of each fault and of the last spike, without an end if they outlast the run. */
  readonly disturbances: readonly Times[];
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
  const firstFaultMs = beginOf(scenario, faults, fromMs);
  const lossesMs = firstLossesMs(result) ?? firstFaultMs;
  // If requests fail before any fault, the incident begins with the last action before that, or else with the run.
  const earlierActionsMs = activeActions(scenario)
    .map(({ at }) => at)
    .filter((atMs) => atMs < lossesMs);
  const beginsMs = lossesMs < firstFaultMs ? roundedUp(Math.max(fromMs, ...earlierActionsMs)) : firstFaultMs;

  const faultEndsMs = faults.flatMap(({ incidents }) =>
    incidents.map((i) => endOfFault(result, i)?.value ?? toMs),
  );
  const endsMs = [Math.max(0, ...faultEndsMs)];
  const spans: Span[] = [
    ...disturbancesOf(scenario, fromMs, toMs).map(({ atMs, lastsMs }) => ({
      fromMs: atMs,
      toMs: atMs + lastsMs,
    })),
    ...faults.map((fault) => ({ fromMs: beginOf(scenario, [fault], fromMs), toMs })),
  ];
  const spike = lastSpike(scenario, result);
  if (spike !== undefined) {
    endsMs.push(spike.toMs);
    spans.push(spike);
  }
  return {
    beginsMs,
    lossesMs,
    ends: endsMs.map(roundedUp).filter((ms) => ms > 0 && ms < toMs),
    disturbances: spans.map((span) => ({
      atMs: roundedUp(Math.max(fromMs, span.fromMs)),
      backMs: roundedUp(span.toMs) < toMs ? roundedUp(span.toMs) : undefined,
    })),
  };
}

/** A switch at a time, and its runs. */
export interface TimedSwitch extends Thrown {
  readonly outcome: TrialOutcome;
  /** Whether it did not help when it was turned on earlier. */
  readonly isOnlyLater: boolean;
}

/** The runs with which the times of switches are compared. */
export interface Rehearsal extends Moments {
  /** The outcome without action. */
  readonly unchanged: TrialOutcome;
  /** Whether runs are short enough to try each switch during each disturbance. */
  readonly isThorough: boolean;
  /** Undefined if switches cannot be turned on at these times. */
  run(...switches: readonly Thrown[]): Promise<TrialOutcome | undefined>;
}

/**
 * Finds the best times to turn a switch on and off. It begins with the start of the incident, and tries other times one by one, keeping
 * the best so far. Undefined if the scenario refuses the switch.
 */
export async function bestTime(rehearsal: Rehearsal, candidate: Switch): Promise<TimedSwitch | undefined> {
  const { beginsMs, lossesMs, ends, disturbances, unchanged, isThorough } = rehearsal;
  const atStart = await rehearsal.run({ switch: candidate, atMs: beginsMs });
  if (atStart === undefined) return undefined;
  let best: TimedSwitch = { switch: candidate, atMs: beginsMs, outcome: atStart, isOnlyLater: false };
  // A switch that stays on from the start and changes nothing will change nothing later either.
  if (atStart.isSameAs(unchanged) && candidate.for === undefined) return best;

  const betterOf = async (incumbent: TimedSwitch, { atMs, backMs }: Times): Promise<TimedSwitch> => {
    const outcome = await rehearsal.run({ switch: candidate, atMs, backMs });
    if (outcome === undefined) return incumbent;
    const isOnlyLater = atMs === lossesMs && atMs > beginsMs && isHelp(atStart, outcome);
    const challenger = { switch: candidate, atMs, backMs, outcome, isOnlyLater };
    return isBetter(rehearsal, challenger, incumbent) ? challenger : incumbent;
  };
  // Turn it on only once requests fail.
  if (!isHelp(unchanged, atStart) && lossesMs > beginsMs) best = await betterOf(best, { atMs: lossesMs });
  // Turn it off when the faults or the spike end.
  for (const backMs of ends) best = await betterOf(best, { atMs: best.atMs, backMs });
  // Turn it on for a later disturbance, or only for the duration of one.
  for (const disturbance of disturbances) {
    const hasEffect = effectOf(unchanged, best.outcome).does !== "nothing";
    if (hasEffect && disturbance.atMs > best.atMs)
      best = await betterOf(best, { atMs: disturbance.atMs, backMs: best.backMs });
    if (isThorough) best = await betterOf(best, disturbance);
  }
  // If it still stays on to the end, turn it off once the backlog is gone.
  if (isThorough && best.backMs === undefined && isHelp(unchanged, best.outcome))
    for (const endMs of ends) best = await betterOf(best, { atMs: best.atMs, backMs: endMs + DRAIN_MS });
  return best;
}

/** Times that help more are better. Of two that help alike, the one with less impact wins, or the one that waits for a later disturbance. */
function isBetter(
  { unchanged, disturbances }: Rehearsal,
  challenger: TimedSwitch,
  incumbent: TimedSwitch,
): boolean {
  const before = incumbent.outcome;
  const after = challenger.outcome;
  const oldEffect = effectOf(unchanged, before);
  const newEffect = effectOf(unchanged, after);
  if (oldEffect.does === "harms" && newEffect.does === "harms") {
    // To be fair, the advice against a switch describes the time at which it does the least damage.
    const isAtDisturbance = disturbances.some(({ atMs }) => atMs === challenger.atMs);
    return isAtDisturbance && newEffect.saved.length >= oldEffect.saved.length && isHelp(before, after);
  }
  if (newEffect.does !== "helps") return false;
  if (oldEffect.does !== "helps" || isHelp(before, after)) return true;
  if (!isAsGood(before, after)) return false;

  const isSameDisturbance = disturbances.some(
    ({ atMs, backMs = 0 }) => atMs === incumbent.atMs && backMs > challenger.atMs,
  );
  const isForLaterDisturbance = challenger.atMs > incumbent.atMs && !isSameDisturbance;
  const degradesLess = after.totalOf("degraded") < (1 - WORTH) * before.totalOf("degraded");
  return isForLaterDisturbance || degradesLess || reducedImpacts(before, after).length > 0;
}

/** The last spike that begins before the first errors, in whole seconds. */
function lastSpike(scenario: Scenario, result: Result): Span | undefined {
  const [outage] = mainOutagesOf(result);
  const latestStartMs = outage ? outage.fromMs + LEAD_MS : result.clock.toMs;
  const spikes = curvesOf(scenario.traffic)
    .flatMap(([, curve]) => trafficPartsOf(curve))
    .filter(({ fromMs }) => fromMs > result.clock.fromMs && fromMs <= latestStartMs);
  const last = greatest(spikes, ({ fromMs }) => fromMs);
  return last && { fromMs: 1000 * Math.floor(last.fromMs / 1000), toMs: 1000 * Math.ceil(last.toMs / 1000) };
}
