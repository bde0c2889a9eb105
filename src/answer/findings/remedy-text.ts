import { amountText } from "../../result/bill.ts";
import { changesIn } from "../../result/listed.ts";
import {
  joined,
  msg,
  plainText,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/message.ts";
import { numberWord } from "../../result/people-text.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { COPIES_COUNT, countsCopies } from "../first/goal-words.ts";
import { requestNoun } from "../first/words.ts";
import { caveatsOf } from "./caveat.ts";
import {
  alsoText,
  byLossesText,
  doubtText,
  hasSeedWithOutage,
  hasSeedWithoutHarm,
  lateButMetText,
  outcome,
  overText,
  stillLostText,
  verdict,
  worseText,
} from "./change-text.ts";
import { count, kinds, pairOf, TENTH } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import {
  admittedText,
  doneTwiceText,
  partnerLoadText,
  regionsText,
  smallerPoolsText,
  smallerStockText,
  unevenServersText,
  whyTimeoutText,
} from "./side-effect-text.ts";
import { goalsText, isAboutGoal, verdictText } from "./verdict-text.ts";

export const remedy = (result: Result, finding: FindingOf<"remedy">): Sentence =>
  joined(
    [
      msg`What would help: ${oneByOne(finding.what)}${ifText(finding)}.`,
      // The effect is that of the whole change.
      ...poolsText(result, finding),
      effectText(result, finding),
      ...conditionsText(result, finding, []),
      // The number of unlucky runs, or the cause, has said that the harm depends on chance.
      ...((finding.chance && !hasSeedWithOutage(finding.changed)) ||
      (result.reruns?.length && hasSeedWithoutHarm(finding.changed))
        ? []
        : doubtText(finding.changed, "remedy")),
    ],
    " ",
  );

const ORDINALS = ["First", "Second", "Third", "Fourth"];

/** Several changes get a sentence each if they are too long for one. */
function oneByOne(what: Sentence): Sentence {
  const text = plainText(what);
  const changes = changesIn(text);
  const isShort = text.split(" ").length <= WORDS_MAX - "What would help:".split(" ").length;
  if (isShort || what.length > 1 || changes.length < 2 || changes.length > ORDINALS.length) return what;
  const each = changes.map((change, i) => `${ORDINALS[i]}, ${change}`);
  return [{ name: [`${numberWord(changes.length)} changes together`, ...each].join(". ") }];
}

/** The condition of a remedy comes before its effect, so that nobody reads it as one of the verdict. */
export function ifText({ what, condition }: FindingOf<"remedy">): Sentence {
  if (condition === undefined) return [];
  const isLong =
    condition.includes(", and that ") || `${plainText(what)} ${condition}`.split(" ").length > WORDS_MAX;
  return msg`${isLong ? ". This advice holds only if" : ", provided that"} ${{ name: isLong ? condition.replaceAll(", and that ", ". It also requires that ") : condition }}`;
}

/** Changes and their condition get a sentence each if they have more words together. */
const WORDS_MAX = 25;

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
  // "May still miss" would stand between a count that meets the goal and the sentence that says when it does.
  const undecided = finding.undecided.filter((goal) => !isAboutGoal(finding.unsettled, goal));
  const byLosses = byLossesText(result, changed, finding.missed);
  const verdicts = [
    ...(onlyDelaysHarm(finding) ? [msg`However, ${{ name: finding.unsettled ?? "" }}.`] : []),
    ...verdict(verdictText("remedy", changed, met, finding.missed, undecided, finding.broken)),
    ...byLosses,
    ...(finding.stillSlow === undefined
      ? []
      : [
          msg`${count(finding.stillSlow.count)} ${requestNoun(result, finding.stillSlow.step)} would still have taken ${overText({ limit: finding.stillSlow })}.`,
        ]),
    ...lateButMetText(result, changed, goals),
    ...byRepeatsText(result, finding),
  ];
  // A change that sheds requests on purpose is told by their kind.
  const harms =
    changed.effect === "worse" && changed.worse.length > 0
      ? worseText(result, changed, beforeHarm)
      : counts(beforeHarm);
  const stillLost = stillLostText(result, changed);
  // After a count of hardly any slow answers, a missed goal would surprise without the losses that explain it.
  const rest = byLosses.length > 0 ? [...stillLost, ...verdicts] : [...verdicts, ...stillLost];
  return joined(
    changed.effect === "better"
      ? counts("Then", [...luckText(finding), ...rest])
      : [...verdicts, ...harms, ...stillLost],
    " ",
  );
}

