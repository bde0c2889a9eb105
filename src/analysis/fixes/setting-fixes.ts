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

/** Two changes have the same effect if their numbers of unanswered requests differ by at most this factor. */
export const SAME_EFFECT_RATIO_MAX = 1.25;

/** A change that meets no goal is still worth reporting if less than this share of the unanswered requests remains. */
const REMAINING_SHARE_MAX = 0.8;

/** A change of a setting that helped in one run. It costs nothing. */
export interface SettingFix {
  readonly change: SettingChange;
  /** The goals that it meets. Empty if it only reduces the number of unanswered requests. */
  readonly goals: readonly string[];
  /** Number of requests that remain unanswered, and of core requests among them. */
  readonly lost: number;
  readonly lostCore: number;
  /** Whether the fix meets a goal so narrowly that other seeds may miss the goal. */
  readonly isNarrow: boolean;
}

/** What the run of one change shows. */
type Verdict =
  | { readonly kind: "meetsGoals"; readonly goals: readonly string[] }
  | { readonly kind: "reducesErrors" | "movesImpact" | "doesNotHelp" };

/**
 * Runs changes of settings one after another, and returns those that help, the best first. `tried` records every change that was run.
 *
 * @param unchanged the run without changes, at the scale at which the changes are to be run
 */
export async function settingFixes(
  trials: Trials,
  changes: readonly SettingChange[],
  goals: readonly string[],
  unchanged: TrialOutcome,
  { isKept, tried }: { readonly isKept: IsKept; readonly tried: TriedChanges },
): Promise<SettingFix[]> {
  const scale = unchanged.trial.k;
  const fixes: SettingFix[] = [];
  for (const change of changes) {
    if (isNeedless(change, fixes, goals) || !trials.isValid(change.overrides)) continue;
    const outcome = await trials.runOne({ overrides: change.overrides, k: scale, seeds: 1 });
    const metGoals = goals.filter((goal) => isKept(outcome, goal));
    const verdict = await verdictOn(trials, change, metGoals, unchanged, outcome);

    let drawback: Drawback | undefined;
    if (verdict.kind === "movesImpact") drawback = { kind: "movesHarm" };
    // A drawback explains why a promising change is not advised. Lower sales need one, too, because no count in the output shows them.
    else if (metGoals.length > 0 || sellsLess(unchanged, outcome))
      drawback = drawbackOf(unchanged, outcome, change.refuses);
    tried.add({ change, k: scale, effect: effectOf(unchanged, outcome, drawback) });

    if (verdict.kind === "meetsGoals") addUnlessRedundant(fixes, fixOf(change, outcome, verdict.goals));
    if (verdict.kind === "reducesErrors") addUnlessRedundant(fixes, fixOf(change, outcome, []));
  }
  return fixes.sort(compareFixes);
}

/** Once a fix meets all goals, the search only looks for a fix without a condition, and only until it has one. */
function isNeedless(change: SettingChange, fixes: readonly SettingFix[], goals: readonly string[]): boolean {
  const fixesWithGoals = fixes.filter((fix) => fix.goals.length > 0);
  const areAllMet = fixesWithGoals.some((fix) =>
    budgetGoals(goals).every((goal) => fix.goals.includes(goal)),
  );
  if (!areAllMet) return false;
  return !isUnconditional(change) || fixesWithGoals.some((fix) => isUnconditional(fix.change));
}

/** The goals that stand for budgets of the scenario, without the search's own aim to halve the impact. */
const budgetGoals = (goals: readonly string[]): string[] =>
  goals.filter((goal) => goal !== MOST_ANSWERED_GOAL);

async function verdictOn(
  trials: Trials,
  change: SettingChange,
  metGoals: readonly string[],
  unchanged: TrialOutcome,
  changed: TrialOutcome,
): Promise<Verdict> {
  if (metGoals.length > 0 && !isRegression(unchanged, changed, change.refuses)) {
    if (await failsAlone(trials, change, unchanged)) return { kind: "movesImpact" };
    return { kind: "meetsGoals", goals: metGoals };
  }
  const isSafe = isUnconditional(change) && !isRegression(unchanged, changed);
  return { kind: isSafe && reducesErrors(unchanged, changed) ? "reducesErrors" : "doesNotHelp" };
}

