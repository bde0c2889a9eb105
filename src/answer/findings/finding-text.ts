import { sum } from "d3-array";
import { lateQueues } from "../../result/late-messages.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import {
  capitalised,
  capitaliseSentence,
  constant,
  joined,
  msg,
  plainText,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
  withTimeText,
} from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { stuckQueues } from "../../result/parts/headroom.ts";
import { keysSentence, needsTold, whenSlowedText } from "../../result/parts/needs.ts";
import { lowerCountText, numberWord } from "../../result/people-text.ts";
import type { FaultHarm, Result, Step } from "../../result/result.ts";
import { isRough } from "../../result/significance.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { lostIn, unansweredRequests } from "../../result/unanswered.ts";
import { budgetOf } from "../first/goal-words.ts";
import { missingFeatureText } from "../first/left-out.ts";
import { partLabel, requestNoun } from "../first/words.ts";
import { lossWords, unprocessedMessages } from "../undelivered.ts";
import { cause, moreText, outcomeAndGoals, possibleCause, sameText } from "./cause-text.ts";
import { chanceText } from "./chance-text.ts";
import { onlyWaitsText, overText } from "./change-text.ts";
import { hasClosedClients } from "./closed-clients.ts";
import { savedBy } from "./comparison.ts";
import {
  count,
  exactPartOf,
  inNumber,
  kinds,
  lateWords,
  NAMED_MAX,
  nearlyAllText,
  partOf,
  SHARE_MIN,
  shareText,
} from "./count-text.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { goalsFindingText } from "./goals-text.ts";
import type { HarmAtTime } from "./harm-at-time.ts";
import { windowAt } from "./moments/moment.ts";
import { effectText, remedy } from "./remedy-text.ts";
import { goalsText } from "./verdict-text.ts";

