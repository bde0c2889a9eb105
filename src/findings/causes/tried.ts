import { errorsIn, lateMessagesIn } from "../../result/derived/evidence.ts";
import { LOSS_WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { textMember } from "../../result/resolved.ts";
import type { Goal, Result, Step } from "../../result/result.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import { stepsOf } from "../../result/steps.ts";
import { budgetOf } from "../first-screen/budget-words.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { faultId } from "../first-screen/fault-words.ts";
import { requests, windowAt } from "../moments/moment.ts";
import { type Comparison, isMinorImprovement, isRefuted, isUselessWithOtherSeed } from "../run/comparison.ts";
import { areManyRequests } from "../run/count-text.ts";

/** Changes are each enough alone, or have an impact only together, if leaving out single ones saves less than this share of what leaving out all saves. */
export const JOINT_SAVING_SHARE = 0.5;

/** One of several changes is enough alone if leaving out the others saves less than this share of what leaving out all saves. */
export const ENOUGH = JOINT_SAVING_SHARE / 2;

/** Without a cause that explains the whole impact, at most this share of it is left. */
const LEFT = 0.05;

/** Changes help about equally if each saves this share of what the best one saves. */
export const SIMILAR_SAVING_SHARE = 0.95;

/** A rerun without some faults or another change, or with ten times a size. */
export interface Tried {
  readonly rerun: Rerun;
  /** Its index in `reruns`. */
  readonly at: number;
  readonly comparison: Comparison;
  readonly groups: readonly FaultGroup[];
  /** What it leaves out, as a noun; undefined if that is only faults, or nothing. */
  readonly leftOut: string | undefined;
  readonly isSize: boolean;
  /** Missed goals that it meets. */
  readonly goals: readonly string[];
}

/** Missed goals that a rerun meets. The unchanged run at its scale must miss them, too. */
export function goalsMetIn(result: Result, rerun: Rerun): string[] {
  const { evidence, missed, onEdge = [] } = rerun;
  const unchanged = result.reruns?.find(
    (other) => other.set.length === 0 && other.what === undefined && other.evidence.k === evidence.k,
  );
  return (result.goals ?? [])
    .filter((goal) => goal.isKept === false && !isMetByDefinition(result, goal, rerun))
    .map(({ id }) => id)
    .filter((id) => unchanged?.missed.includes(id) !== false && ![...missed, ...onEdge].includes(id));
}

/** The recovery from a fault that is left out takes no time. That shows nothing if the run has other losses, which may have missed the goal. */
export function isMetByDefinition(result: Result, goal: Goal, rerun: Rerun): boolean {
  const fault = textMember(budgetOf(result, goal) ?? {}, "fault");
  const isLeftOut =
    result.incidents?.some((one, at) => rerun.without.includes(at) && faultId(one) === fault) === true;
  if (!isLeftOut || !isOn(goal, "responses", "duration"))
    return isLeftOut && lateMessagesIn(result, rerun) > 0;
  const saved = unansweredRequests(result).value - errorsIn(rerun);
  const own = ownLosses(result, fault, goal.worst?.atMs ?? 0);
  if (own > 0 && saved > JOINT_SAVING_SHARE * own) return false;
  // The outage that ended last must be one that the rerun lacks.
  const end = windowAt(result, goal.worst?.atMs ?? 0) + 1;
  const last = requests(
    result,
    [Math.max(0, end - LOSS_WINDOW_MS / result.series.stepWindowMs), end + 1],
    "refused",
    "failed",
  );
  return 2 * errorsIn(rerun) > last.value;
}

/** The requests that were lost from the start of this fault until a time; 0 if some were lost just before, or another fault was at work. */
function ownLosses(result: Result, fault: string, untilMs: number): number {
  const { incidents = [] } = result;
  const { atMs = 0 } = incidents.find((one) => faultId(one) === fault) ?? {};
  const lostIn = (fromMs: number, toMs: number) =>
    requests(result, [Math.max(0, windowAt(result, fromMs)), windowAt(result, toMs)], "refused", "failed")
      .value;
  const isAlone = incidents.every(
    (one) => faultId(one) === fault || one.atMs > untilMs || (one.untilMs ?? untilMs) < atMs,
  );
  return isAlone && lostIn(atMs - 2 * LOSS_WINDOW_MS, atMs) === 0 ? lostIn(atMs, untilMs) : 0;
}

/** Missed goals that a rerun clearly misses, too. If there are any, goals that only the rerun misses are among them. */
export function stillMissed({ goals = [] }: Result, { missed, closeGoals = [] }: Rerun): string[] {
  const clearly = goals.filter(({ id }) => missed.includes(id) && !closeGoals.includes(id));
  const isAnyLeft = clearly.some(({ isKept }) => isKept === false);
  return clearly.flatMap(({ id, isKept }) => (isAnyLeft && isKept !== null ? [id] : []));
}

export function isHelping({ comparison, goals }: Tried): boolean {
  const { effect, measure, worse, before, limit, sameLost } = comparison;
  // Answers that fail instead of being slow are no gain.
  const isTraded = measure === "slow" && worse.some(({ how }) => how === "unanswered");
  // A few long waits that no goal counts explain nothing of a larger outage.
  const isBesideOutage = measure === "slow" && limit === undefined && (sameLost?.value ?? 0) > before.value;
  return goals.length > 0 ? effect !== "worse" : effect === "better" && !isTraded && !isBesideOutage;
}

/** Another seed may have the opposite effect. If it has about the same impact either way, a change that ends this run's impact still shows a cause. */
export function isDueToChance(comparison: Comparison): boolean {
  const { before, after } = comparison.doubt ?? comparison;
  return (
    isRefuted(comparison) && !(leavesLittle(comparison) && SIMILAR_SAVING_SHARE * after.value <= before.value)
  );
}

/** A small effect shows nothing if another seed lacks it. Slow answers come in bunches, so their count varies far more than that of losses. */
export const isWithinNoise = ({ comparison, goals }: Tried): boolean =>
  isMinorImprovement(comparison, goals) &&
  (comparison.measure === "slow" || isUselessWithOtherSeed(comparison));

/** Requests fare alike in two runs if one loses at least this part of the share that the other one loses. */
const SAME_SHARE = 0.8;

/** Without a burst, fewer requests fail simply because fewer are sent. The burst is no cause if each kind of requests fares as before. */
export function onlySendsFewer(result: Result, { rerun, comparison, goals }: Tried): boolean {
  const { asked, unanswered = {} } = rerun.evidence.people ?? {};
  if (goals.length > 0 || comparison.measure !== "unanswered" || asked === undefined) return false;
  const faresAlike = (step: Step) =>
    (unanswered[step] ?? 0) / (asked[step] ?? 0) >=
    (SAME_SHARE * unansweredRequests(result, step).value) / result.totals[step].offered;
  const lost = stepsOf(result).filter((step) => areManyRequests(result, unansweredRequests(result, step)));
  return (
    rerun.set.every((change) => change.startsWith("traffic.")) && lost.length > 0 && lost.every(faresAlike)
  );
}

/** Whether a change leaves hardly any of the impact that it is told by. */
export const leavesLittle = ({ measure, before, after }: Comparison): boolean =>
  measure !== "answered" && after.value <= LEFT * before.value;

/** Whether a change helps messages, and no requests. */
export const isOfMessages = ({ measure, fewerLost }: Comparison): boolean =>
  ["late", "missing", "twice"].includes(measure) && fewerLost === undefined;

/** Whether a run has some, but not all, of the changes of another one. */
export const isWithin = (a: Pick<Comparison, "set">, b: Pick<Comparison, "set">): boolean =>
  a.set.length < b.set.length && a.set.every((set) => b.set.includes(set));

export const isSingle = ({ groups, rerun }: Tried): boolean =>
  groups.length <= 1 && (rerun.what === undefined || rerun.leftOut.length + rerun.enlarged.length <= 1);
