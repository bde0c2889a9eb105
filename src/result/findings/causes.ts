import { greatest, group as groupBy, min, sum } from "d3-array";
import { timeOfDay } from "../clock-text.ts";
import { budgetFigure } from "../figures/budget-figures.ts";
import { type FaultGroup, faultGroupsOf } from "../first/fault-groups.ts";
import { culprit, faultClause, faultId, faultWordsIn, ownFaultName } from "../first/fault-words.ts";
import { budgetIdOf, budgetOf, figureOfGoal } from "../first/goal-words.ts";
import { partLabel } from "../first/words.ts";
import { isLatenessAllowed, lateMessageCount } from "../late-messages.ts";
import { listText } from "../listed.ts";
import { REPORTED_MIN, WINDOW_MS } from "../loss-windows.ts";
import { EXPLAINED } from "../losses.ts";
import { countAt, plainText, type Sentence } from "../message.ts";
import { pathOf } from "../override-path.ts";
import { losesMessages, peopleOf } from "../people-of.ts";
import type { Rerun } from "../reruns.ts";
import { scenarioList, textMember } from "../resolved.ts";
import type { Goal, Result } from "../result.ts";
import { unansweredRequests } from "../unanswered.ts";
import { accountsOf, ownAccount } from "./accounts.ts";
import { hasRetries } from "./caveat.ts";
import {
  type Comparison,
  compareRerun,
  gainWithOtherSeed,
  harmIn,
  isMinor,
  isRefuted,
  isUselessWithOtherSeed,
  savedBy,
  savedLike,
  weightOf,
} from "./comparison.ts";
import { areManyRequests } from "./count-text.ts";
import { comparisonOf, type Finding, type FindingOf } from "./finding.ts";
import { endOfFault, harmAtTimeOf } from "./harm-at-time.ts";
import { requestFindings } from "./harms.ts";
import { requests, windowAt } from "./moments/moment.ts";
import { endBeforeOutage, endOfRushes, isOutlasted, recoveryIn } from "./outlasted.ts";
import { WORTH_SAYING } from "./run-pair.ts";
import { shortageText } from "./shortage.ts";
import { slowAnswers } from "./slow-answers.ts";
import { byCertainty } from "./verdict-text.ts";

/** Changes are each enough alone, or harm only together, if leaving out single ones saves less than this share of what leaving out all saves. */
const TOGETHER = 0.5;

/** One of several changes is enough alone if leaving out the others saves less than this share of what leaving out all saves. */
const ENOUGH = TOGETHER / 2;

/** Maximum number of faults that a cause names. */
const NAMED_MAX = 5;

/** Without a cause that explains all harm, at most this share of it is left. */
const LEFT = 0.05;

/** Changes help about equally if each saves this share of what the best one saves. */
const ALIKE = 0.95;

/** A rerun without some faults or another change, or with ten times a size. */
interface Tried {
  readonly rerun: Rerun;
  /** Its index in `reruns`. */
  readonly at: number;
  readonly comparison: Comparison;
  readonly groups: readonly FaultGroup[];
  readonly isSize: boolean;
  /** Missed goals that it meets. */
  readonly goals: readonly string[];
}

