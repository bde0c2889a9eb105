/** Turns the changes that `changes.ts` has chosen into causes, and says how much the reruns prove about each. */
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { gainWithOtherSeed, isMinorImprovement, savedLike, weightOf } from "../run/comparison.ts";
import type { FindingOf } from "../run/finding.ts";
import { savedBy } from "../run/main-change.ts";
import { recoveryIn } from "../run/outlasted.ts";
import { clauseOf, faultList } from "./fault-names.ts";
import { splitOf } from "./split-group.ts";
import { shortageOf } from "./too-small.ts";
import { ENOUGH, isWithin, SIMILAR_SAVING_SHARE, type Tried } from "./tried.ts";

type Cause = FindingOf<"cause">;

/** An override of a scaling rule, a start, an action or a switch. */
const RULE_OVERRIDE = /\.(scaling|start)\.|^(actions|switches)\./;

/**
 * A cause for each chosen change. If a group is split into its main part and the rest, its other parts are in that rest, and get no cause.
 *
 * @param tried all reruns, including those that did not help
 */
export function causesOf(result: Result, chosen: readonly Tried[], tried: readonly Tried[]): Cause[] {
  const all = chosen.map((change) => {
    const cause = causeOf(result, change, tried);
    return {
      change,
      cause,
      split: splitOf(result, change, { chosen, tried, isAmbiguous: cause.isAmbiguous }),
    };
  });
  const inRests = all.flatMap(({ split }) => split?.otherParts ?? []);
  return all
    .filter(({ change }) => !inRests.includes(change))
    .map(({ cause, split }) =>
      split === undefined ? cause : { ...cause, weight: split.restWeight, rest: split.rest },
    );
}

function causeOf(result: Result, change: Tried, tried: readonly Tried[]): Cause {
  const { rerun, at, comparison, groups, goals } = change;
  return {
    question: "why",
    kind: "cause",
    weight: weightOf(comparison),
    faults: groups.flatMap((group) => group.places),
    without: comparison,
    ...namesOf(result, change),
    ...(comparison.measure === "unanswered" &&
      isMinorImprovement(comparison, goals) && {
        recoveredMs: recoveryIn(result, at),
        otherSeed: gainWithOtherSeed(result, at, comparison),
      }),
    ...membersOf(
      result,
      change,
      tried.filter((part) => isWithin(part.rerun, rerun)),
    ),
    goals,
  };
}

/** The words for what a rerun left out or enlarged. Only a rerun that changes more than faults has a `what` of its own. */
function namesOf(
  result: Result,
  { rerun, groups, leftOut = "" }: Tried,
): Pick<Cause, "what" | "shortage" | "happened" | "called"> {
  const isOfFaults = rerun.what === undefined;
  const onlyFault = isOfFaults && groups.length === 1 ? groups[0] : undefined;
  const happened = onlyFault && clauseOf(result, onlyFault);
  const incident = result.incidents?.[onlyFault?.places[0] ?? -1];
  const called = incident?.name;
  return {
    what: isOfFaults ? faultList(result, groups) : [{ name: leftOut }],
    ...(rerun.enlarged.length > 0 && { shortage: shortageOf(result, rerun) }),
    ...(happened !== undefined && { happened, ...(called && { called }) }),
  };
}

/** Whether a change has several members, and what the reruns of its parts show about them. */
function membersOf(
  result: Result,
  change: Tried,
  parts: readonly Tried[],
): Pick<Cause, "isList" | "isEachEnough" | "isAmbiguous"> {
  const { rerun, groups } = change;
  const { leftOut, enlarged } = rerun;
  const isList = (rerun.what === undefined ? groups : leftOut).length > 1;
  const largestParts = parts.filter((part) => !parts.some((other) => isWithin(part.rerun, other.rerun)));
  // Each member was put back once, while all others stayed out.
  const isEachTried = rerun.set.every(
    (override) => largestParts.filter((part) => !part.rerun.set.includes(override)).length === 1,
  );
  const rules = enlarged.length > 0 ? [] : rerun.set.filter((override) => RULE_OVERRIDE.test(override));
  const hasSeveralSuspects = groups.length + rules.length > 1 || (isList && parts.length > 0);
  // Older results left out all actions together.
  const hasAllActions = rerun.set.includes("actions=[]") && scenarioList(result, "actions").length > 1;
  return {
    isList,
    isEachEnough:
      isEachTried && !mayBeChance(change) && largestParts.every((part) => isImpactBack(result, part, change)),
    isAmbiguous: (hasSeveralSuspects && !isEachTried) || hasAllActions,
  };
}

/** Whether a change has no clear effect, and meets only budgets that are close to their limits. */
const mayBeChance = ({ comparison, goals }: Tried): boolean =>
  comparison.effect === "none" && goals.every((goal) => comparison.closeGoals.includes(goal));

/** Whether leaving out only a part of a group meets none of the group's budgets, and saves little of what the group saves. */
const isImpactBack = (result: Result, part: Tried, { comparison, goals }: Tried): boolean =>
  !part.goals.some((goal) => goals.includes(goal)) &&
  (comparison.effect === "none" || savedLike(result, part.at, comparison) < ENOUGH * savedBy(comparison));

/** Two lists of changes that overlap, and of which any member may be the cause, say nothing more than one of them. */
export const areOverlappingLists = (cause: Cause, other: Cause): boolean =>
  cause.isAmbiguous &&
  other.isAmbiguous &&
  cause.goals.length === 0 &&
  SIMILAR_SAVING_SHARE * cause.weight <= other.weight &&
  cause.without.set.some((override) => other.without.set.includes(override));
