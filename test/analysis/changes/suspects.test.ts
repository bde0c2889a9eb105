import { expect, test } from "vitest";
import {
  faultsUnderSuspicion,
  partsUnderSuspicion,
} from "../../../src/analysis/changes/suspects/suspects.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { fixesOfRun } from "../../../src/analysis/fixes/fixes-of-run.ts";
import { run } from "../../../src/run/run.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { scenarioOf, smallNight } from "../../system/laws/small-night.ts";

test("Each saturated resource of a set is a separate suspect, even if more sets would relieve all of them.", () => {
  const { series } = sampleResult();
  const parts = { sets: { "set-00": { logicUtilisation: [1], commitsUtilisation: [1] } } };
  const suspects = partsUnderSuspicion(smallNight(), sampleResult({ series: { ...series, parts } }));
  expect(suspects.map(({ name }) => name)).toEqual([
    "logic servers in each set",
    "commits a second of each set",
  ]);
});

const SHOP = `
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
`;
const read = (text: string) => (overrides: readonly string[]) =>
  withGoals(scenarioOf(`version: 1\nname: shop\n${SHOP}${text}`, overrides));

test("Suspects refer to the right faults, even if an earlier fault ended before the simulated period.", async () => {
  const scenario = read(`
requests: {page: {does: [call: shop]}}
services: {shop: {threads: 10, does: [wait: 50ms]}}
faults:
  - {kind: grayService, name: before, service: shop, slower: 1.1, at: 5s, for: 5s}
  - {kind: grayService, name: harmless, service: shop, slower: 1.1, at: 25s, for: 20s}
  - {kind: grayService, name: deadly, service: shop, silent: 100%, at: 30s, for: 20s}
`)([]);
  const { incidents = [], clock } = await run(scenario, { fromMs: 20_000 });
  const suspects = faultsUnderSuspicion(scenario, clock.fromMs, clock.toMs, clock.endedMs);
  const texts = suspects.map((suspect) => suspect.incidents.map((place) => incidents[place]?.text));
  expect(texts).toEqual([
    ["1.1 times slower than normal (before)"],
    ["1.1 times slower than normal (harmless)"],
    ["never responds (deadly)"],
  ]);
});

test("Values of two faults with one name, and a count that two sizes share, are changed once each.", async () => {
  const cured = async (text: string) => {
    const scenario = read(text);
    const { cures } = await fixesOfRun(await run(scenario([])), {
      read: scenario,
      window: {},
      executor: inProcess(),
    });
    return cures[0]?.set;
  };
  const sameName = `
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 4, queue: 4, does: [{logic: 5ms}, {call: x}, {call: y}]}
  x: {threads: none, does: [wait: 50ms]}
  y: {threads: none, does: [wait: 50ms]}
faults:
  - {kind: degradeCalls, name: link, from: web, to: x, delay: 500ms, at: 20s, for: 20s}
  - {kind: degradeCalls, name: link, from: web, to: y, delay: 500ms, at: 20s, for: 20s}
`;
  expect(await cured(sameName)).toContainEqual(expect.stringMatching(/^services\.web\.(?:servers|threads)=/));
  const hotRow = `
requests: {page: {does: [write: accounts]}}
sets: {count: 8}
items: {accounts: {count: 1000, turn: 60ms, hot: {count: 1, share: 50%}}}
`;
  expect(await cured(hotRow)).toContain("items.accounts.hot.count=2");
});
