/** Tests for the point at which the waits of a log have changed. */
import type { WaitLog } from "./waits.ts";

/** A wait scores its distance from the usual logarithm, in mean deviations. With this limit, a few long waits do not look like a change. */
const SCORE_MAX = 2;
/** Added to each time, and to the deviation of logarithms, so that tiny differences do not count. */
const TIME_MIN_MS = 0.1;
const DEVIATION_MIN = 0.05;
const LEARNED_MAX = 1024;

/** The first test finds a large change after seven waits, and the second a change by half after about a hundred. */
const SENSITIVITIES = [
  { allowance: 0.75, limit: 8 },
  { allowance: 0.2, limit: 30 },
];

/** Cumulative tests (CUSUM) for a change of most waits, in each direction: the scores beyond `allowance` add up to `limit`. */
export class ShiftTest {
  /** The number of waits, and the means of their logarithms, deviations and scores. */
  private learned = 0;
  private centre = -0;
  private deviation = -0;
  private usualScore = -0;
  private readonly tests = SENSITIVITIES.flatMap((terms) =>
    [1, -1].map((sign) => ({ sign, ...terms, sum: 0, waits: 0 })),
  );

  /** The geometric mean of the waits [ms]. */
  get usualMs(): number {
    return Math.exp(this.centre);
  }

  /** Whether a wait has the highest score, however long it goes on. */
  isOverdue(ms: number): boolean {
    return this.learned > 0 && this.scoreOf(ms) >= SCORE_MAX;
  }

  /** Gives the tests a head start, because a change is likely now (Lucas and Crosier 1982). */
  expectChange(): void {
    for (const test of this.tests) test.sum = Math.max(test.sum, test.limit / 2);
  }

  /** Adds a wait. Returns the number of waits since a change, or 0 without one. */
  test(ms: number): number {
    const score = this.scoreOf(ms) - this.usualScore;
    this.learn(ms);
    for (const test of this.tests) {
      test.sum = Math.max(0, test.sum + test.sign * score - test.allowance);
      test.waits = test.sum === 0 ? 0 : test.waits + 1;
      if (test.sum >= test.limit) return test.waits;
    }
    return 0;
  }

  learn(ms: number): void {
    const logarithm = Math.log(ms + TIME_MIN_MS);
    this.learned = Math.min(LEARNED_MAX, this.learned + 1);
    this.centre += (logarithm - this.centre) / this.learned;
    this.deviation += (Math.abs(logarithm - this.centre) - this.deviation) / this.learned;
    this.usualScore += (this.scoreOf(ms) - this.usualScore) / this.learned;
  }

  private scoreOf(ms: number): number {
    const deviations = (Math.log(ms + TIME_MIN_MS) - this.centre) / (this.deviation + DEVIATION_MIN);
    return Math.max(-SCORE_MAX, Math.min(SCORE_MAX, deviations));
  }
}

/** Long waits are a thing of the past if chance would put them all that early less often than this. */
const CHANCE_MAX = 1e-4;

/**
 * The long waits of a brief stall are too few for a `ShiftTest`, but would dominate the mean for long. Returns the number of the first wait
 * after them, or `first` if long waits still occur.
 */
export function afterStall(log: WaitLog, first: number, nowMs: number): number {
  let totalMs = 0;
  for (let number = first; number < log.count; number++) totalMs += log.at(number).lengthAt(nowMs);
  const longMs = (1 + DEVIATION_MIN) * (totalMs / (log.count - first)) + TIME_MIN_MS;
  // Later waits may still become long.
  const known = log.lastAt(nowMs - longMs) + 1;
  let long = 0;
  let after = first;
  for (let number = first; number < known; number++) {
    if (log.at(number).lengthAt(nowMs) < longMs) continue;
    long++;
    after = number + 1;
  }
  return long * Math.log((after - first) / (known - first)) < Math.log(CHANCE_MAX) ? after : first;
}
