import { findLoad } from "../../../../src/analysis/capacity/find-load.ts";
import { why } from "../../../../src/analysis/causes/find-causes.ts";
import { Decision } from "../../../../src/analysis/check/decide.ts";
import { LOOKS } from "../../../../src/analysis/check/limit.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { replicate } from "../../../../src/analysis/execute/replicate.ts";
import { settings } from "../../../../src/analysis/fixes/setting-ranges.ts";
import { windowOf } from "../../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import { errorsIn } from "../../../../src/result/derived/evidence.ts";
import { unansweredRequests } from "../../../../src/result/derived/unanswered.ts";
import { seedsOf } from "../../../../src/result/seeds.ts";
import { run } from "../../../../src/run/run.ts";
import { limitsOf } from "../../../../src/scenario/budgets/limits-of.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { asked } from "../asked.ts";
import { type Examined, reader } from "./examined.ts";
import { randomSystem } from "./random-system.ts";
import { opposites, statesOf } from "./system-runs.ts";
import { TEXT_RULES } from "./text-rules.ts";

type Rule = (system: Examined) => Promise<readonly string[]>;

function trialsOf({ text, seed }: Examined): Trials {
  const read = reader(text);
  const setup = { overrides: [], read, window: windowOf(read([])), seeds: seedsOf(seed, 20) };
  return new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
}

/** The advised change meets the goals that it names and breaks no other. Its figure is that of the printed command. */
const advice: Rule = async ({ text, own, states }) => {
  const wrong: string[] = [];
  for (const fix of own.cures ?? []) {
    const { goals, set } = fix;
    const unanswered = Math.round(errorsIn(fix));
    if (set.length === 0) continue;
    const result = await run(scenarioOf(text, set));
    const lost = Math.round(unansweredRequests(result).value);
    if (lost !== unanswered) wrong.push(`${set.join(" ")} leaves ${lost} unanswered, not ${unanswered}`);
    const after = await statesOf(text, set);
    for (const goal of goals)
      if (after.get(goal) === "missed") wrong.push(`${set.join(" ")} should meet ${goal}`);
    for (const [goal, state] of states)
      if (state === "met" && after.get(goal) === "missed") wrong.push(`${set.join(" ")} breaks ${goal}`);
  }
  return wrong;
};

/** `check` passes no goal that new seeds miss, and fails none that they meet. */
const check: Rule = async ({ text, states }) => {
  const scenario = scenarioOf(text);
  const decision = new Decision(limitsOf(scenario), LOOKS.slice(0, 1));
  await replicate({ scenario }, (wanted) => seedsOf(scenario.run.seed, wanted), decision, inProcess());
  return decision.all.flatMap(({ id, verdict }) => {
    const state = states.get(id);
    return (verdict === "pass" && state === "missed") || (verdict === "fail" && state === "met")
      ? [`${id}: check says ${verdict}, but runs say ${state}`]
      : [];
  });
};

/** A coarser scale that allows a verdict gives no opposite one. */
const scale: Rule = async ({ text, states }) => {
  const k = Math.min(10, Math.floor(coarsestScale(scenarioOf(text))));
  return k <= 1 ? [] : opposites(states, await statesOf(text, [], k)).map((at) => `1/${k}: ${at}`);
};

/** Neither other names nor an unused part turn a verdict. */
const names: Rule = async ({ seed, states }) => {
  const others = { browse: "see", buy: "pay", web: "front", stock: "back", bank: "acquirer" };
  const unused = "sets: {count: 3}";
  return opposites(states, await statesOf(randomSystem(seed, others, unused)));
};

/** Without the causes that `why` names, the goal is met. */
const causes: Rule = async (system) => {
  const found = await why(trialsOf(system), reader(system.text)([]), true);
  const wrong: string[] = [];
  for (const { goal, ways } of found.causes)
    for (const way of ways) {
      const overrides = way.flatMap((i) => found.suspects[i]?.overrides ?? []);
      const state = (await statesOf(system.text, overrides)).get(goal);
      if (state === "missed") wrong.push(`without ${overrides.join(" ")}, ${goal} is still missed`);
    }
  return wrong;
};

