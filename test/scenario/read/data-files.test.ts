import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { SMALL } from "../small.ts";

/** A scenario whose write legs are measured, in a folder with a file of values. */
function loaded(csv: string, name = "latencies.csv", more = "") {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-data-"));
  writeFileSync(join(folder, "latencies.csv"), csv);
  const file = join(folder, "s.yaml");
  writeFileSync(file, `${SMALL}sets: {storage: {legs: {write: {file: ${name}}}}}\n${more}`);
  const result = loadScenario({ file });
  return {
    legs: result.ok ? result.scenario.sets.storage.legs : undefined,
    files: result.ok ? result.source.files.map((file) => file.replace(`${folder}/`, "")) : [],
    messages: result.ok
      ? []
      : result.problems.map((problem) => formatProblem(problem).replace(`${folder}/`, "")),
  };
}

test("a distribution may be a file of measured values, with units in the cells or in the column's name", () => {
  const values = [1.5, 2, 0.25];
  expect(loaded("1.5ms\n2ms\n250us\n").legs?.write).toEqual({ kind: "empirical", values });
  expect(loaded('"latency [ms]",host\r\n1.5,a\r\n2,b\r\n\r\n0.25,c').legs?.write).toEqual({
    kind: "empirical",
    values,
  });
});

test("a file of over 10,000 values is reduced to 10,000, and a value that is no number is reported at its line", () => {
  const lines = Array.from({ length: 30_000 }, (_, i) => String((i * 7919) % 30_000));
  const law = loaded(`latency_us\n${lines.join("\n")}\n`).legs?.write;
  const values = law?.kind === "empirical" ? law.values : [];
  expect(values).toHaveLength(10_000);
  expect(compileDistribution(law ?? { kind: "constant", value: 0 }).mean).toBeCloseTo(15, 2);
  expect([values[0], values.at(-1)]).toEqual([0.001, 29.998]);
  lines[20_000] = "slow";
  expect(loaded(`latency_us\n${lines.join("\n")}\n`).messages).toEqual([
    expect.stringMatching(/^latencies\.csv:20002:1: .*found "slow"/),
  ]);
});

test("each measured value is drawn with the same probability", () => {
  const law = compileDistribution(
    loaded("1ms\n2ms\n2ms\n9ms\n").legs?.write ?? { kind: "constant", value: 0 },
  );
  const stream = openStream("data", "file");
  const drawn = new Map<number, number>();
  const n = 40_000;
  for (let i = 0; i < n; i++) {
    const value = law.sample(stream);
    drawn.set(value, (drawn.get(value) ?? 0) + 1);
  }
  expect([...drawn.keys()].sort()).toEqual([1, 2, 9]);
  expect(Math.abs((drawn.get(2) ?? 0) / n - 0.5)).toBeLessThan(4 * Math.sqrt(0.25 / n));
  expect(law.mean).toBeCloseTo(3.5, 12);
});

test("a file's problem is reported where the scenario names the file, a value's problem at its line", () => {
  expect(loaded("1ms\nfast\n").messages[0]).toMatch(
    /^latencies\.csv:2:1: sets\.storage\.legs\.write.*"fast"/,
  );
  expect(loaded("latency\n1.5\n").messages[0]).toMatch(
    /^latencies\.csv:1:1: found "latency", expected .* unit/,
  );
  expect(loaded("", "none.csv").messages[0]).toMatch(/^s\.yaml:6:\d+: found "none\.csv".*it does not exist/);
  expect(loaded("latency [ms]\n").messages[0]).toMatch(/there is no value in it/);
});

