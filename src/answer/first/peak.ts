import { least, median, quantile } from "d3-array";
import { windowsOf } from "../../result/loss-windows.ts";
import { constant, dividedBy, plus, type SourcedNumber, sumAt } from "../../result/message.ts";
import type { Result, Step } from "../../result/result.ts";

/** The ten seconds in which most requests of some steps were offered. */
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

export function peakOf(result: Result, step: Step, ...more: Step[]): Peak {
  const { stepWindowMs, steps } = result.series;
  const windows = windowsOf(result, [step, ...more]);
  const [first, ...others] = windows;
  if (first === undefined)
    return { fromMs: 0, toMs: 0, rate: constant(0), usualRate: constant(0), isFlat: true };
  const most = others.reduce((best, window) => (window.offered > best.offered ? window : best), first);
  // Without the time after the last request.
  const usual = median(windows, ({ offered }) => offered || undefined) ?? 0;
  const trafficEnd = Math.ceil((result.clock.toMs - result.series.fromMs) / stepWindowMs);
  const rateIn = ({ span: [from, to] }: typeof first) => {
    // The traffic may end within these ten seconds.
    const span = [
      from,
      Math.min(to, steps[step].offered.length, from < trafficEnd ? trafficEnd : to),
    ] as const;
    const lastsMs = (span[1] - from) * stepWindowMs;
    const offered = [step, ...more]
      .map((one) => sumAt(result, "series", "steps", one, "offered", span))
      .reduce(plus);
    return dividedBy(offered, constant(Math.max(1, lastsMs) / 1000));
  };
  return {
    fromMs: most.atMs,
    toMs: most.toMs,
    rate: rateIn(most),
    usualRate: rateIn(least(windows, ({ offered }) => Math.abs(offered - usual)) ?? most),
    // A rush may last for most of the run.
    isFlat: most.offered < PEAK_MIN * (quantile(windows, 0.25, ({ offered }) => offered || undefined) ?? 0),
  };
}
