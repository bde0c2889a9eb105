import { greatest, groups } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { mergedSpans } from "../../result/span.ts";
import { searchSteadyMs } from "../../run/recovery/recovered.ts";
import { activeFaults, hasAutoscaling, isWithin } from "../../scenario/names.ts";
import { curvesOf, endOfRound } from "../../scenario/parts/traffic.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { peakRateOf, type Round, rateAt, rateIn } from "../experiment/traffic.ts";

const SECOND_MS = 1000;
/** Time before the fault; longer for systems that must first scale up [ms]. */
const QUIET_MS = 80 * SECOND_MS;
const SCALING_MS = 300 * SECOND_MS;
/** Runs begin at multiples of this, after a minute of warm-up. */
const GRID_MS = 5 * SECOND_MS;
const WARM_UP_MS = 60 * SECOND_MS;
/** An action that outlasts the scenario's run by this time counts as permanent [ms]. */
const LASTING_MS = 300 * SECOND_MS;
/** A backlog is followed for this time at most [ms]. */
const FOLLOWED_MS = 4 * 3600 * SECOND_MS;

/** Faults that begin and end together, or a scenario's spike. */
export interface Disturbance {
  readonly kind: "faults" | "rush";
  readonly faults: readonly Fault[];
  readonly atMs: number;
  readonly lastsMs: number;
  /** Whether the period has another spike, at another time. */
  readonly isOneOfSeveral?: boolean;
  /** Whether the traffic of its start goes on, even if the end of the run is busier. */
  readonly isHeldAtStart?: boolean;
}

/** The faults within a period, grouped by their start and duration. Without any, its highest spike. */
export function disturbancesOf(scenario: Scenario, fromMs: number, toMs: number): Disturbance[] {
  // A rolling update has no duration of its own.
  const faults = activeFaults(scenario)
    .filter((fault) => !hasTrait(fault, "restarts servers") || fault.batches !== undefined)
    .filter(({ at, for: lasts }) =>
      isWithin(at, lasts === undefined ? undefined : at + lasts, { fromMs, toMs }),
    );
  if (faults.length === 0) return highestSpike(scenario, fromMs, toMs);
  const durationOf = (fault: Fault) => fault.for ?? toMs - fault.at;
  return groups(faults, ({ at }) => at, durationOf).flatMap(([atMs, byDuration]) =>
    byDuration.map(([lastsMs, faults]) => ({ kind: "faults", faults, atMs, lastsMs }) as const),
  );
}

/** Empty if the period has no spike. Those of the file (`rounds`) that overlap count as one. */
function highestSpike(scenario: Scenario, fromMs: number, toMs: number): Disturbance[] {
  const rounds = curvesOf(scenario.traffic)
    .flatMap(([, { rounds }]) => rounds)
    .filter((round) => round.at >= fromMs && endOfRound(round) <= toMs);
  const spikes = mergedSpans(rounds.map((round) => ({ fromMs: round.at, toMs: endOfRound(round) })));
  const highest = greatest(spikes, (spike) => peakRateOf(scenario, spike.fromMs, spike.toMs));
  if (highest === undefined) return [];
  const atMs = highest.fromMs;
  const lastsMs = highest.toMs - highest.fromMs;
  return [{ kind: "rush", faults: [], atMs, lastsMs, isOneOfSeveral: spikes.length > 1 }];
}

/** The moment whose traffic goes on: the start of the disturbance, or the end of the run if that is busier after a fault. */
function heldAtOf(scenario: Scenario, { kind, atMs, isHeldAtStart }: Disturbance): number {
  const endMs = scenario.run.to - 1;
  return kind === "faults" && !isHeldAtStart && rateAt(scenario, endMs) > rateAt(scenario, atMs)
    ? endMs
    : atMs;
}

/** First attempts a second at load 1: the steady traffic, or the peak of the spike. */
export function ownRateOf(scenario: Scenario, disturbance: Disturbance): number {
  const { kind, atMs, lastsMs } = disturbance;
  return kind === "faults"
    ? rateAt(scenario, heldAtOf(scenario, disturbance))
    : peakRateOf(scenario, atMs, atMs + lastsMs);
}

/**
 * A run that shows whether the system recovers from a disturbance of some duration: a quiet time, the disturbance, and hours to recover. All
 * other traffic stays as it was at one moment of the scenario.
 *
 * @param load multiplies all traffic during faults, or else the height of the spike
 * @param steadyMs how long the system must stay well afterwards
 */