test.each([
  ["commas", "latency [ms],host\n12.5,a\n1234.5,b\n0.25,c\n"],
  ["semicolons and decimal commas", "latency [ms];host\r\n12,5;a\r\n1234,5;b\r\n0,25;c\r\n"],
  ["grouped digits", "latency [ms];host\n12,5;a\n1.234,5;b\n0,25;c\n"],
  ["digits grouped by no-break spaces", "latency [ms]\thost\n12,5\ta\n1\u202f234,5\tb\n0,25\tc\n"],
  ["decimal commas in the only column", "latency [ms]\n12,5\n1234,5\n0,25\n"],
  ["quotes around cells", '"latency [ms]","host"\n"12,5","a, b"\n"1234,5","b"\n"0,25","c"\n'],
  ["a semicolon in a text", 'latency [ms],agent\n12.5,"X11; Linux"\n1234.5,b\n0.25,"say ""c"""\n'],
  ["a line break in a text", 'latency [ms],text\n12.5,"a\nb"\n1234.5,b\n0.25,c\n'],
  ["the values in another column", "time,latency [ms]\n10:00,12.5\n10:01,1234.5\n10:02,0.25\n"],
  ["a unit beside each value", "latency,host\n12.5 ms,a\n1.2345 s,b\n250 µs,c\n"],
  ["a comma in a name", "latency, p95 [ms];host\n12,5;a\n1234,5;b\n0,25;c\n"],
  ["factors of a dashboard", "latency [ms],host\n12.5,a\n1.2345 K,b\n0.25,c\n"],
  ["a row of units", "latency,host\nms,\n12.5,a\n1234.5,b\n0.25,c\n"],
  ["a title above its names", "Latencies,\nlatency [ms],host\n12.5,a\n1234.5,b\n0.25,c\n"],
  ["a total below", "host,latency [ms]\na,12.5\nb,1234.5\nc,0.25\nTotal,1247.25\n"],
  ["exponents", "latency [ms]\n1.25E+01\n1.2345E+03\n2.5E-01\n"],
  ["a line that tells the separator", "sep=;\nlatency [ms];host\n12.5;a\n1234.5;b\n0.25;c\n"],
  ["a code fence around it", "```csv\nlatency [ms],host\n12.5,a\n1234.5,b\n0.25,c\n```\n"],
  ["thousands that another column explains", 'latency [ms],load\n12.5,0.5\n"1,234.5",0.6\n0.25,0.7\n'],
  ["remarks above it", "# exported at noon\n# by hand\nlatency [ms],host\n12.5,a\n1234.5,b\n0.25,c\n"],
  ["names in a remark", "# latency_ms\n12.5\n1234.5\n0.25\n"],
  ["empty rows and cells", "latency [ms],host,\n\n12.5,a,\n,,\n1234.5,b,\n,x,\n0.25,c,\n,,\n"],
  ["CR line ends", "latency [ms],host\r12.5,a\r1234.5,b\r0.25,c\r"],
  ["all values in one row", "latency [ms],12.5,1234.5,0.25\n"],
])("a table with %s is read", (_, csv) => {
  expect(loaded(csv)).toMatchObject({
    messages: [],
    legs: { write: { kind: "empirical", values: [12.5, 1234.5, 0.25] } },
  });
});

test.each([
  "latency_ms",
  "latency (ms)",
  "latency [ms]",
  "Latency [MS]",
  "latencyMs",
  "latency (milliseconds)",
])("the column name %s sets the unit of the numbers below it", (name) => {
  expect(loaded(`${name},n\n12,1\n`).legs?.write).toEqual({ kind: "empirical", values: [12] });
});

test("the column latency_min has no unit, because it may hold minutes or a minimum", () => {
  expect(loaded("latency_min,n\n12,1\n").messages).toEqual([
    expect.stringMatching(/^latencies\.csv:1:1: found "latency_min", "n", expected a unit/),
  ]);
});

