import { max, min } from "d3-array";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { figuresAtRest } from "./at-rest.ts";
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
/** Limits for a quiet period: shares of lost requests and of CPU use, and the ratio of its highest to its lowest latency. */
const QUIET = { lost: 0.01, busy: 0.8, varies: 1.6 };
/** If the undetermined times change a latency by more than this factor, there is no prediction. */
const WIDE = 1.5;

export const isTrusted = ({ verdict }: Forecast): boolean =>
  verdict.kind === "untested" || (verdict.kind === "tested" && Math.abs(verdict.traffic - 1) <= TRUSTED);

/**
 * Fits unknown times to a quiet period, and predicts the busiest period, which is not used for fitting.
 *
 * @param scenario the scenario with the traffic of the export
 * @param isUnknown whether a time is a guess, or was fitted before
 * @param wasFitted whether the file has times that were fitted before
 * @throws Lacking, or MissingMeasurementError if the data allow no prediction
 */
export async function fitAndPredict(
  scenario: Scenario,
  dashboard: Dashboard,
  how: { play: Play; isUnknown: (time: RequestTime) => boolean; wasFitted: boolean },
): Promise<Fit> {
  const { play } = how;
  const latencies = latenciesIn(dashboard, Object.keys(scenario.requests ?? {}));
  const peak = busiest(dashboard);
  const found = quietest(dashboard, latencies, peak);
  const least = Math.min(...dashboard.rows.map(({ load }) => load));
  if (peak.load < PEAK_FACTOR_MIN * (found?.quiet.load ?? least))
    throw new MissingMeasurementError(
      `the busiest period has only ${(peak.load / (found?.quiet.load ?? least)).toFixed(1)} times the load of the quietest. That is too little to test a prediction: ${NEEDED_LOADS}`,
    );
  if (found === undefined)
    throw new MissingMeasurementError(
      `no period of steady low load is long enough, with enough requests of each type: ${NEEDED_LOADS}`,
    );
  const { quiet } = found;
  const calm = withoutPeak(dashboard, peak);
  const atRest = figuresAtRest(quiet, calm);
  const common = { ...found, peak, latencies, atRest };

  const before = how.wasFitted ? await predict(scenario, dashboard, common, play) : undefined;
  if (before !== undefined && isTrusted(before)) return { ...common, before };

  checkQuiet(dashboard, quiet, latencies);
  const processors = dashboard.gauges.filter(({ what }) => what === "coresUtilisation");
  const unknown = unknownTimes(scenario, how.isUnknown, {
    measured: latencies.map(({ request }) => request),
    processors: processors.map(({ whose }) => whose),
  });
  const shown = { latencies, processors, atRest };
  const learned = await learn(scenario, quiet, { ...shown, rows: calm }, { play, unknown });
  if (learned.distributions.size === 0)
    return { ...common, before: before ?? (await predict(scenario, dashboard, common, play)) };
  const split =
    learned.sums.length === 0
      ? undefined
      : await splits(scenario, shoulder(dashboard, peak), { latencies, learned, play });
  const distributions = split?.likely ?? learned.distributions;
  const outcome =
    (split && (await rangeOf(split.extremes))) ??
    (await predict(withDistributions(scenario, distributions), dashboard, common, play));
  const whole = { ...common, ...(before === undefined ? {} : { before }) };
  const isGood = "verdict" in outcome && isTrusted(outcome);
  const crowdingWith = ({ coresMs }: Learned, distributions: Distributions) =>
    crowdingOf(withDistributions(scenario, distributions), dashboard, { latencies, atRest, coresMs });
  if (!isGood || processors.length === 0) {
    const crowding = crowdingWith(learned, distributions);
    return { ...whole, learned: { distributions, ranges: learned.ranges, crowding, outcome } };
  }
  // After the test, the peak can tell more about the work, too.
  const all = { ...shown, rows: dashboard.rows };
  const final = await learn(scenario, quiet, all, { play, unknown: { ...unknown, distributions } });
  return { ...whole, learned: { ...final, crowding: crowdingWith(final, final.distributions), outcome } };

  /** The latency that the undetermined times change most; undefined if the change is small. */
  async function rangeOf(extremes: readonly Distributions[]): Promise<Range | undefined> {
    const all = await Promise.all(
      extremes.map((distributions) => play(withDistributions(scenario, distributions), peak, 1)),
    );
    const ranges = latencies.map(({ middle }): Range => {
      const values = all.map((results) => simulatedOver(results, middle, peak) ?? 0);
      const from = min(values) ?? 0;
      const to = max(values) ?? 0;
      const measured = measuredIn(peak.rows, middle) ?? 0;
      return {
        name: middle.name,
        from,
        to,
        measured,
        between: learned.sums.flatMap(({ times }) => times),
        runs: all.flat(),
      };
    });
    const widest = ranges.reduce((a, b) => (b.to / b.from > a.to / a.from ? b : a));
    return widest.to > WIDE * widest.from ? widest : undefined;
  }
}

