import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { rowsOfRequest } from "../../../src/scenario/measurements/table-rows.ts";
import type { TimedTable } from "../../../src/scenario/measurements/timed-table.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { notesOnTraffic } from "../../../src/scenario/reasoning/notes/notes-on-traffic.ts";
import { assumptionsOf } from "../../../src/scenario/reasoning/parameters/assumptions.ts";
import { measuredSize } from "../../../src/scenario/traffic-outline.ts";
import { load } from "../small.ts";

/** The gala's evening, with the shakes of a file. */
function loaded(data: string | Buffer, beside = "unit: /s", name = "traffic.csv", more = "") {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-traffic-"));
  writeFileSync(join(folder, "traffic.csv"), data);
  const file = join(folder, "s.yaml");
  const comma = beside === "" ? "" : ", ";
  writeFileSync(
    file,
    `version: 1
name: measured
traffic:
  shake: {file: ${name}${comma}${beside}}
  send: {}
${more}
`,
  );
  const result = loadScenario({ file });
  return {
    scenario: result.ok ? result.scenario : undefined,
    notes: result.ok ? result.source.notes.map((note) => note.replace(`${folder}/`, "")) : [],
    measured: (result.ok ? result.scenario.traffic.shake.measured : undefined) ?? [],
    messages: result.ok
      ? []
      : result.problems.map((problem) => formatProblem(problem).replaceAll(`${folder}/`, "")),
  };
}

const minute = (i: number, rate: number) => ({ from: 60_000 * i, to: 60_000 * (i + 1), rate });

