import { bisector, greatest, max, mean, median, min, sort, sum } from "d3-array";
import { figureMeasured, type MeasuredColumn, type Reading } from "../../result/measured/beside-measured.ts";
import { mergedQuantile } from "../../result/measured/merged-quantile.ts";
import { quantileOf, simulatedFigure } from "../../result/measured/simulated-figure.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** A measured metric over time, with the name of the simulated metric that it is compared with. */
export interface Gauge {
  readonly name: string;
  /** The request type or component to which the metric belongs. */
  readonly whose: string;
  /** The kind of metric, as in `SimulatedFigure`: "offered", "coresUtilisation". */
  readonly what: string;
  readonly unit: string;
  /** The quantile of a latency; undefined for its mean, and for other metrics. */
  readonly quantile: number | undefined;
  /** Its value in each row, by the start of the row. */
  readonly values: Values;
  /** All quantiles of the same latency, in ascending order. */
  readonly curve: readonly (readonly [quantile: number, Values])[];
}

type Values = ReadonlyMap<number, number>;

/** Whether a metric is the share of requests, or of their attempts, that failed. */
export function isShareLost({ what, unit }: Pick<Gauge, "what" | "unit">): boolean {
  return unit === "0..1" && ["refused+failed", "failedAttempts"].includes(what);
}

/** The measurements of an export, by the names of simulated metrics. */
export interface Dashboard {
  readonly gauges: readonly Gauge[];
  /** Rows in the order of time. */
  readonly rows: readonly Row[];
  /** Columns that could not be used, with the reason. */
  readonly leftOut: readonly string[];
}

/** One interval of the measurements, such as a minute. */
export interface Row extends Span {
  /** Requests a second, by request type. */
  readonly rates: ReadonlyMap<string, number>;
  /** The sum of all rates. */
  readonly load: number;
}

/**
 * Puts the columns of exported files on common rows. Panels of a dashboard are saved separately, and their rows may differ in length, so
 * the file with the longest rows sets the rows for all.
 *
 * @param result any run of the scenario, to find the metric of each column
 * @param files the columns of each file
 */
export function dashboardOf(
  result: Result,
  files: readonly (readonly MeasuredColumn[])[],
  scenario: Scenario,
): Dashboard {
  const leftOut: string[] = [];
  const metricsByFile = files.map((columns) => {
    const metrics = [];
    for (const column of columns) {
      const metricOrReason = figureMeasured(result, column);
      if (typeof metricOrReason === "string") leftOut.push(`${column.column}: ${metricOrReason}`);
      else metrics.push(metricOrReason);
    }
    return metrics;
  });
  const spans = coarsestSpans(metricsByFile.map((metrics) => metrics.flatMap(({ readings }) => readings)));
  const plainGauges = metricsByFile.flat().map(({ figure: { name, whose, what, unit }, readings }) => {
    const quantile = quantileOf({ what });
    return { name, whose, what, unit, quantile, values: valuesIn(spans, readings, quantile !== undefined) };
  });
  const gauges = plainGauges.map((gauge) => ({ ...gauge, curve: curveOf(gauge, plainGauges) }));
  return { gauges, rows: rowsOf(spans, ratesIn(gauges, scenario)), leftOut };
}

/** The rows of the file whose rows are longest, in the order of time. */
function coarsestSpans(readingsByFile: readonly (readonly Reading[])[]): Span[] {
  const spansByFile = readingsByFile.map((readings) => {
    const byStart = new Map(readings.map(({ fromMs, toMs }) => [fromMs, { fromMs, toMs }]));
    return [...byStart.values()];
  });
  const coarsest = greatest(spansByFile, (spans) => median(spans, ({ fromMs, toMs }) => toMs - fromMs) ?? 0);
  return sort(coarsest ?? [], ({ fromMs }) => fromMs);
}

const middleOf = ({ fromMs, toMs }: Span): number => (fromMs + toMs) / 2;
const byMiddle = bisector(middleOf);

