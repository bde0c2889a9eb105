import { expect, test } from "vitest";
import { peakOf } from "../../src/findings/first-screen/peak.ts";
import { peakText } from "../../src/findings/form/verdict.ts";
import { customStep } from "../../src/result/steps.ts";
import { plainText } from "../../src/result/text/message.ts";
import { stored } from "../findings/stored.ts";
import { resultOf } from "../system/cases/small-result.ts";

test("A rush that lasts for most of a run is a peak, and a steady load is told by its usual rate.", async () => {
  const peakWith = async (more: string) =>
    peakOf(
      await resultOf(`traffic: {page: {background: [{from: 0s, to: 1min, rate: 30/s}${more}]}}
requests: {page: {does: [logic: 1ms]}}`),
      customStep("page"),
    );
  expect((await peakWith(", {from: 20s, to: 1min, rate: 60/s}")).isFlat).toBe(false);
  const { isFlat, rate, usualRate } = await peakWith("");
  expect(isFlat).toBe(true);
  expect(usualRate.value).toBeLessThan(rate.value);
});

test("The peak of a run of seconds leaves out the time after its traffic.", async () => {
  const result = await resultOf(
    "traffic: {page: {background: [{from: 0s, to: 4s, rate: 50/s}]}}\nrequests: {page: {does: [logic: 100ms]}}",
    "to: 4s",
  );
  const step = customStep("page");
  expect(peakOf(result, step).rate.value).toBeCloseTo(result.totals[step].offered / 4);
});

test("A burst of one second is the peak, but a second that is busy by chance is not.", async () => {
  const peakWith = async (more: string) =>
    peakOf(
      await resultOf(`traffic: {page: {background: [{rate: 10/s}${more}]}}
requests: {page: {does: [logic: 1ms]}}`),
      customStep("page"),
    );
  const burst = await peakWith(", {from: 13s, to: 14s, rate: 1k/s}");
  expect(burst).toMatchObject({ fromMs: 13_000, toMs: 14_000 });
  expect(burst.rate.value / 1000).toBeCloseTo(1, 0.7);
  const steady = await peakWith("");
  expect(steady.toMs - steady.fromMs).toBe(10_000);
});

test("Heavy traffic has one peak, its busiest second, which the verdict names.", () => {
  const night = stored("night");
  const shake = night.series.steps.shake;
  // So little above the others that a mean over ten seconds would hide it.
  const offered = shake.offered.with(63, 15e6);
  const steps = { ...night.series.steps, shake: { ...shake, offered } };
  const result = { ...night, series: { ...night.series, steps } };
  expect(peakOf(result, "shake").rate.value).toBe(15e6);
  expect(plainText(peakText(result))).toContain("15 million");
});
