import { min } from "d3-array";
import { figureText } from "../../result/figure-text.ts";
import { listText } from "../../result/listed.ts";
import { WINDOW_MS } from "../../result/loss-windows.ts";
import {
  capitalised,
  capitaliseSentence,
  constant,
  msg,
  type Sentence,
  type SourcedNumber,
  withText,
} from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { budgetOf, COPIES_COUNT } from "../first/goal-words.ts";
import { requestNoun } from "../first/words.ts";
import { mayBeLuckyRun } from "./caveat.ts";
import { missedInRunsText } from "./chance-text.ts";
import { kinds, perSecond } from "./count-text.ts";
import type { FindingOf } from "./finding.ts";
import { goalsText } from "./verdict-text.ts";

/** The verdict of a run: the goals that it meets, misses or leaves undecided, and the figures that explain a miss. */
export function goalsFindingText(result: Result, finding: FindingOf<"goals">): Sentence {
  const { missed, undecided, areClaims, of, busiest, peak, partly, stall, whyOpen } = finding;
  const noun = areClaims ? "expectation" : "goal";
  const some = missed.length > 0 ? missed : undecided;
  const warning = (word: string) => (partly === undefined ? [] : msg` ${word} ${partly}.`);
  const { metBesideOutage: met } = finding;
  if (met !== undefined)
    return msg`${{ name: capitalised(goalsText(met.goals)) }} ${met.goals.length === 1 ? "was" : "were"} met, but no goal on availability covers the unanswered ${requestNoun(result, met.step)}.${warning("Also,")}`;
  if (some.length === 0)
    return msg`${metText(of, noun)}${atScaleText(result) || inThisRunText(result)}, with ${perSecond(peak)} ${kinds(result, busiest)} a second in the busiest ${withText(constant(WINDOW_MS), durationText)}.${warning("But")}`;
  // After a goal's bare id, a reader would take the reason for a part of that id.
  const open = msg`${{ name: capitalised(goalsText(undecided)) }} ${undecided.length === 1 ? "is" : "are"} undecided${whyOpen === undefined ? [] : msg`: ${{ name: whyOpen }}`}.`;
  if (missed.length === 0 && whyOpen !== undefined && !areClaims) return open;
  const state = missed.length > 0 ? `missed${atScaleText(result)}` : "undecided";
  const parts = msg` (${withText(constant(some.length), String)} of ${withText(of, String)})`;
  const reason = whyOpen === undefined ? [] : msg`, because ${{ name: whyOpen }}`;
  const others = missed.length > 0 && undecided.length > 0 ? msg` ${open}` : [];
  return msg`${capitalised(noun)}${some.length === 1 ? "" : "s"} ${state}: ${{ name: listText(some) }}${of.value === 1 ? [] : parts}${missed.length > 0 ? [] : reason}.${measuredText(finding)}${missedByLossesText(finding)}${outlastedText(result, missed)}${missedInRunsText(result)}${stall === undefined ? [] : msg` ${capitaliseSentence(stall)}.`}${others}`;
}

/** A reader who counts a recovery from the end of the fault would not see why its goal is missed. */
function outlastedText(result: Result, missed: readonly string[]): Sentence {
  const [goal] = outlastedGoals(result, missed);
  return goal === undefined
    ? []
    : msg` For ${{ name: goalsText([goal]) }}, the time counts from the start of the fault, not from its end.`;
}

/** The missed goals that allow less time for a recovery than their fault lasts. */
export function outlastedGoals(result: Result, missed: readonly string[]): string[] {
  const shortestMs = min(result.incidents ?? [], ({ atMs, untilMs }) => (untilMs ?? 0) - atMs) ?? 0;
  const goals = (hasPackets(result) ? [] : (result.goals ?? [])).filter(
    (one) =>
      one.figure === "recovery" &&
      missed.includes(one.id) &&
      budgetOf(result, one)?.fault !== undefined &&
      shortestMs > (one.max ?? shortestMs),
  );
  return goals.map(({ id }) => id);
}

/** A table with the latency of answers would seem to meet these goals. */
function missedByLossesText({ measured, byLosses, missed }: FindingOf<"goals">): Sentence {
  const goals = byLosses.filter((id) => id !== measured?.id);
  if (goals.length === 0) return [];
  return goals.length === missed.length
    ? [" Unanswered requests count as too slow."]
    : msg` For ${{ name: goalsText(goals) }}, unanswered requests count as too slow.`;
}

function measuredText({ measured, byLosses, byLostMessages }: FindingOf<"goals">): Sentence {
  if (measured === undefined && byLosses.length === 0 && byLostMessages.length > 0)
    return msg` For ${{ name: goalsText(byLostMessages) }}, lost messages count as too old.`;
  if (measured === undefined) return [];
  const text = (figure: SourcedNumber) =>
    withText(figure, (value) => figureText(value, measured.unit, measured.value.value, measured.limit.value));
  if (measured.good !== undefined)
    return msg` It took ${text(measured.value)} until ${withText(measured.good, (share) => figureText(share, "share"))} of the requests were answered${measured.isOfFull ? " in full" : ""} in every second, and ${{ name: goalsText([measured.id]) }} allows ${text(measured.limit)}.${measured.isBelowBefore ? " Some seconds before the fault were below that share, too." : ""}`;
  return msg` ${capitalised(`${measured.period}the`)} ${measured.what} was ${text(measured.value)}, and ${{ name: goalsText([measured.id]) }} ${measured.value.value < measured.limit.value ? "needs" : "allows"} ${text(measured.limit)}.${measured.lossTime === undefined ? [] : msg` In this mean, an unanswered request counts as ${{ name: measured.lossTime }}.`}${measured.countsCopies ? ` ${COPIES_COUNT}` : ""}`;
}

/** Follows "missed" if a finer scale may decide differently. */
export const atScaleText = ({ scale: { k, decisive = k } }: Result): string =>
  k > decisive ? " at this scale" : "";

/** The terminal prints the verdict before it tries other seeds, which may then miss goals. */
const inThisRunText = (result: Result): string =>
  !hasPackets(result) && mayBeLuckyRun(result) ? " in this run" : "";

/** "All 15 goals were met" */
export const metText = (of: SourcedNumber, noun: "goal" | "expectation") =>
  withText(of, (all) =>
    all === 1 ? `The ${noun} was met` : all === 2 ? `Both ${noun}s were met` : `All ${all} ${noun}s were met`,
  );
