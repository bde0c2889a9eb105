import { expect, test } from "vitest";
import { fittingRange } from "../../../src/analysis/capacity/fitting-range.ts";
import { parseRange, type Range } from "../../../src/scenario/units/range.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** A shop whose servers open 8 connections each to a database that takes 60. */
const scenarioAt = (key: string) => (value: number) =>
  scenarioOf(
    `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10s}
traffic: {page: {background: [{from: 0s, to: 10s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 5, threads: 100, does: [call: db], calls: {db: {pool: 8, whenFull: wait}}}
  db: {threads: none, maxConnections: 60, does: [wait: 10ms]}
`,
    [`${key}=${value}`],
  );

function endOf(text: string, key = "services.web.servers") {
  const { range, bound } = fittingRange(parseRange(text) as Range, scenarioAt(key));
  return [range.high, bound];
}

test("A range of servers ends at the largest number for which the database has enough connections, and the answer gives this reason.", () => {
  expect(endOf("2..40")).toEqual([7, "web's 8 servers open up to 64 connections, but db accepts only 60"]);
  expect(endOf("2..40:2")).toEqual([6, "web's 8 servers open up to 64 connections, but db accepts only 60"]);
  expect(endOf("2..7")).toEqual([7, undefined]);
  expect(endOf("5..50", "services.web.calls.db.pool")).toEqual([
    12,
    "web's 5 servers open up to 65 connections, but db accepts only 60",
  ]);
});

test("If no value of a range has enough connections, the range keeps two values, because a search needs two.", () => {
  expect(endOf("9..40")[0]).toBe(10);
});
