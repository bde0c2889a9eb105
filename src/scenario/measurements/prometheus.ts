import { min, pairs, range, rollups, sort, sum } from "d3-array";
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
  const results = answers.map((answer) => seriesOf(answer, file, quantile, hasUnit));
  const refusal = results.find((result) => "why" in result);
  if (refusal !== undefined) return refuse(refusal.why, refusal.expected);
  const accepted = results.filter((result) => "series" in result);
  const series = accepted.flatMap((result) => result.series);
  const notes = [...new Set(accepted.flatMap((result) => result.notes))];
  if (accepted.some(({ isMoment }) => isMoment)) {
    if (accepted.length > 1) return refuse("it contains several responses, and some are to instant queries");
    return { ...momentTable(series, file), notes, isMoment: true };
  }
  const labels = series.map(({ metric = {} }) => JSON.stringify(Object.entries(metric).sort()));
  const repeated = series.find((_, i) => labels.indexOf(labels[i] as string) < i);
  if (repeated !== undefined)
    return refuse(
      `several responses contain the series ${seriesText(repeated.metric)}`,
      'the name of a metric before each response: {"rate": ..., "p99": ...}',
    );
  return { ...seriesTable(series, file), notes, isMoment: false };
}

/** The answers in a text: in its lines, in a list, or after names, as in {"p99": {"status": "success", ...}}. */
function answersIn(text: string): Answer[] {
  const whole = tryParseJson(text) as object | undefined;
  if (whole !== undefined) return answersInJson(whole);
  const lines = text.split("\n").flatMap((line) => (tryParseJson(line) as object) ?? []);
  return lines.flatMap(answersInJson);
}

function answersInJson(json: object): Answer[] {
  if (isAnswer(json)) return [json];
  if (Array.isArray(json)) return json.filter(isAnswer);
  return Object.entries(json)
    .filter(([, member]) => isAnswer(member))
    .map(([figure, answer]) => ({ ...answer, figure }));
}

function isAnswer(json: unknown): json is Answer {
  if (typeof json !== "object" || json === null) return false;
  const { data, resultType, error } = json as Answer;
  return data?.resultType !== undefined || resultType !== undefined || typeof error === "string";
}

interface Refusal {
  readonly why: string;
  readonly expected?: string;
}

interface AnswerSeries {
  readonly series: readonly PrometheusSeries[];
  readonly notes: readonly string[];
  readonly isMoment: boolean;
}

/** The series in an answer. A counter becomes its rate, and a histogram becomes a quantile or the number of requests. */
function seriesOf(
  answer: Answer,
  file: string,
  quantile: number | undefined,
  hasUnit: boolean,
): AnswerSeries | Refusal {
  const written = writtenSeries(answer);
  if ("why" in written) return written;
  const notes: string[] = [];
  const { resultType } = answer.data ?? answer;
  if (resultType === "vector") return { series: written, notes, isMoment: true };

  const kinds = written.map((series) => kindOf(series, hasUnit));
  const firstNameOf = (kind: SeriesKind) => written[kinds.indexOf(kind)]?.metric?.__name__;
  const counter = firstNameOf("counter");
  const unclear = firstNameOf("unclear");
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
  const rates = written.map((series, i) => (kinds[i] === "counter" ? asRate(series) : series));
  if (counter !== undefined) notes.push(`${file}: ${counter} is a counter: its rate is used`);

  const isHistogram = written.every(({ metric }) => metric?.le !== undefined);
  if (!isHistogram) return { series: rates, notes, isMoment: false };
  const computed = quantile === undefined ? "the number of requests" : `p${+(100 * quantile).toFixed(3)}`;
  notes.push(`${file}: it contains histograms: ${computed} is computed from their buckets`);
  return { series: fromBuckets(rates, quantile), notes, isMoment: false };
}

/** The series as they stand in an answer. The name before the answer becomes the label `figure`. */
function writtenSeries(answer: Answer): readonly PrometheusSeries[] | Refusal {
  const { error, figure } = answer;
  const { resultType, result } = answer.data ?? answer;
  if (typeof error === "string") return { why: `Prometheus returned an error: ${error}` };
  if (resultType === "streams")
    return {
      why: "found no requests in this log",
      expected: "a single response of Loki with lines of an access log",
    };
  if (!["matrix", "vector"].includes(resultType ?? "") || !Array.isArray(result))
    return { why: `it contains a ${resultType}, not values over time` };
  const all = (result as readonly PrometheusSeries[]).map((series) =>
    figure === undefined ? series : { ...series, metric: { ...series.metric, figure } },
  );
  if (all.length === 0 && resultType === "matrix")
    return { why: "the query found nothing", expected: NOT_EMPTY };
  if (all.some((series) => series.histograms ?? series.histogram))
    return { why: "it contains native histograms", expected: NO_HISTOGRAMS };
  return all;
}

