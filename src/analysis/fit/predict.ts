import { extent, mean, sum } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { AtRest } from "./at-rest.ts";
import {
  type Dashboard,
  type Gauge,
  isShareLost,
  logLatencyRatio,
  measuredIn,
  simulatedOver,
} from "./dashboard.ts";
import { MissingMeasurementError, type Play } from "./play.ts";
import { countIn, type Latency, type Stretch } from "./stretches.ts";

/** A metric of the peak, predicted and measured. */
export interface PredictedFigure {
  readonly name: string;
  readonly unit: string;
  readonly predicted: number;
  /** The lowest and highest prediction of single seeds, which differ near a limit. */
  readonly least: number;
  readonly most: number;
  readonly measured: number;
  /** The measured value at low load; undefined if only the peak has it. */
  readonly quiet: number | undefined;
}

/** The verdict on a prediction. */
export type Verdict =
  /** Latencies did not rise during the peak, as predicted, so no limit was tested. */
  | { readonly kind: "untested" }
  /** The model matches the measurements at `traffic` times the real traffic. Above 1, it saturates too late. */
  | { readonly kind: "tested"; readonly traffic: number }
  /** Even twice the traffic does not explain the measurements. */
  | { readonly kind: "limit missing" }
  /** Even half the traffic does not explain the measurements. */
  | { readonly kind: "limit too low" };

export interface Forecast {
  readonly figures: readonly PredictedFigure[];
  readonly verdict: Verdict;
  readonly runs: readonly Result[];
}

/** A prediction is trusted if its error, as a share of the traffic, is at most this. */
export const TRUSTED = 0.1;
/** A latency has risen if it exceeds that of the quiet period by these factors: for the median, and for a high quantile. */
const RISE_FACTOR = { median: 1.2, tail: 1.5 };
/** A smaller error rate may be chance. */
const ERROR_RATE_MIN = 0.01;
const SEEDS = 3;
/** Model and measurement count as equal within these differences. Those of latencies are logarithms of ratios. */
const TOLERANCE = { errorRate: 0.005, median: 0.1, tail: 0.25, cpu: 0.02, shareOfCpu: 0.1 };
/** Higher CPU use does not grow with the load any more. */
const CPU_SATURATED = 0.95;
/** Factors by which the traffic is changed until the model matches the measurements. */
const TRAFFIC_FACTORS = [1.05, 1.1, 1.2, 1.4, 2];
const BISECTIONS = 2;

/** What was measured on the real system. */
interface Measurements {
  readonly peak: Stretch;
  readonly quiet: Stretch;
  /** Returns a metric's value at low load. */
  readonly atRest: AtRest;
  readonly latencies: readonly Latency[];
}

/** Returns how much more saturated the model is in these runs than the real system: negative if less, 0 if they match. */
type SaturationGap = (runs: readonly Result[]) => number;

/**
 * Simulates the peak and compares it with the measurements. The error is expressed as the change of traffic that would make both match,
 * because near a limit a little more traffic can double a latency.
 */
export async function predict(
  scenario: Scenario,
  dashboard: Dashboard,
  measurements: Measurements,
  play: Play,
): Promise<Forecast> {
  const { peak, latencies } = measurements;
  const runs = await play(scenario, peak, SEEDS);
  const compare = (gauges: readonly Gauge[]) =>
    gauges.map((gauge) => figureOf(gauge, runs, measurements)).filter((figure) => figure !== undefined);
  const errorGauges = dashboard.gauges.filter(isShareLost);
  const latencyFigures = compare(latencies.flatMap(({ all }) => all));
  const errorFigures = compare(errorGauges).filter(
    ({ predicted, measured }) => Math.max(predicted, measured) > ERROR_RATE_MIN / 2,
  );
  const cpuFigures = compare(dashboard.gauges.filter(({ what }) => what === "coresUtilisation"));
  const figures = [...latencyFigures, ...errorFigures, ...cpuFigures];

  // Far below saturation, only CPU use shows how much more load the servers take.
  const wrongCpu = cpuFigures.find(isCpuMispredicted);
  if (wrongCpu !== undefined)
    return { figures, verdict: { kind: "tested", traffic: trafficByCpu(wrongCpu) }, runs };

  const gapOf = saturationGap(runs, errorGauges, measurements);
  if (gapOf !== "no sign of saturation") {
    const runAt = (load: number) => play(withLoad(scenario, load), peak, 1);
    return { figures, verdict: await findMatchingTraffic(runs, gapOf, runAt), runs };
  }
  if (latencyFigures.length > 0) return { figures, verdict: { kind: "untested" }, runs };
  throw new MissingMeasurementError(
    "no latency of the busiest period could be compared: export the latencies of the peak, too",
  );
}

/** A metric at the peak; undefined unless it was both measured and simulated. */
function figureOf(
  gauge: Gauge,
  runs: readonly Result[],
  { peak, atRest }: Measurements,
): PredictedFigure | undefined {
  const measured = measuredIn(peak.rows, gauge);
  const predicted = simulatedOver(runs, gauge, peak);
  if (measured === undefined || predicted === undefined) return undefined;
  const [least = predicted, most = predicted] = extent(runs, (run) => simulatedOver([run], gauge, peak));
  return { name: gauge.name, unit: gauge.unit, predicted, least, most, measured, quiet: atRest(gauge) };
}

/** The factor on the traffic at which the model would use as much CPU as was measured. */
const trafficByCpu = ({ predicted, measured }: PredictedFigure): number =>
  measured / Math.max(predicted, TOLERANCE.cpu);

