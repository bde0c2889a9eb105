import { pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { billOf } from "../../scenario/bill.ts";
import { coarsestScale } from "../../scenario/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { SEEDS } from "../base-run.ts";
import { finestFor } from "../coarse-scale.ts";
import { brokenGoals, reducedHarms, type TrialOutcome } from "../outcome.ts";
import type { Overrides } from "../overrides.ts";
import { missingTimeouts } from "../setting-changes/blocking-calls.ts";
import type { SettingChange } from "../setting-changes/change.ts";
import {
  ALIKE,
  changesText,
  conditionsOf,
  leastFirst,
  type SettingFix,
  setsIfLonger,
  settingFixes,
  wayOf,
} from "../setting-changes/fixes.ts";
import { withGenerousTimeouts } from "../setting-changes/generous-timeouts.ts";
import { rejectionOf } from "../setting-changes/regression.ts";
import { MOST_ANSWERED_GOAL } from "../spared.ts";
import type { CureSearch } from "./cure-list.ts";
import { degradesForGood, HARMFUL_OTHERWISE, harmsQuietDay } from "./quiet-day.ts";

/** A quick search tries changes without a price at a scale that allows this many runs, and uses this share of all runs for them. */
const [FIRST_RUNS, FIRST_SHARE] = [6, 0.7];

/** Adds changes without a price to the list of cures. */
export async function findSettings(search: CureSearch, all: readonly SettingChange[]): Promise<void> {
  const { trials, scenario, list, coarse, isQuick } = search;
  if (list.open.length === 0 || all.length === 0) return;
  const { k: asked } = list.own.trial;
  // These searches take few runs, so a finer scale is affordable. A scale too coarse for a verdict would change queues and pools.
  const finer = isQuick
    ? finestFor(trials, Math.min(all.length + 1, FIRST_RUNS))
    : Math.max(asked, coarsestScale(scenario));
  const k = Math.min(coarse, finer);
  const [as] = (await trials.run([{ sets: [], k, seeds: 1 }])) as [TrialOutcome];
  list.compareWith(as);
  const affordable = Math.ceil(FIRST_SHARE * trials.runsLeftAt(k));
  const some =
    affordable >= all.length ? all : worstFaultFirst(all, await trials.result()).slice(0, affordable);
  for (const way of await settingFixes(trials, some, list.open, as, list)) {
    const [condition] = conditionsOf(way);
    // A change that halves the losses with one seed may not quite do so with the others.
    if (condition === undefined && way.goals.every((goal) => goal === MOST_ANSWERED_GOAL))
      list.sparing.push(way);
    const wanted = condition === undefined ? list.open : list.unmet;
    if (!way.goals.some((goal) => wanted.includes(goal))) continue;
    const isEnough = async (sets: Overrides) => {
      const [outcome] = (await trials.run([{ sets, k, seeds: 1 }])) as [TrialOutcome];
      return way.goals.every((goal) => list.isKept(outcome, goal));
    };
    const fitted = isQuick ? [way] : await leastFirst(way, isEnough);
    const variants = [
      ...(await withTimeouts(search, fitted, k)),
      ...(await generousFirst(search, way, k)),
      ...fitted,
    ];
    for (const variant of variants) {
      const { changes, sets } = variant;
      const [outcome] = (await trials.run([{ sets, k: asked, seeds: SEEDS }])) as [TrialOutcome];
      const kept = way.goals.filter((goal) => list.isKept(outcome, goal));
      // The last variant may leave a goal undecided, as long as it meets another goal.
      const isLast = variant === variants.at(-1) && kept.some((goal) => wanted.includes(goal));
      if (kept.length < way.goals.length && !isLast) continue;
      if (degradesForGood(outcome, await trials.result()) || (await harmsQuietDay(search, sets, k))) {
        for (const { what } of changes) list.noteOnTried(what, HARMFUL_OTHERWISE);
        continue;
      }
      const refuses = changes[0]?.refuses;
      const how = recordOf(search, variant, condition);
      const larger = (fitted.includes(variant) ? fitted.slice(fitted.indexOf(variant) + 1) : []).map(
        (one) => ({
          sets: one.sets,
          how: recordOf(search, one, condition),
        }),
      );
      const place = way.changes[0] === undefined ? 0 : all.indexOf(way.changes[0]);
      const isFeltByUsers = changes.some((change) => change.isFeltByUsers === true);
      const found = { place, isFeltByUsers, larger, setsIfLonger: setsIfLonger(variant) };
      if (list.add(outcome, how, found, refuses)) break;
      // Without a note, a change that helps with the first seed would be listed as useless.
      const harm = rejectionOf(list.own, outcome, refuses);
      if (harm !== undefined && way.changes.length === 1)
        list.noteOnTried(changesText(way.changes), harm, how.what);
    }
  }
  // The search has ended at a change that met the goals with the first seed. Other seeds may have rejected that change.
  const rest = all.filter(({ what }) => ![...list.tried].some((tried) => tried.startsWith(what)));
  if (list.left.length > 0 && !isQuick && rest.length < all.length) await findSettings(search, rest);
}

/** A fix as a cure records it, with its price. */
function recordOf(
  { trials, scenario, isQuick }: CureSearch,
  { changes, sets }: SettingFix,
  condition: string | undefined,
) {
  const refuses = changes[0]?.refuses;
  const cost = (billOf(trials.scenarioAt(sets))?.total ?? 0) - (billOf(scenario)?.total ?? 0);
  return {
    what: changesText(changes),
    ...(cost > 0 && { cost }),
    ...(condition && { condition }),
    ...(isQuick &&
      changes.some(({ less }) => less !== undefined && less.to > less.from + 1) && { isUntuned: true }),
    ...(refuses && { refuses: [...refuses] }),
  };
}

/** Fixes that leave threads blocked for good, with the time-outs that they lack. */
async function withTimeouts(
  { trials }: CureSearch,
  fixes: readonly SettingFix[],
  k: number,
): Promise<SettingFix[]> {
  const { sets = [] } = fixes.at(-1) ?? {};
  const timeouts = missingTimeouts(trials.scenarioAt(sets) as Scenario);
  const outcome = timeouts.length === 0 ? undefined : await trials.runIfAffordable({ sets, k, seeds: 1 });
  return outcome?.caveat === undefined
    ? []
    : fixes.map((fix) => ({ ...fix, ...wayOf([...fix.changes, ...timeouts]) }));
}

/** The variant of a fix with the longest time-out that meets its goals, and loses hardly more requests; none if only the tight one does. */
async function generousFirst(
  { trials, scenario, list }: CureSearch,
  fix: SettingFix,
  k: number,
): Promise<SettingFix[]> {
  const run = (sets: Overrides) => trials.runIfAffordable({ sets, k, seeds: 1 });
  for (const [place, change] of fix.changes.entries())
    for (const generous of withGenerousTimeouts(scenario, change, trials.scenarioAt(change.sets))) {
      const variant = { ...fix, ...wayOf(fix.changes.with(place, generous)) };
      const [tight, outcome] = [await run(fix.sets), await run(variant.sets)];
      if (tight === undefined || outcome === undefined) return [];
      const isAsGood =
        fix.goals.every((goal) => list.isKept(outcome, goal)) &&
        outcome.marginalGoals.every((goal) => tight.marginalGoals.includes(goal)) &&
        brokenGoals(tight, outcome).length === 0 &&
        reducedHarms(outcome, tight, ALIKE - 1).length === 0;
      if (isAsGood) return [variant];
    }
  return [];
}

/** Moves changes to the end that concern only the parts of faults with less harm than another one. */
function worstFaultFirst(all: readonly SettingChange[], { incidents = [] }: Result): SettingChange[] {
  const [worst = "", ...others] = new Set(
    incidents.toSorted((a, b) => (b.harm?.count ?? 0) - (a.harm?.count ?? 0)).map(({ part }) => part),
  );
  const concerns = ({ sets }: SettingChange, part: string) =>
    sets.some((set) => pathOf(set).split(".").includes(part));
  const isMinor = (change: SettingChange) =>
    !concerns(change, worst) && others.some((part) => concerns(change, part));
  return all.toSorted((a, b) => Number(isMinor(a)) - Number(isMinor(b)));
}
