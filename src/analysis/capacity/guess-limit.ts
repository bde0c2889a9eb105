import { LOAD } from "../../result/capacity/axis.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { Window } from "../execute/task.ts";
import { SEEDS } from "../search/base-run.ts";
import { bracketOf } from "../search/limit/bracket.ts";
import { BRACKET_SHARE_MAX, searchNear } from "../search/limit/search.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { busyByLoad } from "./parts-full.ts";
import { peakWindow } from "./peak.ts";
import { replicationsAtPoints, type SearchContext, trialsIn } from "./trying.ts";

/** Two loads on both sides of the limit, which cheap runs have found and whole runs have confirmed. */
export interface Guess {
  /** It meets all budgets, with the margin that a proof needs. */
  readonly good: number;
  /** It misses a budget. */
  readonly bad: number;
  /** The period of the run that was enough to find them. */
  readonly window: Window;
}

/** With fewer events in a run, a search can afford many seeds on both sides of the limit, and needs no guess from the peak. */
const EVENTS_MIN = 500_000;
/** A search tries no load whose run would have more events. */
export const EVENTS_MAX = 30e6;

/** Factors on the saturating load: at the first, a check is soon decided; at the second, a budget is clearly missed. */
const BELOW_SATURATION = 0.92;
export const ABOVE_SATURATION = 1.06;
/** Factors on a limit that runs of the peak have found, for a quick check and for a clear miss. */
const BELOW_LIMIT = 0.94;
const ABOVE_LIMIT = 1.03;
/** If the limit is below this multiple of the starting load, each per cent of it matters, and the saturating load is too rough a guess. */
const HEADROOM_MIN = 1.25;
/** Runs of the peak search up to this multiple of the saturating load. */
const PEAK_SEARCH_FACTOR_MAX = 1.5;
/** A single run is enough to show a miss if a metric is twice its limit. Excesses are compared as logarithms. */
const CLEAR_MISS_LOG = Math.log(2);

/**
 * Brackets the limit with few runs. The first guess is the load at which the busiest component saturates. If that is wrong and runs are
 * long, the limit is searched with one seed, and with only the peak of the traffic.
 *
 * @param startLoad a tested load
 * @returns undefined if the command limits the number of runs, or if whole runs confirm no guess
 */
export async function guessLimit(
  context: SearchContext,
  tested: SearchRuns,
  startLoad: number,
): Promise<Guess | undefined> {
  const { span } = tested;
  if (!context.spareRuns || span.grain !== undefined || !tested.holds(startLoad)) return undefined;
  const saturatingLoad = await loadWhenFull(context, tested, startLoad);
  const startEvents = tested.replications(startLoad)[0]?.events ?? 0;
  const eventsAtSaturation = (startEvents * saturatingLoad) / startLoad;
  if (saturatingLoad > span.last || eventsAtSaturation > EVENTS_MAX) return undefined;

  const guess = await guessAtSaturation(context, tested, startLoad, saturatingLoad);
  if (guess !== undefined || eventsAtSaturation < EVENTS_MIN) return guess;
  return guessFromPeak(context, tested, startLoad, saturatingLoad);
}

/** The load that would saturate the busiest component of the run at a tested load; infinite if no component has a limit. */
export async function loadWhenFull(
  { trials }: SearchContext,
  { span }: SearchRuns,
  load: number,
): Promise<number> {
  const result = await trials.result(overridesOf([LOAD], span.texts(load)));
  const components = busyByLoad([result], 0).flatMap((byName) => [...byName.values()]);
  return load / Math.max(0, ...components.map(({ busy }) => busy));
}

/** Tests a load on each side of the saturating load, but not that load itself, where chance decides. Undefined if the limit is elsewhere. */
async function guessAtSaturation(
  { trials }: SearchContext,
  tested: SearchRuns,
  startLoad: number,
  saturatingLoad: number,
): Promise<Guess | undefined> {
  const { span } = tested;
  const good = span.snap(BELOW_SATURATION * saturatingLoad);
  const bad = span.snap(ABOVE_SATURATION * saturatingLoad);
  if (good < HEADROOM_MIN * startLoad || ABOVE_SATURATION * saturatingLoad > span.last) return undefined;
  if (!trials.isValid(overridesOf([LOAD], span.texts(bad)))) return undefined;
  await tested.test([good], 1);
  if (!tested.holds(good)) return undefined;
  await tested.test([bad], 1);
  return tested.breaks(bad) ? { good, bad, window: trials.setup.window } : undefined;
}

/** Searches the limit with single runs of the peak, and confirms it with whole runs. */
async function guessFromPeak(
  context: SearchContext,
  wholeRuns: SearchRuns,
  startLoad: number,
  saturatingLoad: number,
): Promise<Guess | undefined> {
  const { trials, limits, runsMax } = context;
  const { span } = wholeRuns;
  const overridesAt = (load: number) => overridesOf([LOAD], span.texts(span.snap(load)));
  if (!trials.isValid(overridesAt(ABOVE_LIMIT * PEAK_SEARCH_FACTOR_MAX * saturatingLoad))) return undefined;
  const scenario = architectureOf(trials.scenarioAt(overridesAt(saturatingLoad)));
  if (scenario === undefined) return undefined;

  const window = peakWindow(scenario, trials.setup.window);
  const isWholeRun = window === trials.setup.window;
  const peakContext = { ...context, trials: trialsIn(trials, window) };
  const peakAxis = new SearchAxis({
    low: startLoad,
    high: span.snap(PEAK_SEARCH_FACTOR_MAX * saturatingLoad),
    step: undefined,
    whole: false,
    text: (load) => span.text(load),
  });
  const peakRuns = new SearchRuns(peakAxis, limits, runsMax, (points) =>
    replicationsAtPoints(peakContext, [LOAD], points, isWholeRun),
  );
  const neighbours = await searchNear(peakRuns, saturatingLoad);
  // If the peak is the whole run, these runs are stored, and the main search gets them for free.
  if (isWholeRun) await wholeRuns.test(peakRuns.values, 1);
  if (typeof neighbours === "string" || !peakRuns.breaks(neighbours.bad)) return undefined;

  const limit = bracketOf(peakRuns, neighbours.good, neighbours.bad).at;
  const good = Math.max(startLoad, preferTested(wholeRuns, BELOW_LIMIT * limit));
  const bad = preferTested(wholeRuns, ABOVE_LIMIT * limit);
  return (await isLimitBetween(wholeRuns, good, bad)) ? { good, bad, window } : undefined;
}

/** A tested load that is close to a load, which saves a run, or else the load itself. */
const preferTested = ({ values, span }: SearchRuns, load: number): number =>
  values.find((testedLoad) => span.areClose(testedLoad, load, BRACKET_SHARE_MAX / 2)) ?? span.snap(load);

/** Runs both loads with one seed, and a narrow miss with more. */
async function isLimitBetween(tested: SearchRuns, good: number, bad: number): Promise<boolean> {
  await tested.test([good, bad], 1);
  const excesses = tested.broken(bad).map((budget) => tested.reading(budget, bad).excess.log);
  if (excesses.length > 0 && Math.max(...excesses) < CLEAR_MISS_LOG) await tested.test([bad], SEEDS);
  return tested.holds(good) && tested.breaks(bad);
}
