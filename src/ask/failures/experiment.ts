import type { Task } from "../../execute/task.ts";
import type { Span } from "../../result/span.ts";
import { flowText } from "../../scenario/edit/flow-text.ts";
import { type Failure, faultsAt } from "../../scenario/failures/catalogue.ts";
import { begunTogether } from "../../scenario/flow/rates.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { curvesOf, endOfRound } from "../../scenario/parts/traffic.ts";
import { coarsestScale, SLOWDOWN_MAX } from "../../scenario/scale-notes.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { gapOfFault } from "../../scenario/tested/fault-gaps.ts";
import { partsInUse } from "../../scenario/tested/parts-in-use.ts";
import { duration, rate, scale, share } from "../../scenario/units/unit.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { goingOn } from "../edge/trouble.ts";
import { mergeOverrides, type Overrides } from "../overrides.ts";
import type { Trials } from "../trials.ts";
import { type Timing, windowsOf } from "./timing.ts";
import { budgetsInWindows } from "./window-goals.ts";

/** A failure as a run, and the run without faults to compare it with. Overrides state all that is simulated, so a command can repeat it. */
export interface FailureExperiment {
  readonly failure: Failure;
  readonly timing: Timing;
  readonly set: Overrides;
  readonly broken: Task & Span & { scenario: Scenario; k: number };
  readonly baseline: Task;
  /** Why the faults act on nothing. */
  readonly unused: string | undefined;
  /** Why it is not simulated, although its faults act on a part. */
  readonly tooLarge: string | undefined;
}

/** Time that a run gives autoscalers before the failure [ms]. */
const SCALING_MS = 300_000;
/** A much finer scale than the survey's is used only up to this number of simulated requests. */
const REQUESTS_MAX = 3e6;

/** A moment or duration for a command. */
export const secondsText = (ms: number): string => `${ms / 1000}s`;

export function experimentOf(
  trials: Trials,
  failure: Failure,
  timing: Timing,
  seed: string,
): FailureExperiment {
  const { window } = trials.setup;
  const written = trials.scenarioAt([]) as Scenario;
  const { atMs, forMs } = timing;
  const { toMs } = windowsOf(timing).whole;
  const isScaling = Object.values(written.services ?? {}).some(({ scaling }) => scaling !== undefined);
  const fromMs = Math.max(atMs % PART_WINDOW_MS, atMs - (isScaling ? SCALING_MS : PART_WINDOW_MS));
  const calm = [...withoutWrittenFaults(trials), ...lastingUntil(trials, toMs)];
  const faults = faultsAt(failure, secondsText(atMs), secondsText(forMs));
  const set = mergeOverrides(calm, [`faults=${flowText(faults)}`]);
  const scenario = trials.scenarioAt(set) as Scenario;
  const k = Math.min(window.k, coarsestScale(scenario));
  const budgets = budgetsInWindows(written, timing);
  const use = partsInUse(scenario);
  const gaps = scenario.faults.map((fault) => gapOfFault(fault, use));
  const isTooLarge =
    k * SLOWDOWN_MAX < Math.min(window.k, coarsestScale(trials.scenarioAt(calm) as Scenario)) &&
    (begunTogether(scenario) * (toMs - fromMs)) / 1000 / k > REQUESTS_MAX;
  const run = { seed, k, fromMs, toMs, withResult: true };
  return {
    failure,
    timing,
    set,
    broken: { ...run, scenario: { ...scenario, budgets } },
    baseline: { ...run, scenario: { ...scenario, budgets, faults: [] } },
    unused: gaps.includes(undefined) ? undefined : gaps[0]?.why,
    tooLarge: isTooLarge ? `it needs --scale ${scale.print(k)}, which takes long` : undefined,
  };
}

const namesFault = (budget: Budget): boolean =>
  ("fault" in budget && budget.fault !== undefined) ||
  ("when" in budget && (budget.when?.during ?? budget.when?.after) !== undefined);

/** Removes a file's faults, the budgets that name them, and the actions that answer them. The system stays the same. */
export function withoutWrittenFaults(trials: Trials): Overrides {
  const written = trials.scenarioAt([]) as Scenario;
  if (written.faults.length === 0) return [];
  const others = [
    ...(written.published ? ["published=null"] : []),
    ...withoutAnswers(trials, written),
    "faults=[]",
  ];
  const some = [...written.budgets.filter(namesFault).map(({ id }) => `budgets.${id}=null`), ...others];
  // A reader that keeps only goals hides other budgets, which may name faults, too.
  const sets = trials.isValid(some) ? some : ["budgets=[]", ...others];
  const now = impliedValues(trials.scenarioAt(sets) as Scenario);
  return [...impliedValues(written).filter((value) => !now.includes(value)), ...sets];
}

/** The values whose neutral defaults depend on faults and budgets. */
const impliedValues = ({ sets, queues }: Scenario): Overrides => [
  `sets.count=${sets.count}`,
  `sets.cache.hit=${share.print(sets.cache.hit)}`,
  ...[...queuesByName(queues)].flatMap(([name, { allowedLag }]) =>
    allowedLag === undefined ? [] : `queues.${name}.allowedLag=${duration.print(allowedLag)}`,
  ),
];

/** Turns off the actions from the first fault on. A switch with a time is an action, too, but has another key. */
function withoutAnswers(trials: Trials, { faults, actions, switches = [] }: Scenario): Overrides {
  const firstMs = Math.min(...faults.map(({ at }) => at));
  return actions.flatMap(({ at, ...change }, i) => {
    if (at < firstMs || change.off) return [];
    const off = `actions.${i}.off=true`;
    const place = switches.findIndex((other) => JSON.stringify(other) === JSON.stringify(change));
    return place < 0 || trials.isValid([off]) ? off : `switches.${place}.at=null`;
  });
}

/** Makes a short run longer. Traffic that ends with the run goes on at its last rate. */
function lastingUntil(trials: Trials, toMs: number): Overrides {
  const endMs = (trials.scenarioAt([]) as Scenario).run.to;
  if (toMs <= endMs) return [];
  const longer = `run.to=${secondsText(toMs)}`;
  const scenario = trials.scenarioAt([longer]) as Scenario;
  const traffic = curvesOf(scenario.traffic).flatMap(([name, { background, measured = [], rounds }]) => {
    const ends = [...background, ...measured].map(({ to }) => to).concat(rounds.map(endOfRound));
    const lastMs = ends.reduce((last, ms) => Math.max(last, ms), 0);
    if (lastMs < endMs || lastMs >= toMs) return [];
    const key = `traffic.${name}.background`;
    if (measured.length + rounds.length === 0)
      return background.flatMap(({ to }, i) => (to === lastMs ? `${key}.${i}.to=${secondsText(toMs)}` : []));
    const held = new Map(curvesOf(goingOn(scenario, lastMs, toMs).traffic)).get(name)?.background ?? [];
    const levels = held.map((level) => ({
      from: secondsText(Math.max(0, level.from)),
      to: secondsText(level.to),
      rate: rate.print(Number(level.rate.toFixed(6))),
    }));
    return `${key}=${flowText(levels.filter((_, i) => (held[i]?.to ?? 0) > 0))}`;
  });
  return [longer, ...traffic];
}
