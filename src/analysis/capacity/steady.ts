import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Window } from "../execute/task.ts";
import { peakOf } from "../experiment/peaks.ts";
import { secondsText } from "../experiment/runs.ts";
import { fitsWindows } from "../experiment/window-budgets.ts";
import { SEEDS, windowOf } from "../search/base-run.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { demandOf } from "./demand.ts";
import { type Searched, searchRange } from "./find-limit.ts";
import { ABOVE_SATURATION, EVENTS_MAX, guessAtSaturation, loadWhenFull } from "./guess-limit.ts";
import { BEYOND_MISS, loadsBetween, runsIn, TIMES_MAX, usualLoads } from "./load-range.ts";
import { peakWindow } from "./peak.ts";
import { type SearchContext, trialsIn } from "./trying.ts";

/** A search that simulates only the start of each run. */
interface ShortSearch {
  readonly window: Window;
  readonly todaysLoad: number;
  /** The load at which the busiest component should be saturated. */
  readonly saturatingLoad: number;
  readonly lowestLoad: number;
  readonly highestLoad: number;
}

/**
 * A shortcut to the largest load of a *steady* system, in which each period of a run is like any other. The limit is searched with
 * short runs, and only its check has whole ones.
 *
 * @returns undefined if the shortcut does not apply or does not succeed; the caller then searches with whole runs
 */
export async function steadyLimit(context: SearchContext): Promise<Searched | undefined> {
  const { trials, spareRuns, plan } = context;
  const scenario = architectureOf(trials.scenarioAt([]));
  // There are no spare runs if the command limits the number of runs.
  if (scenario === undefined || !spareRuns || !isSteady(scenario, trials.setup.window)) return undefined;

  const scenarioLoad = usualLoads(scenario, plan).own;
  const wholeRuns = runsIn(loadsBetween(scenarioLoad / 2, TIMES_MAX * scenarioLoad), context);
  const shortSearch = await planShortSearch(context, wholeRuns, scenarioLoad);
  if (shortSearch === undefined) return undefined;

  const searched = await searchWithShortRuns(context, shortSearch);
  return searched?.outcome.proven ? searched : undefined;
}

/** The busiest second of a short run is less busy, so the sizes that the system needs are read from a whole run. */
export async function withNeedsOfWholeRun(
  result: CapacityResult,
  { trials }: SearchContext,
): Promise<CapacityResult> {
  const { system, proven } = result;
  if (!system || !proven) return result;
  const { needs = [] } = await trials.result(overridesOf([LOAD], [proven.at.text]));
  const demand = demandOf(trials.scenarioAt([]) as Scenario, trials.setup.window);
  return { ...result, system: { ...system, needs, demand } };
}

/** Whether each period of a run is like the others, and each budget means the same in a short run. */
function isSteady(scenario: Scenario, window: Window): boolean {
  if (activeFaults(scenario).length > 0 || activeActions(scenario).length > 0) return false;

  const wholeRun = windowOf(scenario, window);
  const peak = peakOf(scenario, wholeRun);
  const isAlwaysAtPeak = peak.perSecond > 0 && peak.fromMs <= wholeRun.fromMs && peak.toMs >= wholeRun.toMs;
  if (!isAlwaysAtPeak) return false;

  // With scaling rules or retries, a period depends on the periods before it.
  const services = Object.values(scenario.services ?? {});
  const hasScaling = services.some(({ scaling }) => scaling !== undefined);
  const hasRetries = services.some(({ calls }) => Object.values(calls).some((call) => call?.retries));
  if (hasScaling || hasRetries) return false;

  const budgets = scenario.budgets.filter(({ severity }) => severity !== "off");
  const hasSlices = budgets.some((budget) => "slices" in budget && budget.slices);
  return !hasSlices && budgets.every(fitsWindows);
}

/** Chooses the loads and the length of the short runs, from one whole run at today's load. */
async function planShortSearch(
  context: SearchContext,
  wholeRuns: SearchRuns,
  scenarioLoad: number,
): Promise<ShortSearch | undefined> {
  const { trials } = context;
  const { span } = wholeRuns;
  const todaysLoad = span.snap(scenarioLoad);
  await wholeRuns.test([todaysLoad], 1);
  if (!wholeRuns.holds(todaysLoad)) return undefined;

  const saturatingLoad = await loadWhenFull(context, wholeRuns, todaysLoad);
  const todaysEvents = wholeRuns.replications(todaysLoad)[0]?.events ?? 0;
  const eventsAtSaturation = (todaysEvents * saturatingLoad) / todaysLoad;
  if (saturatingLoad > span.last || eventsAtSaturation > EVENTS_MAX) return undefined;

  const overridesAt = (load: number) => overridesOf([LOAD], span.texts(span.snap(load)));
  const highestLoad = BEYOND_MISS * ABOVE_SATURATION * saturatingLoad;
  if (!trials.isValid(overridesAt(highestLoad))) return undefined;

  const saturatedScenario = trials.scenarioAt(overridesAt(saturatingLoad)) as Scenario;
  const window = peakWindow(saturatedScenario, trials.setup.window);
  // `peakWindow` returns the whole window if a shorter one would save little.
  if (window === trials.setup.window) return undefined;
  return { window, todaysLoad, saturatingLoad, lowestLoad: scenarioLoad / 2, highestLoad };
}

/** Undefined if the limit is not near the saturating load. */
async function searchWithShortRuns(
  context: SearchContext,
  { window, todaysLoad, saturatingLoad, lowestLoad, highestLoad }: ShortSearch,
): Promise<Searched | undefined> {
  const shortContext = {
    ...context,
    trials: trialsIn(context.trials, window),
    wholeWindow: context.trials.setup.window,
    flags: flagsEndingAt(context.flags, window),
  };
  const range = loadsBetween(lowestLoad, highestLoad);
  const shortRuns = runsIn(range, shortContext);
  await shortRuns.test([todaysLoad], 1);
  const guess = await guessAtSaturation(shortContext, shortRuns, todaysLoad, saturatingLoad);
  if (guess === undefined) return undefined;
  return searchRange(LOAD, range, shortContext, SEEDS, { range, tested: shortRuns, guess });
}

/** The command's flags, with `--to` set to the end of a window. */
function flagsEndingAt(flags: readonly string[], { toMs = 0 }: Window): string[] {
  const otherFlags = flags.filter((flag, index) => flag !== "--to" && flags[index - 1] !== "--to");
  return [...otherFlags, "--to", secondsText(toMs)];
}
