import { amountText } from "../bill.ts";
import { requestNoun } from "../first/words.ts";
import { LONG_MS } from "../loss-windows.ts";
import {
  constant,
  joined,
  minus,
  msg,
  plainText,
  type Sentence,
  sumAt,
  withText,
  withTimeText,
} from "../message.ts";
import { durationText } from "../number-text.ts";
import type { Result } from "../result.ts";
import { hasPackets } from "../steps.ts";
import { type Change, type Comparison, isMinor, savedBy } from "./comparison.ts";
import { areManyRequests, count, inNumber, kinds, lateWords, pairOf, TENTH } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import { byCertainty, goalsText, verdictText } from "./verdict-text.ts";

/** "ten times as many", if the shortage has named the same size. */
export function moreText({ what, more }: FindingOf<"tooSmall">): Sentence {
  const [, few, size] = /^too (few|little) (.+)$/.exec(plainText(what)) ?? [];
  return plainText(more) === `ten times the ${size}`
    ? [`ten times as ${few === "few" ? "many" : "much"}`]
    : more;
}

/** What makes an answer slow: "over 1 s at the servers". */
export const overText = ({ limit }: Pick<Comparison, "limit">): Sentence =>
  msg`over ${withText(limit?.limitMs ?? constant(LONG_MS), (ms) => durationText(ms))}${limit?.isAtServers ? " at the servers" : ""}`;

/** What changed requests would have gone through: "1,200 requests would have gone unanswered instead of 11,000". */
function outcome(result: Result, comparison: Comparison): Sentence {
  const { before, after, measure, only } = comparison;
  const [is, was] = pairOf(after, before);
  const about = comparison.isEstimate === true ? "about " : "";
  const counted = (noun: Sentence) =>
    msg`${after.value === 0 ? "no" : msg`${about}${is}`} ${inNumber(after, noun)}`;
  const which = only === undefined ? ["requests"] : kinds(result, only);
  const isNone = after.value === 0;
  const troubled = Object.values(result.books ?? {}).filter(({ late, missing }) => late + missing > 0);
  const messages = counted(["messages"]);
  const ofAll =
    troubled.length > 1 && !hasPackets(result) && !isNone ? msg`${messages} of all queues` : messages;
  switch (measure) {
    case "answered":
      return msg`${counted(which)} would have been answered instead of ${was}${after.value > sumAt(result, "totals", "*", "offered").value ? ", because clients would have sent more" : ""}`;
    case "degraded":
      return msg`${counted(["answers"])} would have been degraded instead of ${was}`;
    case "late":
      return msg`${ofAll} would have been ${lateWords(result)}${isNone ? [] : msg` instead of ${was}`}`;
    case "missing":
      return isNone
        ? msg`the ${was} missing messages would have arrived`
        : msg`${ofAll} would have been missing at the end instead of ${was}`;
    case "twice":
      return msg`${messages} would have been handled twice${isNone ? [] : msg` instead of ${was}`}`;
    case "slow": {
      const { limit } = comparison;
      const slow = counted(limit === undefined ? ["answers"] : requestNoun(result, limit.step));
      // Only the limit of a goal has a sentence with its count before this one.
      const instead = isNone && limit !== undefined ? [] : msg`${isNone ? "," : ""} instead of ${was}`;
      return msg`${slow} would have taken ${overText(comparison)}${instead}`;
    }
    case "unanswered":
      return isNone
        ? msg`all ${which} would have been answered`
        : msg`${counted(which)} would have gone unanswered instead of ${was}`;
  }
}

/** The requests that a change saves, if it is told by another count. A goal that it meets may be about them. */
function alsoText(result: Result, { fewerLost, limit: _, ...comparison }: Comparison): Sentence[] {
  return fewerLost === undefined
    ? []
    : [msg`Also, ${outcome(result, { ...comparison, ...fewerLost, measure: "unanswered" })}.`];
}

/** The counts of two runs whose difference may be chance, or else the goals that both miss. */
export function sameText(result: Result, { without, missed }: FindingOf<"harmless">): Sentence {
  if (missed.length > 0) return msg`${{ name: goalsText(missed) }} would have been missed`;
  return without.after.value === without.before.value
    ? [`as many requests would have ${without.measure === "answered" ? "been answered" : "gone unanswered"}`]
    : outcome(result, without);
}

/** "This meets the goal “up”." No sentence without a verdict. */
const verdict = (text: string): Sentence[] => (text === "" ? [] : [msg`This ${{ name: text }}.`]);

