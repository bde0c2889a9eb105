import { expect, test } from "vitest";
import { parseAxis, valueCount, valuesOf } from "../../../src/analysis/sweep/axis.ts";

test.each<[text: string, values: string[]]>([
  ["sets.count=30..33", ["30", "31", "32", "33"]],
  ["sets.count=30..60:10", ["30", "40", "50", "60"]],
  ["sets.count=30..59:10", ["30", "40", "50"]],
  ["lines.a.bandwidth=40Gbps,100Gbps", ["40Gbps", "100Gbps"]],
  ["lines.a.bandwidth=10Gbps..50Gbps", ["10Gbps", "20Gbps", "30Gbps", "40Gbps", "50Gbps"]],
  ["x.rate=500/s..2k/s:500/s", ["500/s", "1k/s", "1.5k/s", "2k/s"]],
  ["x.wait=0.1s..0.3s:0.1s", ["0.1s", "0.2s", "0.3s"]],
  ["x.wait=500ms..1s:250ms", ["500ms", "750ms", "1s"]],
  ["x.load=0.5..0.9:0.1", ["0.5", "0.6", "0.7", "0.8", "0.9"]],
  ["x.size=1048576B..3145728B:1048576B", ["1048576B", "2097152B", "3145728B"]],
  ["x.good=99.99999%..100%", ["99.99999%", "99.9999925%", "99.999995%", "99.9999975%", "100%"]],
  ["x.wait=1.1s..1234567.8s", ["1.1s", "308643s", "617284s", "925926s", "1234567.8s"]],
  ["run.scale=1/319..1/35", ["1/319", "1/105", "1/63", "1/45", "1/35"]],
  [
    "x.law={exponential: 1s},{uniform: {min: 1s, max: 2s}}",
    ["{exponential: 1s}", "{uniform: {min: 1s, max: 2s}}"],
  ],
  ["x.mode=none,dagor,8..9", ["none", "dagor", "8", "9"]],
])("%s", (text, values) => {
  const axis = parseAxis(text);
  expect(valuesOf(axis)).toEqual(values);
  expect(valueCount(axis)).toBe(values.length);
});

test.each<[text: string, complaint: RegExp]>([
  ["sets.count", /expected path=value/],
  ["=3", /expected path=value/],
  ["a=", /expected path=value/],
  ["a=1,,2", /expected path=value/],
  ["a=60..30", /60 is not below 30/],
  ["a=30..30", /30 is not below 30/],
  ["a=1/35..1/319", /1\/35 is not below 1\/319/],
  ["a=30ms..1Gbps", /not two quantities of the same unit/],
  ["a=x..y", /not two quantities of the same unit/],
  ["a=30..60:0", /not a step above zero/],
  ["a=30..60:1s", /not a step above zero/],
  ["a=30..60:1.5", /not a whole number/],
])("%s is refused", (text, complaint) => {
  expect(() => parseAxis(text)).toThrow(complaint);
});

test("a range of billions is counted without being made", () => {
  expect(valueCount(parseAxis("a=1..3000000000"))).toBe(3_000_000_000);
});

test.each([
  ["traffic.get.file=../../a.csv,../b.csv", ["../../a.csv", "../b.csv"]],
  ["faults.0.at=20:01..20:05", ["20:01", "20:02", "20:03", "20:04", "20:05"]],
  ["faults.0.at=23:59:30..00:00:30:30s", ["23:59:30", "00:00", "00:00:30"]],
  ["services.web.cores=500m..2:500m", ["500m", "1", "1.5", "2"]],
  ["traffic.load=1..2:0.25", ["1", "1.25", "1.5", "1.75", "2"]],
  ["client.timeout=1s..2s:500ms", ["1s", "1.5s", "2s"]],
  ["services.web.servers.east=1k..1.01k", ["1k", "1003", "1.005k", "1008", "1.01k"]],
  ["services.web.threads=1k..1.01k", ["1k", "1003", "1.005k", "1008", "1.01k"]],
])("a range has the unit of its key: %s", (text, values) => {
  expect(valuesOf(parseAxis(text))).toEqual(values);
});
