import { sum } from "d3-array";
import { amountText } from "../bill.ts";
import { missingFeatureText } from "../first/left-out.ts";
import { magnitudeText, roundedCountText } from "../first/people-text.ts";
import { partLabel, requestNoun } from "../first/words.ts";
import { listText } from "../listed.ts";
import { LONG_MS, REPORTED_MIN } from "../loss-windows.ts";
import {
  capitalised,
  capitaliseSentence,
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
import { countText, durationText, wholeText } from "../number-text.ts";
import { keysSentence, needsTold } from "../parts/needs.ts";
import type { FaultHarm, Result, Step } from "../result.ts";
import { isRough } from "../significance.ts";
import { hasPackets, stepsOf } from "../steps.ts";
import { unansweredRequests } from "../unanswered.ts";
import { type Comparison, isMinor, savedBy } from "./comparison.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { byCertainty, goalsText, verdictText } from "./verdict-text.ts";

/** Maximum number of kinds of requests that a sentence names. */
const NAMED_MAX = 3;
/** A smaller share than 1 in 100 says less than the count beside it. */
export const SHARE_MIN = 0.01;
const NEARLY_ALL = 0.975;
const TENTH = 0.1;
/** Losses during this share of a run have no time of their own. */
const WHOLE_RUN = 0.9;
/** Shares that people say. Others are rounded to one of these. */
const SPOKEN = [
  ...[
    [1, 10],
    [1, 8],
    [1, 6],
    [1, 5],
    [1, 4],
    [3, 10],
    [1, 3],
    [2, 5],
    [1, 2],
    [3, 5],
    [2, 3],
    [7, 10],
  ],
  ...[
    [3, 4],
    [4, 5],
    [9, 10],
    [19, 20],
  ],
] as [number, number][];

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
      const limit = withText(finding.limitMs, (ms) => durationText(ms));
      const [slow, all] = pairOf(finding.count, finding.of);
      const answered = unansweredRequests(result, finding.step).value > 0 ? "answered " : "";
      return msg`${slow} of ${all} ${answered}${requestNoun(result, finding.step)} took over ${limit}.`;
    }
    case "reduced":
      return msg`${count(finding.count)} of ${count(finding.of)} ${requestNoun(result, finding.step)} were answered ${missingFeatureText(result, finding.step)}.`;
    case "late": {
      // Older results lack the number of all messages.
      const late = finding.of.value === 0 ? [count(finding.count)] : partOf(result, finding);
      const how = finding.isForGood
        ? ["never handled"]
        : msg`not handled within ${withText(finding.limitMs, (ms) => durationText(ms))}`;
      return capitaliseSentence(msg`${late} ${messages(result, finding.queue)} were ${how}.`);
    }
    case "unfinished":
      return msg`At the end, ${finding.what}.`;
    case "goals":
      return goals(result, finding);
    case "worstMinute":
      return msg`In the minute from ${withTimeText(result, finding.fromMs)} on, ${shareText(finding.share)} ${requestNoun(result, finding.step)} went unanswered.`;
    case "assumes":
      return msg`This assumes that ${needsTold(result, finding.needs, "has")}. ${keysSentence(finding.needs)}.`;
    case "beside":
      return msg`${{ name: finding.name }}: ${shareText(finding.share)} ${requestNoun(result, finding.step)} went unanswered.`;
    case "cause":
      return cause(result, finding);
    case "tooSmall":
      return msg`Cause: ${finding.what}. With ${moreText(finding)}, ${outcomeAndGoals(result, finding.enlarged, finding.goals)}`;
    case "during":
      return msg`At the time of ${finding.what}, ${count(finding.count)} ${harmClause(result, finding.harm)}.`;
    case "harmless":
      return msg`Hardly a cause: without ${joined(finding.what, " and ")}, ${sameText(result, finding)}.`;
    case "remedy":
      return remedy(result, finding);
    case "harmful": {
      const hint = finding.hint === undefined ? "" : ` ${capitalised(finding.hint)}.`;
      return msg`Do not use ${finding.what}. ${effectText(result, finding)}${hint}`;
    }
    case "notFound": {
      const runs = withText(finding.runs, (all) => (all === 1 ? "1 run" : `${all} runs`));
      return msg`No ${finding.question === "why" ? "cause" : "fix"} was found in ${runs} with changes.`;
    }
    case "tried":
      return [{ name: triedText(finding.changes, NAMED_MAX) }];
    case "certainty":
      return [
        `Other random numbers ${finding.isConfirmed ? `confirm ${finding.isOfCause ? "the cause" : "this"}` : "were not tried"}.`,
      ];
    case "moment":
      return joined([msg`${finding.at} ${finding.text}`, finding.detail].filter(({ length }) => length > 0));
    case "standby": {
      const part = { name: partLabel(result, finding.part) };
      return msg`Each change that was tried helps too little, or does other harm. Consider a standby for ${part} (not simulated).`;
    }
  }
}