/** The outcome of a change, and the goals that it meets. If it alters no count, or only how many requests clients send, the goals are enough. */
export function outcomeAndGoals(result: Result, comparison: Comparison, goals: readonly string[]): Sentence {
  const { effect, measure, after, worse } = comparison;
  const met = verdictText("cause", comparison, goals);
  const { clear, close, unconfirmed } = byCertainty(goals, comparison);
  if (effect === "none" || (measure === "answered" && worse.length === 0 && goals.length > 0))
    return clear.length === goals.length
      ? msg`${{ name: goalsText(goals) }} would have been met.`
      : close.length === goals.length
        ? msg`${{ name: goalsText(goals) }} would have been met, if only just.`
        : msg`the system ${{ name: met }}.`;
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  // Without any loss, nobody needs to hear that the only goals are met.
  // Of several changes, some may be needed only for a goal on latency or on messages.
  const hasOtherGoal = comparison.set.length > 1 && missed.some(({ unit }) => unit !== "share");
  const isObvious =
    after.value === 0 && goals.length === missed.length && !hasOtherGoal && unconfirmed.length === 0;
  const meets = isObvious ? [] : verdict(met);
  return joined(
    [
      msg`${outcome(result, comparison)}.`,
      ...alsoText(result, comparison),
      ...meets,
      ...worseText(result, comparison),
      ...doubtText(comparison),
    ],
    " ",
  );
}

/** The change whose run proves a cause: "without the cut line". */
export const withoutText = ({ what, shortage }: FindingOf<"cause">): Sentence =>
  msg`without ${what}${shortage === undefined ? [] : msg` and with ${shortage.more}`}`;

export function cause(result: Result, finding: FindingOf<"cause">): Sentence {
  const { what, happened = what, isEachEnough, isAmbiguous, shortage, faults, without, goals } = finding;
  const named = msg`${isAmbiguous ? "one or more of " : ""}${happened}${isEachEnough ? ", each enough alone" : ""}`;
  const then = outcomeAndGoals(result, without, goals);
  if (shortage !== undefined)
    return msg`Cause: ${what}, and ${shortage.what}. Without the former and with ${shortage.more}, ${then}`;
  // Several faults are named by nouns, which "otherwise" cannot refer to.
  const otherwise = happened === what && faults.length > 1 ? "Without them" : "Otherwise";
  return joined(
    [
      msg`${isMinor(without, goals) ? "Minor cause" : "Cause"}: ${named}. ${otherwise}, ${then}`,
      ...contextText(finding),
      ...lastingText(result, finding),
    ],
    " ",
  );
}

/** What else the runs show about a cause. */
export function contextText({ partner, missed }: FindingOf<"cause">): Sentence[] {
  return [
    ...(missed.length === 0 ? [] : [msg`Even so, ${{ name: goalsText(missed) }} would have been missed.`]),
    ...(partner === undefined ? [] : [msg`It did this harm only together with ${partner}.`]),
  ];
}

/** No sentence if the outage ended with its cause. */
export const lastingText = (result: Result, { overMs }: FindingOf<"cause">): Sentence[] =>
  overMs === undefined
    ? []
    : [msg`The fault ended at ${withTimeText(result, overMs)}, but the system did not recover.`];

const COUNTED = {
  unanswered: "unanswered requests",
  answered: "answers",
  late: "late messages",
  missing: "missing messages",
  slow: "slow answers",
  twice: "repeated messages",
  degraded: "degraded answers",
};

/** The effect with another seed that did not confirm it; no sentence if there is none. */
export function doubtText(comparison: Comparison): Sentence[] {
  const { doubt } = comparison;
  if (doubt === undefined) return [];
  const { before, after } = doubt;
  const difference = count(after.value > before.value ? minus(after, before) : minus(before, after));
  const noun = inNumber(difference, [COUNTED[comparison.measure]]);
  const isHarmless = comparison.measure !== "answered" && before.value <= TENTH * comparison.before.value;
  if (isHarmless) return [["With other random numbers, there was hardly any harm to begin with."]];
  const effect =
    difference.value <= TENTH * Math.abs(savedBy(comparison))
      ? ["it made hardly any difference"]
      : savedBy({ ...comparison, ...doubt }) / savedBy(comparison) < 0
        ? msg`it was the other way round, by ${difference} ${noun}`
        : msg`the difference was only ${difference} ${noun}`;
  return [msg`With other random numbers, ${effect}.`];
}

