import { SEEDS_MAX } from "../search/base-run.ts";
import { isRegression } from "./drawbacks.ts";
import { type FixSearch, type Found, fixRecord } from "./fix-list.ts";
import { worsensQuietDay } from "./quiet-day.ts";
import { advisedAmount, mayWorsenIfLarger, sizeChange } from "./sizing.ts";

/** Factors on a size that was too small for some seeds. */
const MARGINS = [1.2, 1.5];

/** A larger value of the size or setting that a fix changes. */
type LargerValue = Pick<Found, "change" | "way"> & {
  /** Whether it must also be tested on a day without faults. */
  readonly mayWorsen: boolean;
};

/**
 * A fix is fitted with few seeds, so it may be too small for others. If many runs have shown that, this returns the fix with the first larger value
 * with which all seeds meet its goals. Otherwise it returns the fix as it is.
 */
export async function withSafetyMargin(search: FixSearch, fix: Found): Promise<Found> {
  const { trials, list, coarse } = search;
  const unchanged = list.own;
  const { goals, unconfirmedGoals = [], missedByChance, mostlyMissed } = fix.cure;
  const failsWithSomeSeeds = missedByChance !== undefined || mostlyMissed !== undefined;
  if (!failsWithSomeSeeds || unconfirmedGoals.length === 0) return fix;

  for (const { change, way: resize, mayWorsen } of largerValues(search, fix)) {
    const { overrides } = change;
    const outcome = await trials.runIfAffordable({ overrides, k: unchanged.trial.k, seeds: SEEDS_MAX });
    if (outcome === undefined) continue;
    const metGoals = list.missed.filter((goal) => outcome.stateOf(goal) === "kept");
    const isEnough = [...goals, ...unconfirmedGoals].every((goal) => metGoals.includes(goal));
    if (!isEnough || isRegression(unchanged, outcome)) continue;
    if (mayWorsen && (await worsensQuietDay(search, overrides, coarse))) break;

    const record = fixRecord(unchanged, outcome, { ...change, goals: metGoals });
    const saferFix = { ...fix, change, cure: record, outcome, overridesIfLonger: overrides, others: [] };
    return resize === undefined ? saferFix : { ...saferFix, way: resize };
  }
  return fix;
}

/** The smallest comes first. A setting brings its larger values along; sizes are multiplied. */
function largerValues({ scenario }: FixSearch, { way: resize, larger = [] }: Found): LargerValue[] {
  const firstSize = resize?.levers[0];
  if (resize === undefined || firstSize === undefined)
    return larger.map((change) => ({ change, mayWorsen: true }));
  const mayWorsen = resize.levers.some((size) => mayWorsenIfLarger(scenario, size));
  // The advice is rounded up, so its factor may be larger than the fitted one.
  const advisedFactor = advisedAmount(firstSize, resize.factor) / firstSize.count;
  return MARGINS.map((margin) => {
    const largerResize = { ...resize, factor: margin * advisedFactor };
    return { change: sizeChange(scenario, largerResize, resize.factor), way: largerResize, mayWorsen };
  });
}
