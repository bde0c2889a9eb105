import { bisectLeft, bisectRight, cumsum, range, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { withoutStrays } from "../../result/derived/spell-core.ts";
import type { Result } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import { customStep } from "../../result/steps.ts";
import { constant, dividedBy, minus, msg, plus, sumAt, withTimeText } from "../../result/text/message.ts";
import { isWorse, judgementOf } from "../judgement.ts";
import { startOf, windowAt } from "../moments/moment.ts";
import { kinds, SHARE_MIN } from "../run/count-text.ts";
import type { FindingOf } from "../run/finding.ts";
import { lossesOf } from "../run/outage.ts";
import { endsByWindow, offeredIn } from "../run/outage-times.ts";
import { percent } from "./cells.ts";
import { goalsWithMiss } from "./miss-rows.ts";

/** The outages of a run, each dated by when its requests began. Older results know only when they ended. */
export function outagesOf(result: Result): Line[] {
  const dated: Line[] = [];
  for (const line of outageLines(result)) {
    // Two phases of an outage share no second.
    const before = dated.findLast(({ about }) => `${about}` === `${line.about}`);
    dated.push(line.kind === "outage" ? byStart(result, line, before?.toMs) : line);
  }
  return dated;
}

/** The outages that no row "When" of a missed goal dates. One without an end is always told. */
export function untoldOutages(result: Result): Line[] {
  const told = goalsWithMiss(result)
    .filter(({ figure = "" }) => ["availability", "refused", "failed", "recovery"].includes(figure))
    .flatMap(({ miss }) => miss?.periods.flatMap(({ when }) => when ?? []) ?? []);
  return outagesOf(result).filter(({ fromMs = 0, toMs = 0, isOpenEnded }) => {
    const isMostOf = (when: (typeof told)[number]) =>
      2 * (Math.min(toMs, when.toMs) - Math.max(fromMs, when.fromMs)) >
      Math.max(toMs - fromMs, when.toMs - when.fromMs);
    return isOpenEnded || !told.some(isMostOf);
  });
}

type Period = FindingOf<"unanswered">["spells"][number];

/** The times in which a notable share of the requests went unanswered, by when these ended. */
function outageLines(result: Result): Line[] {
  const lost = lossesOf(result);
  if (lost === undefined || lost.count.value < REPORTED_MIN) return [];
  const { spells, steps, rest, isOnAndOff, isOpenEnded } = lost;
  const end = sumAt(result, "clock", "toMs");
  const lines = spells.flatMap((spell, i) => {
    const isLast = i === spells.length - 1 || spell.toMs.value >= end.value;
    return spell.share.value < SHARE_MIN ? [] : outageLine(result, spell, isOpenEnded && isLast, isOnAndOff);
  });
  // Losses that are spread over the whole run may hide a bad minute.
  const { worst } = judgementOf(result);
  if (
    worst !== undefined &&
    isWorse(worst, Math.max(LOSS_SHARES.some, 2 * lost.share.value)) &&
    lines.length === 0
  ) {
    const share = minus(constant(1), worst.answered);
    const minute = { fromMs: worst.at, toMs: worst.until, steps: [worst.step], share };
    lines.push({ ...outageLine(result, minute, false), kind: "worstMinute", label: "Worst minute" });
  }
  if (rest !== undefined)
    lines.push(
      outageLine(result, { fromMs: minus(end, rest.forMs), toMs: end, steps, share: rest.share }, true),
    );
  return lines;
}

/** A period of at most this length, in which most requests succeeded, is not called an outage [ms]. */
const BURST_MS = 30_000;

function outageLine(result: Result, period: Period, isOpenEnded: boolean, isOnAndOff = false): Line {
  const { fromMs, toMs, steps, share } = period;
  // After the traffic, only requests that were still waiting end, so no share describes them.
  const isAfter = fromMs.value >= result.clock.toMs;
  const until = isOpenEnded && !isAfter ? "the end of the run, NOT RECOVERED" : withTimeText(result, toMs);
  const what = isAfter
    ? msg`${kinds(result, steps)} that were still waiting failed after the traffic had ended`
    : msg`${percent(share)} of ${kinds(result, steps)} were errors`;
  const isBurst = !isOpenEnded && share.value < LOSS_SHARES.most && toMs.value - fromMs.value <= BURST_MS;
  return {
    question: "what",
    kind: "outage",
    label: isBurst ? "Error burst" : "Outage",
    about: [...steps],
    fromMs: fromMs.value,
    toMs: toMs.value,
    share: share.value,
    isOpenEnded: isOpenEnded && !isAfter,
    text: msg`${withTimeText(result, fromMs)} to ${until}${isOnAndOff ? ", intermittently" : ""}: ${what}`,
  };
}

/** Requests fail in about the order in which they began, so the losses of a period are found again by their numbers. */
function byStart(result: Result, line: Line, earliestMs = result.series.fromMs): Line {
  const { about = [], fromMs = 0, toMs = 0, isOpenEnded } = line;
  const { unanswered } = result.series;
  if (unanswered === undefined) return line;
  const steps = about.map(customStep);
  const [ended] = endsByWindow(result, steps);
  const lost = range(ended.length).map((w) => sum(steps, (step) => unanswered[step]?.[w]));
  const answered = lost.map((count, w) => offeredIn(result, steps, [w, w + 1]) - count);
  const begun = cumsum(lost);
  const lostUntil = (ms: number) => sum(ended.slice(0, windowAt(result, ms)));
  // A period that is cut at the end of the traffic has all later losses, too.
  const last = toMs >= result.clock.toMs ? sum(ended) : lostUntil(toMs);
  const half = result.scale.k / 2;
  const first = Math.max(bisectRight(begun, lostUntil(fromMs) + half), windowAt(result, earliestMs));
  const after = isOpenEnded ? windowAt(result, result.clock.toMs) : bisectLeft(begun, last - half) + 1;
  if (first >= after) return line;
  // A stray request may have begun long before the outage in which it failed.
  const [from, mainEnd] = withoutStrays([first, after], lost, answered);
  const to = isOpenEnded ? after : mainEnd;
  const total = (...path: [string] | [string, string]) =>
    steps.map((step) => sumAt(result, "series", path[0], step, ...path.slice(1), [from, to])).reduce(plus);
  const share = dividedBy(total("unanswered"), total("steps", "offered"));
  const start = startOf(result, "stepWindowMs", from);
  const end = startOf(result, "stepWindowMs", to);
  const period = { fromMs: start, toMs: end, steps, share };
  return outageLine(result, period, isOpenEnded === true, lossesOf(result)?.isOnAndOff);
}
