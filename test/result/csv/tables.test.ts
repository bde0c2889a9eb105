import { expect, test } from "vitest";
import { csvParts, csvText } from "../../../src/result/csv/table.ts";
import { tables } from "../../../src/result/csv/tables.ts";
import type { Result } from "../../../src/result/result.ts";
import { sampleResult } from "../sample-result.ts";

test("every table has its own file, and every family of parts its table", () => {
  expect(tables(sampleResult()).map(({ file }) => file)).toEqual([
    "totals.csv",
    "steps.csv",
    "latency.csv",
    "timeline.csv",
    "incidents.csv",
    "money.csv",
    "headline.csv",
    "book-totals.csv",
    "bank.csv",
    "grabs.csv",
    "staleness-totals.csv",
    "caches.csv",
    "later.csv",
    "ladder.csv",
    "headroom.csv",
    "sets.csv",
    "attempts.csv",
  ]);
});

test("two tables never share a file, the money's course over time included", () => {
  const result = sampleResult();
  result.series.parts = { money: { wallet: { owedFen: [1] } }, lines: {} };
  const files = tables(result).map(({ file }) => file);
  expect(new Set(files).size).toBe(files.length);
});

test("steps.csv has a row a window and step, with clock and milliseconds", () => {
  const lines = text(sampleResult(), "steps.csv").trimEnd().split("\n");
  expect(lines[0]).toBe(
    "clock,fromMs [ms],step,offered [requests],attempts [attempts],full [requests],degraded [requests],refused [requests],failed [requests],inFlight [requests]",
  );
  expect(lines[1]).toBe("2015-02-18T20:00:00,0,shake,400,404,398,0,1,0,1");
  expect(lines[6]).toBe("2015-02-18T20:00:01,1000,shake,600,606,592,8,0,1,0");
  expect(lines).toHaveLength(1 + 2 * 5);
});

test("a family's table has a column a metric with its unit, and leaves cells empty where a part lacks one", () => {
  expect(text(sampleResult(), "sets.csv")).toBe(
    [
      "clock,fromMs [ms],part,logicUtilisation [0..1],offeredRps [1/s],utilisation [0..1]",
      "2015-02-18T20:00:00,0,set-01,,12,0.123456789",
      "2015-02-18T20:00:00,0,set-02,0.5,,0.5",
      "",
    ].join("\n"),
  );
});

test("a count has a row with its unit and meaning, and an event has a row of its own", () => {
  const result = sampleResult({
    caches: { hits: 12, backupHits: 0, sharedReads: 0, databaseReads: 3, waitMeanMs: null, waitMaxMs: 1.5 },
    joins: [
      {
        region: "sz",
        atMs: 1000,
        sets: ["set-08", "set-09"],
        before: 8,
        fullAtMs: 61_000,
        theory: 0.2,
        ringShare: 0.21,
        newOrdersShare: null,
      },
    ],
  });
  const caches = text(result, "caches.csv").split("\n");
  expect(caches[1]).toBe("hits,count,12,reads answered by the first cache");
  expect(caches.at(-2)).toMatch(/^waitMaxMs,ms,1.5,/);
  expect(text(result, "joins.csv")).toBe(
    [
      "clock,atMs [ms],before,fullAtMs [ms],newOrdersShare [0..1],region,ringShare [0..1],sets,theory",
      "2015-02-18T20:00:01,1000,8,61000,,sz,0.21,set-08 set-09,0.2",
      "",
    ].join("\n"),
  );
});

test("lines, routes and campuses have their totals, and each switch of a route has a row", () => {
  const lost = { full: 7, loss: 0, cut: 2, inFlight: 0 };
  const network = {
    lines: [{ id: "main:a>b", peakUtilisation: 0.5, bytes: { calls: 900 }, lost }],
    routes: [{ id: "a-b:a>b", switches: [{ atMs: 1000, from: "main", to: "backup" }], unsent: 3, resent: 4 }],
    campuses: [{ id: "a-1", lost: { calls: 5, answers: 6 } }],
  };
  const result = sampleResult({ network });
  expect(text(result, "network-totals.csv").split("\n")).toEqual(
    expect.arrayContaining([
      "main:a>b,peakUtilisation,0..1,0.5",
      "main:a>b,bytes.calls,B,900",
      "main:a>b,lost.full,messages,7",
      "a-b:a>b,unsent,messages,3",
      "a-b:a>b,resent,messages,4",
      "a-1,lost.answers,messages,6",
    ]),
  );
  expect(text(result, "switches.csv").split("\n")[1]).toBe("2015-02-18T20:00:01,1000,a-b:a>b,main,backup");
});

