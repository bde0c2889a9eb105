import { expect, test } from "vitest";
import { partLabel } from "../../../src/findings/first-screen/words.ts";
import { appearanceOf } from "../../../src/report/map/appearance.ts";
import { diagramOf } from "../../../src/report/map/diagram.ts";
import { drawingOf, scenesOf, windowsOf } from "../../../src/report/map/draw-map.ts";
import { excerptOf, WHOLE_MAX } from "../../../src/report/map/excerpt.ts";
import { MapFigures } from "../../../src/report/map/figures.ts";
import { partsOfKind } from "../../../src/report/map/parts.ts";
import { stepsOfRun } from "../../../src/report/map/playback.ts";
import { sizeText } from "../../../src/report/map/size-text.ts";
import { flattened } from "../../../src/report/map/svg.ts";
import { systemOfResult } from "../../../src/report/map/system.ts";
import { serversPerShard } from "../../../src/scenario/places/service-places.ts";
import type { Count } from "../../../src/scenario/units/unit.ts";
import { runWorld, scenarioOf } from "../../system/laws/small-night.ts";

function mapOf(text: string, isSecret = false) {
  const scenario = scenarioOf(`version: 1
name: a map
defaults: neutral
run: {from: 2026-11-27 20:00, to: 50s}
traffic: {get: {background: [{from: 0s, to: 50s, rate: 20/s}]}}
requests: {get: {home: new, does: [call: web]}}
${text}`);
  const { result } = runWorld(scenario);
  const system = systemOfResult(result);
  const figures = new MapFigures(result, { isSecret });
  const steps = stepsOfRun(figures, result.clock.toMs);
  /** The appearances of all drawings of a part. */
  const appearances = (id: string, second: number) =>
    diagramOf(system)
      .items.filter((item) => "part" in item && item.part.id === id)
      .map((item) =>
        appearanceOf(
          item,
          steps.findLast(({ fromMs }) => fromMs <= 1000 * second),
        ),
      );
  const notes = (id: string, second: number) =>
    appearances(id, second).map((appearance) =>
      appearance.notes.map(({ number, text }) => (number ? `(${number}) ${text}` : text)),
    );
  const having = (state: string, id: string, second: number) =>
    appearances(id, second).map(({ states }) => states.includes(state));
  return { scenario, result, system, figures, steps, appearances, notes, having };
}

const STANDBY = `regions: [{id: us, users: 100%, campuses: [a, b]}, {id: eu, users: 0%, campuses: [c]}]
lines: [{id: sea, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
services: {web: {servers: {b: 3, eu: 1}, threads: 50, does: [call: db/put], calls: {db: {timeout: 1s}}}}
databases: {db: {replicas: [{in: c}], failover: 10s, writes: {put: [logic: 1ms]}}}
faults: [{kind: loseRegion, region: us, at: 23s}, {kind: cutLine, line: sea, at: 13s}]`;

test("a cut line, a lost region and a failover show at their places and times, with the numbers of their faults", () => {
  const { result, system, steps, notes, having } = mapOf(STANDBY);
  expect(partsOfKind(system, "set")).toEqual([]);
  expect(result.topology.servers?.web).toEqual(["b", "c"]);
  expect(notes("services/web", 0)).toEqual([["3 servers"], ["1 server"]]);
  expect([12, 13].flatMap((second) => notes("lines/sea", second))).toEqual([[], ["(1) cut"]]);
  expect(notes("regions/us", 23)).toEqual([["(2) region down"]]);
  expect(having("down", "services/web", 22)).toEqual([false, false]);
  expect(having("down", "services/web", 23)).toEqual([true, false]);
  const replica = "databases/db/replicas/0";
  expect([5, 19].flatMap((second) => having("lagging", replica, second))).toEqual([false, true]);
  expect([32, 33].map((second) => notes(replica, second)[0]?.[0])).toEqual(["replica", "new primary"]);
  expect(notes("databases/db", 33).map(([role]) => role)).toEqual([
    "primary in c",
    "former primary",
    "primary in c",
  ]);
  // Playback can only change values.
  for (const { at } of drawingOf(scenesOf(system, steps), 358).spots)
    expect(
      new Set(
        steps.map((_, step) =>
          flattened(at(step))
            .map(({ tag }) => tag)
            .join(),
        ),
      ).size,
    ).toBe(1);
});

test("the map of a rehearsal names no fault", () => {
  const { notes } = mapOf(STANDBY, true);
  expect([...notes("regions/us", 30), ...notes("lines/sea", 30)]).toEqual([[], []]);
});

test("a fault stays in its cell, whose set is masked", () => {
  const { notes, having } = mapOf(`sets: {count: 3, health: {maskedMax: 50%}}
services: {web: {shards: sets, servers: 3, threads: 50, does: [logic: 1ms]}}
faults: [{kind: grayService, service: web, shards: 1, failures: 100%, at: 10s}]`);
  expect(having("faulty", "services/web", 30)).toEqual([true, true, false, false]);
  expect(notes("sets/set-00", 40)[0]).toContain("(1) masked");
  expect([...notes("sets/set-00", 5), ...notes("sets/set-01", 40)]).toEqual([[], []]);
});

