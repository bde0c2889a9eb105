import { SEEDS_MAX } from "../search/base-run.ts";
import { isRegression } from "./drawbacks.ts";
import { type FixSearch, type Found, fixRecord } from "./fix-list.ts";
import { worsensQuietDay } from "./quiet-day.ts";
import { advisedAmount, Sizing, sizeChange } from "./sizing.ts";

/** Factors on a size that was too small for some seeds. */
const MARGINS = [1.2, 1.5];

/**
 * A size is fitted with few seeds, so it may stand at the edge of a collapse. Returns a larger one with which all seeds meet its goals, or else
 * the cure as it is.
 */
export async function withSafetyMargin(search: FixSearch, found: Found): Promise<Found> {
  const { trials, list, coarse } = search;
  const { own } = list;
  const { cure } = found;
  const { unconfirmedGoals = [] } = cure;
  const isRefuted = cure.missedByChance !== undefined || cure.mostlyMissed !== undefined;
  if (!isRefuted || unconfirmedGoals.length === 0) return found;
  for (const { change, way, mayWorsen } of largerThan(search, found)) {
    const { overrides } = change;
    const outcome = await trials.runIfAffordable({ overrides, k: own.trial.k, seeds: SEEDS_MAX });
    const goals = list.missed.filter((goal) => outcome?.stateOf(goal) === "kept");
    const isEnough = [...cure.goals, ...unconfirmedGoals].every((goal) => goals.includes(goal));
    if (outcome === undefined || !isEnough || isRegression(own, outcome)) continue;
    if (mayWorsen && (await worsensQuietDay(search, overrides, coarse))) break;
    const safer = fixRecord(await trials.result(), own, outcome, { ...change, goals });
    return {
      ...found,
      change,
      cure: safer,
      outcome,
      overridesIfLonger: overrides,
      others: [],
      ...(way && { way }),
    };
  }
  return found;
}

type Larger = Pick<Found, "change" | "way"> & { readonly mayWorsen: boolean };

/** Larger values of the size or setting of a cure, the smallest first. */
function largerThan({ trials, scenario, list }: FixSearch, { way, larger = [] }: Found): readonly Larger[] {
  const [lever] = way?.levers ?? [];
  if (way === undefined || lever === undefined) return larger.map((change) => ({ change, mayWorsen: true }));
  const size = new Sizing(trials, scenario, list.own, list.isKept);
  const fitted = advisedAmount(lever, way.factor) / lever.count;
  return MARGINS.map((margin) => {
    const more = { ...way, factor: margin * fitted };
    return {
      change: sizeChange(scenario, more, way.factor),
      way: more,
      mayWorsen: way.levers.some((one) => size.mayWorsen(one)),
    };
  });
}
