import { extent, max, min } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type AtRest, figuresAtRest } from "./at-rest.ts";
import { type Crowding, crowdingOf } from "./crowding.ts";
import { type Dashboard, type Gauge, isShareLost, measuredIn, simulatedOver } from "./dashboard.ts";
import { type Learned, learn } from "./learn.ts";
import { MissingMeasurementError, NEEDED_LOADS, type Play } from "./play.ts";
import { type Forecast, predict, TRUSTED } from "./predict.ts";
import { splits } from "./split.ts";
import {
  busiest,
  countIn,
  type Latency,
  quietest,
  type Stretch,
  shoulder,
  withoutPeak,
} from "./stretches.ts";
import { type Distributions, type RequestTime, withDistributions } from "./times.ts";
import { unknownTimes } from "./unknown-times.ts";

/** Required columns are missing. The message names them. */
export class MissingColumnsError extends Error {}

/** The range of a peak latency that the data allow, because the data do not determine all times. */
export interface Range {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly measured: number;
  /** The times that the data do not determine. */
  readonly between: readonly RequestTime[];
  readonly runs: readonly Result[];
}

export interface Fit {
  readonly quiet: Stretch;
  readonly peak: Stretch;
  readonly latencies: readonly Latency[];
  /** Whether an earlier period with as little load was ignored because its latencies were higher, as after a start. */
  readonly isAfterSlower: boolean;
  /** The prediction of the file as it was; only if it was fitted before, or has no unknown times. */
  readonly before?: Forecast;
  /** The fitted times and the prediction with them; undefined if the file was right as it was. */
  readonly learned?: Pick<Learned, "distributions" | "ranges"> & {
    readonly crowding: readonly Crowding[];
    readonly outcome: Forecast | Range;
  };
}

/** Minimum ratio of the peak's load to that of the quiet period. With less, a prediction proves nothing. */
const PEAK_FACTOR_MIN = 1.3;
/** Limits for a quiet period: its error rate, its CPU use, and the ratio of its highest to its lowest latency. */
const QUIET_MAX = { errorRate: 0.01, cpu: 0.8, latencyRatio: 1.6 };
/** With fewer requests in a row, their latency varies by chance. */
const REQUESTS_PER_ROW_MIN = 100;
/** If the undetermined times change a latency by more than this factor, there is no prediction. */
const UNCERTAINTY_MAX = 1.5;

export const isTrusted = ({ verdict }: Forecast): boolean =>
  verdict.kind === "untested" || (verdict.kind === "tested" && Math.abs(verdict.traffic - 1) <= TRUSTED);

/** The two periods of the export that a fit uses, and what was measured in them. */
interface Measurements extends Pick<Fit, "quiet" | "peak" | "latencies" | "isAfterSlower"> {
  /** Returns a metric's value at low load. */
  readonly atRest: AtRest;
}

interface FitOptions {
  /** Simulates a scenario. */
  readonly play: Play;
  /** Whether a time is a guess, or was fitted before. */
  readonly isUnknown: (time: RequestTime) => boolean;
  /** Whether the file has times that were fitted before. */
  readonly wasFitted: boolean;
}

/**
 * Fits a scenario's unknown times to a quiet period of the measurements, and tests them by predicting the peak, which the fit has not seen.
 * A file that was fitted before is tested first, and fitted again only if its prediction is wrong.
 *
 * @param scenario the scenario with the traffic of the export
 * @throws MissingColumnsError, or MissingMeasurementError if the data allow no prediction
 */
export async function fitAndPredict(
  scenario: Scenario,
  dashboard: Dashboard,
  options: FitOptions,
): Promise<Fit> {
  const measurements = choosePeriods(scenario, dashboard);
  const predictAsWritten = () => predict(scenario, dashboard, measurements, options.play);
  const before = options.wasFitted ? await predictAsWritten() : undefined;
  if (before !== undefined && isTrusted(before)) return { ...measurements, before };

  const learned = await fitTimes(scenario, dashboard, measurements, options);
  if (learned === "no unknown times")
    return { ...measurements, before: before ?? (await predictAsWritten()) };
  return before === undefined ? { ...measurements, learned } : { ...measurements, before, learned };
}

