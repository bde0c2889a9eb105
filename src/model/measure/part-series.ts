import type { Simulation } from "../../kernel/simulation.ts";
import { isSameWindows, type OwnWindows } from "../../scenario/budgets/own-windows.ts";
import { type PeakMeter, SharedPeaks } from "./shared-peaks.ts";

/** Reads a figure of a part for the window that has just ended; null without a sample. */
type Meter = (windowMs: number) => number | null;

/** A value per window: family ("sets") -> part ("set-07") -> metric ("utilisation"). */
export type PartValues = Map<string, Map<string, Map<string, (number | null)[]>>>;

/** Joins a metric of a partner to the name of a queue that calls it. The values of all districts add up to what that queue sees. */
export const OF_QUEUE = " of queue ";

export const peakName = (part: string, metric: string): string => `${metric} of ${part}`;

/** Series of the parts' figures, read at the end of each window. The parts need no code for it. */
export class PartSeries {
  readonly values: PartValues = new Map();
  /** The series that budgets need for their periods. They are no part of the result. */
  readonly extras: { windows: OwnWindows; series: PartSeries }[] = [];
  /** The only family that an extra series records; undefined for the series of the result. */
  private readonly family: string | undefined;
  private readonly peaks: SharedPeaks;
  private readonly meters: { meter: Meter; values: (number | null)[] }[] = [];
  /** When the next sample is due [ms], and the function that takes it. */
  private dueMs = Number.POSITIVE_INFINITY;
  private sample = () => {};

  constructor(family?: string, peaks = new SharedPeaks()) {
    this.family = family;
    this.peaks = peaks;
  }

  get isExtra(): boolean {
    return this.family !== undefined;
  }

  /** This series and its extras. */
  get all(): PartSeries[] {
    return [this, ...this.extras.map(({ series }) => series)];
  }

  get snapshot() {
    const extras = this.extras.map(({ windows, series: { values } }) => ({ windows, values }));
    return { values: this.values, extras, unreadPeaks: this.peaks.unreadByFirst };
  }

  /** Adds an extra series, unless there is one with these windows. */
  addExtra(windows: OwnWindows): void {
    if (!this.extras.some((extra) => isSameWindows(extra.windows, windows)))
      this.extras.push({ windows, series: new PartSeries(windows.family, this.peaks) });
  }

  /** Wraps a meter that resets its peak when it is read, so that no other series misses the peak. */
  peak(part: string, metric: string, take: PeakMeter): PeakMeter {
    return this.peaks.reader(peakName(part, metric), take);
  }

  /** Reads `meter` at the end of every window from now on. */
  watch(family: string, part: string, metric: string, meter: Meter): void {
    if (this.isExtra && family !== this.family) return;
    const values: (number | null)[] = [];
    this.values.getOrInsert(family, new Map()).getOrInsert(part, new Map()).set(metric, values);
    this.meters.push({ meter, values });
  }

  /**
   * Samples in windows of windowMs from fromMs on. The last window ends at or before untilMs. `before` is called
   * before each sample. The sample that sets the starting point is taken at `firstMs`.
   */
  start(
    sim: Simulation,
    windowMs: number,
    fromMs: number,
    untilMs: number,
    before?: () => void,
    firstMs = fromMs,
  ): void {
    let window = 0;
    const handler = sim.register(() => this.sample(), "sample parts");
    this.dueMs = fromMs;
    this.sample = () => {
      if (this.isExtra && this.meters.length === 0) return;
      before?.();
      for (const { meter, values } of this.meters) {
        const value = meter(windowMs);
        // The first sample only sets the starting point.
        if (window > 0) values.push(value);
      }
      this.dueMs = fromMs + ++window * windowMs;
      if (this.dueMs <= untilMs) sim.at(this.dueMs, handler);
    };
    sim.at(firstMs, handler);
  }

  /** Takes the sample of the window that ends at `endedMs`, if there is one. Events at or after the end of a run are not run. */
  finish(endedMs: number): void {
    if (this.dueMs === endedMs) this.sample();
  }

  /** Takes the last samples of the extras, when the run has ended. */
  finishExtras(nowMs: number): void {
    for (const { windows, series } of this.extras) series.finish(windows.isOfPeak ? series.dueMs : nowMs);
  }
}

/** Records the figures of one part, in real-world units. */
export class PartRecorder {
  private readonly series: PartSeries;
  private readonly family: string;
  private readonly part: string;
  readonly k: number;

  /** @param k number of real objects that a simulated object stands for */
  constructor(series: PartSeries, family: string, part: string, k = 1) {
    this.series = series;
    this.family = family;
    this.part = part;
    this.k = k;
  }

  level(metric: string, meter: Meter): void {
    this.series.watch(this.family, this.part, metric, meter);
  }

  /** Records the increase of a running total in each window. */
  count(metric: string, total: () => number): void {
    const grown = counterIncrease(total);
    this.level(metric, () => this.k * grown());
  }

  /** Records the increase of a running total per second. */
  rate(metric: string, total: () => number): void {
    const grown = counterIncrease(total);
    this.level(metric, (windowMs) => (1000 * this.k * grown()) / windowMs);
  }

  /** Records the share of each window in which a part was busy. */
  busy(metric: string, busyMs: () => number): void {
    const grown = counterIncrease(busyMs);
    this.level(metric, (windowMs) => grown() / windowMs);
  }

  /** Records the ratio between the increases of two totals, up to a maximum. */
  ratio(
    metric: string,
    totals: () => readonly [above: number, below: number],
    most = Number.POSITIVE_INFINITY,
  ): void {
    const meter = growthRatio(
      () => totals()[0],
      () => totals()[1],
    );
    this.level(metric, (windowMs) => {
      const ratio = meter(windowMs);
      return ratio === null ? null : Math.min(most, ratio);
    });
  }

  /** Records a share. A call may arrive in one window and be rejected in the next, which would make the plain ratio exceed 1. */
  share(metric: string, totals: () => readonly [part: number, whole: number]): void {
    this.ratio(metric, totals, 1);
  }
}

/**
 * Shortens the series of all districts to the windows that all of them have, because districts may stop at different
 * times.
 */
export function cutToShortest(districts: readonly PartValues[]): void {
  const families = districts.flatMap((values) => [...values.values()]);
  const parts = families.flatMap((members) => [...members.values()]);
  const series = parts.flatMap((metrics) => [...metrics.values()]);
  const windows = series.reduce(
    (shortest, { length }) => Math.min(shortest, length),
    Number.POSITIVE_INFINITY,
  );
  for (const values of series) values.length = windows;
}

/** Returns the increase of a running total since the previous call. */
export function counterIncrease(total: () => number): () => number {
  let before = 0;
  return () => {
    const now = total();
    const increase = now - before;
    before = now;
    return increase;
  };
}

/** The ratio of two increases; null if the second is 0. */
export function growthRatio(above: () => number, below: () => number): Meter {
  const numerator = counterIncrease(above);
  const denominator = counterIncrease(below);
  return () => {
    const n = numerator();
    const d = denominator();
    return d > 0 ? n / d : null;
  };
}