/** Why it happened, as far as reruns have shown. Faults that no rerun has left out are only named with what happened at the time. */
export function causes(result: Result): Finding[] {
  const groups = faultGroupsOf(result);
  const tried = (result.reruns ?? []).flatMap((rerun, at): Tried[] => {
    const comparison = rerun.series === undefined ? compareRerun(result, at) : undefined;
    const left = groups.filter(({ places }) => places.some((place) => rerun.without.includes(place)));
    const isSize = rerun.what !== undefined && !rerun.what.startsWith("without ");
    return comparison === undefined
      ? []
      : [{ rerun, at, comparison, groups: left, isSize, goals: goalsMetIn(result, rerun) }];
  });
  // A change that turns late messages into missing ones shows no cause of their lateness.
  const helping = tried.filter(
    (one) =>
      isHelping(one) &&
      !isDueToChance(one.comparison) &&
      !isWithinNoise(one) &&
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

/** Whether no run has left a fault out, or its own run saves about the harm at its time, which is too little to prove a cause. */
function isUndecided(result: Result, group: FaultGroup, tried: readonly Tried[]): boolean {
  const runs = tried.filter(({ groups }) => groups.includes(group));
  const isSaving = (run: Tried) =>
    isSingle(run) &&
    run.comparison.effect === "none" &&
    isSavedAtItsTime(result, [group], savedBy(run.comparison));
  return runs.length === 0 || runs.some(isSaving);
}

/** Two lists of changes that overlap, and of which any member may be the cause, say nothing more than one of them. */
const areOverlappingLists = (cause: FindingOf<"cause">, other: FindingOf<"cause">): boolean =>
  cause.isAmbiguous &&
  other.isAmbiguous &&
  cause.goals.length === 0 &&
  ALIKE * cause.weight <= other.weight &&
  cause.without.set.some((change) => other.without.set.includes(change));

/** A change that was left out together with larger sizes weighs only the harm that these sizes leave, if they are a cause of their own. */
function besideSizes(cause: FindingOf<"cause">, sizes: readonly FindingOf<"tooSmall">[]): FindingOf<"cause"> {
  const { shortage, without, weight } = cause;
  const size = sizes.find((one) => isWithin(one.enlarged, without) && one.weight > TOGETHER * weight);
  return shortage && size
    ? { ...cause, weight: weight - size.weight, shortage: { ...shortage, isMain: true } }
    : cause;
}

/** Whether a change helps messages, and no requests. */
const isOfMessages = ({ measure, fewerLost }: Comparison): boolean =>
  ["late", "missing", "twice"].includes(measure) && fewerLost === undefined;

/** Whether a goal is missed that no single cause accounts for. */
export const goalsLeft = ({ goals = [] }: Result, causes: readonly Finding[]): boolean =>
  goals.some(
    ({ id, isKept }) => isKept === false && !causes.some((one) => "goals" in one && one.goals.includes(id)),
  );

/** Without this finding, a reader takes the cause of a lesser harm for that of the requests in the first sentence. */
function lossesUnexplained(result: Result, proven: readonly Finding[], tried: readonly Tried[]): Finding[] {
  const lost = unansweredRequests(result);
  const found = { question: "why", kind: "lossesUnexplained", weight: 0 } as const;
  if (proven.length === 0) return [];
  if (areManyRequests(result, lost)) {
    const runs = proven.flatMap((cause) => comparisonOf(cause) ?? []);
    if (runs.every(isOfMessages)) return [{ ...found, harm: "unanswered" }];
    const ofRequests = runs.map((run) =>
      run.fewerLost ? { ...run.fewerLost, measure: "unanswered" as const } : run,
    );
    const saved = sum(ofRequests, (run) => (run.measure === "unanswered" ? savedBy(run) : 0));
    const isCounted = saved > 0 && !runs.some(({ measure }) => measure === "answered");
    // The rest may be the requests of a burst that was left out.
    const isOpen =
      goalsLeft(result, proven) || proven.every((cause) => "faults" in cause && cause.faults.length > 0);
    return isCounted && isOpen && saved < TOGETHER * lost.value ? [{ ...found, harm: "rest" }] : [];
  }
  const [slow] = slowAnswers(result);
  if (slow === undefined) return [];
  const isHalvedBy = ({ at }: Tried) =>
    (accountsOf(result, at)?.after.tooSlow(slow.id)?.value ?? slow.count.value) < TOGETHER * slow.count.value;
  const explainsSlow = (cause: Finding) =>
    tried.some((run) => run.comparison === comparisonOf(cause) && isHalvedBy(run)) ||
    comparisonOf(cause)?.measure === "slow" ||
    ("goals" in cause && cause.goals.some((id) => budgetIdOf({ id }) === slow.id));
  return proven.some(explainsSlow) ? [] : [{ ...found, harm: "slow" }];
}

/** Late and missing messages may be the first harm, while all causes that were found are those of another one. */
function latenessUnexplained(result: Result, proven: readonly Finding[], tried: readonly Tried[]): Finding[] {
  const late = lateMessageCount(result).value;
  const isFirst = late > Math.max(REPORTED_MIN * result.scale.k, unansweredRequests(result).value);
  const runs = tried.filter(({ comparison }) => proven.some((cause) => comparisonOf(cause) === comparison));
  const isExplained = runs.some(
    ({ rerun, comparison }) =>
      comparison.measure === "missing" || sum(Object.values(rerun.late)) < ALIKE * late,
  );
  return isFirst && runs.length > 0 && !isExplained && !isLatenessAllowed(result)
    ? [{ question: "why", kind: "lossesUnexplained", weight: 0, harm: "late" }]
    : [];
}

/** Whether a change leaves hardly any of the harm that it is told by. */
const leavesLittle = ({ measure, before, after }: Comparison): boolean =>
  measure !== "answered" && after.value <= LEFT * before.value;

/** Another seed may have the opposite effect. If it has about the same harm either way, a change that ends this run's harm still shows a cause. */
function isDueToChance(comparison: Comparison): boolean {
  const { before, after } = comparison.doubt ?? comparison;
  return isRefuted(comparison) && !(leavesLittle(comparison) && ALIKE * after.value <= before.value);
}

/** A small effect shows nothing if another seed lacks it. Slow answers come in bunches, so their count varies far more than that of losses. */
const isWithinNoise = ({ comparison, goals }: Tried): boolean =>
  isMinor(comparison, goals) && (comparison.measure === "slow" || isUselessWithOtherSeed(comparison));

/** Whether hardly any harm is left without a cause, in all kinds of requests. */
function explainsAll(cause: Finding): boolean {
  const run = comparisonOf(cause);
  return run !== undefined && run.only === undefined && leavesLittle(run);
}

/**
 * Among sizes that help about equally, the first one is that of the bottleneck. A larger size may spare all requests, whatever caused the load. So
 * it is a cause only if changes leave a goal, or much of the harm that it ends, and weighs only what they leave.
 */
function tooSmall(result: Result, all: readonly Tried[], changes: readonly Tried[]): FindingOf<"tooSmall">[] {
  const main = changes.filter(({ comparison, goals }) => !isMinor(comparison, goals));
  const leftBy = (comparison: Comparison) =>
    harmIn(comparison) - sum(main, ({ at }) => Math.max(0, savedLike(result, at, comparison)));
  const sizes = all.filter(
    ({ comparison, goals }) =>
      main.length === 0 ||
      (isQuota(comparison) && (goals.length > 0 || savedBy(comparison) > EXPLAINED * harmIn(comparison))) ||
      goals.some((goal) => !changes.some((change) => change.goals.includes(goal))) ||
      (!isMinor(comparison, goals) && leftBy(comparison) > (1 - EXPLAINED) * harmIn(comparison)),
  );
  const most = Math.max(...sizes.map(({ comparison }) => savedBy(comparison)));
  const best = sizes.find(({ comparison }) => savedBy(comparison) >= ALIKE * most);
  if (best === undefined) return [];
  const { rerun, comparison, goals } = best;
  const share = most > 0 ? Math.min(1, Math.max(0, leftBy(comparison)) / savedBy(comparison)) : 1;
  const weight = Math.max(share, isQuota(comparison) ? ALIKE : 0) * weightOf(comparison);
  const shortage = shortageOf(result, rerun, rerun.what ?? "");
  return [{ question: "why", kind: "tooSmall", weight, ...shortage, goals, enlarged: comparison }];
}

/** Ten times a size that leaves much harm and meets no goal is not what was lacking, if a fix meets the goals with other sizes alone. */
const isOtherSizeEnough = ({ cures = [] }: Result, { rerun, comparison, goals }: Tried): boolean =>
  goals.length === 0 &&
  !leavesLittle(comparison) &&
  cures.some(
    (cure) =>
      cure.more.length > 0 &&
      cure.goals.length > 0 &&
      cure.missed?.length === 0 &&
      !cure.set.some((set) => rerun.set.some((other) => pathOf(other) === pathOf(set))),
  );

/** A reader cannot guess that a burst ran into the quota of a partner, so the quota is a cause, too. */
const isQuota = ({ set }: Comparison): boolean =>
  set.every((change) => /^partners\..+\.(limit|connections)=/.test(change));

/** What was too small, by the sizes that a rerun enlarges. */
function shortageOf(result: Result, { set }: Rerun, more: string): { what: Sentence; more: Sentence } {
  const shortages = new Set(set.flatMap((change) => shortageText(result, change) ?? []));
  return { what: [{ name: [...shortages].join(", and ") || more }], more: [{ name: more }] };
}

/** Adds what the runs show about causes that each explain all harm: that they need each other, and that the outage outlasts them. */
function withContext(result: Result, causes: readonly FindingOf<"cause">[]): FindingOf<"cause">[] {
  const decisive = causes
    .filter(({ without }) => without.effect === "better" && leavesLittle(without))
    .sort((a, b) => b.weight - a.weight);
  // Without a kind of requests, only the other kinds are counted.
  const isOfTraffic = ({ without }: FindingOf<"cause">) =>
    without.set.every((set) => set.startsWith("traffic."));
  const complete = smallestOf(decisive.filter((cause) => explainsAll(cause) || isOfTraffic(cause)));
  const places = complete.flatMap(({ faults }) => faults);
  const last = greatest(places, (place) => endOfFault(result, place)?.value ?? Number.POSITIVE_INFINITY);
  const sinceMs = min(places, (place) => result.incidents?.[place]?.atMs) ?? 0;
  const endOf = ({ faults, without }: FindingOf<"cause">) =>
    last === undefined
      ? endOfRushes(result, without.set)
      : faults.includes(last)
        ? endOfFault(result, last)
        : undefined;
  return causes.map((cause) => {
    const whole = causes.find(
      (other) =>
        other.isList &&
        other.goals.some((goal) => !cause.goals.includes(goal)) &&
        other.weight > cause.weight &&
        isWithin(cause.without, other.without),
    );
    // If a single part has a sentence, and meets a goal, that part is a cause of its own.
    const parts = causes.filter((part) => whole !== undefined && isWithin(part.without, whole.without));
    // "Another cause" needs its first cause.
    const isFirst = causes.some(
      (other) => other.rest !== undefined && isWithin(cause.without, other.without),
    );
    if (whole && !isFirst && (cause.goals.length === 0 || parts.length > 1))
      return {
        ...cause,
        whole: { ...whole, goals: whole.goals.filter((goal) => !cause.goals.includes(goal)) },
      };
    const goalsOfBoth = goalsAddedBy(cause, causes);
    if (goalsOfBoth.length > 0) return { ...cause, goalsOfBoth };
    if (!decisive.includes(cause)) return cause;
    const { measure, set, only = [] } = cause.without;
    // Of several changes, a reader could not tell which one needs the partner.
    const partner = (cause.isList ? [] : decisive).find(
      ({ without, isList }) =>
        !isList &&
        without.measure === measure &&
        (without.only ?? []).join() === only.join() &&
        !set.some((change) => without.set.includes(change)),
    );
    const isPartnerFirst = partner !== undefined && decisive.indexOf(partner) < decisive.indexOf(cause);
    // A limit that is part of the cause does its harm with or without a recovery.
    const isTemporary = set.every((change) => /^(faults|traffic)\./.test(change));
    const end =
      measure === "unanswered" && isTemporary && complete.includes(cause) ? endOf(cause) : undefined;
    const overMs = end !== undefined && isOutlasted(result, sinceMs, end.value) && end;
    const afterMs = measure === "unanswered" && endBeforeOutage(result, cause.faults);
    return {
      ...cause,
      ...(afterMs && { afterMs }),
      ...(partner && {
        partner: partner.what,
        isPartnerFirst,
        hasOwnGoals: cause.goals.some((goal) => !partner.goals.includes(goal)),
      }),
      ...(overMs && { overMs }),
    };
  });
}

/** The goals that a cause clearly meets and its two parts do not, if each part saves as much. A reader would take it for a third cause. */
function goalsAddedBy(both: FindingOf<"cause">, causes: readonly FindingOf<"cause">[]): string[] {
  const parts = causes.filter((part) => isWithin(part.without, both.without) && part.weight >= both.weight);
  const isPair =
    parts.length === 2 && sum(parts, (part) => part.without.set.length) === both.without.set.length;
  const added = both.goals.filter((goal) => !parts.some((part) => part.goals.includes(goal)));
  return isPair ? byCertainty(added, both.without).clear : [];
}

/** Missed goals that a rerun clearly misses, too. If there are any, goals that only the rerun misses are among them. */
function stillMissed({ goals = [] }: Result, { missed, closeGoals = [] }: Rerun): string[] {
  const clearly = goals.filter(({ id }) => missed.includes(id) && !closeGoals.includes(id));
  const isAnyLeft = clearly.some(({ isKept }) => isKept === false);
  return clearly.flatMap(({ id, isKept }) => (isAnyLeft && isKept !== null ? [id] : []));
}

function isHelping({ comparison: { effect, measure, worse }, goals }: Tried): boolean {
  // Answers that fail instead of being slow are no gain.
  const isTraded = measure === "slow" && worse.some(({ how }) => how === "unanswered");
  return goals.length > 0 ? effect !== "worse" : effect === "better" && !isTraded;
}

/** Whether a run has some, but not all, of the changes of another one. */
export const isWithin = (a: Pick<Comparison, "set">, b: Pick<Comparison, "set">): boolean =>
  a.set.length < b.set.length && a.set.every((set) => b.set.includes(set));

/** The causes that contain no other one of these causes. */
export const smallestOf = (all: readonly FindingOf<"cause">[]): FindingOf<"cause">[] =>
  all.filter((whole) => !all.some((part) => isWithin(part.without, whole.without)));

/** The changes that explain the harm, and the smallest ones that meet goals which these do not meet. */
function withAllGoals(all: readonly Tried[]): Tried[] {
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

/** Whether the words of a rerun list several changes. The name of a fault, and the list of its parts, may have an "and" of their own. */
const listsChanges = (what = ""): boolean => what.replace(/“[^”]*”|"[^"]*"|\([^)]*\)/g, "").includes(" and ");

const isSingle = ({ groups, rerun }: Tried): boolean => groups.length <= 1 && !listsChanges(rerun.what);

/** Whether a run only puts one of several changes back, which does harm. Such runs overlap, so they are no causes of their own. */
function isPutBack(one: Tried, all: readonly Tried[]): boolean {
  const overlaps = ({ rerun }: Tried) =>
    rerun.set.some((set) => one.rerun.set.includes(set)) &&
    rerun !== one.rerun &&
    !isWithin(rerun, one.rerun) &&
    !isWithin(one.rerun, rerun);
  const isBetter = ({ rerun, goals, comparison }: Tried) =>
    isWithin(one.rerun, rerun) &&
    (goals.length > one.goals.length || ALIKE * savedBy(comparison) > savedBy(one.comparison));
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

function causeOf(
  result: Result,
  { rerun, at, comparison, groups, goals }: Tried,
  tried: readonly Tried[],
  hasOthers: boolean,
): FindingOf<"cause"> {
  const places = groups.flatMap((group) => group.places);
  const names = faultNames(result, groups);
  const [left = "", more] = (rerun.what ?? "").replace(/^without /, "").split(/ and with (?=ten times )/);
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
    (change) => more === undefined && /\.(scaling|start)\.|^(actions|switches)\./.test(change),
  );
  // If other causes explain the rest of the harm, no sentence has to say that goals are still missed.
  const isSomeLeft =
    hasOthers &&
    (comparison.measure === "answered" ||
      (comparison.measure === "unanswered" && comparison.after.value > 0));
  // Beside other causes, one of late messages need not say that it meets no goal on requests, and vice versa.
  const isItsOwn = (id: string) => {
    const goal = result.goals?.find((one) => one.id === id);
    const isOfRequests = budgetFigure(goal && figureOfGoal(result, goal))?.tells !== undefined;
    return !hasOthers || isOfRequests !== isOfMessages(comparison);
  };
  const isList = rerun.what === undefined ? groups.length > 1 : listsChanges(left);
  const isByChance =
    comparison.effect === "none" && goals.every((goal) => comparison.closeGoals.includes(goal));
  const isHarmBack = (part: Tried) =>
    !part.goals.some((goal) => goals.includes(goal)) &&
    (comparison.effect === "none" || savedLike(result, part.at, comparison) < ENOUGH * savedBy(comparison));
  return {
    ...{ question: "why", kind: "cause", weight: weightOf(comparison), faults: places, without: comparison },
    // The words of a rerun also name changes that are no faults.
    what: rerun.what === undefined ? [{ name: listText(names, NAMED_MAX) }] : [{ name: left }],
    ...(more === undefined ? {} : { shortage: shortageOf(result, rerun, more) }),
    ...(clause === undefined ? {} : { happened: clause, ...(called && { called }) }),
    missed: isSomeLeft || goals.length > 0 ? [] : stillMissed(result, rerun).filter(isItsOwn),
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
  const sets = whole.rerun.set.filter((set) => !main.rerun.set.includes(set));
  const faults = whole.groups.filter((group) => !main.groups.includes(group));
  const rest = sets.every((set) => set.startsWith("faults."))
    ? restOfFaults(result, faults)
    : restOfChange(tried.find((one) => isForGoals && isSingle(one) && one.rerun.set.join() === sets.join()));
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
  const what = alone?.isSize ? undefined : alone?.rerun.what?.replace(/^without /, "");
  return what === undefined ? undefined : { areSeveral: false, what: [{ name: what }] };
}

/** A cause for each change. Changes that are told as the rest of a group are not told again by their own runs. */
function causesOf(result: Result, changes: readonly Tried[], tried: readonly Tried[], sizes: number) {
  const causeBy = (change: Tried) => causeOf(result, change, tried, changes.length + sizes > 1);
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
    const [cause, split] = [causeBy(change), splits.get(change)];
    if (split === undefined) return cause;
    const beside = told.length + sizes > 2 || split.rest.areSeveral ? causeBy(split.main).what : undefined;
    return { ...cause, weight: split.weight, rest: { ...split.rest, beside } };
  });
}

/** Missed goals that a rerun meets. The unchanged run at its scale must miss them, too. */
function goalsMetIn(result: Result, rerun: Rerun): string[] {
  const { k, missed, onEdge = [] } = rerun;
  const unchanged = result.reruns?.find(
    (other) => other.set.length === 0 && other.what === undefined && other.k === k,
  );
  return (result.goals ?? [])
    .filter((goal) => goal.isKept === false && !isMetByDefinition(result, goal, rerun))
    .map(({ id }) => id)
    .filter((id) => unchanged?.missed.includes(id) !== false && ![...missed, ...onEdge].includes(id));
}

/** The recovery from a fault that is left out takes no time. That shows nothing if the run has other losses, which may have missed the goal. */
function isMetByDefinition(result: Result, goal: Goal, { without, unanswered, late }: Rerun): boolean {
  const fault = textMember(budgetOf(result, goal) ?? {}, "fault");
  const isLeftOut =
    result.incidents?.some((one, at) => without.includes(at) && faultId(result, one) === fault) === true;
  if (!isLeftOut || figureOfGoal(result, goal) !== "recovery")
    return isLeftOut && sum(Object.values(late)) > 0;
  const saved = unansweredRequests(result).value - sum(Object.values(unanswered));
  const own = ownLosses(result, fault, goal.worst?.atMs ?? 0);
  if (own > 0 && saved > TOGETHER * own) return false;
  // The outage that ended last must be one that the rerun lacks.
  const end = windowAt(result, goal.worst?.atMs ?? 0) + 1;
  const last = requests(
    result,
    [Math.max(0, end - WINDOW_MS / result.series.stepWindowMs), end + 1],
    "refused",
    "failed",
  );
  return 2 * sum(Object.values(unanswered)) > last.value;
}

/** The requests that were lost from the start of this fault until a time; 0 if some were lost just before, or another fault was at work. */
function ownLosses(result: Result, fault: string, untilMs: number): number {
  const { incidents = [] } = result;
  const { atMs = 0 } = incidents.find((one) => faultId(result, one) === fault) ?? {};
  const lostIn = (fromMs: number, toMs: number) =>
    requests(result, [Math.max(0, windowAt(result, fromMs)), windowAt(result, toMs)], "refused", "failed")
      .value;
  const isAlone = incidents.every(
    (one) => faultId(result, one) === fault || one.atMs > untilMs || (one.untilMs ?? untilMs) < atMs,
  );
  return isAlone && lostIn(atMs - 2 * WINDOW_MS, atMs) === 0 ? lostIn(atMs, untilMs) : 0;
}

/** Faults of one kind on one part are counted if there are more than this. */
const REPEATS_NAMED = 2;

/** Several faults as nouns. Repeats of a fault have one: "22 faults of pg (locked table)". */
function faultNames(result: Result, all: readonly FaultGroup[]): string[] {
  const incidentOf = ({ places }: FaultGroup) =>
    places.length === 1 ? result.incidents?.[places[0] ?? 0] : undefined;
  const sorts = groupBy(all, (fault) => {
    const incident = incidentOf(fault);
    return incident === undefined
      ? fault
      : `faults of ${partLabel(result, incident.part)} (${faultWordsIn(result, incident).one})`;
  });
  return [...sorts].flatMap(([sort, faults]) =>
    faults.length > REPEATS_NAMED
      ? [`${faults.length} ${sort}`]
      : faults.map((fault) => plainText(faultName(result, fault))),
  );
}

/** A fault as a noun: "the slow partner provider", "24 slow databases". */
function faultName(result: Result, group: FaultGroup): Sentence {
  const { places, called } = group;
  const incident = result.incidents?.[places[0] ?? 0];
  if (incident === undefined) return [{ name: called }];
  const name = places.length > 1 ? called : culprit(result, incident);
  // Several faults may hit the same part.
  const parts = [...new Set(places.map((place) => partLabel(result, result.incidents?.[place]?.part ?? "")))];
  const isNamed = parts.length > 2 || parts.every((part) => name.includes(part));
  return [{ name: `${isNamed ? name : `${name} (${parts.join(" and ")})`}${timeIfRepeated(result, group)}` }];
}

/** " at 12:00:20", if a fault of the same kind hit the same part at another time, too. */
function timeIfRepeated({ incidents = [], clock }: Result, { places, atMs }: FaultGroup): string {
  const { kind, part } = incidents[places[0] ?? 0] ?? {};
  const isRepeated = incidents.some(
    (other) => other.kind === kind && other.part === part && other.atMs !== atMs,
  );
  return isRepeated ? ` at ${timeOfDay(clock.start, atMs)}` : "";
}

/** What happened, as a clause: "provider was slow". Undefined for several faults that a reader counts as one. */
export function clauseOf(result: Result, group: FaultGroup): Sentence | undefined {
  const { places } = group;
  const incident = result.incidents?.[places[0] ?? 0];
  return places.length > 1 || incident === undefined
    ? undefined
    : [{ name: `${faultClause(result, incident)}${timeIfRepeated(result, group)}` }];
}

/** Faults without which as much harm is done. Several may do harm only together, so a single rerun has to leave out all of them. */
function harmless(result: Result, tried: readonly Tried[], unblamed: readonly FaultGroup[]): Finding[] {
  const proof = tried.find(
    (run) =>
      run.comparison.effect === "none" &&
      run.goals.length === 0 &&
      unblamed.every((group) => run.groups.includes(group)),
  );
  if (unblamed.length === 0 || proof === undefined || savesFewMessages(result, proof)) return [];
  const { before, after } = proof.comparison;
  const { what } = proof.rerun;
  // Few losses are within chance even if all of them vanish.
  const isSame = after.value >= (1 - ENOUGH) * before.value;
  const missed = isSame && before.value > 0 ? [] : stillMissed(result, proof.rerun);
  // Without lost requests, their count says nothing about a goal that is not met.
  const isUnproven = before.value === 0 && result.goals?.some(({ isKept }) => isKept !== true) === true;
  if ((!isSame || isUnproven) && missed.length === 0) return [];
  if (missed.length === 0 && isSavedAtItsTime(result, unblamed, savedBy(proof.comparison))) return [];
  const otherSeed = gainWithOtherSeed(result, proof.at, proof.comparison);
  if (!proof.rerun.others?.length && mayHaveTriggered(result, unblamed)) return [];
  return [
    {
      ...{ question: "why", kind: "harmless", weight: 0, without: proof.comparison, missed },
      ...(otherSeed && { otherSeed }),
      // The words of a rerun also name changes that are no faults.
      what:
        what === undefined
          ? proof.groups.map((group) => faultName(result, group))
          : [[{ name: what.replace(/^without /, "").replace(", and ", " and without ") }]],
      faults: unblamed.flatMap(({ places }) => places),
    },
  ];
}

/** Whether a run ends most missing or repeated messages. These may be too few to prove a cause, but they acquit no fault either. */
function savesFewMessages(result: Result, { at }: Tried): boolean {
  const [before, after] = [ownAccount(result), accountsOf(result, at)?.after];
  return (["missing", "twice"] as const).some(
    (harm) => (after?.[harm]?.value ?? 0) + result.scale.k < TOGETHER * (before[harm]?.value ?? 0),
  );
}

/** Retries that begin a lasting outage do so within this time after a fault [ms]. */
const TRIGGER_MS = 30_000;

/** Whether a lasting outage with retries began just after one of these faults. A single run without it may have collapsed by chance. */
const mayHaveTriggered = (result: Result, groups: readonly FaultGroup[]): boolean =>
  hasRetries(result) &&
  requestFindings(result).some((lost) => {
    const beganMs =
      lost.kind === "unanswered" && lost.isOpenEnded ? lost.spells.at(-1)?.fromMs.value : undefined;
    return groups.some(({ atMs }) => beganMs !== undefined && atMs <= beganMs && beganMs < atMs + TRIGGER_MS);
  });

/** A difference that chance could explain is no chance if about as many requests were lost at the time of the faults. */
function isSavedAtItsTime(result: Result, groups: readonly FaultGroup[], saved: number): boolean {
  const lost = sum(groups, (group) => {
    const { harm, count } = harmAtTimeOf(result, group) ?? {};
    return harm?.kind === "unanswered" ? count?.value : 0;
  });
  return lost >= REPORTED_MIN * result.scale.k && 2 * saved >= lost;
}

function during(result: Result, group: FaultGroup): Finding[] {
  const found = harmAtTimeOf(result, group);
  if (found === undefined) return [];
  const { over: _, ...harm } = found;
  const { count } = harm;
  // A few requests at the time of a fault may be chance.
  if (count.value < REPORTED_MIN) return [];
  // Below a sentence about an outage, slow answers at another time would read as its cause.
  if (harm.harm.kind === "slow" && areManyRequests(result, unansweredRequests(result))) return [];
  const what = faultName(result, group);
  return [{ question: "why", kind: "during", weight: count.value, faults: group.places, what, ...harm }];
}
