import { group, min, pairs, range, rollups, sort, sum } from "d3-array";
import { quoted } from "../read/located.ts";
import { kindOfSeries, type SeriesKind } from "./counter.ts";
import { figureIn, INSTANCE_LABELS, REPLICA_LABELS, withoutScraper } from "./figure.ts";
import { tryParseJson } from "./json-lines.ts";
import { type DataTable, type TableError, type TableRow, tableError } from "./table.ts";

export interface PrometheusSeries {
  /** Unit of the values, if the answer has one. */
  readonly unit?: string | undefined;
  /** "Average", "Minimum" or "Maximum", if the values are this statistic of counts. */
  readonly statistic?: string | undefined;
  /** Whether the values are rates that were computed from a counter. */
  readonly isOfCounter?: boolean | undefined;
  readonly metric?: Readonly<Record<string, string>>;
  readonly values?: readonly Sample[];
  readonly value?: Sample;
  readonly histograms?: unknown;
  readonly histogram?: unknown;
}
/** A value and its time, which is in seconds since 1970, or as another service writes it. */
export type Sample = readonly [at: number | string, value: string];

interface Answer {
  /** Name that stands before the answer, in a file with several answers. */
  readonly figure?: string;
  readonly error?: unknown;
  readonly warnings?: readonly unknown[];
  readonly data?: Answer;
  readonly resultType?: string;
  readonly result?: unknown;
}

/** An answer of Prometheus, as a table. */
interface PrometheusTable extends DataTable {
  /** Whether it answers an instant query. Then each series is a row. Otherwise each series is a column, with a row for each moment. */
  readonly isMoment: boolean;
}

/**
 * Reads JSON answers of Prometheus, or of a compatible system: one answer, or several in a list or after the names of their figures.
 *
 * @param quantile to compute from the buckets of histograms; undefined for the number of requests
 * @param hasUnit whether the user names the unit of the values
 * @returns undefined for other texts
 */
export function prometheusTable(
  text: string,
  file: string,
  quantile?: number,
  hasUnit = false,
): PrometheusTable | TableError | undefined {
  const refuse = (why: string, expected = EXPECTED) => tableError(file, 1, { why, expected });
  const answers = answersIn(text);
  if (answers.length === 0) return undefined;
  const read = answers.map((answer) => seriesOf(answer, file, quantile, hasUnit));
  const wrong = read.find((part) => "why" in part);
  if (wrong !== undefined) return refuse(wrong.why, wrong.expected);
  const parts = read.filter((part) => "series" in part);
  const series = parts.flatMap((part) => part.series);
  const notes = [...new Set(parts.flatMap((part) => part.notes))];
  if (parts.some(({ isMoment }) => isMoment))
    return parts.length === 1
      ? { ...momentTable(series, file), notes, isMoment: true }
      : refuse("it contains several responses, and some are to instant queries");
  const labels = series.map(({ metric = {} }) => JSON.stringify(Object.entries(metric).sort()));
  const again = labels.findIndex((label, i) => labels.indexOf(label) < i);
  if (again >= 0)
    return refuse(
      `several responses contain the series ${seriesText(series[again]?.metric)}`,
      'the name of a metric before each response: {"rate": ..., "p99": ...}',
    );
  return { ...seriesTable(series, file), notes, isMoment: false };
}

/** The answers in a text: in its lines, in a list, or after names, as in {"p99": {"status": "success", ...}}. */
function answersIn(text: string): Answer[] {
  const whole = tryParseJson(text) as object | undefined;
  const all =
    whole === undefined ? text.split("\n").flatMap((line) => (tryParseJson(line) as object) ?? []) : [whole];
  return all.flatMap((item) => {
    if (isAnswer(item)) return [item];
    return Object.entries(item).flatMap(([figure, answer]) =>
      isAnswer(answer) ? [Array.isArray(item) ? answer : { ...answer, figure }] : [],
    );
  });
}

function isAnswer(json: unknown): json is Answer {
  if (typeof json !== "object" || json === null) return false;
  const { data, resultType, error } = json as Answer;
  return data?.resultType !== undefined || resultType !== undefined || typeof error === "string";
}

type Wrong = { readonly why: string; readonly expected?: string };

