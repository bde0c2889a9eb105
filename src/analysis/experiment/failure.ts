import { isOn } from "../../result/figures/budget-figures.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { replicasHitBy } from "../../scenario/databases/replica-names.ts";
import { hasAutoscaling } from "../../scenario/names.ts";
import { type Failure, faultsAt } from "../../scenario/reasoning/failures/catalogue.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { gapOfFault } from "../../scenario/reasoning/tested/fault-gaps.ts";
import { partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { flowText } from "../../scenario/text/flow-text.ts";
import { scale } from "../../scenario/units/unit.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { writtenBudget } from "../../scenario/write/written.ts";
import { keepingSystem, withoutWrittenFaults } from "./calm.ts";
import { type PlannedRun, type Runs, secondsText, withBegin } from "./runs.ts";
import { withoutSurplus } from "./surplus.ts";
import { type Timing, windowsOf } from "./timing.ts";
import { lastingUntil } from "./traffic.ts";
import { budgetsInWindows } from "./window-budgets.ts";

/** A failure as a run, and the run without faults to compare it with. Overrides state all that is simulated, so a command can repeat it. */
export interface FailureExperiment {
  readonly failure: Failure;
  readonly timing: Timing;
  /** The overrides that turn the file into the run `broken`. */
  readonly set: Overrides;
  readonly broken: PlannedRun;
  readonly baseline: PlannedRun;
  /** Why the faults act on nothing. */
  readonly unused: string | undefined;
  /** Why it is not simulated, although its faults act on a component. */
  readonly tooLarge: string | undefined;
}

/** Time that a run gives autoscalers before the failure [ms]. */
const SCALING_MS = 300_000;
/** A failure may need a scale that is this many times as fine as the survey's, or any scale at which it has at most this many simulated requests. */
const FINER_MAX = 10;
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

/** Plans the two runs of a failure: one with the failure in place of the file's faults, and a baseline without any. */
export function experimentOf(
  runs: Runs,
  failure: Failure,
  timing: Timing,
  { seed, budgets, isRepaired }: ExperimentTerms,
): FailureExperiment {
  const { atMs, forMs } = timing;
  const written = runs.scenarioAt([]) as Scenario;
  const fromMs = startOfRunMs(written, atMs);
  const { toMs } = windowsOf(timing)[isRepaired ? "whole" : "during"];
  const withoutFaults = [
    ...withoutWrittenFaults(runs),
    ...lastingUntil(runs, toMs),
    ...withoutSurplus(written),
  ];
  const faults = faultsAt(failure, secondsText(atMs), isRepaired ? secondsText(forMs) : undefined);
  const overrides = mergeOverrides(withoutFaults, [`faults=${flowText(faults)}`]);
  const scenario = runs.scenarioAt(overrides) as Scenario;

  // The failure may need a finer scale 1/k than the rest of the scenario. That is affordable if it is not much finer, or if the run stays small.
  const { window } = runs.setup;
  const scaleWith = (changes: Overrides) =>
    window.k === 1 ? 1 : Math.min(window.k, coarsestScale(runs.scenarioAt(changes) as Scenario));
  const k = scaleWith(overrides);
  const usualK = scaleWith(withoutFaults);
  const requests = (requestsInBusiestSecond(scenario) * (toMs - fromMs)) / 1000;
  const finestK = Math.min(usualK / FINER_MAX, requests / REQUESTS_MAX, runs.setup.finestK ?? usualK);

  const run = { seed, k, fromMs, toMs, hasShortWarmUp: true, withResult: true };
  return {
    failure,
    timing,
    set: overrides,
    broken: { ...run, scenario: { ...scenario, budgets: withoutBrokenReplicas(budgets, scenario) } },
    baseline: { ...run, scenario: { ...scenario, budgets, faults: [] } },
    unused: whyUnused(scenario),
    tooLarge: k < finestK ? tooLargeText(k) : undefined,
  };
}

/** A run begins a whole number of windows before its failure, so that the failure begins with a window. */
function startOfRunMs(scenario: Scenario, failureMs: number): number {
  const leadMs = hasAutoscaling(scenario) ? SCALING_MS : PART_WINDOW_MS;
  return Math.max(failureMs % PART_WINDOW_MS, failureMs - leadMs);
}

/** Why the faults act on nothing; undefined if any of them acts on a component in use. */
function whyUnused(scenario: Scenario): string | undefined {
  const componentsInUse = partsInUse(scenario);
  const gaps = scenario.faults.map((fault) => gapOfFault(fault, componentsInUse));
  return gaps.includes(undefined) ? undefined : gaps[0]?.why;
}

const tooLargeText = (k: number): string =>
  `it needs the finer scale ${scale.print(k)}, which takes long; to run it anyway, add --scale ${scale.print(k)}`;

/** The lag of a replica that the experiment itself breaks would only measure the length of the failure. */
function withoutBrokenReplicas(budgets: Budget[], scenario: Scenario): Budget[] {
  if (!budgets.some((budget) => isOn(budget, "replica lag"))) return budgets;
  const brokenReplicas = replicasHitBy(scenario.faults, scenario);
  return budgets.map((budget) => {
    if (!isOn(budget, "replica lag")) return budget;
    const coveredReplicas = brokenReplicas
      .filter(({ of }) => (budget.of ?? of) === of)
      .map(({ name }) => name);
    if (coveredReplicas.length === 0) return budget;
    return { ...budget, except: [...new Set([...(budget.except ?? []), ...coveredReplicas])] };
  });
}

/** The overrides of an experiment with these goals in place of the file's budgets, so that its command repeats their verdicts. */
export function setWithGoals(
  runs: Runs,
  { set, broken }: FailureExperiment,
  goals: readonly Budget[],
): Overrides {
  const additions = [`budgets=${flowText(goals.map(writtenWithPeriod))}`];
  if (broken.scenario.published) additions.unshift("published=null");
  const overrides = withBegin(runs, broken, mergeOverrides(set, additions));
  return runs.isValid(overrides) ? keepingSystem(runs, overrides) : set;
}

/** A goal as a file would state it, with its period in seconds. */
function writtenWithPeriod(goal: Budget) {
  const period = "when" in goal ? goal.when : undefined;
  const { from = 0, to = 0 } = period ?? {};
  const written = writtenBudget(goal);
  return to > 0 ? { ...written, when: { from: secondsText(from), to: secondsText(to) } } : written;
}
