import { groups, sum } from "d3-array";
import { isWithin } from "../../findings/causes/tried.ts";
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

/** Share of the unanswered requests that a setting may leave to be as good as one that meets the goals. */
const NEARLY = 0.2;
/** Share that a larger size may leave, because it costs money. */
export const NEARLY_PAID = 0.15;
/** Minimum share of unanswered requests that do not need the failed part, to judge cures by these requests. */
const COLLATERAL = 0.2;

/** The order of cures. It needs no further run. */
export interface Ranking {
  /** The cures that no other one makes needless, best first. */
  shortlist(): Found[];
  /** The order after the stress tests. Among changes of equal worth, those that fit only this disturbance come last. */
  finalOrder(cures: readonly Found[]): Found[];
}

type Ranked = Pick<FixSearch, "scenario" | "list">;

/** For an answer that shows only the first fixes. */
export const shortRanking = (search: Ranked): Ranking => rankingOf(search.list, nearlyEnough(search));

/** For an answer that lists all fixes, in which a few servers need not stand before the number that meets the goals. */
export function fullRanking(search: Ranked): Ranking {
  const isNearlyEnough = nearlyEnough(search);
  const isCured = completeCures(search.list).length > 0;
  return rankingOf(search.list, (one) => isNearlyEnough(one) && !(isCured && one.cure.more.length > 0));
}

const completeCures = ({ found, missed }: FixList): Found[] =>
  found.filter(({ cure }) => cure.condition === undefined && cure.goals.length === missed.length);

/** A change without a condition that answers nearly all requests is as good as one that meets the goals. */
function nearlyEnough(search: Ranked): (found: Found) => boolean {
  const { own, missed, isAboutLosses } = search.list;
  const lost = avoidableLosses(search);
  const complete = completeCures(search.list);
  // Nothing beats larger pools or limits that meet all goals.
  const hasFreeSizes = missed.length > 0 && complete.some(({ way }) => way && isUnpaid(way));
  if (hasFreeSizes || !isAboutLosses || lost(own) === 0) return () => false;
  return ({ cure, outcome }) =>
    cure.condition === undefined &&
    // Nobody pays for nearly enough, if enough is free.
    !(cure.cost !== undefined && complete.some((other) => other.cure.cost === undefined)) &&
    lost(outcome) <= (cure.more.length === 0 ? NEARLY : NEARLY_PAID) * lost(own);
}

/** Cures are sorted by their worth, then by their impact on others, their losses, and the order in which they were tried. */
function rankingOf({ own, missed, found }: FixList, isNearlyEnough: (found: Found) => boolean): Ranking {
  // The worth of a change is the number of goals that it meets, less the goals that it endangers.
  const worthOf = (cure: Found) =>
    (isNearlyEnough(cure) ? missed.length : cure.cure.goals.length) -
    own.goalsThatAre("kept").filter((goal) => cure.outcome.stateOf(goal) !== "kept").length -
    own
      .goalsThatAre("borderline")
      .filter((goal) => cure.outcome.missedInRun.includes(goal) && !own.missedInRun.includes(goal)).length;
  // Changes that meet no goal are sorted by their losses.
  const lostBy = (cure: Found) => (worthOf(cure) > 0 ? 0 : cure.outcome.affectedCount("unanswered"));
  const isAboutAge = missed.some((goal) => own.isOf("queueAge", goal));
  const lateBy = (cure: Found) => (isAboutAge && worthOf(cure) <= 0 ? cure.outcome.affectedCount("late") : 0);
  // A change may meet the goal of one kind of requests at as high a cost to another kind.
  const losesMore = ({ outcome, hasDrawback, cure: { unansweredBy = {} } }: Found) =>
    Number(hasDrawback === true) +
    Number(
      !isClearlyMore(own.lostCore, outcome.lostCore, own.trial.k) &&
        Object.entries(unansweredBy).some(([step, lost]) =>
          isClearlyMore(lost, own.affectedCount("unanswered", step), own.trial.k),
        ),
    );
  const inOrder = (a: Found, b: Found) =>
    worthOf(b) - worthOf(a) || losesMore(a) - losesMore(b) || lostBy(a) - lostBy(b) || lateBy(a) - lateBy(b);
  const placeOf = placesOf(found);
  const shortlist = () =>
    found
      .filter((one) => !found.some((other) => REPLACES.some((replaces) => replaces(other, one))))
      // Beside a fix, nobody needs a change that costs more goals than it meets.
      .filter((one) => worthOf(one) >= 0 || !found.some((other) => worthOf(other) > 0))
      .sort((a, b) => inOrder(a, b) || placeOf(a) - placeOf(b))
      .filter((one, i, all) => !all.slice(0, i).some((earlier) => repeatsSize(one, earlier)));
  const fitsOnlyThis = ({ cure }: Found) =>
    Number(cure.fitsOnlyThis === true || cure.backfires !== undefined);
  // A safety margin may turn one size into another one of the list.
  const finalOrder = (cures: readonly Found[]) =>
    groups(cures, ({ change }) => keyOf(change.overrides))
      .flatMap(([, same]) => same.slice(0, 1))
      .sort((a, b) => inOrder(a, b) || fitsOnlyThis(a) - fitsOnlyThis(b) || placeOf(a) - placeOf(b));
  return { shortlist, finalOrder };
}