/** "But more pay requests would have gone unanswered: 5,100 instead of 4,000." No sentence if no kind fares worse. */
export function worseText(
  result: Result,
  { worse, moreLate, moreLost }: Comparison,
  word = "But",
): Sentence[] {
  const each = worse.map(({ step, before, after, how }) => {
    const [is, was] = pairOf(after, before);
    const fared =
      how === "unanswered"
        ? ["gone unanswered"]
        : msg`taken over ${withText(constant(LONG_MS), durationText)}`;
    return msg`more ${requestNoun(result, step)} would have ${fared}: ${is} instead of ${was}.`;
  });
  const messages = (change: Change | undefined, how: string) => {
    const [is, was] = change === undefined ? [] : pairOf(change.after, change.before);
    return is && was ? [msg`more messages would have been ${how}: ${is} instead of ${was}.`] : [];
  };
  const late = messages(moreLate, lateWords(result));
  return [...each, ...late, ...messages(moreLost, "missing at the end")].map(
    (one, i) => msg`${i === 0 ? word : "And"} ${one}`,
  );
}

/** What else a reader has to know of a remedy: its condition, its price, and its limit. */
export function conditionsText({
  condition,
  cost,
  changed,
  isForThisOnly,
  isGenerous,
  goals,
  missed,
  undecided,
  degraded,
  unsettled,
}: FindingOf<"remedy">): Sentence[] {
  const [some, all] = degraded === undefined ? [] : pairOf(degraded.count, degraded.of);
  return [
    ...(some && all ? [msg`${some} of ${all} requests would have got a degraded answer.`] : []),
    ...(unsettled === undefined ? [] : [msg`However, ${{ name: unsettled }}.`]),
    ...(condition === undefined ? [] : [msg`Only if ${{ name: condition }}.`]),
    ...(cost === undefined
      ? []
      : [msg`It costs ${withText(cost.amount, amountText)} ${{ name: cost.unit }} more.`]),
    // The bill counts the maximum.
    ...(changed.set.some((set) => set.includes(".scaling.min=")) && cost === undefined
      ? [["The added servers cost money in quiet hours, too."]]
      : []),
    ...(changed.set.some((set) => set.includes(".scaling.max=")) &&
    changed.set.some((set) => set.includes(".servers="))
      ? [["The command raises the limits of the scaling rule, too."]]
      : []),
    ...(isGenerous &&
    missed.length + undecided.length === 0 &&
    (goals.length > 0 || changed.after.value === 0)
      ? [["A smaller increase may be enough."]]
      : []),
    // A shorter fault is the change itself.
    ...(isForThisOnly && !changed.set.some((set) => /^faults\.[^.]+\.for=/.test(set))
      ? [["It helps less if the trouble is longer or worse."]]
      : []),
  ];
}

export const remedy = (result: Result, finding: FindingOf<"remedy">): Sentence =>
  joined(
    [
      msg`What would help: ${finding.what}.`,
      effectText(result, finding),
      ...conditionsText(finding),
      ...doubtText(finding.changed),
    ],
    " ",
  );

/** A change that meets a goal, but leaves an outage as it is, has to say so. */
function stillLostText(result: Result, { effect, measure, only, after }: Comparison): Sentence[] {
  const isMany = areManyRequests(result, after);
  return effect === "none" && measure === "unanswered" && only === undefined && isMany
    ? [msg`Even so, ${count(after)} ${inNumber(after, ["requests"])} would have gone unanswered.`]
    : [];
}

/** "Then 1,200 requests would have gone unanswered instead of 11,000. This meets the goal “browsing”." */
export function effectText(result: Result, finding: FindingOf<"remedy"> | FindingOf<"harmful">): Sentence {
  const { changed, goals } = finding;
  const counts = (word: string) => [
    ...(changed.effect === "none"
      ? []
      : [msg`${word} ${outcome(result, changed)}.`, ...alsoText(result, changed)]),
    ...(changed.effect === "worse"
      ? []
      : worseText(result, changed, changed.effect === "none" ? word : "But")),
  ];
  if (finding.kind === "harmful")
    return joined(
      [...counts("With it,"), ...verdict(goals.length === 0 ? "" : `misses ${goalsText(goals)}`)],
      " ",
    );
  const verdicts = [
    ...verdict(verdictText("remedy", changed, goals, finding.missed, finding.undecided)),
    ...(finding.broken.length === 0
      ? []
      : [
          msg`${goals.length > 0 ? "But" : "And"} with it, ${{ name: goalsText(finding.broken) }} would have been missed.`,
        ]),
  ];
  // A change that sheds requests on purpose is told by their kind.
  const harms =
    changed.effect === "worse" && changed.worse.length > 0 ? worseText(result, changed) : counts("But");
  return joined(
    changed.effect === "better"
      ? [...counts("Then"), ...verdicts]
      : [...verdicts, ...harms, ...stillLostText(result, changed)],
    " ",
  );
}
