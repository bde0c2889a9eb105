import { bisector, greatest, max, mean, median, min, sort, sum } from "d3-array";
import { figureMeasured, type MeasuredColumn, type Reading } from "../../result/measured/beside-measured.ts";
import { mergedQuantile } from "../../result/measured/merged-quantile.ts";
import { quantileOf, simulatedFigure } from "../../result/measured/simulated-figure.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** A measured figure over time, with the name of the simulated figure that it is compared with. */
export interface Gauge {
  readonly name: string;
  /** The request or part to which the figure belongs. */
  readonly whose: string;
  /** The kind of figure, as in `SimulatedFigure`. */
  readonly what: string;
  readonly unit: string;
  /** The quantile of a latency; undefined for its mean, and for other figures. */
  readonly quantile: number | undefined;
  /** Its value in each row, by the start of the row. */
  readonly values: Values;
  /** All quantiles of the same latency, in ascending order. */
  readonly curve: readonly (readonly [quantile: number, Values])[];
}

type Values = ReadonlyMap<number, number>;

/** Whether a figure is the share of requests, or of their attempts, that failed. */
export function isShareLost({ what, unit }: Pick<Gauge, "what" | "unit">): boolean {
  return unit === "0..1" && ["refused+failed", "failedAttempts"].includes(what);
}

/** The measurements of an export, by the names of simulated figures. */
export interface Dashboard {
  readonly gauges: readonly Gauge[];
  /** Rows in the order of time. */
  readonly rows: readonly Row[];
  /** Columns that could not be used, with the reason. */
  readonly leftOut: readonly string[];
}

export interface Row extends Span {
  /** Requests a second, by request. */
  readonly rates: ReadonlyMap<string, number>;
  /** The sum of all rates. */
  readonly load: number;
}

/**
 * @param result any run of the scenario, to find the figure of each column
 * @param files the columns of each file; panels of a dashboard are saved separately, and their rows may differ in length
 */
export function dashboardOf(
  result: Result,
  files: readonly (readonly MeasuredColumn[])[],
  scenario: Scenario,
): Dashboard {
  const leftOut: string[] = [];
  const read = files.map((columns) =>
    columns.flatMap((column) => {
      const found = figureMeasured(result, column);
      if (typeof found !== "string") return [found];
      leftOut.push(`${column.column}: ${found}`);
      return [];
    }),
  );
  const spans = read.map((figures) => {
    const all = figures.flatMap(({ readings }) => readings);
    return [...new Map(all.map(({ fromMs, toMs }) => [fromMs, { fromMs, toMs }])).values()];
  });
  const coarsest = greatest(spans, (rows) => median(rows, ({ fromMs, toMs }) => toMs - fromMs) ?? 0) ?? [];
  const rows = sort(coarsest, ({ fromMs }) => fromMs);
  const all = read.flat().map(({ figure: { name, whose, what, unit }, readings }) => {
    const quantile = quantileOf({ what });
    return { name, whose, what, unit, quantile, values: valuesIn(rows, readings, quantile !== undefined) };
  });
  const gauges = all.map((gauge) => ({ ...gauge, curve: curveOf(gauge, all) }));
  return { gauges, rows: rowsOf(rows, ratesIn(gauges, scenario)), leftOut };
}

const middleOf = ({ fromMs, toMs }: Span): number => (fromMs + toMs) / 2;
const byMiddle = bisector(middleOf);

/** The value of each row: from the readings within it, or from the reading that covers it. */
function valuesIn(rows: readonly Span[], readings: readonly Reading[], isQuantile: boolean): Values {
  return new Map(
    rows.flatMap((row): [number, number][] => {
      const from = byMiddle.left(readings, row.fromMs);
      const to = byMiddle.left(readings, row.toMs);
      const within = readings.slice(from, to).map(({ value }) => value);
      const covering = readings
        .slice(Math.max(0, from - 1), to + 1)
        .find((reading) => isWithin(middleOf(row), reading));
      const value = (isQuantile ? median(within) : mean(within)) ?? covering?.value;
      return value === undefined ? [] : [[row.fromMs, value]];
    }),
  );
}

const isWithin = (ms: number, { fromMs, toMs }: Span): boolean => ms >= fromMs && ms < toMs;

function curveOf(
  { whose, what }: Omit<Gauge, "curve">,
  all: readonly Omit<Gauge, "curve">[],
): Gauge["curve"] {
  const side = (name: string) => name.replace(/P\d+Ms$/, "");
  return all
    .flatMap(({ quantile, values, ...of }) =>
      quantile !== undefined && of.whose === whose && side(of.what) === side(what)
        ? [[quantile, values] as const]
        : [],
    )
    .sort(([a], [b]) => a - b);
}

/** Returns the rate of a request in a row; undefined if it is unknown. */
type Rate = (row: Span) => number | undefined;

