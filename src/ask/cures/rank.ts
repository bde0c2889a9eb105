import { groups, sum } from "d3-array";
import { isWithin } from "../../answer/findings/causes/tried.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { isClearlyMore } from "../../result/significance.ts";
import { silencesIn } from "../../scenario/flow/silence.ts";
import type { ServiceWork } from "../../scenario/parts/services.ts";
import { reducedHarms, type TrialOutcome } from "../outcome.ts";
import { haveSameKeys } from "../overrides.ts";
import { NEARLY } from "../setting-changes/fixes.ts";
import { partsHit } from "../setting-changes/trouble.ts";
import type { CureSearch, Found } from "./cure-list.ts";
import { withSafetyMargin } from "./safety-margin.ts";
import { inOtherTroubles, withManyRuns } from "./stress-tests.ts";

/** Share that a larger size may leave, because it costs money. */
export const NEARLY_PAID = 0.15;
/** Minimum share of unanswered requests that do not need the failed part, to judge cures by these requests. */
const COLLATERAL = 0.2;
/** Number of cures that are tried with many seeds and in other troubles, if runs or time are scarce. */
const PROVEN = 2;

/** The cures, best first. Among changes of equal worth, those that fit only this trouble come last. */
export async function ranked(search: CureSearch): Promise<Found[]> {
  const { own, missed, found } = search.list;
  const lost = avoidableLosses(search);
  const complete = found.filter(
    ({ cure }) => cure.condition === undefined && cure.goals.length === missed.length,
  );
  const hasCureWithoutServers =
    missed.length > 0 &&
    complete.some(({ way }) => way?.levers.every(({ size }) => size.price === undefined));
  // A change that endangers met goals is worth less. One without a condition that answers nearly all requests is as good as one that meets goals.
  const isNearlyEnough = ({ cure, outcome }: Found) =>
    cure.condition === undefined &&
    !(cure.cost !== undefined && complete.some((other) => other.cure.cost === undefined)) &&
    // The answer of `cure` lists all fixes, so a few servers need not stand before those that meet goals.
    !(cure.more.length > 0 && complete.length > 0 && !search.isQuick) &&
    !hasCureWithoutServers &&
    search.list.isAboutLosses &&
    lost(own) > 0 &&
    lost(outcome) <= (cure.more.length === 0 ? NEARLY : NEARLY_PAID) * lost(own);
  const worthOf = (cure: Found) =>
    (isNearlyEnough(cure) ? missed.length : cure.cure.goals.length) -
    own.goalsThatAre("kept").filter((goal) => cure.outcome.stateOf(goal) !== "kept").length -
    own
      .goalsThatAre("edge")
      .filter((goal) => cure.outcome.missedInRun.includes(goal) && !own.missedInRun.includes(goal)).length;
  // Changes that meet no goal are sorted by their losses.
  const lostBy = (cure: Found) => (worthOf(cure) > 0 ? 0 : cure.outcome.people("unanswered"));
  const isAboutAge = missed.some((goal) => own.isOf("queueAge", goal));
  const lateBy = (cure: Found) => (isAboutAge && worthOf(cure) <= 0 ? cure.outcome.people("late") : 0);
  // A change may meet the goal of one kind of requests at as high a cost to another kind.
  const losesMore = ({ outcome, hasDrawback, cure: { unansweredBy = {} } }: Found) =>
    Number(hasDrawback === true) +
    Number(
      !isClearlyMore(own.lostCore, outcome.lostCore, own.trial.k) &&
        Object.entries(unansweredBy).some(([step, lost]) =>
          isClearlyMore(lost, own.people("unanswered", step), own.trial.k),
        ),
    );
  const inOrder = (a: Found, b: Found) =>
    worthOf(b) - worthOf(a) || losesMore(a) - losesMore(b) || lostBy(a) - lostBy(b) || lateBy(a) - lateBy(b);
  const placeOf = placesOf(found);
  const cures = found
    .filter((one) => !found.some((other) => REPLACES.some((replaces) => replaces(other, one))))
    // Beside a fix, nobody needs a change that costs more goals than it meets.
    .filter((one) => worthOf(one) >= 0 || !found.some((other) => worthOf(other) > 0))
    .sort((a, b) => inOrder(a, b) || placeOf(a) - placeOf(b))
    .filter((one, i, all) => !all.slice(0, i).some((earlier) => repeatsSize(one, earlier)));
  for (const [i, cure] of cures.entries())
    if (i < PROVEN || (!search.isQuick && (own.isQuick || cure.outcome.isQuick))) {
      const safe = await withSafetyMargin(search, await withManyRuns(search, own, cure));
      cures[i] = await inOtherTroubles(search, own, safe);
    }
  const fitsOnlyThis = ({ cure }: Found) =>
    Number(cure.fitsOnlyThis === true || cure.backfires !== undefined);
  // A safety margin may turn one size into another one of the list.
  const distinct = groups(cures, ({ cure }) => cure.set.toSorted().join()).flatMap(([, same]) =>
    same.slice(0, 1),
  );
  return distinct.sort(
    (a, b) => inOrder(a, b) || fitsOnlyThis(a) - fitsOnlyThis(b) || placeOf(a) - placeOf(b),
  );
}

