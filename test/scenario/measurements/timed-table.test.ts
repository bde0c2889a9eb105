import { expect, test } from "vitest";
import { readTimed, type TableOptions } from "../../../src/scenario/measurements/timed-table.ts";
import { type Clock, parseDateTime } from "../../../src/scenario/units/clock.ts";

const CLOCK: Clock = { originMs: parseDateTime("2026-09-12 09:45") as number, lengthMs: 3_600_000 };

/** Seconds from the start of the run at which the rows of a table are, or what is wrong with it. */
function seconds(text: string, manner: TableOptions = {}, clock = CLOCK): number[] | string {
  const table = readTimed(text, "t.csv", clock, manner);
  if ("atMs" in table) return table.atMs.map((ms) => ms / 1000);
  if ("member" in table) return table.problem.expected;
  const [{ line, found, why, expected } = { line: 0, found: "", why: "", expected: "" }] = table.problems;
  return `${line}: ${found} ${why ?? expected}`;
}

test.each([
  ["ISO with a zone", "2026-09-12T09:45:00Z", "2026-09-12T09:46:00.500Z"],
  ["ISO without one", "2026-09-12 09:45", "2026-09-12 09:46:00.5"],
  ["a zone ahead of UTC, read as it stands", "2026-09-12T09:45:00+02:00", "2026-09-12T09:46:00.5+02:00"],
  ["Unix seconds", "1789206300", "1789206360.5"],
  ["Unix milliseconds", "1789206300000", "1789206360500"],
  ["a time of day", "09:45", "09:46:00.500"],
  ["a time of day in halves", "9:45 AM", "9:46:00.5 AM"],
  ["seconds from the start", "0", "60.5"],
  ["a day, a month and a year", "12.09.2026 09:45", "12.09.2026 09:46:00,5"],
  ["slashes, which the run's day explains", "9/12/2026 9:45", "9/12/2026 9:46:00.5"],
  ["a web server's way", "12/Sep/2026:09:45:00 +0000", "12/Sep/2026:09:46:00.5 +0000"],
])("times may be written as %s", (_, first, second) => {
  expect(seconds(`time;n\n${first};1\n${second};2\n`)).toEqual([0, 60.5]);
});

test("plain numbers count from the start, in the unit of their column", () => {
  expect(seconds("after [ms],n\n0,1\n500,2\n")).toEqual([0, 0.5]);
  expect(seconds("n,fromMs\n7,0\n8,10000\n", { time: "fromMs" })).toEqual([0, 10]);
});

test.each([
  ["twelve hours or more apart", ["00:00", "12:00"], [0, 12]],
  ["half a day apart, then closer", ["08:00", "21:00", "22:00"], [8, 21, 22]],
  ["of several days", ["08:00", "20:00", "08:00", "20:00"], [8, 20, 32, 44]],
  ["newest first", ["18:00", "12:00", "06:00", "00:00"], [0, 6, 12, 18]],
])("times of day %s lose no row", (_, times, hours) => {
  const day: Clock = { originMs: parseDateTime("2026-09-12 00:00") as number, lengthMs: 48 * 3_600_000 };
  const found = seconds(`time,n\n${times.map((time) => `${time},1`).join("\n")}\n`, {}, day);
  expect((found as number[]).map((at) => at / 3600)).toEqual(hours);
});

test("times may be in any column", () => {
  expect(seconds("name,timestamp,n\na,1789206300,1\na,1789206360,2\n")).toEqual([0, 60]);
});

test("times of day continue past midnight", () => {
  const night: Clock = { originMs: parseDateTime("2026-09-12 23:59") as number, lengthMs: 600_000 };
  const table = readTimed("time,n\n23:59,1\n00:00,2\n00:01,3\n", "t.csv", night);
  expect("atMs" in table && table.atMs).toEqual([0, 60_000, 120_000]);
});

test("times with a zone are converted to the first row's zone when summer time ends", () => {
  const rows = ["2026-10-25T02:59+02:00", "2026-10-25T02:00+01:00", "2026-10-25T02:01+01:00"];
  const [first = 0, ...others] = seconds(
    `time,n\n${rows.map((time) => `${time},1`).join("\n")}\n`,
  ) as number[];
  expect(others.map((at) => at - first)).toEqual([60, 120]);
});

test("rows are sorted by time, and rows without a time are skipped", () => {
  const table = readTimed("time,n\n09:47,3\n09:45,1\n,9\n09:46,2\n", "t.csv", CLOCK);
  expect("rows" in table && table.rows.map(({ cells }) => cells[1])).toEqual(["1", "2", "3"]);
});

test("a cell that is no clear time is reported with its line", () => {
  expect(seconds("time,n\n09:45,1\nlater,2\n")).toMatch(/^3: "later"/);
  expect(seconds("time,n\nsoon,1\n")).toMatch(/^2: "soon" a time such as/);
  expect(seconds("time,n\n03/04/2025 10:00,1\n")).toMatch(/^2: "03\/04\/2025 10:00" day and month/);
  expect(seconds("time,n\n2026-02-30 10:00,1\n")).toMatch(/^2: "2026-02-30 10:00"/);
  expect(seconds("time,n\n09:45,1\n", { time: "tiem" })).toBe("one of time, n");
});

const SERIES = [
  {
    metric: { job: "web", handler: "browse" },
    values: [
      [1789206300, "1800"],
      [1789206360, "1.9e3"],
    ],
  },
  { metric: { job: "web", handler: "pay" }, values: [[1789206360, "5"]] },
];

test("an answer of Prometheus has a column for each series, named by the label that differs", () => {
  const answer = { status: "success", data: { resultType: "matrix", result: SERIES } };
  const table = readTimed(JSON.stringify(answer), "t.json", CLOCK);
  expect(table).toMatchObject({
    header: { cells: ["time", "browse", "pay"] },
    rows: [{ cells: ["1789206300", "1800", ""] }, { cells: ["1789206360", "1.9e3", "5"] }],
    atMs: [0, 60_000],
  });
  const many = [...SERIES, { metric: { job: "app", handler: "pay" }, values: [] }];
  const named = readTimed(JSON.stringify({ resultType: "matrix", result: many }), "t.json", CLOCK);
  expect("header" in named && named.header?.cells[3]).toBe('{job="app", handler="pay"}');
});

test("an answer of Prometheus to an instant query, or with an error, is refused", () => {
  expect(seconds('{"status":"success","data":{"resultType":"vector","result":[]}}')).toMatch(/instant query/);
  expect(seconds('{"status":"error","error":"parse error"}')).toMatch(
    /Prometheus returned an error: parse error/,
  );
  expect(seconds('{"a": 1}')).toMatch(/no values over time/);
});

test("a web server's log becomes a table of times, methods, paths and statuses", () => {
  const line =
    '10.0.0.1 - - [12/Sep/2026:09:45:01 +0000] "GET /reserve?seat=1 HTTP/1.1" 200 512 "-" "curl/8"';
  expect(readTimed(`${line}\n${line.replace(":01 ", ":00 ")}\n`, "access.log", CLOCK)).toMatchObject({
    from: "log",
    atMs: [0, 1000],
    rows: [{ line: 2 }, { line: 1, cells: [expect.anything(), "GET", "/reserve", "200", "", ""] }],
  });
  expect(seconds(`${line}\nrotated\n`)).toMatch(/^2:/);
});
