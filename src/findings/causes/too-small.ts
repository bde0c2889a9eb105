import { sum } from "d3-array";
import { EXPLAINED } from "../../result/derived/losses.ts";
import { pathOf } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import { listText } from "../../result/text/listed.ts";
import type { Sentence } from "../../result/text/message.ts";
import { type Comparison, impactBefore, isMinorImprovement, savedLike, weightOf } from "../run/comparison.ts";
import type { FindingOf } from "../run/finding.ts";
import { savedBy } from "../run/main-change.ts";
import { isHiddenLimit, shortageText } from "../run/shortage.ts";
import { isWithin, JOINT_SAVING_SHARE, leavesLittle, SIMILAR_SAVING_SHARE, type Tried } from "./tried.ts";

/**
 * Among sizes that help about equally, the first one is that of the bottleneck. A larger size may spare all requests, whatever caused the load. So
 * it is a cause only if changes leave a goal, or much of the impact that it ends, and weighs only what they leave.
 */
export function tooSmall(
  result: Result,
  all: readonly Tried[],
  changes: readonly Tried[],
): FindingOf<"tooSmall">[] {
  const main = changes.filter(({ comparison, goals }) => !isMinorImprovement(comparison, goals));
  const leftBy = (comparison: Comparison) =>
    impactBefore(comparison) - sum(main, ({ at }) => Math.max(0, savedLike(result, at, comparison)));
  const enlargesHiddenLimit = ({ set }: Comparison) =>
    set.every((change) => isHiddenLimit(result, pathOf(change)));
  const sizes = all.filter(
    ({ comparison, goals }) =>
      main.length === 0 ||
      (enlargesHiddenLimit(comparison) &&
        (goals.length > 0 || savedBy(comparison) > EXPLAINED * impactBefore(comparison))) ||
      goals.some((goal) => !changes.some((change) => change.goals.includes(goal))) ||
      (!isMinorImprovement(comparison, goals) &&
        leftBy(comparison) > (1 - EXPLAINED) * impactBefore(comparison)),
  );
  const most = Math.max(...sizes.map(({ comparison }) => savedBy(comparison)));
  const best = sizes.find(({ comparison }) => savedBy(comparison) >= SIMILAR_SAVING_SHARE * most);
  if (best === undefined) return [];
  const { rerun, comparison, goals } = best;
  const share = most > 0 ? Math.min(1, Math.max(0, leftBy(comparison)) / savedBy(comparison)) : 1;
  const weight =
    Math.max(share, enlargesHiddenLimit(comparison) ? SIMILAR_SAVING_SHARE : 0) * weightOf(comparison);
  const shortage = shortageOf(result, rerun);
  return [{ question: "why", kind: "tooSmall", weight, ...shortage, goals, enlarged: comparison }];
}

/** Whether a run only leaves out spikes of requests that also come at other times. The system exists to take these, unlike a bot or a job. */
const isOfSpike = ({ rerun: { set, evidence } }: Tried): boolean =>
  set.every((change) =>
    Object.keys(evidence.people?.asked ?? {}).some((step) => change.startsWith(`traffic.${step}.`)),
  );

/** The spikes among these changes, unless they have set off another cause, such as retries, a breaker or a late autoscaler. */
export function plainSpikes(changes: readonly Tried[]): Tried[] {
  const isReaction = (one: Tried) => one.leftOut !== undefined && !isOfSpike(one);
  return changes.some(isReaction) ? [] : changes.filter(isOfSpike);
}

/** Whether a spike only reveals that a size is too small: a larger size does as much as leaving out the spike, and the impact ends with the spike. */
export const onlyReveals = (spike: FindingOf<"cause">, sizes: readonly FindingOf<"tooSmall">[]): boolean =>
  spike.overMs === undefined &&
  (spike.goals.length > 0
    ? spike.goals.every((goal) => sizes.some(({ goals }) => goals.includes(goal)))
    : sizes.some(({ enlarged }) => enlarged.measure === spike.without.measure && leavesLittle(enlarged)));

/** Ten times a size that leaves much impact and meets no goal is not what was lacking, if a fix meets the goals with other sizes alone. */
export const isOtherSizeEnough = ({ cures = [] }: Result, { rerun, comparison, goals }: Tried): boolean =>
  goals.length === 0 &&
  !leavesLittle(comparison) &&
  cures.some(
    (cure) =>
      cure.more.length > 0 &&
      cure.goals.length > 0 &&
      cure.missed?.length === 0 &&
      !cure.set.some((set) => rerun.set.some((other) => pathOf(other) === pathOf(set))),
  );

/** What was too small, by the sizes that a rerun enlarges. */
export function shortageOf(result: Result, rerun: Rerun): { what: Sentence; more: Sentence } {
  const { enlarged } = rerun;
  const more = `ten times the ${listText(enlarged, enlarged.length)}`;
  const shortages = new Set(rerun.set.flatMap((change) => shortageText(result, change) ?? []));
  return { what: [{ name: [...shortages].join(", and ") || more }], more: [{ name: more }] };
}

/** A change that was left out together with larger sizes weighs only the impact that these sizes leave, if they are a cause of their own. */
export function besideSizes(
  cause: FindingOf<"cause">,
  sizes: readonly FindingOf<"tooSmall">[],
): FindingOf<"cause"> {
  const { shortage, without, weight } = cause;
  const size = sizes.find(
    (one) => isWithin(one.enlarged, without) && one.weight > JOINT_SAVING_SHARE * weight,
  );
  return shortage && size ? { ...cause, weight: weight - size.weight } : cause;
}
