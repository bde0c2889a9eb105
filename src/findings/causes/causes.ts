import { losesMessages, peopleOf } from "../../result/derived/people-of.ts";
import { suspectsOf } from "../../result/json/older-reruns.ts";
import type { Result } from "../../result/result.ts";
import { listText } from "../../result/text/listed.ts";
import { faultGroupsOf } from "../first-screen/fault-groups.ts";
import { compareRerun, savedBy, savedLike } from "../run/comparison.ts";
import { comparisonOf, type Finding } from "../run/finding.ts";
import { areOverlappingLists, causesOf } from "./change-causes.ts";
import { explainingChanges } from "./changes.ts";
import { explainsAll, withContext } from "./context.ts";
import { harmless } from "./other-faults.ts";
import { besideSizes, isOtherSizeEnough, onlyReveals, plainSpikes, tooSmall } from "./too-small.ts";
import {
  goalsMetIn,
  isDueToChance,
  isHelping,
  isOfMessages,
  isWithin,
  isWithinNoise,
  JOINT_SAVING_SHARE,
  onlySendsFewer,
  type Tried,
} from "./tried.ts";
import { goalsLeft, latenessUnexplained, lossesUnexplained } from "./unexplained.ts";

/** Maximum number of changes that a cause names. */
const NAMES_MAX = 8;

/** Why it happened, as far as reruns have shown. */
export function causes(result: Result): Finding[] {
  const groups = faultGroupsOf(result);
  const tried = (result.reruns ?? []).flatMap((rerun, at): Tried[] => {
    const comparison = rerun.series === undefined ? compareRerun(result, at) : undefined;
    const left = groups.filter(({ places }) => places.some((place) => rerun.without.includes(place)));
    const { leftOut: names } = suspectsOf(rerun);
    const leftOut = rerun.what === undefined || names.length === 0 ? undefined : listText(names, NAMES_MAX);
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
  const changes = explainingChanges(helping.filter(({ isSize }) => !isSize));
  const blamed = changes.flatMap((change) => change.groups);
  const mainSizeOf = ({ rerun, comparison }: Tried) =>
    helping.find(
      (size) =>
        size.isSize &&
        isWithin(size.rerun, rerun) &&
        savedLike(result, size.at, comparison) > JOINT_SAVING_SHARE * savedBy(comparison),
    );
  const spikes = plainSpikes(changes);
  // Requests and messages may each lack another size.
  const sizes = [false, true].flatMap((areMessages) =>
    tooSmall(
      result,
      helping.filter(
        (size) =>
          size.isSize && isOfMessages(size.comparison) === areMessages && !isOtherSizeEnough(result, size),
      ),
      changes.filter((change) => mainSizeOf(change) === undefined && !spikes.includes(change)),
    ),
  );
  const ofChanges = causesOf(result, changes, tried)
    .filter((cause, at, all) => !all.slice(0, at).some((other) => areOverlappingLists(cause, other)))
    .map((cause) => besideSizes(cause, sizes));
  const proven = [
    ...withContext(result, ofChanges).filter(
      (cause) =>
        !(spikes.some(({ comparison }) => comparison === cause.without) && onlyReveals(cause, sizes)),
    ),
    ...sizes,
  ];
  const unblamed = groups.filter((group) => !blamed.includes(group));
  // If an impact is left without each cause, other faults may have done it. A little is enough to miss a goal.
  const isExplained = proven.some(
    (cause) => explainsAll(cause) && (comparisonOf(cause)?.after.value === 0 || !goalsLeft(result, proven)),
  );
  // A change that has an impact only together with another one must not be called a cause in one line, and none in the next.
  const isApart = ({ rerun }: Tried) =>
    !proven.some((cause) => comparisonOf(cause)?.set.some((change) => rerun.set.includes(change)));
  const shown = [
    ...proven,
    ...(proven.length === 0 || isExplained ? harmless(result, tried.filter(isApart), unblamed) : []),
  ];
  return [
    ...shown,
    ...lossesUnexplained(result, proven, tried),
    ...latenessUnexplained(result, proven, tried),
  ];
}
