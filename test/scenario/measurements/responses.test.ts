/** Responses of monitoring systems as curl saves them: on one line, and with what the server says about the query. */
import { range } from "d3-array";
import { expect, test } from "vitest";
import { logOf, withData } from "./data-files.ts";

const START_S = Date.UTC(2026, 8, 12, 10) / 1000;
const RUN = { run: 'from: 2026-09-12 10:00, to: 3min, zone: "+00:00"' };
const STATS = { summary: { totalLinesProcessed: 11_700, execTime: 0.21, queueTime: 0.002 } };

/** Ten requests a second, for three minutes. */
const matrix = (more: object = {}, metric: object = { app: "web" }) =>
  JSON.stringify({
    status: "success",
    ...more,
    data: {
      resultType: "matrix",
      result: [{ metric, values: range(4).map((i) => [START_S + 60 * i, "10"]) }],
      stats: STATS,
    },
  });

/** A line in each second, divided among two streams. */
function streams(count: number, lineAt: (second: number) => string): string {
  const stream = (first: number) => ({
    stream: { pod: `web-${first}` },
    values: range(first, count, 2).map((i) => [`${START_S + i}000000000`, lineAt(i)]),
  });
  return JSON.stringify({
    status: "success",
    data: { resultType: "streams", result: [stream(0), stream(1)], stats: STATS },
  });
}

const TEXT_LINES = logOf(...Array<string>(200).fill("/get")).split("\n");
const textLine = (second: number) => TEXT_LINES[second] ?? "";
const dateOf = (second: number) => new Date(1000 * (START_S + second)).toISOString();
const REQUEST = { method: "GET", path: "/get", status: 200, request_time: "0.000" };

test.each([
  ["one response", matrix(), 1800],
  ["a response in each line", `${matrix({}, { pod: "a" })}\n${matrix({}, { pod: "b" })}\n`, 3600],
  ["a list of responses", `[${matrix({}, { pod: "a" })},${matrix({}, { pod: "b" })}]`, 3600],
  ["a named response", `{"rate": ${matrix()}}`, 1800],
])("The statistics of a query do not turn it into a log: %s", (_, text, requests) => {
  expect(withData(text, RUN)).toMatchObject({ requests: [requests], doubts: 0 });
});

test("The statistics of another service do not turn its response into a log", () => {
  const timeSeries = range(3).map((i) => ({ beginTimeSeconds: START_S + 60 * i, count: 600 }));
  const text = JSON.stringify({ results: [{ timeSeries }], performanceStats: { wallClockTime: 35 } });
  expect(withData(text, RUN)).toMatchObject({ requests: [1800], doubts: 0 });
});

test.each([
  ["text", textLine],
  ["JSON", (second: number) => JSON.stringify({ time: dateOf(second), ...REQUEST })],
  ["JSON without a date", () => JSON.stringify(REQUEST)],
  [
    "text inside JSON",
    (second: number) => JSON.stringify({ log: `${textLine(second)}\n`, stream: "stdout" }),
  ],
  ["LTSV", (second: number) => `time:${dateOf(second)}\tmethod:GET\turi:/get\tstatus:200`],
])("Loki's lines are read as requests, without its other lines: %s", (_, lineAt) => {
  const text = streams(123, (second) =>
    second % 3 === 0 ? '{"level":"info","msg":"tick"}' : lineAt(second),
  );
  expect(withData(text, RUN)).toMatchObject({ requests: [82], doubts: 0 });
});

test("A response of Loki without requests is refused", () => {
  expect(() =>
    withData(
      streams(7, () => "started"),
      RUN,
    ),
  ).toThrow(/no requests/);
});