export function runOf(
  scenario: Scenario,
  disturbance: Disturbance,
  load: number,
  lastsMs: number,
  steadyMs = searchSteadyMs(scenario),
) {
  const quietMs = hasAutoscaling(scenario) ? SCALING_MS : QUIET_MS;
  // A run cannot begin before its scenario, so an early fault is moved.
  const fromMs = Math.max(WARM_UP_MS, Math.floor((disturbance.atMs - quietMs) / GRID_MS) * GRID_MS);
  const atMs = fromMs + quietMs;
  const overMs = Math.ceil(atMs + lastsMs);
  const toMs = overMs + steadyMs + FOLLOWED_MS;

  const changed = structuredClone(scenario);
  const { traffic } = changed;
  const isOfFaults = disturbance.kind === "faults";
  const heldMs = heldAtOf(scenario, disturbance);
  traffic.load = (traffic.load ?? 1) * (isOfFaults ? load : 1);
  for (const [, curve] of curvesOf(traffic)) {
    curve.background = heldPeriods(curve.background, heldMs, toMs);
    if (curve.measured !== undefined) curve.measured = heldPeriods(curve.measured, heldMs, toMs);
    if (isOfFaults) curve.rounds = heldRounds(curve.rounds, heldMs, toMs);
    else {
      const ofSpike = curve.rounds.filter((round) => lastsMs > 0 && isPartOf(disturbance, round));
      curve.rounds = ofSpike.map((round) => stretchedRound(round, disturbance, atMs, lastsMs, load));
    }
  }
  changed.faults = stretchedFaults(disturbance, atMs, lastsMs);
  changed.actions = actionsInForce(changed, disturbance.atMs, fromMs);
  changed.budgets = [];
  return { scenario: changed, fromMs, toMs, disturbance: { atMs, overMs, steadyMs } };
}

/** The periods of traffic that include the moment `heldMs`, each extended to the whole run. */
function heldPeriods<Period extends { from: number; to: number }>(
  periods: readonly Period[],
  heldMs: number,
  toMs: number,
): Period[] {
  return periods
    .filter(({ from, to }) => from <= heldMs && heldMs < to)
    .map((period) => ({ ...period, from: 0, to: toMs }));
}

/** The spikes that are under way at the moment `heldMs`, each with its rate of that moment for the whole run. */
function heldRounds(rounds: readonly Round[], heldMs: number, toMs: number): Round[] {
  const held: Round[] = [];
  for (const round of rounds) {
    const rate = rateIn(round, heldMs) as Round["frames"][number]["rate"];
    const frames = [0, toMs].map((after) => ({ after, rate, approach: "linear" as const }));
    if (rate > 0) held.push({ ...round, at: 0, frames });
  }
  return held;
}

/** Actions that operators took before the disturbance stay in force for the whole run, unless they end soon. */
function actionsInForce(
  { actions, run }: Scenario,
  disturbedMs: number,
  fromMs: number,
): Scenario["actions"] {
  return actions
    .filter(
      ({ at, for: lasts = Number.POSITIVE_INFINITY }) =>
        at <= disturbedMs && at + lasts > run.to + LASTING_MS,
    )
    .map(({ for: _, ...action }) => ({ ...action, at: Math.min(action.at, fromMs) }));
}

/** The scenario's own run, with a disturbance of another duration. */
export function ownRunWith(scenario: Scenario, disturbance: Disturbance, lastsMs: number): Scenario {
  const { kind, atMs, faults } = disturbance;
  if (kind === "faults") {
    const others = scenario.faults.filter((fault) => !faults.includes(fault));
    // For a duration of 0, the faults are turned off, not removed, because budgets may refer to them.
    const varied =
      lastsMs === 0
        ? faults.map((fault) => ({ ...fault, off: true }))
        : stretchedFaults(disturbance, atMs, lastsMs);
    return { ...scenario, faults: [...others, ...varied] };
  }
  const changed = structuredClone(scenario);
  for (const [, curve] of curvesOf(changed.traffic))
    curve.rounds = curve.rounds.map((round) =>
      isPartOf(disturbance, round) ? stretchedRound(round, disturbance, atMs, lastsMs, 1) : round,
    );
  return changed;
}

/** The faults of a disturbance with another start and duration; none if it lasts for no time. */
const stretchedFaults = ({ faults }: Disturbance, atMs: number, lastsMs: number): Fault[] =>
  lastsMs === 0 ? [] : faults.map((fault) => ({ ...fault, at: atMs, for: Math.max(1, lastsMs) }));

const isPartOf = ({ atMs, lastsMs }: Disturbance, { at }: Round): boolean =>
  at >= atMs && at <= atMs + lastsMs;

/** A round of a spike with another start, duration and height. */
function stretchedRound(
  round: Round,
  disturbance: Disturbance,
  atMs: number,
  lastsMs: number,
  load: number,
): Round {
  const stretchMs = (ms: number) => (ms * lastsMs) / disturbance.lastsMs;
  const frames = round.frames.map((frame) => ({
    ...frame,
    after: stretchMs(frame.after),
    rate: frame.rate * load,
  }));
  return { ...round, at: atMs + stretchMs(round.at - disturbance.atMs), frames };
}
