import { expect, test } from "vitest";
import { STEPS } from "../../src/result/result.ts";
import { customStep, hasPackets, stepsOf } from "../../src/result/steps.ts";
import { run } from "../../src/run/run.ts";
import { endings, tracedSteps } from "../../src/run/trace/wanted.ts";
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

test.each([
  ["users", "{background: [{rate: 10/s}]}"],
  ["closed clients", "{closed: {clients: 10, think: 1s}}"],
])("A request type named send gets its traffic of %s, and sends no packets.", async (_, traffic) => {
  const result = await run(scenarioOf(`${OWN}traffic: {send: ${traffic}}\n${requests(["send"])}\n`));
  expect(stepsOf(result)).toEqual(["send"]);
  expect(hasPackets(result)).toBe(false);
  expect(result.totals.send.answered.full).toBeGreaterThan(70);
  expect(result.totals.send.offered).toBeLessThan(130);
  const { totals, simulated, latencyMs, histograms, series, network } = result;
  for (const byStep of [
    totals,
    simulated,
    latencyMs,
    histograms,
    series.steps,
    series.latency,
    network?.chain,
  ])
    expect(Object.keys(byStep ?? {})).toEqual(["send"]);
  expect(result.money.packets).toBe(0);
});

test("With shakes, the name send is reserved.", () => {
  const text = `${OWN}traffic: {shake: {background: [{rate: 50/s}]}, send: {background: [{rate: 5/s}]}}\n${requests(["send"])}\n`;
  expect(messages(text)).toEqual([expect.stringContaining("requests.send:")]);
});

test.each(["shake", "core", "whole", "load"])(
  "A request type named %s gets one error, at its name.",
  (name) => {
    const text = `${OWN}traffic: {${name}: {background: [{rate: 50/s}]}}\n${requests([name])}\n`;
    expect(messages(text)).toEqual([expect.stringContaining(`requests.${name}:`)]);
  },
);

test.each(["send", "open"])("A trace of %s follows the scenario's own request type.", (name) => {
  const scenario = scenarioOf(`${OWN}traffic: {${name}: {background: [{rate: 5/s}]}}\n${requests([name])}\n`);
  const step = tracedSteps(scenario).get(name) ?? -1;
  expect(step).toBe(STEPS.length);
  expect(endings(step)).toContain("done");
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