/** "ten times as many", if the shortage has named the same size. */
function moreText({ what, more }: FindingOf<"tooSmall">): Sentence {
  const [, few, size] = /^too (few|little) (.+)$/.exec(plainText(what)) ?? [];
  return plainText(more) === `ten times the ${size}`
    ? [`ten times as ${few === "few" ? "many" : "much"}`]
    : more;
}

/** Changes may contain commas. */
export function triedText(changes: readonly string[], most: number): string {
  const shown = changes.length > most ? changes.slice(0, most - 1) : changes;
  const others = changes.length - shown.length;
  return `Tried: ${[...shown, ...(others > 0 ? [`and ${others} other changes`] : [])].join("; ")}.`;
}

/** "From 20:02:06 to 20:03:02, 9 in 10 requests went unanswered. In the whole run: 11,000 of 66,000." */
function unanswered(result: Result, finding: FindingOf<"unanswered">): Sentence {
  const { share, spells, steps, isOpenEnded, isOnAndOff } = finding;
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
    const which = isSmall ? "nearly all" : msg`mostly ${kinds(result, steps)} that failed`;
    return capitaliseSentence(
      msg`${all} requests went unanswered, ${which} after the traffic had ended at ${end}.`,
    );
  }
  const times = spells.map(({ fromMs, toMs }, i) => {
    const until = isOpenEnded && i === spells.length - 1 ? "the end" : withTimeText(result, toMs);
    return msg`${isOnAndOff ? "on and off " : ""}from ${withTimeText(result, fromMs)} to ${until}`;
  });
  const lastedMs = sum(spells, ({ fromMs, toMs }) => toMs.value - fromMs.value);
  if (isSmall && lastedMs >= WHOLE_RUN * (result.clock.toMs - result.clock.fromMs))
    return capitaliseSentence(msg`${all} requests went unanswered, spread over the whole run.`);
  if (isSmall)
    return capitaliseSentence(msg`${all} requests went unanswered, nearly all ${joined(times, " and ")}.`);
  const lost = (part: Pick<typeof finding, "share" | "steps">) =>
    msg`${shareText(part.share)} ${kinds(result, part.steps)} went unanswered`;
  const sentences = areAlike(finding)
    ? [msg`${joined(times, " and ")}, ${lost(finding)}.`]
    : spells.map((spell, i) => msg`${times[i] ?? []}, ${lost(spell)}.`);
  // A count beside a share is read as its count, so it has to say that it is another one.
  const isOfSome = stepsOf(result).some(
    (step) => result.totals[step].offered > 0 && spells.some((spell) => !spell.steps.includes(step)),
  );
  return msg`${joined(sentences.map(capitaliseSentence), " ")} In the whole run: ${all}${isOfSome ? " requests of all kinds" : ""}.`;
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

/** "9 in 10", "nearly all" */
export const shareText = (share: SourcedNumber) =>
  withText(share, (part) =>
    part >= NEARLY_ALL
      ? "nearly all"
      : part === 0
        ? "no"
        : part < TENTH
          ? `1 in ${roundWhole(1 / part)}`
          : tenthsText(part),
  );