function choosePeriods(scenario: Scenario, dashboard: Dashboard): Measurements {
  const latencies = latenciesIn(dashboard, Object.keys(scenario.requests ?? {}));
  const peak = busiest(dashboard);
  const quietPeriod = quietest(dashboard, latencies, peak);
  const quietLoad = quietPeriod?.quiet.load ?? Math.min(...dashboard.rows.map(({ load }) => load));
  if (peak.load < PEAK_FACTOR_MIN * quietLoad)
    throw new MissingMeasurementError(
      `the busiest period has only ${(peak.load / quietLoad).toFixed(1)} times the load of the quietest. That is too little to test a prediction: ${NEEDED_LOADS}`,
    );
  if (quietPeriod === undefined)
    throw new MissingMeasurementError(
      `no period of steady low load is long enough, with enough requests of each type: ${NEEDED_LOADS}`,
    );
  const atRest = figuresAtRest(quietPeriod.quiet, withoutPeak(dashboard, peak));
  return { ...quietPeriod, peak, latencies, atRest };
}

/** Fits the times without the peak, and predicts the peak. If that prediction is good, a second fit may use the CPU use of the peak, too. */
async function fitTimes(
  scenario: Scenario,
  dashboard: Dashboard,
  measurements: Measurements,
  { play, isUnknown }: FitOptions,
): Promise<NonNullable<Fit["learned"]> | "no unknown times"> {
  const { quiet, peak, latencies, atRest } = measurements;
  checkQuiet(dashboard, quiet, latencies);
  const cpuGauges = dashboard.gauges.filter(({ what }) => what === "coresUtilisation");
  const unknown = unknownTimes(scenario, isUnknown, {
    measured: latencies.map(({ request }) => request),
    processors: cpuGauges.map(({ whose }) => whose),
  });
  const gauges = { latencies, processors: cpuGauges, atRest };
  let fit = await learn(
    scenario,
    quiet,
    { ...gauges, rows: withoutPeak(dashboard, peak) },
    { play, unknown },
  );
  if (fit.distributions.size === 0) return "no unknown times";

  const { distributions, outcome } = await predictWithFit(scenario, dashboard, measurements, fit, play);
  fit = { ...fit, distributions };
  const isGood = "verdict" in outcome && isTrusted(outcome);
  if (isGood && cpuGauges.length > 0)
    fit = await learn(
      scenario,
      quiet,
      { ...gauges, rows: dashboard.rows },
      { play, unknown: { ...unknown, distributions } },
    );

  const fittedScenario = withDistributions(scenario, fit.distributions);
  const crowding = crowdingOf(fittedScenario, dashboard, { latencies, atRest, coresMs: fit.coresMs });
  return { distributions: fit.distributions, ranges: fit.ranges, crowding, outcome };
}

/**
 * At low load, a latency shows only the sum of a request's times, and not how it is split among them. The prediction uses the most likely
 * split. If other possible splits give very different peaks, the outcome is their range instead.
 */
async function predictWithFit(
  scenario: Scenario,
  dashboard: Dashboard,
  measurements: Measurements,
  fit: Learned,
  play: Play,
): Promise<{ distributions: Distributions; outcome: Forecast | Range }> {
  const { peak, latencies } = measurements;
  let { distributions } = fit;
  if (fit.sums.length > 0) {
    const { likely, extremes } = await splits(scenario, shoulder(dashboard, peak), {
      latencies,
      learned: fit,
      play,
    });
    distributions = likely;
    const runsBySplit = await Promise.all(
      extremes.map((split) => play(withDistributions(scenario, split), peak, 1)),
    );
    const range = widestRange(runsBySplit, measurements, fit);
    if (range.to > UNCERTAINTY_MAX * range.from) return { distributions, outcome: range };
  }
  return {
    distributions,
    outcome: await predict(withDistributions(scenario, distributions), dashboard, measurements, play),
  };
}

/** The latency at the peak that differs most between the splits. */
function widestRange(
  runsBySplit: readonly Result[][],
  { peak, latencies }: Measurements,
  { sums }: Learned,
): Range {
  const ranges = latencies.map(({ middle: gauge }) => {
    const predictions = runsBySplit.map((runs) => simulatedOver(runs, gauge, peak) ?? 0);
    const measured = measuredIn(peak.rows, gauge) ?? 0;
    return { name: gauge.name, from: min(predictions) ?? 0, to: max(predictions) ?? 0, measured };
  });
  const widest = ranges.reduce((a, b) => (b.to / b.from > a.to / a.from ? b : a));
  return { ...widest, between: sums.flat(), runs: runsBySplit.flat() };
}

