import { expect, test } from "vitest";
import { goingOn, rateAt } from "../../src/analysis/experiment/traffic.ts";
import { peakOf } from "../../src/findings/first-screen/peak.ts";
import { peakText } from "../../src/findings/form/verdict.ts";
import type { Result } from "../../src/result/result.ts";
import { customStep } from "../../src/result/steps.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { offeredLoad } from "../../src/scenario/traffic-outline.ts";
import { stored } from "../findings/stored.ts";
import { resultOf } from "../system/cases/small-result.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const [PAGE, BUY] = [customStep("page"), customStep("buy")];

const shop = (traffic: string, ...set: string[]) =>
  scenarioOf(
    `version: 1\nname: shop\ndefaults: neutral\nrun: {to: 30s}\ntraffic: {${traffic}}
requests: {page: {does: [logic: 1ms]}, buy: {does: [logic: 1ms]}}`,
    set,
  );

/** The peak as an older result gives it. */
const measuredPeak = ({ curvePeakRps: _, ...result }: Result) => peakOf(result, PAGE).value;

test("A run has the peak of its curves, as a check has, and peaks at different times do not add up.", async () => {
  const scenario = shop(`load: 2, page: {background: [{from: 0s, to: 10s, rate: 20/s}]},
  buy: {rounds: [{name: tip, at: 10s, frames: [{after: 0s, rate: 0/s}, {after: 40s, rate: 125/s}]}]}`);
  const result = await run(scenario);
  expect(peakOf(result, PAGE, BUY)).toMatchObject({ value: 125, text: "125" });
  expect(peakOf(result, PAGE).value).toBe(40);
  expect(offeredLoad(scenario, 0, 30_000)).toEqual({ peakRps: 125, clients: 0 });
});

test.each([
  ["requests.page.then=[{request: buy, after: 10ms}]", { hasFollowing: true }],
  ["traffic.buy.closed={clients: 2, think: 100ms}", { clients: 2 }],
])("A peak includes the requests that no curve states: %s.", async (set, load) => {
  const scenario = shop("page: {background: [{rate: 20/s}]}, buy: {background: [{rate: 1/s}]}", set);
  expect(peakOf(await run(scenario), PAGE, BUY).value).toBeGreaterThan(35);
  expect(offeredLoad(scenario, 0, 30_000)).toMatchObject({ peakRps: 21, ...load });
});

test("Experiments follow an exponential curve, also where they cut it.", () => {
  const scenario = shop(`page: {background: [{rate: 1/s}]},
  buy: {rounds: [{name: rise, at: 0s, frames: [{after: 0s, rate: 1/s}, {after: 30s, rate: 1k/s, approach: exponential}]}]}`);
  const held = goingOn(scenario, 20_000, 60_000);
  expect([rateAt(scenario, 10_000), rateAt(held, 10_000), rateAt(held, 50_000)].map(Math.round)).toEqual([
    11, 11, 101,
  ]);
});

test("The measured peak of a run of seconds leaves out the time after its traffic.", async () => {
  const result = await resultOf(
    "traffic: {page: {background: [{from: 0s, to: 4s, rate: 50/s}]}}\nrequests: {page: {does: [logic: 100ms]}}",
    "to: 4s",
  );
  expect(measuredPeak(result)).toBeCloseTo(result.totals[PAGE].offered / 4);
});

test("A burst of one second is the measured peak, but a second that is busy by chance is not.", async () => {
  const runWith = (more: string) =>
    resultOf(`traffic: {page: {background: [{rate: 10/s}${more}]}}\nrequests: {page: {does: [logic: 1ms]}}`);
  expect(measuredPeak(await runWith(", {from: 13s, to: 14s, rate: 1k/s}")) / 1000).toBeCloseTo(1, 0.7);
  const steady = await runWith("");
  expect(measuredPeak(steady)).toBeLessThan(Math.max(...steady.series.steps[PAGE].offered));
});

test("Heavy traffic has one peak, its busiest second, which the verdict names.", () => {
  const night = stored("night");
  const shake = night.series.steps.shake;
  // So little above the others that a mean over ten seconds would hide it.
  const offered = shake.offered.with(63, 15e6);
  const steps = { ...night.series.steps, shake: { ...shake, offered } };
  const result = { ...night, series: { ...night.series, steps } };
  expect(peakOf(result, "shake").value).toBe(15e6);
  expect(plainText(peakText(result))).toContain("15 million");
});