test("a service shows its servers and its degradation of the moment", () => {
  const { notes } =
    mapOf(`services: {web: {servers: 2, threads: 50, does: [{part: tips, does: [logic: 1ms]}]}}
ladder: {rungs: [{name: lean, gives: web/tips, on: 90%, off: 50%}], byHand: [{rung: lean, at: 30s}]}
actions: [{set: services.web.servers, to: 4, at: 10s, for: 10s}]`);
  expect([5, 15, 35].flatMap((second) => notes("services/web", second))).toEqual([
    ["2 servers"],
    ["4 servers"],
    ["2 servers", "without tips"],
  ]);
});

const LOPSIDED = `regions: [{id: x, users: 55%, campuses: [a, b]}, {id: y, users: 30%, campuses: [c]}, {id: z, users: 15%, campuses: [d]}]
lines: [${["xy", "xz", "yz"].map((id) => `{id: ${id}, between: [${[...id]}], bandwidth: 1Gbps, delay: 5ms}`)}]`;

test.each([
  ["servers: 10", [10]],
  ["servers: 3", [3]],
  ["servers: {a: 1, b: 2, y: 1, z: 6}", [10]],
  ["servers: 10", [40], "{set: services.web.servers, to: 40, at: 10s}"],
  ["servers: {a: 1, b: 2, y: 1, z: 6}", [25], "{set: services.web.servers, to: 25, at: 10s}"],
  ["scaling: {min: 20, max: 40, target: 60%}", [20, 40]],
  ["scaling: {min: {x: 2, y: 5, z: 1}, max: 40, target: 60%}", [8, 40]],
])(
  "each region shows the servers that the model gives it, with %s and totals of %j",
  (size, totals, action = "") => {
    const { scenario, notes } = mapOf(`${LOPSIDED}
services: {web: {${size}, cores: 1, threads: 50, does: [logic: 1ms]}}
actions: [${action}]`);
    const web = scenario.services?.web ?? expect.unreachable();
    expect(notes("services/web", 20).map(([text]) => text?.match(/\d+/g)?.map(Number))).toEqual(
      [0, 1, 2].map((region) =>
        totals.flatMap((total) => serversPerShard(scenario, region, web, total as Count)),
      ),
    );
  },
);

test("if some servers could not start, each region shows the total, because the timeline names no region", () => {
  const { result, system } = mapOf(`${LOPSIDED}
services: {web: {servers: 10, threads: 50, does: [logic: 1ms]}}
actions: [{set: services.web.servers, to: 40, at: 10s}]`);
  const unstarted = { atMs: 10_000, kind: "unstarted", part: "web", text: "", servers: 5 } as const;
  const limited = { ...result, timeline: [...result.timeline, unstarted] };
  const nodes = diagramOf(system).regions.flatMap(({ callers }) => callers);
  const texts = nodes
    .filter(({ part }) => part.name === "web")
    .map((node) => sizeText(node, limited, 20_000));
  expect(texts.map((text) => Number.parseInt(text, 10))).toEqual([35, 35, 35]);
});

test("a detour is marked on its region and its lines, and a service of another region is named there", () => {
  const { notes } =
    mapOf(`regions: [{id: x, users: 100%, campuses: [a]}, {id: y, users: 0%, campuses: [b]}, {id: z, users: 0%, campuses: [c]}]
lines: [${["xy", "xz", "yz"].map((id) => `{id: ${id}, between: [${[...id]}], bandwidth: 1Gbps, delay: 5ms}`)}]
routes: [{id: r, between: [x, y], lines: [xy], via: [z]}, {id: s, between: [x, z], lines: [xz]}, {id: t, between: [y, z], lines: [yz]}]
services: {web: {servers: {y: 1}, threads: 50, does: [logic: 1ms]}}
faults: [{kind: cutLine, line: xy, at: 10s}]`);
  const path = (second: number) =>
    ["lines/xz", "regions/z", "lines/yz"].flatMap((id) => notes(id, second).flat());
  expect([path(5), path(30)]).toEqual([[], ["detour", "detour for r", "detour"]]);
  expect(notes("services/web", 5)).toEqual([["in y"], ["1 server"], ["in y"]]);
});

test("of a large system, the part in trouble is drawn with its neighbours, and all others are listed", () => {
  const rare = (call: string) => `{part: ${call}, share: 5%, does: [call: ${call}]}`;
  const names = Array.from({ length: WHOLE_MAX.parts / 2 }, (_, i) => `s${i}`);
  const { system, figures } = mapOf(`services:
  web: {servers: 1, threads: 50, does: [${names.map(rare)}]}
${names.map((name) => `  ${name}: {servers: 1, threads: 9, does: [call: t${name}]}\n  t${name}: {servers: 1, threads: 9, does: [logic: 1ms]}`).join("\n")}
faults: [{kind: grayService, service: s7, delay: 1ms, at: 10s}]`);
  const excerpt = excerptOf(system, windowsOf(figures));
  expect([...excerpt.system.parts.keys()].sort()).toEqual(["services/s7", "services/ts7", "services/web"]);
  expect(excerpt.others).toHaveLength(system.parts.size - 3);
  expect(excerptOf(system, windowsOf(figures), "services/ts3").system.parts.has("services/ts3")).toBe(true);
});

