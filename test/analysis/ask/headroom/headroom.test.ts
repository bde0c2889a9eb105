import { expect, test } from "vitest";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { asked } from "../asked.ts";
import { madeUpTrials } from "../made-up.ts";

const NIGHT = `
traffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1M/s}]}, send: {}}
faults: [{kind: loseIdc, idc: sz-2, at: 10min, for: 1min}]
budgets:
  - {id: core, figure: availability, min: 99%}
  - {id: packets, figure: availability, steps: packets, min: 99%}
`;

/** One request in a hundred is lost at a limit, more above it; seeds differ by some per cent of that. */
function lossAt({ traffic }: Scenario, limit: number, seed: number): number {
  return 0.01 * Math.exp(((traffic.load ?? 1) - limit) * 20) * (1 + 0.03 * (seed - 1));
}

const isBroken = ({ faults }: Scenario) => faults.some(({ off }) => off !== true);

test("Headroom is measured with the faults and without, at the own scale of the scenario.", async () => {
  const { trials, scenario, scales } = madeUpTrials({
    text: NIGHT,
    answered: (scenario, seed, k) => {
      const limit = (isBroken(scenario) ? 1.17 : 1.56) - (k > 1000 ? 0.1 : 0);
      return { core: 1 - lossAt(scenario, limit, seed), packets: 1 - lossAt(scenario, 3, seed) };
    },
  });
  const found = await asked("room", { trials, scenario });
  expect(found.room?.as).toMatchObject({ first: "core", never: [] });
  expect(found.room?.as.factor).toBeCloseTo(1.17, 2);
  expect(found.room?.without?.factor).toBeCloseTo(1.56, 2);
  expect(new Set(scales)).toEqual(new Set([1000, 4000]));
  expect(found).toMatchObject({
    tone: "good",
    headline:
      "All budgets are met with up to 6 % more load. With 29 % more load, budget “core” is missed. The limit is reached with about 17 % more load.",
    told: [
      "Without the faults, all budgets are met with up to 41 % more load. With 72 % more load, budget “core” is missed. The limit is reached with about 56 % more load.",
    ],
  });
});

test("Headroom is negative if a goal is missed at the current load, and goals missed at any load are named.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: NIGHT.replace(/faults:.*\n/, ""),
    answered: (scenario, seed) => ({ core: 1 - lossAt(scenario, 0.91, seed), packets: 0.5 }),
  });
  const found = await asked("room", { trials, scenario });
  expect(found.room?.without).toBeNull();
  expect(found).toMatchObject({
    tone: "bad",
    headline: "Even at an eighth of the current load, budget “packets” is missed.",
    told: [
      "The system has no headroom. Budget “core” is met at up to 82 % of the current load. At the current load, budget “core” is missed. The limit is reached at about 91 % of the current load.",
    ],
  });
});

test("If seeds disagree whether the current load is too high, the answer calls the limit about the current load.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: NIGHT.replace(/faults:.*\n/, ""),
    answered: (scenario, seed) => ({ core: 1 - lossAt(scenario, 1.001, seed), packets: 1 }),
  });
  expect(await asked("room", { trials, scenario })).toMatchObject({
    tone: "warn",
    headline:
      "All budgets are met at up to 90 % of the current load. At 110 % of the current load, budget “core” is missed. The limit is reached at about the current load.",
  });
});

test("A scenario whose goals are missed at any load has no headroom, but may have some without its faults.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: NIGHT,
    answered: (scenario, seed) =>
      isBroken(scenario) ? { core: 0.5, packets: 0.5 } : { core: 1 - lossAt(scenario, 2, seed), packets: 1 },
  });
  expect(await asked("room", { trials, scenario })).toMatchObject({
    tone: "bad",
    headline: "Even at an eighth of the current load, budgets “core” and “packets” are missed.",
    told: [
      expect.stringMatching(
        /^Without the faults, all budgets are met at up to 1\.9\d times the current load\./,
      ),
    ],
  });
});

test("If all goals are met even at the highest load tried, the answer says so.", async () => {
  const { trials, scenario } = madeUpTrials({ text: NIGHT, answered: () => ({ core: 1, packets: 1 }) });
  expect(await asked("room", { trials, scenario })).toMatchObject({
    headline: "All budgets are met even at 8 times the current load.",
    told: ["Without the faults, all budgets are met even at 8 times the current load."],
  });
});

test("If the system collapses above the limit, the answer names the goal on answered requests.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: `${NIGHT.replace(/faults:.*\n/, "")}  - {id: answered, figure: availability, min: 99.9%}`,
    answered: ({ traffic: { load = 1 } }) => ({ core: 1, packets: 1, answered: load > 0.91 ? 0.3 : 0.9995 }),
  });
  const { room } = await asked("room", { trials, scenario });
  expect(room?.as.first).toBe("answered");
  expect(Math.abs((room?.as.factor ?? 0) - 0.91)).toBeLessThan(0.02);
});

test("Of several goals that are missed above the limit, the answer names the one that is missed first.", async () => {
  const { trials, scenario } = madeUpTrials({
    text: NIGHT.replace(/faults:.*\n/, ""),
    answered: ({ traffic: { load = 1 } }, seed) => ({
      core: load > 1.475 ? 0.3 : 1,
      packets: 1 - 0.01 * Math.exp((load - 1.457) * 20) * (1 + 0.003 * (seed - 1)),
    }),
  });
  expect((await asked("room", { trials, scenario })).headline).toMatch(
    / With 4\d % more load, budget “packets” is missed\.$/,
  );
});

test("If seeds disagree about the limit, the answer names a load on each side, and both were run.", async () => {
  const loads = new Set<number>();
  const { trials, scenario } = madeUpTrials({
    text: NIGHT.replace(/faults:.*\n/, ""),
    answered: ({ traffic: { load = 1 } }, seed) => {
      loads.add(load);
      return { core: 1 - 0.01 * (load / 0.437) ** 3 * (1 + 0.3 * ((seed % 3) - 1)), packets: 1 };
    },
  });
  const { headline } = await asked("room", { trials, scenario });
  const [, met, missed] =
    /^The system has no headroom\. All budgets are met at up to (\d+) % of the current load\. At (\d+) % of the current load, budget “core” is missed\. The limit lies in between; .*$/.exec(
      headline,
    ) ?? [];
  expect([...loads]).toEqual(expect.arrayContaining([Number(met) / 100, Number(missed) / 100]));
});
