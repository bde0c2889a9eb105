import { greatest } from "d3-array";
import { ownFaultName } from "../../result/json/older-members.ts";
import { suspectsOf } from "../../result/json/older-reruns.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { listText } from "../../result/text/listed.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { gainWithOtherSeed, isMinor, savedBy, savedLike, weightOf } from "../run/comparison.ts";
import type { FindingOf } from "../run/finding.ts";
import { recoveryIn } from "../run/outlasted.ts";
import { WORTH_SAYING } from "../run/run-pair.ts";
import { clauseOf, faultName, faultNames } from "./fault-names.ts";
import { shortageOf } from "./too-small.ts";
import { ENOUGH, isSingle, isWithin, SIMILAR_SAVING_SHARE, TOGETHER, type Tried } from "./tried.ts";

/** Maximum number of faults that a cause names. */
const NAMED_MAX = 5;

/** The changes that explain the harm, and the smallest ones that meet goals which these do not meet. */
export function withAllGoals(all: readonly Tried[]): Tried[] {
  const changes = withoutParts(all.filter((one) => !isPutBack(one, all)));
  for (const one of all.toSorted((a, b) => a.rerun.set.length - b.rerun.set.length)) {
    // A group alone would say that all of its changes are needed for each of its goals.
    const isTold = (goal: string) =>
      changes.some(
        ({ goals, rerun }) => goals.includes(goal) && !(isSingle(one) && isWithin(one.rerun, rerun)),
      );
    if (!one.goals.every(isTold)) changes.push(one);
  }
  return changes;
}

/** Whether a run only puts one of several changes back, which does harm. Such runs overlap, so they are no causes of their own. */
function isPutBack(one: Tried, all: readonly Tried[]): boolean {
  const overlaps = ({ rerun }: Tried) =>
    rerun.set.some((set) => one.rerun.set.includes(set)) &&
    rerun !== one.rerun &&
    !isWithin(rerun, one.rerun) &&
    !isWithin(one.rerun, rerun);
  const isBetter = ({ rerun, goals, comparison }: Tried) =>
    isWithin(one.rerun, rerun) &&
    (goals.length > one.goals.length || SIMILAR_SAVING_SHARE * savedBy(comparison) > savedBy(one.comparison));
  return all.some(overlaps) && all.some(isBetter);
}

/** Leaves out changes that are part of a larger one, or the larger one if its parts explain it. */
function withoutParts(changes: readonly Tried[]): Tried[] {
  const partsOf = (whole: Tried) => changes.filter((part) => isWithin(part.rerun, whole.rerun));
  const isMore = (whole: Tried) => {
    const parts = partsOf(whole);
    const byParts = parts.reduce((sum, { comparison }) => sum + savedBy(comparison), 0);
    return parts.length === 0 || byParts < TOGETHER * savedBy(whole.comparison);
  };
  const wholes = changes.filter(isMore);
  return wholes.filter((one) => !wholes.some((other) => isWithin(one.rerun, other.rerun)));
}

/** A cause for each change. Changes that are told as the rest of a group are not told again by their own runs. */
export function causesOf(result: Result, changes: readonly Tried[], tried: readonly Tried[]) {
  const causeBy = (change: Tried) => causeOf(result, change, tried);
  const splits = new Map(
    changes.map((change) => {
      const split = splitOf(result, change, changes, tried);
      if (split === undefined) return [change, undefined];
      // Of several faults, some may be needless. A part of two groups is no cause of its own.
      const isClear =
        (!split.rest.areSeveral || !causeBy(change).isAmbiguous) &&
        (split.main.goals.length > 0 ||
          changes.every((other) => other === change || !isWithin(split.main.rerun, other.rerun)));
      return [change, isClear ? split : undefined];
    }),
  );
  const told = changes.filter((change) => ![...splits.values()].some((one) => one?.others.includes(change)));
  return told.map((change): FindingOf<"cause"> => {
    const cause = causeBy(change);
    const split = splits.get(change);
    if (split === undefined) return cause;
    return { ...cause, weight: split.weight, rest: { what: split.rest.what, main: split.main.comparison } };
  });
}

