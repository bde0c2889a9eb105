import { type Overrides, pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { addedCost } from "../../scenario/parameters/bill.ts";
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
import { type FixList, type FixSearch, unchangedAt } from "./fix-list.ts";
import { addIfSafe, degradesForGood, worsensQuietDay } from "./quiet-day.ts";
import {
  leastFirst,
  overridesIfLonger,
  overridesOf,
  SAME_EFFECT_RATIO_MAX,
  type SettingFix,
  settingFixes,
} from "./setting-fixes.ts";

/** A quick search tries settings at a scale that allows this many runs. */
const QUICK_RUNS = 6;
/** Share of the remaining runs that a quick search uses for settings. */
const QUICK_SHARE = 0.7;

/** The changes of settings that may help. They are made for the most work that measurements allow, so they are safe for less. */
export const safeSettings = (scenario: Scenario, result: Result): SettingChange[] =>
  settingChanges(workRangeOf(scenario)?.ends[1] ?? scenario, result);

/** The quick search: tries as many of these changes as the remaining events allow, and adds those that help, with their numbers as they are. */
export async function trySettings(search: FixSearch, changes: readonly SettingChange[]): Promise<void> {
  const { trials, list, coarse } = search;
  if (list.open.length === 0 || changes.length === 0) return;
  const k = Math.min(coarse, finestFor(trials, Math.min(changes.length + 1, QUICK_RUNS)));
  const unchanged = await unchangedAt(search, k);
  const candidates: SettingChange[] = changes.map((change) => ({
    ...change,
    isUntuned: hasSmallerValues(change),
  }));
  const affordableCount = Math.ceil(QUICK_SHARE * trials.runsLeftAt(k));
  const chosen =
    affordableCount >= candidates.length
      ? candidates
      : worstFaultFirst(candidates, list.result).slice(0, affordableCount);
  for (const fix of await settingFixes(trials, chosen, list.open, unchanged, list)) {
    noteIfOnlySparing(list, fix);
    if (isNeeded(list, fix))
      await addFirstConfirmed(search, fix, [fix.change], candidates.indexOf(fix.change), k);
  }
  if (list.open.length > 0) list.skipped += candidates.length - chosen.length;
}

const hasSmallerValues = ({ less: range }: SettingChange): boolean =>
  range !== undefined && range.to > range.from + 1;

/** The thorough search: tries these changes, and adds those that help, each with the smallest number that is enough. */
export async function tuneSettings(search: FixSearch, changes: readonly SettingChange[]): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  if (list.open.length === 0 || changes.length === 0) return;
  // These searches take few runs, so a finer scale is affordable. A scale too coarse for a verdict would change queues and pools.
  const k = Math.min(coarse, Math.max(list.own.trial.k, coarsestScale(scenario)));
  const unchanged = await unchangedAt(search, k);
  for (const fix of await settingFixes(trials, changes, list.open, unchanged, list)) {
    noteIfOnlySparing(list, fix);
    if (!isNeeded(list, fix)) continue;
    const values = await leastFirst(fix.change, async (overrides) => {
      const outcome = await trials.runOne({ overrides, k, seeds: 1 });
      return fix.goals.every((goal) => list.isKept(outcome, goal));
    });
    await addFirstConfirmed(search, fix, values, changes.indexOf(fix.change), k);
  }
  // `settingFixes` stops at a change that meets the goals with the first seed. If other seeds have rejected it, the search goes on with the rest.
  const untried = changes.filter((change) => !list.tried.has(change));
  if (list.left.length > 0 && untried.length < changes.length) await tuneSettings(search, untried);
}

/** Keeps a fix that meets no budget for `addUnconditional`. Even one that halves the errors with one seed may not quite do so with the others. */
function noteIfOnlySparing(list: FixList, fix: SettingFix): void {
  if (isUnconditional(fix.change) && fix.goals.every((goal) => goal === MOST_ANSWERED_GOAL))
    list.sparing.push(fix);
}

/** A fix with a condition is needed only for goals without any fix. One without a condition also replaces fixes that have one. */
function isNeeded(list: FixList, fix: SettingFix): boolean {
  const neededGoals = isUnconditional(fix.change) ? list.open : list.unmet;
  return fix.goals.some((goal) => neededGoals.includes(goal));
}

/**
 * Adds the first variant of a fix from scale 1/k that meets its goals with other seeds at the scenario's own scale, and has no drawback. The safest
 * variants come first: those with the timeouts that the fix lacks, then one with a more generous timeout, then the plain values.
 *
 * @param values the fix with its numbers to try, the smallest first
 * @param place the place of the fix in the order in which changes are tried
 */
