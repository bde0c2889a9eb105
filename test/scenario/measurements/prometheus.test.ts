import { expect, test } from "vitest";
import { trafficIn } from "../../../src/scenario/measurements/measured-traffic.ts";
import { prometheusTable } from "../../../src/scenario/measurements/prometheus.ts";
import { readTimed } from "../../../src/scenario/measurements/timed-table.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

function read(data: object, more: object = {}, quantile?: number) {
  const table = prometheusTable(JSON.stringify({ status: "success", data, ...more }), "t.json", quantile);
  if (table === undefined) throw new Error("no answer of Prometheus");
  if ("problems" in table) throw new Error(table.problems.map(formatProblem).join());
  return { cells: table.rows.map(({ cells }) => cells.map(Number)), notes: table.notes };
}

const matrix = (...result: object[]) => ({ resultType: "matrix", result });

test("a counter becomes its rate, also after a restart", () => {
  const metric = { __name__: "http_requests_total", handler: "browse" };
  const values = [
    [0, "1000000"],
    [60, "1006000"],
    [120, "3000"],
    [180, "9000"],
  ];
  expect(read(matrix({ metric, values }))).toEqual({
    cells: [
      [60, 100],
      [120, 50],
      [180, 100],
    ],
    notes: ["t.json: http_requests_total is a counter: its rate is used"],
  });
});

test("a series called count is a gauge if it falls without a restart", () => {
  const countOf = (name: string, ...counts: number[]) => {
    const values = counts.map((count, i) => [60 * i, String(count)]);
    return read(matrix({ metric: { __name__: name }, values })).cells;
  };
  expect(countOf("answers_count", 10, 12, 11)).toEqual([
    [0, 10],
    [60, 12],
    [120, 11],
  ]);
  expect(countOf("answers_count", 600, 1200, 60)).toEqual([
    [60, 10],
    [120, 1],
  ]);
});

/** What a series with a name is read as: its first value, and its unit in the column's name. */
function readSeries(name: string, values: readonly number[], hasUnit = false) {
  const samples = values.map((value, i) => [60 * i, String(value)]);
  const data = matrix({ metric: { __name__: name, handler: "browse" }, values: samples });
  const table = prometheusTable(JSON.stringify({ status: "success", data }), "t.json", undefined, hasUnit);
  if (table === undefined || "problems" in table) return table?.problems.map(formatProblem).join();
  return [Number(table.rows[0]?.cells[1]), /\[(.*)\]/.exec(table.header?.cells[1] ?? "")?.[1]];
}

test.each([
  ["nginx_ingress_controller_requests", [5000, 5600, 6200], [10, "/s"]],
  ["http.server.request.duration_count", [5000, 5600, 6200], [10, "/s"]],
  ["http_server_requests_seconds_count", [5000, 5000, 5000], [0, "/s"]],
  ["container_cpu_usage_seconds_total", [5000, 5120, 5240], [2, "cores"]],
  ["job:http_requests:rate5m", [50, 60, 70], [50, undefined]],
  ["http_requests_per_second", [50, 60, 70], [50, undefined]],
  ["requests", [50, 60, 40], [50, undefined]],
])("a series with a name is a counter if it never falls: %s", (name, values, right) => {
  expect(readSeries(name, values)).toEqual(right);
});

test("a series that never changes is read once its name or the user says what it is", () => {
  expect(readSeries("nginx_requests", [50, 50, 50])).toMatch(
    /nginx_requests never changes, so it may be a counter or a rate.*rate\(nginx_requests\[4m\]\)/,
  );
  expect(readSeries("nginx_requests", [50, 50, 50], true)).toEqual([50, undefined]);
});

test("the buckets of histograms give the number of requests, or a quantile", () => {
  const buckets = (handler: string, times: number) =>
    Object.entries({ "0.1": "90", "0.5": "98", "+Inf": "100" }).map(([le, count]) => ({
      metric: { handler, le },
      values: [[60, String(times * Number(count))]],
    }));
  const histograms = matrix(...buckets("browse", 1), ...buckets("pay", 2));
  expect(read(histograms)).toEqual({
    cells: [[60, 100, 200]],
    notes: [expect.stringContaining("histograms: the number of requests")],
  });
  // 94 of 100 lie in the middle of the second bucket; what is slower than its end is at least as slow.
  expect(read(histograms, {}, 0.94).cells).toEqual([[60, expect.closeTo(0.3, 9), expect.closeTo(0.3, 9)]]);
  expect(read(histograms, {}, 0.99).cells).toEqual([[60, 0.5, 0.5]]);
});

test.each([
  ["an empty answer", matrix(), /found nothing, expected .* window of rate\(\)/],
  [
    "native histograms",
    matrix({ metric: {}, histograms: [] }),
    /native histograms, expected .*histogram_quantile/,
  ],
  [
    "a sum of latencies",
    matrix({ metric: { __name__: "http_request_duration_seconds_sum" }, values: [] }),
    /expected histogram_quantile/,
  ],
])("%s is refused, with the query to use instead", (_, data, message) => {
  expect(() => read(data)).toThrow(message);
});

test("a gauge of requests in flight is not read as traffic, unless the scenario sets its unit", () => {
  const values = [20, 60, 30].map((value, i) => [1_789_207_260 + 60 * i, String(value)]);
  const gauge = { metric: { __name__: "inflight_requests_count", handler: "browse" }, values };
  const text = JSON.stringify({ status: "success", data: matrix(gauge) });
  const clock = { originMs: 1_789_207_200_000, lengthMs: 180_000, aheadMs: 0 };
  const table = readTimed(text, "t.json", clock);
  if (!("atMs" in table)) throw new Error("it is no table");
  const asked = { name: "browse", others: [], isShared: false, isChosen: false };
  expect(trafficIn(table, { ...asked, column: undefined, unit: undefined })).toMatchObject({
    problem: { why: expect.stringContaining("not a number of arrivals") },
  });
  expect(trafficIn(table, { ...asked, column: undefined, unit: "/s" })).toMatchObject({
    rates: [{ rate: 20 }, { rate: 60 }, { rate: 30 }],
    notes: [expect.stringContaining("check that it counts")],
  });
});