function isCpuMispredicted(cpu: PredictedFigure): boolean {
  const { predicted, measured } = cpu;
  const isBelowSaturation = Math.max(predicted, measured) < CPU_SATURATED;
  const tolerance = Math.max(TOLERANCE.cpu, TOLERANCE.shareOfCpu * measured);
  const isDifferent = Math.abs(predicted - measured) > tolerance;
  return isBelowSaturation && isDifferent && Math.abs(trafficByCpu(cpu) - 1) > TRUSTED;
}

/** Compares model and real system by their error rates if either has errors, and otherwise by their latencies. */
function saturationGap(
  peakRuns: readonly Result[],
  errorGauges: readonly Gauge[],
  measurements: Measurements,
): SaturationGap | "no sign of saturation" {
  const { peak, atRest } = measurements;
  // Requests that also fail at low load say nothing about saturation.
  const errorRateAtRest = mean(errorGauges, (gauge) => atRest(gauge)) ?? 0;
  const realErrorRate = (mean(errorGauges, (gauge) => measuredIn(peak.rows, gauge)) ?? 0) - errorRateAtRest;
  const errorRateIn = (runs: readonly Result[]) =>
    mean(errorGauges, (gauge) => simulatedOver(runs, gauge, peak)) ?? 0;
  const { gauges, tolerance } = latenciesToCompare(peakRuns, measurements);
  if (gauges.length === 0 && Math.max(realErrorRate, errorRateIn(peakRuns)) < ERROR_RATE_MIN)
    return "no sign of saturation";

  return (runs) => {
    const errorGap = errorRateIn(runs) - realErrorRate;
    if (Math.max(realErrorRate, errorGap) > ERROR_RATE_MIN) return zeroWithin(TOLERANCE.errorRate, errorGap);
    return zeroWithin(tolerance, meanLogLatencyRatio(runs, gauges, peak));
  };
}

const zeroWithin = (tolerance: number, gap: number): number => (Math.abs(gap) < tolerance ? 0 : gap);

/** The latencies that show saturation at the peak: medians if any of them does, and otherwise high quantiles. */
function latenciesToCompare(
  runs: readonly Result[],
  measurements: Measurements,
): { gauges: Gauge[]; tolerance: number } {
  const { latencies, quiet } = measurements;
  const medians: Gauge[] = [];
  const tails: Gauge[] = [];
  for (const { middle, slow } of latencies) {
    const median = figureOf(middle, runs, measurements);
    if (median && (hasRisen(median, RISE_FACTOR.median) || isModelAlwaysTooFast(median)))
      medians.push(middle);
    if (slow === undefined) continue;
    const tail = figureOf(slow, runs, measurements);
    if (tail && hasRisen(tail, RISE_FACTOR.tail)) tails.push(slow);
  }
  if (medians.length > 0)
    return { gauges: medians, tolerance: TOLERANCE.median + samplingError(medians, quiet) };
  return { gauges: tails, tolerance: TOLERANCE.tail + samplingError(tails, quiet) };
}

const hasRisen = ({ predicted, measured, quiet = measured }: PredictedFigure, factor: number): boolean =>
  Math.max(predicted, measured) > factor * quiet;

const isModelAlwaysTooFast = ({ predicted, measured, quiet = measured }: PredictedFigure): boolean =>
  Math.min(measured, quiet) > RISE_FACTOR.median * predicted;

/** By chance, the latencies of n requests differ by about 1 / √n. */
function samplingError(gauges: readonly Gauge[], quiet: Stretch): number {
  const requestTypes = new Set(gauges.map(({ whose }) => whose));
  const requestCount = sum(requestTypes, (type) => countIn(quiet.rows, type));
  return 1 / Math.sqrt(requestCount || 1);
}

/** The logarithm of simulated over measured latency, weighted by the number of requests. */
function meanLogLatencyRatio(runs: readonly Result[], gauges: readonly Gauge[], peak: Stretch): number {
  const requestCount = ({ whose }: Gauge) => countIn(peak.rows, whose);
  const weightedSum = sum(gauges, (gauge) => requestCount(gauge) * logLatencyRatio(runs, gauge, peak));
  return weightedSum / (sum(gauges, requestCount) || 1);
}

/** Raises or lowers the traffic in steps until the gap changes its sign, and then bisects the last step. */
async function findMatchingTraffic(
  peakRuns: readonly Result[],
  gapOf: SaturationGap,
  runAt: (traffic: number) => Promise<Result[]>,
): Promise<Verdict> {
  const firstGap = gapOf(peakRuns);
  // If the measurement lies between two seeds, the prediction counts as exact.
  if (peakRuns.some((run) => gapOf([run]) * firstGap <= 0)) return { kind: "tested", traffic: 1 };

  const needsMoreTraffic = firstGap < 0;
  const hasSameSignAt = async (traffic: number) => gapOf(await runAt(traffic)) * firstGap > 0;
  let beforeMatch = 1;
  for (const factor of TRAFFIC_FACTORS) {
    const traffic = needsMoreTraffic ? factor : 1 / factor;
    if (!(await hasSameSignAt(traffic)))
      return { kind: "tested", traffic: await bisect(beforeMatch, traffic, hasSameSignAt) };
    beforeMatch = traffic;
  }
  return { kind: needsMoreTraffic ? "limit missing" : "limit too low" };
}

/** Estimates the factor at which a test turns from true to false, by geometric means. */
async function bisect(
  trueAt: number,
  falseAt: number,
  test: (factor: number) => Promise<boolean>,
): Promise<number> {
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = Math.sqrt(trueAt * falseAt);
    if (await test(middle)) trueAt = middle;
    else falseAt = middle;
  }
  return Math.sqrt(trueAt * falseAt);
}

const withLoad = (scenario: Scenario, load: number): Scenario => ({
  ...scenario,
  traffic: { ...scenario.traffic, load },
});
