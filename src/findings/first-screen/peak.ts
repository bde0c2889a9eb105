import { greatest, range, sum } from "d3-array";
import { LOSS_WINDOW_MS, windowsOf } from "../../result/derived/loss-windows.ts";
import type { Spell } from "../../result/derived/spells.ts";
import { countText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import {
  constant,
  dividedBy,
  type FormattedNumber,
  plus,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { countWithDigits } from "../../result/text/people-text.ts";
import { perSecond } from "../run/count-text.ts";

/** Lengths of the periods that are compared [ms]. */
const PERIODS_MS = [LOSS_WINDOW_MS, 5000, 2000, 1000];
/** Random arrivals can make the busiest of many periods this many standard deviations too high. */
const DEVIATIONS = 4;
/** Counts that are certain to this share are equally exact, so that the peak of heavy traffic is its busiest second. */
const EXACT = 0.05;

/**
 * The peak load of one request type, or of all together [1/s]. It is the peak of the scenario's curves, as in `check`. Only traffic that no
 * curve states is measured.
 */
export function peakOf(result: Result, ...steps: [Step, ...Step[]]): FormattedNumber {
  if (steps.some((step) => result.curvePeakRps?.steps[step] === undefined))
    return perSecond(measuredPeak(result, steps));
  const peak =
    steps.length === 1
      ? sumAt(result, "curvePeakRps", "steps", steps[0])
      : sumAt(result, "curvePeakRps", "all");
  return withText(peak, (rps) => (rps < 100 ? countText(rps) : countWithDigits(rps, 3)));
}

/** The rate of the busiest period of 1 to 10 s. */
function measuredPeak(result: Result, steps: readonly Step[]): SourcedNumber {
  const busiest = greatest(windowsOf(result, steps), ({ offered }) => offered);
  if (busiest === undefined) return constant(0);
  const { fromMs, stepWindowMs } = result.series;
  const rateIn = (span: Spell) =>
    dividedBy(
      steps.map((step) => sumAt(result, "series", "steps", step, "offered", span)).reduce(plus),
      constant(Math.max(1, (span[1] - span[0]) * stepWindowMs) / 1000),
    );
  const counts = steps.map((step) => result.series.steps[step].offered);
  const length = Math.max(...counts.map((offered) => offered.length));
  const trafficEnd = Math.ceil((result.clock.toMs - fromMs) / stepWindowMs);
  // The traffic may end within a period.
  const cut = ([from, to]: Spell): Spell => [from, Math.min(to, length, from < trafficEnd ? trafficEnd : to)];
  const periods = PERIODS_MS.flatMap((ms) => {
    const each = Math.max(1, Math.round(ms / stepWindowMs));
    return range(0, length, each).map((from) => cut([from, from + each]));
  });
  // Chance inflates short periods most. Compared by the rate that is certain, a short period is the peak only if it has a real burst.
  const certainRate = ([from, to]: Spell) => {
    const count = sum(counts, (offered) => sum(offered.slice(from, to))) / result.scale.k;
    return (count - Math.max(DEVIATIONS * Math.sqrt(count), EXACT * count)) / (to - from);
  };
  const certain = periods.filter((period) => certainRate(period) > 0);
  return rateIn(greatest(certain, certainRate) ?? cut(busiest.span));
}
