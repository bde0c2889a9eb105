import { expect, test } from "vitest";
import { peakOf } from "../../src/answer/first/peak.ts";
import { customStep } from "../../src/result/steps.ts";
import { resultOf } from "../cases/small-result.ts";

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
