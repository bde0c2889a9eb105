/** Decides which fixes are shown, and in which order. It needs no further run. */

import { sort, sum } from "d3-array";
import { isWithin } from "../../findings/causes/tried.ts";
import { errorsIn } from "../../result/derived/evidence.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { figureHas } from "../../result/figures/budget-figures.ts";
import type { Caveat } from "../../result/figures/figure.ts";
import type { ServiceWork } from "../../scenario/parts/services.ts";
import { outageEffectsOf } from "../../scenario/reasoning/flow/silence.ts";
import { isUnconditional, sizesOf } from "../changes/change.ts";
import { isSameCondition } from "../changes/condition.ts";
import { partsHit } from "../changes/settings/disturbed-parts.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import { haveSameKeys } from "../search/overrides.ts";
import { type FixList, type FixSearch, type Found, leavesOverload } from "./fix-list.ts";

/** Share of the errors that a fix may leave to be as good as one that meets the goals. */
const NEARLY = 0.2;
/** If more than this share of the errors hit requests that do not need the failed component, fixes are judged by these requests. */
const COLLATERAL_SHARE = 0.2;

type Search = Pick<FixSearch, "scenario" | "list">;

/** The fixes that no other fix makes needless, best first. */
export function shortlist(search: Search): Found[] {
  const allFixes = search.list.found;
  const merit = meritIn(search);
  // Beside a fix with worth, nobody needs a change that endangers more goals than it meets.
  const hasWorthyFix = allFixes.some((fix) => merit(fix).worth > 0);
  const useful = allFixes
    .filter((fix) => !allFixes.some((other) => makesNeedless(other, fix)))
    .filter((fix) => !hasWorthyFix || merit(fix).worth >= 0);
  const sorted = ranked(search, useful);
  return sorted.filter((fix, i) => !sorted.slice(0, i).some((earlier) => isRepeatOf(earlier, fix)));
}

/** Fixes by their merit. Among equals, those that fit only this disturbance come last, and the others keep the order in which they were tried. */
export function ranked(search: Search, fixes: readonly Found[]): Found[] {
  const merit = meritIn(search);
  return sort(
    fixes,
    (fix) => -merit(fix).worth,
    (fix) => merit(fix).drawbacks,
    (fix) => merit(fix).errors,
    (fix) => merit(fix).late,
    ({ cure }) => Number(cure.fitsOnlyThis === true || cure.backfires !== undefined),
    (fix) => placeOf(fix, search.list.found),
  );
}

/** The fixes that meet all missed goals without a condition. */
const completeFixes = ({ found: fixes, missed }: FixList): Found[] =>
  fixes.filter((fix) => !hasCondition(fix) && fix.cure.goals.length === missed.length);

const hasCondition = ({ cure }: Found): boolean => cure.condition !== undefined;

const enlargesSizes = ({ cure }: Found): boolean => cure.more.length > 0;

const isFreeResize = ({ change }: Found): boolean => change.sizes !== undefined && !change.isPurchase;

const meetsGoalsOf = (fix: Found, other: Found): boolean =>
  other.cure.goals.every((goal) => fix.cure.goals.includes(goal));

/** Whether `other` has no clearly lower impact than `fix`. */
const isAsGoodAs = (fix: Found, other: Found): boolean =>
  reducedImpacts(fix.outcome, other.outcome).length === 0;

/** Tells whether a fix without a condition avoids nearly all errors. It then ranks like one that meets the goals. */
function nearlyEnoughTest(search: Search): (fix: Found) => boolean {
  const { own: unchanged, missed, isAboutLosses } = search.list;
  const errorsIn = avoidableErrorCounter(search);
  const complete = completeFixes(search.list);
  // Nothing beats larger pools or limits that meet all goals.
  const areFreeSizesEnough = missed.length > 0 && complete.some(isFreeResize);
  if (areFreeSizesEnough || !isAboutLosses || errorsIn(unchanged) === 0) return () => false;
  const isEnoughFree = complete.some(({ cure }) => cure.cost === undefined);
  return (fix) => {
    // Nobody pays for nearly enough, if enough is free.
    if (hasCondition(fix) || (isEnoughFree && fix.cure.cost !== undefined)) return false;
    if (complete.length > 0 && enlargesSizes(fix)) return false;
    return errorsIn(fix.outcome) <= NEARLY * errorsIn(unchanged);
  };
}

