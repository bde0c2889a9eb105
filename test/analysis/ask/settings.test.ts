import { expect, test } from "vitest";
import { settings } from "../../../src/analysis/fixes/setting-ranges.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { asked } from "./asked.ts";
import { madeUpTrials } from "./made-up.ts";

const SHOP = `
defaults: neutral
run: {to: 60s, scale: 1/1}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {buy: {does: [call: acquirer]}}
partners: {acquirer: {serviceTime: 1s, connections: 100, timeout: 5s}}
budgets:
  - {id: core, figure: availability, min: 99%}
  - {id: never, figure: availability, min: 99%}
`;

const timeoutOf = ({ partners = {} }: Scenario) => partners.acquirer?.timeout ?? 0;

test("If only some timeouts meet a goal, the answer has their range, and names the goals that no value meets.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => {
      const timeout = timeoutOf(scenario);
      return { core: timeout >= 1900 && timeout <= 3500 ? 1 : 0.9, never: 0.5 + timeout / 1e6 };
    },
  });
  const { sentences, settings } = await asked("settings", { trials, scenario });
  const [from, to] = [settings?.[0]?.from, settings?.[0]?.to].map((time) => Number.parseFloat(time ?? ""));
  expect(from).toBeGreaterThanOrEqual(1.9);
  expect(from).toBeLessThan(2.2);
  expect(to).toBeGreaterThan(3.1);
  expect(to).toBeLessThanOrEqual(3.5);
  expect(sentences).toContain("No single setting was found that meets budget “never”.");
  expect(settings).toMatchObject([{ key: "partners.acquirer.timeout", now: "5s", isGood: false }]);
});

test("Goals that no value meets are named before those that a range meets.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => ({ core: timeoutOf(scenario) >= 1900 ? 1 : 0.9, never: 0.5 }),
  });
  const { headline, sentences } = await asked("settings", { trials, scenario });
  expect(headline).toBe("No single setting was found that meets budget “never”.");
  expect(sentences[0]).toMatch(
    /^partners\.acquirer\.timeout should be [\d.]+s or more \(now 5s\): other values may make things worse\.$/,
  );
});

test("Breakers, acknowledgements and tries of a show are settings, whatever their keys are called.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: `run: {to: 60s, scale: 1/1}
traffic: {shake: {background: [{from: 0s, to: 60s, rate: 100/s}]}, send: {}}
network: {breakers: {per: set, failures: 50%}, showRetries: 2}
sets: {storage: {ackTimeout: 10s}}
budgets: [{id: core, figure: availability, min: 99%}]
`,
    answered: ({ network: { breakers, showRetries }, sets: { storage } }) => ({
      core:
        (breakers?.failures ?? 0) < 0.9 && showRetries > 1 && (storage.ackTimeout ?? 0) < 20_000 ? 1 : 0.9,
    }),
  });
  const { ranges } = await settings(trials, scenario);
  expect(ranges.map(({ dial }) => dial.path).sort()).toEqual([
    "network.breakers.failures",
    "network.showRetries",
    "sets.storage.ackTimeout",
  ]);
});

test("The guess with the smallest decisive error comes first.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => {
      const { wifi } = scenario.carriers.mix;
      // Operators decide themselves which users they let in.
      const isBusy = timeoutOf(scenario) > 8000 || wifi > 0.66 || scenario.access.admit < 0.99;
      return { core: isBusy ? 0.9 : 1, never: 0.5 };
    },
  });
  const { headline, sentences, guesses } = await asked("guesses", { trials, scenario });
  expect(headline).toMatch(
    /^Measure carriers\.mix\.wifi first: if it is 6[678]% instead of 60%, budget “core” is missed\.$/,
  );
  expect(sentences[0]).toMatch(
    /^If partners\.acquirer\.timeout is 8\.\ds instead of 5s, budget “core” is missed\.$/,
  );
  expect(guesses?.turning.map(({ key }) => key)).toEqual(["carriers.mix.wifi", "partners.acquirer.timeout"]);
});

test("A better timeout costs nothing, so this cure comes first.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => {
      const timeout = timeoutOf(scenario);
      return { core: timeout <= 3500 ? 1 : 0.9, never: 0.5 + timeout / 1e6 };
    },
  });
  const { cures, settings } = await asked("cure", { trials, scenario });
  expect(cures).toMatchObject([{ goals: ["core"], set: ["partners.acquirer.timeout=1.3s"], cost: null }]);
  expect(settings).toMatchObject([{ key: "partners.acquirer.timeout", from: null }]);
});

test("If two settings each meet another goal, the answer has both.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => ({
      core: timeoutOf(scenario) <= 3500 ? 1 : 0.9,
      never: (scenario.partners?.acquirer?.connections ?? 0) >= 150 ? 1 : 0.9,
    }),
  });
  const { ranges } = await settings(trials, scenario);
  expect(ranges.map(({ dial, isGood }) => [dial.path, isGood])).toEqual([
    ["partners.acquirer.connections", false],
    ["partners.acquirer.timeout", false],
  ]);
});

test("A value that meets a goal but fails more requests is not advised.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: (scenario) => ({ core: timeoutOf(scenario) <= 3500 ? 1 : 0.9, never: 1 }),
    lostAt: (scenario) => (timeoutOf(scenario) <= 3500 ? 90_000 : 10_000),
  });
  expect((await settings(trials, scenario)).ranges).toMatchObject([{ isGood: true, better: undefined }]);
});

test("Guesses that would take too long are not tried, and the answer has their number.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: () => ({ core: 1, never: 1 }),
    eventsMax: 1e9,
  });
  const { sentences, guesses } = await asked("guesses", { trials, scenario });
  const { all = 0, untried = 0 } = guesses ?? {};
  expect(untried).toBeGreaterThan(0);
  expect(untried).toBeLessThan(all);
  expect(sentences.join(" ")).toContain(`Not tested, to save time: ${untried} more values.`);
});

test("More retries by users are never a better setting.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: SHOP,
    answered: ({ client }) => ({ core: client.retries > 2 ? 1 : 0.9, never: 0.5 }),
  });
  const found = await settings(trials, scenario, { saving: ["core"] });
  expect(found.ranges).toEqual([]);
});
