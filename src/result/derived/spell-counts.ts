/** Arithmetic on *spells*: periods with many errors, in a time series of requests. */
import { sum } from "d3-array";

/** A range of time windows; `to` is excluded. */
export type Spell = readonly [from: number, to: number];

/** For each time window, the number of requests that ended in an error, and that got a response. */
export interface RequestCounts {
  readonly errors: readonly number[];
  readonly responses: readonly number[];
}

/** The share of the errors that spells must contain to describe an outage. */
export const NEARLY_ALL = 0.9;

export const sumIn = (counts: readonly number[], spell: Spell): number => sum(counts.slice(...spell));

export const shifted = ([from, to]: Spell, windows: number): Spell => [windows + from, windows + to];

/** The error rate of some spells together; NaN without requests. */
export function errorRateIn({ errors, responses }: RequestCounts, spells: readonly Spell[]): number {
  const errorCount = sum(spells, (spell) => sumIn(errors, spell));
  return errorCount / (errorCount + sum(spells, (spell) => sumIn(responses, spell)));
}

/** The spells whose mean error rate is above a threshold. The score of a window is its errors beyond those that the threshold allows. */
export const spellsAbove = ({ errors, responses }: RequestCounts, threshold: number): Spell[] =>
  maximalSegments(errors.map((count, window) => count - threshold * (count + (responses[window] ?? 0))));

/** All maximal scoring subsequences: none can be extended or joined with a higher sum (Ruzzo and Tompa 1999). */
export function maximalSegments(scores: readonly number[]): Spell[] {
  /** Segments so far, with the running total of the scores at their start (`before`) and at their end (`after`). */
  const segments: { from: number; to: number; before: number; after: number }[] = [];
  let after = 0;
  for (const [window, score] of scores.entries()) {
    const before = after;
    after += score;
    if (score <= 0) continue;
    const current = { from: window, to: window + 1, before, after };
    // Merge with the nearest segment that starts at a lower total, as long as that segment also ends at a lower total.
    for (;;) {
      const index = segments.findLastIndex((segment) => segment.before < current.before);
      const earlier = segments[index];
      if (earlier === undefined || earlier.after >= current.after) break;
      current.from = earlier.from;
      current.before = earlier.before;
      segments.length = index;
    }
    segments.push(current);
  }
  return segments.map(({ from, to }) => [from, to]);
}
