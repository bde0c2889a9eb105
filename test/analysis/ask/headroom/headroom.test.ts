import { expect, test } from "vitest";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { asked } from "../asked.ts";
import { type MadeUp, madeUpTrials } from "../made-up.ts";

const CALM = `
traffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1M/s}]}, send: {}}
budgets:
  - {id: core, figure: availability, min: 99%}
  - {id: packets, figure: availability, steps: packets, min: 99%}
`;
const BROKEN = `${CALM}faults: [{kind: loseIdc, idc: sz-2, at: 10min, for: 1min}]`;

const roomOf = (text: string, answered: MadeUp["answered"]) =>
  asked("room", madeUpTrials({ text, answered, seedCount: 20 }));

const loadOf = ({ traffic }: Scenario): number => traffic.load ?? 1;

/** The availability of a system that loses one request in a hundred at a limit, and more above it. Seeds differ by some per cent of that. */
const withLimit = (limit: number, scenario: Scenario, seed: number): number =>
  1 - 0.01 * Math.exp((loadOf(scenario) - limit) * 20) * (1 + 0.03 * ((seed % 3) - 1));

const isBroken = ({ faults }: Scenario): boolean => faults.some(({ off }) => off !== true);

test("Headroom is measured with the faults and without.", async () => {
  const { room, tone } = await roomOf(BROKEN, (scenario, seed) => ({
    core: withLimit(isBroken(scenario) ? 1.17 : 1.25, scenario, seed),
    packets: withLimit(3, scenario, seed),
  }));
  expect(room?.as).toMatchObject({ first: "core", never: [] });
  expect(room?.as.factor).toBeCloseTo(1.17, 2);
  expect(room?.without?.factor).toBeCloseTo(1.25, 2);
  expect(tone).toBe("good");
});

test("A budget that is missed at any load is named, and the limit is that of the others.", async () => {
  const { room, tone, sentences } = await roomOf(CALM, (scenario, seed) => ({
    core: withLimit(0.91, scenario, seed),
    packets: 0.5,
  }));
  expect(room).toMatchObject({ as: { first: "core", never: ["packets"] }, without: null });
  expect(room?.as.factor).toBeCloseTo(0.91, 2);
  expect(tone).toBe("bad");
  expect(sentences[0]).toMatch(/“core” is met at up to (89|90) %/);
});

test("A limit at about the current load is a warning.", async () => {
  const { tone } = await roomOf(CALM, (scenario, seed) => ({
    core: withLimit(1.001, scenario, seed),
    packets: 1,
  }));
  expect(tone).toBe("warn");
});

test("A scenario whose budgets are missed at any load may have headroom without its faults.", async () => {
  const { room, tone } = await roomOf(BROKEN, (scenario, seed) =>
    isBroken(scenario) ? { core: 0.5, packets: 0.5 } : { core: withLimit(2, scenario, seed), packets: 1 },
  );
  expect(room?.as).toMatchObject({ factor: null, never: ["core", "packets"] });
  expect(room?.without?.low).toBeLessThanOrEqual(2);
  expect(room?.without?.high).toBeGreaterThanOrEqual(2);
  expect(tone).toBe("bad");
});

test("If all budgets are met even at the highest load that was run, the answer names that load.", async () => {
  const loads: number[] = [];
  const { headline, room } = await roomOf(CALM, (scenario) => {
    loads.push(loadOf(scenario));
    return { core: 1, packets: 1 };
  });
  expect(room?.as.factor).toBeNull();
  expect(Number(/even at ([\d.]+) times/.exec(headline)?.[1]) / Math.max(...loads)).toBeCloseTo(1, 2);
});

test("If the system collapses above the limit, the answer names the budget on answered requests.", async () => {
  const { room } = await roomOf(
    `${CALM}  - {id: answered, figure: availability, min: 99.9%}`,
    (scenario) => ({
      core: 1,
      packets: 1,
      answered: loadOf(scenario) > 0.91 ? 0.3 : 0.9995,
    }),
  );
  expect(room?.as.first).toBe("answered");
  expect(Math.abs((room?.as.factor ?? 0) - 0.91)).toBeLessThan(0.02);
});

test("Of several budgets that are missed above the limit, the answer names the one that is missed first.", async () => {
  const { room } = await roomOf(CALM, (scenario, seed) => ({
    core: loadOf(scenario) > 1.19 ? 0.3 : 1,
    packets: withLimit(1.14, scenario, seed),
  }));
  expect(room?.as.first).toBe("packets");
});

test("A budget that only a lower load misses is no limit on more load.", async () => {
  const { room, tone } = await roomOf(CALM, (scenario) => ({
    core: loadOf(scenario) < 0.8 ? 0.9 : 1,
    packets: 1,
  }));
  expect(room?.as.factor).toBeNull();
  expect(tone).toBe("good");
});

test("A system without a limit is not called safe if some seeds miss a budget at any load.", async () => {
  const { headline, tone } = await roomOf(CALM, (_, seed) => ({ core: seed === 4 ? 0.9 : 1, packets: 1 }));
  expect(headline).not.toMatch(/are met/);
  expect(tone).toBe("warn");
});

test("No load is called safe unless it has passed a check.", async () => {
  const { headline, tone } = await roomOf(CALM, (scenario, seed) => ({
    core: loadOf(scenario) > 1.2 || seed === 4 ? 0.97 : 0.9999,
    packets: 1,
  }));
  expect(headline).not.toMatch(/are met/);
  expect(tone).toBe("warn");
});