/**
 * Counts the errors that a fix can avoid without a condition. If a fault has hit a service, and many requests that do not need it failed as well,
 * only these count.
 */
function avoidableErrorCounter({ scenario, list }: Search): (outcome: TrialOutcome) => number {
  const outageEffects = [...partsHit(scenario)].map(outageEffectsOf(scenario));
  const independentTypes = Object.entries(scenario.requests ?? {})
    .filter(([, { does }]) =>
      outageEffects.every((effectOn) => effectOn(does as readonly ServiceWork[]).needed === 0),
    )
    .map(([requestType]) => requestType);
  const allErrors = (outcome: TrialOutcome) => outcome.affectedCount("unanswered");
  const collateralErrors = (outcome: TrialOutcome) =>
    sum(independentTypes, (type) => outcome.affectedCount("unanswered", type));
  const isMuchCollateral =
    outageEffects.length > 0 && collateralErrors(list.own) > COLLATERAL_SHARE * allErrors(list.own);
  return isMuchCollateral ? collateralErrors : allErrors;
}

/** What fixes are sorted by, the most important first. */
interface Merit {
  /** The number of goals that a fix meets, less the number that it endangers. */
  readonly worth: number;
  readonly drawbacks: number;
  /** The errors and late messages that remain. They count only for a fix without worth, and are otherwise 0. */
  readonly errors: number;
  readonly late: number;
}

function meritIn(search: Search): (fix: Found) => Merit {
  const isNearlyEnough = nearlyEnoughTest(search);
  return (fix) => meritOf(search.list, fix, isNearlyEnough(fix));
}

function meritOf({ own: unchanged, missed }: FixList, fix: Found, isNearlyEnough: boolean): Merit {
  const { cure: record, outcome } = fix;
  const noLongerMet = unchanged.goalsThatAre("kept").filter((goal) => outcome.stateOf(goal) !== "kept");
  const nowMissed = unchanged
    .goalsThatAre("borderline")
    .filter((goal) => outcome.missedInRun.includes(goal) && !unchanged.missedInRun.includes(goal));
  const metCount = isNearlyEnough ? missed.length : record.goals.length;
  const worth = metCount - noLongerMet.length - nowMissed.length;
  const drawbacks = Number(fix.hasDrawback === true) + Number(onlyShiftsErrors(unchanged, fix));
  if (worth > 0) return { worth, drawbacks, errors: 0, late: 0 };
  const missesLateness = missed.some((goal) => figureHas(unchanged.budgetOf(goal), "about", "messages"));
  const late = missesLateness ? outcome.affectedCount("late") : 0;
  return { worth, drawbacks, errors: outcome.affectedCount("unanswered"), late };
}

/** Whether some request type has clearly more errors, while core requests as a whole have not clearly fewer. */
function onlyShiftsErrors(unchanged: TrialOutcome, { cure: record, outcome }: Found): boolean {
  const { k } = unchanged.trial;
  if (isClearlyMore(unchanged.lostCore, outcome.lostCore, k)) return false;
  return Object.entries(record.evidence.people?.unanswered ?? {}).some(([requestType, errors]) =>
    isClearlyMore(errors, unchanged.affectedCount("unanswered", requestType), k),
  );
}