async function addFirstConfirmed(
  search: FixSearch,
  fix: SettingFix,
  values: readonly SettingChange[],
  place: number,
  k: number,
): Promise<void> {
  const { trials, list } = search;
  const variants = [
    ...(await withTimeouts(search, values, k)),
    ...(await mostGenerousVariant(search, fix, k)),
    ...values,
  ];
  for (const variant of variants) {
    const overrides = overridesOf(variant);
    const outcome = await trials.runOne({ overrides, k: list.own.trial.k, seeds: SEEDS });
    const metGoals = fix.goals.filter((goal) => list.isKept(outcome, goal));
    // The last variant need not meet all goals of the fix, as long as it meets a needed one.
    const isAcceptedAsLast = variant === variants.at(-1) && isNeeded(list, { ...fix, goals: metGoals });
    if (metGoals.length < fix.goals.length && !isAcceptedAsLast) continue;

    const change = pricedChange(search, variant);
    if (degradesForGood(outcome, list.result) || (await worsensQuietDay(search, overrides, k))) {
      list.reject(outcome, change, [fix.change], { kind: "harmsQuietDay" });
      continue;
    }
    const largerValues = values.includes(variant) ? values.slice(values.indexOf(variant) + 1) : [];
    const details = {
      place,
      isFeltByUsers: variant.isFeltByUsers === true,
      larger: largerValues.map((value) => pricedChange(search, value)),
      overridesIfLonger: overridesIfLonger([variant]),
    };
    if (list.add(outcome, change, details)) return;
    list.reject(outcome, change, [fix.change]);
  }
}

const pricedChange = ({ trials }: FixSearch, change: SettingChange): Change =>
  withPrice(trials, { ...combined([change]), refuses: change.refuses });

/** A change with the amount that it adds to the scenario's bill. */
export function withPrice<Priced extends Change>(trials: Trials, change: Priced): Priced {
  const scenarioWith = (overrides: Overrides) => trials.scenarioAt(overrides) as Scenario;
  const cost = addedCost(scenarioWith([]), scenarioWith(change.overrides)) ?? 0;
  return cost > 0 ? { ...change, cost } : change;
}

/** If there is no fix without a condition, adds the change without one that avoids most errors. */
export async function addUnconditional(search: FixSearch): Promise<void> {
  const { trials, list } = search;
  if (!list.isAboutLosses) return;
  for (const { change } of list.sparing) {
    if (list.found.some(({ cure }) => cure.condition === undefined)) return;
    const outcome = await trials.runIfAffordable({
      overrides: overridesOf(change),
      k: list.own.trial.k,
      seeds: SEEDS,
    });
    if (outcome === undefined || degradesForGood(outcome, list.result)) continue;
    await addIfSafe(search, outcome, combined([change]), { place: 0 });
  }
}

/** The values of a fix with the timeouts that it lacks, if its run has a warning, such as one about blocked threads. Otherwise none. */
async function withTimeouts(
  { trials }: FixSearch,
  values: readonly SettingChange[],
  k: number,
): Promise<SettingChange[]> {
  const { overrides } = combined(values.slice(-1));
  const timeouts = missingTimeouts(trials.scenarioAt(overrides) as Scenario);
  if (timeouts.length === 0) return [];
  const outcome = await trials.runIfAffordable({ overrides, k, seeds: 1 });
  if (!outcome?.hasCaveat) return [];
  return values.map((value) => {
    const changes = [value, ...timeouts];
    return { ...value, ...combined(changes), overridesIfLonger: overridesIfLonger(changes) };
  });
}

/** The variant of a fix with the longest timeout that meets its goals, and has hardly more errors; none if only the tight timeout does. */
async function mostGenerousVariant(
  { trials, scenario, list }: FixSearch,
  { change, goals }: SettingFix,
  k: number,
): Promise<SettingChange[]> {
  const run = (variant: SettingChange) =>
    trials.runIfAffordable({ overrides: overridesOf(variant), k, seeds: 1 });
  for (const variant of withGenerousTimeouts(scenario, change, trials.scenarioAt(change.overrides))) {
    const tightRun = await run(change);
    const generousRun = await run(variant);
    if (tightRun === undefined || generousRun === undefined) return [];
    const isAsGood =
      goals.every((goal) => list.isKept(generousRun, goal)) &&
      generousRun.marginalGoals.every((goal) => tightRun.marginalGoals.includes(goal)) &&
      brokenGoals(tightRun, generousRun).length === 0 &&
      reducedImpacts(generousRun, tightRun, SAME_EFFECT_RATIO_MAX - 1).length === 0;
    if (isAsGood) return [variant];
  }
  return [];
}

/** Moves changes to the end that concern the component of a minor fault, but not that of the fault with the most impact. */
function worstFaultFirst(changes: readonly SettingChange[], { incidents = [] }: Result): SettingChange[] {
  const byImpact = incidents.toSorted((a, b) => (b.harm?.count ?? 0) - (a.harm?.count ?? 0));
  const [worstComponent = "", ...otherComponents] = new Set(byImpact.map(({ part }) => part));
  const concerns = ({ overrides }: SettingChange, component: string) =>
    overrides.some((override) => pathOf(override).split(".").includes(component));
  const isMinor = (change: SettingChange) =>
    !concerns(change, worstComponent) && otherComponents.some((component) => concerns(change, component));
  return changes.toSorted((a, b) => Number(isMinor(a)) - Number(isMinor(b)));
}