test.each([
  [30, 1],
  [100, 1],
  [150, 1],
  [60, 0],
  [120, 0],
])("A round number of lines is taken for Loki's limit: %i lines give %i doubts", (count, doubts) => {
  const text = streams(count, (second) => `${textLine(second)} 0.020`);
  const indented = JSON.stringify(JSON.parse(text), null, 2);
  expect(withData(text, RUN).doubts).toBe(doubts);
  expect(withData(`# saved from Loki\n${text}`, RUN).doubts).toBe(doubts);
  expect(withData(indented, { ...RUN, partBytes: 500 }).doubts).toBe(doubts);
  expect(withData(text, { ...RUN, wait: "column: 'took [s]'" }).doubts).toBe(doubts);
});

test.each([
  [{ isPartial: true }, 1],
  [{ isPartial: false }, 0],
  [{ warnings: ["store zone-b is away"] }, 1],
  [{ warnings: [] }, 0],
  [{ warnings: ["PromQL info: metric might not be a counter"], infos: ["a hint"] }, 0],
])("A response that says %j gives %i doubts", (more, doubts) => {
  for (const text of [
    matrix(more),
    `{"rate": ${matrix(more)}}`,
    `${matrix({}, { pod: "a" })}\n${matrix(more, { pod: "b" })}`,
  ])
    expect(withData(text, RUN).doubts).toBe(doubts);
});

test.each([
  ["Complete", 0],
  ["PartialData", 1],
])("CloudWatch's status %s gives %i doubts", (StatusCode, doubts) => {
  const Timestamps = range(3).map((i) => dateOf(60 * i));
  const text = JSON.stringify({
    MetricDataResults: [{ Label: "get", Timestamps, Values: [600, 600, 600], StatusCode }],
  });
  expect(withData(text, { ...RUN, types: { get: "unit: each" } })).toMatchObject({
    requests: [1800],
    doubts,
  });
});

test.each([
  [10, 0],
  [4711, 1],
])("Ten hits of Elasticsearch out of %i give %i doubts", (value, doubts) => {
  const hits = range(10).map((second) => ({ _source: { "@timestamp": dateOf(second), ...REQUEST } }));
  const text = JSON.stringify({ timed_out: false, hits: { total: { value }, hits } });
  expect(withData(text, RUN)).toMatchObject({ requests: [10], doubts });
});

test("The entries of a log may have any members", () => {
  const entries = range(9).map((second) => ({
    time: dateOf(second),
    ...REQUEST,
    partial: true,
    warnings: ["slow"],
  }));
  for (const text of [JSON.stringify(entries), entries.map((entry) => JSON.stringify(entry)).join("\n")])
    expect(withData(text, RUN)).toMatchObject({ requests: [9], doubts: 0 });
});

const MINUTES = range(3).map((i) => dateOf(60 * i));
const PAIRS = MINUTES.map((time) => [time, 600]);
const POINTS = MINUTES.map((time) => ({ time, count: 600 }));

/** Complete responses with 600 requests in each of three minutes. Each takes further members. */
const RESPONSES = {
  Elasticsearch: (more: object) => ({
    _shards: { total: 5, successful: 5, skipped: 2, failed: 0 },
    aggregations: {
      minutes: { buckets: MINUTES.map((key_as_string) => ({ key_as_string, doc_count: 600 })) },
    },
    ...more,
  }),
  "Elasticsearch's terms": (more: object) => ({
    aggregations: { hosts: { ...more, buckets: [{ key: "a", minutes: { buckets: POINTS } }] } },
  }),
  "InfluxDB's series": (more: object) => ({
    results: [
      { statement_id: 0, series: [{ name: "get", columns: ["time", "count"], values: PAIRS, ...more }] },
    ],
  }),
  "InfluxDB's second statement": (more: object) => ({
    results: [
      { statement_id: 0, series: [{ columns: ["time", "count"], values: PAIRS }] },
      { statement_id: 1, ...more },
    ],
  }),
  CloudWatch: (more: object) => ({
    MetricDataResults: [{ Timestamps: MINUTES, Values: [600, 600, 600], ...more }],
  }),
  "Logs Insights": (more: object) => ({
    results: POINTS.map((point) => Object.entries(point).map(([field, value]) => ({ field, value }))),
    ...more,
  }),
  "Google Cloud": (more: object) => ({ timeSeries: [{ points: POINTS }], ...more }),
  "Azure's metrics": (more: object) => ({ value: [{ timeseries: [{ data: POINTS }], ...more }] }),
  "Azure's logs": (more: object) => ({
    tables: [{ columns: [{ name: "time" }, { name: "count" }], rows: PAIRS }],
    ...more,
  }),
  "Datadog's logs": (more: object) => ({
    data: { buckets: [{ computes: { c0: POINTS } }] },
    meta: { elapsed: 12, request_id: "a", status: "done", ...more },
  }),
  "New Relic": (more: object) => ({ data: { actor: { account: { nrql: { results: POINTS } } } }, ...more }),
  "a list of rows": (more: object) => POINTS.map((point) => ({ ...point, ...more })),
};

