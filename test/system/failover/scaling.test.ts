import { rollup } from "d3-array";
import { expect, test } from "vitest";
import { Layouts, TODAY, withCounts } from "../../../src/analysis/capacity/order/layout.ts";
import { sizesOf } from "../../../src/analysis/capacity/order/sizes.ts";
import { resizeOverrides } from "../../../src/analysis/changes/lacking.ts";
import { settingChanges } from "../../../src/analysis/changes/settings/changes.ts";
import { sizeCandidates } from "../../../src/analysis/fixes/size-candidates.ts";
import { caveatsOf } from "../../../src/findings/run/caveat.ts";
import { run } from "../../../src/run/run.ts";
import { idcIds } from "../../../src/scenario/names.ts";
import { serversPerShard } from "../../../src/scenario/places/service-places.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import type { ServiceSpec } from "../../../src/scenario/services/work.ts";
import { runWorld } from "../laws/small-night.ts";
import { systemOf } from "./systems.ts";

/** A tenth of the requests with ten times the work, and a shorter run. */
const zones = (...set: string[]) =>
  systemOf(
    "autoscaler-after-a-zone",
    "traffic.page.background.0.rate=4.6/s",
    "services.web.does=[logic: 500ms]",
    "services.web.queue=2",
    "run.to=5min",
    "budgets.later.when={from: 4min, to: 5min}",
    ...set,
  );
const REPLACED = "services.web.scaling.replaceAfter=1min";

/** The servers in each campus when the traffic ends. */
function serversAtEnd(scenario: Scenario): Record<string, number> {
  let locations: number[] = [];
  runWorld(scenario, {
    each: ({ nowMs, edges }) => {
      const services = edges[0]?.users.services;
      if (nowMs === scenario.run.to)
        locations = services?.fleets[0]?.all.map((server) => Number(services.servers.location[server])) ?? [];
    },
  });
  const campusOf = (location: number) => idcIds(scenario)[location - scenario.regions.length];
  return Object.fromEntries(rollup(locations, ({ length }) => length, campusOf));
}

test.each(["loseIdc", "isolateCampus"])(
  "after %s, servers are replaced in the campus that works, within the maximum",
  (kind) => {
    const lost = [`faults.0.kind=${kind}`, "services.web.scaling.max=4"];
    expect(serversAtEnd(zones(...lost))).toEqual({ "eu-a": 2, "eu-b": 2 });
    expect(serversAtEnd(zones(...lost, REPLACED))).toEqual({ "eu-a": 4 });
  },
);

test("a maximum for each campus holds while another campus is lost", () => {
  expect(serversAtEnd(zones(REPLACED, "services.web.scaling.max={eu-a: 3, eu-b: 3}"))).toEqual({ "eu-a": 3 });
  const rush = [
    "faults=[]",
    "traffic.page.background.0.rate=20/s",
    "services.web.scaling.max={eu-a: 5, eu-b: 2}",
  ];
  expect(serversAtEnd(zones(...rush))).toEqual({ "eu-a": 5, "eu-b": 2 });
});

test("a minimum for each campus holds when a service shrinks or grows, and when a campus is back", () => {
  const idle = [
    "traffic.page.background.0.rate=1/s",
    "services.web.scaling.min={eu-a: 1, eu-b: 3}",
    "services.web.scaling.calm=30s",
  ];
  for (const set of [
    ["faults=[]", "services.web.servers={eu-a: 4, eu-b: 4}"],
    ["faults=[]", "services.web.servers={eu-a: 1, eu-b: 1}"],
    ["faults.0.for=2min", REPLACED],
  ])
    expect(serversAtEnd(zones(...idle, ...set))).toEqual({ "eu-a": 1, "eu-b": 3 });
});

