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

/** A figure of the peak, predicted and measured. */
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
/** From these factors on, a latency counts as higher than in the quiet period: for the middle and for a high quantile. */
const SLOWED = { middle: 1.2, slow: 1.5 };
/** By chance, the latencies of n requests also differ by this value divided by the root of n. */
const CHANCE = 1;
/** A smaller share of lost requests may be chance. */
const LOST = 0.01;
const SEEDS = 3;
/**
 * Model and measurement count as equal within these differences: of the share of lost requests, of middle and high quantiles of latency as
 * a logarithm, and of CPU use, absolutely and as a share of it.
 */
const SAME = { lost: 0.005, middle: 0.1, slow: 0.25, busy: 0.02, load: 0.1 };
/** Higher CPU use does not grow with the load any more. */
const FULL = 0.95;
/** Factors by which the traffic is changed until the model matches the measurements. */
const STEPS = [1.05, 1.1, 1.2, 1.4, 2];
const HALVINGS = 2;

/** Predicts the peak. The error is expressed as a change of traffic, because near a limit a little more traffic can double a latency. */
export async function predict(
  scenario: Scenario,
  dashboard: Dashboard,
  {
    peak,
    quiet: { rows: quiet },
    atRest,
    latencies,
  }: { peak: Stretch; quiet: Stretch; atRest: AtRest; latencies: readonly Latency[] },
  play: Play,
): Promise<Forecast> {
  const results = await play(scenario, peak, SEEDS);
  const figureOf = (gauge: Gauge): PredictedFigure[] => {
    const measured = measuredIn(peak.rows, gauge);
    const predicted = simulatedOver(results, gauge, peak);
    if (measured === undefined || predicted === undefined) return [];
    const { name, unit } = gauge;
    const each = results.flatMap((result) => simulatedOver([result], gauge, peak) ?? []);
    const [least = predicted, most = predicted] = extent(each);
    return [{ name, unit, predicted, least, most, measured, quiet: atRest(gauge) }];
  };
  const isSlowed = (gauge: Gauge, by: number) =>
    figureOf(gauge).some(
      ({ predicted, measured, quiet = measured }) => Math.max(predicted, measured) > by * quiet,
    );
  const isAlwaysTooFast = ({ predicted, measured, quiet = measured }: PredictedFigure) =>
    Math.min(measured, quiet) > SLOWED.middle * predicted;
  const middles = latencies.flatMap(({ middle }) =>
    isSlowed(middle, SLOWED.middle) || figureOf(middle).some(isAlwaysTooFast) ? [middle] : [],
  );
  const slows = latencies.flatMap(({ slow }) =>
    slow !== undefined && isSlowed(slow, SLOWED.slow) ? [slow] : [],
  );
  const compared = middles.length > 0 ? middles : slows;
  const requests = sum([...new Set(compared.map(({ whose }) => whose))], (name) => countIn(quiet, name));
  const sameLatency = (middles.length > 0 ? SAME.middle : SAME.slow) + CHANCE / Math.sqrt(requests || 1);
  const lost = dashboard.gauges.filter(isShareLost);
  const busy = dashboard.gauges.filter(({ what }) => what === "coresUtilisation");
  return {
    figures: [
      ...latencies.flatMap(({ all }) => all.flatMap(figureOf)),
      ...lost.flatMap(figureOf).filter(({ predicted, measured }) => Math.max(predicted, measured) > LOST / 2),
      ...busy.flatMap(figureOf),
    ],
    verdict: await verdict(),
    runs: results,
  };

  async function verdict(): Promise<Verdict> {
    // Far below saturation, only CPU use shows how much more load the servers take.
    for (const { predicted, measured } of busy.flatMap(figureOf)) {
      const traffic = measured / Math.max(predicted, SAME.busy);
      const isFar =
        Math.abs(predicted - measured) > Math.max(SAME.busy, SAME.load * measured) &&
        Math.abs(traffic - 1) > TRUSTED;
      if (isFar && Math.max(predicted, measured) < FULL) return { kind: "tested", traffic };
    }
    // Requests that also fail at low load are subtracted.
    const always = mean(lost, (gauge) => atRest(gauge)) ?? 0;
    const was = (mean(lost, (gauge) => measuredIn(peak.rows, gauge)) ?? 0) - always;
    const lossIn = (results: readonly Result[]) =>
      mean(lost, (gauge) => simulatedOver(results, gauge, peak)) ?? 0;
    if (compared.length === 0 && Math.max(was, lossIn(results)) < LOST) {
      if (latencies.some(({ all }) => all.flatMap(figureOf).length > 0)) return { kind: "untested" };
      throw new MissingMeasurementError(
        "no latency of the busiest period could be compared: export the latencies of the peak, too",
      );
    }
    /**
     * How much more saturated the model is than the real system: by the share of lost requests if there are any, otherwise by latencies.
     */
    const fullerIn = (results: readonly Result[]): number => {
      const more = lossIn(results) - was;
      if (Math.max(was, more) > LOST) return Math.abs(more) < SAME.lost ? 0 : more;
      const weights = compared.map(({ whose }) => countIn(peak.rows, whose));
      const longer =
        sum(compared, (gauge, i) => (weights[i] ?? 0) * logLatencyRatio(results, gauge, peak)) /
        (sum(weights) || 1);
      return Math.abs(longer) < sameLatency ? 0 : longer;
    };
    const now = fullerIn(results);
    // If the measurement lies between two seeds, the prediction counts as exact.
    if (results.some((result) => fullerIn([result]) * now <= 0)) return { kind: "tested", traffic: 1 };
    const at = async (load: number) => fullerIn(await play(withLoad(scenario, load), peak, 1));
    let known = 1;
    for (const step of STEPS) {
      const next = now < 0 ? step : 1 / step;
      if ((await at(next)) * now > 0) {
        known = next;
        continue;
      }
      let beyond = next;
      for (let i = 0; i < HALVINGS; i++) {
        const middle = Math.sqrt(known * beyond);
        if ((await at(middle)) * now > 0) known = middle;
        else beyond = middle;
      }
      return { kind: "tested", traffic: Math.sqrt(known * beyond) };
    }
    return { kind: now < 0 ? "limit missing" : "limit too low" };
  }
}

const withLoad = (scenario: Scenario, load: number): Scenario => ({
  ...scenario,
  traffic: { ...scenario.traffic, load },
});