export function luckText({
  usuallyUnanswered: usual,
  changed,
  goals,
  chance,
}: FindingOf<"remedy">): Sentence[] {
  if (usual !== undefined)
    return [
      msg`That run was lucky: in a typical run with this change, ${count(usual)} requests went unanswered.`,
    ];
  const isOfMessages = changed.measure === "late" || changed.measure === "missing";
  const isRare = goals.length > 0 && goals.every((goal) => chance?.mostly.includes(goal));
  return isOfMessages && changed.after.value === 0 && isRare ? [["But that run was lucky."]] : [];
}

/** Why a goal on the age of messages is still missed, although no message is late. */
function byRepeatsText(result: Result, { changed, missed }: FindingOf<"remedy">): Sentence[] {
  const isOfCopies = result.goals?.some((goal) => missed.includes(goal.id) && countsCopies(result, goal));
  return changed.measure === "late" && changed.after.value === 0 && isOfCopies ? [[COPIES_COUNT]] : [];
}

/** Whether a change leaves no harm in its run, and meets no goal because of a growing backlog. The backlog has to come before that verdict. */
const onlyDelaysHarm = ({ changed, goals, unsettled }: FindingOf<"remedy">): boolean =>
  unsettled !== undefined && goals.length === 0 && changed.effect === "better" && changed.after.value === 0;

const poolsText = (result: Result, { what, changed }: FindingOf<"remedy">): Sentence[] =>
  plainText(what).includes("a pool of") ? [] : smallerPoolsText(result, changed.set);

/** What else a reader has to know of a remedy: its price and its limits. */
export function conditionsText(
  result: Result,
  finding: FindingOf<"remedy">,
  pools = poolsText(result, finding),
): Sentence[] {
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
    ...(finding.ofAnswers.length === 0
      ? []
      : [msg`Only answered requests count for ${{ name: goalsText(finding.ofAnswers) }}.`]),
    ...(stillFailing.steps.length === 0
      ? []
      : [
          msg`${stillFailing.areAll ? "All" : "Most"} ${kinds(result, stillFailing.steps)} would still have gone unanswered.`,
        ]),
    ...(finding.onlyFailing === undefined
      ? []
      : [
          msg`The ${count(changed.after)} unanswered requests would all have been ${requestNoun(result, finding.onlyFailing)}.`,
        ]),
    ...(finding.isStillDown && stillFailing.steps.length === 0
      ? [
          [
            `${goals.length > 0 && missed.length === 0 ? "Some requests" : "Requests"} would still have been failing at the end of the run.`,
          ],
        ]
      : []),
    ...(unsettled === undefined || onlyDelaysHarm(finding)
      ? []
      : [
          msg`${missed.length + undecided.length + broken.length > 0 ? "With this change," : "However,"} ${{ name: unsettled }}.`,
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
    !/a (?:maximum|fixed number) of/.test(plainText(what))
      ? [["The maximum of the scaling rule has to rise, too."]]
      : []),
    ...whyTimeoutText(result, changed.set),
    ...pools,
    ...regionsText(result, changed.set),
    ...smallerStockText(result, changed.set),
    ...doneTwiceText(result, changed.set),
    ...partnerLoadText(result, changed.set),
    ...unevenServersText(result, changed.set),
    ...admittedText(result, changed.set),
    ...(smaller !== undefined &&
    unsettled === undefined &&
    !changed.unconfirmedGoals?.length &&
    !goals.some((goal) => changed.closeGoals.includes(goal)) &&
    missed.length + undecided.length === 0 &&
    (goals.length > 0 || changed.after.value === 0)
      ? [msg`${smaller} may be enough.`]
      : []),
    // The change may be to shorten the trouble, or to leave it out.
    ...(isForThisOnly &&
    finding.backfires === undefined &&
    !changed.set.some((set) => /^(faults|actions)\.[^.]+\.(for|off)=/.test(set))
      ? [[`This change helps less if ${harderText(result)}.`]]
      : []),
    ...backfireText(finding),
  ];
}

/** The harder trouble in which a change was tried: its faults last longer, and their delays are longer. */
function harderText(result: Result): string {
  if (!result.incidents?.length) return "the rush lasts longer";
  const has = (key: string) => scenarioList(result, "faults").some((fault) => !fault.off && key in fault);
  return `the fault ${has("delay") ? (has("for") ? "is longer and more severe" : "is more severe") : "lasts longer"}`;
}

function backfireText({ backfires }: FindingOf<"remedy">): Sentence[] {
  if (backfires === undefined) return [];
  const [is, was] = pairOf(backfires.after, backfires.before);
  return [
    msg`This change can backfire: if ${{ name: backfires.when }}, the changed system loses ${is} requests, and today’s system ${backfires.before.value === 0 ? "none" : was}.`,
  ];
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
  msg`${caveatsOf(result).some(({ text }) => withoutCounts(text) === withoutCounts(caveat)) ? "This warning remains" : "A warning from the run with this change"}: ${{ name: caveat }}.`;

const withoutCounts = (text: string): string => text.replaceAll(/[\d,]+ messages/g, "messages");
