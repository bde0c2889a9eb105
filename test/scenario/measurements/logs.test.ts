import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { customTraffic } from "../../../src/scenario/parts/traffic.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { measuredSize } from "../../../src/scenario/traffic-outline.ts";

/** What is read as browse of a file: its requests and its peak, and what is said of it. */
function read(data: string | Buffer, beside = "", others = "") {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-logs-"));
  writeFileSync(join(folder, "t.log"), data);
  const text = `version: 1
name: logs
defaults: neutral
run: {from: 2026-09-12 10:00, to: 10min}
traffic: {browse: {file: t.log${beside}}${others}}
requests: {browse: {does: [logic: 1ms]}, order: {does: [logic: 1ms]}}
`;
  const loaded = loadScenario({ text, name: join(folder, "s.yaml") });
  const plain = (text: string) => text.replaceAll(`${folder}/`, "");
  if (!loaded.ok) return { messages: loaded.problems.map(formatProblem).map(plain) };
  const { measured = [] } = customTraffic(loaded.scenario.traffic, "browse") ?? {};
  const { requests, peakRps } = measuredSize(measured);
  return { requests, peakRps, messages: loaded.source.notes.map(plain) };
}

const clock = (second: number) => new Date(Date.UTC(2026, 8, 12, 10, 0, second)).toISOString().slice(11, 19);
const line = (second: number, path = "/browse") =>
  `10.0.0.1 - - [12/Sep/2026:${clock(second)} +0000] "GET ${path} HTTP/1.1" 200 512 request_time=0.012\n`;
const log = Array.from({ length: 20 }, (_, i) => line(i)).join("");

test("a line of a log that is not a request is skipped, with a note", () => {
  const lines = log.split("\n");
  for (const [at, text] of [
    [0, "Attaching to web, db"],
    [7, "Server web/b is DOWN"],
    [20, "10.0.0.1 - - [12/Sep/2026:10:0"],
  ] as const)
    expect(read(lines.toSpliced(at, 0, text).join("\n"))).toEqual({
      requests: 20,
      peakRps: 1,
      messages: [`t.log:${at + 1}: skipped a line that is not a request: "${text}"`],
    });
});

test("a log is refused if over a tenth of its lines are not requests, with the first three", () => {
  const { messages } = read(`${log}a\nb\nc\nd\n`);
  expect(messages).toEqual([
    expect.stringMatching(/^t\.log:21:1: 4 of 24 lines .*line 21 "a", line 22 "b", line 23 "c",/),
  ]);
  expect(read(`${log}a\nb\n`).requests).toBe(20);
});

test("a long log is read in parts without changing the result, compressed or not", () => {
  const many = 6000;
  const figureOf = (i: number) =>
    line(i / 20, `/${i % 3 === 0 ? "order" : "browse"}/${i}?${"x".repeat(700)}`);
  const text = `${Array.from({ length: many }, (_, i) => figureOf(i)).join("")}rotated\n`;
  expect(text.length).toBeGreaterThan(4_000_000);
  const right = {
    requests: 4000,
    peakRps: 14,
    messages: [expect.stringMatching(`^t.log:${many + 1}: .*"rotated"$`)],
  };
  expect(read(text)).toEqual(right);
  expect(read(gzipSync(text))).toEqual(right);
  expect(read(Buffer.from(`\ufeff${text}`, "utf16le"))).toEqual(right);
  expect(read(text, ", rows: /nobody").messages[0]).toMatch(/found "\/nobody", expected the text of a cell/);
  // The newest first, and replayed from another time on.
  const turned = `${text.split("\n").slice(0, many).reverse().join("\n")}\n`;
  expect(read(turned, ', at: "10:05"')).toMatchObject({ requests: 4000, peakRps: 14 });
  expect(read(gzipSync(text).subarray(0, -1000)).messages[0]).toMatch(/cannot be unpacked/);
});

