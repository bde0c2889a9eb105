import { SEEDS_MAX } from "../base-run.ts";
import { isRegression } from "../setting-changes/regression.ts";
import { advisedAmount, Sizing } from "../sizing.ts";
import { type CureSearch, cureRecord, type Found } from "./cure-list.ts";
import { harmsQuietDay } from "./quiet-day.ts";

/** Factors on a size that was too small for some seeds. */
const MARGINS = [1.2, 1.5];

/**
 * A size is fitted with few seeds, so it may stand at the edge of a collapse. Returns a larger one with which all seeds meet its goals, or else
 * the cure as it is.
 */
export async function withSafetyMargin(search: CureSearch, found: Found): Promise<Found> {
  const { trials, scenario, list, coarse } = search;
  const { way, cure } = found;
  const [lever] = way?.levers ?? [];
  const { unconfirmedGoals = [] } = cure;
  const isRefuted = cure.missedByChance !== undefined || cure.mostlyMissed !== undefined;
  if (way === undefined || lever === undefined || !isRefuted || unconfirmedGoals.length === 0) return found;
  const { own } = list;
  const size = new Sizing(trials, scenario, own, list.isKept);
  const fitted = advisedAmount(lever, way.factor) / lever.count;
  for (const factor of MARGINS.map((margin) => margin * fitted)) {
    const sets = size.setsOf(way.levers, factor);
    const outcome = trials.isValid(sets)
      ? await trials.runIfAffordable({ sets, k: own.trial.k, seeds: SEEDS_MAX })
      : undefined;
    const goals = list.missed.filter((goal) => outcome?.stateOf(goal) === "kept");
    const isEnough = [...cure.goals, ...unconfirmedGoals].every((goal) => goals.includes(goal));
    if (outcome === undefined || !isEnough || isRegression(own, outcome)) continue;
    if (way.levers.some((one) => size.mayHarm(one)) && (await harmsQuietDay(search, sets, coarse))) break;
    const how = size.recordOf({ ...way, factor }, way.factor);
    const safer = cureRecord(await trials.result(), own, outcome, { ...how, goals });
    return { ...found, cure: safer, outcome, way: { ...way, factor }, others: [] };
  }
  return found;
}
