import { least, sort, sum } from "d3-array";
import { isWithin } from "../../../findings/causes/tried.ts";
import { mergeOverrides } from "../../../result/override-path.ts";
import { extraCost } from "../../../scenario/parameters/levers.ts";
import { type Change, combined, sizesOf } from "../change.ts";
import { SEEDS } from "../trials/base-run.ts";
import type { TrialOutcome } from "../trials/outcome.ts";
import { haveSameKeys, shareKey } from "../trials/overrides.ts";
import { isRegression } from "./drawbacks.ts";
import type { AddPair, CureList, CureSearch, Found } from "./fix-list.ts";
import { keptOrSpared, lossOf, MOST_ANSWERED_GOAL } from "./halved-impact.ts";
import { resizeOverrides } from "./lacking.ts";
import { addIfHarmless } from "./quiet-day.ts";
import { advisedAmount, type Lever, MORE, MOST, Sizing, sizeEdit, sizeOf } from "./sizing.ts";

/** Adds two changes as they are. */
export async function addTogether(
  search: CureSearch,
  first: Change,
  second: Change,
  isWorthIt: (outcome: TrialOutcome) => boolean,
  seeds = SEEDS,
): Promise<boolean> {
  const { trials, list } = search;
  const overrides = mergeOverrides(first.overrides, second.overrides);
  // A second change of the same key would undo the first one.
  if (shareKey(first.overrides, second.overrides) || !trials.isValid(overrides)) return false;
  const outcome = await trials.runIfAffordable({ overrides, k: list.own.trial.k, seeds });
  if (outcome === undefined || !isWorthIt(outcome)) return false;
  // A condition stands behind both changes, so the change that it is about comes second.
  const both = combined(sort([first, second], (change) => conditionsIn(change)));
  return addIfHarmless(search, outcome, both, { place: -1 });
}

/** Adds two changes, with less of the first one if that meets all goals. */
export const addLeastTogether: AddPair = async (search, first, second, isWorthIt) => {
  const { list } = search;
  if (shareKey(first.overrides, second.overrides)) return false;
  const meetsAll = (outcome: TrialOutcome) => list.areAll(outcome.goalsThatAre("kept")) && isWorthIt(outcome);
  for (const less of lessThan(list, first))
    if (await addLeastTogether(search, less, second, meetsAll)) return true;
  return addTogether(search, first, second, isWorthIt, list.own.seedsAtLimit);
};

/** The parts of a change, and a smaller size. Beside a second change, one of them may be enough. */
const lessThan = ({ found, partial, mixed }: CureList, whole: Change): Change[] => [
  ...[...partial, ...mixed].filter((part) => isWithin({ set: part.overrides }, { set: whole.overrides })),
  ...found.flatMap(({ change }) => (isSmaller(change, whole) ? change : [])).slice(0, 1),
];

/** Whether a change has the keys of another one, and less of each size. */
const isSmaller = (change: Change, than: Change): boolean =>
  sizesOf(change).length > 0 &&
  haveSameKeys(change.overrides, than.overrides) &&
  sizesOf(change).every(({ size }, i) => size.to < Number(sizesOf(than)[i]?.size.to));

/** Maximum number of pairs that are tried if runs are quick. */
const PAIRS_MAX = 40;
/** Maximum number of pairs that are tried if runs are slow. */
const SLOW_PAIRS_MAX = 20;
/** A pair whose run has a warning is worse than one with two conditions. */
const WARNING_WEIGHT = 3;
/** Factors on a size that are tried once a pair has been found. */
const SMALLER_FACTORS = [1.5, 2, MORE, 8];

/**
 * If no fix meets all goals, tries pairs of all changes, the most promising first. Two changes may help only together, as more consumers do with a higher
 * rate limit of the partner that they call.
 */