/** Losses during this share of a run have no time of their own. */
const WHOLE_RUN = 0.9;
/** A finding in words, the same in the terminal, on the page and in JSON. */
export function findingText(result: Result, finding: Finding): Sentence {
  switch (finding.kind) {
    case "noVerdict":
      return finding.hint === undefined ? msg`${finding.why}.` : msg`${finding.why}. ${finding.hint}`;
    case "answered":
      return finding.fewerThan === undefined
        ? msg`All ${count(finding.of)} requests were answered.`
        : msg`Fewer than ${count(finding.fewerThan)} of ${count(finding.of)} requests went unanswered.`;
    case "unanswered":
      return unanswered(result, finding);
    case "slow": {
      const isClosed = hasClosedClients(result, finding.step);
      const all = nearlyAllText(finding);
      const slow = all === undefined ? exactPartOf(finding) : msg`${capitalised(all)} ${count(finding.of)}`;
      const answered = unansweredRequests(result, finding.step).value > 0 ? "answered " : "";
      return msg`${slow} ${answered}${requestNoun(result, finding.step)} took ${overText({ limit: finding })}.${isClosed ? " These clients wait for each answer, so real users would see more slow ones." : ""}`;
    }
    case "reduced":
      return msg`${exactPartOf(finding)} ${kinds(result, finding.steps)} were answered ${missingFeatureText(result, finding.step)}.`;
    case "late": {
      // Older results lack the number of all messages.
      const late = finding.of.value === 0 ? [count(finding.count)] : partOf(result, finding);
      const how = finding.isNeverHandled
        ? ["never handled"]
        : msg`not handled within ${withText(finding.limitMs, (ms) => durationText(ms))}`;
      return capitaliseSentence(
        msg`${late} ${messages(result, finding.queue)} ${wasWere(finding.count)} ${how}.${missingText(result, finding)}${otherLimitText(result, finding)}${onlyWaitsText(result, metGoals(result), finding.queue, " is met anyway, because it").flatMap((text) => [" ", ...text])}`,
      );
    }
    case "twice":
      return capitaliseSentence(
        msg`${partOf(result, finding)} ${messages(result, finding.queue)} ${wasWere(finding.count)} handled twice.`,
      );
    case "unfinished":
      return msg`At the end, ${finding.what}.`;
    case "goals":
      return goalsFindingText(result, finding);
    case "worstMinute": {
      const { until } = finding;
      const from = withTimeText(result, finding.fromMs);
      const when =
        until === undefined
          ? msg`In the minute from ${from} on`
          : msg`From ${from} to ${until === "the end" ? until : withTimeText(result, until)}`;
      return msg`${when}, ${shareText(finding.share)} ${requestNoun(result, finding.step)} went unanswered.`;
    }
    case "assumes":
      return msg`The simulation assumes that ${needsTold(result, finding.needs, "has")}${whenSlowedText(result, finding.needs)}. ${keysSentence(finding.needs)}.`;
    case "beside":
      return msg`${{ name: finding.name }}: ${shareText(finding.share)} ${requestNoun(result, finding.step)} went unanswered.`;
    case "cause":
      return cause(result, finding);
    case "tooSmall":
      return msg`Cause: ${finding.what}. With ${moreText(finding)}, ${outcomeAndGoals(result, finding.enlarged, finding.goals, { isLarger: true })}`;
    case "during":
      return during(result, finding);
    case "harmless":
      return finding.otherSeed === undefined ? harmless(result, finding) : possibleCause(result, finding);
    case "remedy":
      return remedy(result, finding);
    case "harmful": {
      const hint = finding.hint === undefined ? "" : ` ${capitalised(finding.hint)}.`;
      return msg`${finding.isTradeOff ? "A trade-off:" : "Do not use"} ${finding.what}. ${effectText(result, finding)}${hint}`;
    }
    case "notFound": {
      if (finding.runs === undefined) return ["No fix was found."];
      const runs = withText(finding.runs, (all) =>
        all === 1 ? ", but only one change was tried" : ` in ${all} runs with changes`,
      );
      // A change that was tried may well have helped late messages, or a goal that only other seeds miss.
      const isOfRequests =
        finding.question === "help" &&
        (lateQueues(result).length + stuckQueues(result).length > 0 || result.missedByChance !== undefined) &&
        unansweredRequests(result).value >= REPORTED_MIN * result.scale.k;
      return msg`No ${finding.question === "why" ? "cause" : "fix"}${isOfRequests ? " for the unanswered requests" : ""} was found${runs}.`;
    }
    case "lossesUnexplained":
      return [
        `No cause was found for the ${{ slow: "slow answers", unanswered: "unanswered requests", rest: "other unanswered requests", late: `${lateWords(result)} messages` }[finding.harm]}.`,
      ];
    case "tried":
      return [{ name: triedText(finding.changes, NAMED_MAX) }];
    case "certainty": {
      const isOne = finding.seeds === 1;
      const runs = withText(constant(finding.seeds), (seeds) =>
        isOne ? "A second run" : `${capitalised(numberWord(seeds))} more runs`,
      );
      return finding.isConfirmed
        ? msg`${runs} with other random numbers ${isOne ? "confirms" : "confirm"} ${confirmedText(finding)}.`
        : [`No second run was made to confirm ${confirmedText(finding)}.`];
    }
    case "otherSeeds":
      return chanceText(result);
    case "moment":
      return joined([msg`${finding.at} ${finding.text}`, finding.detail].filter(({ length }) => length > 0));
    case "standby": {
      const part = { name: partLabel(result, finding.part) };
      const none =
        finding.missed.length === 0
          ? "No sufficient fix was found"
          : `No fix was found for ${goalsText(finding.missed)}`;
      return msg`${{ name: none }}. Consider a standby for ${part} (not simulated).`;
    }
  }
}

