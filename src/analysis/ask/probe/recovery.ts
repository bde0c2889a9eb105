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

/** A window is good if at least this share of its core requests is answered. */
const GOOD_SHARE = 0.99;
/** Length of a period in which responses are counted [s]. */
const STRETCH_S = 5;
/** The system has recovered after this number of good periods in a row, which have to last until the traffic ends. */
const STRETCHES = 3;
/** Minimum time after the trigger [ms]. */
const LEFT_MIN_MS = 30_000;
/** Loads to try until the outcome changes, as factors on the scenario's own. */
const LOADS = { up: [2, 4, 8], down: [1 / 2, 1 / 4, 1 / 8, 1 / 16] };
/** The search ends when the two loads at the limit differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.1;

/** The trigger to probe, or what the scenario lacks. */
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
 * @param first the result at the scenario's own load
 * @param runAt runs another scenario
 */
export async function probeRecovery(
  scenario: Scenario,
  trigger: Trigger,
  first: Result,
  runAt: (scenario: Scenario) => Promise<Result>,
  onTry: (tried: RecoveryTry) => void = () => {},
): Promise<RecoveryProbe> {
  const untilMs = first.clock.toMs;
  const tries: RecoveryTry[] = [];
  const note = (factor: number, result: Result): boolean => {
    const tried = { factor, afterMs: recoveredAfterMs(result, trigger.overMs) };
    tries.push(tried);
    onTry(tried);
    return tried.afterMs !== null;
  };
  const comesBack = async (factor: number) =>
    note(factor, await runAt(withLoad(scenario, factor, trigger.varied)));
  const { holds, fails } = await findBoundary(note(1, first), comesBack, {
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

/** Time from overMs to the end of the last bad stretch within the traffic [ms]; null if the traffic ends with one. */
export function recoveredAfterMs(result: Result, overMs: number): number | null {
  const { series, clock } = result;
  const { fromMs, stepWindowMs, steps } = series;
  const perStretch = (STRETCH_S * 1000) / stepWindowMs;
  const first = Math.round((overMs - fromMs) / stepWindowMs);
  const stretches = Math.floor((clock.toMs - overMs) / (STRETCH_S * 1000));
  let lastBad = -1;
  for (let stretch = 0; stretch < stretches; stretch++) {
    let good = 0;
    let ended = 0;
    for (const { full, degraded, refused, failed } of coreStepsOf(result).map((step) => steps[step])) {
      for (let i = first + stretch * perStretch; i < first + (stretch + 1) * perStretch; i++) {
        const answered = (full[i] ?? 0) + (degraded[i] ?? 0);
        good += answered;
        ended += answered + (refused[i] ?? 0) + (failed[i] ?? 0);
      }
    }
    if (isBad(good, ended, GOOD_SHARE)) lastBad = stretch;
  }
  if (lastBad >= stretches - STRETCHES) return null;
  return (lastBad + 1) * STRETCH_S * 1000;
}

/** The last fault to end between fromMs and toMs, or else the last round. */
export function lastTrigger(scenario: Scenario, fromMs: number, toMs: number): Trigger | undefined {
  const faults = activeFaults(scenario).flatMap(({ name, kind, at, for: lasts }) =>
    lasts === undefined ? [] : [{ name: name ?? kind, overMs: at + lasts, varied: "traffic" as const }],
  );
  const all = curvesOf(scenario.traffic).flatMap(([, curve]) => curve.rounds);
  const rounds = all.map(({ name, at, frames }) => ({
    name,
    overMs: endOfRound({ at, frames }),
    varied: "background" as const,
  }));
  return latestTrigger(faults, fromMs, toMs) ?? latestTrigger(rounds, fromMs, toMs);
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
