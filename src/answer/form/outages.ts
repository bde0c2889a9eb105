import { bisectLeft, bisectRight, cumsum, range, sum } from "d3-array";
import type { Line } from "../../result/form.ts";
import { dividedBy, msg, plus, sumAt, withTimeText } from "../../result/message.ts";
import type { Result } from "../../result/result.ts";
import { customStep } from "../../result/steps.ts";
import { kinds } from "../findings/count-text.ts";
import { startOf, windowAt } from "../findings/moments/moment.ts";
import { lossesOf } from "../findings/outage.ts";
import { endsByWindow } from "../findings/outage-times.ts";
import { percent } from "./cells.ts";
import { outageLines } from "./harm.ts";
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

/** Requests fail in about the order in which they began, so the losses of a period are found again by their numbers. */
function byStart(result: Result, line: Line, earliestMs = result.series.fromMs): Line {
  const { about = [], fromMs = 0, toMs = 0, isOpenEnded } = line;
  const { unanswered } = result.series;
  if (unanswered === undefined) return line;
  const steps = about.map(customStep);
  const [ended] = endsByWindow(result, steps);
  const begun = cumsum(range(ended.length), (w) => sum(steps, (step) => unanswered[step]?.[w]));
  const lostUntil = (ms: number) => sum(ended.slice(0, windowAt(result, ms)));
  // A period that is cut at the end of the traffic has all later losses, too.
  const last = toMs >= result.clock.toMs ? sum(ended) : lostUntil(toMs);
  const half = result.scale.k / 2;
  const from = Math.max(bisectRight(begun, lostUntil(fromMs) + half), windowAt(result, earliestMs));
  const to = isOpenEnded ? windowAt(result, result.clock.toMs) : bisectLeft(begun, last - half) + 1;
  if (from >= to) return line;
  const total = (...path: [string] | [string, string]) =>
    steps.map((step) => sumAt(result, "series", path[0], step, ...path.slice(1), [from, to])).reduce(plus);
  const share = dividedBy(total("unanswered"), total("steps", "offered"));
  const [start, end] = [startOf(result, "stepWindowMs", from), startOf(result, "stepWindowMs", to)];
  const until = isOpenEnded ? "the end, NOT RECOVERED" : withTimeText(result, end);
  const how = lossesOf(result)?.isOnAndOff ? ", on and off" : "";
  return {
    ...line,
    ...{ fromMs: start.value, toMs: end.value, share: share.value },
    text: msg`${withTimeText(result, start)} to ${until}${how}: ${percent(share)} of ${kinds(result, steps)} unanswered`,
  };
}