test.each([
  ["rates a second", "time,shake\n20:00,60\n20:01,120\n", "unit: /s"],
  ["rates a minute", "time,shake [/min]\n20:00,3600\n20:01,7200\n", ""],
  ["counts of each interval", "minute,count(*)\n2015-02-18 20:00,3600\n2015-02-18 20:01,7200\n", ""],
  ["a rate named in words", "time,requests_per_second\n20:00,60\n20:01,120\n", ""],
  [
    "decimal commas between semicolons",
    "Zeit;shake\r\n18.02.2015 20:00;60,0\r\n18.02.2015 20:01;120,0\r\n",
    "unit: /s",
  ],
  [
    "cells in quotes",
    '"Time","shake"\n"2015-02-18 20:00:00","60"\n"2015-02-18 20:01:00","120"\n',
    "unit: /s",
  ],
  [
    "what a database draws",
    " time  | shake\n-------+-------\n 20:00 |    60\n 20:01 |   120\n(2 rows)\n",
    "unit: /s",
  ],
  ["a table of Markdown", "| time | shake |\n|---|---:|\n| 20:00 | 60 |\n| 20:01 | 120 |\n", "unit: /s"],
  ["lines that were counted", "   3600 18/Feb/2015:20:00\n   7200 18/Feb/2015:20:01\n", ""],
  ["classes of answers", "time,2xx,5xx\n20:00,50,10\n20:01,100,20\n", "unit: /s"],
  ["numbers that a dashboard wrote for people", "Time,shake\n20:00,0.06 K req/s\n20:01,120 req/s\n", ""],
  [
    "series that a dashboard calls by their labels",
    'Time,"{path=""shake""}","{path=""send""}"\n20:00,60,1\n20:01,120,1\n',
    "unit: /s",
  ],
  ["a table with a title above it", "Our shop,,\n,,\ntime,shake,send\n20:00,60,1\n20:01,120,1\n", "unit: /s"],
  [
    "a table with a title right above it",
    "Our shop,,\ntime,shake,send\n20:00,60,1\n20:01,120,1\n",
    "unit: /s",
  ],
  ["a table below what was exported", "Id,m1\nLabel,shake\n\ntime,shake\n20:00,60\n20:01,120\n", "unit: /s"],
  ["a table with a row of units", "time,shake,send\n,/min,/min\n20:00,3600,1\n20:01,7200,1\n", ""],
  [
    "a table with a row of what columns belong to",
    ",shake,,send,\ntime,rate,p99,rate,p99\n20:00,60,1,5,1\n20:01,120,1,5,1\n",
    "unit: /s, column: shake rate",
  ],
  [
    "a row for each kind and moment",
    "time,kind,n\n20:00,shake,60\n20:00,send,7\n20:01,shake,120\n",
    "unit: /s",
  ],
  ["a spreadsheet's day numbers", "time,shake\n42053.8333333333,60\n42053.8340277778,120\n", "unit: /s"],
  ["a spreadsheet's day numbers, cut off", "time,shake\n42053.8333,60\n42053.8340,120\n", "unit: /s"],
  ["days and times in two columns", "time,day,shake\n20:00,18.02.2015,60\n20:01,,120\n", "unit: /s"],
  ["formulas that keep a text", 'time,shake\n="20:00",="60"\n="20:01","=""120"""\n', "unit: /s"],
  ["cells between quoted separators", '"sep=;"\ntime;shake\n20:00;60,0\n20:01;120,0\n', "unit: /s"],
  ["digits of full width", "time,shake\n20:00,６０\n20:01,１２０\n", "unit: /s"],
  ["counts above a thousand", 'time,shake count\n20:00,"3,600"\n20:01,"7,200"\n', ""],
  ["rates with units of their own", "time,shake\n20:00,3.6K req/min\n20:01,7.2K req/min\n", "unit: /s"],
  ["rows that tell of the time before", "time,shake\n20:01,60\n20:02,120\n", "unit: /s, covers: before"],
  ["times in a zone", "time,shake\n19:00,60\n19:01,120\n", 'unit: /s, zone: "-01:00"'],
  ["the only series of a dashboard", "Time,Value\n20:00,60 req/s\n20:01,120 req/s\n", ""],
  ["a series called by its path", "Time,GET /shake\n20:00,60 req/s\n20:01,120 req/s\n", ""],
  [
    "parts of a series, by server and by outcome",
    'Time,"{path=""shake"",code=""200""}","{path=""shake"",code=""500""}","{path=""send"",code=""200""}"\n20:00,50,10,7\n20:01,120,,7\n',
    "unit: /s",
  ],
  ["a rate beside other figures", "time,shake p99 [ms],shake rate [/s]\n20:00,9,60\n20:01,9,120\n", ""],
  [
    "a table whose first rows tell of its columns",
    "Label,shake,send\nStatistic,Sum,Sum\nPeriod,60,60\nUnit,Count,Count\n2015/02/18 20:00,3600,1\n2015/02/18 20:01,7200,1\n",
    "",
  ],
  [
    "a table that calls its columns by a row of labels",
    "TimeSeries ID,a/1,a/2\npath,/shake,/send\n2015-02-18 20:00,60,1\n2015-02-18 20:01,120,1\n",
    "unit: /s",
  ],
  [
    "rows of several series, with the times of the query beside their own",
    ",result,table,_start,_time,_value,path\n" +
      [
        "0,2015-02-18T19:00:00,2015-02-18T20:00:00,60,shake",
        "0,2015-02-18T19:00:00,2015-02-18T20:01:00,120,shake",
      ]
        .concat("1,2015-02-18T19:00:00,2015-02-18T20:00:00,7,send")
        .map((row) => `,,${row}\n`)
        .join(""),
    "unit: /s",
  ],
  [
    "rates above a thousand, which only their total tells from fractions",
    "Tag;Uhrzeit;shake\n18.02.2015;20:00;3.600\n18.02.2015;20:01;7.200\nSumme;;1.010.800\n",
    "unit: /min",
  ],
  ["a counter", "time,shakes_total\n20:00,1000\n20:01,4600\n20:02,11800\n", "unit: /s"],
  ["rows in disorder", "time,shake\n20:01,120\n20:00,60\n", "unit: /s"],
  ["one column among others", "time,host,shake,send\n20:00,a,60,1\n20:01,a,120,1\n", "unit: /s"],
  [
    "one kind of row among others",
    "time,kind,n\n20:00,a,60\n20:00,b,7\n20:01,a,120\n",
    "unit: /s, column: n, rows: a",
  ],
  ["half as much as it will be", "time,shake\n20:00,30\n20:01,60\n", "unit: /s, times: 2"],
  ["last year's", "time,shake\n2014-02-12 10:00,60\n2014-02-12 10:01,120\n", 'unit: /s, at: "20:00"'],
])("traffic from a file may be %s", (_, data, beside) => {
  const { measured, messages } = loaded(data, beside);
  expect(messages).toEqual([]);
  expect(measured).toEqual([minute(0, 60), minute(1, 120)]);
});

