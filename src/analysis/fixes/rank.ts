/** Decides which fixes are shown, and in which order. It needs no further run. */

import { groups, sum } from "d3-array";
import { isWithin } from "../../findings/causes/tried.ts";
import { errorsIn } from "../../result/derived/evidence.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { isClearlyMore } from "../../result/derived/significance.ts";
import type { Caveat } from "../../result/figures/figure.ts";
import { outageEffectsOf } from "../../scenario/flow/silence.ts";
import type { ServiceWork } from "../../scenario/parts/services.ts";
import { isUnconditional, sizesOf } from "../changes/change.ts";
import { isSameCondition } from "../changes/condition.ts";
import { partsHit } from "../changes/settings/disturbed-parts.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import { haveSameKeys, keyOf } from "../search/overrides.ts";
import type { FixList, FixSearch, Found } from "./fix-list.ts";
import { isUnpaid, type ResizeFix } from "./sizing.ts";

/** Share of the errors that a setting may leave to be as good as one that meets the goals. */
const NEARLY = 0.2;
/** Share of the errors that a larger size may leave. It is lower, because a size costs money. */
export const NEARLY_PAID = 0.15;
/** If more than this share of the errors hit requests that do not need the failed component, fixes are judged by these requests. */
const COLLATERAL_SHARE = 0.2;

export interface Ranking {
  /** The fixes that no other fix makes needless, best first. */
  shortlist(): Found[];
  /** The order after the stress tests. Among fixes of equal merit, those that fit only this disturbance come last. */
  finalOrder(fixes: readonly Found[]): Found[];
}

type Search = Pick<FixSearch, "scenario" | "list">;

/** For an output that shows only the first fixes. */
export const shortRanking = (search: Search): Ranking => rankingOf(search.list, nearlyEnoughTest(search));

/** For an output that lists all fixes. If one of them is complete, a size that is only nearly enough does not rank with it. */
export function fullRanking(search: Search): Ranking {
  const isNearlyEnough = nearlyEnoughTest(search);
  const hasCompleteFix = completeFixes(search.list).length > 0;
  return rankingOf(search.list, (fix) => isNearlyEnough(fix) && !(hasCompleteFix && enlargesSizes(fix)));
}

/** The fixes that meet all missed goals without a condition. */
const completeFixes = ({ found: fixes, missed }: FixList): Found[] =>
  fixes.filter((fix) => !hasCondition(fix) && fix.cure.goals.length === missed.length);

const hasCondition = ({ cure }: Found): boolean => cure.condition !== undefined;

const enlargesSizes = ({ cure }: Found): boolean => cure.more.length > 0;

const isFreeResize = ({ way: resize }: Found): boolean => resize !== undefined && isUnpaid(resize);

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
    const shareMax = enlargesSizes(fix) ? NEARLY_PAID : NEARLY;
    return errorsIn(fix.outcome) <= shareMax * errorsIn(unchanged);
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

/** Fixes are sorted by their merit, and then in the order in which they were tried. */
function rankingOf(list: FixList, isNearlyEnough: (fix: Found) => boolean): Ranking {
  const allFixes = list.found;
  const merit = (fix: Found) => meritOf(list, fix, isNearlyEnough(fix));
  const byMerit = (a: Found, b: Found) => compareMerits(merit(a), merit(b));
  const byPlace = (a: Found, b: Found) => placeOf(a, allFixes) - placeOf(b, allFixes);
  const failedStressTest = ({ cure }: Found) =>
    Number(cure.fitsOnlyThis === true || cure.backfires !== undefined);
  return {
    shortlist() {
      // Beside a fix with worth, nobody needs a change that endangers more goals than it meets.
      const hasWorthyFix = allFixes.some((fix) => merit(fix).worth > 0);
      const sorted = allFixes
        .filter((fix) => !allFixes.some((other) => makesNeedless(other, fix)))
        .filter((fix) => !hasWorthyFix || merit(fix).worth >= 0)
        .sort((a, b) => byMerit(a, b) || byPlace(a, b));
      return sorted.filter((fix, i) => !sorted.slice(0, i).some((earlier) => repeatsSizes(fix, earlier)));
    },
    finalOrder(fixes) {
      // A safety margin may have turned one fix into another one of the list.
      const distinct = groups(fixes, ({ change }) => keyOf(change.overrides)).map(
        ([, [first]]) => first as Found,
      );
      return distinct.sort(
        (a, b) => byMerit(a, b) || failedStressTest(a) - failedStressTest(b) || byPlace(a, b),
      );
    },
  };
}

const compareMerits = (a: Merit, b: Merit): number =>
  b.worth - a.worth || a.drawbacks - b.drawbacks || a.errors - b.errors || a.late - b.late;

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
  const missesQueueAge = missed.some((goal) => unchanged.isOf("queueAge", goal));
  const late = missesQueueAge ? outcome.affectedCount("late") : 0;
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
  const feltFixes = allFixes.filter(({ isFeltByUsers }) => isFeltByUsers);
  return Math.min(fix.place, ...feltFixes.map(({ place }) => place - 0.5));
}

const makesNeedless = (fix: Found, other: Found): boolean =>
  replacesPurchase(fix, other) ||
  isBetterValue(fix, other) ||
  isEnoughAlone(fix, other) ||
  endsOverload(fix, other);

