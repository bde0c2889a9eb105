import * as fc from "fast-check";
import { expect, test } from "vitest";
import { drawingOf, type MapDrawing, scenesOf } from "../../../src/report/map/draw-map.ts";
import { labelOf } from "../../../src/report/map/label.ts";
import { byIds, type MapPart, type SystemParts } from "../../../src/report/map/parts.ts";
import type { Box, Point } from "../../../src/report/map/shapes.ts";
import { systemOfScenario } from "../../../src/report/map/system.ts";

const ROOMS = [972, 358];
const NAMES = [
  "a",
  "web",
  "customer-checkout-orchestration-gateway",
  "订单与库存管理服务中心集群",
  "W".repeat(38),
];

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const has = (box: Box, point: Point) => overlap(grown(box, 1), { ...point, width: 0, height: 0 });
const contains = (a: Box, b: Box) => has(a, b) && has(a, { x: b.x + b.width, y: b.y + b.height });
const between = (a: Point, b: Point): Box => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

/** Services with calls between them, also in cycles. Every fifth call has a cache. */
function servicesOf(names: readonly string[], calls: readonly (readonly [number, number])[]): SystemParts {
  const nameOf = (i: number) => `${names[i % names.length]}${i % names.length}`;
  const services = names.map((_, i) => {
    const own = calls.filter(([from]) => from % names.length === i);
    const cached = own
      .filter((call) => calls.indexOf(call) % 5 === 4)
      .map(([, to]) => [nameOf(to), { cache: {} }]);
    return [
      nameOf(i),
      { servers: 2, does: own.map(([, to]) => ({ call: nameOf(to) })), calls: Object.fromEntries(cached) },
    ];
  });
  return systemOfScenario({
    requests: { get: { does: [{ call: nameOf(0) }] } },
    services: Object.fromEntries(services),
  });
}

/** Adds regions with a campus each, and a line between each two. */
function inRegions({ parts, links }: SystemParts, count: number): SystemParts {
  const regions = ["r0", "r1", "r2", "r3"].slice(0, count);
  const places = regions.flatMap((region, i): MapPart[] => [
    { id: `regions/${region}`, kind: "region", name: region },
    { id: `access/${region}`, kind: "access", name: region, region },
    { id: `campuses/${region}`, kind: "campus", name: NAMES[i] ?? "", region },
    ...regions.slice(0, i).map(
      (other): MapPart => ({
        id: `lines/${other}-${region}`,
        kind: "line",
        name: NAMES[i] ?? "",
        members: [other, region],
      }),
    ),
  ]);
  return { parts: byIds([...places, ...parts.values()]), links };
}

function flawsOf({ spots, width, height }: MapDrawing): string[] {
  const flaws: string[] = [];
  const boxes = spots.flatMap(({ item, box }) => (item && box ? { item, box } : []));
  for (const [i, a] of boxes.entries()) {
    if (!contains({ x: 0, y: 0, width, height }, a.box)) flaws.push(`${a.item.key} is outside`);
    for (const b of boxes.slice(i + 1))
      if (overlap(grown(a.box, -0.5), b.box) && !(a.item.shape === "frame" && contains(a.box, b.box)))
        flaws.push(`${a.item.key} overlaps ${b.item.key}`);
  }
  for (const { item, points = [] } of spots) {
    if (item === undefined || points.length === 0) continue;
    const ends =
      "link" in item
        ? [item.from.key, item.to.key]
        : (item.part.members ?? []).map((name) => `regions/${name} frame ${name}`);
    for (const [i, end] of [points[0], points.at(-1)].entries())
      if (!boxes.some((other) => other.item.key === ends[i] && has(other.box, end as Point)))
        flaws.push(`${item.key} misses ${ends[i]}`);
    for (const other of boxes) {
      if (other.item === item || ("link" in item && other.item.shape === "frame")) continue;
      if (points.some((point, i) => overlap(between(points[i - 1] ?? point, point), grown(other.box, -1))))
        flaws.push(`${item.key} crosses ${other.item.key}`);
    }
  }
  return flaws;
}

test("in any system, boxes hold their whole names and do not overlap, and arrows and lines reach their ends without crossing a box", async () => {
  const names = fc.array(fc.constantFrom(...NAMES), { minLength: 1, maxLength: 9 });
  const calls = fc.array(fc.tuple(fc.nat(8), fc.nat(8)), { maxLength: 12 });
  const property = fc.property(
    names,
    calls,
    fc.nat(4),
    fc.constantFrom(...ROOMS),
    (names, calls, regions, room) => {
      const scenes = scenesOf(inRegions(servicesOf(names, calls), regions));
      const drawing = drawingOf(scenes, room);
      expect(flawsOf(drawing)).toEqual([]);
      for (const { item, box } of drawing.spots) {
        const appearance = item && scenes.appearances.get(item)?.[0];
        if (item === undefined || box === undefined || appearance === undefined) continue;
        const label = labelOf(item, appearance, box.width);
        expect(contains(box, { ...box, ...label })).toBe(true);
        expect(
          label.runs
            .map(({ text }) => text)
            .join("")
            .replaceAll(" ", ""),
        ).toContain(appearance.name.replaceAll(" ", ""));
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

test("a cycle that no request reaches stands below the access servers", () => {
  const system = servicesOf(
    ["a", "a", "a", "a"],
    [
      [2, 1],
      [2, 0],
      [1, 2],
    ],
  );
  expect(flawsOf(drawingOf(scenesOf(inRegions(system, 2)), 972))).toEqual([]);
});

test.each([
  ["a chain of 12 services", 12, (i: number) => i],
  ["a tree of 25 services", 25, (i: number) => Math.floor(i / 5)],
])("%s fits on desktops and on phones, where its letters keep their size", (_, length, callerOf) => {
  const calls = Array.from({ length: length - 1 }, (_, i) => [callerOf(i), i + 1] as const);
  const scenes = scenesOf(
    servicesOf(
      Array.from({ length }, () => "service-"),
      calls,
    ),
  );
  for (const room of ROOMS) expect(drawingOf(scenes, room).width).toBeLessThanOrEqual(room);
});
