import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { withGoals } from "../../../src/analysis/experiment/budgets.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { asked } from "./asked.ts";
import { madeUpTrials } from "./made-up.ts";

const MIN = 60_000;
const NIGHT = `
run: {to: "20:30", scale: 1/1}
traffic: {shake: {background: [{from: "20:00", to: "20:30", rate: 1M/s}]}, send: {}}
faults:
  - {kind: congestCarrier, region: sz, carrier: mobile, capacity: 50%, at: 10min, for: 5min}
  - {kind: cutLine, line: sz-sh-main, at: 12min, for: 5min}
switches:
  - {set: population.shakeGap, to: 8s, name: longer pause}
  - {set: access.admit, to: 70%}
  - {set: queues.wallet.consumers, to: 256}
budgets:
  - {id: core, figure: availability, min: 99%}
`;

/** The longer pause answers everybody until 20:14, half of them until 20:16. Users who are not let in get no answer. */
function lostAt({ faults, actions }: Scenario): number {
  const isCongested = faults.some(({ kind, off }) => kind === "congestCarrier" && off !== true);
  const pause = actions.find(({ set }) => set === "population.shakeGap")?.at ?? Number.POSITIVE_INFINITY;
  const lost = !isCongested || pause <= 14 * MIN ? 0 : pause <= 16 * MIN ? 8000 : 20_000;
  return actions.some(({ set }) => set === "access.admit") ? 30_000 + lost : lost;
}

test("A plan says which switch helps against which fault and until when, which harms, and which does nothing.", async () => {
  const { totals, scale } = sampleResult();
  const shake = { ...totals.shake, offered: 100_000, refused: {}, failed: { carrier: 20_000 } };
  const { trials, scenario } = madeUpTrials({
    text: NIGHT,
    lostAt,
    result: sampleResult({ totals: { ...totals, shake }, scale: { ...scale, k: 1 } }),
    answered: (scenario) => ({ core: 1 - lostAt(scenario) / 100_000 }),
  });
  const { plan, findings, tries } = await asked("plan", { trials, scenario });
  expect(plan?.at).toBe("20:10:00");
  expect(plan?.switches.map(({ text, does }) => [text, does])).toEqual([
    ["longer pause", "helps"],
    ["access servers: 70% of the shakes admitted", "harms"],
    ["wallet: 256 consumers per set", "nothing"],
  ]);
  const [pause] = plan?.switches ?? [];
  expect(tries[1]?.set).toEqual(["switches.0.at=20:10:00"]);
  expect(pause).toMatchObject({
    saved: ["core"],
    spoiled: [],
    against: ["the congested network (sz/mobile)"],
    keepsUntil: expect.stringMatching(/^20:1(3:5[5-9]|4:00)$/),
    helpsUntil: expect.stringMatching(/^20:1(5:5[5-9]|6:00)$/),
  });
  expect(findings?.[0]).toMatchObject({ kind: "remedy", set: ["switches.0.at=20:10:00"] });
  expect(findings?.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["inTime", "harmful"]));
});

/** A burst after which everybody tries again until nobody is answered in time. */
const BURST = `
defaults: neutral
run: {to: 170s, scale: 1/1}
traffic: {ask: {background: [{from: 0s, to: 170s, rate: 100/s}, {from: 50s, to: 55s, rate: 450/s}]}}
requests: {ask: {timeout: 3s, retries: 4, retryPause: 0s, does: [call: db]}}
services: {db: {threads: 1, queue: 1M, does: [logic: 3.9ms]}}
switches: [{set: requests.ask.admit, to: 0%, for: 40s, name: block all}]
budgets: [{id: well, figure: availability, when: {from: 160s, to: 170s}, min: 99%}]
`;

test("A plan also tries a switch at the time when the trouble begins, because some switches help only then.", async () => {
  const read = (overrides: readonly string[]) =>
    withGoals(scenarioOf(`version: 1\nname: burst\n${BURST}`, overrides));
  const scenario = read([]);
  const setup = { overrides: [], read, window: windowOf(scenario), seeds: ["1", "2", "3"] };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  const { plan, tries } = await asked("plan", { trials, scenario });
  expect(plan?.switches[0]?.does).toBe("helps");
  expect(plan?.switches[0]?.saved).toEqual(["well"]);
  expect(tries[1]?.set[0]).toMatch(/^switches\.0\.at=09:01:/);
});
