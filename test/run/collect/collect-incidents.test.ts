import { expect, test } from "vitest";
import { NO_PATH, NO_PATH_NAME, type Route } from "../../../src/model/lines/route.ts";
import { END_ANSWERED, END_FAILED, FIRST_CALL_FAILED } from "../../../src/model/measure/blast-counts.ts";
import type { TimelineEntry } from "../../../src/model/measure/timeline.ts";
import { World } from "../../../src/model/world.ts";
import type { Result } from "../../../src/result/result.ts";
import { collectIncidents } from "../../../src/run/collect/collect-incidents.ts";
import { run } from "../../../src/run/run.ts";
import { fixtureResult } from "../../report/fixture.ts";
import { scenarioOf, smallNight } from "../../system/laws/small-night.ts";

/** A world that does not run. Each test writes into it what is supposed to have happened. */
function worldWith(faults: string, { fromMs = 0, warmUpMs = 0, set = [] as string[] } = {}): World {
  const night = smallNight(`faults=[${faults}]`, ...set);
  return new World(night, { seed: "told", k: 1000, fromMs, toMs: 60_000, warmUpMs });
}

/** What the result says about each fault at 20:01. */
function incidentsOf(world: World, parts: Result["series"]["parts"] = {}) {
  const result = fixtureResult();
  return collectIncidents(
    { ...world.snapshot, nowMs: 60_000 },
    { ...result, series: { ...result.series, parts } },
  );
}

test("if a set fails twice, each fault is credited only with the masks that followed it before the next one", () => {
  const down = (set: string, at: string) =>
    `{kind: setDatabaseDown, set: ${set}, at: "${at}", for: 5s, name: ${set}}`;
  const world = worldWith(
    [down("set-03", "20:00:10"), down("set-04", "20:00:20"), down("set-03", "20:00:30")].join(", "),
  );
  const see = (atMs: number, kind: TimelineEntry["kind"], part: string) =>
    world.timelines[0]?.sink({ atMs, kind, part, text: "" });
  see(12_000, "mask", "set-03");
  see(18_000, "unmask", "set-03");
  see(33_000, "mask", "set-03");
  see(34_000, "mask", "set-04");
  see(39_000, "unmask", "set-03");
  const incidents = incidentsOf(world);
  const moments = incidents.map((incident) => [incident.avoidedAfterMs, incident.returnedAfterMs]);
  expect(moments).toEqual([
    [2000, 8000],
    [14_000, null],
    [3000, 9000],
  ]);
  // No set was down for a whole window, so the others had no more load.
  expect(incidents.map(({ survivors }) => survivors)).toEqual([null, null, null]);
});

test("attempts that find no access server count for the campus failure during which they were made", () => {
  const lost = (at: string) => `{kind: loseIdc, idc: sz-1, at: "${at}", for: 5s}`;
  const world = worldWith([lost("20:00:10"), lost("20:00:30")].join(", "));
  const access = world.edges[0]?.access;
  const cluster = access?.clusters.findIndex(({ idc }) => idc === "sz-1") ?? -1;
  const entry = access?.clusters[cluster]?.entry ?? -1;
  for (const [atMs, attempts] of [
    [10_000, 3],
    [30_000, 2],
  ] as const) {
    access?.setLost(cluster, true, atMs);
    for (let i = 0; i < attempts; i++) access?.pick(entry, 0);
    access?.setLost(cluster, false, atMs + 5000);
  }
  expect(incidentsOf(world).map(({ touched }) => touched.attemptsWithoutAccess)).toEqual([3000, 2000]);
});

test("requests that fail at a set count for the latest fault that has hit it", () => {
  const down = (set: string, at: string, lasts: string) =>
    `{kind: setDatabaseDown, set: ${set}, at: "${at}", for: ${lasts}}`;
  const slow = '{kind: slowReplicas, sets: [set-03, set-04], factor: 2, at: "20:00:05"}';
  const world = worldWith(
    [slow, down("set-03", "20:00:10", "5s"), down("set-03", "20:00:30", "5s")].join(", "),
  );
  for (const [atMs, set] of [
    [7000, 3],
    [12_000, 3],
    [31_000, 3],
    [32_000, 3],
    [33_000, 4],
  ] as const) {
    for (const { counts } of world.incidents) counts[0]?.count(set, FIRST_CALL_FAILED, atMs);
  }
  expect(incidentsOf(world).map(({ touched }) => touched.requests)).toEqual([2000, 1000, 2000]);
});

test("if a line is cut twice, group members who miss a packet count for the latest cut", () => {
  const cut = (at: string) => `{kind: cutLine, line: sz-sh-main, at: "${at}", for: 5s}`;
  const world = worldWith([cut("20:00:10"), cut("20:00:30")].join(", "));
  for (const { counts } of world.incidents) {
    counts[0]?.countUnseen(1, 3, 11_000);
    counts[0]?.countUnseen(1, 2, 31_000);
  }
  expect(incidentsOf(world).map(({ touched }) => touched.membersUnseen)).toEqual([3000, 2000]);
});