/** The place of a fix in the order in which changes are tried. In two cases it moves half a place before another fix. */
function placeOf(fix: Found, allFixes: readonly Found[]): number {
  // A combination may meet one more goal on latency by failing requests. Its part without these errors comes first.
  const worseCombination = allFixes.find(
    ({ cure }) =>
      isWithin(fix.cure, cure) && isClearlyMore(errorsIn(cure), errorsIn(fix.cure), fix.outcome.trial.k),
  );
  if (worseCombination !== undefined) return Math.min(fix.place, worseCombination.place - 0.5);
  if (!isFreeResize(fix) || hasCondition(fix)) return fix.place;
  // Larger sizes that are free come before changes that users feel.
  const feltFixes = allFixes.filter(({ change }) => change.isFeltByUsers);
  return Math.min(fix.place, ...feltFixes.map(({ place }) => place - 0.5));
}

const makesNeedless = (fix: Found, other: Found): boolean =>
  replacesPurchase(fix, other) || isBetterValue(fix, other) || endsOverload(fix, other);

/** Whether a setting, or a smaller number of the same servers, does all that a purchase does, without a condition or a warning. */
function replacesPurchase(fix: Found, purchase: Found): boolean {
  const { change, outcome } = purchase;
  if (change.sizes === undefined || !change.isPurchase || hasCondition(fix) || doubtsAbout(fix).length > 0)
    return false;
  // A purchase that meets all goals is worth knowing as an alternative. So is one that avoids all errors, beside a fix that meets no goal.
  if (outcome.goalsThatAre("kept").length >= outcome.readings.size) return false;
  if (fix.cure.goals.length === 0 && outcome.affectedCount("unanswered") === 0) return false;
  const buysLess = sizesOf(fix.change).every((smaller) =>
    sizesOf(purchase.change).some(({ key, size }) => key === smaller.key && smaller.size.to < size.to),
  );
  return buysLess && meetsGoalsOf(fix, purchase) && isAsGoodAs(fix, purchase);
}

/** Whether a fix gives the same settings values that do more, or as much without a condition. A reader would take the two for different settings. */
function isBetterValue(fix: Found, other: Found): boolean {
  if (fix.change.sizes || other.change.sizes || !isVariantOf(other, fix)) return false;
  if (isSameCondition(fix.change.condition, other.change.condition))
    return errorsIn(fix.cure) < errorsIn(other.cure);
  return isUnconditional(fix.change) && errorsIn(fix.cure) <= errorsIn(other.cure);
}

/** Whether a fix changes the same keys as another one, and meets no further goal. */
const isVariantOf = (fix: Found, other: Found): boolean =>
  haveSameKeys(fix.cure.set, other.cure.set) && meetsGoalsOf(other, fix);

/** Whether a fix meets the goals of larger sizes that leave an overload, and has fewer errors and no warning. */
const endsOverload = (fix: Found, other: Found): boolean =>
  leavesOverload(other) &&
  !hasCondition(fix) &&
  !fix.outcome.hasCaveat &&
  meetsGoalsOf(fix, other) &&
  reducedImpacts(other.outcome, fix.outcome).includes("unanswered");

/** Whether a fix only gives the keys of an earlier fix other values, and gains nothing. A smaller purchase is a gain, and so is a lesser condition. */
function isRepeatOf(earlier: Found, fix: Found): boolean {
  if (!isVariantOf(fix, earlier) || !isAsGoodAs(earlier, fix)) return false;
  const buysLess =
    fix.change.isPurchase && fix.cure.more.some(({ to }, i) => to < Number(earlier.cure.more[i]?.to));
  return (
    !buysLess && (!hasCondition(earlier) || isSameCondition(earlier.change.condition, fix.change.condition))
  );
}

/** The kinds of warnings about the goals that a fix meets. Warnings that a goal may be missed are dropped if a goal is missed, or a backlog grows. */
function doubtsAbout({ cure: record, outcome }: Found): Caveat["kind"][] {
  const { goals, closeGoals = [], unconfirmedGoals = [] } = record;
  if (goals.length + closeGoals.length + unconfirmedGoals.length === 0) return [];
  const showsProblem = outcome.unsettled !== undefined || outcome.missedInRun.length > 0;
  if (!showsProblem) return outcome.doubts;
  return outcome.doubts.filter((kind) => kind !== "saturated" && kind !== "untested");
}
