import { range } from "d3-array";
import { expect, test } from "vitest";
import type { Executor } from "../../../../src/analysis/execute/executor.ts";
import { withGoals } from "../../../../src/analysis/experiment/budgets.ts";
import { SEEDS, SEEDS_MAX, windowOf } from "../../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { encodeResult } from "../../../../src/result/encode.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
import { sampleResult } from "../../../result/sample-result.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { ratio, runOf } from "../../capacity/made-up.ts";
import { asked } from "../asked.ts";

const SHOP = `version: 1
name: a shop
defaults: neutral
run: {to: 10min}
traffic: {buy: {background: [{from: 0s, to: 10min, rate: 100/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {threads: 10, does: [logic: 10ms, call: bank]}}
partners: {bank: {serviceTime: 100ms}}
`;
const SLOW = "faults: [{kind: grayPartner, partner: bank, delay: 5s, at: 2min, for: 10s}]";

interface MadeUp {
  /** The longest trouble from which the system recovers, by the index of the seed [ms]. */
  readonly recoversMs: (seed: number, night: Scenario) => number;
  /** A trouble from which it recovers nevertheless [ms]. */
  readonly luckyMs?: number;
  /** The longest trouble with which the run meets its goal [ms]. */
  readonly keptMs?: number;
  readonly seeds?: number;
  /** Number of events of each run. */
  readonly events?: number;
}

/** The answer for a made-up system, and its number of runs. */
async function answer(
  text: string,
  { recoversMs, luckyMs = 0, keptMs = Number.POSITIVE_INFINITY, seeds = SEEDS, events }: MadeUp,
) {
  let runs = 0;
  const executor: Executor = {
    execute: async (tasks, options = {}) => {
      for (const [i, { scenario, seed, disturbance, withResult }] of tasks.entries()) {
        runs++;
        const night = scenario as Scenario;
        const [fault] = night.faults;
        const { atMs, overMs } = disturbance ?? { atMs: 0, overMs: 0 };
        const isBack =
          [0, luckyMs].includes(overMs - atMs) || overMs - atMs <= recoversMs(Number(seed), night);
        const recovery = isBack
          ? { how: "back" as const, afterMs: 60_000 }
          : { how: "down" as const, afterMs: null };
        const answered = ratio(fault?.off || (fault?.for ?? 0) <= keptMs ? 1000 : 500, 1000);
        const replication = {
          ...runOf({ answered }),
          seed,
          ...(events && { events }),
          ...(disturbance && { recovery }),
        };
        const result = withResult === true ? { result: encodeResult(sampleResult()) } : {};
        await options.onOutcome?.({ kind: "done", replication, ...result }, i);
      }
      return [];
    },
    close: async () => {},
  };
  const read = (overrides: readonly string[]) => withGoals(scenarioOf(text, overrides));
  const scenario = read([]);
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: range(seeds).map(String) };
  let soFar = "";
  const onFinding = (finding: string): void => {
    soFar = finding;
  };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor, onFinding });
  return { ...(await asked("edge", { trials, scenario })), runs, soFar };
}