function kindOf({ metric = {}, values = [] }: PrometheusSeries, hasUnit: boolean): SeriesKind {
  // Functions such as rate() drop the name, so a series without a name is no raw counter.
  if (metric.__name__ === undefined || metric.quantile !== undefined) return "value";
  const numbers = values.map(([, value]) => Number(value));
  return kindOfSeries(metric.__name__ ?? "", numbers, hasUnit);
}

function asRate(counter: PrometheusSeries): PrometheusSeries {
  const isBucket = counter.metric?.le !== undefined;
  const unit = isBucket ? undefined : unitOfRate(counter);
  return { ...counter, isOfCounter: true, unit, values: ratesOf(counter.values ?? []) };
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
    const increase = Number(value) - (Number(value) < Number(last) ? 0 : Number(last));
    const points = Math.min(STEPS_MAX, Math.max(1, Math.round(lengthS / step)));
    return range(points).map((i) => [
      i === points - 1 ? at : Number(before) + ((i + 1) * lengthS) / points,
      String(increase / lengthS),
    ]);
  });
}

/** Maximum number of points that are filled in at a time. */
const STEPS_MAX = 10;

/** Merges buckets into histograms. Those of several servers are added up, as a quantile of all needs them together. */
function fromBuckets(buckets: readonly PrometheusSeries[], quantile: number | undefined): PrometheusSeries[] {
  const histogramLabels = ({ metric = {} }: PrometheusSeries) =>
    Object.fromEntries(
      Object.entries(metric).filter(([label]) => label !== "le" && !INSTANCE_LABELS.test(label)),
    );
  const histograms = Map.groupBy(buckets, (bucket) => JSON.stringify(histogramLabels(bucket)));
  return [...histograms.values()].map((histogram): PrometheusSeries => {
    const ascending = summedBuckets(histogram);
    const moments = new Set(ascending.flatMap(({ counts }) => [...counts.keys()]));
    const values = [...moments].map((at): Sample => {
      const bucketsNow = ascending.map(({ le, counts }) => ({ le, count: counts.get(at) ?? Number.NaN }));
      const value = quantile === undefined ? bucketsNow.at(-1)?.count : quantileOf(bucketsNow, quantile);
      return [at, String(value)];
    });
    return { metric: histogramLabels(histogram[0] ?? {}), values };
  });
}

/** The buckets of a histogram in the order of their upper ends (`le`), each with the sum of all servers at each moment. */
function summedBuckets(histogram: readonly PrometheusSeries[]) {
  const byUpperEnd = Map.groupBy(histogram, ({ metric: { le = "" } = {} }) => le);
  const buckets = [...byUpperEnd].map(([le, ofServers]) => ({
    le: le === "+Inf" ? Number.POSITIVE_INFINITY : Number(le),
    counts: new Map(
      rollups(
        ofServers.flatMap(({ values = [] }) => values),
        (samples) => sum(samples, ([, count]) => Number(count)),
        ([at]) => at,
      ),
    ),
  }));
  return sort(buckets, ({ le }) => le);
}

/** A quantile as histogram_quantile() computes it: values are spread evenly in a bucket, and none exceeds the last finite end. */
function quantileOf(buckets: readonly { le: number; count: number }[], quantile: number): number {
  const rank = quantile * (buckets.at(-1)?.count ?? 0);
  const i = buckets.findIndex(({ count }) => count >= rank);
  const lower = buckets[i - 1] ?? { le: 0, count: 0 };
  const upper = buckets[i] ?? { le: Number.NaN, count: 0 };
  if (upper.le === Number.POSITIVE_INFINITY) return lower.le;
  return lower.le + ((upper.le - lower.le) * (rank - lower.count)) / (upper.count - lower.count);
}

/** A column for each series, and a row for each moment. */
export function seriesTable(series: readonly PrometheusSeries[], file: string): DataTable {
  const moments = [...new Set(series.flatMap(({ values = [] }) => values.map(([seconds]) => seconds)))];
  const valuesByTime = series.map(({ values = [] }) => new Map(values));
  const names = namesOf(series).map((name, i) =>
    series[i]?.unit === undefined ? name : `${name} [${series[i].unit}]`,
  );
  const rows = moments
    .sort((a, b) => Number(a) - Number(b))
    .map(
      (at): TableRow => ({
        line: 1,
        cells: [String(at), ...valuesByTime.map((values) => values.get(at) ?? "")],
      }),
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
  // One label may say too little: "p99", "500" and "10.0.0.7:9100" name no request type, and "browse" does not say that it is a latency.
  const isUnclearAlone = ({ metric = {} }: PrometheusSeries) =>
    only === "figure" ||
    INSTANCE_LABELS.test(only) ||
    REPLICA_LABELS.test(only) ||
    (only === "job" && !new Map(withoutScraper(new Map(Object.entries(metric)))).has(only)) ||
    /^\d/.test(metric[only] ?? "") ||
    figureIn(seriesText({ __name__: metric.__name__ ?? "" }), []).kind !== "requests";
  const needsAllLabels = another !== undefined || (labels.length > 1 && series.some(isUnclearAlone));
  return series.map(({ metric = {} }) => (needsAllLabels ? seriesText(metric) : (metric[only] ?? "value")));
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
