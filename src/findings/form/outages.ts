import { sort } from "d3-array";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { type ErrorPeriod, outagesOf } from "../../result/derived/outages.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import type { Result } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import { overlapShare } from "../../result/span.ts";
import { constant, minus, msg, withTimeText } from "../../result/text/message.ts";
import { isWorse, judgementOf } from "../judgement.ts";
import { timesOf } from "../moments/moment.ts";
import { kinds } from "../run/count-text.ts";
import { isAfterTraffic } from "../run/outage.ts";
import { percent } from "./cells.ts";
import { goalsWithMiss } from "./miss-rows.ts";

/** Only this number of outages, the largest, can have a line in a terminal, apart from those without an end. */
const OUTAGES_MAX = 3;

/** A line for each outage. Errors that are too spread out for an outage may still have a bad minute. */
export function outageLines(result: Result): Line[] {
  const outages = outagesOf(result);
  if (outages.length === 0) return worstMinuteLines(result);
  const largest = sort(outages, ({ errors }) => -errors).slice(0, OUTAGES_MAX);
  return outages.map((outage) => ({
    ...periodLine(result, timesOf(result, outage.spell), outage),
    kind: "outage",
    label: outage.share.value >= LOSS_SHARES.many ? "Outage" : "Errors",
    ...(!outage.isOpenEnded && !largest.includes(outage) && { isDetail: true }),
  }));
}

export const isOutageLine = ({ kind }: Line): boolean => kind === "outage" || kind === "worstMinute";

/** The outages that no row "When" of a missed goal dates. One without an end is always told. */
export function untoldOutages(result: Result): Line[] {
  const told = goalsWithMiss(result)
    .filter((goal) => countsErrors(goal) || isOn(goal, "responses", "duration"))
    .flatMap(({ miss }) => miss?.periods.flatMap(({ when }) => when ?? []) ?? []);
  return outageLines(result).filter(
    ({ fromMs = 0, toMs = 0, isOpenEnded }) =>
      isOpenEnded || !told.some((when) => overlapShare(when, { fromMs, toMs }) > 1 / 2),
  );
}

function worstMinuteLines(result: Result): Line[] {
  const { worst } = judgementOf(result);
  if (worst === undefined || !isWorse(worst, LOSS_SHARES.some)) return [];
  const minute = { steps: [worst.step], share: minus(constant(1), worst.answered), isOpenEnded: false };
  return [{ ...periodLine(result, worst, minute), kind: "worstMinute", label: "Worst minute" }];
}

/** A run that was cut short does not show whether the system recovers, and neither does a fault after the traffic. */
function openEndText(result: Result, fromMs: number): string {
  if (!result.complete) return "the run's early end";
  return `the end of the run, ${isAfterTraffic(result, { fromMs }) ? "in a fault that began after the traffic had ended" : "NOT RECOVERED"}`;
}

function periodLine(
  result: Result,
  { at, until }: ReturnType<typeof timesOf>,
  { steps, share, isOpenEnded }: Pick<ErrorPeriod, "steps" | "share" | "isOpenEnded">,
): Omit<Line, "kind" | "label"> {
  const end = isOpenEnded ? openEndText(result, at.value) : withTimeText(result, until);
  return {
    question: "what",
    about: [...steps],
    fromMs: at.value,
    toMs: until.value,
    share: share.value,
    isOpenEnded,
    text: msg`${withTimeText(result, at)} to ${end}: ${percent(share)} of ${kinds(result, steps)} were errors`,
  };
}