test("a long results file keeps its column names in each part, and may have line breaks in cells", () => {
  const head = "timeStamp,elapsed,label,responseCode,responseMessage,success\n";
  const row = (i: number) =>
    `${Date.UTC(2026, 8, 12, 10) + 50 * i},12,browse,500,"no\n${"answer, ".repeat(80)}",false\n`;
  const text = head + Array.from({ length: 10_000 }, (_, i) => row(i)).join("");
  expect(text.length).toBeGreaterThan(4_000_000);
  expect(read(text)).toMatchObject({ requests: 10_000, peakRps: 20, messages: [] });
});

test("a log of JSON objects may be a single list", () => {
  const entry = (second: number) => ({
    ts: 1_789_207_200 + second,
    uri: "/browse",
    status: 200,
    request_time: "0.012",
  });
  const text = JSON.stringify([entry(0), entry(0), entry(5)], undefined, 2);
  expect(read(text)).toEqual({ requests: 3, peakRps: 2, messages: [] });
});

test("JSON objects with numbers at even intervals are rows of a table, not requests", () => {
  const row = (minute: number) => ({ time: 1_789_207_200 + 60 * minute, browse: 600 + minute });
  expect(read(JSON.stringify([0, 1, 2].map(row))).messages).toEqual([
    expect.stringMatching(/"unit" next to "file".*"browse" has no unit/),
  ]);
});

test("a log without requests is refused, and a request with several lines counts once", () => {
  const spring = `${clock(1)} INFO [nio-8080-exec-1] JdbcTemplate: Executing SQL query\n`;
  expect(read(`2026-09-12T${spring}`.replace(" ", "Z ").repeat(9)).messages).toEqual([
    expect.stringMatching(/9 of 9 lines are not requests.*expected a request in each line/),
  ]);
  expect(read('{"ts": 1789207200, "msg": "a"}\n{"ts": 1789207207, "msg": "b"}\n').messages[0]).toMatch(
    /2 of 2 lines are not requests/,
  );
  const rails = (prefix: string) =>
    [0, 1, 2].flatMap((second) => [
      `${prefix}Started GET "/browse?id=7" for 10.0.0.1 at 2026-09-12 ${clock(second)} +0000`,
      `${prefix}Processing by ShopController#index as HTML`,
      `${prefix}Completed 200 OK in 24ms (Views: 5.1ms | ActiveRecord: 2.0ms)`,
    ]);
  for (const prefix of ["", "I, [2026-09-12T10:00:00.007 #9]  INFO -- : [a0] "])
    expect(read(rails(prefix).join("\n"))).toEqual({ requests: 3, peakRps: 1, messages: [] });
});

test("a note on failed requests in a log says that retries count, too", () => {
  const failing = Array.from({ length: 20 }, (_, i) =>
    i % 4 === 0 ? line(i).replace(" 200 ", " 503 ") : line(i),
  );
  expect(read(failing.join("")).messages).toEqual([
    expect.stringMatching(/25 % .* failed.*each retry counts/),
  ]);
});

