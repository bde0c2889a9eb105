import { expect, test } from "vitest";
import { judgementOf } from "../../src/findings/judgement.ts";
import type { Result, Step } from "../../src/result/result.ts";
import { groupTotals } from "../../src/result/steps.ts";
import { runObserved } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** Half of the requests are answered at once, the others after an hour: the run ends before. */
const HANGING = `
version: 1
name: half of the calls hang
defaults: neutral
run: {to: 20s, drain: 5s}
carriers: {access: {wifi: {loss: 0%}, 4g: {loss: 0%}}}
traffic: {pay: {background: [{from: 0s, to: 20s, rate: 50/s}]}}
partners: {provider: {serviceTime: {mixture: [{weight: 50%, of: 10ms}, {weight: 50%, of: 1h}]}, timeout: 2h}}
requests: {pay: {does: [call: provider]}}
`;

const LIMITS = [
  "{id: all, figure: availability, min: 90%}",
  "{id: slices, figure: availability, min: 90%, slices: {each: 10s}}",
  "{id: failed, figure: failed, max: 10%}",
];

test("requests that still wait at the end of the run count as unanswered in goals, shares and the verdict", async () => {
  const { result } = await runObserved(scenarioOf(HANGING, [`budgets=[${LIMITS.join()}]`]));
  const { offered, answered, inFlight } = result.totals["pay" as Step];
  expect(inFlight / offered).toBeCloseTo(0.5, 1);
  const goals = new Map(result.goals?.map((goal) => [goal.id, goal]));
  expect([...goals.values()].map(({ isKept }) => isKept)).toEqual([false, false, false]);
  expect(goals.get("all")?.value).toBeCloseTo(answered.full / offered, 5);
  expect(goals.get("failed")?.value).toBeCloseTo(inFlight / offered, 5);
  expect(groupTotals(result, "core")).toMatchObject({ offered, answered: answered.full });
  expect(judgementOf({ ...result, goals: [] } satisfies Result).tone).toBe("bad");
});
