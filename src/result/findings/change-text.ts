import { least } from "d3-array";
import { amountText } from "../bill.ts";
import { NO_ANSWER_COUNTS } from "../figure-text.ts";
import { budgetOf, figureOfGoal } from "../first/goal-words.ts";
import { requestNoun } from "../first/words.ts";
import { lateQueues } from "../late-messages.ts";
import { LONG_MS, REPORTED_MIN } from "../loss-windows.ts";
import {
  capitalised,
  constant,
  joined,
  minus,
  msg,
  plainText,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
  withTimeText,
} from "../message.ts";
import { durationText, wholeText } from "../number-text.ts";
import { repeatedMessages } from "../people-of.ts";
import { scenarioValue, textMember } from "../resolved.ts";
import type { Goal, Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { unansweredRequests } from "../unanswered.ts";
import { neverReturn } from "./blocked-threads.ts";
import { caveatsOf } from "./caveat.ts";
import { type Comparison, isRefuted, recounted } from "./comparison.ts";
import { areManyRequests, count, inNumber, kinds, lateWords, pairOf, TENTH } from "./count-text.ts";
import { type FindingOf, isMinorCause } from "./finding.ts";
import type { Change } from "./run-pair.ts";
import { byCertainty, goalsText, verdictText } from "./verdict-text.ts";

/** "ten times as many", if the shortage has named the same size. */
export function moreText({ what, more }: FindingOf<"tooSmall">): Sentence {
  const [, few, size] = /^too (few|little) (.+)$/.exec(plainText(what)) ?? [];
  if (/^the (\w+ )?limit [^,]+$/.test(plainText(what)) && !/,| and /.test(plainText(more)))
    return ["ten times that limit"];
  const [, service] = /^cores for (.+)$/.exec(size ?? "") ?? [];
  if (plainText(more) === `ten times the servers of ${service}`)
    return ["ten times as many (by adding servers)"];
  return plainText(more) === `ten times the ${size}`
    ? [`ten times as ${few === "few" ? "many" : "much"}`]
    : more;
}

/** What makes an answer slow: "over 1 s at the servers". */
export const overText = ({ limit }: Pick<Comparison, "limit">): Sentence =>
  msg`over ${withText(limit?.limitMs ?? constant(LONG_MS), (ms) => durationText(ms))}${limit?.isAtServers ? " at the servers" : ""}`;

/** What changed requests would have gone through: "1,200 requests would have gone unanswered instead of 11,000". */
export function outcome(result: Result, comparison: Comparison): Sentence {
  const { measure, only } = comparison;
  // The counts of another seed are those of all queues.
  const inQueue = measure === "late" && comparison.doubt === undefined ? comparison.inQueue : undefined;
  const { before, after } = inQueue ?? comparison;
  const [is, was] = pairOf(after, before);
  const about = comparison.isEstimate === true ? "about " : "";
  const counted = (noun: Sentence) =>
    msg`${after.value === 0 ? "no" : msg`${about}${is}`} ${inNumber(after, noun)}`;
  const which = only === undefined ? ["requests"] : kinds(result, only);
  const isNone = after.value === 0;
  const troubled = Object.values(result.books ?? {}).filter(({ late, missing }) => late + missing > 0);
  const messages = counted(["messages"]);
  const queues = Object.keys(result.books ?? {});
  const [repeating, ...alsoRepeating] = queues.filter((queue) => repeatedMessages(result, queue).value > 0);
  const ofQueue =
    repeating && queues.length > 1 && alsoRepeating.length === 0 && !hasPackets(result)
      ? msg` in the queue ${{ name: repeating }}`
      : [];
  const ofAll = inQueue
    ? msg`${messages} in the queue ${{ name: inQueue.queue }}`
    : troubled.length > 1 && !hasPackets(result) && !isNone
      ? msg`${messages} in all queues`
      : messages;
  switch (measure) {
    case "answered":
      return msg`${counted(which)} would have been answered instead of ${was}${after.value > sumAt(result, "totals", "*", "offered").value ? ", because clients would have sent more" : ""}`;
    case "degraded":
      return isNone
        ? msg`the ${was} degraded answers would have been complete`
        : msg`${counted(["answers"])} would have been degraded instead of ${was}`;
    case "late":
      return msg`${ofAll} would have been ${lateWords(result)}${isNone ? [] : msg` instead of ${was}`}`;
    case "missing":
      return isNone
        ? msg`the ${was} missing messages would have arrived`
        : msg`${ofAll} would have been missing at the end instead of ${was}`;
    case "twice":
      return msg`${messages}${ofQueue} would have been handled twice${isNone ? [] : msg` instead of ${was}`}`;
    case "slow": {
      const { limit } = comparison;
      const slow = counted(limit === undefined ? ["answers"] : requestNoun(result, limit.step));
      // Only the limit of a goal has a sentence with its count before this one.
      if (isNone && limit === undefined)
        return msg`the ${was} ${inNumber(before, ["answers"])} that took ${overText(comparison)} would have been faster`;
      const instead = isNone ? [] : msg` instead of ${was}`;
      return msg`${slow} would have taken ${overText(comparison)}${instead}`;
    }
    case "unanswered":
      return isNone
        ? msg`all ${which} would have been answered`
        : msg`${counted(which)} would have gone unanswered instead of ${was}`;
  }
}

/** What the count of a change hides: requests that it saves, which a goal may be about, and messages that it does not save. The verdicts follow the gains. */
function alsoText(
  result: Result,
  { fewerLost, fewerMissing, stillLost, limit: _, ...comparison }: Comparison,
  verdicts: readonly Sentence[],
): Sentence[] {
  const answered = fewerLost && outcome(result, { ...comparison, ...fewerLost, measure: "unanswered" });
  const gain = [
    ...(answered === undefined ? [] : [msg`Also, ${answered}.`]),
    ...(fewerMissing === undefined || comparison.measure === "missing"
      ? []
      : [msg`Also, ${outcome(result, { ...comparison, ...fewerMissing, measure: "missing" })}.`]),
    ...otherRecordsText(result, comparison),
    ...verdicts,
  ];
  if (stillLost === undefined) return gain;
  const { before, after } = stillLost;
  if (after.value <= (1 + TENTH) * before.value) return [stillMissingText(after, comparison.after), ...gain];
  // "Still" must not hide that more messages are missing than before. After "but", "also" would announce another harm.
  const [is, was] = pairOf(after, before);
  return [...gain, msg`But ${is} messages would have been missing at the end instead of ${was}.`];
}

/** A goal on wrong records counts both missing and repeated messages, so one of these counts does not explain its verdict. */
function otherRecordsText(result: Result, { otherRecords }: Pick<Comparison, "otherRecords">): Sentence[] {
  const isJudged = result.goals?.some(
    (goal) => goal.isKept === false && figureOfGoal(result, goal) === "wrongRecords",
  );
  if (otherRecords === undefined || !isJudged) return [];
  const { after, measure } = otherRecords;
  const how = measure === "twice" ? "handled twice" : "missing at the end";
  return after.value === 0
    ? [[`Also, no messages would have been ${how}.`]]
    : [msg`${count(after)} ${inNumber(after, ["messages"])} would still have been ${how}.`];
}

function stillMissingText(after: SourcedNumber, late: SourcedNumber): Sentence {
  return count(after).text === count(late).text
    ? msg`These ${count(after)} would still have been missing at the end.`
    : msg`Of these messages, ${count(after)} would still have been missing at the end.`;
}

/** The counts of two runs whose difference may be chance, or else the goals that both miss. */
export function sameText(result: Result, { without, missed }: FindingOf<"harmless">): Sentence {
  if (missed.length > 0) return msg`${{ name: goalsText(missed) }} would have been missed`;
  return without.after.value === without.before.value
    ? [`as many requests would have ${without.measure === "answered" ? "been answered" : "gone unanswered"}`]
    : msg`${outcome(result, without)}, a difference that may be chance`;
}

/** What another seed shows of a change that makes little or no difference to this run. */
export const otherSeedText = ({ without, otherSeed: doubt }: FindingOf<"harmless" | "cause">): Sentence[] =>
  doubt === undefined ? [] : doubtText({ ...without, doubt }, "cause");

export const possibleCause = (result: Result, finding: FindingOf<"harmless">): Sentence =>
  joined(
    [
      msg`Possible cause: ${joined(finding.what, " and ")}.`,
      ...otherSeedText(finding),
      msg`Without it in this run, ${sameText(result, finding)}.`,
    ],
    " ",
  );

/** "This meets the goal “up”." No sentence without a verdict. */
const verdict = (text: string): Sentence[] => (text === "" ? [] : [msg`This ${{ name: text }}.`]);

/** The outcome of a change, and the goals that it meets. If it alters no count, or only how many requests clients send, the goals are enough. */
export function outcomeAndGoals(
  result: Result,
  comparison: Comparison,
  goals: readonly string[],
  { beforeHarm = "But", isLarger = false } = {},
): Sentence {
  const { effect, measure, after, worse } = comparison;
  const met = verdictText("cause", comparison, goals);
  const { clear, close, unconfirmed } = byCertainty(goals, comparison);
  if (effect === "none" || (measure === "answered" && worse.length === 0 && goals.length > 0))
    return clear.length === goals.length
      ? msg`${{ name: goalsText(goals) }} would have been met.`
      : close.length === goals.length
        ? msg`${{ name: goalsText(goals) }} would probably have been met.`
        : msg`the system ${{ name: met }}.`;
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  // Without any loss, nobody needs to hear that the only goals are met.
  // Of several changes, some may be needed only for a goal on latency or on messages. Other causes may meet only some of the goals.
  const hasOtherGoal =
    missed.some(({ unit }) => unit !== "share") && (comparison.set.length > 1 || missed.length > 1);
  // Beside another cause that is said to meet the goals, silence would read as a miss.
  const hasRival = result.reruns?.some(
    (other) =>
      !other.set.some((set) => comparison.set.includes(set)) &&
      goals.every((goal) => !other.missed.includes(goal)) &&
      (recounted(result, other, comparison)?.value ?? 0) > 0,
  );
  const isObvious =
    after.value === 0 &&
    goals.length === missed.length &&
    !hasRival &&
    !hasOtherGoal &&
    unconfirmed.length === 0 &&
    (measure === "unanswered"
      ? lateQueues(result).length === 0
      : unansweredRequests(result).value < REPORTED_MIN);
  const meets = isObvious || (!isLarger && isOnlyTrigger(comparison)) ? [] : verdict(met);
  return joined(
    [
      msg`${outcome(result, comparison)}.`,
      ...alsoText(result, comparison, meets),
      ...worseText(result, comparison, beforeHarm),
      ...doubtText(comparison, isLarger ? "remedy" : "cause"),
    ],
    " ",
  );
}

/** The change whose run proves a cause: "without the cut line". */
export const withoutText = ({ what, shortage }: FindingOf<"cause">): Sentence =>
  msg`without ${what}${shortage === undefined ? [] : msg` and with ${shortage.more}`}`;

export function cause(result: Result, finding: FindingOf<"cause">): Sentence {
  const {
    what,
    happened = what,
    called,
    isEachEnough,
    isAmbiguous,
    shortage,
    faults,
    without,
    goals,
  } = finding;
  const named = msg`${isAmbiguous ? "one or more of these: " : ""}${happened}${called === undefined ? [] : msg` (“${{ name: called }}”)`}${isEachEnough ? ". Each of them does this harm by itself" : ""}`;
  const then = outcomeAndGoals(result, without, goals);
  if (shortage?.isMain) return msg`Second cause: ${what}. Without that, and with ${shortage.more}, ${then}`;
  if (shortage !== undefined)
    return msg`Cause: ${what}, and ${shortage.what}. Without ${what} and with ${shortage.more}, ${then}`;
  if (finding.rest !== undefined)
    return finding.rest.beside === undefined
      ? msg`Second cause: ${finding.rest.what}. Without both ${without.set.every((set) => set.startsWith("faults.")) ? "faults" : "causes"}, ${then}`
      : msg`${finding.rest.areSeveral ? "Other causes" : "Another cause"}: ${finding.rest.what}. Without ${finding.rest.areSeveral ? "them" : "that"} and without ${finding.rest.beside}, ${then}`;
  if (finding.goalsOfBoth !== undefined)
    return msg`Leaving out both ${what} would also have met ${{ name: goalsText(finding.goalsOfBoth) }}.`;
  if (finding.whole !== undefined) return partText(result, finding, finding.whole.goals);
  const them =
    (faults.length > 1 && happened === what) ||
    finding.isList ||
    /^the (“[^”]+” requests$|retries |hedged |messages |\d+ bursts )/.test(plainText(happened))
      ? "them"
      : "that";
  return joined(
    [
      msg`${isMinorCause(finding) ? "Minor cause" : "Cause"}: ${named}. Without ${them}, ${then}`,
      ...contextText(result, finding),
      ...lastingText(result, finding),
    ],
    " ",
  );
}

/** A part of the cause before it: first the goals that it meets, then those that need the whole. */
function partText(
  result: Result,
  { what, without, goals, missed }: FindingOf<"cause">,
  ofWhole: readonly string[],
): Sentence {
  const isClose = missed.length === 0 && without.closeGoals.some((id) => !goals.includes(id));
  const tooLittle = msg`${isClose ? "may not be" : "is not"} enough for ${{ name: goalsText(ofWhole) }}`;
  // After two verdicts, a colon would tie the count to the second one.
  const counts =
    without.effect === "none"
      ? ["."]
      : msg`${goals.length > 0 ? ". Without that," : without.after.value === 0 ? ", although" : ":"} ${outcomeAndGoals(result, without, [], { beforeHarm: "And" })}`;
  const met = goals.length === 0 ? [] : msg`${{ name: verdictText("cause", without, goals) }}. That `;
  return msg`Leaving out only ${what} ${met}${tooLittle}${counts}`;
}

/** What else the runs show about a cause. */
export function contextText(result: Result, finding: FindingOf<"cause">): Sentence[] {
  const { goals = [] } = result;
  const { partner, isPartnerFirst, hasOwnGoals, recoveredMs, missed, without } = finding;
  const still = missed.filter((id) => goals.some((goal) => goal.id === id && goal.isKept === false));
  const newly = missed.filter((id) => !still.includes(id));
  const counted = without.measure === "unanswered" ? "losses" : COUNTED[without.measure];
  const others = newly.length === 0 ? "" : `, and ${goalsText(newly)} too`;
  return [
    ...(recoveredMs === undefined
      ? []
      : [msg`The outage would then have ended by ${withTimeText(result, recoveredMs)}.`]),
    ...(without.doubt === undefined ? otherSeedText(finding) : []),
    ...(partner === undefined || isPartnerFirst
      ? []
      : [msg`${without.fewerLost || hasOwnGoals ? `The ${counted}` : "This harm"} also needed ${partner}.`]),
    ...(still.length === 0
      ? []
      : [msg`${{ name: `${capitalised(goalsText(still))} would still have been missed${others}` }}.`]),
  ];
}

/** No sentence if the outage began during its cause, and ended with it. */
export function lastingText(result: Result, { overMs, afterMs, faults }: FindingOf<"cause">): Sentence[] {
  if (overMs !== undefined)
    return [
      msg`The ${faults.length > 1 ? "last fault" : faults.length > 0 ? "fault" : "rush"} ended at ${withTimeText(result, overMs)}, but the system had not recovered when the run ended.`,
    ];
  if (afterMs === undefined) return [];
  const isOfQueue = faults.some((place) => result.incidents?.[place]?.kind === "stopConsumers");
  return [
    msg`The outage began only after ${isOfQueue ? "the consumers had started on their backlog" : "the fault had ended"} at ${withTimeText(result, afterMs)}.`,
  ];
}

const COUNTED = {
  unanswered: "unanswered requests",
  answered: "answers",
  late: "late messages",
  missing: "missing messages",
  slow: "slow answers",
  twice: "repeated messages",
  degraded: "degraded answers",
};

/** Whether another seed has hardly any harm without the change. */
const hasSeedWithoutHarm = (comparison: Comparison): boolean =>
  comparison.doubt !== undefined &&
  !isRefuted(comparison) &&
  comparison.measure !== "answered" &&
  comparison.doubt.before.value <= TENTH * comparison.before.value;

/** Whether another seed keeps most of the harm, which "missed a goal" would understate. */
const hasSeedWithOutage = ({ doubt, before, measure }: Comparison): boolean =>
  doubt !== undefined && measure !== "answered" && 2 * doubt.after.value > before.value;

/** Whether hardly any request is lost without a cause in this run, but most of them are with another seed. */
const isOnlyTrigger = (comparison: Comparison): boolean =>
  comparison.measure === "unanswered" &&
  comparison.after.value <= TENTH * comparison.before.value &&
  hasSeedWithOutage(comparison);

/** The effect with another seed that did not confirm it; no sentence if there is none. */
export function doubtText(comparison: Comparison, of: "cause" | "remedy"): Sentence[] {
  const { doubt, measure, only } = comparison;
  if (doubt === undefined) return [];
  const { before, after } = doubt;
  const isOfSome = only !== undefined && measure === "unanswered";
  const counted = msg`${inNumber(before, [COUNTED[measure]])}${isOfSome ? ` of ${only.length > 1 ? "those kinds" : "that kind"}` : ""}`;
  if (hasSeedWithoutHarm(comparison))
    return [
      msg`${before.value === 0 ? "The problem itself" : "How bad it gets"} depends on chance: another run of the unchanged system had ${before.value === 0 ? "no" : msg`only ${count(before)}`} ${counted}.`,
    ];
  // Two counts would leave it to the reader to see that the cause is only a trigger.
  if (of === "cause" && isOnlyTrigger(comparison))
    return [
      msg`But the system can also fail without it: a run with other random numbers still had ${count(after)} ${counted}.`,
    ];
  const [is, was] = pairOf(after, before);
  const [unchanged, changed] =
    of === "cause" ? ["with this cause", "without it"] : ["without this change", "with it"];
  const harm = msg`${was} ${counted}`;
  return [
    msg`A run with other random numbers had ${harm} ${unchanged}, and ${after.value === before.value ? "as many" : is} ${changed}.`,
  ];
}

/** A harm that grows, or that is new. */
function increaseText(
  who: Sentence,
  fared: Sentence,
  { before, after }: Pick<Change, "before" | "after">,
): Sentence {
  const [is, was] = pairOf(after, before);
  return before.value === 0
    ? msg`${is} ${inNumber(after, who)} would have ${fared}, instead of none.`
    : msg`more ${who} would have ${fared}: ${is} instead of ${was}.`;
}

/** The messages that arrive late with a change that saves missing ones. A count of both would make the change look like a harm. */
function onlyLateText(lateOrMissing: Change, missing: Change): Sentence {
  const [before, after] = [
    minus(lateOrMissing.before, missing.before),
    minus(lateOrMissing.after, missing.after),
  ];
  return increaseText(["messages"], ["arrived late"], { before, after });
}

/** "But more pay requests would have gone unanswered: 5,100 instead of 4,000." No sentence if no kind fares worse. */
export function worseText(
  result: Result,
  { worse, moreLate, moreLost, fewerMissing }: Comparison,
  word = "But",
): Sentence[] {
  const each = worse.map(({ step, before, after, how, ...slow }) => {
    const fared = how === "unanswered" ? ["gone unanswered"] : msg`taken ${overText(slow)}`;
    return increaseText(requestNoun(result, step), fared, { before, after });
  });
  const messages = (change: Change | undefined, how: string) =>
    change === undefined ? [] : [increaseText(["messages"], [`been ${how}`], change)];
  // Missing messages count as late, too.
  const areAllMissing =
    moreLost !== undefined && moreLost.after.value >= (1 - TENTH) * (moreLate?.after.value ?? 0);
  const late = areAllMissing
    ? []
    : moreLate !== undefined && fewerMissing !== undefined
      ? [onlyLateText(moreLate, fewerMissing)]
      : messages(moreLate, lateWords(result));
  return [...each, ...late, ...messages(moreLost, "missing at the end")].map(
    (one, i) => msg`${i === 0 ? word : "And"} ${one}`,
  );
}

/** A remedy is not charged with answers that were degraded without it, too. */
function degradedText(result: Result, now: SourcedNumber, word: string): Sentence {
  const before = sumAt(result, "totals", "*", "answered", "degraded");
  const [is, was] = pairOf(now, before);
  return before.value > TENTH * now.value
    ? msg`${word} more answers would have been degraded: ${is} instead of ${was}.`
    : msg`${word} ${count(now)} requests would have got a degraded answer.`;
}

/** A remedy is not charged with a warning that the unchanged run has, too. */
const warningOfChange = (result: Result, caveat: string): Sentence =>
  msg`A warning from the run${caveatsOf(result).some(({ text }) => text === caveat) ? "s with and without" : " with"} this change: ${{ name: caveat }}.`;

/** Whether a change leaves no harm in its run, and meets no goal because of a growing backlog. The backlog has to come before that verdict. */
const isOnlyPutOff = ({ changed, goals, unsettled }: FindingOf<"remedy">): boolean =>
  unsettled !== undefined && goals.length === 0 && changed.effect === "better" && changed.after.value === 0;

/** What else a reader has to know of a remedy: its price and its limits. */
export function conditionsText(result: Result, finding: FindingOf<"remedy">): Sentence[] {
  const { what, cost, changed, isForThisOnly, smaller, goals, missed, undecided, broken } = finding;
  const { degraded, unsettled, caveat, stillFailing, chance } = finding;
  return [
    ...(chance === undefined ? [] : [chance.text]),
    ...(degraded === undefined
      ? []
      : [
          degradedText(
            result,
            degraded,
            missed.length + undecided.length + changed.worse.length > 0 ? "And" : "But",
          ),
        ]),
    ...(stillFailing.steps.length === 0
      ? []
      : [
          msg`${stillFailing.areAll ? "All" : "Most"} ${kinds(result, stillFailing.steps)} would still have gone unanswered.`,
        ]),
    ...(unsettled === undefined || isOnlyPutOff(finding)
      ? []
      : [
          msg`${undecided.some((id) => unsettled.startsWith(`“${id}”`)) ? "Undecided, because" : missed.length + undecided.length + broken.length > 0 ? "In the run with this change," : "However,"} ${{ name: unsettled }}.`,
        ]),
    ...(caveat === undefined ? [] : [warningOfChange(result, caveat)]),
    ...(cost === undefined
      ? []
      : [msg`It costs ${withText(cost.amount, amountText)} ${{ name: cost.unit }} more.`]),
    // The bill counts the maximum.
    ...(changed.set.some((set) => /\.scaling\.(min|target)=/.test(set)) && cost === undefined
      ? [["The added servers cost money in quiet hours, too."]]
      : []),
    ...(changed.set.some((set) => set.includes(".scaling.max=")) &&
    changed.set.some((set) => set.includes(".servers=")) &&
    !plainText(what).includes("a maximum of")
      ? [["The maximum of the scaling rule has to rise, too."]]
      : []),
    ...whyTimeoutText(result, changed.set),
    ...(plainText(what).includes("a pool of") ? [] : smallerPoolsText(result, changed.set)),
    ...smallerStockText(result, changed.set),
    ...doneTwiceText(result, changed.set),
    ...(smaller !== undefined &&
    unsettled === undefined &&
    !changed.unconfirmedGoals?.length &&
    !goals.some((goal) => changed.closeGoals.includes(goal)) &&
    missed.length + undecided.length === 0 &&
    (goals.length > 0 || changed.after.value === 0)
      ? [msg`${smaller} may be enough.`]
      : []),
    // The change may be to shorten the trouble, or to leave it out.
    ...(isForThisOnly && !changed.set.some((set) => /^(faults|actions)\.[^.]+\.(for|off)=/.test(set))
      ? [["This change helps less if the trouble is longer or worse."]]
      : []),
  ];
}

/** The smallest of the pools that shrink because their service gets more servers. No sentence if none does. */
function smallerPoolsText(result: Result, all: readonly string[]): Sentence[] {
  const sizes = all.flatMap((change) => {
    const [, from = "", to = "", size] = /^services\.([^.]+)\.calls\.([^.]+)\.pool=(\d+)$/.exec(change) ?? [];
    const isSmaller =
      all.some((other) => other.startsWith(`services.${from}.servers=`)) &&
      scenarioValue(result, "services", to, "maxConnections") !== undefined &&
      Number(size) < Number(scenarioValue(result, "services", from, "calls", to, "pool"));
    return isSmaller ? [{ from, to, size: Number(size) }] : [];
  });
  const pool = least(sizes, ({ size }) => size);
  return pool === undefined
    ? []
    : [
        msg`The change includes a pool of only ${withText(constant(pool.size), String)} for each server, to stay within the connection limit of ${{ name: pool.to }}${scenarioValue(result, "services", pool.from, "scaling") === undefined ? "" : " when the autoscaler adds servers"}.`,
      ];
}

/** More rows of an item share its stock, and a remainder is left over. */
const smallerStockText = (result: Result, all: readonly string[]): Sentence[] =>
  all.flatMap((change) => {
    const [, item = "", each] = /^items\.([^.]+)\.stock=(\d+)$/.exec(change) ?? [];
    const rows = all.find((other) => other.startsWith(`items.${item}.count=`))?.split("=")[1];
    const own = (key: string) => Number(scenarioValue(result, "items", item, key));
    const [now, before] = [Number(rows) * Number(each), own("count") * own("stock")];
    if (!(now < before)) return [];
    const [is, was] = [now, before].map((units) => withText(constant(units), wholeText));
    return [
      msg`Equal rows hold only ${is ?? ""} of the ${was ?? ""} ${{ name: item }}, so the run lacks the rest.`,
    ];
  });

/** The calls whose time-outs these overrides set. */
const timedCalls = (all: readonly string[]) =>
  all.flatMap((change) => {
    const [, from, to, time = ""] = /^services\.([^.]+)\.calls\.([^.]+)\.timeout=(.+)/.exec(change) ?? [];
    const ms = Number.parseFloat(time) * (time.endsWith("ms") ? 1 : time.includes("min") ? 60_000 : 1000);
    return from === undefined || to === undefined ? [] : { from, to, ms };
  });

/** Beside a change of another part, a time-out would seem to have nothing to do with the harm. */
function whyTimeoutText(result: Result, all: readonly string[]): Sentence[] {
  const call = timedCalls(all).find(({ from, to }) => neverReturn(result, from, to));
  return call === undefined || all.every((change) => change.includes(`.calls.${call.to}.`))
    ? []
    : [msg`The time-out frees the threads of ${{ name: call.from }} that wait for lost calls.`];
}

/** A partner goes on with a call that its caller has given up. With a retry or a fallback, a customer may then pay twice. */
function doneTwiceText(result: Result, all: readonly string[]): Sentence[] {
  const [partner] = timedCalls(all).flatMap(({ from, to, ms }) => {
    const term = (...path: string[]) => scenarioValue(result, "services", from, "calls", to, ...path);
    const isRetried = Number(term("retries")) > 0 && !all.includes(`services.${from}.calls.${to}.retries=0`);
    const isRepeated = isRetried || term("whenFailed", "call") !== undefined;
    // With a longer time-out, fewer calls are repeated than before.
    const isLonger = ms > Number(term("timeout") ?? Number.POSITIVE_INFINITY);
    return isRepeated && !isLonger && scenarioValue(result, "partners", to) !== undefined ? to : [];
  });
  return partner === undefined
    ? []
    : [msg`If ${{ name: partner }} completes a call that has timed out, its work is done twice.`];
}

/** The condition of a remedy comes before its effect, so that nobody reads it as one of the verdict. */
export function ifText({ what, condition }: FindingOf<"remedy">): Sentence {
  if (condition === undefined) return [];
  const isLong = `${plainText(what)} ${condition}`.split(" ").length > WORDS_MAX;
  return msg`${isLong ? ". This works only if" : ", provided that"} ${{ name: isLong ? condition.replaceAll(", and that ", ", and if ") : condition }}`;
}

/** A change and its condition get a sentence each if they have more words together. */
const WORDS_MAX = 25;

export const remedy = (result: Result, finding: FindingOf<"remedy">): Sentence =>
  joined(
    [
      msg`What would help: ${finding.what}${ifText(finding)}.`,
      effectText(result, finding),
      ...conditionsText(result, finding),
      // The number of unlucky runs, or the cause, has said that the harm depends on chance.
      ...((finding.chance && !hasSeedWithOutage(finding.changed)) ||
      (result.reruns?.length && hasSeedWithoutHarm(finding.changed))
        ? []
        : doubtText(finding.changed, "remedy")),
    ],
    " ",
  );

/** A change that meets a goal or ends slow answers, but leaves an outage as it is, has to say so. */
function stillLostText(result: Result, { sameLost: after }: Comparison): Sentence[] {
  return after !== undefined && areManyRequests(result, after)
    ? [msg`${count(after)} requests would still have gone unanswered.`]
    : [];
}

/** Why a goal on latency is still missed, although hardly any answer is slow. */
function byLossesText({ goals = [] }: Result, { changed, missed }: FindingOf<"remedy">): Sentence[] {
  const goal = goals.find(({ id }) => id === changed.limit?.id && missed.includes(id));
  return goal?.text.includes(NO_ANSWER_COUNTS) && changed.after.value < TENTH * changed.before.value
    ? [["Unanswered requests count as too slow."]]
    : [];
}

/** Why a goal on the age of messages is still missed, although no message is late. */
function byRepeatsText(result: Result, { changed, missed }: FindingOf<"remedy">): Sentence[] {
  const hasCopies = (goal: Goal) => {
    const queue = textMember(budgetOf(result, goal) ?? {}, "queue") ?? "";
    return (
      figureOfGoal(result, goal) === "queueAge" &&
      scenarioValue(result, "queues", queue, "visibilityTimeout") !== undefined
    );
  };
  const isOfCopies = result.goals?.some((goal) => missed.includes(goal.id) && hasCopies(goal));
  return changed.measure === "late" && changed.after.value === 0 && isOfCopies
    ? [["That goal also counts copies that are delivered again after the visibility time-out."]]
    : [];
}

/** "Then 1,200 requests would have gone unanswered instead of 11,000. This meets the goal “browsing”." */
export function effectText(result: Result, finding: FindingOf<"remedy"> | FindingOf<"harmful">): Sentence {
  const { changed, goals } = finding;
  const isBad =
    finding.kind === "remedy" && [...finding.missed, ...finding.undecided, ...finding.broken].length > 0;
  // "But" follows good news only.
  const beforeHarm = isBad ? "And" : "But";
  // A verdict follows the gain, because "this" after a harm would refer to the harm.
  const counts = (word: string, verdicts: readonly Sentence[] = []) => [
    ...(changed.effect === "none"
      ? verdicts
      : [msg`${word} ${outcome(result, changed)}.`, ...alsoText(result, changed, verdicts)]),
    ...(changed.effect === "worse"
      ? []
      : worseText(result, changed, changed.effect === "none" ? word : beforeHarm)),
  ];
  if (finding.kind === "harmful")
    return joined(
      [...counts("With it,"), ...verdict(goals.length === 0 ? "" : `misses ${goalsText(goals)}`)],
      " ",
    );
  const met = goals.filter((goal) => !finding.chance?.goals.includes(goal));
  const verdicts = [
    ...(isOnlyPutOff(finding) ? [msg`However, ${{ name: finding.unsettled ?? "" }}.`] : []),
    ...verdict(verdictText("remedy", changed, met, finding.missed, finding.undecided, finding.broken)),
    ...byLossesText(result, finding),
    ...byRepeatsText(result, finding),
  ];
  // A change that sheds requests on purpose is told by their kind.
  const harms =
    changed.effect === "worse" && changed.worse.length > 0
      ? worseText(result, changed, beforeHarm)
      : counts(beforeHarm);
  return joined(
    changed.effect === "better"
      ? counts("Then", [...verdicts, ...stillLostText(result, changed)])
      : [...verdicts, ...harms, ...stillLostText(result, changed)],
    " ",
  );
}
