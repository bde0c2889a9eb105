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