/** Whether a change moves a job that misses a goal even without other traffic. Such a change only moves the impact to another time. */
export async function failsAlone(trials: Trials, { jobAlone }: SettingChange, unchanged: TrialOutcome) {
  if (jobAlone === undefined) return false;
  const outcome = await trials.runIfAffordable({ overrides: jobAlone, k: unchanged.trial.k, seeds: 1 });
  return outcome === undefined || outcome.goalsThatAre("missed").length > 0;
}

/** Whether clearly fewer requests are unanswered, and this net gain is at least what other request types lose. */
function reducesErrors(unchanged: TrialOutcome, changed: TrialOutcome): boolean {
  const errorsBefore = unchanged.affectedCount("unanswered");
  const errorsAfter = changed.affectedCount("unanswered");
  const requestTypes = Object.keys(changed.replications[0]?.people?.unanswered ?? {});
  const addedErrors = sum(requestTypes, (type) =>
    Math.max(0, changed.affectedCount("unanswered", type) - unchanged.affectedCount("unanswered", type)),
  );
  return errorsAfter < REMAINING_SHARE_MAX * errorsBefore && addedErrors <= errorsBefore - errorsAfter;
}

const fixOf = (change: SettingChange, outcome: TrialOutcome, goals: readonly string[]): SettingFix => ({
  change,
  goals,
  lost: outcome.affectedCount("unanswered"),
  lostCore: outcome.lostCore,
  isNarrow: goals.some((goal) => outcome.isClose(goal)),
});

/** Of two values of a setting with the same effect, the earlier and milder one stays, unless only the later one meets its goals clearly. */
function addUnlessRedundant(fixes: SettingFix[], fix: SettingFix): void {
  const milderFix = fixes.find((earlier) => hasSameEffect(earlier, fix));
  if (milderFix === undefined) fixes.push(fix);
  else if (milderFix.isNarrow && !fix.isNarrow && fix.goals.length === milderFix.goals.length)
    fixes[fixes.indexOf(milderFix)] = fix;
}

/** Whether an earlier fix changes only settings that a later fix changes, too, and does about as well. */
const hasSameEffect = (earlier: SettingFix, later: SettingFix): boolean =>
  overridesOf(earlier.change).every((override) => shareKey([override], overridesOf(later.change))) &&
  later.goals.every((goal) => earlier.goals.includes(goal)) &&
  earlier.lostCore <= SAME_EFFECT_RATIO_MAX * later.lostCore;

/** Most budgets first. Fixes that meet no budget are sorted by the unanswered requests that remain. */
function compareFixes(a: SettingFix, b: SettingFix): number {
  const countOfA = budgetGoals(a.goals).length;
  const countOfB = budgetGoals(b.goals).length;
  return countOfA === 0 && countOfB === 0 ? a.lost - b.lost : countOfB - countOfA;
}

/** The overrides of a change, without those that a later override replaces. */
export const overridesOf = (change: SettingChange): Overrides => combined([change]).overrides;

/** The overrides of changes in a disturbance that lasts longer. */
export const overridesIfLonger = (changes: readonly SettingChange[]): Overrides =>
  changes.map((change) => change.overridesIfLonger ?? change.overrides).reduce(mergeOverrides, []);

/** Precision of the smallest sufficient number, as a share of the range. */
const BRACKET_SHARE_MAX = 1 / 16;
/** If the smallest number is not confirmed, one larger by this factor is tried. */
const MARGIN_FACTOR = 1.2;

/**
 * Finds by bisection the smallest number, such as a count of spare servers, with which a change is enough. Returns the variants to confirm, in this
 * order: with that number, with a slightly larger one, and the change as it was found.
 */
export async function leastFirst(
  change: SettingChange,
  isEnough: (overrides: Overrides) => Promise<boolean>,
): Promise<SettingChange[]> {
  const range = change.less;
  if (range === undefined) return [change];
  const precision = Math.max(1, BRACKET_SHARE_MAX * (range.to - range.from));
  let tooFew = range.from;
  let enough = range.to;
  while (enough - tooFew > precision) {
    const middle = Math.floor((tooFew + enough) / 2);
    if (await isEnough(overridesOf(range.at(middle)))) enough = middle;
    else tooFew = middle;
  }
  const smallerCounts = [enough, Math.ceil(MARGIN_FACTOR * enough)].filter((count) => count < range.to);
  return [...smallerCounts.map((count) => range.at(count)), change];
}