test("a file may be in UTF-16 with a byte order mark, as spreadsheets save it", () => {
  const text = Buffer.from("\ufefftime\tshake\r\n20:00\t60\r\n20:01\t120\r\n", "utf16le");
  expect(loaded(text).measured).toEqual([minute(0, 60), minute(1, 120)]);
});

test("a table in a code page needs `encoding` only for the name of a column that is read", () => {
  const table = Buffer.from("Zeit f\xfcr Z\xfcge;sch\xfctteln\n20:00;60\n20:01;120\n", "latin1");
  expect(loaded(table, "unit: /s").messages).toEqual([expect.stringContaining("encoding: ")]);
  const withPlainName = Buffer.from("Zeit f\xfcr Z\xfcge;shake\n20:00;60\n20:01;120\n", "latin1");
  expect(loaded(withPlainName, "unit: /s").measured).toEqual([minute(0, 60), minute(1, 120)]);
  expect(loaded(table, "unit: /s, column: schütteln, encoding: windows-1252").measured).toEqual([
    minute(0, 60),
    minute(1, 120),
  ]);
});

test("rows without data are skipped, with a note on each", () => {
  const { measured, notes } = loaded(
    "time,shake,send\n20:00,60,1\n20:01,120,2\n,5,5\nTotal,180,3\nSource: us\n",
  );
  expect(measured).toEqual([minute(0, 60), minute(1, 120)]);
  expect(notes).toEqual([
    'traffic.csv:5: skipped "Total 180 3", which is not a row of data',
    expect.stringMatching(/^traffic\.csv:6: .*"Source: us"/),
    expect.stringMatching(/^traffic\.csv:4: .*without a time/),
  ]);
});

test("a row without a value is reported with its line", () => {
  const { notes } = loaded("time,shake\n20:00,60\n20:01,\n20:02,NaN\n20:03,60\n");
  expect(notes).toEqual(['traffic.csv:3: no value for "shake" here and in 1 more row']);
});

/** Whole seconds at which rows begin, and their rates. */
const rows = (data: string, beside: string) =>
  loaded(data, beside).measured.map(({ from, rate }) => [from / 1000, rate]);

test("Unix times are converted to the zone of the run's clock, which is UTC by default", () => {
  const seconds = Date.UTC(2015, 1, 18, 20) / 1000;
  const table = `time,shake\n${seconds},60\n${seconds + 60},120\n`;
  expect(rows(table, "unit: /s")).toEqual([
    [0, 60],
    [60, 120],
  ]);
  const inBerlin = table
    .replaceAll(String(seconds), String(seconds - 3600))
    .replaceAll(String(seconds + 60), String(seconds - 3540));
  expect(loaded(inBerlin, "unit: /s", "traffic.csv", 'run: {zone: "+01:00"}').measured).toEqual([
    minute(0, 60),
    minute(1, 120),
  ]);
  expect(loaded(table, 'unit: /s, zone: "+01:00"').messages[0]).toMatch(
    /a time without a time zone.*Unix time is in UTC/,
  );
});

