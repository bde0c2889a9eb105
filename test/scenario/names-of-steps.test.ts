import { expect, test } from "vitest";
import { customStep } from "../../src/result/steps.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { messages } from "./small.ts";

const requests = (names: string[]) =>
  `requests: {${names.map((name) => `${name}: {does: [logic: 5ms]}`).join(", ")}}`;
const OWN = `version: 1
name: a shop that opens
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10s}
`;

test("Without packets, a request may have the name open, grab or share.", async () => {
  const text = `${OWN}traffic: {open: {background: [{from: 0s, to: 10s, rate: 300/s}]}}
${requests(["open", "grab", "share"])}
budgets:
  - {id: fast, figure: latency, step: open, max: 10s}
  - {id: answered, figure: availability, steps: [open], min: 99%, slices: {each: 5s}}
`;
  const { totals, goals = [] } = await run(scenarioOf(text));
  const { offered, answered } = totals[customStep("open")];
  expect(offered).toBeGreaterThan(2800);
  expect(answered.full).toBe(offered);
  expect(goals.map(({ isKept }) => isKept)).toEqual([true, true]);
});

test("With packets, the names open, grab and share are reserved.", () => {
  const text = `${OWN}traffic: {send: {background: [{from: 0s, to: 10s, rate: 50/s}]}}\n${requests(["open"])}\n`;
  expect(messages(text)).toEqual([expect.stringMatching(/requests\.open: found "open", which is built in/)]);
});

test.each(["constructor", "toString", "__proto__"])("A part cannot be called %s.", (name) => {
  const text = `${OWN}traffic: {buy: {background: [{from: 0s, to: 10s, rate: 50/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {does: [logic: 1ms]}, ${name}: {does: [logic: 1ms]}}
`;
  expect(messages(text)).toEqual([
    expect.stringContaining(`found "${name}", which JavaScript reserves, expected another name`),
  ]);
});