/** The value of each row: from the readings within it, or from the reading that covers it. */
function valuesIn(rows: readonly Span[], readings: readonly Reading[], isQuantile: boolean): Values {
  const values = new Map<number, number>();
  for (const row of rows) {
    const from = byMiddle.left(readings, row.fromMs);
    const to = byMiddle.left(readings, row.toMs);
    const valuesWithin = readings.slice(from, to).map(({ value }) => value);
    const covering = readings
      .slice(Math.max(0, from - 1), to + 1)
      .find((reading) => isWithin(middleOf(row), reading));
    const value = (isQuantile ? median(valuesWithin) : mean(valuesWithin)) ?? covering?.value;
    if (value !== undefined) values.set(row.fromMs, value);
  }
  return values;
}

const isWithin = (ms: number, { fromMs, toMs }: Span): boolean => ms >= fromMs && ms < toMs;

/** The quantiles that belong to the same latency as a gauge, such as "clientP50Ms" and "clientP99Ms" of one request type. */
function curveOf(
  { whose, what }: Omit<Gauge, "curve">,
  gauges: readonly Omit<Gauge, "curve">[],
): Gauge["curve"] {
  const withoutQuantile = (metric: string) => metric.replace(/P\d+Ms$/, "");
  const curve: [quantile: number, Values][] = [];
  for (const other of gauges) {
    const isSameLatency = other.whose === whose && withoutQuantile(other.what) === withoutQuantile(what);
    if (isSameLatency && other.quantile !== undefined) curve.push([other.quantile, other.values]);
  }
  return curve.sort(([a], [b]) => a - b);
}

interface RequestRate {
  readonly requestType: string;
  /** Requests a second in a row; undefined if that is unknown. */
  readonly rateIn: (row: Span) => number | undefined;
}

/** The rate of each request type: measured, otherwise from the scenario. */
function ratesIn(gauges: readonly Gauge[], scenario: Scenario): RequestRate[] {
  const rateGauges = gauges.filter(({ unit, whose }) => unit === "1/s" && whose !== "");
  const offered = rateGauges.filter(({ what }) => what === "offered");
  // A log counts attempts, not requests. In quiet times, each request needs one attempt.
  const measured = offered.length > 0 ? offered : rateGauges.filter(({ what }) => what === "attempts");
  if (measured.length === 0) return scenarioRates(scenario);
  const hasOnlyOtherMetrics = ({ requestType }: RequestRate) =>
    gauges.some(({ whose }) => whose === requestType) && !measured.some(({ whose }) => whose === requestType);
  return [
    ...measured.map(({ whose, values }) => ({
      requestType: whose,
      rateIn: (row: Span) => values.get(row.fromMs),
    })),
    ...scenarioRates(scenario)
      .filter(hasOnlyOtherMetrics)
      .map(({ requestType, rateIn }) => ({ requestType, rateIn: (row: Span) => rateIn(row) ?? 0 })),
  ];
}

/** The rates that the scenario's traffic gives, apart from spikes. They are unknown before and after that traffic. */
function scenarioRates({ traffic }: Scenario): RequestRate[] {
  const curves = curvesOf(traffic)
    .map(([requestType, { background, measured = [] }]) => ({
      requestType,
      segments: [...background, ...measured],
    }))
    .filter(({ segments }) => segments.length > 0);
  const allSegments = curves.flatMap(({ segments }) => segments);
  const beginMs = min(allSegments, ({ from }) => from) ?? 0;
  const endMs = max(allSegments, ({ to }) => to) ?? 0;
  return curves.map(({ requestType, segments }) => ({
    requestType,
    rateIn: ({ fromMs, toMs }) => {
      if (toMs <= beginMs || fromMs >= endMs) return undefined;
      const overlapping = segments.filter(({ from, to }) => from < toMs && to > fromMs);
      const rateTimesMs = sum(
        overlapping,
        ({ from, to, rate }) => rate * (Math.min(to, toMs) - Math.max(from, fromMs)),
      );
      return ((traffic.load ?? 1) * rateTimesMs) / (toMs - fromMs);
    },
  }));
}