/** Whether a cure changes the same keys as another one, and meets no further goal. */
const isVariantOf = (cure: Found["cure"], other: Found["cure"]): boolean =>
  haveSameKeys(cure.set, other.set) && cure.goals.every((goal) => other.goals.includes(goal));

/** Whether a cure only gives the sizes of an earlier cure other values, and gains nothing. Fewer servers would save money. */
const repeatsSize = ({ cure, outcome, way }: Found, earlier: Found): boolean =>
  cure.more.length > 0 &&
  (way ? isUnpaid(way) : cure.more.every(({ to }, i) => to >= Number(earlier.cure.more[i]?.to))) &&
  isVariantOf(cure, earlier.cure) &&
  reducedImpacts(earlier.outcome, outcome).length === 0;

/** Whether a cure gives the settings of another one values that do more, or as much without a condition. A reader would take the two for different settings. */
const isBetterValue = (better: Found, { change, cure, way }: Found): boolean =>
  way === undefined &&
  better.way === undefined &&
  (isUnconditional(better.change) || isSameCondition(better.change.condition, change.condition)) &&
  isVariantOf(cure, better.cure) &&
  (better.cure.unanswered < cure.unanswered ||
    (better.cure.unanswered === cure.unanswered &&
      !isSameCondition(better.change.condition, change.condition)));

/** Whether a setting without a condition, or a smaller number of the same servers, does all that more servers do. */
const replacesServers = (setting: Found, { change, cure, outcome, way }: Found): boolean =>
  way !== undefined &&
  !isUnpaid(way) &&
  sizesOf(setting.change).every((less) =>
    sizesOf(change).some(({ key, size }) => key === less.key && less.size.to < size.to),
  ) &&
  setting.cure.condition === undefined &&
  doubtsAbout(setting).length === 0 &&
  (setting.cure.goals.length > 0 || outcome.affectedCount("unanswered") > 0) &&
  cure.goals.every((goal) => setting.cure.goals.includes(goal)) &&
  // Beside a complete fix, its alternatives are worth knowing.
  outcome.goalsThatAre("kept").length < outcome.readings.size &&
  reducedImpacts(setting.outcome, outcome).length === 0;

/** Whether a cure only adds a change to another one, and then fares worse, or gains nothing by it. */
function isEnoughAlone(one: Found, whole: Found): boolean {
  const { cure: part, outcome: alone } = one;
  const { cure, outcome } = whole;
  if (!isWithin(part, cure)) return false;
  const isBetter =
    part.unanswered < cure.unanswered && part.goals.some((goal) => cure.missed?.includes(goal));
  const isAlike = haveSameVerdict(one, whole) && reducedImpacts(alone, outcome).length === 0;
  return isBetter || (isAlike && cure.unanswered > 0);
}

/** Whether larger sizes still lose requests, and leave a part saturated at the end of the run. */
export const leavesOverload = ({ way, outcome }: Found): boolean =>
  way !== undefined &&
  outcome.affectedCount("unanswered") >= REPORTED_MIN * outcome.trial.k &&
  outcome.caveats.some(({ kind }) => kind === "saturated");

