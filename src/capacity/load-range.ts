import { SearchAxis } from "../ask/limit/span.ts";
import { SearchRuns } from "../ask/limit/tested.ts";
import { overridesOf } from "../ask/overrides.ts";
import { LOAD } from "../result/capacity/axis.ts";
import { architectureOf, byKind } from "../scenario/by-kind.ts";
import { begunTogether } from "../scenario/flow/rates.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import { plainDecimal } from "../scenario/units/decimal.ts";
import { parseRange, type Range } from "../scenario/units/range.ts";
import { labTraffic } from "./lab-findings.ts";
import { busyParts } from "./parts-full.ts";
import { measure, type SearchContext, tellKnown } from "./trying.ts";

/** Largest load that is tried, and the smallest, as factors on today's. */
const TIMES_MAX = 100;
const TIMES_MIN = 1 / 100;
/** Number of simulated events after which no higher load is tried. Unlike a time limit, it does not depend on the machine. */
const EVENTS_MAX = 30e6;
/** Factor on the planned load, at which a run is always made. */
const BEYOND_PLAN = 1.25;
/** Where a limit is expected, loads at these factors on it are tried first. */
const [BELOW, ABOVE] = [0.9, 1.06];
/** The range ends this factor beyond a missed goal, because other seeds may meet it there. */
const FURTHER = 1.2;

/** The scenario's own `traffic.load`, the planned one or 0, and the highest load that is always tried. */
export function usualLoads(scenario: AnyScenario, plan: SearchContext["plan"]) {
  const traffic = byKind(scenario, {
    architecture: (night) => ({ load: night.traffic.load ?? 1, perSecond: begunTogether(night) }),
    lab: labTraffic,
  });
  const [own, planned] = [traffic.load, plan?.(traffic) ?? 0];
  return { own, planned, high: Math.max(2 * own, BEYOND_PLAN * planned) };
}

/** The override that sets the planned load, for a search that varies something else. */
export function overridesForPlan(scenario: AnyScenario, plan: SearchContext["plan"]): string[] {
  const { planned } = usualLoads(scenario, plan);
  return planned > 0 ? overridesOf([LOAD], [plainDecimal(rounded(planned))]) : [];
}

export const loadsBetween = (low: number, high: number): Range => ({
  ...(parseRange(`${plainDecimal(rounded(low))}..${plainDecimal(rounded(high))}`) as Range),
  whole: false,
});

const rounded = (load: number): number => Number(load.toPrecision(4));

/**
 * Tries the load at which a part should be full, then doubles it until a goal is missed. If today's load misses one, halves it until all are met.
 *
 * @param isFaulty whether the scenario's faults may be the reason for a missed goal: then no load below a half is tried
 */
export async function rangeAroundLimit(
  searching: SearchContext,
  isFaulty: boolean,
): Promise<{ range: Range; tested: SearchRuns }> {
  const { trials, limits, plan, runsMax } = searching;
  const scenario = trials.scenarioAt([]);
  const { own: exact, high } = usualLoads(scenario, plan);
  const own = rounded(exact);
  const most = Math.max(TIMES_MAX * own, high);
  const isArchitecture = architectureOf(scenario) !== undefined;
  const tested: SearchRuns = new SearchRuns(
    new SearchAxis(loadsBetween(own * TIMES_MIN, FURTHER * most)),
    limits,
    runsMax,
    (wanted) => {
      tellKnown(searching, LOAD, tested);
      return measure(searching, [LOAD], wanted, isArchitecture);
    },
  );
  const isMissed = async (load: number) => {
    await tested.test([load], 1);
    return tested.breaks(load);
  };
  // A scenario may have too few users for a load.
  const isPossible = (load: number) => trials.isValid(overridesOf([LOAD], tested.span.texts(load)));
  const eventsAt = (load: number) => tested.replications(load)[0]?.events ?? 0;

  if (await isMissed(own)) {
    let low = own / 2;
    while (!isFaulty && low / 2 > TIMES_MIN * own && (await isMissed(rounded(low)))) low /= 2;
    return { range: loadsBetween(low, FURTHER * own), tested };
  }
  const full = isArchitecture ? await loadWhenFull(searching, tested.span.texts(own), own) : 0;
  const above = full * ABOVE <= most ? rounded(ABOVE * full) : 0;
  for (let [load, events] = [own, eventsAt(own)]; ; ) {
    const isTooMuch = (next: number) =>
      (next > high && events + (eventsAt(load) * next) / load > EVENTS_MAX) || !isPossible(next);
    const next = above > load && !isTooMuch(above) ? above : rounded(Math.min(2 * load, most));
    if (next === load || isTooMuch(next)) return { range: loadsBetween(own / 2, load), tested };
    load = next;
    const further = rounded(FURTHER * load);
    if (await isMissed(load)) {
      if (load === above && BELOW * above > own) await isMissed(rounded(BELOW * above));
      return { range: loadsBetween(own / 2, isPossible(further) ? further : load), tested };
    }
    events += eventsAt(load);
  }
}

/** The load at which the busiest part of a run would be full; infinite if no part has a limit. */
async function loadWhenFull(
  { trials }: SearchContext,
  values: readonly string[],
  load: number,
): Promise<number> {
  const parts = [...busyParts(await trials.result(overridesOf([LOAD], values))).values()];
  return load / Math.max(0, ...parts.map(({ busy }) => busy));
}
