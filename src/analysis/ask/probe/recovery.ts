import type { Result } from "../../../result/result.ts";
import {
  RECOVERY_FORMAT,
  RECOVERY_VERSION,
  type RecoveryProbe,
  type RecoveryTry,
  type Trigger,
} from "../../../result/schema/recovery-probe.ts";
import { coreStepsOf } from "../../../result/steps.ts";
import { isBad } from "../../../run/recovery/recovered.ts";
import { peakRpsIn } from "../../../scenario/checks/traffic.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { curvesOf, endOfRound } from "../../../scenario/parts/traffic.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { findBoundary } from "../../search/limit/boundary.ts";

/** A period is good if at least this share of its core requests is answered. */
const GOOD_SHARE = 0.99;
/** Length of a period in which responses are counted [ms]. */
const PERIOD_MS = 5000;
/** The system has recovered after this number of good periods in a row, which have to last until the traffic ends. */
const GOOD_PERIODS = 3;
/** Minimum time after the trigger [ms]. */
const LEFT_MIN_MS = 30_000;
/** Loads to try until the outcome changes, as factors on the scenario's own. */
const LOADS = { up: [2, 4, 8], down: [1 / 2, 1 / 4, 1 / 8, 1 / 16] };
/** The search ends when the two loads at the limit differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.1;

/** The *trigger* to probe, which is the last fault or spike to end; or, as text, what the scenario lacks. */
export function probedTrigger(scenario: Scenario, fromMs: number, toMs: number): Trigger | string {
  const trigger = lastTrigger(scenario, fromMs, toMs);
  if (trigger === undefined) return "a fault or spike that ends within the run, before the traffic does";
  if (toMs - trigger.overMs >= LEFT_MIN_MS) return trigger;
  return `traffic for at least 30 s after the end of "${trigger.name}"`;
}

/**
 * Finds whether requests are answered again after a trigger, how long that takes, and from which load on they are not. It runs the scenario's own
 * load, then doubles or halves it until the outcome changes, then bisects.
 *
 * @param firstResult the result at the scenario's own load
 * @param runAt runs another scenario
 */
export async function probeRecovery(
  scenario: Scenario,
  trigger: Trigger,
  firstResult: Result,
  runAt: (scenario: Scenario) => Promise<Result>,
  onTry: (tried: RecoveryTry) => void = () => {},
): Promise<RecoveryProbe> {
  const untilMs = firstResult.clock.toMs;
  const tries: RecoveryTry[] = [];
  const record = (factor: number, result: Result): boolean => {
    const tried = { factor, afterMs: recoveredAfterMs(result, trigger.overMs) };
    tries.push(tried);
    onTry(tried);
    return tried.afterMs !== null;
  };
  const recoversAt = async (factor: number) =>
    record(factor, await runAt(withLoad(scenario, factor, trigger.varied)));
  const { holds, fails } = await findBoundary(record(1, firstResult), recoversAt, {
    ...LOADS,
    close: BRACKET_RATIO_MAX,
  });
  tries.sort((a, b) => a.factor - b.factor);
  const rps = steadyRps(scenario, (trigger.overMs + untilMs) / 2);
  return {
    format: RECOVERY_FORMAT,
    version: RECOVERY_VERSION,
    trigger,
    untilMs,
    steadyRps: rps,
    tries,
    holds,
    fails,
  };
}

/** Time from `overMs` to the end of the last period with too many errors [ms]; null if too few good periods follow it before the traffic ends. */
export function recoveredAfterMs(result: Result, overMs: number): number | null {
  const { fromMs, stepWindowMs } = result.series;
  const windowsPerPeriod = PERIOD_MS / stepWindowMs;
  const firstWindow = Math.round((overMs - fromMs) / stepWindowMs);
  const periodCount = Math.floor((result.clock.toMs - overMs) / PERIOD_MS);
  let periodsUntilRecovery = 0;
  for (let period = 0; period < periodCount; period++) {
    const fromWindow = firstWindow + period * windowsPerPeriod;
    const toWindow = firstWindow + (period + 1) * windowsPerPeriod;
    if (hasTooManyErrors(result, fromWindow, toWindow)) periodsUntilRecovery = period + 1;
  }
  const goodPeriods = periodCount - periodsUntilRecovery;
  return goodPeriods < GOOD_PERIODS ? null : periodsUntilRecovery * PERIOD_MS;
}

/** Judges the core requests that ended in these windows of the result's time series. */
function hasTooManyErrors(result: Result, fromWindow: number, toWindow: number): boolean {
  let successes = 0;
  let requests = 0;
  for (const requestType of coreStepsOf(result)) {
    const { full, degraded, refused, failed } = result.series.steps[requestType];
    for (let i = fromWindow; i < toWindow; i++) {
      const responses = (full[i] ?? 0) + (degraded[i] ?? 0);
      successes += responses;
      requests += responses + (refused[i] ?? 0) + (failed[i] ?? 0);
    }
  }
  return isBad(successes, requests, GOOD_SHARE);
}

/** The last fault to end between fromMs and toMs, or else the last spike. */
export function lastTrigger(scenario: Scenario, fromMs: number, toMs: number): Trigger | undefined {
  const faults: Trigger[] = [];
  for (const { name, kind, at, for: lastsMs } of activeFaults(scenario))
    if (lastsMs !== undefined) faults.push({ name: name ?? kind, overMs: at + lastsMs, varied: "traffic" });
  const spikes = curvesOf(scenario.traffic)
    .flatMap(([, curve]) => curve.rounds)
    .map(({ name, at, frames }) => ({
      name,
      overMs: endOfRound({ at, frames }),
      varied: "background" as const,
    }));
  return latestTrigger(faults, fromMs, toMs) ?? latestTrigger(spikes, fromMs, toMs);
}

function latestTrigger(triggers: readonly Trigger[], fromMs: number, toMs: number): Trigger | undefined {
  return triggers
    .filter(({ overMs }) => fromMs < overMs && overMs < toMs)
    .sort((a, b) => b.overMs - a.overMs)[0];
}

/** Multiplies the load that the probe varies. */
export function withLoad(scenario: Scenario, factor: number, varied: Trigger["varied"]): Scenario {
  const changed = structuredClone(scenario);
  const { traffic } = changed;
  traffic.load = (traffic.load ?? 1) * factor;
  // A spike that is the trigger keeps its height.
  if (varied === "background")
    for (const [, { rounds }] of curvesOf(traffic))
      for (const { frames } of rounds) for (const frame of frames) frame.rate /= factor;
  return changed;
}

/** Steady requests a second at a moment; in the gala, only shakes. */
export function steadyRps(scenario: Scenario, atMs: number): number {
  const { traffic } = scenario;
  const curves = curvesOf(traffic).filter(([name]) => name === "shake" || hasOnlyCustomRequests(scenario));
  const steady = curves.map(([, curve]) => ({ ...curve, rounds: [] }));
  return (traffic.load ?? 1) * peakRpsIn(steady, atMs, atMs);
}