/** Whether a cure changes the same keys as another one, and meets no further goal. */
const isVariantOf = (cure: Found["cure"], other: Found["cure"]): boolean =>
  haveSameKeys(cure.set, other.set) && cure.goals.every((goal) => other.goals.includes(goal));

/** Whether a cure only gives the sizes of an earlier cure other values, and gains nothing. Fewer servers would save money. */
const repeatsSize = ({ cure, outcome, way }: Found, earlier: Found): boolean =>
  cure.more.length > 0 &&
  (way?.levers.every(({ size }) => size.price === undefined) ??
    cure.more.every(({ to }, i) => to >= Number(earlier.cure.more[i]?.to))) &&
  isVariantOf(cure, earlier.cure) &&
  reducedHarms(earlier.outcome, outcome).length === 0;

/** Whether a cure gives the settings of another one values that do more, or as much without a condition. A reader would take the two for different settings. */
const isBetterValue = (better: Found, { cure, way }: Found): boolean =>
  way === undefined &&
  better.way === undefined &&
  [undefined, cure.condition].includes(better.cure.condition) &&
  isVariantOf(cure, better.cure) &&
  (better.cure.unanswered < cure.unanswered ||
    (better.cure.unanswered === cure.unanswered && better.cure.condition !== cure.condition));

/** Whether a setting without a condition, or a smaller number of the same servers, does all that more servers do. */
const replacesServers = (setting: Found, { cure, outcome, way }: Found): boolean =>
  way?.levers.some(({ size }) => size.price !== undefined) === true &&
  setting.cure.more.every((less) => cure.more.some(({ what, to }) => what === less.what && less.to < to)) &&
  setting.cure.condition === undefined &&
  setting.cure.caveat === undefined &&
  (setting.cure.goals.length > 0 || outcome.people("unanswered") > 0) &&
  cure.goals.every((goal) => setting.cure.goals.includes(goal)) &&
  // Beside a complete fix, its alternatives are worth knowing.
  outcome.goalsThatAre("kept").length < outcome.readings.size &&
  reducedHarms(setting.outcome, outcome).length === 0;

/** Whether a cure only adds a change to another one, and then fares worse, or gains nothing by it. */
function isEnoughAlone({ cure: part, outcome: alone }: Found, { cure, outcome }: Found): boolean {
  if (!isWithin(part, cure)) return false;
  const isBetter =
    part.unanswered < cure.unanswered && part.goals.some((goal) => cure.missed?.includes(goal));
  const verdictOf = ({ caveat, goals, missed, closeGoals }: Found["cure"]) =>
    JSON.stringify([caveat, goals, missed, closeGoals]);
  const isAlike = verdictOf(part) === verdictOf(cure) && reducedHarms(alone, outcome).length === 0;
  return isBetter || (isAlike && cure.unanswered > 0);
}

/** Whether larger sizes still lose requests, and leave a part saturated at the end of the run. */
export const leavesOverload = ({ way, outcome }: Found): boolean =>
  way !== undefined &&
  outcome.people("unanswered") >= REPORTED_MIN * outcome.trial.k &&
  outcome.caveats.some(({ kind }) => kind === "saturated");

/** Whether a cure meets the goals of sizes that leave an overload, and loses fewer requests without a warning. */
const endsOverload = ({ cure, outcome }: Found, other: Found): boolean =>
  leavesOverload(other) &&
  cure.condition === undefined &&
  outcome.caveat === undefined &&
  other.cure.goals.every((goal) => cure.goals.includes(goal)) &&
  reducedHarms(other.outcome, outcome).includes("unanswered");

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
    const isFreeSize =
      way?.levers.every(({ size }) => size.price === undefined) === true && cure.condition === undefined;
    return isFreeSize ? Math.min(place, ...felt.map((other) => other - 0.5)) : place;
  };
}

/**
 * Returns the count of unanswered requests that a cure can avoid without a condition. If a fault has hit a service, and requests that do not
 * need it failed as well, these count alone.
 */
function avoidableLosses({ scenario, list }: CureSearch): (outcome: TrialOutcome) => number {
  const { requests = {} } = scenario;
  const needs = [...partsHit(scenario)].map(silencesIn(scenario));
  const others = Object.entries(requests).flatMap(([step, { does }]) =>
    needs.every((need) => need(does as readonly ServiceWork[]).needed === 0) ? [step] : [],
  );
  const lostOf = (outcome: TrialOutcome) => sum(others, (step) => outcome.people("unanswered", step));
  return needs.length > 0 && lostOf(list.own) > COLLATERAL * list.own.people("unanswered")
    ? lostOf
    : (outcome) => outcome.people("unanswered");
}