/** `room` allows no load at which new seeds miss a goal, and forbids none at which they meet all. */
const headroom: Rule = async (system) => {
  const { room } = await asked("room", { trials: trialsOf(system), scenario: reader(system.text)([]) });
  const { low = null, high = null, never = [] } = room?.as ?? {};
  return low === null || high === null ? [] : aroundLimit(system, { low, high }, never);
};

/** Maximum number of runs of a search for the capacity. */
const CAPACITY_RUNS = 60;

/** `capacity` allows no load at which new seeds miss a goal, and forbids none at which they meet all. */
const capacity: Rule = async (system) => {
  const trials = trialsOf(system);
  const limits = limitsOf(reader(system.text)([]));
  const context = { trials, limits, runsMax: CAPACITY_RUNS, flags: [], command: "hongbao capacity" };
  const { limit, system: found } = await findLoad(undefined, context);
  // If faults break a goal at any load, the limit is that without faults.
  if (limit === null || found?.withoutFaults !== undefined) return [];
  return aroundLimit(system, { low: limit.low.number, high: limit.high.number });
};

/** Goals that new seeds miss clearly below a limit of the load, and whether they meet all clearly above it. */
async function aroundLimit(
  { text }: Examined,
  { low, high }: { readonly low: number; readonly high: number },
  never: readonly string[] = [],
): Promise<string[]> {
  const judged = async (load: number) =>
    [...(await statesOf(text, [`traffic.load=${load.toPrecision(4)}`]))].filter(
      ([id]) => !never.includes(id),
    );
  const below = 0.9 * low;
  const above = 1.1 * high;
  const isAllMet = (await judged(above)).every(([, state]) => state === "met");
  return [
    ...(await judged(below)).flatMap(([id, state]) =>
      state === "missed" ? [`${id} is missed at ${below.toPrecision(3)} times the load`] : [],
    ),
    ...(isAllMet ? [`all goals are met at ${above.toPrecision(3)} times the load`] : []),
  ];
}

/** `duration` allows no fault that makes new seeds miss a goal, and forbids none at which they meet all. */
const faultTime: Rule = async (system) => {
  const scenario = reader(system.text)([]);
  const { duration } = await asked("duration", { trials: trialsOf(system), scenario });
  const { longestMs = null, missedMs = null } = duration ?? {};
  const judged = async (ms: number) => [
    ...(await statesOf(system.text, [`faults.0.for=${Math.round(ms)}ms`])).values(),
  ];
  const shorter = 0.8 * (longestMs ?? 0);
  const longer = 1.25 * (missedMs ?? 0);
  const isLonger = missedMs !== null && scenario.faults[0] !== undefined;
  return [
    ...(longestMs !== null && (await judged(shorter)).includes("missed")
      ? [`a goal is missed after ${shorter} ms`]
      : []),
    ...(isLonger && (await judged(longer)).every((state) => state === "met")
      ? [`all goals are met after ${longer} ms`]
      : []),
  ];
};

/** No value in a range that `settings` prints breaks a goal that new seeds meet. */
const ranges: Rule = async (system) => {
  const found = await settings(trialsOf(system), reader(system.text)([]));
  const wrong: string[] = [];
  for (const { from, to, better } of found.ranges)
    for (const value of [from, to, better]) {
      if (value === undefined) continue;
      for (const [id, state] of await statesOf(system.text, value.overrides))
        if (state === "missed" && system.states.get(id) === "met")
          wrong.push(`${value.overrides.join(" ")} breaks ${id}`);
    }
  return wrong;
};

export const RULES = {
  advice,
  causes,
  check,
  scale,
  names,
  headroom,
  capacity,
  faultTime,
  ranges,
  ...TEXT_RULES,
} satisfies Record<string, Rule>;
export type RuleName = keyof typeof RULES;
