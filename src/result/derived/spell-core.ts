/**
 * Two ways to narrow a *spell*, a period with many errors, to the time that matters: find its peak, or trim its ends.
 * `errors` and `responses` have a count of requests for each time window.
 */
import { greatest, range } from "d3-array";
import {
  errorRateIn,
  maximalSegments,
  NEARLY_ALL,
  type RequestCounts,
  type Spell,
  shifted,
  spellsAbove,
  sumIn,
} from "./spell-counts.ts";

/** A peak has this many times the error rate of its spell. */
const PEAK_RATIO = 2.5;

/** The peak that has over half of a spell's errors, if there is one. The spell's mean error rate would hide it. */
export function worstPartOf(
  spell: Spell,
  errors: readonly number[],
  responses: readonly number[],
): Spell | undefined {
  const errorCount = sumIn(errors, spell);
  const threshold = (PEAK_RATIO * errorCount) / (errorCount + sumIn(responses, spell));
  const isInSpell = ([from, to]: Spell) => from >= spell[0] && to <= spell[1];
  const hasMostErrors = (peak: Spell) => 2 * sumIn(errors, peak) > errorCount;
  return spellsAbove({ errors, responses }, threshold).filter(isInSpell).find(hasMostErrors);
}

/** Errors at the start or end of a spell are stray if their rate is below this share of the spell's error rate. */
const STRAY_RATE_SHARE = 0.25;
/** Trimming must raise the error rate by more than this factor. */
const RATE_GAIN_MIN = 1.1;

/** Trims the stray errors at both ends of a spell, which would stretch its time and dilute its error rate. */
export function withoutStrays(spell: Spell, errors: readonly number[], responses: readonly number[]): Spell {
  const counts = { errors, responses };
  let current = spell;
  for (;;) {
    const trimmed = trimmedOnce(counts, current);
    const keepsNearlyAllErrors = sumIn(errors, trimmed) >= NEARLY_ALL * sumIn(errors, spell);
    const raisesRate = errorRateIn(counts, [trimmed]) > RATE_GAIN_MIN * errorRateIn(counts, [current]);
    if (!keepsNearlyAllErrors || !raisesRate) return current;
    current = trimmed;
  }
}

/** The segment of a spell that has the most errors, among the segments above the rate of stray errors. */
function trimmedOnce(counts: RequestCounts, spell: Spell): Spell {
  const { errors, responses } = counts;
  const threshold = STRAY_RATE_SHARE * errorRateIn(counts, [spell]);
  // A window's score is positive if its error rate is above the threshold.
  const scores = range(...spell).map(
    (window) => (1 - threshold) * (errors[window] ?? 0) - threshold * (responses[window] ?? 0),
  );
  const segments = maximalSegments(scores).map((segment) => shifted(segment, spell[0]));
  return greatest(segments, (segment) => sumIn(errors, segment)) ?? spell;
}
