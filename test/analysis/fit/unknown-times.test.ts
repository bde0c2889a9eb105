import { expect, test } from "vitest";
import { unknownTimes } from "../../../src/analysis/fit/unknown-times.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

const SHOP = `version: 1
name: Shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
traffic: {browse: {background: [{from: 0min, to: 1min, rate: 1/s}]}}
requests:
  browse: {does: [call: shop/browse]}
  search: {does: [call: shop/search]}
services:
  shop: {servers: 1, cores: 4, threads: 9, does: {browse: [logic: 1ms], search: [logic: 1ms, wait: 1ms]}}
`;

test("Without the measured latency of a request, only its work can be fitted, if CPU use was measured.", () => {
  const loaded = loadScenario({ text: SHOP, name: "shop.yaml" });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const unknown = (...processors: string[]) =>
    [
      ...unknownTimes(loaded.scenario, () => true, { measured: ["browse"], processors }).distributions.keys(),
    ].map(({ path, isAdded }) => `${path.slice(3).join(".")}${isAdded ? " added" : ""}`);
  expect(unknown("shop")).toEqual(["browse.0.logic", "browse added", "search.0.logic"]);
  expect(unknown()).toEqual(["browse.0.logic", "browse added"]);
});
