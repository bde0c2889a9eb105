import { expect, test } from "vitest";
import { splitUnit } from "../../../src/scenario/measurements/column.ts";
import { unitWord } from "../../../src/scenario/measurements/unit-word.ts";

test.each([
  ["K", "", 3],
  ["Mil", "", 6],
  ["Bil", "", 9],
  ["Mio.", "", 6],
  ["万", "", 4],
  ["K req/s", "/s", 3],
  ["B req/s", "/s", 9],
  ["k/s", "/s", 3],
  ["kreq/s", "/s", 3],
  ["c/s", "/s", 0],
  ["evts/m", "/min", 0],
  ["requests per second", "/s", 0],
  ["次/秒", "/s", 0],
  ["µs", "us", 0],
  ["hour", "h", 0],
  ["%", "%", 0],
  ["KB", "kB", 0],
])("%s after a number is the unit %j times ten to the power of %i", (word, unit, exponent) => {
  expect(unitWord(word)).toEqual({ unit, exponent });
});

test("an ambiguous word, or one that counts no requests, is no unit", () => {
  expect(["m", "m/s", "mil", "B/s", "Mbit/s", "bps", "apples"].map(unitWord)).toEqual(
    Array(7).fill(undefined),
  );
});

test.each([
  ["latency_ms", "latency", "ms"],
  ["p99 [s]", "p99", "s"],
  ["refused (%)", "refused", "%"],
  ["shake rps", "shake", "/s"],
  ["requests_per_minute", "requests", "/min"],
  ["count(*)", "count(*)", "each"],
  ["latency_min", "latency_min", undefined],
  ["browse (p99)", "browse (p99)", undefined],
])("the column %s is called %s, in %s", (name, plainName, unit) => {
  expect(splitUnit(name)).toMatchObject({ plainName, unit });
});
