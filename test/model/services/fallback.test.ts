import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a shop with two payment providers
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 1min, rate: 100/s}]}}
requests: {pay: {does: [call: shop]}}
services:
  shop: {threads: 100, does: [call: cards], calls: {cards: {timeout: 200ms, whenFailed: {call: second}}}}
  cards: {threads: 100, does: [wait: 20ms]}
partners: {second: {serviceTime: 50ms}}
faults: [{kind: grayService, service: cards, failures: 30%, at: 0s}]
`;

const after = async (...set: string[]) => {
  const { totals, partners, latencyMs } = await run(scenarioOf(SHOP, set));
  const { offered = 0, answered: { full = 0 } = {} } = totals.pay ?? {};
  const calls = partners?.second?.calls ?? 0;
  return { answered: full / offered, calls: calls / offered, maxMs: latencyMs.pay?.service.p99 ?? 0 };
};

test("A failed call is made to another service instead, with its own terms.", async () => {
  const found = await after();
  expect(found.answered).toBe(1);
  expect(found.calls).toBeGreaterThan(0.27);
  expect(found.calls).toBeLessThan(0.33);
  expect((await after("services.shop.calls.cards.whenFailed=fail")).answered).toBeLessThan(0.75);
  // Each request waits for the timeout, then for the other provider.
  const slow = await after("faults=[{kind: grayService, service: cards, delay: 1s, at: 0s}]");
  expect(slow).toMatchObject({ answered: 1, calls: 1 });
  expect(slow.maxMs).toBeGreaterThan(250);
  expect(slow.maxMs).toBeLessThan(270);
});

test.each([
  ["services.shop.calls.second={whenFailed: {call: cards}}", /without a fallback of its own/],
  ["services.shop.calls.cards.whenFailed={call: secnd}", /did you mean "second"/],
  ["services.shop.calls.cards.whenFailed={call: shop}", /calls without a cycle/],
  ["services.shop.calls.cards.whenFailed=otherwise", /whenFailed: \{call: NAME\}/],
])("A fallback that leads nowhere is refused: %s.", (set, why) => {
  expect(() => scenarioOf(SHOP, [set])).toThrow(why);
});
