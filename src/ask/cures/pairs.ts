import { least, sort, sum } from "d3-array";
import { isWithin } from "../../answer/findings/causes/tried.ts";
import { sizesText } from "../../answer/sizes-text.ts";
import type { Cure } from "../../result/cures.ts";
import { plainText } from "../../result/message.ts";
import { extraCost } from "../../scenario/levers.ts";
import { SEEDS } from "../base-run.ts";
import { resizeOverrides } from "../lacking.ts";
import type { TrialOutcome } from "../outcome.ts";
import { haveSameKeys, mergeOverrides, type Overrides, shareKey } from "../overrides.ts";
import type { SettingChange } from "../setting-changes/change.ts";
import { changesText } from "../setting-changes/fixes.ts";
import { isRegression } from "../setting-changes/regression.ts";
import { advisedAmount, type Lever, MORE, MOST, Sizing } from "../sizing.ts";
import { keptOrSpared, lossOf, MOST_ANSWERED_GOAL } from "../spared.ts";
import type { CureList, CureSearch, Found } from "./cure-list.ts";
import { harmsQuietDay } from "./quiet-day.ts";

export type Change = Pick<Cure, "what" | "more" | "set" | "cost" | "condition" | "isUntuned">;

export const wordsOf = ({ what, more }: Pick<Cure, "what" | "more">): string =>
  what ?? plainText(sizesText(more));

/** Adds two changes as one, if the goals that they meet together are worth it. */
export async function addTogether(
  search: CureSearch,
  first: Change,
  second: Change,
  isWorthIt: (outcome: TrialOutcome) => boolean,
): Promise<boolean> {
  const { trials, list, coarse, isQuick } = search;
  // A second change of the same key would need other words.
  if (shareKey(first.set, second.set)) return false;
  const meetsAll = (outcome: TrialOutcome) => list.areAll(outcome.goalsThatAre("kept")) && isWorthIt(outcome);
  for (const less of isQuick ? [] : lessThan(list, first))
    if (await addTogether(search, less, second, meetsAll)) return true;
  const sets = mergeOverrides(first.set, second.set);
  if (!trials.isValid(sets)) return false;
  const seeds = isQuick ? SEEDS : list.own.seedsAtLimit;
  const outcome = await trials.runIfAffordable({ sets, k: list.own.trial.k, seeds });
  if (outcome === undefined || !isWorthIt(outcome)) return false;
  if (await harmsQuietDay(search, sets, coarse)) return false;
  // A condition stands behind both changes, so the change that it is about comes second.
  const both = sort([first, second], (change) => conditionsIn(change));
  const condition = [...new Set(both.flatMap((one) => one.condition ?? []))].join(", and that ");
  const cost = sum(both, (one) => one.cost);
  return list.add(
    outcome,
    {
      what: changesText(both.map((one) => ({ what: wordsOf(one) }))),
      more: both.flatMap(({ more }) => more),
      ...(condition && { condition }),
      ...(cost > 0 && { cost }),
      ...(both.some(({ isUntuned }) => isUntuned) && { isUntuned: true }),
    },
    { place: -1 },
  );
}

/** The parts of a change, and a smaller size. Beside a second change, one of them may be enough. */
const lessThan = ({ found, partial, mixed }: CureList, change: Change): Change[] => [
  ...[...partial, ...mixed].map(asChange).filter((part) => isWithin(part, change)),
  ...found.flatMap(({ cure }) => (isSmaller(cure, change) ? cure : [])).slice(0, 1),
];

export const asChange = ({
  what,
  sets,
  condition,
}: Pick<SettingChange, "what" | "sets" | "condition">): Change => ({
  what,
  condition,
  more: [],
  set: [...sets],
});

/** Whether a change has the keys of another one, and less of each size. */
const isSmaller = (change: Change, than: Change): boolean =>
  change.more.length > 0 &&
  haveSameKeys(change.set, than.set) &&
  change.more.every(({ to }, i) => to < Number(than.more[i]?.to));

/** Maximum number of pairs that are tried if runs are quick, and otherwise. */
const [PAIRS_MAX, SLOW_PAIRS_MAX] = [40, 20];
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
    const sets = changes.map(({ set }) => set).reduce<Overrides>(mergeOverrides, []);
    return trials.isValid(sets) ? trials.runIfAffordable({ sets, k: own.trial.k, seeds: 1 }) : undefined;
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
    .filter(({ a, b }) => !shareKey(a.change.set, b.change.set));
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
    const drawbacks = conditionsIn(a.change, b.change) + (outcome?.caveat === undefined ? 0 : WARNING_WEIGHT);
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
  if (await addTogether(search, first, second, isEnough)) return;
  // Other seeds may confirm only that the pair halves the harm, or may leave a goal undecided.
  const isWorthTelling = (outcome: TrialOutcome) =>
    isImprovement(metIn(outcome)) ||
    (areAll(best.met) && missed.every((goal) => outcome.stateOf(goal) !== "missed"));
  await addTogether(search, best.a.change, best.b.change, isWorthTelling);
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
  const enlarged = (lever: Lever, factor: number): Change => ({
    ...size.recordOf(
      { levers: [lever], factor },
      SMALLER_FACTORS.findLast((less) => less < factor),
    ),
    set: [...size.setsOf([lever], factor)],
  });
  return [
    ...[...list.partial, ...list.mixed].map((setting) => ({ change: asChange(setting), smaller: [] })),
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
      const set = [...resizeOverrides(scenario, lever, to)];
      const more = [{ what: lever.what, isCounted: true, from: lever.count, to, tooFew: lever.count }];
      const what = scenario.services?.[lever.name ?? ""]?.scaling && `a minimum of ${wordsOf({ more })}`;
      const size = { more, ...(what && { what }) };
      if (list.found.length > before || !trials.hasRunsToSpare) return;
      const cost = extraCost(scenario, lever, to);
      const alone = await trials.runIfAffordable({
        sets: set,
        k: list.own.trial.k,
        seeds: list.own.seedsAtLimit,
      });
      // A reader would take it that the fewer servers need the setting.
      if (alone && areAll(alone.goalsThatAre("kept"))) {
        if (list.add(alone, { ...size, ...(cost && { cost }) }, { place: only?.place ?? 0 }))
          list.found.splice(list.found.indexOf(only as Found), 1);
        return;
      }
      await addTogether(search, asChange(setting), { ...size, set, cost }, (outcome) =>
        areAll(outcome.goalsThatAre("kept")),
      );
    }
}
