import { test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { expectWithin } from "./systems.ts";

const SHOP = `version: 1
name: A masked set still serves reads
defaults: neutral
run: {to: 30s}
regions: [{id: east, users: 100%, campuses: [a]}]
client: {retries: 0}
sets: {count: 2, storage: {commits: 1250/s}}
traffic: {buy: {background: [{rate: 1000/s}]}, look: {background: [{rate: 4000/s}]}}
requests: {buy: {home: new, does: [write: 1]}, look: {does: [read: 1]}}
`;

test.each([
  ["Two sets share the commits", [], 0.4],
  [
    "A masked set takes none of its neighbour's commits",
    ["actions=[{set: sets.masked, to: set-00, at: 18s}]"],
    0.8,
  ],
])("%s at a coarse scale.", async (_, overrides, utilisation) => {
  const { series } = await run(scenarioOf(SHOP, overrides), { k: 20 });
  expectWithin(
    series.parts.sets?.["set-01"]?.commitsUtilisation?.[2],
    utilisation - 0.07,
    utilisation + 0.07,
  );
});
