import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { Layouts, TODAY, withCounts } from "../../../src/analysis/capacity/order/layout.ts";
import { sizesOf } from "../../../src/analysis/capacity/order/sizes.ts";
import { systemOfResult } from "../../../src/report/map/system.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { campusesOfSets } from "../../../src/scenario/places/locations.ts";
import { allFailures, surveyedFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { scenarioOf, smallNight } from "../laws/small-night.ts";

const FESTIVAL = readFileSync("scenarios/start/festival.yaml", "utf8");
const lopsided = (...set: string[]) =>
  scenarioOf(FESTIVAL, ["regions.north.users=80%", "regions.south.users=20%", ...set]);
const placed = (set: readonly string[] = []) => lopsided("sets.in=[n1, s1, n2, n3, s2, n1]", ...set);
const missedIn = ({ goals = [] }: Result) => goals.flatMap(({ id, isKept }) => (isKept ? [] : id));

describe("the festival with 80 % of its users and four of its six sets in the north", () => {
  let result: Result;
  beforeAll(async () => {
    result = await run(placed());
  });

  test("meets the budget that it misses with three sets in each region", async () => {
    expect(missedIn(result)).toEqual([]);
    expect(missedIn(await run(lopsided()))).toEqual(["credited"]);
  });

  test("has these sets on its map", () => {
    const sets = [...systemOfResult(result).parts.values()].filter(({ kind }) => kind === "set");
    expect(sets).toMatchObject(["n1", "s1", "n2", "n3", "s2", "n1"].map((campus) => ({ campus })));
  });

  test("is surveyed with one set for the four in the north, and one for the two in the south", () => {
    const rows = surveyedFailures(allFailures(placed())).filter(
      ({ group, mode }) => group === "set" && mode === "down",
    );
    expect(rows).toMatchObject([
      { region: "north", like: ["set-00", "set-02", "set-03", "set-05"] },
      { region: "south", like: ["set-01", "set-04"] },
    ]);
  });

  test("buys servers for four sets in the north, and further sets in the order of the list", () => {
    const sizes = sizesOf(placed(), result);
    const layouts = new Layouts(sizes, placed);
    const servers = sizes.filter(({ key }) => key === "services.gift.servers");
    expect(layouts.itemsOf(withCounts(TODAY, servers, ({ today }) => today + 1))).toMatchObject([
      { region: "north", from: 8, to: 12 },
      { region: "south", from: 4, to: 6 },
    ]);
    const sets = sizes.filter(({ key }) => key === "sets.count");
    const bought = placed(layouts.overridesOf(withCounts(TODAY, sets, () => 9)));
    expect(campusesOfSets(bought).slice(6)).toEqual(["n1", "s1", "n2"]);
  });
});

test.each([
  [
    "a festival",
    (...set: string[]) => lopsided("run.to=100s", "faults.2=null", ...set),
    "[n1, n2, n3, s1, s2, s3]",
  ],
  [
    "the gala",
    (...set: string[]) => smallNight("run.to=20:00:20", ...set),
    "[sz-1, sz-2, sz-3, sh-1, sh-2, sh-3]",
  ],
])("a list that equals the default placement changes no metric of %s", async (_, scenario, list) => {
  const metrics = ({ totals, series, goals, topology, scale }: Result) => ({
    totals,
    series,
    goals,
    topology,
    scale,
  });
  expect(metrics(await run(scenario(`sets.in=${list}`)))).toEqual(metrics(await run(scenario())));
});