test("a rate is interpolated over missing rows, and a count is 0 there", () => {
  const rows = "20:00,60\n20:01,60\n20:02,60\n20:05,120\n20:06,120\n";
  expect(loaded(`time,shake\n${rows}`).measured[3]).toEqual({ from: 180_000, to: 300_000, rate: 90 });
  const counts = loaded(`time,shake\n${rows}`, "unit: each").measured;
  expect(counts.map(({ from }) => from / 60_000)).toEqual([0, 1, 2, 5, 6]);
  expect(measuredSize(counts).requests).toBeCloseTo(420, 9);
});

test("each region may have its own column", () => {
  const { measured, scenario } = loaded(
    "time,south,east\n20:00,10,1\n20:01,20,2\n",
    "unit: /s, column: {sz: south, sh: east}",
  );
  expect(measured.map(({ region, rate }) => [region, rate])).toEqual([
    ["sz", 10],
    ["sz", 20],
    ["sh", 1],
    ["sh", 2],
  ]);
  expect(scenario && measuredSize(measured)).toEqual({ requests: 1980, peakRps: 22, peakAtMs: 60_000 });
  const messages = loaded("time,south\n20:00,10\n20:01,20\n", "unit: /s, column: {sx: south}").messages;
  expect(messages[0]).toMatch(/^s\.yaml:4:\d+: .*found "sx", expected the id of a region: sz, sh/);
});

test("each row is a request in a log, and in a table that holds only times", () => {
  const line = '10.0.0.1 - - [18/Feb/2015:20:00:01 +0000] "GET /pay?id=7 HTTP/1.1" 200 512';
  const log = `${line}\n${line}\n${line.replace("/pay", "/browse")}\n`;
  expect(loaded(log, "").measured).toEqual([{ from: 1000, to: 2000, rate: 3 }]);
  expect(loaded(log, "rows: /pay").measured).toEqual([{ from: 1000, to: 2000, rate: 2 }]);
  expect(loaded("time\n20:00:01\n20:00:01\n20:00:03\n", "").measured.map(({ rate }) => rate)).toEqual([2, 1]);
});

const TABLE: TimedTable = {
  file: "access.log",
  header: { line: 1, cells: ["time", "path"] },
  rows: [],
  separator: ",",
  from: "log",
  atMs: [],
  timeColumn: { index: 0, name: "time", plainName: "time", unit: undefined, exponent: 0 },
  zone: "known",
  isBefore: false,
};

test("a request gets the rows with its name, not other requests whose path contains the name", () => {
  const asked = [
    "GET /shops",
    "GET /shops?zip=1",
    "GET /shops/12/menu",
    "POST /orders",
    "GET /orders/7",
    "GET /orders/7/track",
  ];
  const log = asked
    .map((way) => `10.0.0.1 - - [18/Feb/2015:20:00:01 +0000] "${way} HTTP/1.1" 200 512\n`)
    .join("");
  const count = (text: string, more: string) => loaded(text, more).measured.map(({ rate }) => rate);
  const rows = ["/shops", "/shops/*/menu", "POST /orders", "GET /orders", "/orders/*"];
  expect(rows.map((word) => count(log, `rows: ${word}`))).toEqual([[3], [1], [1], [2], [1]]);
  const called = (word: string, ...cells: string[]) => {
    const table = {
      ...TABLE,
      rows: cells.map((cell) => ({ line: 1, cells: ["0", cell] })),
      atMs: cells.map(() => 0),
    };
    return rowsOfRequest(table, word, { words: ["shops", "menu", "orders", "order"] }).table.rows.map(
      ({ cells: [, cell] }) => cell,
    );
  };
  const paths = ["/shops", "/shops/12", "/shops/12/menu", "/orders/7/track"];
  expect(called("shops", ...paths)).toEqual(["/shops", "/shops/12"]);
  expect(called("menu", ...paths)).toEqual(["/shops/12/menu"]);
  expect(called("orders", ...paths)).toEqual(["/orders/7/track"]);
  expect(called("order", "order", "::order", "order errors")).toEqual(["order", "::order"]);
  expect(called("order", "::order", "cart")).toEqual(["::order"]);
});

