import { sum } from "d3-array";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { quoted } from "../text/located.ts";
import { tryParseJson } from "./json-lines.ts";

/** A member by which a server says that its response lacks data. The test also gets the object that has the member. */
type Sign = readonly [name: string, isShown: (value: unknown, owner: JsonRecord) => boolean];

const isTrue = (value: unknown) => String(value) === "true";
const isFilled = (value: unknown) => (typeof value === "string" || Array.isArray(value)) && value.length > 0;
const recordsIn = (json: unknown): JsonRecord[] => listIn(json).filter(isJsonRecord);
const countIn = (json: unknown, name: string): number => (isJsonRecord(json) ? Number(json[name]) || 0 : 0);

/** Rows of data may have members such as "error" and "status", too. These count only beside a member of the response. */
const SIGNS: readonly Sign[] = [
  // VictoriaMetrics
  ["isPartial", isTrue],
  // InfluxDB
  [
    "partial",
    (partial, { series }) => isTrue(partial) || recordsIn(series).some((one) => isTrue(one.partial)),
  ],
  // A failed query among several, from Prometheus, InfluxDB, Grafana or Datadog; a partial result of Azure's logs
  [
    "error",
    (error, owner) =>
      Boolean(error) &&
      ["errorType", "statement_id", "frames", "series", "tables"].some((name) => name in owner),
  ],
  // Elasticsearch. A shard that is not assigned has neither failed nor succeeded.
  ["timed_out", isTrue],
  ["terminated_early", isTrue],
  ["is_partial", isTrue],
  [
    "_shards",
    (shards) =>
      countIn(shards, "failed") > 0 ||
      countIn(shards, "successful") + countIn(shards, "skipped") < countIn(shards, "total"),
  ],
  ["_clusters", (clusters) => countIn(clusters, "successful") < countIn(clusters, "total")],
  ["cursor", (cursor, owner) => isFilled(cursor) && "rows" in owner],
  // CloudWatch
  ["StatusCode", (code) => /^(?:PartialData|InternalError|Forbidden)$/.test(String(code))],
  ["Messages", (messages) => recordsIn(messages).some((message) => "Code" in message)],
  [
    "status",
    (status, owner) =>
      "results" in owner && /^(?:Scheduled|Running|Failed|Cancelled|Timeout|Unknown)$/.test(String(status)),
  ],
  ["NextToken", isFilled],
  ["nextToken", isFilled],
  // Google Cloud
  ["nextPageToken", isFilled],
  ["executionErrors", isFilled],
  ["partialErrors", isFilled],
  ["unreachable", isFilled],
  // Azure's metrics
  ["errorCode", (code, owner) => isFilled(code) && code !== "Success" && "timeseries" in owner],
  // Datadog and New Relic
  ["errors", (errors, owner) => isFilled(errors) && "data" in owner],
  ["status", (status, owner) => status === "timeout" && "request_id" in owner && "elapsed" in owner],
  ["page", (page) => isJsonRecord(page) && isFilled(page.after)],
];

/** The limits on the rows of CloudWatch's Logs Insights: the default of its console, and that of its API. */
const INSIGHTS_LIMITS: readonly number[] = [1000, 10_000];

/** Why an object in the response to a query shows that data is missing, and what to do; undefined if it does not. */
export function whyIncomplete(object: JsonRecord): string | undefined {
  // Datadog's warnings are objects. Some versions of Prometheus list their hints among the warnings.
  const warning = listIn(object.warnings)
    .map((entry) => String(isJsonRecord(entry) ? (entry.detail ?? entry.title) : entry))
    .find((text) => !text.startsWith("PromQL info"));
  if (warning !== undefined) return saveAgain(`has the warning ${quoted(warning)}`, "warnings");
  const [sign] = SIGNS.find(([name, isShown]) => isShown(object[name], object)) ?? [];
  return sign === undefined ? whyLimited(object) : saveAgain("says that it is partial", sign);
}

/** Why a query seems to have stopped at a limit on its hits, buckets or lines. */
function whyLimited(object: JsonRecord): string | undefined {
  const { resultType, result, results, statistics, hits, total, aggregations } = object;
  const found = listIn(hits).length;
  // Elasticsearch stops counting at 10,000 hits, and then says "gte".
  const all = isJsonRecord(total) ? Number(total.value) + Number(total.relation === "gte") : Number(total);
  if (found > 0 && found < all)
    return `the response has only ${found} of its hits: query their count over time instead`;
  if (/"sum_other_doc_count":[1-9]/.test(JSON.stringify(aggregations ?? {})))
    return 'the response has only the most frequent terms: raise their "size", or filter for the terms that you need';
  const rows = listIn(results).length;
  if (INSIGHTS_LIMITS.includes(rows) && rows < countIn(statistics, "recordsMatched"))
    return `the response has exactly ${rows} rows, so CloudWatch probably stopped at its limit: query a shorter period, or the count over time`;
  if (resultType !== "streams") return undefined;
  // Loki neither states its limit nor says that it stopped there, but limits are round numbers.
  const lines = sum(recordsIn(result), ({ values }) => listIn(values).length);
  if (lines === 0 || lines % (lines < 50 ? 10 : 50) !== 0) return undefined;
  return `the response has exactly ${lines} lines, so Loki probably stopped at its limit: raise the "limit", or query the rate. If it is complete, save only its lines, with jq -r '.data.result[].values[][1]'`;
}

const saveAgain = (why: string, member: string): string =>
  `the response ${why}: save it again. If it is complete, delete its "${member}"`;

const listIn = (json: unknown): readonly unknown[] => (Array.isArray(json) ? json : []);

/** Levels of a response's members that describe it. Its data lies deeper, and may have any members. */
const ENVELOPE_DEPTH = 2;

/**
 * Why the responses in a text lack data; undefined if they show no sign of it.
 *
 * @param isLog whether the text was read as a log. A list or a line then holds entries, and no responses
 */
export function whyTextIncomplete(text: string, isLog: boolean): string | undefined {
  const whole = tryParseJson(text);
  if (isLog && !isJsonRecord(whole)) return undefined;
  let level = whole === undefined ? text.split("\n").map(tryParseJson) : [whole];
  // A file may have several responses, in a list or each under a name.
  const deepest =
    ENVELOPE_DEPTH + Number(!isLog && whole !== undefined && Object.values(whole ?? {}).every(isJsonRecord));
  for (let depth = 0; depth <= deepest; depth++) {
    const why = level.filter(isJsonRecord).flatMap((object) => whyIncomplete(object) ?? []);
    if (why.length > 0) return why[0];
    level = level.flatMap((node) => (typeof node === "object" && node !== null ? Object.values(node) : []));
  }
  return undefined;
}
