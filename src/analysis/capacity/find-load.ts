import { brokenThroughout } from "../../findings/capacity/budget-used.ts";
import { effectOfTriedText } from "../../findings/trial-text.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { factorText } from "../../result/number-text.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { changedCommand } from "../../result/text/command-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Range } from "../../scenario/units/range.ts";
import type { Window } from "../execute/task.ts";
import { drawbackOf, effectOf } from "../fixes/drawbacks.ts";
import { SEEDS, windowOf } from "../search/base-run.ts";
import { Trials } from "../search/trials.ts";
import { failureLimits } from "./failure-limits.ts";
import { limitResultOf, type Searched, searchRange } from "./find-limit.ts";
import { givenRange, rangeAroundLimit } from "./load-range.ts";
import { RUNS_MIN } from "./search.ts";
import { RUNS_BESIDE } from "./system.ts";
import { faultlessOverrides, type SearchContext } from "./trying.ts";

/** Maximum number of runs of a search for a load, besides those for the limit. */
export function runsBeside(scenario: AnyScenario, window: Window): number {
  return RUNS_BESIDE + (faultlessOverrides(scenario, window).length > 0 ? 2 * SEEDS : 0);
}

/**
 * Searches for the largest load. If the scenario's faults make every load miss a budget, it searches again without them.
 *
 * @param range the loads to search; without it, loads from today's on, until a budget is missed
 */
export async function findLoad(range: Range | undefined, context: SearchContext): Promise<CapacityResult> {
  const { trials, flags, command, runsMax } = context;
  const faultless = faultlessOverrides(trials.scenarioAt([]), trials.setup.window);
  if (faultless.length === 0) return searchLoads(range, context, false);

  // Some runs are kept for the second search.
  const withFaults = await searchLoads(
    range,
    { ...context, runsMax: Math.max(RUNS_MIN, runsMax - 2 * SEEDS) },
    true,
  );
  const runsLeft = runsMax - withFaults.runs;
  if (withFaults.status !== "none holds" || runsLeft < RUNS_MIN) return withFaults;

  const faultlessSetup = { ...trials.setup, overrides: mergeOverrides(trials.setup.overrides, faultless) };
  const faultlessContext = {
    ...context,
    runsMax: Math.max(RUNS_MIN, runsLeft - 1),
    trials: new Trials(faultlessSetup, trials.options),
    flags: [...flags, ...faultless.flatMap((override) => ["--set", override])],
    command: changedCommand(command, faultless),
  };
  return mergedResult(context, withFaults, await searchLoads(range, faultlessContext, false));
}

/** Reports the limit without the faults, if there is one, together with the budgets that are missed with them. */
async function mergedResult(
  context: SearchContext,
  withFaults: CapacityResult,
  withoutFaults: CapacityResult,
): Promise<CapacityResult> {
  const { limit, status, proven, to, system } = withoutFaults;
  if (limit === null && status !== "all hold") return withFaults;
  // Only `system` could record that the faults were left out, so without it the limit becomes a note.
  if (system === undefined) {
    const factor = factorText((proven?.at ?? limit?.low ?? to).number);
    const note = `without its faults, all budgets are met up to about ${factor} times its traffic`;
    return { ...withFaults, notes: [note, ...withFaults.notes] };
  }

  const missedBudgets = brokenThroughout(withFaults).map(({ id }) => id);
  const markedSystem = { ...system, withoutFaults: missedBudgets, lowestWithFaults: withFaults.values?.[0] };
  const { larger } = system;
  const drawback = larger && (await drawbackWithFaults(context, larger.sets));
  if (!drawback) return { ...withoutFaults, system: markedSystem };
  const note = `with the faults, ${larger.sets.join(" and ")} does not help (${drawback})`;
  return {
    ...withoutFaults,
    notes: [note, ...withoutFaults.notes],
    system: { ...markedSystem, larger: null },
  };
}

/** Sizes that were found without the faults may fare worse with them: more consumers send a backlog to their external service faster. */
async function drawbackWithFaults(
  { trials, spareRuns }: SearchContext,
  sizes: Overrides,
): Promise<string | undefined> {
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined || !trials.isValid(sizes)) return undefined;
  const { k } = windowOf(scenario, trials.setup.window);
  const seeds = spareRuns ? SEEDS : 1;
  const [before, after] = await trials.run([
    { overrides: [], k, seeds },
    { overrides: sizes, k, seeds },
  ]);
  if (before === undefined || after === undefined) return undefined;
  const drawback = drawbackOf(before, after);
  return drawback && effectOfTriedText(effectOf(before, after, drawback));
}

/** The largest load, and then the largest load after a failure. */
async function searchLoads(
  range: Range | undefined,
  context: SearchContext,
  hasFaults: boolean,
): Promise<CapacityResult> {
  const result = await limitResultOf(await searchLargestLoad(range, context, hasFaults));
  const { trials, spareRuns, runsMax } = context;
  const limit = limitForFailures(result, architectureOf(trials.scenarioAt([])));
  if (limit === undefined) return result;
  const runsLeft = spareRuns ? Number.POSITIVE_INFINITY : runsMax - trials.runs - 1;
  const afterFailures = await failureLimits(context, limit, runsLeft);
  return afterFailures.length === 0 ? result : { ...result, afterFailures };
}

/**
 * The search for the largest load, of `capacity` and of `ask room`.
 *
 * @param hasFaults whether a search without the scenario's faults follows if low loads miss a budget, too
 */
export async function searchLargestLoad(
  range: Range | undefined,
  context: SearchContext,
  hasFaults: boolean,
): Promise<Searched> {
  if (range)
    return searchRange(LOAD, range, context, hasFaults ? SEEDS : undefined, await givenRange(range, context));
  const loadRange = await rangeAroundLimit(context, hasFaults);
  return searchRange(LOAD, loadRange.range, context, SEEDS, loadRange);
}

/** The load up to which failures are tested; undefined if they are not tested. */
function limitForFailures(result: CapacityResult, scenario: Scenario | undefined): number | undefined {
  // A capacity plan tests its own failures.
  if (scenario === undefined || result.system?.plan || result.tooCoarse !== undefined) return undefined;
  // If the range has no limit, only failures that must be survived are worth the runs.
  if (result.status === "all hold" && scenario.failures?.survive.length) return result.to.number;
  return result.find === "largest" ? theLimit(result)?.number : undefined;
}
