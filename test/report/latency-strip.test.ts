import { expect, test } from "vitest";
import { totalOf } from "../../src/report/strips/columns.ts";
import { latencyStrips } from "../../src/report/strips/kinds/latency.ts";
import { LaneLabels, WIDTHS } from "../../src/report/strips/labels.ts";
import { shapesOf } from "../../src/report/strips/shapes.ts";
import type { Lane } from "../../src/report/strips/strip.ts";
import type { Result } from "../../src/result/result.ts";
import { customStep } from "../../src/result/steps.ts";
import { plainText } from "../../src/result/text/message.ts";
import { resultOf } from "../system/cases/small-result.ts";

/** For 1 % of the run, the fault slows `buy` and `pay` down, but not `look`. */
const shop = (...budgets: string[]) =>
  resultOf(
    `regions: [{id: east, users: 70%, campuses: [e1]}, {id: west, users: 30%, campuses: [w1]}]
traffic: {buy: {background: [{rate: 15/s}]}, pay: {background: [{rate: 15/s}]}, look: {background: [{rate: 15/s}]}}
requests: {buy: {does: [call: web]}, pay: {does: [call: web]}, look: {does: [call: pages]}}
services:
  web: {servers: 2, threads: 100, does: [wait: {constant: 200ms}]}
  pages: {servers: 2, threads: 100, does: [wait: {constant: 400ms}]}
faults: [{kind: grayService, service: web, delay: 1500ms, at: 22s, for: 2s}]
budgets: [${budgets.map((keys, i) => `{id: b${i}, step: buy, ${keys}}`)}]`,
    "to: 200s, drain: 10s",
  );

function stripOf(result: Result) {
  const [strip] = latencyStrips(result);
  if (strip === undefined) throw new Error("the run has no latency strip");
  return strip;
}

const valuesOf = (lane?: Lane) => lane?.columns.map(totalOf);
const seriesOf = ({ series }: Result, step: string, metric: string) =>
  series.latency[customStep(step)][metric]?.filter(Boolean);

const met = await shop("figure: latency, quantile: 95%, max: 1s");

test("a lane and its figure have the quantile of the budget, and the lane has its limit", () => {
  const { lanes, figure } = stripOf(met);
  expect(valuesOf(lanes[0])).toEqual(seriesOf(met, "buy", "clientP95Ms"));
  expect(lanes[0]?.levels).toMatchObject([{ value: 1000 }]);
  expect(figure.value).toMatchObject({ from: "goals.0.value" });
});

test("a window beyond the limit of a met budget has the colour of the other windows", () => {
  const { lanes, figure } = stripOf(met);
  expect(met.goals).toMatchObject([{ isKept: true }]);
  expect(Math.max(...(valuesOf(lanes[0]) ?? []))).toBeGreaterThan(1000);
  expect(lanes[0]?.columns.filter(({ late, lost }) => late || lost)).toEqual([]);
  expect(figure.tone).toBe("served");
});

test("a request type without a budget has a lane only if its latency changed", () => {
  expect(stripOf(met).lanes.slice(1).map(valuesOf)).toEqual([seriesOf(met, "pay", "clientP95Ms")]);
});

test("of several budgets of a request type, the missed budget is drawn", async () => {
  const result = await shop("figure: latency, max: 9s", "figure: meanLatency, clock: service, max: 50ms");
  const { lanes, figure } = stripOf(result);
  expect(valuesOf(lanes[0])).toEqual(seriesOf(result, "buy", "serviceMeanMs"));
  expect(figure).toMatchObject({ value: { from: "goals.1.value" }, tone: "lost" });
});

test("the curve of all users has no limit that applies to one region", async () => {
  const result = await shop("figure: latency, quantile: 50%, regions: [west], max: 1s");
  expect(stripOf(result).lanes[0]?.levels).toEqual([]);
});

test("a result without the budget's quantile is drawn at the nearest, and the limit names its own", () => {
  const older = structuredClone(met);
  for (const series of Object.values(older.series.latency))
    for (const metric of ["answered", "clientP90Ms", "clientP95Ms"]) delete series[metric];
  const [lane] = stripOf(older).lanes;
  expect(valuesOf(lane)).toEqual(seriesOf(met, "buy", "clientP99Ms"));
  expect(plainText(lane?.levels?.[0]?.texts[0] ?? [])).toContain("p95");
});

test.each(["100ms", "1700ms", "1min"])(
  "on a phone, a lane with a limit of %s has room for its labels",
  async (max) => {
    const { lanes } = stripOf(await shop(`figure: latency, max: ${max}`));
    const axis = { fromMs: met.clock.fromMs, toMs: met.clock.toMs };
    for (const shape of shapesOf(lanes, axis))
      expect(new LaneLabels(shape, axis, WIDTHS.small).margin).toEqual([]);
  },
);

test("a figure that counts errors has the budget's name, which says so", async () => {
  const result = await resultOf(`traffic: {buy: {background: [{rate: 30/s}]}}
client: {retries: 0}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 100, does: [wait: {exponential: 100ms}]}}
faults: [{kind: loseServers, service: web, at: 20s, for: 2s}]
budgets: [{id: fast, figure: latency, step: buy, quantile: 90%, max: 2s}]`);
  const [goal] = result.goals ?? [];
  expect(goal?.isKept).toBe(true);
  expect(goal?.value).toBeGreaterThan(result.latencyMs[customStep("buy")].client.p90 ?? Infinity);
  expect(plainText(stripOf(result).figure.what)).toBe(goal?.text);
});