test("a note on a load test says how to simulate users who wait for each answer", () => {
  const row = (thread: number, i: number) =>
    `${1_789_207_200_000 + 500 * i},500,browse,200,OK,TG 1-${thread},true,${"1,5,5"}\n`;
  const head =
    "timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,bytes,grpThreads,allThreads\n";
  const rows = Array.from({ length: 500 }, (_, i) => row(i % 5, Math.floor(i / 5)));
  expect(read(head + rows.join("")).messages).toEqual([
    expect.stringContaining("a fixed number of users (5) waited for each response"),
  ]);
  expect(read(head + rows.join("")).messages[0]).toContain('"browse: {closed: {clients: 5, think: 0s}}"');
  // With a pause of 500 ms, there are twice as many users at the same rate.
  expect(read(head + rows.join("").replaceAll(",5,5", ",5,10")).messages[0]).toContain(
    "{clients: 10, think: 500ms}",
  );
  const hey = Array.from({ length: 500 }, (_, i) => `0.5,200,${0.5 * Math.floor(i / 5)}\n`);
  expect(read(`response-time,status-code,offset\n${hey.join("")}`).messages).toContainEqual(
    expect.stringContaining("{clients: 5, think: 0s}"),
  );
  const k6 = (metric: string, value: number, second: number) =>
    `${metric},${1_789_207_200 + second},${value},/browse\n`;
  const ofK6 =
    rows.map((_, i) => k6("http_req_duration", 500, Math.floor(i / 10) + 1)).join("") + k6("vus", 5, 9);
  const names = "metric_name,timestamp,metric_value,url\n";
  expect(read(names + ofK6).messages).toEqual([expect.stringContaining("{clients: 5, think: 0s}")]);
  expect(read(names + ofK6 + k6("dropped_iterations", 3, 9)).messages).toEqual([
    expect.stringContaining("k6 dropped iterations"),
  ]);
});

const JMETER = "timeStamp,elapsed,label,responseCode,responseMessage,success\n";
const sample = (label: string, message = "OK") => `1789207200000,12,${label},200,"${message}",true\n`;
const SUM = "Number of samples in transaction : 2, number of failing samples : 0";

test("JMeter's transactions are skipped only if their requests count, too", () => {
  const rows = `${sample("HTTP Request")}${sample("HTTP Request")}${sample("Buying", SUM)}`;
  expect(read(JMETER + rows)).toMatchObject({
    requests: 2,
    messages: [expect.stringMatching(/skipped 1 transaction row,/)],
  });
  // With "Generate parent sample" there is nothing else.
  expect(read(JMETER + sample("Buying", SUM))).toMatchObject({ requests: 1, messages: [] });
  expect(read(JMETER + rows + sample("browse", SUM))).toMatchObject({ requests: 1, messages: [] });
});

describe("JMeter's sub-results", () => {
  const HEADER = "timeStamp,elapsed,label,responseCode,threadName,success\n";
  const row = (label: string, afterMs: number, thread = 1) =>
    `${1789207200000 + afterMs},100,${label},200,Users 1-${thread},true\n`;
  const redirected = (label: string, thread: number) =>
    row(label, 0, thread) + row(`${label}-0`, 0, thread) + row(`${label}-1`, 100, thread);
  const logins = [1, 2, 3, 4].map((thread) => redirected("login", thread)).join("");
  const carts = [1, 2, 3, 4].map((thread) => row("cart", 2000, thread)).join("");

  test("count among all requests instead of their parents", () => {
    expect(read(HEADER + logins + carts)).toEqual({
      requests: 12,
      peakRps: 8,
      messages: [expect.stringMatching(/skipped 4 parent rows/)],
    });
    expect(read(HEADER + logins.replace(" ", "\u00a0"))).toMatchObject({ requests: 8 });
    const nested = redirected("login", 1) + row("login-1-0", 100) + row("login-1-1", 150);
    expect(read(HEADER + nested)).toMatchObject({ requests: 3 });
  });

  test("do not count for the request that their parent names", () => {
    expect(read(HEADER + redirected("browse", 1) + row("browse", 0, 2) + carts)).toMatchObject({
      requests: 2,
      messages: [],
    });
    expect(read(HEADER + logins + carts, ", rows: login")).toMatchObject({ requests: 4 });
  });

  test("are not confused with samples that have numbers in their labels", () => {
    const steps = row("step", 0) + row("step-0", 100) + row("step-1", 200) + row("step-0", 0, 2);
    expect(read(HEADER + steps)).toMatchObject({ requests: 4, messages: [] });
  });
});