/** Whether a setting, or a smaller number of the same servers, does all that a purchase does, without a condition or a warning. */
function replacesPurchase(fix: Found, purchase: Found): boolean {
  const { way: resize, outcome } = purchase;
  if (resize === undefined || isUnpaid(resize) || hasCondition(fix) || doubtsAbout(fix).length > 0)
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
  if (fix.way !== undefined || other.way !== undefined || !isVariantOf(other, fix)) return false;
  if (isSameCondition(fix.change.condition, other.change.condition))
    return errorsIn(fix.cure) < errorsIn(other.cure);
  return isUnconditional(fix.change) && errorsIn(fix.cure) <= errorsIn(other.cure);
}

/** Whether a fix changes the same keys as another one, and meets no further goal. */
const isVariantOf = (fix: Found, other: Found): boolean =>
  haveSameKeys(fix.cure.set, other.cure.set) && meetsGoalsOf(other, fix);

/** Whether a combination only adds a change to a fix, and then fares worse, or gains nothing by it. */
function isEnoughAlone(fix: Found, combination: Found): boolean {
  if (!isWithin(fix.cure, combination.cure)) return false;
  const { missed = [] } = combination.cure;
  const errors = errorsIn(combination.cure);
  const faresWorse = errors > errorsIn(fix.cure) && fix.cure.goals.some((goal) => missed.includes(goal));
  const gainsNothing = errors > 0 && haveSameVerdict(fix, combination) && isAsGoodAs(fix, combination);
  return faresWorse || gainsNothing;
}

/** Whether a fix meets the goals of larger sizes that leave an overload, and has fewer errors and no warning. */
const endsOverload = (fix: Found, other: Found): boolean =>
  leavesOverload(other) &&
  !hasCondition(fix) &&
  !fix.outcome.hasCaveat &&
  meetsGoalsOf(fix, other) &&
  reducedImpacts(other.outcome, fix.outcome).includes("unanswered");

/** Whether larger sizes still leave errors, and a component that is saturated at the end of the run. */
export const leavesOverload = ({ way: resize, outcome }: Found): boolean =>
  resize !== undefined &&
  outcome.affectedCount("unanswered") >= REPORTED_MIN * outcome.trial.k &&
  outcome.caveats.some(({ kind }) => kind === "saturated");

/** Whether a fix only gives the sizes of an earlier fix other values, and gains nothing. Fewer servers are a gain, because they save money. */
function repeatsSizes(fix: Found, earlier: Found): boolean {
  if (!enlargesSizes(fix) || !isVariantOf(fix, earlier) || !isAsGoodAs(earlier, fix)) return false;
  if (fix.way !== undefined) return isUnpaid(fix.way);
  return fix.cure.more.every(({ to }, i) => to >= Number(earlier.cure.more[i]?.to));
}

/** The kinds of warnings about the goals that a fix meets. Warnings that a goal may be missed are dropped if a goal is missed, or a backlog grows. */
function doubtsAbout({ cure: record, outcome }: Found): Caveat["kind"][] {
  const { goals, closeGoals = [], unconfirmedGoals = [] } = record;
  if (goals.length + closeGoals.length + unconfirmedGoals.length === 0) return [];
  const showsProblem = outcome.unsettled !== undefined || outcome.missedInRun.length > 0;
  if (!showsProblem) return outcome.doubts;
  return outcome.doubts.filter((kind) => kind !== "saturated" && kind !== "untested");
}

/** Whether two fixes meet and miss the same goals, with the same kinds of warnings. */
function haveSameVerdict(a: Found, b: Found): boolean {
  const verdictOf = (fix: Found) =>
    JSON.stringify([doubtsAbout(fix), fix.cure.goals, fix.cure.missed, fix.cure.closeGoals]);
  return verdictOf(a) === verdictOf(b);
}

/** Whether a fix sets the keys of an earlier one to other values, with the same effect, price, condition and warnings. */
export function isRepeatOf(earlier: Found, later: Found): boolean {
  const termsOf = ({ change, cure: record }: Found) =>
    JSON.stringify([
      change.condition,
      change.cost,
      record.unconfirmedGoals ?? [],
      record.fitsOnlyThis,
      record.backfires?.set,
    ]);
  return (
    haveSameKeys(earlier.change.overrides.toSorted(), later.change.overrides.toSorted()) &&
    haveSameVerdict(earlier, later) &&
    termsOf(earlier) === termsOf(later) &&
    isAsGoodAs(earlier, later) &&
    isAsGoodAs(later, earlier)
  );
}

/** Whether a fix already names the sizes of a later one as its equivalent, with a smaller factor, and does as much. Two numbers for one effect would puzzle a reader. */
export function hasSmallerSize(fix: Found, later: Found): boolean {
  const { way: laterResize } = later;
  if (laterResize === undefined) return false;
  const keysOf = ({ levers: sizes }: ResizeFix) => sizes.map(({ key }) => key).join();
  const namesSmallerSize = (fix.others ?? []).some(
    (equivalent) => keysOf(equivalent) === keysOf(laterResize) && equivalent.factor < laterResize.factor,
  );
  return namesSmallerSize && meetsGoalsOf(fix, later) && errorsIn(fix.cure) <= 2 * errorsIn(later.cure);
}