/** The latencies from which the times of each request are fitted. @throws Lacking if there are none */
function latenciesIn({ gauges, rows, leftOut }: Dashboard, [first = "shake"]: readonly string[]): Latency[] {
  const why = leftOut.slice(0, 3).map((reason) => `\n  ${reason}`);
  if (rows.length === 0)
    throw new MissingColumnsError(
      `found no request rate, expected a column such as "${first} rate [/s]"${why.join("")}`,
    );
  const requests = [...new Set(rows.flatMap(({ rates }) => [...rates.keys()]))];
  const latencies = requests.flatMap((request): Latency[] => {
    const own = gauges.filter(({ whose, unit }) => whose === request && unit === "ms");
    const side = own.some(({ what }) => what.startsWith("client")) ? "client" : "service";
    const all = own.filter(({ what }) => what.startsWith(side));
    const at = (quantile?: number) => all.find((gauge) => gauge.quantile === quantile);
    // p95 is preferred, because the p99 of few requests is mostly chance.
    const slow = at(0.95) ?? at(0.9) ?? at(0.99) ?? at(0.999);
    const middle = at(0.5) ?? at(undefined) ?? slow;
    if (middle === undefined) return [];
    return [{ request, all, middle, slow: slow === middle ? undefined : slow }];
  });
  if (latencies.length > 0) return latencies;
  throw new MissingColumnsError(
    `found no latency, expected a column such as "${requests[0]} p50 [ms]", or a log with enough requests and their durations${why.join("")}`,
  );
}

/** @throws MissingMeasurementError if latencies of the quiet period include queueing */
function checkQuiet(dashboard: Dashboard, quiet: Stretch, latencies: readonly Latency[]): void {
  const shown = (gauge: Gauge) => measuredIn(quiet.rows, gauge) ?? 0;
  for (const gauge of dashboard.gauges) {
    const value = shown(gauge);
    const percent = `${Math.round(100 * value)} %`;
    if (isShareLost(gauge) && value > QUIET.lost)
      throw new MissingMeasurementError(
        `requests fail even in the quietest period: ${gauge.name} ${percent}`,
      );
    if (gauge.what === "coresUtilisation" && value > QUIET.busy)
      throw new MissingMeasurementError(
        `the cores of ${gauge.whose} are ${percent} busy even in the quietest period. Its latencies include queueing, so they do not show service times: export quieter hours, too`,
      );
  }
  for (const { request, middle, slow } of latencies) {
    if (slow !== undefined && measuredIn(quiet.rows, slow) !== undefined && shown(slow) < shown(middle))
      throw new MissingColumnsError(`${slow.name} is below ${middle.name}: are the columns mixed up?`);
    const values = quiet.rows.flatMap((row) => measuredIn([row], middle) ?? []);
    const isSure = countIn(quiet.rows, request) / quiet.rows.length > 100;
    if (isSure && (max(values) ?? 0) > QUIET.varies * (min(values) ?? 0))
      throw new MissingMeasurementError(
        `${middle.name} varies between ${Math.round(min(values) ?? 0)} and ${Math.round(max(values) ?? 0)} ms in the quietest period. Its latencies include queueing, so they do not show service times: export quieter hours, too`,
      );
  }
}
