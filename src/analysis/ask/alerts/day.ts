import type { Result } from "../../../result/result.ts";

/** A simulated run, as long as its traffic lasts. */
export interface RecordedRun {
  readonly result: Result;
  /** Length of its traffic [s]. */
  readonly seconds: number;
}

export const recordedRun = (result: Result): RecordedRun => ({
  result,
  seconds: Math.floor((result.clock.toMs - result.clock.fromMs) / 1000),
});

/** How often series are scraped, and how long a day is. */
export interface DayOptions {
  /** The run with its disturbances. */
  readonly disturbedRun: RecordedRun;
  /** A run without disturbances, which fills the time before and after. */
  readonly quiet: RecordedRun;
  /** Time between two scrapes [s]. */
  readonly everyS: number;
  /** Quiet time before the disturbed run, and the time after its beginning in which rules are judged [s]. */
  readonly leadS: number;
  readonly judgedS: number;
  /** Age of the newest sample when a rule is evaluated, in thirds of the interval: 1 or 2. */
  readonly age: 1 | 2;
  /** How much later than an evaluation the disturbed run begins [s]. */
  readonly lateS: number;
  /** From this second of the disturbed run on, its last minute repeats; undefined: a quiet time follows the disturbed run. */
  readonly holdsFromS?: number | undefined;
}

/** What a series is in a run, second by second. */
export interface SeriesOfRun {
  readonly values: readonly number[];
  /** Whether the process that reports it runs. */
  readonly isReported: (second: number) => boolean;
}

const MINUTE_S = 60;

/** The seconds of a day to judge: a quiet past, the disturbed run, and what follows. Samples lie between evaluations, as in a real Prometheus. */
export class Day {
  readonly options: DayOptions;

  constructor(options: DayOptions) {
    this.options = options;
  }

  levels(disturbed: SeriesOfRun, quiet: SeriesOfRun): string {
    return this.samples((atS) => {
      const [run, second] = this.placeOf(atS);
      const { values, isReported } = { disturbed, quiet }[run];
      return isReported(Math.floor(second)) ? (values[Math.floor(second)] ?? 0) : undefined;
    });
  }

  /**
   * The samples of a counter. A counter of errors begins with 0, because each error has occurred before.
   *
   * @param windowS each sample is the increase within this time; undefined: since the day began
   */
  counts(disturbed: SeriesOfRun, quiet: SeriesOfRun, windowS: number | undefined): string {
    const ofDisturbance = counterOf(disturbed.values);
    const ofQuiet = counterOf(quiet.values);
    const countAt = (atS: number) => this.sumUntil(atS, ofDisturbance, ofQuiet);
    if (windowS !== undefined) return this.samples((atS) => countAt(atS) - countAt(atS - windowS));
    return this.samples((atS) => {
      const [run, second] = this.placeOf(atS);
      return { disturbed, quiet }[run].isReported(Math.floor(second)) ? countAt(atS) : undefined;
    });
  }

  /** Samples as promtool's unit tests write them: three places for each interval. A scrape without a value ends the series. */
  private samples(valueAt: (atS: number) => number | undefined): string {
    const { everyS, leadS, judgedS, age } = this.options;
    const samples: string[] = [];
    for (let fromS = 0; fromS <= leadS + judgedS; fromS += everyS) {
      const value = valueAt(fromS + ((3 - age) * everyS) / 3);
      const sample = value === undefined ? "stale" : Number(value.toFixed(3));
      samples.push(age === 1 ? `_ _ ${sample}` : `_ ${sample} _`);
    }
    return samples.join(" ");
  }

  /** The run that fills a second of the day, and the second of that run. */
  private placeOf(atS: number): [run: "disturbed" | "quiet", second: number] {
    const { disturbedRun, quiet, leadS, lateS, holdsFromS } = this.options;
    const second = atS - leadS - lateS;
    if (second >= 0 && second < this.disturbanceLastsS) {
      const lastS = Math.min(disturbedRun.seconds, holdsFromS ?? disturbedRun.seconds);
      const repeatedS = Math.min(MINUTE_S, lastS);
      return ["disturbed", second < lastS ? second : lastS - repeatedS + ((second - lastS) % repeatedS)];
    }
    return ["quiet", atS % quiet.seconds];
  }

  private get disturbanceLastsS(): number {
    const { disturbedRun, holdsFromS } = this.options;
    return holdsFromS === undefined ? disturbedRun.seconds : Number.POSITIVE_INFINITY;
  }

  /** What a counter has counted since the day began; negative before it. */
  private sumUntil(atS: number, ofDisturbance: Counter, ofQuiet: Counter): number {
    const { disturbedRun, quiet, leadS, lateS, holdsFromS } = this.options;
    const beginS = leadS + lateS;
    const quietUntil = (second: number) => {
      const rounds = Math.floor(second / quiet.seconds);
      return rounds * ofQuiet(quiet.seconds) + ofQuiet(second - rounds * quiet.seconds);
    };
    if (atS <= beginS) return quietUntil(atS);
    const lastS = Math.min(disturbedRun.seconds, holdsFromS ?? disturbedRun.seconds);
    const second = atS - beginS;
    const disturbed = ofDisturbance(Math.min(second, lastS));
    if (second <= lastS) return quietUntil(beginS) + disturbed;
    if (holdsFromS === undefined)
      return quietUntil(beginS) + disturbed + quietUntil(atS) - quietUntil(beginS + lastS);
    const repeatedS = Math.min(MINUTE_S, lastS);
    const more = second - lastS;
    const repeatedFrom = ofDisturbance(lastS - repeatedS);
    return (
      quietUntil(beginS) +
      disturbed +
      Math.floor(more / repeatedS) * (disturbed - repeatedFrom) +
      ofDisturbance(lastS - repeatedS + (more % repeatedS)) -
      repeatedFrom
    );
  }
}

/** The sum of the values before a second. */
type Counter = (second: number) => number;

function counterOf(values: readonly number[]): Counter {
  const sums = [0];
  for (const value of values) sums.push((sums.at(-1) ?? 0) + value);
  return (second) => {
    const whole = Math.min(values.length, Math.floor(second));
    return (sums[whole] ?? 0) + (second - Math.floor(second)) * (values[whole] ?? 0);
  };
}
