/**
 * Calibrates a scenario's unknown service times against the measurements of a quiet period, by fixed-point iteration. A *time* is one duration
 * in the scenario, such as computing or waiting, and has a lognormal distribution. A *gauge* is a metric on the user's dashboard.
 *
 * Each round has three steps, until simulation and measurements agree:
 * 1. Simulate the period with the current distributions.
 * 2. Adjust the computing times (the *work*) of each service to its measured CPU use: `CpuFit`.
 * 3. Adjust the other times of each request type to its measured latency: `LatencyFit`.
 */
import { max } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Adjustment, type Comparison, sumOfMedians } from "./adjustment.ts";
import { CpuFit, type Measurements } from "./cpu-fit.ts";
import { type Gauge, simulatedOver } from "./dashboard.ts";
import { LatencyFit } from "./latency-fit.ts";
import { MissingMeasurementError, type Play } from "./play.ts";
import type { Latency, Stretch } from "./stretches.ts";
import { type Distributions, type RequestTime, withDistributions } from "./times.ts";
import { withSteadyTraffic } from "./traffic.ts";
import type { UnknownTimes } from "./unknown-times.ts";
import type { Work } from "./work.ts";

const ROUNDS = 10;
/** Number of requests of each type that are simulated with each of `SEEDS` seeds. */
const REQUESTS = 2500;
const SEEDS = 2;
/** Simulation and measurements agree if all relative differences are below this. */
const ERROR_TARGET = 0.015;
/** If even the best round has a larger relative difference, the fit fails. */
const ERROR_MAX = 0.15;
/** A time that is a smaller share of a latency has no visible effect on it. */
const VISIBLE_SHARE = 0.02;
/** If a larger share of the simulated requests fails, overload is given as the reason for a failed fit. */
const FAILED_SHARE_MAX = 0.2;

/** Times of one request that add up: only their sum shows in its latency. */
type Sum = readonly RequestTime[];

export interface Learned {
  readonly distributions: Distributions;
  readonly sums: readonly Sum[];
  /** For each service, the extreme divisions of its work that still explain its CPU use. */
  readonly ranges: ReadonlyMap<string, readonly Work[]>;
  /** Computing time that each service has in a second [ms]. */
  readonly coresMs: ReadonlyMap<string, number>;
}

/**
 * @param play simulates a scenario
 * @param unknown the times to fit, and their first guesses
 * @throws MissingMeasurementError if no times explain the measurements
 */
export async function learn(
  scenario: Scenario,
  quiet: Stretch,
  measurements: Measurements,
  { play, unknown }: { play: Play; unknown: UnknownTimes },
): Promise<Learned> {
  const [steadyScenario, span] = withSteadyTraffic(scenario, quiet, REQUESTS);
  const simulate = async (distributions: Distributions): Promise<Comparison> => {
    const results = await play(withDistributions(steadyScenario, distributions), span, SEEDS);
    return (gauge) => ({
      measured: measurements.atRest(gauge) ?? 0,
      simulated: simulatedOver(results, gauge, span) ?? 0,
    });
  };
  const cpuFit = new CpuFit(scenario, quiet, measurements, unknown.byRequest);
  const steps = [
    ...cpuSteps(measurements.processors, cpuFit),
    ...latencySteps(measurements.latencies, unknown, cpuFit),
  ];
  const fitted = await iterate(unknown.distributions, simulate, steps, measurements.latencies);
  const distributions = withoutNegligibleWaits(fitted, unknown, cpuFit);
  return {
    distributions,
    sums: inseparableSums(distributions, unknown, cpuFit),
    ranges: cpuFit.ranges,
    coresMs: cpuFit.coresMs,
  };
}

/** Adjusts the distributions to the measurements of one service or request type. */
type Step = (distributions: Distributions, compare: Comparison, round: number) => Adjustment;

function cpuSteps(gauges: readonly Gauge[], cpuFit: CpuFit): Step[] {
  return gauges.map((gauge) => (distributions, compare) => cpuFit.adjust(gauge, distributions, compare));
}

