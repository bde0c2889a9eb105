import { mean } from "d3-array";
import { expect, test } from "vitest";
import { demandOf } from "../../../src/analysis/capacity/demand.ts";
import { peakUtilisations } from "../../../src/analysis/capacity/order/utilisations.ts";
import { fullAt } from "../../../src/analysis/capacity/parts-full.ts";
import { unsimulatedSpans } from "../../../src/report/capacity/demand-chart.ts";
import { endsDuringPeak } from "../../../src/result/capacity/demand.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { SHOP, shopTrials } from "./order/order-of.ts";

const HIGHER_AT_END =
  "traffic.page.background=[{from: 0s, to: 30s, rate: 12/s}, {from: 30s, to: 40s, rate: 13/s}]";

test("A plan reports the mean utilisation of constant traffic, but keeps a peak that has a cause.", async () => {
  const result = await shopTrials([]).result([]);
  const reported = (coresUtilisation: number[], ...overrides: string[]) => {
    const series = { ...result.series, parts: { services: { web: { coresUtilisation } } } };
    return peakUtilisations(scenarioOf(SHOP, overrides), { ...result, series })[0]?.full.value;
  };
  const byWindow = [0.6, 0.6, 0.6, 0.66];
  expect(reported(byWindow)).toBeCloseTo(Number(mean(byWindow)));
  expect(reported(byWindow, HIGHER_AT_END)).toBeCloseTo(0.66);
  expect(reported([0.9, 0.6, 0.6, 0.6])).toBeCloseTo(0.9);
});

test("A service that degradation relieves at higher loads is not named before the queue that limits the load.", () => {
  const at = (load: number, service: number, queue: number) => ({
    load,
    parts: new Map(Object.entries({ service: { busy: service }, queue: { busy: queue } })),
  });
  const tried = [at(1, 0.51, 0.5), at(1.8, 0.57, 0.91), at(2.1, 0.65, 1)];
  expect(fullAt("service", tried, 1.9)?.load).toBeCloseTo(1.8 / 0.57);
  expect(fullAt("queue", tried, 1.9)?.load).toBeCloseTo(2);
});

test("Traffic that the runs leave out is marked, and a peak that they cut short is noticed.", () => {
  const cut = demandOf(scenarioOf(SHOP), { toMs: 10_000 });
  const whole = demandOf(scenarioOf(SHOP), {});
  expect([cut, whole].map(unsimulatedSpans)).toEqual([[[0.25, 1]], []]);
  expect([cut, whole].map(endsDuringPeak)).toEqual([true, false]);
});