/** A number from 10 to 100 as people say it: 12, 25, 40. */
const roundWhole = (whole: number): number => (whole < 15 ? Math.round(whole) : 5 * Math.round(whole / 5));

/** A share as people say it: "half of the", "2 in 3", "9 in 10". */
function tenthsText(share: number): string {
  const [part, whole] = SPOKEN.toSorted(
    ([a, b], [c, d]) => Math.abs(a / b - share) - Math.abs(c / d - share),
  )[0] ?? [1, 1];
  return `${part} in ${whole}`;
}

/** "browse and buy requests"; "requests" if these are all kinds, or too many to name. */
export function kinds(result: Result, steps: readonly Step[]): Sentence {
  const all = stepsOf(result).filter((step) => result.totals[step].offered > 0);
  if (steps.length === all.length && all.length > 1) return ["requests"];
  if (steps.length > NAMED_MAX) return ["requests"];
  const labels = steps.map((step) => requestNoun(result, step));
  const isPlain = labels.every((label) => label.at(-1) === " requests");
  const named = isPlain
    ? labels.map((label, i) => (i < labels.length - 1 ? label.slice(0, -1) : label))
    : labels;
  return named.flatMap((label, i) => (i === 0 ? label : [i === named.length - 1 ? " and " : ", ", ...label]));
}

/** Messages that never arrive are counted with the late ones. */
export const lateWords = (result: Result): string =>
  (hasPackets(result) ? result.money.missingCredits : sumAt(result, "books", "*", "missing").value) > 0
    ? "late or missing"
    : "late";

const messages = (result: Result, queue: string): Sentence =>
  hasPackets(result) ? ["payments"] : msg`messages of ${{ name: partLabel(result, queue) }}`;

function goals(result: Result, finding: FindingOf<"goals">): Sentence {
  const { missed, undecided, areClaims, of, busiest, peak, partly } = finding;
  const noun = areClaims ? "expectation" : "goal";
  const some = missed.length > 0 ? missed : undecided;
  if (some.length === 0)
    return msg`${metText(of, noun)}, at up to ${perSecond(peak)} ${requestNoun(result, busiest)} a second.${partly === undefined ? [] : msg` But ${partly}.`}`;
  const state = missed.length > 0 ? "missed" : "undecided";
  const parts = msg` (${withText(constant(some.length), String)} of ${withText(of, String)})`;
  return msg`${capitalised(noun)}${some.length === 1 ? "" : "s"} ${state}: ${{ name: listText(some) }}${of.value === 1 ? [] : parts}.${missed.length > 0 && undecided.length > 0 ? msg` Undecided: ${{ name: listText(undecided) }}.` : []}`;
}

/** "All 15 goals were met" */
export const metText = (of: SourcedNumber, noun: "goal" | "expectation") =>
  withText(of, (all) =>
    all === 1 ? `The ${noun} was met` : all === 2 ? `Both ${noun}s were met` : `All ${all} ${noun}s were met`,
  );

/** What changed requests would have gone through: "1,200 requests would have gone unanswered instead of 11,000". */
function outcome(result: Result, comparison: Comparison): Sentence {
  const { before, after, measure, only } = comparison;
  const [is, was] = pairOf(after, before);
  const about = comparison.isEstimate === true ? "about " : "";
  const counted = (noun: Sentence) =>
    msg`${after.value === 0 ? "no" : msg`${about}${is}`} ${inNumber(after, noun)}`;
  const which = only === undefined ? ["requests"] : kinds(result, only);
  const isNone = after.value === 0;
  switch (measure) {
    case "answered":
      return msg`${counted(which)} would have been answered instead of ${was}`;
    case "late":
      return msg`${counted(["messages"])} would have been ${lateWords(result)}${isNone ? [] : msg` instead of ${was}`}`;
    case "missing":
      return isNone
        ? msg`the ${was} lost messages would have arrived`
        : msg`${counted(["messages"])} would have been lost instead of ${was}`;
    case "slow":
      return msg`${counted(["answers"])} would have taken over ${withText(constant(LONG_MS), durationText)}${isNone ? msg`, where ${was} did` : msg` instead of ${was}`}`;
    case "unanswered":
      return isNone
        ? msg`all ${which} would have been answered`
        : msg`${counted(which)} would have gone unanswered instead of ${was}`;
  }
}