test.each([
  ['<?xml version="1.0"?>\n<testResults version="1.2">\n', /this is XML.*output_format=csv/],
  ["Running 30s test @ http://shop\n  2 threads and 9 connections\n", /summary of wrk.*k6 run --out csv/],
  ["\nSummary:\n  Total:\t30.0 secs\n", /summary of hey.*hey -o csv/],
  ['{"metrics": {"http_req_duration": {"avg": 12}}}', /summary of k6.*--out csv/],
  ["Type,Name,Request Count,Failure Count\nGET,/browse,9,0\n", /totals of Locust.*_stats_history/],
  ["       Value     Percentile TotalCount 1/(1-Percentile)\n", /histogram of latencies.*k6 run/],
  ['{"start": "2026-09-12T10:00:00Z", "latency": {"p99": 9}, "non2xx": 0}', /summary of a load test/],
  ["# HELP http_requests_total Requests.\n", /metrics of one moment.*query_range/],
  ["Label,# Samples,Average\nbrowse,9,40\n", /aggregate report, without times.*\.jtl/],
  ["2026/09/12 10:00:00 [error] 31#31: *7 connect() failed\n", /error log.*access log/],
  ['{"level": "info"}\n{"level": "info"}\n', /a JSON object in each line, but no times/],
  ['{"resourceSpans": [{"scopeSpans": []}]}\n', /OpenTelemetry's JSON.*query_range/],
  ["Summary:\n  Success rate:\t100.00%\n", /summary of oha.*--output-format csv/],
  ["\nSummary:\n  Count:\t200\n", /summary of ghz.*-O json/],
  ["1,2,3\n4,5,6\n", /header line with column names/],
])(
  "a file without measurements over time gets a message with the data to save instead: %j",
  (text, message) => {
    expect(read(text).messages[0]).toMatch(message);
  },
);

const MINUTES = [0, 60, 120, 180, 240].map((second) => 1_789_207_200 + second);

test.each([
  ["row numbers before the times", "No,Time,browse\n", (i: number) => `${i + 1},${MINUTES[i]},60`],
  ["pandas' index", ",time,requests\n", (i: number) => `${i},${MINUTES[i]},60`],
  ["times in the last column", "requests,created_at\n", (i: number) => `60,${MINUTES[i]}`],
  ["seconds in the last column", "browse,seconds\n", (i: number) => `60,${60 * i}`],
  ["a running total", "time,Total Requests\n", (i: number) => `${MINUTES[i]},${1000 + 60 * i}`],
])("column names show which column has the times and which has the counts: %s", (name, head, row) => {
  const text = head + MINUTES.map((_, i) => `${row(i)}\n`).join("");
  const isTotal = name === "a running total";
  expect(read(text, isTotal ? "" : ", unit: each")).toMatchObject({
    requests: isTotal ? 240 : 300,
    peakRps: 1,
  });
});

test("a table with latencies but no times is refused", () => {
  expect(read("latency,size\n12,5\n13,5\n", ", unit: row").messages[0]).toMatch(
    /"latency" contains durations/,
  );
});

test("a note warns of another column's name, of numbers that never fall, and of rows of a day", () => {
  const rising = MINUTES.flatMap((at, i) => [`${at},${9 * i + 1}\n`, `${at + 30},${9 * i + 5}\n`]);
  const { messages } = read(`time,parking\n${rising.join("")}`, ", unit: each");
  expect(messages).toEqual([
    expect.stringMatching(/browse is read from "parking"/),
    expect.stringMatching(/"parking" never falls/),
  ]);
  const days = read("time,browse\n2026-09-11,86400\n2026-09-12,86400\n2026-09-13,86400\n", ", unit: each");
  expect(days.messages).toEqual([expect.stringMatching(/each row covers 24 h, so peaks/)]);
});

/** The measured durations [ms] that a file gives as a law. */
function lawOf(name: string, text: string, beside: string) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-logs-"));
  writeFileSync(join(folder, name), text);
  const scenario = `version: 1
name: laws
defaults: neutral
traffic: {browse: {background: [{from: "20:00", to: "20:01", rate: 1/s}]}}
requests: {browse: {does: [logic: {file: ${name}${beside}}]}}
`;
  const loaded = loadScenario({ text: scenario, name: join(folder, "s.yaml") });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const [, values] = /"values":\[([\d,.]+)\]/.exec(JSON.stringify(loaded.scenario.requests)) ?? [];
  return (values ?? "").split(",").map(Number);
}