/** "When carrier failed now and then, 40 ship requests went unanswered, and none at other times." */
function during(result: Result, finding: FindingOf<"during">): Sentence {
  const { what, happened, harm, hasAftermath } = finding;
  const when =
    happened === undefined
      ? msg`At the time of ${what}${aftermathText(finding)}`
      : msg`When ${happened}${hasAftermath ? ", and afterwards" : ""}`;
  const many =
    harm.kind === "slow" ? msg`at least ${withText(finding.count, lowerCountText)}` : count(finding.count);
  // A reader would add these requests to those of the first sentence.
  const isAll =
    harm.kind === "unanswered" && !hasAftermath && finding.count.value === unansweredRequests(result).value;
  const { mostOverMs } = harm;
  const most =
    mostOverMs === undefined ? [] : msg`, most of them over ${withText(constant(mostOverMs), durationText)}`;
  return msg`${when}, ${many} ${harmClause(result, harm)}${most}${isAll ? ", and none at other times" : othersText(finding)}.`;
}

/** "Not a cause: the slow partner sms. Without that, just as many requests would have gone unanswered." */
function harmless(result: Result, finding: FindingOf<"harmless">): Sentence {
  const { what, missed, without } = finding;
  if (missed.length > 0) return msg`Even without ${joined(what, " and ")}, ${sameText(result, finding)}.`;
  // A fault that costs no request may well have made messages late.
  const ofRequests = lateQueues(result).length > 0 ? " of the unanswered requests" : "";
  const hidden = finding.isDuringOutage
    ? " But most requests were already failing, so it may still harm a healthy system."
    : "";
  const name = plainText(joined(what, " and ")).replaceAll(" and without ", ", and ");
  return msg`${savedBy(without) > 0 ? "Hardly" : "Not"} a cause${ofRequests}: ${{ name }}. Without ${without.set.length > 1 && name.includes(" and ") ? "them" : "that"}, ${sameText(result, finding)}.${hidden}`;
}

function confirmedText(finding: FindingOf<"certainty">): string {
  const { isOfCause, isOfSeveral, isOfFirst, isOnlyFix, hasOpenGoal } = finding;
  if (isOfCause) return isOfFirst ? "the first cause" : isOfSeveral ? "the causes" : "the cause";
  const fixes = isOfSeveral ? "these fixes" : isOfFirst && !isOnlyFix ? "the first fix" : "the fix";
  return hasOpenGoal ? `the gain from ${fixes}` : fixes;
}

export const wasWere = ({ value }: SourcedNumber): string => (value === 1 ? "was" : "were");

/** Follows the count of late messages, which includes the missing ones. */
function missingText(result: Result, { missing, queue, isNeverHandled }: FindingOf<"late">): Sentence {
  const { lost = 0, dead = 0 } = result.books?.[queue] ?? {};
  if (isNeverHandled && lost === 0 && dead >= unprocessedMessages(result, queue).value)
    return [` ${dead === 1 ? "It" : "They"} went to the dead-letter queue.`];
  if (missing === undefined) return [];
  const how = lossWords(result, queue) ?? "still not handled at the end";
  return msg` Of these messages, ${count(missing)} ${wasWere(missing)} ${how}, and the other messages arrived late.`;
}

