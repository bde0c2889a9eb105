import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { piecesOf, textParts } from "../../../src/scenario/text/read-parts.ts";
import { logOf, tableOf, withData } from "./data-files.ts";

const SOURCES = "test/scenario/sources";
const WITHOUT_UNIT = /grafana-(?:raw|excel)|unicode|graphite|datadog|cloudwatch|google/;

test.each(readdirSync(SOURCES))("%s gives the same traffic in tiny parts", (file) => {
  const data = readFileSync(`${SOURCES}/${file}`);
  const keys = WITHOUT_UNIT.test(file) ? "unit: /s" : "";
  const setup = { types: { browse: keys, order: keys }, run: "from: 2026-09-12 10:00, to: 3min" };
  const { measured } = withData(data, setup);
  for (const partBytes of [16, 150, 700])
    expect(withData(data, { ...setup, partBytes }).measured, `${partBytes}`).toEqual(measured);
});

test("all series of a long table keep the row in which the run begins", () => {
  const table = tableOf(
    "time,pod,get [/s]",
    50_000,
    (i) => `${1789171200 + 300 * Math.floor(i / 200)},pod-${i % 200},1`,
  );
  for (const partBytes of [1e6, 1e4])
    expect(withData(table, { run: "from: 2026-09-12 10:01, to: 10min", partBytes }).requests).toEqual([
      120_000,
    ]);
});

test("a log whose lines begin with a bracket may be longer than a table", () => {
  const line = `[2026-09-12T10:00:01.310Z] "GET /get HTTP/2" 200 - 154 0 26 20 "10.0.0.1" "${"curl ".repeat(400)}" "1" "shop" "10.0.2.1:80"\n`;
  expect(withData(line.repeat(10_000)).requests).toEqual([10_000]);
});

test("skipped lines of a long log are compared with all its requests, not with the selected ones", () => {
  const log = `${logOf("/a", ...Array<string>(40).fill("/b"))}restart\n${logOf("/b", "/b")}`;
  expect(withData(log, { types: { get: "rows: /a" }, partBytes: 500 }).requests).toEqual([1]);
});

test.each([
  ["values without a unit", tableOf("1", 150_000, String), { wait: "" }],
  ["rows with an extra cell", tableOf("time,get [/s]", 150_000, (i) => `${i},12,5`), {}],
  ["buckets without a count", tableOf("le [ms],count", 150_000, (i) => `${i},x`), { wait: "" }],
])("any number of %s gives a short error", (_, data, setup) => {
  expect(() => withData(data, setup)).toThrow(/^data:\d+:.{1,1500}$/s);
});

test("a table of latencies has the same values and errors in tiny parts", () => {
  const table = tableOf("latency_ms", 100, (i) => `${i}.5`);
  const setup = { wait: "", partBytes: 50 };
  expect(withData(table, setup).work).toEqual(withData(table, { wait: "" }).work);
  expect(() => withData(table.replace("70.5", "slow"), setup)).toThrow(/^data:72:/);
});

/** Why some chunks cannot be read to their end. */
function problemOf(chunks: Iterable<Buffer>) {
  const parts = textParts(chunks, 1e6);
  for (let next = parts.next(); ; next = parts.next()) if (next.done) return next.value;
}

test("a gzip file is refused wherever it is cut", () => {
  const packed = gzipSync(logOf(...Array<string>(100).fill("/get")));
  const lengths = Array.from({ length: packed.length - 1 }, (_, i) => i + 2);
  expect(lengths.filter((length) => !problemOf([packed.subarray(0, length)]))).toEqual([packed.length]);
  expect(problemOf([packed, packed])).toBeUndefined();
});

test("a line beyond the limit is refused, not cut", () => {
  expect(problemOf(Array<Buffer>(120).fill(Buffer.alloc(1e6, "1,")))?.why).toContain("100 MB");
});

test("a gzip file with a wrong checksum is refused", () => {
  const packed = gzipSync(logOf("/get", "/get"), { level: 0 });
  packed.write("/put", packed.indexOf("/get"));
  expect(problemOf([packed])?.why).toContain("damaged");
});

test("a row stays whole wherever a chunk ends, even within a letter or after a quoted line break", () => {
  const row = '"a\nb",红包,"c"\n';
  const bytes = Buffer.from(row.repeat(60));
  for (let size = 200; size < 220; size++) {
    const texts = [...textParts(piecesOf(bytes, size), size)].map(({ text }) => text);
    expect(texts.length).toBeGreaterThan(1);
    expect(texts.join("")).toBe(row.repeat(60));
    expect(texts.filter((text) => !text.startsWith(row))).toEqual([]);
  }
});

test("all members of a gzip file are read, and a further member that is cut off is refused", () => {
  const text = logOf("/get", "/get");
  const packed = gzipSync(text);
  for (const chunks of [[packed, packed], [Buffer.concat([packed, packed, Buffer.alloc(3)])]])
    expect([...textParts(chunks, 1e6)]).toMatchObject([{ text: text + text }]);
  expect(problemOf([Buffer.concat([packed, Buffer.alloc(3), packed])])).toBeDefined();
  for (let length = 1; length < packed.length; length++)
    expect(problemOf([packed, packed.subarray(0, length)])).toBeDefined();
});
