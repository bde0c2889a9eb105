import { LOAD } from "../../result/capacity/axis.ts";
import type { Overrides } from "../../result/override-path.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import { InputError } from "../../scenario/input-error.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { plainDecimal } from "../../scenario/units/decimal.ts";
import { parseRange, type Range } from "../../scenario/units/range.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { excludeValues } from "./exclusions.ts";
import { ABOVE_SATURATION, EVENTS_MAX, type Guess, guessLimit, loadWhenFull } from "./guess-limit.ts";
import { labTraffic } from "./lab-findings.ts";
import { atLoad, replicationsAtPoints, type SearchContext, tellKnown } from "./trying.ts";

/** Largest load that is tried, and the smallest, as factors on today's. */
const TIMES_MAX = 100;
const TIMES_MIN = 1 / 100;
/** Factor on the planned load, at which a run is always made. */
const BEYOND_PLAN = 1.25;
/** Factor that leads from a load just above saturation to one just below it. */
const BACK_BELOW_SATURATION = 0.9;
/** The range ends this factor beyond a load that missed a budget, because other seeds may meet it there. */
const BEYOND_MISS = 1.2;

/** Loads are values of `traffic.load`. `own` is today's, `planned` is 0 without a plan, and loads up to `high` are tried however long their runs take. */
export function usualLoads(scenario: AnyScenario, plan: SearchContext["plan"]) {
  const traffic = byKind(scenario, {
    architecture: (architecture) => ({
      load: architecture.traffic.load ?? 1,
      perSecond: requestsInBusiestSecond(architecture),
    }),
    lab: labTraffic,
  });
  const planned = plan?.(traffic) ?? 0;
  return { own: traffic.load, planned, high: Math.max(2 * traffic.load, BEYOND_PLAN * planned) };
}

/**
 * The loads for which the scenario is read, and a scale chosen, before the search. It may try others, too.
 *
 * @param read throws an InputError if the scenario does not accept the overrides
 * @throws InputError if the scenario does not accept the planned load
 */
export function usualRange(read: (overrides: Overrides) => AnyScenario, plan: SearchContext["plan"]): Range {
  const { own: todaysLoad, planned, high } = usualLoads(read([]), plan);
  const problemAt = (load: number) => {
    try {
      read(atLoad(roundedLoad(load)));
      return undefined;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return error.message;
    }
  };
  const problem = planned > 0 ? problemAt(planned) : undefined;
  if (problem !== undefined)
    throw new InputError(
      `plan: it needs --set ${LOAD}=${plainDecimal(roundedLoad(planned))}, which the scenario does not accept\n${problem}`,
    );
  return loadsBetween(todaysLoad / 2, problemAt(high) === undefined ? high : Math.max(todaysLoad, planned));
}

/** The override that sets the planned load, for a search that varies something else. */
export function overridesForPlan(scenario: AnyScenario, plan: SearchContext["plan"]): string[] {
  const { planned } = usualLoads(scenario, plan);
  return planned > 0 ? atLoad(roundedLoad(planned)) : [];
}

export const loadsBetween = (low: number, high: number): Range => ({
  ...(parseRange(`${plainDecimal(roundedLoad(low))}..${plainDecimal(roundedLoad(high))}`) as Range),
  whole: false,
});

const roundedLoad = (load: number): number => Number(load.toPrecision(4));

/** The range in which to search, and what is known about it. */
export interface LoadRange {
  readonly range: Range;
  readonly tested: SearchRuns;
  readonly guess?: Guess | undefined;
}

export function runsIn(range: Range, context: SearchContext): SearchRuns {
  const tested: SearchRuns = new SearchRuns(
    new SearchAxis(range),
    context.limits,
    context.runsMax,
    (points) => {
      tellKnown(context, LOAD, tested);
      return replicationsAtPoints(context, [LOAD], points);
    },
  );
  excludeValues(tested, context, [LOAD]);
  return tested;
}

/** Looks for the limit within a range that the command names. */
export async function givenRange(range: Range, context: SearchContext): Promise<LoadRange> {
  const tested = runsIn(range, context);
  await tested.test([range.low], 1);
  return { range, tested, guess: await guessLimit(context, tested, range.low) };
}

/** The runs that look for a range of loads, and the loads between which they may look. */
interface RangeSearch {
  readonly context: SearchContext;
  readonly tested: SearchRuns;
  readonly todaysLoad: number;
  /** Loads up to this one are tried however long their runs take. */
  readonly alwaysTriedLoad: number;
  readonly loadMax: number;
}