/** A row is ignored if it lacks the rates of request types that usually make up more than this share of the traffic. */
const MISSING_SHARE_MAX = 0.1;

function rowsOf(spans: readonly Span[], requestRates: readonly RequestRate[]): Row[] {
  const rows = spans.map((span) => {
    const rates = new Map<string, number>();
    let load = 0;
    for (const { requestType, rateIn } of requestRates) {
      const rate = rateIn(span);
      if (rate === undefined) continue;
      rates.set(requestType, rate);
      load += rate;
    }
    return { ...span, rates, load };
  });
  const usualRates = requestRates.map(({ requestType }) => ({
    requestType,
    rate: mean(rows, (row) => row.rates.get(requestType)) ?? 0,
  }));
  const missingRateMax = MISSING_SHARE_MAX * sum(usualRates, ({ rate }) => rate);
  return rows.filter(({ rates }) => {
    const missing = usualRates.filter(({ requestType }) => !rates.has(requestType));
    return rates.size > 0 && sum(missing, ({ rate }) => rate) <= missingRateMax;
  });
}

/** The measured value over some rows, computed like a simulated metric; undefined if there is none. */
export function measuredIn(rows: readonly Row[], gauge: Gauge): number | undefined {
  const { whose, what, unit, quantile, values, curve } = gauge;
  const measuredRows = rows.filter(({ fromMs }) => {
    const value = values.get(fromMs);
    // Without requests, dashboards show a latency of 0.
    return value !== undefined && !(unit === "ms" && value <= 0);
  });
  if (measuredRows.length === 0) return undefined;
  const trafficIn = (row: Row) => (row.rates.get(whose) ?? 1) * (row.toMs - row.fromMs);
  if (quantile !== undefined) {
    // Quantiles cannot be averaged, so the distributions of the rows are merged.
    const distributions = measuredRows.map((row) => ({
      answers: trafficIn(row),
      known: quantilesIn(row, curve),
    }));
    return mergedQuantile(distributions, quantile) ?? undefined;
  }
  // Mean latencies and error rates are weighted by the traffic of each row. For other metrics, all rows count alike.
  const isPerRequest = unit === "ms" || (unit === "0..1" && what !== "coresUtilisation");
  const weightOf = (row: Row) => (isPerRequest ? trafficIn(row) : 1);
  const totalWeight = sum(measuredRows, weightOf);
  if (totalWeight === 0) return undefined;
  return sum(measuredRows, (row) => (values.get(row.fromMs) ?? 0) * weightOf(row)) / totalWeight;
}

const quantilesIn = (row: Row, curve: Gauge["curve"]): [quantile: number, ms: number][] =>
  curve
    .map(([quantile, values]): [number, number] => [quantile, values.get(row.fromMs) ?? 0])
    .filter(([, ms]) => ms > 0);

/** The simulated value that corresponds to a gauge: the mean over several runs. */
export function simulatedOver(
  results: readonly Result[],
  { name, unit }: Gauge,
  span: Span,
): number | undefined {
  return mean(results, (result) => {
    const namedMetric = simulatedFigure(result, name);
    // A dashboard may show as a share what the simulation has as a rate.
    const metric = namedMetric?.unit === unit ? namedMetric : namedMetric?.share;
    return metric?.over(span.fromMs, span.toMs) ?? Number.NaN;
  });
}

/** Latencies count as this many times as long as measured if no simulated request gets a response. */
const NO_RESPONSE_FACTOR = 20;

/** The ratio of simulated to measured latency, as a logarithm. */
export function logLatencyRatio(
  results: readonly Result[],
  gauge: Gauge,
  stretch: Span & { readonly rows: readonly Row[] },
): number {
  const measured = measuredIn(stretch.rows, gauge);
  if (measured === undefined) return 0;
  return Math.log((simulatedOver(results, gauge, stretch) ?? NO_RESPONSE_FACTOR * measured) / measured);
}