/** The series in an answer. A counter becomes its rate, and a histogram becomes a quantile or the number of requests. */
function seriesOf(
  answer: Answer,
  file: string,
  quantile: number | undefined,
  hasUnit: boolean,
): { series: readonly PrometheusSeries[]; notes: string[]; isMoment: boolean } | Wrong {
  const { resultType, result } = answer.data ?? answer;
  if (typeof answer.error === "string") return { why: `Prometheus returned an error: ${answer.error}` };
  if (!["matrix", "vector"].includes(resultType ?? "") || !Array.isArray(result))
    return { why: `it contains a ${resultType}, not values over time` };
  const { figure } = answer;
  const series = (result as readonly PrometheusSeries[]).map((entry) =>
    figure === undefined ? entry : { ...entry, metric: { ...entry.metric, figure } },
  );
  if (series.length === 0 && resultType === "matrix")
    return { why: "the query found nothing", expected: NOT_EMPTY };
  if (series.some((entry) => entry.histograms ?? entry.histogram))
    return { why: "it contains native histograms", expected: NO_HISTOGRAMS };
  const notes = (answer.warnings ?? []).map(
    (warning) => `${file}: Prometheus warned: ${quoted(String(warning))}`,
  );
  if (resultType === "vector") return { series, notes, isMoment: true };
  const kinds = series.map(({ metric = {}, values = [] }) => {
    const isValue = metric.__name__ === undefined || metric.quantile !== undefined;
    return isValue
      ? "value"
      : kindOfSeries(
          metric.__name__ ?? "",
          values.map(([, value]) => Number(value)),
          hasUnit,
        );
  });
  const nameOf = (kind: SeriesKind) => series[kinds.indexOf(kind)]?.metric?.__name__;
  const counter = nameOf("counter");
  const unclear = nameOf("unclear");
  if (counter !== undefined && /[._]sum$/.test(counter))
    return {
      why: `${counter} is a sum of durations`,
      expected: "histogram_quantile(0.99, ...) for latencies",
    };
  if (unclear !== undefined)
    return {
      why: `${unclear} never changes, so it may be a counter or a rate`,
      expected: `"unit" next to "file" for a rate, or the query rate(${unclear}[4m])`,
    };
  const rates = series.map((entry, i) =>
    kinds[i] === "counter"
      ? {
          ...entry,
          isOfCounter: true,
          unit: entry.metric?.le === undefined ? unitOfRate(entry) : undefined,
          values: ratesOf(entry.values ?? []),
        }
      : entry,
  );
  if (counter !== undefined) notes.push(`${file}: ${counter} is a counter: its rate is used`);
  const isHistogram = series.every(({ metric }) => metric?.le !== undefined);
  const computed = quantile === undefined ? "the number of requests" : `p${+(100 * quantile).toFixed(3)}`;
  if (isHistogram) notes.push(`${file}: it contains histograms: ${computed} is computed from their buckets`);
  return { series: isHistogram ? fromBuckets(rates, quantile) : rates, notes, isMoment: false };
}

const EXPECTED = "a table, or the JSON response to a Prometheus range query (/api/v1/query_range)";
const NOT_EMPTY =
  "at least one series: make the window of rate() four scrapes long, as [1m] for a scrape every 15 s";
const NO_HISTOGRAMS =
  "numbers: histogram_quantile(0.99, ...) for latencies, histogram_count(rate(...)) for requests";

/** Unit of a counter's rate. Seconds of processor time per second are cores in use. */
function unitOfRate({ metric = {} }: PrometheusSeries): string {
  return /cpu.*seconds|seconds.*cpu/.test(metric.__name__ ?? "") ? "cores" : "/s";
}

/**
 * Increase of a counter per second, at each moment but the first. After a restart it counts from 0. Where points are missing, the rate is the
 * same throughout.
 */
function ratesOf(values: readonly Sample[]): Sample[] {
  const step = min(pairs(values), ([[before], [at]]) => Number(at) - Number(before)) ?? 0;
  return pairs(values).flatMap(([[before, last], [at, value]]): Sample[] => {
    const lengthS = Number(at) - Number(before);
    const grown = Number(value) - (Number(value) < Number(last) ? 0 : Number(last));
    const many = Math.min(STEPS_MAX, Math.max(1, Math.round(lengthS / step)));
    return range(many).map((i) => [
      i === many - 1 ? at : Number(before) + ((i + 1) * lengthS) / many,
      String(grown / lengthS),
    ]);
  });
}

/** Maximum number of points that are filled in at a time. */
const STEPS_MAX = 10;