/** The rate of each request: measured, otherwise from the scenario. */
function ratesIn(gauges: readonly Gauge[], scenario: Scenario): [name: string, Rate][] {
  const ofRequests = gauges.filter(({ unit, whose }) => unit === "1/s" && whose !== "");
  const begun = ofRequests.filter(({ what }) => what === "offered");
  // A log has attempts. In quiet times, each request needs one.
  const measured = begun.length > 0 ? begun : ofRequests.filter(({ what }) => what === "attempts");
  if (measured.length === 0) return writtenRates(scenario);
  const lacksRate = (name: string) =>
    gauges.some(({ whose }) => whose === name) && !measured.some(({ whose }) => whose === name);
  return [
    ...measured.map(({ whose, values }): [string, Rate] => [whose, ({ fromMs }) => values.get(fromMs)]),
    ...writtenRates(scenario)
      .filter(([name]) => lacksRate(name))
      .map(([name, rateIn]): [string, Rate] => [name, (row) => rateIn(row) ?? 0]),
  ];
}

function writtenRates(scenario: Scenario): [name: string, Rate][] {
  const curves = curvesOf(scenario.traffic).flatMap(([name, { background, measured = [] }]) => {
    const parts = [...background, ...measured];
    return parts.length === 0 ? [] : [{ name, parts }];
  });
  const all = curves.flatMap(({ parts }) => parts);
  const begin = min(all, ({ from }) => from) ?? 0;
  const end = max(all, ({ to }) => to) ?? 0;
  return curves.map(({ name, parts }) => [
    name,
    ({ fromMs, toMs }) => {
      if (toMs <= begin || fromMs >= end) return undefined;
      const begun = sum(parts, ({ from, to, rate }) =>
        from < toMs && to > fromMs ? rate * (Math.min(to, toMs) - Math.max(from, fromMs)) : 0,
      );
      return ((scenario.traffic.load ?? 1) * begun) / (toMs - fromMs);
    },
  ]);
}

/** Rows are ignored if the rates of more than this share of the requests are missing. */
const MISSING = 0.1;

function rowsOf(spans: readonly Span[], rates: readonly (readonly [name: string, Rate])[]): Row[] {
  const rows = spans.map((span) => {
    const known = rates.flatMap(([name, rateIn]): [string, number][] => {
      const rate = rateIn(span);
      return rate === undefined ? [] : [[name, rate]];
    });
    return { ...span, rates: new Map(known), load: sum(known, ([, rate]) => rate) };
  });
  const usual = rates.map(([name]) => [name, mean(rows, (row) => row.rates.get(name)) ?? 0] as const);
  const most = MISSING * sum(usual, ([, rate]) => rate);
  return rows.filter(
    (row) => row.rates.size > 0 && sum(usual, ([name, rate]) => (row.rates.has(name) ? 0 : rate)) <= most,
  );
}

/** The measured value over some rows, computed like a simulated figure; undefined if there is none. */
export function measuredIn(rows: readonly Row[], gauge: Gauge): number | undefined {
  const { whose, what, unit, quantile, values, curve } = gauge;
  const weightOf = (row: Row) => (row.rates.get(whose) ?? 1) * (row.toMs - row.fromMs);
  const there = rows.flatMap((row) => {
    const value = values.get(row.fromMs);
    // Without requests, dashboards show a latency of 0.
    return value === undefined || (unit === "ms" && value <= 0) ? [] : [{ row, value }];
  });
  if (there.length === 0) return undefined;
  if (quantile === undefined) {
    const isOfRequests = unit === "ms" || (unit === "0..1" && what !== "coresUtilisation");
    const weight = (row: Row) => (isOfRequests ? weightOf(row) : 1);
    const whole = sum(there, ({ row }) => weight(row));
    return whole === 0 ? undefined : sum(there, ({ row, value }) => value * weight(row)) / whole;
  }
  const windows = there.map(({ row }) => ({
    answers: weightOf(row),
    known: curve.flatMap(([at, own]): [number, number][] => {
      const value = own.get(row.fromMs);
      return value === undefined || value <= 0 ? [] : [[at, value]];
    }),
  }));
  return mergedQuantile(windows, quantile) ?? undefined;
}

/** The simulated value that corresponds to a gauge: the mean over several runs. */
export function simulatedOver(
  results: readonly Result[],
  { name, unit }: Gauge,
  span: Span,
): number | undefined {
  return mean(results, (result) => {
    const named = simulatedFigure(result, name);
    const figure = named?.unit === unit ? named : named?.share;
    return figure?.over(span.fromMs, span.toMs) ?? Number.NaN;
  });
}

/** Latencies count as this many times as long as measured if no simulated request is answered. */
const ENDLESS = 20;

/** The ratio of simulated to measured latency, as a logarithm. */
export function logLatencyRatio(
  results: readonly Result[],
  gauge: Gauge,
  stretch: Span & { readonly rows: readonly Row[] },
): number {
  const measured = measuredIn(stretch.rows, gauge);
  if (measured === undefined) return 0;
  return Math.log((simulatedOver(results, gauge, stretch) ?? ENDLESS * measured) / measured);
}