test("a long table is shortened, but keeps its total and its peak", () => {
  const rows = Array.from({ length: 30_000 }, (_, i) => `${i / 40},${i === 7000 ? 900 : i % 7}`);
  const { measured } = loaded(`after,shake\n${rows.join("\n")}\n`);
  expect(measured.length).toBeLessThanOrEqual(10_000);
  expect(measured.find(({ rate }) => rate === 900)).toEqual({ from: 175_000, to: 175_025, rate: 900 });
  const total = rows.reduce((sum, row) => sum + Number(row.split(",")[1]) / 40, 0);
  expect(measuredSize(measured).requests).toBeCloseTo(total, 6);
});

test("a note on measured traffic has its total and its peak", () => {
  const { scenario } = loaded("time,shake\n20:00,60\n20:01,120\n", "unit: /s");
  expect(scenario && notesOnTraffic(scenario)).toEqual([
    "traffic.shake: 10.8 k requests measured, at most 120/s from 20:01:00 on; the file has data from 20:00:00 to 20:02:00, not for the whole run",
  ]);
  expect(notesOnTraffic(load("version: 1\nname: a\ndefaults: neutral"))).toEqual([
    "traffic is empty: there are no requests",
  ]);
  const assumption =
    scenario && assumptionsOf(scenario).find(({ path }) => path === "traffic.shake.measured");
  expect(assumption?.value).toBe("2 rates, 10.8 k requests in all, at most 120/s");
});

test.each([
  [
    "a file that is not there",
    "",
    "unit: /s",
    "trafic.csv",
    /^s\.yaml:4:17: found "trafic\.csv".*\(did you mean "traffic\.csv"\?\)/,
  ],
  [
    "numbers without a unit",
    "time,shake\n20:00,60\n20:01,60\n",
    "",
    "traffic.csv",
    /^s\.yaml:4:17: .*"unit" next to "file"/,
  ],
  [
    "a column that is not there",
    "time,browse,buy\n20:00,60,1\n",
    "unit: /s, column: brwose",
    "traffic.csv",
    /"brwose".*mean "browse"/,
  ],
  [
    "several columns, none of them with the request's name",
    "time,a,b\n20:00,60,1\n",
    "unit: /s",
    "traffic.csv",
    /"column" next to "file", one of a, b/,
  ],
  [
    "no times, which the traffic's own column must not be taken for",
    "shake,send\n1,2\n3,4\n",
    "unit: /s",
    "traffic.csv",
    /a table with a column of times/,
  ],
  [
    "a word among numbers",
    "time,shake\n20:00,60\n20:01,many\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:3:7: found "many"/,
  ],
  [
    "a negative number",
    "time,shake\n20:00,60\n20:01,-6\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:3:7: found "-6"/,
  ],
  [
    "times of latencies",
    "time,shake\n20:00,60 ms\n20:01,6 ms\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:2:7: found "60 ms"/,
  ],
  [
    "a time that comes twice",
    "time,shake\n20:00,60\n20:00,6\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:3:1: "20:00" is given twice, expected one row/,
  ],
  [
    "a date in several columns",
    "year,month,day,hour,shake\n2015,2,18,20,60\n2015,2,18,21,6\n",
    "column: shake, unit: /s",
    "traffic.csv",
    /^traffic\.csv:3:1: "2015" is given twice, .* several columns/,
  ],
  [
    "another day's traffic",
    "time,shake\n2014-02-18 20:00,6\n2014-02-18 20:01,6\n",
    "unit: /s",
    "traffic.csv",
    /set "at" .*2014-02-18 20:00:00 to/,
  ],
  [
    "a word in no row",
    "time,kind,n\n20:00,pay,6\n",
    "unit: /s, rows: pya",
    "traffic.csv",
    /found "pya".*mean "pay"/,
  ],
  [
    "an unknown key beside the file",
    "time,shake\n20:00,6\n",
    "colum: a",
    "traffic.csv",
    /unknown key "colum".*mean "column"/,
  ],
  [
    "a column without a value",
    "time,a,b\n20:00,,1\n20:01,,1\n",
    "unit: /s, column: a",
    "traffic.csv",
    /found "a", .*there is no value in it/,
  ],
  [
    "a kind of request that stands in rows",
    "time,kind,n\n20:00,pay,6\n20:00,buy,6\n",
    "unit: /s, column: pay",
    "traffic.csv",
    /found "pay".*mean "rows: pay"/,
  ],
  [
    "a column of another request",
    "time,send\n20:00,60\n20:01,60\n",
    "unit: /s",
    "traffic.csv",
    /expected a table with all requests.*no column is called shake, and the only column is "send"/,
  ],
  [
    "a log of another request",
    '10.0.0.1 - - [18/Feb/2015:20:00:01 +0000] "GET /send HTTP/1.1" 200 512\n',
    "",
    "traffic.csv",
    /"rows" next to "file".*rows for send.*none for shake/,
  ],
  ["one row", "time,shake\n20:00,6\n", "unit: /s", "traffic.csv", /at least two rows/],
  [
    "a spreadsheet's error",
    "time,shake\n20:00,60\n20:01,#DIV/0!\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:3:7: found "#DIV\/0!", expected a number/,
  ],
  [
    "an m, which may mean two things",
    "time,shake\n20:00,1.2 m\n20:01,1.3 m\n",
    "unit: /s",
    "traffic.csv",
    /found "1\.2 m".*a million or a thousandth/,
  ],
  [
    "thousands that may be decimals",
    "time;shake\n20:00;1.200\n20:01;1.300\n",
    "unit: /s",
    "traffic.csv",
    /^traffic\.csv:2:7: found "1\.200".*1200 or 1\.2000/,
  ],
  ["no rows", "time,shake\n", "unit: /s", "traffic.csv", /there is no value in it/],
])("%s is reported with its place", (_, data, beside, name, message) => {
  expect(loaded(data, beside, name).messages.join("\n")).toMatch(message);
});

