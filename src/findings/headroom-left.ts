import { countText, percentText } from "../result/number-text.ts";
import { type Headroom, hasNoHeadroom, headroomByPart, headroomFactor } from "../result/parts/headroom.ts";
import { kindText } from "../result/parts/kinds.ts";
import type { PartLoad } from "../result/parts/part-loads.ts";
import { isGrowing } from "../result/parts/stuck-queues.ts";
import { wholeIn } from "../result/parts/whole.ts";
import type { Result } from "../result/result.ts";
import { hasPackets } from "../result/steps.ts";
import {
  constant,
  dividedBy,
  type FormattedNumber,
  joined,
  minus,
  msg,
  type Sentence,
  sumAt,
  withText,
} from "../result/text/message.ts";
import { judgementOf } from "./judgement.ts";

/** The headroom of the whole system, in words. */
interface RoomLeft {
  /** "None", "At most 15 % more load". */
  readonly short: Sentence;
  /** The limiting part, and the headroom without faults. */
  readonly why: Sentence;
  /** Whether it is an estimate that a search would refine. */
  readonly isEstimate: boolean;
}

/** The smallest headroom of any part, with the run's faults. None if a goal is missed. */
export function smallestHeadroom(result: Result): RoomLeft {
  const inAll = headroomByPart(result);
  const whole = withoutFaults(result);
  const [fullest] = inAll;
  if (fullest === undefined)
    return { short: ["No data"], why: ["no component had any load"], isEstimate: false };
  const growing = inAll.find((part) => part.load.kind.mayLag !== undefined && isGrowing(result, part));
  if (growing !== undefined && holds(result))
    return {
      short: ["None"],
      why: msg`the backlog of ${{ name: growing.load.name }} still grows at the end`,
      isEstimate: false,
    };
  if (!holds(result)) {
    const why = msg`${result.goals?.some(({ isKept }) => isKept === false) ? "a budget is already missed" : "users are already affected"} at the current load; busiest component: ${partText(fullest)}, ${busyText(result, fullest)}`;
    return { short: ["None"], why, isEstimate: false };
  }
  // If parts of a kind were saturated during faults and all goals were met, that does not limit the kind.
  const tolerated = new Set(inAll.filter(hasNoHeadroom).map(({ load }) => load.kind));
  const limits = inAll.map(
    (part) => (tolerated.has(part.load.kind) && whole.find(({ load }) => isSame(load, part.load))) || part,
  );
  const least = limits.reduce((a, b) => (headroomFactor(b) < headroomFactor(a) ? b : a));
  const why = [msg`limited by ${partText(least)}, ${busyText(result, least)}`];
  const [first] = whole;
  // Between faults, a queue has more headroom merely because the time is shorter.
  const isOfQueue =
    first?.load.kind.mayLag !== undefined && !result.incidents?.some(({ part }) => part === first.load.part);
  if (first !== undefined && !isOfQueue && headroomFactor(first) > MORE * headroomFactor(least))
    why.push(msg`without the faults, ${roomTold(first)} load`);
  // Goals may allow late messages, so a queue sets no upper bound.
  const isOfLateness = least.load.kind.mayLag !== undefined && !hasPackets(result);
  return {
    short: hasNoHeadroom(least)
      ? ["None"]
      : isOfLateness
        ? msg`${roomTold(least)} load until messages are late`
        : msg`At most ${roomTold(least)} load`,
    why: joined(why),
    isEstimate: true,
  };
}

const isSame = (a: PartLoad, b: PartLoad): boolean => a.kind === b.kind && a.part === b.part;

/** Minimum ratio of two headrooms that differ. */
const MORE = 1.03;

/** Whether all goals were met, or without goals, nearly all requests answered. */
function holds(result: Result): boolean {
  const { tone, doubt } = judgementOf(result);
  const { goals = [] } = result;
  if (doubt !== undefined) return true;
  return goals.length > 0 ? tone !== "bad" && goals.every(({ isKept }) => isKept !== false) : tone === "good";
}

/** Headroom while no fault was active. Empty if there was no fault, or always one. */
function withoutFaults(result: Result): Headroom[] {
  const isWhole = wholeIn(result);
  const isBroken = result.timeline.some(({ kind }) => kind === "fault");
  return isBroken && isWhole !== undefined ? headroomByPart(result, isWhole) : [];
}

/** "provider (external service, connections)" */
const partText = ({ load: { kind, part } }: Headroom): Sentence => msg`${{ name: part }} (${kindText(kind)})`;

/** "94.5 % busy". A part that rejects requests shows that share instead, because it is never busy all the time. */
function busyText(result: Result, part: Headroom): Sentence {
  const { full, load, lost, lostIn } = part;
  const { family, lost: rejecting, mayLag } = load.kind;
  const share = withText(full, (value) => percentText(mayLag === undefined ? Math.min(1, value) : value));
  const busy =
    mayLag === undefined
      ? msg`${share} busy`
      : full.value > 1
        ? [withText(full, () => "more work than it can do in time")]
        : msg`${share} of the work that it can do in time`;
  if (lost === 0) return busy;
  const away = sumAt(result, "series", "parts", family, load.part, rejecting?.metric ?? "", lostIn);
  const turnedAway = msg`${withText(away, percentText)} ${rejecting?.verb ?? "refused"}`;
  return hasNoHeadroom(part) ? turnedAway : joined([busy, turnedAway], ", ");
}

/** "6.4 % more", "12 times as much": a part's headroom, with two digits. */
function roomTold(part: Headroom): FormattedNumber {
  const asMuch = dividedBy(constant(1), part.full);
  return asMuch.value >= 3
    ? withText(asMuch, (value) => `${countText(value, 2)} times as much`)
    : withText(minus(asMuch, constant(1)), (value) => `${countText(100 * value, 2)}\u00a0% more`);
}