/** A noun in the plural, or in the singular after "1". */
function inNumber({ value }: SourcedNumber, noun: Sentence): Sentence {
  const last = noun.at(-1);
  return roundedCountText(value) === "1" && typeof last === "string" && last.endsWith("s")
    ? [...noun.slice(0, -1), last.slice(0, -1)]
    : noun;
}

/** The counts of two runs whose difference may be chance, or else the goals that both miss. */
function sameText(result: Result, { without, missed }: FindingOf<"harmless">): Sentence {
  if (missed.length > 0) return msg`${{ name: goalsText(missed) }} would have been missed, too`;
  return without.after.value === without.before.value
    ? ["as many requests would have gone unanswered"]
    : outcome(result, without);
}

/** "This meets the goal “up”." No sentence without a verdict. */
const verdict = (text: string): Sentence[] => (text === "" ? [] : [msg`This ${{ name: text }}.`]);

/** The outcome of a change, and the goals that it meets. If it alters no count, or only how many requests clients send, the goals are enough. */
function outcomeAndGoals(result: Result, comparison: Comparison, goals: readonly string[]): Sentence {
  const { effect, measure, after, worse } = comparison;
  const met = verdictText("cause", comparison, goals);
  const { clear, shaky } = byCertainty(goals, comparison);
  if (effect === "none" || (measure === "answered" && worse.length === 0 && goals.length > 0))
    return clear.length === goals.length
      ? msg`${{ name: goalsText(goals) }} would have been met.`
      : msg`the system ${{ name: met }}.`;
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  // Without any loss, nobody needs to hear that the only goals are met.
  // Of several changes, some may be needed only for a goal on latency.
  const isOfLatency = comparison.set.length > 1 && missed.some(({ unit }) => unit === "ms");
  const isObvious = after.value === 0 && goals.length === missed.length && !isOfLatency && shaky.length === 0;
  const meets = isObvious ? [] : verdict(met);
  return joined(
    [
      msg`${outcome(result, comparison)}.`,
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

function cause(result: Result, finding: FindingOf<"cause">): Sentence {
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
      ...contextText(result, finding),
    ],
    " ",
  );
}

/** What else the runs show about a cause. */
export function contextText(result: Result, { partner, overMs }: FindingOf<"cause">): Sentence[] {
  return [
    ...(partner === undefined ? [] : [msg`It did harm only together with ${partner}.`]),
    ...(overMs === undefined
      ? []
      : [msg`The fault ended at ${withTimeText(result, overMs)}, but the system did not recover.`]),
  ];
}

/** The effect with another seed that did not confirm it; no sentence if there is none. */
export function doubtText(comparison: Comparison): Sentence[] {
  const { doubt } = comparison;
  if (doubt === undefined) return [];
  const { before, after } = doubt;
  const difference = count(after.value > before.value ? minus(after, before) : minus(before, after));
  const effect =
    difference.value <= TENTH * Math.abs(savedBy(comparison))
      ? ["it made hardly any difference"]
      : savedBy({ ...comparison, ...doubt }) / savedBy(comparison) < 0
        ? msg`it was the other way round, by ${difference}`
        : msg`the difference was only ${difference}`;
  return [msg`With other random numbers, ${effect}.`];
}

/** "But more pay requests would have gone unanswered: 5,100 instead of 4,000." No sentence if no kind fares worse. */
export function worseText(
  result: Result,
  { worse, moreLate, measure }: Comparison,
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
  const [is, was] = moreLate === undefined ? [] : pairOf(moreLate.after, moreLate.before);
  const how = measure === "missing" ? "late" : lateWords(result);
  const late = is && was ? [msg`more messages would have been ${how}: ${is} instead of ${was}.`] : [];
  return [...each, ...late].map((one, i) => msg`${i === 0 ? word : "And"} ${one}`);
}

/** What else a reader has to know of a remedy: its condition, its price, and its limit. */
export function conditionsText({
  condition,
  cost,
  isForThisOnly,
  isGenerous,
  missed,
  degraded,
}: FindingOf<"remedy">): Sentence[] {
  const [some, all] = degraded === undefined ? [] : pairOf(degraded.count, degraded.of);
  return [
    ...(some && all ? [msg`${some} of ${all} requests would have got a degraded answer.`] : []),
    ...(condition === undefined ? [] : [msg`Only if ${{ name: condition }}.`]),
    ...(cost === undefined
      ? []
      : [msg`It costs ${withText(cost.amount, amountText)} ${{ name: cost.unit }} more.`]),
    ...(isGenerous && missed.length === 0 ? [["A smaller increase may be enough."]] : []),
    ...(isForThisOnly ? [["It helps less if the trouble is longer or worse."]] : []),
  ];
}

const remedy = (result: Result, finding: FindingOf<"remedy">): Sentence =>
  joined(
    [
      msg`What would help: ${finding.what}.`,
      effectText(result, finding),
      ...conditionsText(finding),
      ...doubtText(finding.changed),
    ],
    " ",
  );

/** "Then 1,200 requests would have gone unanswered instead of 11,000. This meets the goal “browsing”." */
export function effectText(result: Result, finding: FindingOf<"remedy"> | FindingOf<"harmful">): Sentence {
  const { changed, goals } = finding;
  const counts = (word: string) => [
    ...(changed.effect === "none" ? [] : [msg`${word} ${outcome(result, changed)}.`]),
    ...(changed.effect === "worse"
      ? []
      : worseText(result, changed, changed.effect === "none" ? word : "But")),
  ];
  if (finding.kind === "harmful")
    return joined(
      [...counts("With it,"), ...verdict(goals.length === 0 ? "" : `misses ${goalsText(goals)}`)],
      " ",
    );
  const verdicts = verdict(verdictText("remedy", changed, goals, finding.missed));
  return joined(
    changed.effect === "better" ? [...counts("Then"), ...verdicts] : [...verdicts, ...counts("But")],
    " ",
  );
}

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
      // The count is estimated from percentiles, so it may be too low.
      return msg`or more answers took over ${withText(constant(1000), durationText)}`;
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
      return msg`or more answers took over ${withText(constant(1000), durationText)}`;
  }
}