test("the loss of one replica leaves the other instances up", () => {
  const { having } = mapOf(
    STANDBY.replace(/faults: .*/, "faults: [{kind: loseServers, service: db, replica: 1, at: 10s}]"),
  );
  expect(having("down", "databases/db/replicas/0", 20)).toEqual([true]);
  expect(having("down", "databases/db", 20)).not.toContain(true);
});

test("the number of servers changes at its exact time, and a window without samples has no figure", () => {
  const { notes, figures, system } = mapOf(`services: {web: {servers: 2, threads: 50, does: [logic: 1ms]}}
actions: [{set: services.web.servers, to: 4, at: 15s}]`);
  expect
    .soft([14, 15].flatMap((second) => notes("services/web", second)))
    .toEqual([["2 servers"], ["4 servers"]]);
  const part = system.parts.get("services/web");
  expect([4, 99].map((window) => part && typeof figures.node({ part }, window).busy)).toEqual([
    "number",
    "undefined",
  ]);
});

const SETS = `regions: [{id: n, users: 50%, campuses: [a, b, c]}, {id: s, users: 50%, campuses: [d, e]}]
lines: [{id: sea, between: [n, s], bandwidth: 1Gbps, delay: 5ms}]
services: {web: {shards: sets, servers: 5, threads: 50, does: [write: 1]}}`;
const withSets = (fault: string, storage = "") => `${SETS}
sets: {count: 5, storage: {${storage}}}
faults: [{${fault}, at: 15s}]`;

test.each([
  ["kind: crashReplica, set: set-01, replica: 2", "", "primary synced stopped"],
  [
    "kind: crashReplica, set: set-01, replica: 0",
    "replicas: 2, write: 1, failover: {decidedBy: outside}",
    "stopped primary",
  ],
  ["kind: partitionReplicas, sets: all, replicas: [1]", "", "primary behind synced"],
  ["kind: setDatabaseDown, set: set-01", "", "stopped stopped stopped"],
  ["kind: loseIdc, idc: c", "mode: leaderless", "synced stopped synced"],
  ["kind: loseRegion, region: s", "placement: [0, 1, 0], regions: [0, 0, 1]", "primary synced stopped"],
])("a set marks the state of each replica: %s", (fault, storage, states) => {
  const { appearances } = mapOf(withSets(fault, storage));
  const at = (second: number) => appearances("sets/set-01", second)[0]?.replicas?.join(" ");
  expect(at(35)).toBe(states);
  expect(at(5)).not.toMatch(/stopped|behind/);
});

test("the fault of one set is counted on its region's database, and leaves no gap in the set before it", () => {
  const { notes, system, steps } = mapOf(withSets("kind: setDatabaseDown, set: set-01"));
  expect.soft(notes("sets", 20)[0]?.join()).toContain("1 of 3");
  const heights = drawingOf(scenesOf(system, steps), 972)
    .spots.filter(({ item }) => item?.key.startsWith("sets/"))
    .map(({ at }) => flattened(at(0))[1]?.attributes.height);
  expect(new Set(heights).size).toBe(1);
});

test.each([
  ["carriers: {entries: [{id: red, wifi: 100%, cellular: 100%}]}", ["red"]],
  ["", []],
])("the map has the carriers that a file writes: %s", (carriers, names) => {
  const { system } = mapOf(`services: {web: {servers: 1, threads: 9, does: [logic: 1ms]}}\n${carriers}`);
  expect(partsOfKind(system, "carrier").map(({ name }) => name)).toEqual(names);
});

test("a request type gets nothing from a service of the same name", () => {
  const { result, notes } = mapOf(`services:
  web: {servers: 2, threads: 9, does: [call: get]}
  get: {servers: 2, threads: 9, does: [logic: 1ms]}
words: {get: {many: searches}}
actions: [{at: 10s, set: services.get.servers, to: 5}]`);
  expect(notes("services/get", 40)).toEqual([["5 servers"]]);
  expect(notes("requests/get", 40).flat()).toEqual(expect.not.arrayContaining(["5 servers"]));
  expect(partLabel(result, "get")).toBe("get");

  // Old results have only the name of a faulty component.
  const fault = { kind: "fault", part: "get", atMs: 0, text: "slow" };
  const old = { ...result, incidents: undefined, timeline: [fault] } as unknown as typeof result;
  const moment = { figures: new MapFigures(old), fromMs: 0, toMs: 1000 };
  const faulty = diagramOf(systemOfResult(old)).items.flatMap((item) =>
    "part" in item && appearanceOf(item, moment).states.includes("faulty") ? item.part.id : [],
  );
  expect(faulty).toEqual(["services/get"]);
});