test("a note warns if several requests get the same total, unless `times` sets the part of each", () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-traffic-"));
  writeFileSync(join(folder, "total.csv"), "time,requests\n20:00,60\n20:01,120\n");
  const notes = (times: string) => {
    const beside = `{file: total.csv, unit: /s${times}}`;
    const text = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-09-12 20:00, to: 2min}
traffic: {browse: ${beside}, order: ${beside}}
requests: {browse: {does: [logic: 1ms]}, order: {does: [logic: 1ms]}}
`;
    const read = loadScenario({ text, name: join(folder, "shop.yaml") });
    return read.ok ? read.source.notes.join() : read.problems.map(formatProblem).join();
  };
  expect(notes("")).toContain('browse and order each get all of "requests"');
  expect(notes(", times: 0.5")).toBe("");
});

test("only the rows of the run count in a table of many days, in any order", () => {
  const start = Date.parse("2015-02-18T18:00:00Z") / 1000;
  const rows = Array.from({ length: 250_000 }, (_, i) => `${start + i},${20 + (i % 40)},${i % 7}`);
  const text = (rows: readonly string[]) => `time,shake,other\n${rows.join("\n")}\n`;
  const inRun = loaded(text(rows.slice(7190, 40_000)));
  expect(inRun.measured.length).toBeGreaterThan(1000);
  expect(loaded(text(rows)).measured).toEqual(inRun.measured);
  expect(loaded(text(rows.toReversed())).measured).toEqual(inRun.measured);
  rows[8000] = `${start + 8000},many,0`;
  expect(loaded(text(rows)).messages.join()).toMatch(/^traffic\.csv:8002:.*found "many", expected a number/);
});
