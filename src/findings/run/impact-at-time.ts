import { groups, sum } from "d3-array";
import { ownerOf } from "../../result/component-id.ts";
import { REPORTED_MIN, WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { durationText } from "../../result/number-text.ts";
import { routeOfLine } from "../../result/resolved.ts";
import type { FaultHarm, Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import {
  constant,
  joined,
  minus,
  msg,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { partLabel, requestNoun } from "../first-screen/words.ts";
import { present } from "../form/cells.ts";
import { requests, windowAt } from "../moments/moment.ts";
import { inNumber, lateWords } from "./count-text.ts";

/** The user was told to come back later, got no answer, or was never shown the packet of a group. */
type Outcome = "postponed" | "unanswered" | "unseen";

/** A part of a fault's impact. It has several outcomes only if the run cannot tell them apart. */
export interface OutcomeCount {
  readonly outcomes: readonly Outcome[];
  readonly count: SourcedNumber;
}

/** What users suffered while a group of faults lasted, as the run counted it. */
export interface HarmAtTime {
  readonly count: SourcedNumber;
  readonly harm: FaultHarm;
  /** The index of the incident with `harm`. */
  readonly place: number;
  /** The member of the incident that holds the harm. */
  readonly member: "harm" | "unanswered";
  /** What became of the requests, if the count is of those that met the broken part. Other counts are taken from the totals of the run. */
  readonly parts?: readonly OutcomeCount[];
  /** If the count is of all errors because the fault has spread: the other outcomes at the broken part. */
  readonly beside?: readonly OutcomeCount[];
}

/** When the fault at this index ended, or a rolling update had replaced all servers; undefined if that was not within the run. */
export function endOfFault(result: Result, place: number): SourcedNumber | undefined {
  const { untilMs = null, updatedAfterMs } = result.incidents?.[place] ?? {};
  const at = (name: string) => sumAt(result, "incidents", place, name);
  if (updatedAfterMs != null) return plus(at("atMs"), at("updatedAfterMs"));
  return untilMs === null ? undefined : at("untilMs");
}

/** A share of a count that is worth a word. */
const NOTABLE = 0.1;

/** Undefined if nobody suffered, and in results of earlier versions. */
export function harmAtTimeOf(result: Result, { places, atMs }: FaultGroup): HarmAtTime | undefined {
  const all = places.flatMap((place) => {
    const member: HarmAtTime["member"] = isLateAnyway(result, place) ? "unanswered" : "harm";
    const { [member]: harm, part } = result.incidents?.[place] ?? {};
    // Nobody waits for the messages of a queue, so slow answers at the time of its fault have another cause.
    const isApart = harm?.kind === "slow" && result.books?.[part ?? ""] !== undefined;
    return harm === undefined || harm.count === 0 || isApart ? [] : [{ place, member, harm }];
  });
  const ranked = all.toSorted((a, b) => b.harm.count - a.harm.count);
  const [worst] = ranked;
  if (worst === undefined || isOfLaterFault(result, atMs, worst.harm)) return undefined;
  const { kind } = worst.harm;
  // The counts of different sets or routes add up. Others count the same requests.
  const own = ranked
    .filter(({ place, harm }) =>
      harm.hasSpread ? worst.harm.hasSpread : isOfBrokenPart(result, place, harm),
    )
    .filter(
      ({ place }, i, others) => others.findIndex((other) => isSameBlast(result, other.place, place)) === i,
    );
  const isOwn = isOfBrokenPart(result, worst.place, worst.harm);
  const some = isOwn ? own : [worst];
  const count = some
    .map(({ place, member }) => sumAt(result, "incidents", place, member, "count"))
    .reduce(plus);
  // At a coarse scale, a few simulated requests may be chance, and so may a few slow answers.
  const isFew = (result.scale.k > 1 || kind === "slow") && count.value < REPORTED_MIN * result.scale.k;
  if (isFew) return undefined;
  const others =
    kind === "unanswered" && !hasPackets(result) ? minus(lostDuring(result, worst.harm), count) : undefined;
  // In the midst of another outage, a rare kind of requests may fare a little worse by chance.
  if (others !== undefined && count.value < REPORTED_MIN && count.value < NOTABLE * others.value)
    return undefined;
  return {
    count,
    harm: worst.harm,
    place: worst.place,
    member: worst.member,
    ...(isOwn && {
      parts: summed(some.flatMap(({ place, member }) => outcomeCounts(result, place, member))),
    }),
    ...(worst.harm.hasSpread && { beside: summed(own.flatMap(({ place }) => besideErrors(result, place))) }),
  };
}

/** Whether the faults at two indexes count the same requests at their broken part: they hit one set or route at one instant. */
export function isSameBlast(result: Result, place: number, otherPlace: number): boolean {
  const [one, other] = [place, otherPlace].map((index) => {
    const { atMs, part = "" } = result.incidents?.[index] ?? {};
    return { atMs, broken: routeOfLine(result, part)?.id ?? ownerOf(part) };
  });
  return one?.atMs === other?.atMs && one?.broken === other?.broken;
}

/** Whether a fault's late messages are nearly as many in a run without all the faults that count them. */
function isLateAnyway({ incidents = [], reruns = [], books }: Result, place: number): boolean {
  const { kind, of: queue = "", count = 0 } = incidents[place]?.harm ?? {};
  if (kind !== "late") return false;
  const { late = 0, missing = 0 } = books?.[queue] ?? {};
  const blamed = incidents.flatMap(({ harm }, i) => (harm?.kind === kind && harm.of === queue ? i : []));
  return reruns.some(
    (rerun) =>
      blamed.every((i) => rerun.without.includes(i)) &&
      late + missing - (rerun.late[queue] ?? 0) <= NOTABLE * count,
  );
}

/** Whether a harm counts the requests that met a broken set or line. The gala does so if other requests show what is usual. */
export function isOfBrokenPart(result: Result, place: number, { kind, of, hasSpread }: FaultHarm): boolean {
  if (hasSpread) return false;
  const isCompared = (result.incidents?.[place]?.blast?.outside.requests ?? 0) > 0;
  return kind === "putOff" || (kind === "unanswered" && of === undefined && hasPackets(result) && isCompared);
}

/** The outcomes at a broken set or line that are no errors. */
function besideErrors(result: Result, place: number): OutcomeCount[] {
  const all: OutcomeCount[] = [
    { outcomes: ["postponed"], count: sumAt(result, "incidents", place, "blast", "inside", "later") },
    { outcomes: ["unseen"], count: sumAt(result, "incidents", place, "touched", "membersUnseen") },
  ];
  return all.filter(({ count }) => count.value > 0);
}

/** Divides such a harm by outcome. Its kind tells only the most frequent one. */
export function outcomeCounts(result: Result, place: number, member: "harm" | "unanswered"): OutcomeCount[] {
  const counted = (...path: string[]) => sumAt(result, "incidents", place, ...path);
  const count = counted(member, "count");
  const others = besideErrors(result, place);
  const only = others.find((other) => other.count.value === count.value);
  if (only !== undefined) return [{ ...only, count }];
  // The harm of a line ends when traffic is rerouted. The counts by outcome go on, so they may include the impact of later faults.
  const errors = plus(counted("blast", "inside", "failed"), counted("blast", "inside", "refused"));
  const excess = errors.value + sum(others, (other) => other.count.value) - count.value;
  const rest = others.reduce((left, other) => minus(left, other.count), count);
  const parts = present<OutcomeCount>([
    rest.value !== 0 && { outcomes: ["unanswered"], count: rest },
    ...others,
  ]);
  return others.length === 0 || parts.every((part) => excess <= NOTABLE * part.count.value)
    ? parts
    : [{ outcomes: ["unanswered", ...others.flatMap(({ outcomes }) => outcomes)], count }];
}

/** Adds up the parts that have the same outcomes. */
const summed = (parts: readonly OutcomeCount[]): OutcomeCount[] =>
  groups(parts, ({ outcomes }) => outcomes.join()).map(([, same]) => ({
    outcomes: same[0]?.outcomes ?? [],
    count: same.map(({ count }) => count).reduce(plus),
  }));

/** A fault has done no harm if nearly all harm of its time began only when a later fault came, which counts them, too. */
function isOfLaterFault(
  result: Result,
  sinceMs: number,
  { kind, of, count, counts, fromMs, windowMs }: FaultHarm,
): boolean {
  const lostBefore = (ms: number) => sum(counts.slice(0, Math.max(0, Math.floor((ms - fromMs) / windowMs))));
  return (
    !hasPackets(result) &&
    (result.incidents ?? []).some(
      ({ atMs, harm }) =>
        atMs >= sinceMs + WINDOW_MS &&
        harm?.kind === kind &&
        harm.of === of &&
        harm.count >= (1 - 2 * NOTABLE) * count &&
        lostBefore(atMs) <= NOTABLE * count,
    )
  );
}

/** Unanswered requests of all kinds in the windows of a harm. */
function lostDuring(result: Result, { fromMs, windowMs, counts }: FaultHarm): SourcedNumber {
  const span = [windowAt(result, fromMs), windowAt(result, fromMs + counts.length * windowMs)] as const;
  return requests(result, span, "refused", "failed");
}

export const messagesOf = (result: Result, queue: string): Sentence =>
  hasPackets(result) ? ["payments"] : msg`messages in “${{ name: partLabel(result, queue) }}”`;

/** The limit of a slow answer in the harm of a fault [ms]. */
export const SLOW_MS = 1000;
/** The age from which the series `oldReads` counts a read [ms]. */
const OLD_MS = 1000;

const slowText = (step: string): Sentence =>
  msg`${step === "" ? [] : msg`${{ name: step }} `}responses slower than ${withText(constant(SLOW_MS), durationText)}`;

export const UNSEEN_LABEL = "group members never shown a shared red packet";

/** A count of a fault's impact, with the words that follow it. */
export interface LabelledCount {
  readonly kind: FaultHarm["kind"] | "unseen";
  readonly count: SourcedNumber;
  readonly what: Sentence;
}

const OUTCOMES: Readonly<
  Record<Outcome, { kind: LabelledCount["kind"]; label: (count: SourcedNumber) => Sentence }>
> = {
  unanswered: { kind: "unanswered", label: (count) => inNumber(count, ["errors"]) },
  postponed: {
    kind: "putOff",
    label: (count) => msg`${inNumber(count, ["requests"])} postponed (users told to try later)`,
  },
  unseen: { kind: "unseen", label: () => [UNSEEN_LABEL] },
};

/** A harm as one count for each outcome. */
export function labelledCounts(result: Result, found: HarmAtTime): LabelledCount[] {
  if (found.parts === undefined)
    return [{ kind: found.harm.kind, count: found.count, what: harmText(result, found) }];
  return found.parts.map(({ outcomes, count }) => ({
    kind: OUTCOMES[outcomes[0] ?? "unanswered"].kind,
    count,
    what: joined(
      outcomes.map((outcome) => OUTCOMES[outcome].label(count)),
      " or ",
    ),
  }));
}

/** The label of a harm without parts: "payments late", "errors in browse requests" */
function harmText(result: Result, { count, harm }: HarmAtTime): Sentence {
  const { kind, of = "" } = harm;
  switch (kind) {
    case "unanswered":
    case "putOff":
      return msg`${inNumber(count, ["errors"])}${of === "" ? [] : msg` in ${requestNoun(result, of as Step)}`}`;
    case "late":
      return msg`${messagesOf(result, of)} ${lateWords(result)}`;
    case "again":
      return msg`${inNumber(count, ["attempts"])} found no access server`;
    case "stale":
      return msg`${inNumber(count, ["reads"])} got data over ${withText(constant(OLD_MS), durationText)} old`;
    case "slow":
      return slowText(of);
  }
}
