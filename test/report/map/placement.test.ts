import { expect, test } from "vitest";
import { Conditions } from "../../../src/report/map/conditions.ts";
import { mapSvg } from "../../../src/report/map/draw-map.ts";
import type { MapPart } from "../../../src/report/map/parts.ts";
import { placementOf } from "../../../src/report/map/placement.ts";
import { systemOfScenario, withPlaces } from "../../../src/report/map/system.ts";
import { fixtureResult } from "../fixture.ts";

const [WIDE, PHONE] = [1168, 366];
/** Height of a digit [px]. */
const LETTER = 9;

/** Services that each call the next ones, in columns of a length. */
function columns(count: number, length: number): object {
  const nameOf = (column: number, row: number) => `service-${column}-${row}`;
  const services = Array.from({ length: count }, (_, column) =>
    Array.from({ length }, (_, row) => {
      const calls = column + 1 < count ? [{ call: nameOf(column + 1, row) }] : [];
      return [nameOf(column, row), { does: calls }] as const;
    }),
  );
  const requests = { page: { does: services[0]?.map(([name]) => ({ call: name })) } };
  return { requests, services: Object.fromEntries(services.flat()) };
}

test.each([
  ["a chain of 12 services", columns(12, 1)],
  ["25 services in 5 columns", columns(5, 5)],
])("%s fits on desktops and on phones, where its letters keep their size", (_, scenario) => {
  const system = systemOfScenario(scenario);
  expect(placementOf(system, { room: WIDE }).width).toBeLessThanOrEqual(WIDE);
  expect(placementOf(system, { room: PHONE, isTall: true }).width).toBeLessThanOrEqual(PHONE);
});

test("the map names masked sets, cut lines, stopped queues and replicas that lag behind, at their time only", () => {
  const result = fixtureResult({ seconds: 600, setCount: 2 });
  const parts = structuredClone(result.series.parts);
  for (const { lagMaxMs, lagMs } of Object.values(parts.replicas ?? {})) {
    lagMaxMs?.fill(0);
    lagMs?.fill(0);
  }
  const copies = Object.keys(parts.replicas ?? {}).find((name) => name.startsWith("set-01/")) ?? "";
  const lag = Array.from({ length: 60 }, (_, window) => (window === 20 ? 15_000 : 0));
  const replicas = { ...parts.replicas, [copies]: { ...parts.replicas?.[copies], lagMaxMs: lag } };
  const conditions = new Conditions({
    series: { ...result.series, parts: { ...parts, queues: {}, replicas } },
    timeline: [
      { atMs: 100_000, untilMs: 130_000, kind: "fault", part: "sz-sh-main", text: "line cut (fibre broken)" },
      { atMs: 100_000, untilMs: 130_000, kind: "fault", part: "wallet", text: "consumers stopped" },
      { atMs: 100_000, kind: "mask", part: "set-00", text: "masked: 4 of its last 6 calls had failed" },
      { atMs: 130_000, kind: "unmask", part: "set-00", text: "unmasked" },
    ],
  });
  const line: MapPart = { id: "sz-sh-main", kind: "line", name: "sz-sh-main" };
  const queue: MapPart = { id: "queues/wallet", kind: "queue", name: "wallet" };
  const campus: MapPart = { id: "sz-1", kind: "campus", name: "sz-1", members: ["set-00", "set-01"] };
  const at = (ms: number) =>
    [line, queue, campus].map((part) => conditions.of(part, { fromMs: ms, toMs: ms + 10_000 }));
  const { fromMs } = result.series;
  expect(at(fromMs + 110_000)).toEqual([["line cut"], ["consumers stopped"], ["set-00 masked"]]);
  expect(at(fromMs + 150_000)).toEqual([[], [], []]);
  expect(at(fromMs + 200_000)).toEqual([[], [], ["replicas 15 s late"]]);
});

test("a system whose services stand in two regions shows its data centres and lines", () => {
  const result = fixtureResult({ seconds: 60, setCount: 2 });
  const services = systemOfScenario({ services: { api: { does: [{ logic: "1ms" }] } } });
  const own = { ...result, steps: [{ name: "play", core: true }] } as typeof result;
  const { parts } = withPlaces(services, own);
  const kinds = new Set([...parts.values()].map(({ kind }) => kind));
  expect([...kinds].sort()).toEqual(["access", "campus", "line", "service"]);
  for (const [room, isTall] of [
    [WIDE, false],
    [PHONE, true],
  ] as const) {
    const { boxes, width } = placementOf(withPlaces(services, own), { room, isTall });
    expect([...boxes.keys()].sort()).toEqual([...parts.keys()].sort());
    expect(width).toBeLessThanOrEqual(room);
  }
});

test("the figures of sloping calls stand beside their lines, and inside the map", () => {
  const system = systemOfScenario(columns(1, 7));
  const placement = placementOf(system, { room: WIDE });
  const svg = mapSvg(system, placement);
  const texts = [...svg.matchAll(/data-link="([^"]+)">.*?"rate" x="\d+" y="(\d+)".*?" y="(-?\d+)"/gs)];
  expect(texts).toHaveLength(7);
  for (const [, id = "", ...baselines] of texts) {
    const { d = "" } = placement.lines.get(id.replace("&gt;", ">")) ?? {};
    const heights = [...d.matchAll(/,([\d.]+)/g)].map(([, y]) => Number(y));
    const [top, bottom] = [Math.min(...heights), Math.max(...heights)];
    for (const y of baselines.map(Number)) {
      expect(y < top || y - LETTER > bottom, `${id} at ${y}`).toBe(true);
      expect([y - LETTER >= 0, y <= placement.height]).toEqual([true, true]);
    }
  }
});