export async function addBestPair(search: CureSearch): Promise<void> {
  const { trials, list } = search;
  const { own, missed, left, found, areAll } = list;
  if (missed.length === 0 || found.some(({ cure }) => areAll(cure.goals)) || !trials.hasRunsToSpare) return;
  // A pair that halves the harm which the best fix leaves is an improvement, too.
  const harm = lossOf(own) ?? "unanswered";
  const bestSoFar = least([own, ...found.map(({ outcome }) => outcome)], (outcome) => outcome.people(harm));
  const isKept = keptOrSpared(() => bestSoFar);
  const wanted = left.length === 0 ? [] : [...left, MOST_ANSWERED_GOAL];
  const goals = [...new Set([...missed, ...wanted])];
  const isImprovement = (met: readonly string[]) => areAll(met) || met.some((goal) => wanted.includes(goal));
  const run = async (...changes: Change[]) => {
    const { overrides } = combined(changes);
    return trials.isValid(overrides)
      ? trials.runIfAffordable({ overrides, k: own.trial.k, seeds: 1 })
      : undefined;
  };
  const metIn = (outcome: TrialOutcome | undefined) =>
    outcome === undefined || isRegression(own, outcome)
      ? []
      : goals.filter((goal) => (goal === MOST_ANSWERED_GOAL ? isKept : list.isKept)(outcome, goal));

  const singles: (Candidate & { distance: number; met: readonly string[] })[] = [];
  for (const { change, smaller } of candidates(search)) {
    const alone = await run(change);
    if (alone === undefined) continue;
    const distance = sum(missed, (goal) => Math.max(0, alone.distanceOf(goal)));
    singles.push({ change, smaller, distance, met: metIn(alone) });
  }
  const pairs = singles
    .flatMap((a, i) => singles.slice(i + 1).map((b) => ({ a, b })))
    .filter(({ a, b }) => !shareKey(a.change.overrides, b.change.overrides));
  // The best change is tried with all others, then the second best. Alone, a change may do nothing because of the other trouble.
  const promising = sort(
    pairs,
    ({ a, b }) => Math.min(a.distance, b.distance),
    ({ a, b }) => a.distance + b.distance,
  );
  const helping = [];
  for (const { a, b } of promising.slice(0, own.isQuick ? PAIRS_MAX : SLOW_PAIRS_MAX)) {
    const outcome = await run(a.change, b.change);
    const met = metIn(outcome);
    const drawbacks = conditionsIn(a.change, b.change) + (outcome?.hasCaveat ? WARNING_WEIGHT : 0);
    const areBothNeeded = [a, b].every((single) => met.some((goal) => !single.met.includes(goal)));
    if (!areBothNeeded || !isImprovement(met)) continue;
    helping.push({ a, b, met, drawbacks });
    if (drawbacks === 0 && areAll(met)) break;
  }
  const best = least(helping, (x, y) => y.met.length - x.met.length || x.drawbacks - y.drawbacks);
  if (best === undefined) return;

  const isEnough = (outcome: TrialOutcome | undefined) =>
    best.met.every((goal) => metIn(outcome).includes(goal));
  const smallest = async ({ change, smaller }: Candidate, beside: Change) => {
    for (const variant of smaller) if (isEnough(await run(variant, beside))) return variant;
    return change;
  };
  const first = await smallest(best.a, best.b.change);
  const second = await smallest(best.b, first);
  if (await addLeastTogether(search, first, second, isEnough)) return;
  // Other seeds may confirm only that the pair halves the harm, or may leave a goal undecided.
  const isWorthTelling = (outcome: TrialOutcome) =>
    isImprovement(metIn(outcome)) ||
    (areAll(best.met) && missed.every((goal) => outcome.stateOf(goal) !== "missed"));
  await addLeastTogether(search, best.a.change, best.b.change, isWorthTelling);
}

const conditionsIn = (...changes: Change[]): number =>
  sum(changes, ({ condition }) => Number(condition !== undefined));

interface Candidate {
  readonly change: Change;
  /** Variants that may be enough, the smallest first. */
  readonly smaller: readonly Change[];
}

/** The settings that do no harm or spare requests, and the sizes of saturated parts. */
function candidates({ trials, scenario, list }: CureSearch): Candidate[] {
  const size = new Sizing(trials, scenario, list.own, list.isKept);
  const enlarged = (lever: Lever, factor: number): Change =>
    size.changeOf(
      { levers: [lever], factor },
      SMALLER_FACTORS.findLast((less) => less < factor),
    );
  return [
    ...[...list.partial, ...list.mixed].map((setting) => ({ change: setting, smaller: [] })),
    // Far more of a size may be needed, or may overload the next part.
    ...list.lacking.flatMap((lever) =>
      (advisedAmount(lever, MOST) > advisedAmount(lever, MORE) ? [MORE, MOST] : [MORE]).map((factor) => ({
        change: enlarged(lever, factor),
        smaller: SMALLER_FACTORS.filter((less) => less < factor).map((less) => enlarged(lever, less)),
      })),
    ),
  ];
}

/** Number of settings that are tried with fewer servers. */
const SETTINGS_MAX = 2;

/** If only more servers meet all goals, a setting that is no fix alone may save some of them. */
export async function addCheaper(search: CureSearch): Promise<void> {
  const { trials, scenario, list } = search;
  const { areAll } = list;
  const [only, other] = list.found.filter(({ cure }) => cure.condition === undefined && areAll(cure.goals));
  const [lever, second] = only?.way?.levers ?? [];
  if (!lever?.key.endsWith(".servers") || other || second || list.missed.length === 0) return;
  const bought = advisedAmount(lever, only?.way?.factor ?? 1) - lever.count;
  const settings = list.partial.filter(({ condition, isFeltByUsers }) => !condition && !isFeltByUsers);
  const before = list.found.length;
  for (const share of [1 / 4, 1 / 2].filter((one) => one * bought >= 1))
    for (const setting of settings.slice(0, SETTINGS_MAX)) {
      const to = lever.count + Math.floor(share * bought);
      const overrides = resizeOverrides(scenario, lever, to);
      const what = sizeEdit(scenario, lever, { ...sizeOf(lever, 1), to });
      const fewer = { what, overrides, cost: extraCost(scenario, lever, to) || undefined };
      if (list.found.length > before || !trials.hasRunsToSpare) return;
      const alone = await trials.runIfAffordable({
        overrides,
        k: list.own.trial.k,
        seeds: list.own.seedsAtLimit,
      });
      // A reader would take it that the fewer servers need the setting.
      if (alone && areAll(alone.goalsThatAre("kept"))) {
        if (list.add(alone, fewer, { place: only?.place ?? 0 }))
          list.found.splice(list.found.indexOf(only as Found), 1);
        return;
      }
      await addLeastTogether(search, setting, fewer, (outcome) => areAll(outcome.goalsThatAre("kept")));
    }
}
