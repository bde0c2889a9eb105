import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { customTraffic } from "../../../src/scenario/parts/traffic.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-columns-"));
afterAll(() => rmSync(folder, { recursive: true }));

writeFileSync(join(folder, "cities.csv"), "time,oslo,rome,next\n10:00,3,50,4\n10:01,3,50,4\n");
writeFileSync(
  join(folder, "cities.yaml"),
  `version: 1
name: cities
defaults: neutral
run: {from: 2026-09-12 10:00, to: 60s}
regions: [{id: north, users: 50%, campuses: [n]}, {id: south, users: 50%, campuses: [s]}]
traffic: {pay: {file: cities.csv, unit: /s, column: {north: oslo, south: rome}}}
requests: {pay: {does: [logic: 1ms]}}`,
);

test.each([
  ["north: next", "", { north: 4, south: 50 }, false],
  ["south: null", "", { north: 3 }, true],
  ["west: next", "replace: [regions]\nregions: [{id: west, users: 100%, campuses: [w]}]", { west: 4 }, false],
])("the columns {%s} are merged with those of the other regions", (columns, rest, rates, hasNote) => {
  const text = `version: 1\nextends: cities.yaml\ntraffic: {pay: {column: {${columns}}}}\n${rest}`;
  const loaded = loadScenario({ text, name: join(folder, "variant.yaml") });
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  const { measured = [] } = customTraffic(loaded.scenario.traffic, "pay") ?? {};
  expect(Object.fromEntries(measured.map(({ region, rate }) => [region, rate]))).toEqual(rates);
  expect(loaded.source.notes.some((note) => note.includes("south"))).toBe(hasNote);
});