/** The latencies from which the times of each request type are fitted. @throws MissingColumnsError if there are none */
function latenciesIn(
  { gauges, rows, leftOut }: Dashboard,
  [exampleType = "shake"]: readonly string[],
): Latency[] {
  const ignoredColumns = leftOut
    .slice(0, 3)
    .map((reason) => `\n  ${reason}`)
    .join("");
  if (rows.length === 0)
    throw new MissingColumnsError(
      `found no request rate, expected a column such as "${exampleType} rate [/s]"${ignoredColumns}`,
    );
  const requestTypes = [...new Set(rows.flatMap(({ rates }) => [...rates.keys()]))];
  const latencies = requestTypes
    .map((type) => latencyOf(type, gauges))
    .filter((latency) => latency !== undefined);
  if (latencies.length > 0) return latencies;
  throw new MissingColumnsError(
    `found no latency, expected a column such as "${requestTypes[0]} p50 [ms]", or a log with enough requests and their durations${ignoredColumns}`,
  );
}

/** Chooses a middle and a high quantile of a request type's latency: as clients see it if that was measured, else as the service does. */
function latencyOf(request: string, gauges: readonly Gauge[]): Latency | undefined {
  const latencyGauges = gauges.filter(({ whose, unit }) => whose === request && unit === "ms");
  const side = latencyGauges.some(({ what }) => what.startsWith("client")) ? "client" : "service";
  const all = latencyGauges.filter(({ what }) => what.startsWith(side));
  const gaugeAt = (quantile: number) => all.find((gauge) => gauge.quantile === quantile);
  const mean = all.find((gauge) => gauge.quantile === undefined);
  // p95 is preferred, because the p99 of few requests is mostly chance.
  const slow = gaugeAt(0.95) ?? gaugeAt(0.9) ?? gaugeAt(0.99) ?? gaugeAt(0.999);
  const middle = gaugeAt(0.5) ?? mean ?? slow;
  if (middle === undefined) return undefined;
  return { request, all, middle, slow: slow === middle ? undefined : slow };
}

const QUEUEING =
  "Its latencies include queueing, so they do not show service times: export quieter hours, too";

/** Throws if even the quiet period shows signs of overload, or if its quantiles cannot be right. */
function checkQuiet(dashboard: Dashboard, quiet: Stretch, latencies: readonly Latency[]): void {
  for (const gauge of dashboard.gauges) {
    const value = measuredIn(quiet.rows, gauge) ?? 0;
    const percent = `${Math.round(100 * value)} %`;
    if (isShareLost(gauge) && value > QUIET_MAX.errorRate)
      throw new MissingMeasurementError(
        `requests fail even in the quietest period: ${gauge.name} ${percent}`,
      );
    if (gauge.what === "coresUtilisation" && value > QUIET_MAX.cpu)
      throw new MissingMeasurementError(
        `the cores of ${gauge.whose} are ${percent} busy even in the quietest period. ${QUEUEING}`,
      );
  }
  for (const latency of latencies) checkLatency(latency, quiet.rows);
}

function checkLatency({ request, middle, slow }: Latency, rows: Stretch["rows"]): void {
  const middleMs = measuredIn(rows, middle) ?? 0;
  if (slow !== undefined && (measuredIn(rows, slow) ?? middleMs) < middleMs)
    throw new MissingColumnsError(`${slow.name} is below ${middle.name}: are the columns mixed up?`);
  const [lowestMs = 0, highestMs = 0] = extent(rows, (row) => measuredIn([row], middle));
  const hasEnoughRequests = countIn(rows, request) / rows.length > REQUESTS_PER_ROW_MIN;
  if (hasEnoughRequests && highestMs > QUIET_MAX.latencyRatio * lowestMs)
    throw new MissingMeasurementError(
      `${middle.name} varies between ${Math.round(lowestMs)} and ${Math.round(highestMs)} ms in the quietest period. ${QUEUEING}`,
    );
}
