/** Splits a *spell*, a period with many errors, at long gaps without any error. The method is binary segmentation. */
import { greatest, pairs, range } from "d3-array";
import { type RequestCounts, type Spell, sumIn } from "./spell-counts.ts";

/** A gap may be chance if fewer errors were expected in it. */
const EXPECTED_ERRORS_MIN = 20;
/** A gap is busy if its traffic should have caused this share of the spell's errors. */
const BUSY_GAP_SHARE = 0.2;
/** Minimum length of a gap, as a share of its spell. A busy gap is stronger evidence of a recovery, so it may be shorter. */
const GAP_LENGTH_MIN = { usual: 0.2, busy: 0.1 };

/** Splits at the longest gap, and then both halves likewise. `errorRate` is the rate to expect while the outage lasts. */
export function splitAtGaps(counts: RequestCounts, spell: Spell, errorRate: number): Spell[] {
  const gap = longestGap(counts.errors, spell);
  if (gap === undefined) return [spell];
  const expectedErrors = errorRate * sumIn(counts.responses, gap);
  const isSignificant = expectedErrors >= EXPECTED_ERRORS_MIN;
  const isBusy = expectedErrors >= BUSY_GAP_SHARE * sumIn(counts.errors, spell);
  const isLong = lengthOf(gap) >= GAP_LENGTH_MIN[isBusy ? "busy" : "usual"] * lengthOf(spell);
  if (!isSignificant || !isLong) return [spell];
  const before: Spell = [spell[0], gap[0]];
  const after: Spell = [gap[1], spell[1]];
  return [before, after].flatMap((half) => splitAtGaps(counts, half, errorRate));
}

function longestGap(errors: readonly number[], spell: Spell): Spell | undefined {
  const windowsWithErrors = range(...spell).filter((window) => (errors[window] ?? 0) > 0);
  const gaps = pairs(windowsWithErrors, (before, after): Spell => [before + 1, after]);
  return greatest(gaps, lengthOf);
}

const lengthOf = ([from, to]: Spell): number => to - from;
