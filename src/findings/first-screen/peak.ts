import { greatest, least, median, quantile, range, sum } from "d3-array";
import { WINDOW_MS, windowsOf } from "../../result/derived/loss-windows.ts";
import type { Spell } from "../../result/derived/spells.ts";
import type { Result, Step } from "../../result/result.ts";
import { constant, dividedBy, plus, type SourcedNumber, sumAt } from "../../result/text/message.ts";

/** The period of 1 to 10 s in which requests of some steps were offered at the highest rate. Every output takes its peak from here. */
export interface Peak {
  readonly fromMs: number;
  readonly toMs: number;
  /** Requests a second. */
  readonly rate: SourcedNumber;
  /** Requests a second in the ten seconds with the median number. */
  readonly usualRate: SourcedNumber;
  /** Whether the rate hardly changes, so that no time stands out. */
  readonly isFlat: boolean;
}

/** A peak is at least this many times as high as the rate of the quieter times. */
const PEAK_MIN = 1.3;
/** Lengths of the periods that are compared [ms]. */
const PERIODS_MS = [WINDOW_MS, 5000, 2000, 1000];
/** Random arrivals can make the busiest of many periods this many standard deviations too high. */
const DEVIATIONS = 4;
/** Counts that are certain to this share are equally exact, so that the peak of heavy traffic is its busiest second. */
const EXACT = 0.05;

export function peakOf(result: Result, ...steps: [Step, ...Step[]]): Peak {
  const windows = windowsOf(result, steps);
  const busiest = greatest(windows, ({ offered }) => offered);
  if (busiest === undefined)
    return { fromMs: 0, toMs: 0, rate: constant(0), usualRate: constant(0), isFlat: true };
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
  const peak = greatest(certain, certainRate) ?? cut(busiest.span);
  // Without the time after the last request.
  const usual = median(windows, ({ offered }) => offered || undefined) ?? 0;
  return {
    fromMs: fromMs + peak[0] * stepWindowMs,
    toMs: fromMs + peak[1] * stepWindowMs,
    rate: rateIn(peak),
    usualRate: rateIn(cut((least(windows, ({ offered }) => Math.abs(offered - usual)) ?? busiest).span)),
    // A rush may last for most of the run.
    isFlat:
      busiest.offered < PEAK_MIN * (quantile(windows, 0.25, ({ offered }) => offered || undefined) ?? 0),
  };
}
