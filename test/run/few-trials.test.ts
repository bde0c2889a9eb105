import { expect, test } from "vitest";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const QUIET = `
version: 1
name: a quiet shop
defaults: neutral
run: {to: 10s}
traffic: {pay: {background: [{from: 0s, to: 10s, rate: 500/s}]}}
partners: {provider: {serviceTime: 10ms}}
requests: {pay: {does: [call: provider]}}
budgets:
  - {id: sent, figure: availability, min: 90%}
  - {id: fast, figure: latency, step: pay, quantile: 50%, max: 5s}
`;

test("a goal has no verdict if only a few requests were simulated", async () => {
  const goals = async (rate: string) => {
    const { totals, goals = [] } = await run(scenarioOf(QUIET, [`traffic.pay.background.0.rate=${rate}`]));
    return { offered: Object.values(totals).reduce((sum, { offered }) => sum + offered, 0), sent: goals[0] };
  };
  const few = await goals("0.5/s");
  expect(few.offered).toBeGreaterThan(0);
  expect(few.offered).toBeLessThan(20);
  expect(few.sent).toMatchObject({ isKept: null, value: 1 });
  expect(few.sent?.fewSamples).toBe(few.offered);
  expect((await goals("500/s")).sent?.isKept).toBe(true);
});