test("the totals of queues and of stale reads have the quantiles of their times", () => {
  const ageMs = { count: 9, mean: 2, p50: 1, p90: 3, p99: 4, p999: 5, max: 6 };
  const { staleness, books: { wallet } = {} } = sampleResult();
  const result = sampleResult({
    staleness: { ...staleness, ageMs },
    books: wallet ? { wallet: { ...wallet, lagMs: ageMs } } : {},
  });
  expect(text(result, "staleness-totals.csv")).toContain("\nageMs.p99,ms,4,");
  expect(text(result, "book-totals.csv")).toContain("\nwallet.lagMs.max,ms,6,");
});

test("a window without a sample is an empty cell, not a zero", () => {
  expect(text(sampleResult(), "latency.csv").split("\n")[1]).toBe("2015-02-18T20:00:00,0,shake,2100.123456,");
});

test("the steps' windows add up to their totals", () => {
  const result = sampleResult();
  const rows = text(result, "steps.csv").trimEnd().split("\n").slice(1);
  const offered = rows
    .map((row) => row.split(","))
    .filter((row) => row[2] === "shake")
    .reduce((sum, row) => sum + Number(row[3]), 0);
  expect(offered).toBe(result.totals.shake.offered);
});

test("a name that a spreadsheet would run as a formula is defused, a negative number is not", () => {
  const result = sampleResult({
    timeline: [
      { atMs: -60_000, kind: "fault", part: "=HYPERLINK(1)", text: 'a "quoted", text\nof two lines' },
    ],
  });
  expect(text(result, "timeline.csv").split("\n").slice(1).join("\n")).toBe(
    `2015-02-18T19:59:00,-60000,,,fault,'=HYPERLINK(1),"a ""quoted"", text\nof two lines"\n`,
  );
});

test("totals.csv sets the simulated count beside the real-world count", () => {
  const lines = text(sampleResult(), "totals.csv").split("\n");
  expect(lines[0]).toBe("step,figure,unit,value,simulated");
  expect(lines[1]).toBe("shake,offered,requests,1000,100");
});

test("money.csv says in words that the money was always right", () => {
  expect(text(sampleResult(), "money.csv")).toContain('"right again at, clock",always held\n');
});

function text(result: Result, file: string): string {
  const table = tables(result).find((table) => table.file === file);
  if (table === undefined) throw new Error(`no ${file}`);
  return csvText(table);
}

test("since-write.csv has a row a span of time since the write, where the run recorded it", () => {
  const result = sampleResult();
  const bins = [
    { fromMs: 0, toMs: 1, reads: 40, staleReads: 10 },
    { fromMs: 1, toMs: null, reads: 60, staleReads: 0 },
  ];
  const recorded = { ...result, staleness: { ...result.staleness, sinceWrite: bins } };
  expect(text(recorded, "since-write.csv")).toBe(
    "from [ms],to [ms],reads [requests],stale reads [requests]\n0,1,40,10\n1,,60,0\n",
  );
});

test("a formula behind a semicolon stays text, as that parts cells in some languages", () => {
  const lines = csvText({ file: "t.csv", columns: ["part"], rows: [["x;=1+1"], ['a; "@b;c'], ["a;b = c"]] });
  expect(lines).toBe(`part\nx;'=1+1\n"a;' ""@b;c"\na;b = c\n`);
});

test("a long table comes in parts, so that no string has to hold all of it", () => {
  const rows = Array.from({ length: 2500 }, (_, i) => [i]);
  const parts = [...csvParts({ file: "t.csv", columns: ["n"], rows })];
  expect(parts.map((part) => part.split("\n").length - 1)).toEqual([1000, 1000, 501]);
  expect(parts.join("")).toBe(`n\n${rows.join("\n")}\n`);
});