function latencySteps(latencies: readonly Latency[], unknown: UnknownTimes, cpuFit: CpuFit): Step[] {
  return latencies.flatMap((latency): Step[] => {
    const times = (unknown.byRequest.get(latency.request) ?? []).filter((time) =>
      unknown.distributions.has(time),
    );
    if (times.length === 0) return [];
    const fit = new LatencyFit(
      latency,
      times,
      times.filter((time) => !cpuFit.determines(time)),
    );
    return [
      (distributions, compare, round) =>
        fit.adjust(distributions, compare, { isEarlyRound: round < ROUNDS / 2 }),
    ];
  });
}

/** Runs rounds until the fit converges. If it never does, returns the distributions whose simulation came closest. */
async function iterate(
  guesses: Distributions,
  simulate: (distributions: Distributions) => Promise<Comparison>,
  steps: readonly Step[],
  latencies: readonly Latency[],
): Promise<Distributions> {
  let current = guesses;
  let best = { error: Number.POSITIVE_INFINITY, distributions: guesses };
  for (let round = 1; round <= ROUNDS; round++) {
    const compare = await simulate(current);
    const { error, distributions: next } = applySteps(steps, current, compare, round);
    if (error < ERROR_TARGET) return next;
    if (error < best.error) best = { error, distributions: current };
    const hasFailed = round === ROUNDS && best.error > ERROR_MAX;
    if (hasFailed) throw new MissingMeasurementError(failureReason(latencies, compare));
    current = next;
  }
  return best.distributions;
}

/** Each step starts from the result of the previous step. The error is the largest of any step. */
function applySteps(
  steps: readonly Step[],
  start: Distributions,
  compare: Comparison,
  round: number,
): Adjustment {
  let distributions = start;
  const errors: number[] = [];
  for (const step of steps) {
    const adjustment = step(distributions, compare, round);
    distributions = adjustment.distributions;
    errors.push(adjustment.error);
  }
  return { distributions, error: max(errors) ?? 0 };
}

/** The unknown times include added waits, for latency that CPU use does not explain. A wait that turns out to be about 0 is removed again. */
function withoutNegligibleWaits(fitted: Distributions, unknown: UnknownTimes, cpuFit: CpuFit): Distributions {
  const kept = new Map(fitted);
  for (const times of unknown.byRequest.values()) {
    const hasMeasuredWork = times.some((time) => fitted.has(time) && cpuFit.determines(time));
    if (!hasMeasuredWork) continue;
    const visibleMs = VISIBLE_SHARE * sumOfMedians(kept, times);
    for (const time of times)
      if (time.isAdded && (kept.get(time)?.median ?? 0) < visibleMs) kept.delete(time);
  }
  return kept;
}

/** The times of each request type in which several were fitted to the latency alone. */
function inseparableSums(fitted: Distributions, unknown: UnknownTimes, cpuFit: CpuFit): Sum[] {
  const isFittedToLatency = (time: RequestTime) => fitted.has(time) && !cpuFit.determines(time);
  return [...unknown.byRequest.values()]
    .map((times) => times.filter(isFittedToLatency))
    .filter((times) => times.length > 1);
}

function failureReason(latencies: readonly Latency[], compare: Comparison): string {
  for (const { middle, request } of latencies) {
    const errorRate: Gauge = { ...middle, name: `${request} errors`, unit: "0..1" };
    if (compare(errorRate).simulated > FAILED_SHARE_MAX)
      return "with service times that explain the latency, the simulated system has errors even in the quietest period. Either the system is nearly saturated then, or part of the latency is waiting time. Export the CPU use of the services as well, to separate CPU time from waiting time";
    const { measured, simulated } = compare(middle);
    if (simulated > measured * (1 + ERROR_MAX))
      return `${middle.name} is ${ms(measured)} in the quietest period, but the scenario already takes ${ms(simulated)} without the times to be fitted${serverSideHint(middle, request)}`;
  }
  return "no service times explain both the latency and the CPU use of the quietest period";
}

/** A latency at the clients includes the network, so a server-side measurement under that name looks too short. */
function serverSideHint(latency: Gauge, request: string): string {
  if (!latency.what.startsWith("client")) return "";
  const column = latency.name.replace(request, `${request} service`);
  return `. If it was measured inside your servers, and not at the users' devices, name the column "${column}"`;
}

const ms = (value: number): string => `${Number(value.toPrecision(2))} ms`;