test.each([
  [
    "a decimal comma between commas",
    "latency [ms],host\n12.5,a\n13,7,b\n",
    3,
    'found "13,7,b", expected 2 cells, as in the first line: it has 3; put a cell that contains a comma',
  ],
  [
    "a row that breaks off",
    "latency [ms],host\n12.5,a\n13.7\n",
    3,
    'found "13.7", expected 2 cells, as in the first line: it has 1$',
  ],
  ["a number of two meanings", 'latency [ms],n\n"1,234",1\n', 2, 'found "1,234", .* may be 1.234 or 1234'],
  ["points under thousands", "latency [ms];n\n987;1\n1.234;2\n", 3, 'found "1.234", .* may be 1.234 or 1234'],
  ["two decimal marks", "latency [ms];n\n12,5;1\n13.5;2\n", 3, 'found "13.5", expected one decimal mark'],
  ["no names above 12,5 ms", "12,5 ms\n", 1, '"12,5 ms" may be one number or two'],
  ["two separators that both fit", "latency [ms];a,b\n1;2,3\n", 1, "separator may be a semicolon or a comma"],
  ["a quote without an end", 'latency [ms],host\n1,a\n2,"b\n3,c\n', 3, "a quote opens in this row"],
  ["a quote inside a cell", 'latency [ms],host\n1,a\n2,b"c"\n', 3, "there is a quote inside a cell"],
  ["rows of values", "1ms,2ms\n3ms,4ms\n", 1, "found several values in a row"],
  ["counts beside values", "latency [ms],count\n10,98\n", 1, 'found "count", expected "le" instead of'],
  ["JSON", '{"data": [1, 2]}', 1, "JSON has no values over time, expected a table"],
])("a table with %s is refused at its line, with the cause", (_, csv, line, message) => {
  expect(loaded(csv).messages).toEqual([
    expect.stringMatching(new RegExp(`^latencies\\.csv:${line}:\\d+: .*${message}`)),
  ]);
});

test("the first column is read if the table has no column names", () => {
  expect(loaded("12,a\n13,b\n").messages[0]).toMatch(/^latencies\.csv:1:1: .*found "12", .*it has no unit/);
  expect(loaded("1.5ms,3\n2ms,4\n").legs?.write).toEqual({ kind: "empirical", values: [1.5, 2] });
});

const JMETER =
  "timeStamp,elapsed,label,responseCode,Latency\n1789206300123,15,buy,200,3\n1789206300129,25,buy,200,4\n";

test("`column` chooses a column, and a JMeter result needs none", () => {
  expect(loaded(JMETER).legs?.write).toEqual({ kind: "empirical", values: [15, 25] });
  expect(loaded(JMETER, "latencies.csv, column: Latency").legs?.write).toEqual({
    kind: "empirical",
    values: [3, 4],
  });
  const turned = JMETER.split("\n").map((line) => line.split(",").reverse().join());
  expect(loaded(turned.join("\n")).legs?.write).toEqual({ kind: "empirical", values: [15, 25] });
  expect(loaded(JMETER, "latencies.csv, column: elapsd").messages).toEqual([
    expect.stringMatching(
      /^s\.yaml:6:\d+: found "elapsd", expected one of timeStamp, .*did you mean "elapsed"/,
    ),
  ]);
  expect(loaded(JMETER.replace("elapsed", "Elapsed"), "latencies.csv, column: elapsed").messages).toEqual(
    loaded(JMETER, "latencies.csv, column: elapsed").messages,
  );
  expect(loaded(JMETER, "latencies.csv, colum: elapsed").messages).toEqual([
    expect.stringMatching(/^s\.yaml:6:\d+: unknown key "colum" \(did you mean "column"\?\)/),
  ]);
});

test("`rows` chooses the requests of a load test, or another metric of k6", () => {
  expect(loaded(`${JMETER}1789206300133,35,pay,200,5\n`, "latencies.csv, rows: pay").legs?.write).toEqual({
    kind: "empirical",
    values: [35],
  });
  const k6 = [
    "metric_name,timestamp,metric_value,name",
    "http_reqs,1789206300,1,http://shop/buy",
    "http_req_duration,1789206300,15.5,http://shop/buy?id=7",
    "http_req_duration,1789206300,25.5,http://shop/pay",
    "http_req_waiting,1789206300,5.5,http://shop/pay",
    "data_sent,1789206300,95,",
  ].join("\n");
  const law = (more: string) => loaded(k6, `latencies.csv${more}`).legs?.write;
  expect(["", ", column: metric_value", ", rows: /buy", ", rows: http_req_waiting"].map(law)).toMatchObject([
    { values: [15.5, 25.5] },
    { values: [15.5, 25.5] },
    { values: [15.5] },
    { values: [5.5] },
  ]);
  expect(loaded(k6, "latencies.csv, rows: data_sent").messages[0]).toMatch(
    /found "metric_value".*expected a unit/,
  );
});

