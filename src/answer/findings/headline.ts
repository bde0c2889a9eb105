import { min } from "d3-array";
import { isLatenessAllowed, lateMessageCount } from "../../result/late-messages.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { LOSS_SHARES } from "../../result/losses.ts";
import {
  capitaliseSentence,
  constant,
  joined,
  minus,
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
import { numberWord } from "../../result/people-text.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { aloneText, partlyMet } from "../first/alone-text.ts";
import { faultGroupsOf } from "../first/fault-groups.ts";
import { partLabel, requestNoun } from "../first/words.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { smallestOf } from "./causes/context.ts";
import { clauseOf } from "./causes/fault-names.ts";
import { stillDegradedText } from "./caveat.ts";
import { unluckyRunsText } from "./chance-text.ts";
import { type Comparison, harmIn, type Measure, savedBy } from "./comparison.ts";
import {
  count,
  inNumber,
  kinds,
  lateWords,
  nearlyAllText,
  pairOf,
  SHARE_MIN,
  several,
  shareText,
} from "./count-text.ts";
import { unfinishedUpdateText } from "./cut-off.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { areAlike, wasWere } from "./finding-text.ts";
import { findingsOf } from "./findings.ts";
import { metText } from "./goals-text.ts";
import { idleFaultText } from "./idle-fault.ts";
import { endOfRushes } from "./outlasted.ts";
import { saturatedPartsText } from "./saturated-at-end.ts";
import { standstillText } from "./standstill.ts";
import { goalsText } from "./verdict-text.ts";

/** A headline that a person would say aloud has at most this many words. */
const WORDS_MAX = 14;
/** A cause that did less than this share of the harm is not among the main ones. */
const MINOR = 0.1;
/** The main causes together did at least this share of the harm. */
const MOST = 0.6;
/** A cause that did less than this share of the harm did only most of it. */
const ALL = 0.9;
/** A headline says how many requests a second a system with several faults answered, if they are at least this many. */
const IMPRESSIVE = 10_000;

/**
 * The headline of a page: what happened, in at most 14 words. It names causes only if runs without them have shown that they did most of the harm.
 */
export function headline(result: Result): Sentence {
  const findings = findingsOf(result, ["what", "why"]);
  const goals = findings.find(({ kind }) => kind === "goals") as FindingOf<"goals"> | undefined;
  const [first] = findings.filter(({ kind }) => kind !== "goals");
  if (first === undefined) return ["There were no requests"];
  // Goals with the weight of a harm were met.
  const isMet = goals !== undefined && goals.weight > 0 && goals.undecided.length === 0;
  const happened =
    first.kind === "noVerdict"
      ? happenedIn(result, first)
      : isMet
        ? goalsMet(result, goals)
        : (nearlyAll(result, findings) ?? happenedIn(result, first));
  const explained = isMet ? [] : causesOf(result, findings, first);
  // Behind "after" and a fault, a duration would read as that of the fault.
  const isAfterFault = findings.some((one) => one.kind === "cause" && one.afterMs !== undefined);
  const ofCauses =
    isAfterFault || isOnlyPartOfHarm(result, findings, first) ? happened.slice(-1) : happened.slice(0, 2);
  const versions = [
    ...explained.flatMap((cause) => ofCauses.map((what) => msg`${cause}${what}`)),
    ...happened,
  ];
  const fitting = versions.find((version) => wordsIn(version) <= WORDS_MAX);
  return capitaliseSentence(fitting ?? versions.at(-1) ?? []);
}

/** A fault that began after an outage is no cause of that outage, but only of the total. */
function isOnlyPartOfHarm({ incidents = [] }: Result, findings: readonly Finding[], first: Finding): boolean {
  const endMs =
    first.kind === "unanswered" && !first.isOpenEnded ? first.spells.at(-1)?.toMs.value : undefined;
  const isLater = (place: number) => endMs !== undefined && (incidents[place]?.atMs ?? 0) >= endMs;
  return findings.some((one) => one.kind === "cause" && one.rest === undefined && one.faults.some(isLater));
}

const wordsIn = (text: Sentence): number => plainText(text).split(/\s+/).length;

/** If hardly any request went unanswered, that, and the largest other harm. */
function nearlyAll(result: Result, findings: readonly Finding[]): Sentence[] | undefined {
  const lost = findings.find((finding) => finding.kind === "unanswered");
  if (lost?.kind === "unanswered" && lost.count.value >= LOSS_SHARES.few * lost.of.value) return undefined;
  const [all = []] = requestsAnswered(
    sumAt(result, "totals", "*", "offered"),
    unansweredRequests(result).value > 0,
  );
  const other = findings.find(({ kind }) => kind === "late" || kind === "twice" || kind === "slow");
  const harm = other === undefined ? otherHarm(result, findings) : happenedIn(result, other);
  return [
    ...harm.map((one) => msg`${all}, but ${one}`),
    ...harm.map((one) => msg`nearly all requests were answered, but ${one}`),
    all,
  ];
}

/** A missed or undecided goal, or a kind of requests that would miss one, in versions from exact to short. Otherwise, good news would read as a pass. */
function otherHarm(result: Result, findings: readonly Finding[]): Sentence[] {
  const {
    missed = [],
    undecided = [],
    areClaims,
  } = findings.find((finding) => finding.kind === "goals") ?? {};
  if (areClaims) return [];
  if (missed.length > 0) {
    const were = missed.length === 1 ? "was" : "were";
    return [msg`${{ name: goalsText(missed) }} ${were} missed`, msg`not all goals were met`];
  }
  const alone = partlyMet(result);
  if (alone !== undefined) return [aloneText(result, alone)];
  const open = [
    msg`${{ name: goalsText(undecided) }} ${undecided.length === 1 ? "is" : "are"} undecided`,
    msg`not all goals have a verdict`,
  ];
  return [...saturation(result), ...(undecided.length > 0 ? open : [])];
}

/** An overload that the end of the run has cut off, in versions from exact to short. */
function saturation(result: Result): Sentence[] {
  const parts = saturatedPartsText(result);
  return parts === undefined ? [] : [msg`${parts} at the end`, ["a part was saturated at the end"]];
}

const requestsAnswered = (of: SourcedNumber, isNearly: boolean): Sentence[] => [
  isNearly
    ? msg`nearly all of ${count(of)} requests were answered`
    : msg`all ${count(of)} requests were answered`,
];

/** What happened, in versions from exact to short. */
function happenedIn(result: Result, finding: Finding): Sentence[] {
  switch (finding.kind) {
    case "noVerdict":
      return [
        finding.why,
        [
          result.goals?.some(
            ({ unsettled }) => unsettled !== undefined && plainText(finding.why).includes(unsettled),
          )
            ? "No verdict, because a longer run may fare worse"
            : "There is no verdict",
        ],
      ];
    case "unanswered": {
      const { share, steps, spells } = finding;
      const all = msg`${several(result, finding, ["requests"])} went unanswered`;
      if (
        share.value < SHARE_MIN ||
        finding.count.value < REPORTED_MIN ||
        // Calm times between several outages would dilute the share.
        finding.isOnAndOff ||
        finding.peak !== undefined ||
        spells.some(({ fromMs }) => fromMs.value >= result.clock.toMs) ||
        !areAlike(finding)
      )
        return [all];
      // Without its time, the share would be read as that of the whole run.
      const some = finding.isStandstill
        ? msg`hardly any ${kinds(result, steps)} were answered`
        : msg`${shareText(share)} ${kinds(result, steps)} went unanswered`;
      const lasted = spells.map(({ fromMs, toMs }) => minus(toMs, fromMs)).reduce(plus);
      // A duration would say that it is over.
      const [first, ...later] = spells;
      if (finding.isOpenEnded && first !== undefined && later.length === 0)
        return [msg`from ${withTimeText(result, first.fromMs)} on, ${some}`, all];
      return [msg`for ${withText(lasted, spokenDuration)}${later.length > 0 ? " in all" : ""}, ${some}`, all];
    }
    case "late": {
      const how = finding.isNeverHandled ? "never handled" : lateWords(result);
      const all = lateMessageCount(result);
      return hasPackets(result)
        ? [msg`${count(finding.count)} payments came late`]
        : [
            msg`${count(finding.count)} ${inNumber(finding.count, ["messages"])} in the queue ${{ name: partLabel(result, finding.queue) }} ${wasWere(finding.count)} ${how}`,
            msg`${count(all)} ${inNumber(all, ["messages"])} ${wasWere(all)} ${all.value === finding.count.value ? how : lateWords(result)}`,
          ];
    }
    case "twice":
      return [msg`${count(finding.count)} messages were handled twice`];
    case "slow": {
      const took = msg`took over ${withText(finding.limitMs, (ms) => durationText(ms))}`;
      const slow = nearlyAllText(finding) ?? pairOf(finding.count, finding.of)[0];
      return [msg`${slow} ${requestNoun(result, finding.step)} ${took}`, msg`${slow} requests ${took}`];
    }
    case "answered":
      return requestsAnswered(finding.of, finding.fewerThan !== undefined);
    default:
      return [msg`nearly all requests were answered`];
  }
}

/** "Provider was slow, but both goals were met", "Five faults at 14 million shakes a second, and all 15 goals were met" */
function goalsMet(result: Result, { of, peak, busiest }: FindingOf<"goals">): Sentence[] {
  const groups = faultGroupsOf(result);
  const met = withText(of, () => lowerFirst(metText(of, "goal").text));
  if (result.missedByChance !== undefined)
    return [msg`${met} this time, but ${unluckyRunsText(result)} missed ${of.value === 1 ? "it" : "one"}`];
  const [first] = groups;
  if (first === undefined) {
    const isMostlyLate = 2 * lateMessageCount(result).value > sumAt(result, "books", "*", "owed").value;
    if (isMostlyLate && !hasPackets(result) && !isLatenessAllowed(result))
      return [msg`${met}, but most messages were ${lateWords(result)}`];
    const isNearly = unansweredRequests(result).value > 0;
    const all = sumAt(result, "totals", "*", "offered");
    const isDegraded =
      !hasPackets(result) &&
      sumAt(result, "totals", "*", "answered", "degraded").value > LOSS_SHARES.most * all.value;
    const most = sumAt(result, "totals", "*", "answered", "full").value === 0 ? "all" : "most";
    if (isDegraded) return [msg`${met}, but ${most} answers were degraded`];
    return [...saturation(result).map((one) => msg`${met}, but ${one}`), ...requestsAnswered(all, isNearly)];
  }
  const untested = idleFaultText(result) ?? unfinishedUpdateText(result);
  if (untested !== undefined) return [msg`${met}, but ${untested}`, untested];
  if (blockedThreadsText(result)) return [msg`${met}, but threads were still blocked at the end`];
  if (standstillText(result)) return [msg`${met}, but for a while no answers came`];
  if (stillDegradedText(result)) return [msg`${met}, but answers were still degraded at the end`];
  const clause = clauseOf(result, first);
  if (groups.length === 1)
    return [
      clause === undefined ? msg`despite ${{ name: first.called }}, ${met}` : msg`${clause}, but ${met}`,
      [met],
    ];
  const some = msg`${withText(constant(groups.length), numberWord)} faults`;
  const load = msg`${count(peak)} ${kinds(result, busiest)} a second`;
  return [
    ...(peak.value >= IMPRESSIVE ? [msg`${some} at ${load}, and ${met}`] : []),
    msg`${some}, and ${met}`,
    [met],
  ];
}

/** Measures by which a cause of this harm is proven. */
const measuresOf = ({ kind }: Finding): readonly Measure[] =>
  kind === "late" || kind === "slow" || kind === "twice"
    ? [kind]
    : kind === "unanswered"
      ? ["unanswered", "answered"]
      : [];

/** The main causes as the beginning of a headline: one, or two. With more of them, none is named. */
function causesOf(result: Result, findings: readonly Finding[], happened: Finding): Sentence[] {
  // Clients that wait get more answers from a faster system, whatever made their requests fail.
  const hasCauseOfLosses = findings.some(
    (one) => one.kind === "cause" && one.without.measure === "unanswered" && one.without.after.value === 0,
  );
  const measures = measuresOf(happened).filter((measure) => measure !== "answered" || !hasCauseOfLosses);
  const isProof = ({ measure, limit }: Comparison) =>
    measures.includes(measure) && (happened.kind !== "slow" || limit?.id === happened.id);
  const small = findings.find(
    (one) =>
      (one.kind === "tooSmall" && isProof(one.enlarged)) || (one.kind === "cause" && isProof(one.without)),
  );
  if (small?.kind === "tooSmall")
    return becauseOf(small.what, savedBy(small.enlarged) / harmIn(small.enlarged));
  const all = findings.flatMap((finding) =>
    finding.kind === "cause" && isProof(finding.without) ? [finding] : [],
  );
  // A cause may be proven by one kind of requests only.
  const harm = ({ without }: FindingOf<"cause">) =>
    happened.kind === "unanswered" && without.measure === "unanswered"
      ? happened.count.value
      : harmIn(without);
  const major = all.filter(
    (cause) =>
      !cause.isAmbiguous && cause.shortage === undefined && savedBy(cause.without) >= MINOR * harm(cause),
  );
  // A goal may need a run without two causes that are named already.
  const smallest = smallestOf(major);
  // Retries only prolong what a fault has begun.
  const hasTrigger = smallest.some((one) => one.faults.length > 0 && savedBy(one.without) >= ALL * harm(one));
  const main = smallest.filter(
    ({ without }) => !hasTrigger || !without.set.every((set) => set.endsWith(".retries=0")),
  );
  const [first, second, ...others] = main;
  const saved = main.reduce((sum, { without }) => sum + savedBy(without), 0);
  if (first === undefined || others.length > 0 || saved < MOST * harm(first)) return [];
  // The rest of the harm may be that of the requests which were left out.
  const isAll =
    first.faults.length === 0 &&
    first.without.after.value === 0 &&
    first.without.set.every((set) => set.startsWith("traffic."));
  if (second === undefined) {
    // The page also counts the harm of another fault, so its reader sees two numbers.
    const hasOther = all.some(({ faults }) => faults.some((place) => !first.faults.includes(place)));
    const most = hasOther && first.without.after.value >= REPORTED_MIN * result.scale.k ? MOST : 1;
    return causeText(result, first, Math.min(most, isAll ? 1 : saved / harm(first)));
  }
  const clauses = main.flatMap(({ happened }) => (happened === undefined ? [] : [happened]));
  const parts = hitParts(
    result,
    main.flatMap(({ faults }) => faults),
  );
  const areFaults = main.every(({ faults }) => faults.length > 0);
  const areTwo = areFaults && !main.some(({ isList }) => isList);
  const beganMs =
    min(
      main.flatMap(({ faults }) => faults),
      (place) => result.incidents?.[place]?.atMs,
    ) ?? 0;
  const hasRush = main.some(
    ({ what, hasPartner, without }) =>
      hasPartner &&
      plainText(what).startsWith("the burst ") &&
      beganMs < (endOfRushes(result, without.set)?.value ?? Number.POSITIVE_INFINITY),
  );
  return [
    ...(hasRush ? clauses.map((clause) => msg`${clause} in a rush: `) : []),
    ...(clauses.length === main.length ? [msg`${joined(clauses, " and ")}: `] : []),
    ...(areFaults && parts.length === 2 ? [troubleWith(parts)] : []),
    ...(areTwo ? [msg`${faultGroupsOf(result).length > 2 ? "mainly " : ""}two faults: `] : []),
  ];
}

/** A single cause as the beginning of a headline. Of two faults, both parts are named. */
function causeText(
  result: Result,
  { faults, happened, what, afterMs }: FindingOf<"cause">,
  share: number,
): Sentence[] {
  const parts = hitParts(result, faults);
  if (parts.length === 2) return [troubleWith(parts)];
  if (happened === undefined) return becauseOf(what, share);
  if (afterMs !== undefined) return [msg`after ${happened}, `];
  return [share < ALL ? msg`mostly because ${happened}, ` : msg`${happened}: `];
}

/** @param share the share of the harm that it did */
const becauseOf = (what: Sentence, share: number): Sentence[] =>
  share >= MOST ? [msg`${share < ALL ? "mostly " : ""}because of ${what}, `] : [];

const troubleWith = (parts: readonly Sentence[]): Sentence => msg`trouble with ${joined(parts, " and ")}: `;

/** The names of the parts that faults hit. */
const hitParts = (result: Result, faults: readonly number[]): Sentence[] =>
  [...new Set(faults.flatMap((at) => result.incidents?.[at]?.part ?? []))]
    // After "calls from a to b", another name would read as a third end.
    .sort((a, b) => Number(a.includes(" > ")) - Number(b.includes(" > ")))
    .map((part) => [{ name: `${part.includes(" > ") ? "calls from " : ""}${partLabel(result, part)}` }]);

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** "40 seconds", "a minute", "12 minutes", "3 hours" */
function spokenDuration(durationMs: number): string {
  const [size, one, many] = UNITS.find(([unit]) => durationMs >= NEARLY_ONE * unit) ?? UNITS[2];
  const number = Math.max(1, Math.round(durationMs / size));
  if (Math.abs(durationMs / size - 1.5) <= 0.1 && size > 1000) return `${one} and a half`;
  if (number === 2 && durationMs < NEARLY_TWO * size && size > 1000) return `nearly 2 ${many}`;
  return number === 1 && durationMs <= size / NEARLY_ONE
    ? one
    : number === 1
      ? `over ${one}`
      : `${number} ${many}`;
}

/** A minute is said from this share of it on. */
const NEARLY_ONE = 0.88;
/** Two minutes are said from this number of minutes on. */
const NEARLY_TWO = 1.8;
const UNITS = [
  [3_600_000, "an hour", "hours"],
  [60_000, "a minute", "minutes"],
  [1000, "a second", "seconds"],
] as const;
