import { greatest, median, sum } from "d3-array";
import type { Figure, Observation } from "../../result/figures/figure.ts";
import { LogBinSum } from "../../stats/log-bins.ts";

/** At most about this share of runs has a slice that stands out, if all requests fail independently. */
const BY_CHANCE = 0.01;
/** A mean has no share of values beyond it, so its slices are compared at this quantile. */
const QUANTILE_OF_MEAN = 0.9;
/** Times are also compared at this multiple of their usual quantile, and peaks at that of their median. Healthy slices have few such times, so a short stall stands out. */
const FAR = 3;
/** The standard deviation of a normal distribution, in median absolute deviations. */
const MAD_TO_DEVIATION = 1.4826;

/** One run's value of a part in a slice. */
export interface SliceValue {
  /** NaN without a sample. */
  readonly value: number;
  /** Whether the value is worse than in the other runs, by more than sampling noise. */
  readonly isOutage: boolean;
  /** Whether sampling noise would hardly make such an outage in any of the runs. */
  readonly isCertain: boolean;
}

/** A value, and the logarithm of the likelihood ratio by which it differs from the other runs. That is negative for a lower value. */
type Evidence = readonly [value: number, logRatio: number];

/**
 * Compares each observation with those of the other runs.
 *
 * @param columns for each part in each slice, the observation of each run
 */
export function findOutages(
  columns: readonly (readonly Observation[])[],
  { unit, take, better }: Figure,
): SliceValue[][] {
  const levels = columns.map((seen) =>
    seen.flatMap((one) => (one.kind === "level" ? (one.value ?? Number.NaN) : [])),
  );
  const isLevel = columns[0]?.[0]?.kind === "level";
  const evidence = isLevel
    ? byScatter(levels)
    : columns.map((seen) => {
        const ratios = seen.filter((one) => one.kind === "ratio");
        if (ratios.length === 0)
          return byTimes(
            seen.filter((one) => one.kind === "times"),
            take,
          );
        const logRatios = gTest(ratios, unit === "share");
        return ratios.map(({ part, whole }, run): Evidence => [part / whole, logRatios[run] ?? 0]);
      });
  const sign = better === "less" ? 1 : -1;
  const threshold = Math.log(columns.length / BY_CHANCE);
  const values = evidence.map((column) =>
    column.map(([value, logRatio]) => ({
      value,
      isOutage: sign * logRatio > threshold,
      isCertain: sign * logRatio > threshold + Math.log(column.length),
    })),
  );
  return isLevel && unit !== "share" ? values.map(asPeaks) : values;
}

/** An age or a lag is a peak, which also counts in full without slices. Peaks have long tails, so their scatter alone proves no outage. */
function asPeaks(column: readonly SliceValue[]): SliceValue[] {
  const usual = median(column, ({ value }) => value) ?? 0;
  return column.map(({ value, isCertain }) => ({
    value,
    isOutage: true,
    isCertain: isCertain && value > FAR * usual,
  }));
}

/** A utilisation has no count that tells its noise, so the scatter between runs does. Few runs may agree by luck: the usual scatter is the minimum. */
function byScatter(columns: readonly (readonly number[])[]): Evidence[][] {
  const all = columns.map((values) => {
    const middle = median(values) ?? 0;
    return { values, middle, scatter: median(values, (value) => Math.abs(value - middle)) ?? 0 };
  });
  const usual = median(all, ({ scatter }) => scatter) ?? 0;
  return all.map(({ values, middle, scatter }) =>
    values.map((value) => {
      const z = (value - middle) / (MAD_TO_DEVIATION * Math.max(scatter, usual, Number.EPSILON));
      return [value, (z * Math.abs(z)) / 2];
    }),
  );
}

/** Counts the times above the quantile of the median run, and those far above it. The two tests share their risk. */
function byTimes(
  times: readonly Extract<Observation, { kind: "times" }>[],
  take: Figure["take"],
): Evidence[] {
  const histogram = new LogBinSum(times[0]?.binsAnOctave ?? 1);
  const ofEachRun = <Value>(read: (samples: number) => Value) =>
    times.map((one) => {
      histogram.add(one);
      const value = read(one.samples);
      histogram.add(one, -1);
      return value;
    });
  const usualMs = median(ofEachRun(() => histogram.quantile(take === "mean" ? QUANTILE_OF_MEAN : take))) ?? 0;
  const testAbove = (ms: number) =>
    gTest(
      ofEachRun((whole) => ({ part: whole > 0 ? whole * (1 - histogram.shareUpTo(ms)) : 0, whole })),
      true,
    );
  const tests = [usualMs, FAR * usualMs].map(testAbove);
  return ofEachRun(() => (take === "mean" ? histogram.mean : histogram.quantile(take))).map((value, run) => {
    const clearest =
      greatest(
        tests.map((test) => test[run] ?? 0),
        Math.abs,
      ) ?? 0;
    return [value, clearest - Math.sign(clearest) * Math.LN2];
  });
}

/** The signed log-likelihood ratio of each run against all others, for binomial or else Poisson counts. */
function gTest(counts: readonly { part: number; whole: number }[], isBinomial: boolean): number[] {
  const parts = sum(counts, ({ part }) => part);
  const wholes = sum(counts, ({ whole }) => whole);
  return counts.map(({ part, whole }) => {
    const share = whole / wholes;
    const ofRest = isBinomial ? halfG(whole - part, wholes - parts, share) : 0;
    return Math.sign(part - share * parts) * (halfG(part, parts, share) + ofRest);
  });
}

/** Half the G statistic for a run that has `own` of `all` events, but should have this share of them. */
function halfG(own: number, all: number, share: number): number {
  const term = (seen: number, expected: number) =>
    seen > 0 && expected > 0 ? seen * Math.log(seen / expected) : 0;
  return term(own, share * all) + term(all - own, (1 - share) * all);
}