test.each<[keyof typeof RESPONSES, object, number]>([
  ["Elasticsearch", { terminated_early: false, _clusters: { total: 2, successful: 2, skipped: 0 } }, 0],
  ["Elasticsearch", { _shards: { total: 5, successful: 1, skipped: 0, failed: 4 } }, 1],
  ["Elasticsearch", { _shards: { total: 5, successful: 4, skipped: 0, failed: 0 } }, 1],
  ["Elasticsearch", { _clusters: { total: 2, successful: 1, skipped: 1 } }, 1],
  ["Elasticsearch", { terminated_early: true }, 1],
  ["Elasticsearch", { is_partial: true }, 1],
  ["Elasticsearch's terms", { sum_other_doc_count: 0 }, 0],
  ["Elasticsearch's terms", { sum_other_doc_count: 70 }, 1],
  ["InfluxDB's series", {}, 0],
  ["InfluxDB's series", { partial: true }, 1],
  ["InfluxDB's second statement", {}, 0],
  ["InfluxDB's second statement", { error: "shard not found" }, 1],
  ["CloudWatch", { StatusCode: "Complete", Messages: [] }, 0],
  ["CloudWatch", { StatusCode: "InternalError" }, 1],
  ["CloudWatch", { StatusCode: "Forbidden" }, 1],
  ["CloudWatch", { Messages: [{ Code: "MaxMetricsExceeded" }] }, 1],
  ["Logs Insights", { status: "Complete", statistics: { recordsMatched: 1800 } }, 0],
  ["Logs Insights", { status: "Running" }, 1],
  ["Google Cloud", { executionErrors: [], nextPageToken: "" }, 0],
  ["Google Cloud", { executionErrors: [{ message: "deadline" }] }, 1],
  ["Google Cloud", { unreachable: ["europe-west1"] }, 1],
  ["Azure's metrics", { errorCode: "Success" }, 0],
  ["Azure's metrics", { errorCode: "Throttled" }, 1],
  ["Azure's logs", { error: null }, 0],
  ["Azure's logs", { error: { code: "PartialError" } }, 1],
  ["Datadog's logs", {}, 0],
  ["Datadog's logs", { status: "timeout" }, 1],
  ["Datadog's logs", { page: { after: "b" } }, 1],
  ["Datadog's logs", { warnings: [{ title: "Unknown index" }] }, 1],
  ["New Relic", {}, 0],
  ["New Relic", { errors: [{ message: "timeout" }] }, 1],
  ["a list of rows", { status: "timeout", errors: "none", errorCode: "E1" }, 0],
])("A response gives no pass if it lacks data: %s with %j has %i doubts", (server, more, doubts) => {
  const response = RESPONSES[server](more);
  for (const json of [response, { rate: response }])
    expect(withData(JSON.stringify(json), { ...RUN, types: { get: "unit: each" } })).toMatchObject({
      requests: [1800],
      doubts,
    });
});