test("a load test of any length gives a distribution of at most 10,000 values", () => {
  const many = 20_000;
  // Each of 1 to 20,000 ms once, in disorder.
  const row = (i: number) =>
    `${1_789_207_200_000 + i},${((i * 7919) % many) + 1},browse,200,"${"so ".repeat(80)}",true\n`;
  const text = JMETER + Array.from({ length: many }, (_, i) => row(i)).join("");
  expect(text.length).toBeGreaterThan(4_000_000);
  const read = lawOf("t.jtl", text, ", rows: browse");
  expect([read.length, read[0], read[5000], read.at(-1)]).toEqual([10_000, 2, 10_002, 20_000]);
});

test("a log gives the distribution of its requests' durations", () => {
  const log = [5, 3, 8].map((second) => line(second).replace(/request.*/, `"-" "-" 0.00${second}`)).join("");
  const read = lawOf("t.log", `${log}${line(9, "/order")}`, ', rows: /browse, column: "took [s]"');
  expect(read.sort()).toEqual([3, 5, 8]);
  expect(lawOf("t.log", log.replace(/0.00(\d)\n/g, "$1ms\n"), "").sort()).toEqual([3, 5, 8]);
});

test("a file that was joined from several load generators may repeat the names of its columns", () => {
  const rows = sample("browse").repeat(3);
  expect(read(`${JMETER}${rows}${JMETER}${rows}`)).toMatchObject({ requests: 6, messages: [] });
});

test("a file that is no text, or only points to one, is called what it is", () => {
  const gatling = Buffer.concat([Buffer.from([0, 0, 0, 0, 6]), Buffer.from("3.13.1"), Buffer.alloc(20)]);
  expect(read(gatling).messages[0]).toMatch(/Gatling writes it since version 3.12.*access log/);
  const pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n";
  expect(read(pointer, ", unit: each").messages[0]).toMatch(/pointer of Git LFS.*git lfs pull/);
});

test("the percentiles that HdrHistogram prints are a distribution", () => {
  const head = "       Value     Percentile TotalCount 1/(1-Percentile)\n\n";
  const rows = [
    [10, 0, 1, 1],
    [20, 0.5, 30_000, 2],
    [20, 0.55, 33_000, 2.2],
    [60, 0.99, 59_400, 100],
    [90, 1, 60_000, "inf"],
  ];
  const text = `${head}${rows.map((row) => row.join("   ")).join("\n")}\n#[Mean    =       21.500, StdDeviation   =        8.000]\n`;
  const pointsOf = (beside = "") => {
    const folder = mkdtempSync(join(tmpdir(), "hongbao-logs-"));
    writeFileSync(join(folder, "l.hgrm"), text);
    const scenario = `version: 1
name: laws
defaults: neutral
traffic: {browse: {background: [{from: "20:00", to: "20:01", rate: 1/s}]}}
requests: {browse: {does: [logic: {file: l.hgrm${beside}}]}}
`;
    const loaded = loadScenario({ text: scenario, name: join(folder, "s.yaml") });
    if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
    return { law: JSON.stringify(loaded.scenario.requests), notes: loaded.source.notes.join() };
  };
  expect(pointsOf().law).toContain("[0.55,20],[0.99,60],[1,90]");
  expect(pointsOf().notes).toContain("read in ms, as wrk2 prints them");
  expect(pointsOf(', column: "Value [s]"')).toMatchObject({
    law: expect.stringContaining("[0.99,60000]"),
    notes: "",
  });
});
