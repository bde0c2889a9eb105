import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { peakRps } from "../../../src/scenario/traffic-outline.ts";
import { runWorld } from "../laws/small-night.ts";
import { atMs, townOf } from "./town.ts";

test("the headline asks for 1.4 bn shakes a second, a hundred times what there were", () => {
  const loaded = loadScenario({ file: "scenarios/headline.yaml" });
  if (!loaded.ok) throw new Error("it does not load");
  const { traffic } = loaded.scenario;
  expect(((traffic.load ?? 1) * peakRps(traffic.shake)) / 1.4e9).toBeCloseTo(1, 1);
});

test("the carriers' networks are full first, and lose nearly all shakes", () => {
  const town = townOf("headline.yaml", "", [
    "run.to=22:30:10",
    "run.drain=3s",
    "population.users=1M",
    // Networks narrower than the town's are as full with less traffic.
    "traffic.load=20",
    "carriers.uplink.bandwidth=1Mbps",
    "carriers.downlink.bandwidth=2Mbps",
  ]);
  const { series } = runWorld(town, { fromMs: atMs("22:30:00"), warmUpMs: 0 }).result;
  const figureOf = (family: string, name: string) =>
    Object.values(series.parts[family] ?? {}).map((part) => Number(part[name]?.[0]));
  expect(figureOf("carriers", "dropShare")).toHaveLength(6);
  expect(Math.min(...figureOf("carriers", "dropShare"))).toBeGreaterThan(0.5);
  expect(Math.max(...figureOf("clusters", "utilisation"))).toBeLessThan(0.5);
});