test.each([
  ["40s", []],
  ["100s", [90_000]],
])("a server that is down for %s is replaced at %j ms, and does not come back as well", (lasts, timesMs) => {
  const scenario = zones(
    REPLACED,
    "services.web.scaling.max=4",
    `faults=[{kind: loseServers, service: web, servers: 1, at: 30s, for: ${lasts}}]`,
  );
  const { result, world } = runWorld(scenario);
  expect(result.timeline.filter(({ kind }) => kind === "scale").map(({ atMs }) => atMs)).toEqual(timesMs);
  expect(world.edges[0]?.users.services?.servers.serving.value[0]).toBe(4);
});

test("a miss names the key that replaces lost servers, which then meets the goal", async () => {
  const kept = await run(zones());
  const replaced = await run(zones(REPLACED));
  const isNamed = ({ text }: { text: string }) => text.includes("services.web.scaling.replaceAfter");
  expect([kept.goals?.[0]?.isKept, caveatsOf(kept).some(isNamed)]).toEqual([false, true]);
  expect([replaced.goals?.[0]?.value, caveatsOf(replaced).some(isNamed)]).toEqual([1, false]);
});

const light = (...set: string[]) =>
  systemOf(
    "pilot-light",
    "run.to=150s",
    "budgets=[]",
    "access.elsewhere=5s",
    "databases.db.failover=5s",
    "traffic.book.background.0.rate=5/s",
    "services.app.does.0.logic=500ms",
    ...set,
  );

function countsIn(scenario: Scenario, region: number) {
  const app = scenario.services?.app as ServiceSpec;
  return [undefined, app.scaling?.min, app.scaling?.max].map(
    (counts) => serversPerShard(scenario, region, app, counts)[0],
  );
}

test("a service begins with its minimum in each place", () => {
  const scenario = light(
    "services.app.servers=null",
    "services.app.scaling.min={east: 3, west: 2}",
    "services.app.scaling.max={east: 4, west: 9}",
  );
  expect([countsIn(scenario, 0), countsIn(scenario, 1)]).toEqual([
    [3, 3, 4],
    [2, 2, 9],
  ]);
});

test.each([
  ["max={east: 12}", "max"],
  ["max={east: 12, wset: 3}", "max.wset"],
  ["max={east: 4, west: 9}", "max"],
  ["max={east-a: 12, west: 9}", "max"],
  ["min={east: 2, west: 3}", "max"],
])("scaling.%s is refused at %s", (set, key) => {
  expect(() => light(`services.app.scaling.${set}`)).toThrow(`services.app.scaling.${key}:`);
});

test.each([[[]], [["services.app.servers=6"]], [["services.app.scaling=null"]]])(
  "no fix adds servers in a lost region, with %j",
  async (set: string[]) => {
    const scenario = light(...set);
    const result = await run(scenario);
    const sizes = Object.values(sizeCandidates(scenario, result)).flat();
    const fixes = [
      ...settingChanges(scenario, result).map(({ overrides }) => overrides),
      ...sizes.map((size) => resizeOverrides(scenario, size, 3 * size.count)),
    ].filter((overrides) => overrides.some((one) => /^services\.app\.(servers|scaling\.m)/.test(one)));
    expect(fixes).not.toEqual([]);
    for (const fix of fixes) {
      const fixed = light(...set, ...fix);
      expect(countsIn(fixed, 0)).toEqual(countsIn(scenario, 0));
      expect(countsIn(fixed, 1)).not.toEqual(countsIn(scenario, 1));
    }
  },
);

test("an order raises the maximum of a region with its minimum", async () => {
  const read = (set: readonly string[]) =>
    light("run.to=40s", "services.app.scaling.max={east: 12, west: 3}", ...set);
  const sizes = sizesOf(read([]), await run(read([])));
  const least = sizes.filter(({ key, places }) => key.endsWith(".min") && places?.[0]?.region === "west");
  const ordered = read(new Layouts(sizes, read).overridesOf(withCounts(TODAY, least, () => 5)));
  expect(ordered.services?.app?.scaling).toMatchObject({
    min: { east: 5, west: 5 },
    max: { east: 12, west: 5 },
  });
});
