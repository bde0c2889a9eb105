import { expect, test } from "vitest";
import { judgementOf } from "../../../src/findings/judgement.ts";
import { worstMinute } from "../../../src/findings/worst-minute.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Users wait for 10 s, and try once. */
const SHOP = `
version: 1
name: who asked last
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2min, drain: 5min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 10s, cellular: 10s}}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
partners: {provider: {serviceTime: 50ms, timeout: 2min}}
requests: {order: {does: [call: provider]}}
budgets: [{id: always, figure: availability, min: 98%, slices: {each: 5s}}]
`;
const night = (failure: string) =>
  run(scenarioOf(SHOP, [`faults=[{kind: grayPartner, partner: provider, ${failure}}]`]));

test("Requests of the last seconds count in a goal with slices, even if their users give up after the traffic has ended.", async () => {
  const { goals = [], totals } = await night("delay: 1min, at: 112s");
  expect(Object.values(totals)[0]).toBeDefined();
  expect(goals[0]).toMatchObject({ isKept: false });
});

test("A constant share of failures makes the last minute no worse than the others.", async () => {
  const result = await night("failures: 1%, at: 0s");
  expect(result.goals?.[0]?.value).toBeGreaterThan(0.9);
  expect(worstMinute(result)?.answered.value).toBeGreaterThan(0.97);
});

test("Late failures after the end of the traffic count as a share of all requests, not only of the last.", async () => {
  const text = `${SHOP.replace(/budgets.*\n/, "")}
items: {seats: {stock: 100k, hold: 1min}}
`
    .replace(
      "does: [call: provider]",
      "does: [take: seats], then: [{request: pay, share: 100%, after: {exponential: 20s}}]",
    )
    .replace("requests: {", "requests: {pay: {does: [keep: seats]}, ");
  const result = await run(scenarioOf(text));
  // A twentieth thinks for longer than a minute.
  expect(worstMinute(result)?.answered.value).toBeGreaterThan(0.85);
  expect(judgementOf(result).tone).toBe("bad");
});

test("A request with many retries counts in the period of its first attempt, by its final outcome.", async () => {
  const goals = async (failures: string) => {
    const text = SHOP.replace("retries: 0", "retries: 20, retryPause: 5s, retryPauseMax: 5s").replace(
      "slices: {each: 5s}",
      "when: {from: 1min, to: 90s}",
    );
    const fault = `faults=[{kind: grayPartner, partner: provider, failures: ${failures}, at: 30s}]`;
    const { goals: [goal] = [] } = await run(scenarioOf(text, [fault]));
    return goal?.value;
  };
  // Of 21 tries each succeeds once in a hundred times: 1 - 0.99^21.
  expect(Math.abs(((await goals("99%")) ?? 0) - 0.19)).toBeLessThan(0.03);
  expect(await goals("10%")).toBe(1);
});
