/**
 * Chooses the changes that become causes. A *change* is a rerun that leaves out some faults or settings. Reruns overlap: one leaves out a
 * group, and others leave out *parts* of that group.
 */
import { savedBy } from "../run/main-change.ts";
import { isSingle, isWithin, JOINT_SAVING_SHARE, SIMILAR_SAVING_SHARE, type Tried } from "./tried.ts";

/** The changes that explain the impact, followed by the smallest changes that explain the remaining missed budgets. */
export function explainingChanges(helping: readonly Tried[]): Tried[] {
  const chosen = groupsOrParts(helping.filter((change) => !isGroupWithOnePutBack(change, helping)));
  const smallestFirst = helping.toSorted((a, b) => a.rerun.set.length - b.rerun.set.length);
  for (const change of smallestFirst) if (explainsFurtherBudget(change, chosen)) chosen.push(change);
  return chosen;
}

/**
 * Whether a change meets a budget that no chosen change explains. A group does not explain a budget that a single member meets alone: it would
 * suggest that all members are needed.
 */
function explainsFurtherBudget(change: Tried, chosen: readonly Tried[]): boolean {
  const others = chosen.filter((other) => !(isSingle(change) && isWithin(change.rerun, other.rerun)));
  return change.goals.some((goal) => !others.some(({ goals }) => goals.includes(goal)));
}

/**
 * Whether a rerun only tests one member of a group, by putting it back. Such a rerun overlaps with those for the other members, and helps
 * less than the whole group, so it is no cause of its own.
 */
function isGroupWithOnePutBack(change: Tried, all: readonly Tried[]): boolean {
  const overlaps = ({ rerun }: Tried) =>
    rerun.set.some((override) => change.rerun.set.includes(override)) &&
    rerun !== change.rerun &&
    !isWithin(rerun, change.rerun) &&
    !isWithin(change.rerun, rerun);
  const helpsMore = ({ goals, comparison }: Tried) =>
    goals.length > change.goals.length ||
    SIMILAR_SAVING_SHARE * savedBy(comparison) > savedBy(change.comparison);
  return all.some(overlaps) && all.some((group) => isWithin(change.rerun, group.rerun) && helpsMore(group));
}

/** Keeps a group if it saves far more than its parts add up to, and otherwise keeps the parts. */
function groupsOrParts(changes: readonly Tried[]): Tried[] {
  const savesMoreThanParts = (group: Tried) => {
    const parts = changes.filter((part) => isWithin(part.rerun, group.rerun));
    const savedByParts = parts.reduce((sum, { comparison }) => sum + savedBy(comparison), 0);
    return parts.length === 0 || savedByParts < JOINT_SAVING_SHARE * savedBy(group.comparison);
  };
  const kept = changes.filter(savesMoreThanParts);
  return kept.filter((change) => !kept.some((group) => isWithin(change.rerun, group.rerun)));
}
