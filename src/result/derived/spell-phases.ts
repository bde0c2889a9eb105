/**
 * Splits a *spell*, a period with many errors, into a severe phase and a long mild phase, if it has both: their mean error rate would describe
 * neither. The method is the detection of a single change point, by least squares.
 */
import { cumsum, greatest, range, sum } from "d3-array";
import { NEARLY_ALL, type RequestCounts, type Spell } from "./spell-counts.ts";

/** The severe phase has at least this many times the error rate of the mild phase. */
const RATE_RATIO_MIN = 4;
/** Minimum length of the mild phase. */
const MILD_MIN = { windows: 20, shareOfSpell: 0.4 };

interface Phase {
  readonly errorCount: number;
  readonly errorRate: number;
  readonly windows: number;
}

/** The two phases in order of time, or else the spell itself. */
export function splitIntoPhases({ errors, responses }: RequestCounts, spell: Spell): Spell[] {
  const [from, to] = spell;
  const errorsBetween = rangeSums(errors, spell);
  const responsesBetween = rangeSums(responses, spell);
  const phaseOf = (start: number, end: number): Phase => {
    const errorCount = errorsBetween(start, end);
    return {
      errorCount,
      errorRate: errorCount / (errorCount + responsesBetween(start, end)),
      windows: end - start,
    };
  };
  const phasesAt = (window: number) => [phaseOf(from, window), phaseOf(window, to)] as const;
  // Maximising this sum minimises the squared deviations from the two error rates.
  const fitAt = (window: number) => sum(phasesAt(window), (phase) => phase.errorCount * phase.errorRate);
  const changePoint = greatest(range(from + 1, to), fitAt);
  if (changePoint === undefined || !areDistinct(phasesAt(changePoint), errors.slice(from, to)))
    return [spell];

  // Windows without errors at the change point belong to neither phase.
  const firstEnd = errors.findLastIndex((count, window) => count > 0 && window < changePoint) + 1;
  const secondStart = errors.findIndex((count, window) => count > 0 && window >= changePoint);
  return [
    [from, firstEnd],
    [secondStart, to],
  ];
}

/** Whether two phases are worth reporting separately. `errors` has a count for each window of their spell. */
function areDistinct([first, second]: readonly [Phase, Phase], errors: readonly number[]): boolean {
  const [mild, severe] = second.errorRate < first.errorRate ? [second, first] : [first, second];
  const ratesDiffer = severe.errorRate >= RATE_RATIO_MIN * mild.errorRate;
  const bothMatter = Math.min(mild.errorCount, severe.errorCount) >= (1 - NEARLY_ALL) * sum(errors);
  const isMildLong = mild.windows >= Math.max(MILD_MIN.windows, MILD_MIN.shareOfSpell * errors.length);
  const windowsWithErrors = errors.filter((count) => count > 0).length;
  const isMildContinuous = windowsWithErrors > severe.windows + mild.windows / 2;
  return ratesDiffer && bothMatter && isMildLong && isMildContinuous;
}

/** Returns a function that adds up any range of windows within a spell, from prefix sums. */
function rangeSums(counts: readonly number[], [from, to]: Spell): (start: number, end: number) => number {
  const sumBefore = [0, ...cumsum(counts.slice(from, to))];
  return (start, end) => (sumBefore[end - from] ?? 0) - (sumBefore[start - from] ?? 0);
}