/** Beside a goal that counts late messages, a queue keeps its default limit, even if a goal on their age allows far more. */
function otherLimitText(result: Result, { queue, limitMs, isNeverHandled }: FindingOf<"late">): Sentence {
  const goal = result.goals?.find(
    (one) =>
      one.figure === "queueAge" && budgetOf(result, one)?.queue === queue && (one.max ?? 0) > limitMs.value,
  );
  return goal === undefined || isNeverHandled || hasPackets(result)
    ? []
    : msg` That time is ${{ name: `\`queues.${queue}.allowedLag\`` }}, not the longer limit of ${{ name: goalsText([goal.id]) }}.`;
}

const metGoals = ({ goals = [] }: Result): string[] => goals.flatMap(({ id, isKept }) => (isKept ? id : []));

/** Changes may contain commas. */
export function triedText(changes: readonly string[], most: number): string {
  const shown = changes.length > most ? changes.slice(0, most - 1) : changes;
  const others = changes.length - shown.length;
  return `Tried: ${[...shown, ...(others > 0 ? [`and ${others} other changes`] : [])].join("; ")}.`;
}

/** "From 20:02:06 to 20:03:02, 9 in 10 requests went unanswered. In the whole run: 11,000 of 66,000 requests." */
function unanswered(result: Result, finding: FindingOf<"unanswered">): Sentence {
  const { share, spells, steps, isOpenEnded, isOnAndOff, rest, peak, earlier } = finding;
  const all = partOf(result, finding);
  const isSmall = share.value < SHARE_MIN;
  // Of a few requests, neither shares nor times say anything, and a finer scale finds a small share at other times.
  if (
    finding.count.value < REPORTED_MIN ||
    (isSmall && isRough(finding.count.value, finding.of.value, result.scale.k))
  )
    return capitaliseSentence(msg`${all} requests went unanswered.`);
  if (isAfterTraffic(result, finding)) {
    const end = withTimeText(result, sumAt(result, "clock", "toMs"));
    const which =
      isSmall || plainText(kinds(result, steps)) === "requests"
        ? "nearly all"
        : msg`mostly ${kinds(result, steps)} that failed`;
    return capitaliseSentence(
      msg`${all} requests went unanswered, ${which} after the traffic had ended at ${end}.`,
    );
  }
  const times = spells.map(({ fromMs, toMs }, i) => {
    const until =
      isOpenEnded && (i === spells.length - 1 || toMs.value >= result.clock.toMs)
        ? "the end"
        : withTimeText(result, toMs);
    return msg`${isOnAndOff ? "on and off " : ""}from ${withTimeText(result, fromMs)} to ${until}`;
  });
  const lastedMs = sum(spells, ({ fromMs, toMs }) => toMs.value - fromMs.value);
  if (isSmall && lastedMs >= WHOLE_RUN * (result.clock.toMs - result.clock.fromMs))
    return capitaliseSentence(msg`${all} requests went unanswered, spread over the whole run.`);
  if (isSmall)
    return capitaliseSentence(msg`${all} requests went unanswered, nearly all ${joined(times, " and ")}.`);
  const lost = (part: Pick<typeof finding, "share" | "steps">) =>
    msg`${shareText(part.share)} ${kinds(result, part.steps)} went unanswered`;
  // After the traffic, only requests that were still waiting end, so neither a time nor a share describes them.
  const during = spells.filter(({ fromMs }) => fromMs.value < result.clock.toMs);
  const sentences =
    areAlike(finding) && during.length === spells.length
      ? [msg`${joined(times, " and ")}, ${lost(finding)}.`]
      : during.map((spell, i) => msg`${times[i] ?? []}, ${lost(spell)}.`);
  if (finding.isStandstill && spells[0] !== undefined)
    sentences.push(
      msg`Most other ${kinds(result, steps)} were kept waiting until ${withTimeText(result, spells[0].toMs)}.`,
    );
  if (finding.waitingSinceMs !== undefined && earlier === undefined)
    sentences.splice(
      1,
      0,
      msg`Requests had been piling up since ${withTimeText(result, finding.waitingSinceMs)}.`,
    );
  if (finding.stalledUntilMs !== undefined)
    sentences.push(
      msg`Hardly any ${kinds(result, steps)} were answered until ${withTimeText(result, finding.stalledUntilMs)}.`,
    );
  if (finding.later !== undefined)
    sentences.push(
      msg`After that, ${count(finding.later.count)} more ${kinds(result, steps)} went unanswered until ${withTimeText(result, finding.later.untilMs)}.`,
    );
  if (earlier !== undefined)
    sentences.push(
      msg`Earlier, ${count(earlier.count)} ${kinds(result, steps)} had gone unanswered, the first at ${withTimeText(result, earlier.fromMs)}.`,
    );
  if (peak !== undefined)
    sentences.push(
      msg`At worst, between ${withTimeText(result, peak.fromMs)} and ${withTimeText(result, peak.toMs)}, ${lost({ ...peak, steps })}.`,
    );
  if (during.length < spells.length) {
    const end = sumAt(result, "clock", "toMs");
    const more = stepsOf(result)
      .map((step) =>
        lostIn(result, step, [windowAt(result, end.value), result.series.steps[step].inFlight.length]),
      )
      .reduce(plus);
    sentences.push(
      msg`After the traffic had ended at ${withTimeText(result, end)}, ${count(more)} more ${inNumber(more, ["requests"])} went unanswered.`,
    );
  }
  if (rest !== undefined)
    sentences.push(
      msg`In the last ${withText(rest.forMs, (ms) => durationText(ms))} of the traffic, ${shareText(rest.share)} ${kinds(result, steps)} still went unanswered.`,
    );
  // A count beside a share is read as its count, so it has to say that it is another one.
  const isOfSome = stepsOf(result).some(
    (step) => result.totals[step].offered > 0 && spells.some((spell) => !spell.steps.includes(step)),
  );
  return msg`${joined(sentences.map(capitaliseSentence), " ")} In the whole run: ${all} requests${isOfSome ? " of all kinds" : ""}.`;
}

/** Spells have a sentence each if their shares differ by this factor. */
const APART = 1.5;

/** Whether the same kinds of requests and one share describe all spells. */
export const areAlike = ({ spells, steps }: FindingOf<"unanswered">): boolean =>
  spells.every(
    (one) =>
      one.steps.length === steps.length &&
      spells.every((other) => one.share.value < APART * other.share.value),
  );

/** Whether the requests failed only when no new ones came any more, so that neither times nor a share describe the outage. */
export const isAfterTraffic = ({ clock }: Result, { spells }: FindingOf<"unanswered">): boolean =>
  spells.every(({ fromMs }) => fromMs.value >= clock.toMs);

const messages = (result: Result, queue: string): Sentence =>
  hasPackets(result) ? ["payments"] : msg`messages in the queue ${{ name: partLabel(result, queue) }}`;

/** Follows the time of a fault, if its harm went on. */
export const aftermathText = ({ hasAftermath }: Pick<HarmAtTime, "hasAftermath">): string =>
  hasAftermath ? " and after it" : "";

/** Follows the harm of a fault, if requests of other kinds failed, too. */
export const othersText = ({ others }: Pick<HarmAtTime, "others">): Sentence =>
  others === undefined ? [] : msg`, besides ${count(others)} other ${inNumber(others, ["requests"])}`;

const slowText = (result: Result, step = ""): Sentence =>
  msg`${step === "" ? "requests" : requestNoun(result, step as Step)} took over ${withText(constant(1000), durationText)}`;

/** Harm after its count, with a verb: "payments were late", "requests went unanswered" */
function harmClause(result: Result, harm: Pick<FaultHarm, "kind" | "of">): Sentence {
  switch (harm.kind) {
    case "unanswered":
      return harm.of === undefined && hasPackets(result)
        ? ["packets were not seen or not answered"]
        : msg`${harm.of === undefined ? ["requests"] : requestNoun(result, harm.of as Step)} went unanswered`;
    case "putOff":
      return ["requests were answered only later"];
    case "late":
      return msg`${messages(result, harm.of ?? "")} were ${lateWords(result)}`;
    case "again":
      return ["requests were sent again"];
    case "stale":
      return ["pages showed old data"];
    case "slow":
      return slowText(result, harm.of);
  }
}

/** Harm as a label after its count: "payments late", "requests unanswered" */
export function harmText(
  result: Result,
  { kind, of = "" }: Pick<FaultHarm, "kind" | "of">,
  count: SourcedNumber,
): Sentence {
  // In the gala, packets that a member was never shown count, too.
  const isSeen = of !== "" || !hasPackets(result);
  const requests = inNumber(count, of === "" ? ["requests"] : requestNoun(result, of as Step));
  switch (kind) {
    case "unanswered":
      return isSeen ? msg`${requests} unanswered` : ["packets not seen or not answered"];
    case "putOff":
      return ["requests answered only later"];
    case "late":
      return msg`${messages(result, of)} ${lateWords(result)}`;
    case "again":
      return ["requests sent again"];
    case "stale":
      return ["pages with old data"];
    case "slow":
      return slowText(result, of);
  }
}
