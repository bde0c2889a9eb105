import { expect, test } from "vitest";
import { diagramOf, type MapArrow } from "../../../src/report/map/diagram.ts";
import { mapMarkup } from "../../../src/report/map/draw-map.ts";
import { MapFigures } from "../../../src/report/map/figures.ts";
import { systemOfResult, systemOfScenario } from "../../../src/report/map/system.ts";
import type { Result } from "../../../src/result/result.ts";
import { runWorld, scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:01"}
traffic: {buy: {background: [{from: "20:00", to: "20:01", rate: 50/s}]}}
requests: {buy: {does: [call: shop/buy]}}
services:
  shop:
    servers: 2
    threads: 5
    does: {buy: [logic: 10ms, call: provider, publish: mails, write: 1]}
    calls: {provider: {timeout: 2s}}
partners: {provider: {serviceTime: 50ms}}
queues: {mails: {consumers: 4, serviceTime: 5ms}}
faults: [{kind: grayPartner, partner: provider, delay: 10s, at: "20:00:20", for: 20s}]
`;
let result: Result | undefined;
const shop = (): Result => {
  result ??= runWorld(scenarioOf(SHOP)).result;
  return result;
};
/** The part or link with an id, which must exist. */
function at<T>(all: ReadonlyMap<string, T>, id: string): T {
  const found = all.get(id);
  if (found === undefined) throw new Error(`no ${id} on the map`);
  return found;
}

test("a parsed file has the parts and links of its result", () => {
  const { parts, links } = systemOfResult(shop());
  expect([...parts.keys()].sort()).toEqual([
    "partners/provider",
    "queues/mails",
    "requests/buy",
    "services/shop",
    "sets",
  ]);
  expect([...links.keys()].sort()).toEqual([
    "requests/buy > services/shop",
    "services/shop > partners/provider",
    "services/shop > queues/mails",
    "services/shop > sets",
  ]);
  const file = { requests: { buy: { does: [{ call: "shop" }] } }, services: { shop: { does: { buy: [] } } } };
  expect([...systemOfScenario(file).links.keys()]).toEqual(["requests/buy > services/shop"]);
});

test.each([null, "text", [[1]], { requests: 3, services: { a: null, b: { does: { call: [] } } } }])(
  "a file in progress gives a map without an error: %j",
  (file) => {
    const system = systemOfScenario(file);
    expect(() => mapMarkup(system, { room: 900 })).not.toThrow();
  },
);

test("the map has the figures of result.json", () => {
  const run = shop();
  const figures = new MapFigures(run);
  const system = systemOfResult(run);
  const { parts } = system;
  const links = new Map<string, MapArrow>(
    diagramOf(system).regions[0]?.arrows.map((arrow) => [arrow.link.id, arrow]),
  );
  const window = 2;
  expect(figures.windowMs).toBe(10_000);
  const { offered, full, degraded, refused, failed } = run.series.steps["buy" as "shake"];
  const sum = (...counts: (readonly number[])[]) =>
    counts.flatMap((all) => all.slice(20, 30)).reduce((a, b) => a + b, 0);
  const lost = sum(refused, failed);
  expect(lost).toBeGreaterThan(100);

  const users = figures.node({ part: at(parts, "requests/buy") }, window);
  expect(users.failed).toBeCloseTo(lost / (lost + sum(full, degraded)), 10);
  const arrow = figures.arrow(at(links, "requests/buy > services/shop"), window);
  expect(arrow).toMatchObject({ rate: sum(offered) / 10, failed: users.failed });

  const service = run.series.parts.services?.shop;
  const state = figures.node({ part: at(parts, "services/shop") }, window);
  expect(state.busy).toBe(service?.threadsUtilisation?.[window]);
  expect(state.refused).toBeCloseTo(service?.refusedShare?.[window] ?? -1, 10);
  const call = run.series.parts.calls?.["shop > provider"];
  expect(figures.arrow(at(links, "services/shop > partners/provider"), window)).toMatchObject({
    rate: call?.callsRps?.[window],
    failed: call?.failShare?.[window],
  });
  expect(call?.failShare?.[window]).toBeGreaterThan(0.5);
  expect(figures.conditionsOf("partners/provider")).toMatchObject([
    { number: 1, fromMs: 20_000, toMs: 40_000 },
  ]);
});
