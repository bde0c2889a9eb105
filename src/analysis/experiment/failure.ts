import { type BusyComponents, busyText } from "../../result/figures/busy-components.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { replicasHitBy } from "../../scenario/databases/replica-names.ts";
import { flowText } from "../../scenario/edit/flow-text.ts";
import { type Failure, faultsAt } from "../../scenario/failures/catalogue.ts";
import { requestsInBusiestSecond } from "../../scenario/flow/rates.ts";
import { coarsestScale, SLOWDOWN_MAX } from "../../scenario/scale/scale-notes.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { gapOfFault } from "../../scenario/tested/fault-gaps.ts";
import { partsInUse } from "../../scenario/tested/parts-in-use.ts";
import { scale } from "../../scenario/units/unit.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { writtenBudget } from "../../scenario/write/written.ts";
import { keepingSystem, withoutWrittenFaults } from "./calm.ts";
import { type PlannedRun, type Runs, secondsText, withBegin } from "./runs.ts";
import { type Timing, windowsOf } from "./timing.ts";
import { lastingUntil } from "./traffic.ts";
import { budgetsInWindows } from "./window-budgets.ts";

/** A failure as a run, and the run without faults to compare it with. Overrides state all that is simulated, so a command can repeat it. */
export interface FailureExperiment {
  readonly failure: Failure;
  readonly timing: Timing;
  readonly set: Overrides;
  readonly broken: PlannedRun;
  readonly baseline: PlannedRun;
  /** Why the faults act on nothing. */
  readonly unused: string | undefined;
  /** The finest scale 1/k that its runs can afford. */
  readonly finestK: number;
  /** The light components whose load has made its scale finer. */
  readonly busy?: readonly string[];
  /** Why it is not simulated, although its faults act on a part. */
  readonly tooLarge: string | undefined;
}

/** Time that a run gives autoscalers before the failure [ms]. */
const SCALING_MS = 300_000;
/** A much finer scale than the survey's is used only up to this number of simulated requests. */
const REQUESTS_MAX = 3e6;

/** A failure that is repaired after `timing.forMs`. The run goes on, to see whether the system recovers. */
export function repairedExperiment(
  runs: Runs,
  failure: Failure,
  timing: Timing,
  seed: string,
): FailureExperiment {
  const budgets = budgetsInWindows(runs.scenarioAt([]) as Scenario, timing);
  return experimentOf(runs, failure, timing, { seed, budgets, isRepaired: true });
}

interface ExperimentTerms {
  readonly seed: string;
  /** The budgets that both runs measure. */
  readonly budgets: Budget[];
  /** Without a repair, the run ends after `timing.forMs`. */
  readonly isRepaired: boolean;
}

/** A failure in place of the file's faults. */
export function experimentOf(
  runs: Runs,
  failure: Failure,
  timing: Timing,
  { seed, budgets, isRepaired }: ExperimentTerms,
): FailureExperiment {
  const { window } = runs.setup;
  const written = runs.scenarioAt([]) as Scenario;
  const { atMs, forMs } = timing;
  const { toMs } = windowsOf(timing)[isRepaired ? "whole" : "during"];
  const isScaling = Object.values(written.services ?? {}).some(({ scaling }) => scaling !== undefined);
  const fromMs = Math.max(atMs % PART_WINDOW_MS, atMs - (isScaling ? SCALING_MS : PART_WINDOW_MS));
  const calm = [...withoutWrittenFaults(runs), ...lastingUntil(runs, toMs)];
  const faults = faultsAt(failure, secondsText(atMs), isRepaired ? secondsText(forMs) : undefined);
  const set = mergeOverrides(calm, [`faults=${flowText(faults)}`]);
  const scenario = runs.scenarioAt(set) as Scenario;
  const k = Math.min(window.k, coarsestScale(scenario));
  const use = partsInUse(scenario);
  const gaps = scenario.faults.map((fault) => gapOfFault(fault, use));
  const usualK = Math.min(window.k, coarsestScale(runs.scenarioAt(calm) as Scenario));
  const requests = (requestsInBusiestSecond(scenario) * (toMs - fromMs)) / 1000;
  const finestK = Math.min(usualK / SLOWDOWN_MAX, requests / REQUESTS_MAX, runs.setup.finestK ?? usualK);
  const run = { seed, k, fromMs, toMs, hasShortWarmUp: true, withResult: true };
  return {
    failure,
    timing,
    set,
    broken: { ...run, scenario: { ...scenario, budgets: withoutBrokenReplicas(budgets, scenario) } },
    baseline: { ...run, scenario: { ...scenario, budgets, faults: [] } },
    unused: gaps.includes(undefined) ? undefined : gaps[0]?.why,
    finestK,
    tooLarge: k < finestK ? tooLargeText(`it needs the finer scale ${scale.print(k)}`, k) : undefined,
  };
}

const tooLargeText = (need: string, k: number): string =>
  `${need}, which takes long; to run it anyway, add --scale ${scale.print(k)}`;

/** An experiment whose runs have found light components busy, at the scale that models these components. */
export function atNeededScale<Experiment extends FailureExperiment>(
  experiment: Experiment,
  needed: BusyComponents,
): Experiment {
  const { broken, baseline, finestK } = experiment;
  const { k } = needed;
  return {
    ...experiment,
    broken: { ...broken, k },
    baseline: { ...baseline, k },
    busy: needed.busy,
    tooLarge: k < finestK ? tooLargeText(busyText(needed), k) : undefined,
  };
}

/** The lag of a replica that the experiment itself breaks would only measure the length of the failure. */
function withoutBrokenReplicas(budgets: Budget[], scenario: Scenario): Budget[] {
  if (!budgets.some(({ figure }) => figure === "lag")) return budgets;
  const broken = replicasHitBy(scenario.faults, scenario);
  return budgets.map((budget) => {
    if (budget.figure !== "lag") return budget;
    const names = broken.flatMap(({ of, name }) => ((budget.of ?? of) === of ? name : []));
    return names.length === 0
      ? budget
      : { ...budget, except: [...new Set([...(budget.except ?? []), ...names])] };
  });
}

/** The overrides of an experiment with these goals in place of the file's budgets, so that its command repeats their verdicts. */
export function setWithGoals(
  runs: Runs,
  { set, broken }: FailureExperiment,
  goals: readonly Budget[],
): Overrides {
  const budgets = goals.map((goal) => {
    const { from = 0, to = 0 } = ("when" in goal && goal.when) || {};
    return {
      ...writtenBudget(goal),
      ...(to > 0 && { when: { from: secondsText(from), to: secondsText(to) } }),
    };
  });
  const overrides = mergeOverrides(set, [
    ...(broken.scenario.published ? ["published=null"] : []),
    `budgets=${flowText(budgets)}`,
  ]);
  const complete = withBegin(runs, broken, overrides);
  return runs.isValid(complete) ? keepingSystem(runs, complete) : set;
}