test("Prometheus' answer to an instant query is a histogram, in seconds", () => {
  const result = [
    ["0.1", "98"],
    ["10", "100"],
  ].map(([le, count]) => ({ metric: { le }, value: [1789206300, count] }));
  expect(
    loaded(JSON.stringify({ status: "success", data: { resultType: "vector", result } })).legs?.write,
  ).toEqual({
    kind: "quantiles",
    points: [
      [0, 0],
      [0.98, 100],
      [1, 10_000],
    ],
  });
});

test("`column` may add a unit to a column that has none", () => {
  const csv = "response-time,DNS\n0.25,0.001\n";
  expect(loaded(csv, 'latencies.csv, column: "response-time [s]"').legs?.write).toEqual({
    kind: "empirical",
    values: [250],
  });
  expect(loaded(csv, "latencies.csv, column: response-time").messages[0]).toMatch(
    /^latencies\.csv:1:1: found "response-time", expected a unit/,
  );
});

test.each([
  ["cumulative", "le [s],count\n0.1,98\n10,100\n"],
  [
    "cumulative, in the order of text, with +Inf",
    "le,http_request_duration_seconds_bucket\n+Inf,100\n0.1,98\n10,100\n",
  ],
  ["grouped, which the other column explains", 'le [s],count\n0.1,"1,078"\n10,"1,100"\n'],
  ["called a value, beside the time", "Time,le (s),Value\n10:00,0.1,98\n10:00,10,100\n"],
  ["of each bucket", "le [s],count\n0.1,98\n10,2\n+Inf,0\n"],
])("a histogram whose counts are %s is spread evenly within each bucket", (_, csv) => {
  const law = loaded(csv).legs?.write;
  expect(law).toEqual({
    kind: "quantiles",
    points: [
      [0, 0],
      [0.98, 100],
      [1, 10_000],
    ],
  });
  expect(compileDistribution(law ?? { kind: "constant", value: 0 }).mean).toBeCloseTo(150, 9);
});

test("a bucket without its upper end or its count is reported", () => {
  expect(loaded("le [s],count\n0.1,98\n,99\n10,\n").messages).toEqual([
    expect.stringMatching(/^latencies\.csv:3:1: .*"le" is missing/),
    expect.stringMatching(/^latencies\.csv:4:1: .*"count" is missing/),
  ]);
  expect(loaded("le [s]\n0.1\n").messages).toEqual([
    expect.stringMatching(/^latencies\.csv:1:1: found "le \[s\]", expected .*counts/),
  ]);
});

test("a histogram needs the upper end of its values, and cannot be combined with other values", () => {
  expect(loaded("le [s],count\n0.1,98\n+Inf,100\n").messages).toEqual([
    expect.stringMatching(
      /^latencies\.csv:3:1: .*found "\+Inf", .*: 2 of 100 values lie above the previous bucket/,
    ),
  ]);
  expect(loaded("le [s],count\n0.1,98\n10,100\n0.1,5\n10,6\n").messages).toEqual([
    expect.stringMatching(/^latencies\.csv:4:1: .*found "0\.1s", expected the buckets of one histogram/),
  ]);
});

test("a missing file is reported once, next to all other problems", () => {
  const more = 'client: {jitter: 0.5}\nfaults: [{kind: cutLine, line: none, at: "20:01"}]\n';
  expect(loaded("", "none.csv", more).messages).toEqual([
    expect.stringMatching(/^s\.yaml:6:\d+: found "none\.csv"/),
    expect.stringMatching(/^s\.yaml:7:\d+: client\.jitter: found 0\.5/),
    expect.stringMatching(/^s\.yaml:8:\d+: faults\.0\.line: found "none"/),
  ]);
});

test("a loaded scenario lists all files that were read, including measurements", () => {
  expect(loaded("1ms\n").files).toEqual(["s.yaml", "latencies.csv"]);
});