/** Whether a cure meets the goals of sizes that leave an overload, and loses fewer requests without a warning. */
const endsOverload = ({ cure, outcome }: Found, other: Found): boolean =>
  leavesOverload(other) &&
  cure.condition === undefined &&
  !outcome.hasCaveat &&
  other.cure.goals.every((goal) => cure.goals.includes(goal)) &&
  reducedImpacts(other.outcome, outcome).includes("unanswered");

/** The ways in which a cure makes another one needless. */
const REPLACES = [replacesServers, isBetterValue, isEnoughAlone, endsOverload];

/** Returns the place of a cure in the order in which changes are tried. Larger sizes that cost nothing come before changes that users feel. */
function placesOf(found: readonly Found[]): (cure: Found) => number {
  const felt = found.filter(({ isFeltByUsers }) => isFeltByUsers).map(({ place }) => place);
  return ({ cure, outcome, place, way }) => {
    // A further change may meet a goal on latency by losing requests.
    const worse = found.find(
      (whole) =>
        isWithin(cure, whole.cure) && isClearlyMore(whole.cure.unanswered, cure.unanswered, outcome.trial.k),
    );
    if (worse !== undefined) return Math.min(place, worse.place - 0.5);
    const isFreeSize = way !== undefined && isUnpaid(way) && cure.condition === undefined;
    return isFreeSize ? Math.min(place, ...felt.map((other) => other - 0.5)) : place;
  };
}

/**
 * Returns the count of unanswered requests that a cure can avoid without a condition. If a fault has hit a service, and requests that do not
 * need it failed as well, these count alone.
 */
function avoidableLosses({ scenario, list }: Ranked): (outcome: TrialOutcome) => number {
  const { requests = {} } = scenario;
  const needs = [...partsHit(scenario)].map(outageEffectsOf(scenario));
  const others = Object.entries(requests).flatMap(([step, { does }]) =>
    needs.every((need) => need(does as readonly ServiceWork[]).needed === 0) ? [step] : [],
  );
  const lostOf = (outcome: TrialOutcome) => sum(others, (step) => outcome.affectedCount("unanswered", step));
  return needs.length > 0 && lostOf(list.own) > COLLATERAL * list.own.affectedCount("unanswered")
    ? lostOf
    : (outcome) => outcome.affectedCount("unanswered");
}

/** The doubts about the goals that a cure meets. A missed goal says more than one that may be missed. */
function doubtsAbout({ cure, outcome }: Found): Caveat["kind"][] {
  const isBad = outcome.unsettled !== undefined || outcome.missedInRun.length > 0;
  if (cure.caveat === undefined) return [];
  return outcome.doubts.filter((kind) => !isBad || (kind !== "saturated" && kind !== "untested"));
}

/** Whether two cures meet and miss the same goals, with the same kinds of warnings. */
function haveSameVerdict(a: Found, b: Found): boolean {
  const verdictOf = (one: Found) =>
    JSON.stringify([doubtsAbout(one), one.cure.goals, one.cure.missed, one.cure.closeGoals]);
  return verdictOf(a) === verdictOf(b);
}

/** Whether a cure sets the keys of an earlier one to other values, with the same effect, price, condition and doubts. */
export function isRepeatOf(earlier: Found, later: Found): boolean {
  const termsOf = ({ change, cure }: Found) =>
    JSON.stringify([
      change.condition,
      change.cost,
      cure.unconfirmedGoals ?? [],
      cure.fitsOnlyThis,
      cure.backfires?.set,
    ]);
  return (
    haveSameKeys(earlier.change.overrides.toSorted(), later.change.overrides.toSorted()) &&
    haveSameVerdict(earlier, later) &&
    termsOf(earlier) === termsOf(later) &&
    reducedImpacts(earlier.outcome, later.outcome).length +
      reducedImpacts(later.outcome, earlier.outcome).length ===
      0
  );
}

/** Whether a cure names less of the sizes of a later one as its equivalent, and does as much. Two numbers for one effect would puzzle a reader. */
export function hasSmallerSize({ others = [], cure }: Found, later: Found): boolean {
  const keysOf = ({ levers }: Pick<ResizeFix, "levers">) => levers.map(({ key }) => key).join();
  const { way } = later;
  return (
    way !== undefined &&
    others.some((other) => keysOf(other) === keysOf(way) && other.factor < way.factor) &&
    later.cure.goals.every((goal) => cure.goals.includes(goal)) &&
    2 * later.cure.unanswered >= cure.unanswered
  );
}
