import { countAt } from "../../../result/message.ts";
import { losesMessages, peopleOf } from "../../../result/people-of.ts";
import type { Result } from "../../../result/result.ts";
import { faultGroupsOf } from "../../first/fault-groups.ts";
import { compareRerun, savedBy, savedLike } from "../comparison.ts";
import { comparisonOf, type Finding } from "../finding.ts";
import { areOverlappingLists, causesOf, withAllGoals } from "./changes.ts";
import { explainsAll, withContext } from "./context.ts";
import { during, harmless, isUndecided } from "./other-faults.ts";
import { besideSizes, isOtherSizeEnough, tooSmall } from "./too-small.ts";
import {
  goalsMetIn,
  isDueToChance,
  isHelping,
  isOfMessages,
  isWithin,
  isWithinNoise,
  onlySendsFewer,
  TOGETHER,
  type Tried,
} from "./tried.ts";
import { goalsLeft, latenessUnexplained, lossesUnexplained } from "./unexplained.ts";

/** Why it happened, as far as reruns have shown. Faults that no rerun has left out are only named with what happened at the time. */
export function causes(result: Result): Finding[] {
  const groups = faultGroupsOf(result);
  const tried = (result.reruns ?? []).flatMap((rerun, at): Tried[] => {
    const comparison = rerun.series === undefined ? compareRerun(result, at) : undefined;
    const left = groups.filter(({ places }) => places.some((place) => rerun.without.includes(place)));
    const [, leftOut] = /^without (.*)/s.exec(rerun.what ?? "") ?? [];
    const isSize = rerun.what !== undefined && leftOut === undefined;
    return comparison === undefined
      ? []
      : [{ rerun, at, comparison, groups: left, leftOut, isSize, goals: goalsMetIn(result, rerun) }];
  });
  // A change that turns late messages into missing ones shows no cause of their lateness.
  const helping = tried.filter(
    (one) =>
      isHelping(one) &&
      !isDueToChance(one.comparison) &&
      !isWithinNoise(one) &&
      !onlySendsFewer(result, one) &&
      !losesMessages(peopleOf(result), one.rerun, one.rerun.k),
  );
  const changes = withAllGoals(helping.filter(({ isSize }) => !isSize));
  const blamed = changes.flatMap((change) => change.groups);
  const mainSizeOf = ({ rerun, comparison }: Tried) =>
    helping.find(
      (size) =>
        size.isSize &&
        isWithin(size.rerun, rerun) &&
        savedLike(result, size.at, comparison) > TOGETHER * savedBy(comparison),
    );
  // Requests and messages may each lack another size.
  const sizes = [false, true].flatMap((areMessages) =>
    tooSmall(
      result,
      helping.filter(
        (size) =>
          size.isSize && isOfMessages(size.comparison) === areMessages && !isOtherSizeEnough(result, size),
      ),
      changes.filter((change) => mainSizeOf(change) === undefined),
    ),
  );
  const ofChanges = causesOf(result, changes, tried, sizes.length)
    .filter((cause, at, all) => !all.slice(0, at).some((other) => areOverlappingLists(cause, other)))
    .map((cause) => besideSizes(cause, sizes));
  const proven = [...withContext(result, ofChanges), ...sizes];
  const unblamed = groups.filter((group) => !blamed.includes(group));
  // If harm is left without each cause, other faults may have done it. A little is enough to miss a goal.
  const isExplained = proven.some(
    (cause) => explainsAll(cause) && (comparisonOf(cause)?.after.value === 0 || !goalsLeft(result, proven)),
  );
  // A change that harms only together with another one must not be called a cause in one line, and none in the next.
  const isApart = ({ rerun }: Tried) =>
    !proven.some((cause) => comparisonOf(cause)?.set.some((change) => rerun.set.includes(change)));
  const shown = [
    ...proven,
    ...(proven.length === 0 || isExplained ? harmless(result, tried.filter(isApart), unblamed) : []),
  ];
  const runs = countAt(result, ["reruns", "*", "set", 0]);
  return [
    ...shown,
    ...lossesUnexplained(result, proven, tried),
    ...latenessUnexplained(result, proven, tried),
    // If a change helps, "no cause was found" would contradict the advice.
    ...(proven.length > 0 || runs.value === 0 || result.cures?.some(({ standby }) => standby === undefined)
      ? []
      : [{ question: "why", kind: "notFound", weight: 0, runs } as const]),
    ...unblamed
      .filter((group) => isUndecided(result, group, tried))
      .flatMap((group) => during(result, group)),
  ];
}