/**
 * Finds a range of loads that contains the limit, if the command names none. If today's load misses a budget, it is halved until all
 * are met. Otherwise the load is raised until one is missed.
 *
 * @param hasFaults whether the scenario's faults may be the reason for a missed budget: then no load below a half is tried
 */
export async function rangeAroundLimit(context: SearchContext, hasFaults: boolean): Promise<LoadRange> {
  const { own: exactLoad, high: alwaysTriedLoad } = usualLoads(context.trials.scenarioAt([]), context.plan);
  const todaysLoad = roundedLoad(exactLoad);
  const loadMax = Math.max(TIMES_MAX * todaysLoad, alwaysTriedLoad);
  const tested = runsIn(loadsBetween(todaysLoad * TIMES_MIN, BEYOND_MISS * loadMax), context);
  const search = { context, tested, todaysLoad, alwaysTriedLoad, loadMax };

  let low = todaysLoad / 2;
  if (await missesBudget(tested, todaysLoad)) {
    while (!hasFaults && low / 2 > TIMES_MIN * todaysLoad && (await missesBudget(tested, roundedLoad(low))))
      low /= 2;
    return { range: loadsBetween(low, endBeyond(search, todaysLoad)), tested };
  }
  const guess = await guessLimit(context, tested, todaysLoad);
  // Even a guess that was not confirmed may have found a load that is too high.
  const missedLoad = tested.values.findLast((load) => tested.breaks(load));
  if (missedLoad !== undefined)
    return { range: loadsBetween(low, endBeyond(search, missedLoad)), tested, guess };
  const high = await raiseUntilMissed(search);
  // A lower load may miss a budget, such as a minimum throughput. Without a miss at a higher load, that would be taken for the limit.
  const hasNoLimit = high > todaysLoad && !tested.values.some((load) => tested.breaks(load));
  return { range: loadsBetween(hasNoLimit ? todaysLoad : low, high), tested };
}

/**
 * Tries a load just above the one that should saturate a component, and then doubles it. It stops when a budget is missed, or when the
 * runs would take too long. Returns the end of the range.
 */
async function raiseUntilMissed(search: RangeSearch): Promise<number> {
  const { tested, todaysLoad, loadMax } = search;
  const overloadingLoad = await overloadingLoadOf(search);
  let load = todaysLoad;
  let eventsSpent = 0;
  for (;;) {
    eventsSpent += eventsAt(tested, load);
    const canJump =
      overloadingLoad !== undefined &&
      overloadingLoad > load &&
      canRaise(search, load, overloadingLoad, eventsSpent);
    const nextLoad = canJump ? overloadingLoad : roundedLoad(Math.min(2 * load, loadMax));
    if (nextLoad === load || !canRaise(search, load, nextLoad, eventsSpent)) return load;
    load = nextLoad;
    if (await missesBudget(tested, load)) break;
  }
  // The limit is likely to be just below the saturating load, so a run there saves bisections.
  const loadBelow = BACK_BELOW_SATURATION * load;
  if (load === overloadingLoad && loadBelow > todaysLoad) await tested.test([roundedLoad(loadBelow)], 1);
  return endBeyond(search, load);
}

/** A load just above the one that should saturate a component; undefined for a lab, and if it is too high to be tried. */
async function overloadingLoadOf({
  context,
  tested,
  todaysLoad,
  loadMax,
}: RangeSearch): Promise<number | undefined> {
  if (architectureOf(context.trials.scenarioAt([])) === undefined) return undefined;
  const load = ABOVE_SATURATION * (await loadWhenFull(context, tested, todaysLoad));
  return load <= loadMax ? roundedLoad(load) : undefined;
}

function canRaise(search: RangeSearch, load: number, nextLoad: number, eventsSpent: number): boolean {
  const nextEvents = (eventsAt(search.tested, load) * nextLoad) / load;
  const takesTooLong = nextLoad > search.alwaysTriedLoad && eventsSpent + nextEvents > EVENTS_MAX;
  return !takesTooLong && isAccepted(search, nextLoad);
}

function endBeyond(search: RangeSearch, missedLoad: number): number {
  const end = BEYOND_MISS * missedLoad;
  return isAccepted(search, roundedLoad(end)) ? end : missedLoad;
}

/** A scenario may have too few users for a load. */
const isAccepted = ({ context, tested }: RangeSearch, load: number): boolean =>
  context.trials.isValid(overridesOf([LOAD], tested.span.texts(load)));

async function missesBudget(tested: SearchRuns, load: number): Promise<boolean> {
  await tested.test([load], 1);
  return tested.breaks(load);
}

const eventsAt = (tested: SearchRuns, load: number): number => tested.replications(load)[0]?.events ?? 0;
