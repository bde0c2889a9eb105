import type { Overrides } from "../../result/override-path.ts";
import { pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { billOf } from "../../scenario/parameters/bill.ts";
import { coarsestScale } from "../../scenario/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { workRangeOf } from "../../scenario/services/work-range.ts";
import { type Change, combined, isUnconditional } from "../changes/change.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";
import type { SettingChange } from "../changes/settings/change.ts";
import { settingChanges } from "../changes/settings/changes.ts";
import { withGenerousTimeouts } from "../changes/settings/generous-timeouts.ts";
import { SEEDS } from "../search/base-run.ts";
import { finestFor } from "../search/coarse-scale.ts";
import { MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { brokenGoals, reducedImpacts } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";
import { type FixSearch, unchangedAt } from "./fix-list.ts";
import { addIfSafe, degradesForGood, worsensQuietDay } from "./quiet-day.ts";
import {
  leastFirst,
  overridesIfLonger,
  overridesOf,
  SAME_EFFECT_RATIO_MAX,
  type SettingFix,
  settingFixes,
} from "./setting-fixes.ts";

/** A quick search tries changes without a price at a scale that allows this many runs. */
const FIRST_RUNS = 6;
/** Share of all runs that a quick search uses for changes without a price. */
const FIRST_SHARE = 0.7;

/** The settings that may help. Timeouts and queues for the most work that measurements allow are safe for less. */
export const safeSettings = (scenario: Scenario, result: Result): SettingChange[] =>
  settingChanges(workRangeOf(scenario)?.ends[1] ?? scenario, result);

/** Returns the values of a fix that are worth confirming, the smallest first. */
type Fit = (way: SettingFix) => Promise<SettingChange[]>;

/** Adds changes without a price as they are, as many as the remaining events allow. */
export async function trySettings(search: FixSearch, all: readonly SettingChange[]): Promise<void> {
  const { trials, list, coarse } = search;
  if (list.open.length === 0 || all.length === 0) return;
  const k = Math.min(coarse, finestFor(trials, Math.min(all.length + 1, FIRST_RUNS)));
  const as = await unchangedAt(search, k);
  const untuned = all.map((one) => ({
    ...one,
    isUntuned: one.less !== undefined && one.less.to > one.less.from + 1,
  }));
  const affordable = Math.ceil(FIRST_SHARE * trials.runsLeftAt(k));
  const some =
    affordable >= all.length ? untuned : worstFaultFirst(untuned, list.result).slice(0, affordable);
  for (const way of await settingFixes(trials, some, list.open, as, list))
    await confirm(search, way, untuned, k, async () => [way.change]);
  if (list.open.length > 0) list.skipped += all.length - some.length;
}

/** Adds changes without a price, each with the smallest number that is enough. */
export async function tuneSettings(search: FixSearch, all: readonly SettingChange[]): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  if (list.open.length === 0 || all.length === 0) return;
  // These searches take few runs, so a finer scale is affordable. A scale too coarse for a verdict would change queues and pools.
  const k = Math.min(coarse, Math.max(list.own.trial.k, coarsestScale(scenario)));
  const smallestFirst: Fit = (way) =>
    leastFirst(way.change, async (overrides) => {
      const outcome = await trials.runOne({ overrides, k, seeds: 1 });
      return way.goals.every((goal) => list.isKept(outcome, goal));
    });
  for (const way of await settingFixes(trials, all, list.open, await unchangedAt(search, k), list))
    await confirm(search, way, all, k, smallestFirst);
  // The search has ended at a change that met the goals with the first seed. Other seeds may have rejected that change.
  const rest = all.filter((change) => !list.tried.has(change));
  if (list.left.length > 0 && rest.length < all.length) await tuneSettings(search, rest);
}

/** Adds the first variant of a fix from scale 1/k that holds at the scenario's own scale, and has no drawback. */
async function confirm(
  search: FixSearch,
  way: SettingFix,
  all: readonly SettingChange[],
  k: number,
  valuesOf: Fit,
): Promise<void> {
  const { trials, list } = search;
  const isPlain = isUnconditional(way.change);
  // A change that halves the losses with one seed may not quite do so with the others.
  if (isPlain && way.goals.every((goal) => goal === MOST_ANSWERED_GOAL)) list.sparing.push(way);
  const wanted = isPlain ? list.open : list.unmet;
  if (!way.goals.some((goal) => wanted.includes(goal))) return;
  const fitted = await valuesOf(way);
  const variants = [
    ...(await withTimeouts(search, fitted, k)),
    ...(await generousFirst(search, way, k)),
    ...fitted,
  ];
  for (const variant of variants) {
    const overrides = overridesOf(variant);
    const outcome = await trials.runOne({ overrides, k: list.own.trial.k, seeds: SEEDS });
    const kept = way.goals.filter((goal) => list.isKept(outcome, goal));
    // The last variant may leave a goal undecided, as long as it meets another goal.
    const isLast = variant === variants.at(-1) && kept.some((goal) => wanted.includes(goal));
    if (kept.length < way.goals.length && !isLast) continue;
    const change = pricedChange(search, variant);
    if (degradesForGood(outcome, list.result) || (await worsensQuietDay(search, overrides, k))) {
      list.reject(outcome, change, [way.change], { kind: "harmsQuietDay" });
      continue;
    }
    const larger = fitted.includes(variant) ? fitted.slice(fitted.indexOf(variant) + 1) : [];
    const details = {
      place: all.indexOf(way.change),
      isFeltByUsers: variant.isFeltByUsers === true,
      larger: larger.map((one) => pricedChange(search, one)),
      overridesIfLonger: overridesIfLonger([variant]),
    };
    if (list.add(outcome, change, details)) return;
    list.reject(outcome, change, [way.change]);
  }
}

const pricedChange = ({ trials }: FixSearch, change: SettingChange): Change =>
  withPrice(trials, { ...combined([change]), refuses: change.refuses });

/** A change with the amount that it adds to the scenario's bill. */
export function withPrice<One extends Change>(trials: Trials, change: One): One {
  const totalWith = (overrides: Overrides) => billOf(trials.scenarioAt(overrides))?.total ?? 0;
  const cost = totalWith(change.overrides) - totalWith([]);
  return cost > 0 ? { ...change, cost } : change;
}

/** If there is no cure without a condition, adds the change without one that spares most requests. */
export async function addUnconditional(search: FixSearch): Promise<void> {
  const { trials, list } = search;
  const { found, sparing, own } = list;
  for (const { change } of list.isAboutLosses ? sparing : []) {
    if (found.some(({ cure }) => cure.condition === undefined)) return;
    const outcome = await trials.runIfAffordable({
      overrides: overridesOf(change),
      k: own.trial.k,
      seeds: SEEDS,
    });
    if (outcome === undefined || degradesForGood(outcome, list.result)) continue;
    await addIfSafe(search, outcome, combined([change]), { place: 0 });
  }
}

/** Fixes that leave threads blocked for good, with the timeouts that they lack. */
async function withTimeouts(
  { trials }: FixSearch,
  fixes: readonly SettingChange[],
  k: number,
): Promise<SettingChange[]> {
  const { overrides } = combined(fixes.slice(-1));
  const timeouts = missingTimeouts(trials.scenarioAt(overrides) as Scenario);
  const outcome =
    timeouts.length === 0 ? undefined : await trials.runIfAffordable({ overrides, k, seeds: 1 });
  if (!outcome?.hasCaveat) return [];
  return fixes.map((fix) => {
    const changes = [fix, ...timeouts];
    return { ...fix, ...combined(changes), overridesIfLonger: overridesIfLonger(changes) };
  });
}

/** The variant of a fix with the longest timeout that meets its goals, and loses hardly more requests; none if only the tight one does. */
async function generousFirst(
  { trials, scenario, list }: FixSearch,
  { change, goals }: SettingFix,
  k: number,
): Promise<SettingChange[]> {
  const run = (one: SettingChange) => trials.runIfAffordable({ overrides: overridesOf(one), k, seeds: 1 });
  for (const generous of withGenerousTimeouts(scenario, change, trials.scenarioAt(change.overrides))) {
    const tight = await run(change);
    const outcome = await run(generous);
    if (tight === undefined || outcome === undefined) return [];
    const isAsGood =
      goals.every((goal) => list.isKept(outcome, goal)) &&
      outcome.marginalGoals.every((goal) => tight.marginalGoals.includes(goal)) &&
      brokenGoals(tight, outcome).length === 0 &&
      reducedImpacts(outcome, tight, SAME_EFFECT_RATIO_MAX - 1).length === 0;
    if (isAsGood) return [generous];
  }
  return [];
}

/** Moves changes to the end that concern only the parts of faults with less impact than another one. */
function worstFaultFirst(all: readonly SettingChange[], { incidents = [] }: Result): SettingChange[] {
  const [worst = "", ...others] = new Set(
    incidents.toSorted((a, b) => (b.harm?.count ?? 0) - (a.harm?.count ?? 0)).map(({ part }) => part),
  );
  const concerns = ({ overrides }: SettingChange, part: string) =>
    overrides.some((set) => pathOf(set).split(".").includes(part));
  const isMinor = (change: SettingChange) =>
    !concerns(change, worst) && others.some((part) => concerns(change, part));
  return all.toSorted((a, b) => Number(isMinor(a)) - Number(isMinor(b)));
}