/** Merges buckets into histograms. Those of several servers are added up, as a quantile of all needs them together. */
function fromBuckets(buckets: readonly PrometheusSeries[], quantile: number | undefined): PrometheusSeries[] {
  const ofAll = ({ metric = {} }: PrometheusSeries) =>
    Object.fromEntries(
      Object.entries(metric).filter(([label]) => label !== "le" && !INSTANCE_LABELS.test(label)),
    );
  const histograms = group(buckets, (bucket) => JSON.stringify(ofAll(bucket)));
  return [...histograms.values()].map((histogram): PrometheusSeries => {
    const ends = [...group(histogram, ({ metric: { le = "" } = {} }) => le)].map(([le, same]) => ({
      le: le === "+Inf" ? Number.POSITIVE_INFINITY : Number(le),
      counts: rollups(
        same.flatMap(({ values = [] }) => values),
        (samples) => sum(samples, ([, count]) => Number(count)),
        ([at]) => at,
      ),
    }));
    const byUpperEnd = sort(ends, ({ le }) => le).map(({ le, counts }) => ({ le, counts: new Map(counts) }));
    const moments = [...new Set(byUpperEnd.flatMap(({ counts }) => [...counts.keys()]))];
    const values = moments.map((at): Sample => {
      const counts = byUpperEnd.map((bucket) => [bucket.le, bucket.counts.get(at) ?? Number.NaN] as const);
      return [at, String(quantile === undefined ? counts.at(-1)?.[1] : quantileOf(counts, quantile))];
    });
    return { metric: ofAll(histogram[0] ?? {}), values };
  });
}

/** A quantile as histogram_quantile() computes it: values are spread evenly in a bucket, and none exceeds the last finite end. */
function quantileOf(upTo: readonly (readonly [le: number, count: number])[], quantile: number): number {
  const rank = quantile * (upTo.at(-1)?.[1] ?? 0);
  const i = upTo.findIndex(([, count]) => count >= rank);
  const [from, below] = upTo[i - 1] ?? [0, 0];
  const [to, count] = upTo[i] ?? [Number.NaN, 0];
  return to === Number.POSITIVE_INFINITY ? from : from + ((to - from) * (rank - below)) / (count - below);
}

/** A column for each series, and a row for each moment. */
export function seriesTable(series: readonly PrometheusSeries[], file: string): DataTable {
  const moments = [...new Set(series.flatMap(({ values = [] }) => values.map(([seconds]) => seconds)))];
  const found = series.map(({ values = [] }) => new Map(values));
  const names = namesOf(series).map((name, i) =>
    series[i]?.unit === undefined ? name : `${name} [${series[i].unit}]`,
  );
  const rows = moments
    .sort((a, b) => Number(a) - Number(b))
    .map(
      (at): TableRow => ({ line: 1, cells: [String(at), ...found.map((values) => values.get(at) ?? "")] }),
    );
  const described = new Map(
    series.map(({ metric, statistic, isOfCounter }, i) => [
      i + 1,
      { name: seriesText(metric), statistic, isOfCounter },
    ]),
  );
  return {
    file,
    header: { line: 1, cells: ["time", ...names] },
    rows,
    separator: undefined,
    series: described,
  };
}

/**
 * Names each series by the value of the only label that differs, or else by all labels, as Prometheus does: {handler="pay", code="200"}.
 */
function namesOf(series: readonly PrometheusSeries[]): string[] {
  const labels = [...new Set(series.flatMap(({ metric = {} }) => Object.keys(metric)))];
  const differing = labels.filter((label) => new Set(series.map(({ metric }) => metric?.[label])).size > 1);
  const [only = "__name__", another] = series.length === 1 ? labels : differing;
  // "p99", "500" and "10.0.0.7:9100" do not name a request, and "browse" does not name a figure.
  const isBare = ({ metric = {} }: PrometheusSeries) =>
    only === "figure" ||
    INSTANCE_LABELS.test(only) ||
    REPLICA_LABELS.test(only) ||
    (only === "job" && !new Map(withoutScraper(new Map(Object.entries(metric)))).has(only)) ||
    /^\d/.test(metric[only] ?? "") ||
    figureIn(seriesText({ __name__: metric.__name__ ?? "" }), []).kind !== "requests";
  const isWhole = another !== undefined || (labels.length > 1 && series.some(isBare));
  return series.map(({ metric = {} }) => (isWhole ? seriesText(metric) : (metric[only] ?? "value")));
}

function seriesText(metric: PrometheusSeries["metric"] = {}): string {
  const labels = Object.entries(metric).map(([label, value]) => `${label}="${value}"`);
  return `{${labels.join(", ")}}`;
}

/** A row for each series: its labels and its value. */
function momentTable(series: readonly PrometheusSeries[], file: string): DataTable {
  const labels = [...new Set(series.flatMap(({ metric = {} }) => Object.keys(metric)))];
  const rows = series.map(({ metric = {}, value }): TableRow => {
    return { line: 1, cells: [...labels.map((label) => metric[label] ?? ""), value?.[1] ?? ""] };
  });
  return { file, header: { line: 1, cells: [...labels, "value"] }, rows, separator: undefined };
}
