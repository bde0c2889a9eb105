import { LOAD } from "../../result/capacity/axis.ts";
import type { Overrides } from "../../result/override-path.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import { requestsInBusiestSecond } from "../../scenario/flow/rates.ts";
import { InputError } from "../../scenario/input-error.ts";
import type { AnyScenario } from "../../scenario/scenario.ts";
import { plainDecimal } from "../../scenario/units/decimal.ts";
import { parseRange, type Range } from "../../scenario/units/range.ts";
import { SearchAxis } from "../search/limit/span.ts";
import { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { EVENTS_MAX, type Guess, guessLimit, loadWhenFull } from "./guess-limit.ts";
import { labTraffic } from "./lab-findings.ts";
import { atLoad, replicationsAtPoints, type SearchContext, tellKnown } from "./trying.ts";

/** Largest load that is tried, and the smallest, as factors on today's. */
export const TIMES_MAX = 100;
const TIMES_MIN = 1 / 100;
/** Factor on the planned load, at which a run is always made. */
const BEYOND_PLAN = 1.25;
/** Factor on an expected limit for the first load below it. */
const BELOW = 0.9;
/** Factor on an expected limit for the first load above it. */
const ABOVE = 1.06;
/** The range ends this factor beyond a missed goal, because other seeds may meet it there. */
export const FURTHER = 1.2;

/** The scenario's own `traffic.load`, the planned one or 0, and the highest load that is always tried. */
export function usualLoads(scenario: AnyScenario, plan: SearchContext["plan"]) {
  const traffic = byKind(scenario, {
    architecture: (night) => ({ load: night.traffic.load ?? 1, perSecond: requestsInBusiestSecond(night) }),
    lab: labTraffic,
  });
  const own = traffic.load;
  const planned = plan?.(traffic) ?? 0;
  return { own, planned, high: Math.max(2 * own, BEYOND_PLAN * planned) };
}

/**
 * The loads for which the scenario is read, and a scale chosen, before the search. It may try others, too.
 *
 * @param read throws an InputError if the scenario does not accept the overrides
 * @throws InputError if the scenario does not accept the planned load
 */
export function usualRange(read: (overrides: Overrides) => AnyScenario, plan: SearchContext["plan"]): Range {
  const { own, planned, high } = usualLoads(read([]), plan);
  const problemAt = (load: number) => {
    try {
      read(atLoad(rounded(load)));
      return undefined;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return error.message;
    }
  };
  const problem = planned > 0 ? problemAt(planned) : undefined;
  if (problem !== undefined)
    throw new InputError(
      `plan: it needs --set ${LOAD}=${plainDecimal(rounded(planned))}, which the scenario does not accept\n${problem}`,
    );
  return loadsBetween(own / 2, problemAt(high) === undefined ? high : Math.max(own, planned));
}

/** The override that sets the planned load, for a search that varies something else. */
export function overridesForPlan(scenario: AnyScenario, plan: SearchContext["plan"]): string[] {
  const { planned } = usualLoads(scenario, plan);
  return planned > 0 ? atLoad(rounded(planned)) : [];
}

export const loadsBetween = (low: number, high: number): Range => ({
  ...(parseRange(`${plainDecimal(rounded(low))}..${plainDecimal(rounded(high))}`) as Range),
  whole: false,
});

const rounded = (load: number): number => Number(load.toPrecision(4));

/** The range in which to search, and what is known about it. */
export interface LoadRange {
  readonly range: Range;
  readonly tested: SearchRuns;
  readonly guess?: Guess | undefined;
}

export function runsIn(range: Range, searching: SearchContext): SearchRuns {
  const tested: SearchRuns = new SearchRuns(
    new SearchAxis(range),
    searching.limits,
    searching.runsMax,
    (wanted) => {
      tellKnown(searching, LOAD, tested);
      return replicationsAtPoints(searching, [LOAD], wanted);
    },
  );
  return tested;
}

/** Looks for the limit within a range that the command names. */
export async function givenRange(range: Range, searching: SearchContext): Promise<LoadRange> {
  const tested = runsIn(range, searching);
  await tested.test([range.low], 1);
  return { range, tested, guess: await guessLimit(searching, tested, range.low) };
}

/**
 * Tries the load at which a part should be full, then doubles it until a goal is missed. If today's load misses one, halves it until all are met.
 *
 * @param isFaulty whether the scenario's faults may be the reason for a missed goal: then no load below a half is tried
 */
export async function rangeAroundLimit(searching: SearchContext, isFaulty: boolean): Promise<LoadRange> {
  const { trials, plan } = searching;
  const scenario = trials.scenarioAt([]);
  const { own: exact, high } = usualLoads(scenario, plan);
  const own = rounded(exact);
  const most = Math.max(TIMES_MAX * own, high);
  const isArchitecture = architectureOf(scenario) !== undefined;
  const tested = runsIn(loadsBetween(own * TIMES_MIN, FURTHER * most), searching);
  const isMissed = async (load: number) => {
    await tested.test([load], 1);
    return tested.breaks(load);
  };
  // A scenario may have too few users for a load.
  const isPossible = (load: number) => trials.isValid(overridesOf([LOAD], tested.span.texts(load)));
  const eventsAt = (load: number) => tested.replications(load)[0]?.events ?? 0;
  const endAfter = (missed: number) => (isPossible(rounded(FURTHER * missed)) ? FURTHER * missed : missed);

  if (await isMissed(own)) {
    let low = own / 2;
    while (!isFaulty && low / 2 > TIMES_MIN * own && (await isMissed(rounded(low)))) low /= 2;
    return { range: loadsBetween(low, endAfter(own)), tested };
  }
  const upTo = (missed: number) => loadsBetween(own / 2, endAfter(missed));
  const guess = await guessLimit(searching, tested, own);
  const missed = tested.values.findLast((load) => tested.breaks(load));
  if (missed !== undefined) return { range: upTo(missed), tested, guess };
  const full = isArchitecture ? await loadWhenFull(searching, tested, own) : 0;
  const above = full * ABOVE <= most ? rounded(ABOVE * full) : 0;
  for (let load = own, events = eventsAt(own); ; ) {
    const isTooMuch = (next: number) =>
      (next > high && events + (eventsAt(load) * next) / load > EVENTS_MAX) || !isPossible(next);
    const next = above > load && !isTooMuch(above) ? above : rounded(Math.min(2 * load, most));
    if (next === load || isTooMuch(next)) return { range: loadsBetween(own / 2, load), tested };
    load = next;
    if (await isMissed(load)) {
      if (load === above && BELOW * above > own) await isMissed(rounded(BELOW * above));
      return { range: upTo(load), tested };
    }
    events += eventsAt(load);
  }
}
