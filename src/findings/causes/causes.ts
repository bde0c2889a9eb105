import { losesMessages, peopleOf } from "../../result/derived/people-of.ts";
import type { Result } from "../../result/result.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import { listText } from "../../result/text/listed.ts";
import { type FaultGroup, faultGroupsOf } from "../first-screen/fault-groups.ts";
import { compareRerun, savedLike } from "../run/comparison.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";
import { savedBy } from "../run/main-change.ts";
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

/**
 * Why a run went wrong, as far as reruns have shown. Each rerun leaves out some faults or settings (a *change*), or has ten times a *size*,
 * such as a number of servers. What clearly helps is a cause. After the causes come the faults that did not matter, and the impact that no
 * cause explains.
 */
export function causes(result: Result): Finding[] {
  const faults = faultGroupsOf(result);
  const tried = (result.reruns ?? [])
    .map((rerun, index) => triedOf(result, faults, rerun, index))
    .filter((run) => run !== undefined);
  const helping = tried.filter((run) => showsCause(result, run));
  const changes = explainingChanges(helping.filter(({ isSize }) => !isSize));
  const sizes = helping.filter(({ isSize }) => isSize);
  const proven = provenCauses(result, changes, sizes, tried);
  const unblamedFaults = faults.filter((fault) => !changes.some(({ groups }) => groups.includes(fault)));
  return [
    ...proven,
    ...clearedFaults(result, unblamedFaults, proven, tried),
    ...lossesUnexplained(result, proven, tried),
    ...latenessUnexplained(result, proven, tried),
  ];
}

/** A rerun with its comparison; undefined if it cannot be compared, or was only made for a chart (`series`). */
function triedOf(
  result: Result,
  faults: readonly FaultGroup[],
  rerun: Rerun,
  index: number,
): Tried | undefined {
  if (rerun.series !== undefined) return undefined;
  const comparison = compareRerun(result, index);
  if (comparison === undefined) return undefined;
  const changesSettings = rerun.what !== undefined;
  const leftOutNames = rerun.leftOut;
  const leavesOutSettings = changesSettings && leftOutNames.length > 0;
  return {
    rerun,
    at: index,
    comparison,
    groups: faults.filter(({ places }) => places.some((place) => rerun.without.includes(place))),
    leftOut: leavesOutSettings ? listText(leftOutNames, NAMES_MAX) : undefined,
    isSize: changesSettings && !leavesOutSettings,
    goals: goalsMetIn(result, rerun),
  };
}

/** Whether a rerun helps beyond chance, and not just because it sends fewer requests or drops the messages that were late. */
const showsCause = (result: Result, run: Tried): boolean =>
  isHelping(run) &&
  !isDueToChance(run.comparison) &&
  !isWithinNoise(run) &&
  !onlySendsFewer(result, run) &&
  !losesMoreMessages(result, run.rerun);

const losesMoreMessages = (result: Result, { evidence: { people, k } }: Rerun): boolean =>
  people !== undefined && losesMessages(peopleOf(result), people, k);

/** The findings for the changes that helped, and for the sizes that were too small. */
function provenCauses(
  result: Result,
  changes: readonly Tried[],
  sizes: readonly Tried[],
  tried: readonly Tried[],
): Finding[] {
  const spikes = plainSpikes(changes);
  // A size is blamed only for the impact that these changes leave.
  const rivals = changes.filter(
    (change) => !spikes.includes(change) && !helpsMainlyBySize(result, change, sizes),
  );
  const suspects = sizes.filter((size) => !isOtherSizeEnough(result, size));
  // Requests and messages may each lack another size.
  const sizesForRequests = suspects.filter(({ comparison }) => !isOfMessages(comparison));
  const sizesForMessages = suspects.filter(({ comparison }) => isOfMessages(comparison));
  const shortages = [
    ...tooSmall(result, sizesForRequests, rivals),
    ...tooSmall(result, sizesForMessages, rivals),
  ];

  const changeCauses = causesOf(result, changes, tried)
    .filter(
      (cause, index, all) => !all.slice(0, index).some((earlier) => areOverlappingLists(cause, earlier)),
    )
    .map((cause) => besideSizes(cause, shortages));
  // A system is meant to take its spikes. If a larger size is enough for that, the size is the cause, and not the spike.
  const isExcusedSpike = (cause: FindingOf<"cause">) =>
    spikes.some(({ comparison }) => comparison === cause.without) && onlyReveals(cause, shortages);
  return [...withContext(result, changeCauses).filter((cause) => !isExcusedSpike(cause)), ...shortages];
}

/** Whether the rerun of a change also enlarges a size, which alone has most of the effect. */
const helpsMainlyBySize = (result: Result, { rerun, comparison }: Tried, sizes: readonly Tried[]): boolean =>
  sizes.some(
    (size) =>
      isWithin(size.rerun, rerun) &&
      savedLike(result, size.at, comparison) > JOINT_SAVING_SHARE * savedBy(comparison),
  );

/** The finding that the other faults did not matter. It is withheld if the causes leave an impact, which these faults may have caused. */
function clearedFaults(
  result: Result,
  unblamedFaults: readonly FaultGroup[],
  proven: readonly Finding[],
  tried: readonly Tried[],
): Finding[] {
  // Even a small rest of the impact may miss a goal.
  const leavesNoRest = (cause: Finding) =>
    explainsAll(cause) && (comparisonOf(cause)?.after.value === 0 || !goalsLeft(result, proven));
  if (proven.length > 0 && !proven.some(leavesNoRest)) return [];
  // A change that matters only together with another one must not be blamed in one line, and cleared in the next.
  const blamedOverrides = proven.flatMap((cause) => comparisonOf(cause)?.set ?? []);
  const unrelatedRuns = tried.filter(
    ({ rerun }) => !rerun.set.some((override) => blamedOverrides.includes(override)),
  );
  return harmless(result, unrelatedRuns, unblamedFaults);
}