test("for a fault before the first traffic, detection is timed from that traffic for a set, but from the cut for a line", () => {
  const faults =
    '{kind: setDatabaseDown, set: set-03, at: "20:00:05"}, {kind: cutLine, line: sz-sh-main, at: "20:00:05"}';
  const world = worldWith(faults, { fromMs: 40_000, warmUpMs: 10_000 });
  const see = (atMs: number, kind: TimelineEntry["kind"], part: string) =>
    world.timelines[0]?.sink({ atMs, kind, part, text: "" });
  see(32_000, "mask", "set-03");
  const beyond = world.plan.sets.findIndex(({ region }) => region === 1);
  for (const [incident, set] of [3, beyond].entries()) {
    world.incidents[incident]?.counts[0]?.count(set, END_FAILED, 31_500);
    world.incidents[incident]?.counts[0]?.count(set, END_ANSWERED, 33_500);
  }
  const moments = incidentsOf(world).map((incident) => [incident.foundAfterMs, incident.recoveredAfterMs]);
  expect(moments).toEqual([
    [2000, 2000],
    [expect.closeTo(4000, -3), 2000],
  ]);
});

test("a fault that hits all sets counts as breaking all of them, even if more sets join later", () => {
  const world = worldWith('{kind: slowReplicas, sets: all, factor: 2, at: "20:00:05"}', {
    set: ['sets.joins=[{at: "20:00:30", count: 6}]'],
  });
  expect(incidentsOf(world)[0]?.blast?.theory).toBe(1);
});

test("if two of three campuses fail, only the third one is reported as carrying their load", () => {
  const lose = (idc: string) => `{kind: loseIdc, idc: ${idc}, at: "20:00:00", for: 50s}`;
  const world = worldWith([lose("sz-1"), lose("sz-2")].join(", "));
  const all = world.plan.clusters.filter(({ region }) => region === 0);
  const servers = all.reduce((sum, cluster) => sum + cluster.servers, 0);
  const loadOf = (idc: string) => (idc === "sz-3" ? 30 : 0);
  const parts = {
    regions: { sz: { offeredShakesRps: new Array(6).fill(10 * servers) } },
    clusters: Object.fromEntries(
      all.map(({ id, idc }) => [id, { loadPerServerRps: new Array(6).fill(loadOf(idc)) }]),
    ),
  };
  const [one, two] = incidentsOf(world, parts).map(({ survivors }) => survivors?.access);
  expect(one).toMatchObject({ meanLoad: 3, busiestLoad: 3 });
  expect(one?.theory).toBeCloseTo(3, 1);
  expect(two).toEqual(one);
});

test("a cut line counts as avoided only once its route has switched to a line that works", () => {
  const cut = (line: string) => `{kind: cutLine, line: ${line}, at: "20:00:10", for: 30s}`;
  const avoided = (faults: string[], ...paths: number[]) => {
    const world = worldWith(faults.join(", "));
    const route = world.edges[0]?.ways[1]?.route as Route;
    route.nameOf = (path) => ["sz-sh-main", "sz-sh-backup", "via cd"][path] ?? NO_PATH_NAME;
    for (const [i, to] of paths.entries()) route.switches.push({ atMs: 13_000 + 1000 * i, from: i, to });
    return incidentsOf(world).map(({ avoidedAfterMs }) => avoidedAfterMs);
  };
  expect(avoided([cut("sz-sh-main")], 1)).toEqual([3000]);
  expect(avoided([cut("sz-sh-main"), cut("sz-sh-backup")], 1, NO_PATH)).toEqual([null, null]);
  expect(avoided([cut("sz-sh-main"), cut("sz-sh-backup")], 1, 2)).toEqual([4000, 4000]);
});

test("a fault of all servers is found by health checks, but not avoided: all of them keep getting requests", async () => {
  const shop = (servers: string) => `
version: 1
name: tips that hang
defaults: neutral
run: {from: 2026-01-01 20:00, to: 90s}
traffic: {page: {background: [{from: 0s, to: 90s, rate: 20/s}]}}
requests: {page: {does: [call: tips]}}
services: {tips: {servers: 4, threads: 20, does: [wait: 10ms]}}
faults: [{kind: grayService, service: tips, ${servers}silent: 100%, at: "20:00:10", for: 60s}]
`;
  const [all] = (await run(scenarioOf(shop("")))).incidents ?? [];
  const [one] = (await run(scenarioOf(shop("servers: 1, ")))).incidents ?? [];
  expect([all?.foundAfterMs, all?.avoidedAfterMs]).toEqual([expect.any(Number), null]);
  expect([one?.foundAfterMs, one?.avoidedAfterMs]).toEqual([expect.any(Number), one?.foundAfterMs]);
});