test("The answer says from which length on a goal is missed, and from which the system recovers, in 42 runs.", async () => {
  const { headline, sentences, tone, edge, runs, soFar } = await answer(SHOP + SLOW, {
    recoversMs: () => 20_000,
    keptMs: 4000,
  });
  const { goal, points, trouble } = edge ?? {};
  expect(goal).toMatchObject({ missed: ["answered"], isSure: true, runMs: 600_000 });
  expect(goal?.keptMs).toBeLessThanOrEqual(4000);
  expect(goal?.missedMs).toBeGreaterThan(4000);
  expect(goal?.missedMs).toBeLessThan(5500);
  const [own] = points ?? [];
  expect(own?.always).toBeGreaterThan(15_000);
  expect(own?.always).toBeLessThanOrEqual(20_000);
  expect(own?.never).toBeGreaterThan(20_000);
  expect(own?.never).toBeLessThan(26_000);
  expect(trouble?.isBack).toBe(true);
  expect(sentences[1]).toMatch(
    /^All budgets are met if bank stays slow for up to \d(\.\d)? s\. With a duration of \d(\.\d)? s, budget “answered” is missed\.$/,
  );
  expect(headline).toMatch(
    /^The system recovers if bank stays slow for 1\d s, but not if that lasts 2\d s\. In these runs, recovery took up to 1 min\.$/,
  );
  expect(edge?.check).toMatch(/--set faults\.grayPartner\.for=1\ds --set 'budgets=\[.*figure: recovery/);
  expect(tone).toBe("warn");
  expect(runs).toBeLessThanOrEqual(42);
  expect(soFar).toMatch(
    /^the system recovers from (19|20) s, and does not recover from 2[0-2] s of the slow external service bank$/,
  );
});

test("The answer is a warning if the system recovers from a fault of any duration, but misses a goal meanwhile.", async () => {
  const found = await answer(SHOP + SLOW, { recoversMs: () => Number.POSITIVE_INFINITY, keptMs: 4000 });
  expect(found.tone).toBe("warn");
  expect(found.headline).toMatch(/ recovers even if bank stays slow for 5 min/);
  const good = await answer(SHOP + SLOW, { recoversMs: () => Number.POSITIVE_INFINITY });
  expect(good.tone).toBe("good");
});

test("If other seeds disagree with the search, the answer has durations on which they agree.", async () => {
  const { headline, sentences, edge } = await answer(SHOP + SLOW, {
    recoversMs: (seed) => [20_000, 10_000, 40_000][seed] ?? 0,
  });
  expect(edge?.trouble.isBack).toBeNull();
  expect(headline).toMatch(
    /^The system recovers if bank stays slow for \d(\.\d)? s, but not if that lasts 4\d s\./,
  );
  expect(sentences[1]).toMatch(
    /^Within the run of 10 min, all budgets are met if bank stays slow for up to 8 min/,
  );
});

test.each([
  [1e6, 19],
  [1e7, 7],
])("With runs of %d events, a duration is not safe if seed %d stays down.", async (events, unlucky) => {
  const safeMs = async (unluckyMs: number) => {
    const recoversMs = (seed: number) => (seed === unlucky ? unluckyMs : 20_000);
    return (await answer(SHOP + SLOW, { recoversMs, seeds: SEEDS_MAX, events })).edge?.points[0]?.always;
  };
  expect(await safeMs(12_000)).toBeLessThanOrEqual(12_000);
  expect(await safeMs(20_000)).toBeGreaterThan(15_000);
});

test.each([
  ["10s", 1100],
  ["1s", 1000],
])("The shortest duration gets a margin, too, up to the scenario's own %s.", async (own, never) => {
  const { edge } = await answer(SHOP + SLOW.replace("10s", own), { recoversMs: () => 0 });
  expect(edge).toMatchObject({ trouble: { isBack: false }, points: [{ fails: 1000, never }] });
});

test("Without a fault or rush in the scenario, each part is silent in a run of its own, and the weakest is named.", async () => {
  const { headline, edge, runs } = await answer(SHOP, {
    recoversMs: (_seed, { faults }) => (faults[0]?.kind === "grayPartner" ? 4000 : Number.POSITIVE_INFINITY),
  });
  expect(headline).toContain("if bank does not respond for");
  expect(edge?.points[0]?.always).toBeLessThanOrEqual(4000);
  expect(runs).toBeLessThanOrEqual(50);
});

test("A recovery from the longest trouble does not hide that the scenario's own one is too long.", async () => {
  const { edge, tone } = await answer(SHOP + SLOW, { recoversMs: () => 5000, luckyMs: 300_000 });
  expect([edge?.trouble.isBack, edge?.safe.holds, tone]).toEqual([false, null, "bad"]);
});

test("A higher load is called safe only if another seed recovers from it, too.", async () => {
  const recoversMs = (seed: number, { traffic }: Scenario) =>
    seed > 0 && (traffic.load ?? 1) > 1 ? 1000 : Number.POSITIVE_INFINITY;
  const { sentences, edge } = await answer(SHOP + SLOW, { recoversMs });
  expect(sentences.join(" ")).not.toContain("times the current load");
  expect(edge?.safe).toEqual({ holds: null, fails: 2.25 });
});
