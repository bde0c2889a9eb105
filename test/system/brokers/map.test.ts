import { expect, test } from "vitest";
import { appearanceOf } from "../../../src/report/map/appearance.ts";
import { diagramOf } from "../../../src/report/map/diagram.ts";
import { MapFigures } from "../../../src/report/map/figures.ts";
import { systemOfResult } from "../../../src/report/map/system.ts";
import { broker, jobs } from "./jobs.ts";

/** The campuses of the queue on the map, and whether it is drawn as down before, during and after a fault from 20 s to 40 s. */
function drawn(...keys: Parameters<typeof jobs>) {
  const { result } = jobs(...keys);
  const system = systemOfResult(result);
  const figures = new MapFigures(result);
  const nodes = diagramOf(system).items.filter((item) => "part" in item && item.part.id === "queues/jobs");
  const isDown = (fromMs: number) =>
    nodes.every((node) => appearanceOf(node, { fromMs, toMs: fromMs + 1, figures }).states.includes("down"));
  return { campuses: system.parts.get("queues/jobs")?.campuses, down: [10_000, 35_000, 50_000].map(isDown) };
}

const lost = (campus: string) => [`kind: loseIdc, idc: ${campus}, at: 20s, for: 20s`];
const DOWN = [false, true, false];
const UP = [false, false, false];

test("A queue stands beside its set, and is down with that campus only.", () => {
  expect(drawn([], lost("a"))).toEqual({ campuses: ["a"], down: DOWN });
  expect(drawn([], lost("b")).down).toEqual(UP);
});

test("A queue with places of its own is down with the last of them.", () => {
  expect(drawn(["in=[b]"], lost("b"))).toEqual({ campuses: ["b"], down: DOWN });
  expect(drawn(["in=[b, c]"], lost("b")).down).toEqual(UP);
});

test("A queue is down while no broker serves it.", () => {
  expect(drawn(["brokers.count=1"], [broker(0)]).down).toEqual(DOWN);
  expect(drawn([], [broker(0)]).down).toEqual(UP);
});
