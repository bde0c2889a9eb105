import { expect, test } from "vitest";
import { trafficPartsOf } from "../../../src/analysis/changes/suspects/traffic-suspects.ts";
import { unlessRunLimit } from "../../../src/analysis/search/trials.ts";
import { curvesOf } from "../../../src/scenario/parts/traffic.ts";
import { asked } from "../ask/asked.ts";
import { madeUpTrials } from "../ask/made-up.ts";

/** A system that takes a fault of up to 25 s. Its budget needs a period of at least 10 s. */
const withBudgetFor = (when: string) =>
  madeUpTrials({
    text: `defaults: neutral
run: {to: 120s, scale: 1/1}
traffic: {page: {rounds: [{name: sale, at: 30s, frames: [{after: 0s, rate: 9/s}, {after: 60s, rate: 9/s}]}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 10, does: [wait: 1ms]}}
faults: [{kind: grayService, service: web, failures: 100%, at: 30s}]
budgets: [{id: up, figure: availability, when: {${when}}, slices: {each: 10s}, min: 99%}]`,
    answered: ({ faults: [fault] }) => ({ up: fault?.off || (fault?.for ?? 90_000) <= 25_000 ? 1 : 0.5 }),
  });

test("An invalid variant is not run, and ends only a search that needs it.", async () => {
  const { trials } = withBudgetFor("during: grayService");
  const lasting = (time: string) => ({ overrides: [`faults.0.for=${time}`], k: 1, seeds: 1 });
  expect(await trials.runIfAffordable(lasting("20s"))).toBeDefined();
  expect(await trials.runIfAffordable(lasting("1s"))).toBeUndefined();
  expect(trials.end).toBe("complete");
  expect(await trials.run([lasting("1s")]).catch(unlessRunLimit)).toBeUndefined();
  expect([trials.runs, trials.end]).toEqual([1, "limited"]);
});

test("A spike that is left out keeps its period for the budgets.", () => {
  const { trials, scenario } = withBudgetFor("phase: sale");
  const parts = curvesOf(scenario.traffic).flatMap(([, curve]) => trafficPartsOf(curve));
  expect(parts.map(({ path }) => trials.isValid([`traffic.page.${path}`]))).toEqual([true]);
});

test("The search for a duration begins with a valid one, and a fault without an end is beyond its limit.", async () => {
  const { duration, tone } = await asked("duration", withBudgetFor("during: grayService"));
  expect(duration?.longestMs).toBeGreaterThan(22_000);
  expect(tone).toBe("warn");
});