function causeOf(
  result: Result,
  { rerun, at, comparison, groups, goals, leftOut = "" }: Tried,
  tried: readonly Tried[],
): FindingOf<"cause"> {
  const places = groups.flatMap((group) => group.places);
  const names = faultNames(result, groups);
  const suspects = suspectsOf(rerun);
  const isEnlarged = suspects.enlarged.length > 0;
  const clause =
    rerun.what === undefined && groups.length === 1
      ? groups.map((group) => clauseOf(result, group))[0]
      : undefined;
  const incident = result.incidents?.[places[0] ?? -1];
  const called = incident && ownFaultName(result, incident);
  // Older results left out all actions together.
  const areActions = rerun.set.includes("actions=[]") && scenarioList(result, "actions").length > 1;
  const parts = tried.filter((other) => isWithin(other.rerun, rerun));
  const largest = parts.filter((part) => !parts.some((other) => isWithin(part.rerun, other.rerun)));
  // Each change was put back once, while all others stayed out.
  const isEachTried = rerun.set.every(
    (change) => largest.filter((part) => !part.rerun.set.includes(change)).length === 1,
  );
  const rules = rerun.set.filter(
    (change) => !isEnlarged && /\.(scaling|start)\.|^(actions|switches)\./.test(change),
  );
  const isList = rerun.what === undefined ? groups.length > 1 : suspects.leftOut.length > 1;
  const isByChance =
    comparison.effect === "none" && goals.every((goal) => comparison.closeGoals.includes(goal));
  const isHarmBack = (part: Tried) =>
    !part.goals.some((goal) => goals.includes(goal)) &&
    (comparison.effect === "none" || savedLike(result, part.at, comparison) < ENOUGH * savedBy(comparison));
  return {
    question: "why",
    kind: "cause",
    weight: weightOf(comparison),
    faults: places,
    without: comparison,
    // The words of a rerun also name changes that are no faults.
    what: rerun.what === undefined ? [{ name: listText(names, NAMED_MAX) }] : [{ name: leftOut }],
    ...(isEnlarged && { shortage: shortageOf(result, rerun) }),
    ...(clause === undefined ? {} : { happened: clause, ...(called && { called }) }),
    ...(comparison.measure === "unanswered" &&
      isMinor(comparison, goals) && {
        recoveredMs: recoveryIn(result, at),
        otherSeed: gainWithOtherSeed(result, at, comparison),
      }),
    isList,
    isEachEnough: isEachTried && !isByChance && largest.every(isHarmBack),
    isAmbiguous:
      (!isEachTried && (groups.length + rules.length > 1 || (isList && parts.length > 0))) || areActions,
    goals,
  };
}

/** Of changes that were left out together, one may do most of the harm. The others then weigh only the harm that is left. */
function splitOf(result: Result, whole: Tried, changes: readonly Tried[], tried: readonly Tried[]) {
  const parts = changes.filter(({ rerun }) => isWithin(rerun, whole.rerun));
  const main = greatest(parts, ({ at }) => savedLike(result, at, whole.comparison));
  if (main === undefined) return undefined;
  const others = parts.filter((part) => part !== main);
  const weight = weightOf(whole.comparison) - weightOf(main.comparison);
  // If the rest saves about nothing of the same harm, it is a cause of other goals.
  const isForGoals =
    Math.abs(weight) <= WORTH_SAYING * weightOf(main.comparison) && whole.goals.length > main.goals.length;
  const isLess = isSingle(main) && weight > 0 && weight < weightOf(main.comparison);
  if (!(isForGoals || isLess) || others.some(({ goals }) => goals.length > 0)) return undefined;
  const overrides = whole.rerun.set.filter((set) => !main.rerun.set.includes(set));
  const faults = whole.groups.filter((group) => !main.groups.includes(group));
  const rest = overrides.every((set) => set.startsWith("faults."))
    ? restOfFaults(result, faults)
    : restOfChange(
        tried.find((one) => isForGoals && isSingle(one) && one.rerun.set.join() === overrides.join()),
      );
  return rest && { weight: Math.max(0, weight), rest, main, others };
}

function restOfFaults(result: Result, faults: readonly FaultGroup[]) {
  const [first, ...more] = faults;
  if (first === undefined) return undefined;
  return more.length > 0
    ? { areSeveral: true, what: [{ name: listText(faultNames(result, faults), NAMED_MAX) }] }
    : { areSeveral: false, what: clauseOf(result, first) ?? faultName(result, first) };
}

/** A change that is no fault has words only if a run has left it out alone. */
function restOfChange(alone: Tried | undefined) {
  const what = alone?.leftOut;
  return what === undefined ? undefined : { areSeveral: false, what: [{ name: what }] };
}

/** Two lists of changes that overlap, and of which any member may be the cause, say nothing more than one of them. */
export const areOverlappingLists = (cause: FindingOf<"cause">, other: FindingOf<"cause">): boolean =>
  cause.isAmbiguous &&
  other.isAmbiguous &&
  cause.goals.length === 0 &&
  SIMILAR_SAVING_SHARE * cause.weight <= other.weight &&
  cause.without.set.some((change) => other.without.set.includes(change));
