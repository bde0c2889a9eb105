import { pairs } from "d3-array";
import { splitUnit, type TableColumn } from "./column.ts";
import { figureIn } from "./figure.ts";

/** A raw counter, whose increases count; values such as rates; or numbers that may be either. */
export type SeriesKind = "counter" | "value" | "unclear";

const COUNTER_NAME = /[._](?:total|sum|bucket)$/;
/** Recorded queries have a name of their own: job:http_requests:rate5m. */
const VALUE_NAME = /(?:^|[:._])(?:i?rate|increase|ratio|per_sec(?:ond)?|rps|qps|avg|mean|p\d\d)(?![a-z])/;

/** Number of falls that a counter cannot have. It falls only to near 0, at a restart. */
const fallsIn = (values: readonly number[]): number =>
  pairs(values, (a, b) => b < a && b >= a / 10).filter(Boolean).length;

const isRising = (values: readonly number[]): boolean => fallsIn(values) === 0;

/**
 * What the numbers of a metric of Prometheus are. Functions such as rate() and sum() drop the name, so only a series with a name can be a
 * raw counter. Its name decides first, then a unit that the user states, and only then its shape: a growing load never falls either.
 */
export function kindOfSeries(name: string, values: readonly number[], isUnitStated: boolean): SeriesKind {
  if (COUNTER_NAME.test(name)) return "counter";
  if (VALUE_NAME.test(name) || figureIn(name, []).kind === "level") return "value";
  if (!isRising(values)) return "value";
  if (/[._]count$/.test(name)) return "counter";
  if (isUnitStated) return "value";
  if (new Set(values).size > 1) return "counter";
  return values.length > 1 ? "unclear" : "value";
}

/** Grafana writes the name of a raw series before its labels. */
const metricOfGrafana = (column: string): string | undefined =>
  /^([a-zA-Z_:][\w:.]*)\{.+\}$/.exec(column)?.[1];

/** Whether a series would be a counter if no unit were stated. @param name with its labels */
export function looksLikeCounter(name: string, values: readonly number[]): boolean {
  const metric = metricOfGrafana(name) ?? /__name__="([^"]+)"/.exec(name)?.[1];
  return metric !== undefined && kindOfSeries(metric, values, false) === "counter";
}

/** Number of rows that show a running total. In fewer rows, the load may just have grown. */
const ROWS_MIN = 5;

const COUNTER_COLUMN = /^[\w:]+_(?:total|sum|bucket|seconds_count)(?:\{.*\})?$/;
/** Words for a running total, and words that may also mean the sum of other columns. */
const RUNNING = /[ck]umul|running total|since start/i;
const TOTAL =
  /(?:^|[^a-z])(?:total|cumulative|cumulated|running|since start|kumuliert|gesamt|cumulé|acumulad[oa])(?![a-z])/i;

/** Whether the name of a column allows a running total. */
export const mayNameTotal = (name: string): boolean => COUNTER_COLUMN.test(name) || TOTAL.test(name);

/** Largest share of its readings in which a counter may have restarted, and already grown again. */
const RESTARTS_MAX = 0.1;

/** Whether a series shows that its column has no running totals. Under a name that can only mean a counter, rare falls are restarts. */
export function contradictsTotals(name: string, values: readonly number[]): boolean {
  const isSure = COUNTER_COLUMN.test(name) || RUNNING.test(name);
  return fallsIn(values) > (isSure ? Math.max(1, RESTARTS_MAX * values.length) : 0);
}

/**
 * Whether a column is a running total: its name says so, and it never falls except at restarts. The names of Prometheus counters are
 * reliable, so three rows are enough. A series that never changes is one only if its name has no other meaning, and the user
 * states no rate.
 *
 * @param isRate whether the column is stated to be a rate. Then "total" alone means the sum of several rates
 */
export function isRunningTotal(
  { name, isUnitStated = false, isOfTotals }: TableColumn,
  values: readonly number[],
  isRate: boolean,
): boolean {
  if (isOfTotals === false) return false;
  if (isOfTotals && isRising(values)) return true;
  const isCounter = COUNTER_COLUMN.test(name);
  const isTotal = (!isRate || splitUnit(name).unit === "each" || RUNNING.test(name)) && TOTAL.test(name);
  const metric = metricOfGrafana(name);
  if (new Set(values).size === 1)
    return (
      !(isRate && isUnitStated) && ((isTotal && RUNNING.test(name)) || (isCounter && metric !== undefined))
    );
  if (metric !== undefined && values.length >= ROWS_MIN)
    return kindOfSeries(metric, values, isUnitStated) === "counter";
  const rowsMin = isCounter || RUNNING.test(name) ? 3 : ROWS_MIN;
  return (isCounter || isTotal) && values.length >= rowsMin && isRising(values);
}
