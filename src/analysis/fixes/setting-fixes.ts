import { sum } from "d3-array";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Drawback } from "../../result/schema/trials.ts";
import { combined, isUnconditional } from "../changes/change.ts";
import type { SettingChange } from "../changes/settings/change.ts";
import { type IsKept, MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { shareKey } from "../search/overrides.ts";
import type { Trials } from "../search/trials.ts";
import { drawbackOf, effectOf, isRegression, sellsLess } from "./drawbacks.ts";
import type { TriedChanges } from "./tried-changes.ts";

/** A free change that meets goals. */
export interface SettingFix {
  readonly change: SettingChange;
  readonly goals: readonly string[];
  /** Number of requests that remain unanswered, and of core requests among them. */
  readonly lost: number;
  readonly lostCore: number;
  /** Whether the fix meets a goal so narrowly that other seeds may miss the goal. */
  readonly isNarrow: boolean;
}

/** How a search judges changes, and where it records them. */
interface Records {
  readonly isKept: IsKept;
  readonly tried: TriedChanges;
}

/**
 * Changes that meet goals at some scale, most goals first, then in the given order. They are tried one after another until one meets all goals.
 * If that one has a condition, only changes without a condition are tried after it.
 * Changes without a condition that only spare some requests come last, without a goal.
 */
export async function settingFixes(
  trials: Trials,
  all: readonly SettingChange[],
  goals: readonly string[],
  as: TrialOutcome,
  { isKept, tried }: Records,
): Promise<SettingFix[]> {
  const keptIn = (outcome: TrialOutcome, refuses?: readonly string[]) =>
    isRegression(as, outcome, refuses) ? [] : goals.filter((goal) => isKept(outcome, goal));
  const missed = goals.filter((goal) => goal !== MOST_ANSWERED_GOAL);
  const ways: SettingFix[] = [];
  const isCured = () =>
    ways.some((way) => way.goals.length > 0 && missed.every((goal) => way.goals.includes(goal)));
  for (const change of all) {
    if (
      isCured() &&
      (!isUnconditional(change) || ways.some((way) => way.goals.length > 0 && isUnconditional(way.change)))
    )
      continue;
    if (!trials.isValid(change.overrides)) continue;
    const outcome = await trials.runOne({ overrides: change.overrides, k: as.trial.k, seeds: 1 });
    const kept = keptIn(outcome, change.refuses);
    const isOnlyMoved = kept.length > 0 && (await failsAlone(trials, change, as));
    // No count in the answer shows lower sales, so a reader would not know why such a change is in no fix.
    const isWorsening =
      kept.length === 0 && (goals.some((goal) => isKept(outcome, goal)) || sellsLess(as, outcome));
    const drawback: Drawback | undefined = isOnlyMoved
      ? { kind: "movesHarm" }
      : isWorsening
        ? drawbackOf(as, outcome, change.refuses)
        : undefined;
    tried.add({ change, k: as.trial.k, effect: effectOf(as, outcome, drawback) });
    if (isOnlyMoved) continue;
    const way = {
      change,
      goals: kept,
      lost: outcome.affectedCount("unanswered"),
      lostCore: outcome.lostCore,
      isNarrow: kept.some((goal) => outcome.isClose(goal)),
    };
    const isSafe = isUnconditional(change) && !isRegression(as, outcome);
    const isSparing = isSafe && way.lost < SPARED * as.affectedCount("unanswered") && !costsMore(as, outcome);
    const milder = ways.find((other) => isMilder(other, way));
    if (milder?.isNarrow && !way.isNarrow && kept.length === milder.goals.length)
      ways[ways.indexOf(milder)] = way;
    else if ((kept.length > 0 || isSparing) && milder === undefined) ways.push(way);
  }
  // Changes that only reduce losses are sorted by these.
  const lostBy = ({ goals: kept, lost }: SettingFix) =>
    kept.some((goal) => goal !== MOST_ANSWERED_GOAL) ? 0 : lost;
  const keptBy = ({ goals: kept }: SettingFix) => kept.filter((goal) => goal !== MOST_ANSWERED_GOAL).length;
  return ways.sort((a, b) => keptBy(b) - keptBy(a) || lostBy(a) - lostBy(b));
}

/** Whether a change only moves the impact to another time. */
export async function failsAlone(trials: Trials, { jobAlone }: SettingChange, as: TrialOutcome) {
  if (jobAlone === undefined) return false;
  const outcome = await trials.runIfAffordable({ overrides: jobAlone, k: as.trial.k, seeds: 1 });
  return outcome === undefined || outcome.goalsThatAre("missed").length > 0;
}

/** Beside a change with a condition, one without is worth telling if at most this share of the unanswered requests remains. */
const SPARED = 0.8;

/** Whether a change costs requests of some kinds more answers than all kinds together gain. */
function costsMore(before: TrialOutcome, after: TrialOutcome): boolean {
  const steps = Object.keys(after.replications[0]?.people?.unanswered ?? {});
  const moreLost = (step?: string) =>
    after.affectedCount("unanswered", step) - before.affectedCount("unanswered", step);
  return sum(steps, (step) => Math.max(0, moreLost(step))) > -moreLost();
}

/** Whether another value of the same settings changes less and has the same effect. */
const isMilder = (one: SettingFix, other: SettingFix): boolean =>
  overridesOf(one.change).every((set) => shareKey([set], overridesOf(other.change))) &&
  other.goals.every((goal) => one.goals.includes(goal)) &&
  one.lostCore <= SAME_EFFECT_RATIO_MAX * other.lostCore;

/** Two changes have the same effect if their numbers of unanswered requests differ by at most this factor. */
export const SAME_EFFECT_RATIO_MAX = 1.25;

/** The overrides of a change, without those that a later override replaces. */
export const overridesOf = (change: SettingChange): Overrides => combined([change]).overrides;

/** The overrides of changes in a disturbance that lasts longer. */
export const overridesIfLonger = (changes: readonly SettingChange[]): Overrides =>
  changes.map((change) => change.overridesIfLonger ?? change.overrides).reduce(mergeOverrides, []);

/** Precision of the smallest sufficient number, as a share of the range. */
const BRACKET_SHARE_MAX = 1 / 16;
/** If the smallest number is not confirmed, one larger by this factor is tried. */
const MORE = 1.2;

/** Variants of a change to confirm, in this order: with the smallest number that is enough at this scale, with a slightly larger one, and as it was found. */
export async function leastFirst(
  change: SettingChange,
  isEnough: (overrides: Overrides) => Promise<boolean>,
): Promise<SettingChange[]> {
  const { less } = change;
  if (less === undefined) return [change];
  let tooFew = less.from;
  let enough = less.to;
  while (enough - tooFew > Math.max(1, BRACKET_SHARE_MAX * (less.to - less.from))) {
    const between = Math.floor((tooFew + enough) / 2);
    if (await isEnough(overridesOf(less.at(between)))) enough = between;
    else tooFew = between;
  }
  const more = Math.ceil(MORE * enough);
  return [...(enough < less.to ? [less.at(enough)] : []), ...(more < less.to ? [less.at(more)] : []), change];
}