export const count = (number: SourcedNumber) => withText(number, roundedCountText);

/** Requests or messages, and how many there were in all. */
interface Part {
  readonly count: SourcedNumber;
  readonly of: SourcedNumber;
}

/** "11,000", or its order of magnitude if a coarse scale tells no more. */
const roughCount = ({ scale: { k } }: Result, { count: part, of }: Part) =>
  isRough(part.value, of.value, k) ? withText(part, magnitudeText) : count(part);

/** "11,000 of 66,000", "hundreds of thousands out of 3 billion" */
function partOf(result: Result, part: Part): Sentence {
  const some = roughCount(result, part);
  if (some.text === count(part.of).text)
    return joined(
      pairOf(part.count, part.of).map((one) => [one]),
      " of ",
    );
  return msg`${some}${/\d/.test(some.text) ? "" : " out"} of ${count(part.of)}`;
}

/** "11,000 requests", "hundreds of thousands of requests" */
export function several(result: Result, part: Part, noun: Sentence): Sentence {
  const many = roughCount(result, part);
  return msg`${many}${/\d/.test(many.text) ? " " : " of "}${noun}`;
}

/** A number of requests a second, which may be small. */
export const perSecond = (number: SourcedNumber) =>
  withText(number, (value) => (value < 10 ? countText(value, 2) : roundedCountText(value)));

/** Two counts, with all digits if two digits do not distinguish them. */
export function pairOf(a: SourcedNumber, b: SourcedNumber) {
  const isSame = a.value !== b.value && roundedCountText(a.value) === roundedCountText(b.value);
  const text = isSame ? (value: number) => wholeText(Math.round(value)) : roundedCountText;
  return [withText(a, text), withText(b, text)] as const;
}
