/**
 * Finds when outages began and ended, by segmenting a time series with an iterated threshold. A *spell* is a period with many errors, which one
 * error rate describes well. Together, the spells contain nearly all errors.
 *
 *     errors   . 1 . . 8 9 7 9 . . . . . . 6 8 7 . .
 *     spells           [-----]             [---]
 *
 * 1. Start with the time from the first error to the last, and narrow it while that raises its error rate.
 * 2. Split the spells at long gaps without errors.
 * 3. If there is one spell, split it into a severe and a mild phase, if it has both. If there are several, refine the edges of each.
 */
import { cumsum, sum } from "d3-array";
import {
  errorRateIn,
  NEARLY_ALL,
  type RequestCounts,
  type Spell,
  shifted,
  spellsAbove,
  sumIn,
} from "./spell-counts.ts";
import { splitAtGaps } from "./spell-gaps.ts";
import { splitIntoPhases } from "./spell-phases.ts";

export type { Spell };

/** The spells in order of time, at least one. Both arguments have a count of requests for each time window. */
export function spellsOf(errors: readonly number[], responses: readonly number[]): Spell[] {
  const counts = { errors, responses };
  const narrowest = narrowestSpells(counts);
  const errorRate = errorRateIn(counts, narrowest);
  const spells = narrowest.flatMap((spell) => splitAtGaps(counts, spell, errorRate));
  return spells.length === 1 ? splitIntoPhases(counts, spells[0] as Spell) : withRefinedEdges(counts, spells);
}

/** Each round excludes calmer times. That raises the error rate of the spells, and so the threshold of the next round. */
function narrowestSpells(counts: RequestCounts): Spell[] {
  let spells = [firstToLastError(counts.errors)];
  for (;;) {
    const errorRate = errorRateIn(counts, spells);
    const next = spellsWithNearlyAllErrors(counts, errorRate);
    const isImprovement = next.length > 0 && errorRateIn(counts, next) > errorRate;
    if (!isImprovement) return spells;
    spells = next;
  }
}

/** The whole series if it has no error. */
function firstToLastError(errors: readonly number[]): Spell {
  const first = errors.findIndex((count) => count > 0);
  return first < 0 ? [0, errors.length] : [first, errors.findLastIndex((count) => count > 0) + 1];
}

const THRESHOLD_FACTOR = 2 / 3;
const THRESHOLD_MIN = 1e-9;

/** Lowers a threshold step by step from `errorRate`, until the spells above it contain nearly all errors. Empty if they never do. */
function spellsWithNearlyAllErrors(counts: RequestCounts, errorRate: number): Spell[] {
  let threshold = errorRate;
  do {
    threshold *= THRESHOLD_FACTOR;
    const candidates = spellsAbove(counts, threshold);
    const main = mainSpells(candidates, counts.errors);
    if (main.length > 0) return joinedWithNeighbours(main, candidates, counts.errors);
  } while (threshold > THRESHOLD_MIN);
  return [];
}

/** A spell is about as bad as another if it has this share of the other's errors. */
const SIMILAR_SHARE = 0.75;

/** The fewest candidates that contain nearly all errors, and any that are about as bad. Empty if all candidates together have too few. */
function mainSpells(candidates: readonly Spell[], errors: readonly number[]): Spell[] {
  const needed = NEARLY_ALL * sum(errors);
  const largestFirst = candidates.map((spell) => sumIn(errors, spell)).sort((a, b) => b - a);
  const smallestNeeded = largestFirst[cumsum(largestFirst).findIndex((total) => total >= needed)];
  if (smallestNeeded === undefined) return [];
  return candidates.filter((spell) => sumIn(errors, spell) >= SIMILAR_SHARE * smallestNeeded);
}

/** A candidate with a smaller share of all errors is noise, and prolongs no main spell. */
const NOTABLE_SHARE = 0.005;
/** Two spells are neighbours if their gap is below this share of the time from the first main spell to the last. */
const NEIGHBOUR_GAP_SHARE = 0.2;

/** Merges each main spell with its neighbours among the candidates. All other candidates are dropped. */
function joinedWithNeighbours(
  main: readonly Spell[],
  candidates: readonly Spell[],
  errors: readonly number[],
): Spell[] {
  const gapLimit = NEIGHBOUR_GAP_SHARE * ((main.at(-1)?.[1] ?? 0) - (main[0]?.[0] ?? 0));
  const areNeighbours = ([from, to]: Spell, [otherFrom, otherTo]: Spell) =>
    from - otherTo < gapLimit && otherFrom - to < gapLimit;
  const isNotable = (spell: Spell) =>
    main.includes(spell) || sumIn(errors, spell) >= NOTABLE_SHARE * sum(errors);
  const isNearMain = (spell: Spell) => main.some((other) => areNeighbours(spell, other));
  const joined: Spell[] = [];
  for (const spell of candidates.filter(isNotable).filter(isNearMain)) {
    const previous = joined.at(-1);
    if (previous !== undefined && areNeighbours(spell, previous))
      joined[joined.length - 1] = [previous[0], spell[1]];
    else joined.push(spell);
  }
  return joined;
}

/** A severe outage raises the threshold, so only the peak of a mild outage may have been found. Each spell is therefore examined alone. */
function withRefinedEdges(counts: RequestCounts, spells: readonly Spell[]): Spell[] {
  const refined: Spell[] = [];
  for (const [i, spell] of spells.entries()) {
    const previousEnd = refined.at(-1)?.[1] ?? 0;
    const nextStart = spells[i + 1]?.[0] ?? counts.errors.length;
    refined.push(widened(counts, spell, [previousEnd, nextStart]));
  }
  return refined;
}

/** Repeats the whole search within a spell's surroundings. They exclude the other spells, so the series gets shorter and the recursion ends. */
function widened({ errors, responses }: RequestCounts, spell: Spell, surroundings: Spell): Spell {
  const hasNearlyAllErrors = sumIn(errors, spell) >= NEARLY_ALL * sumIn(errors, surroundings);
  if (hasNearlyAllErrors) return spell;
  const containsSpell = ([from, to]: Spell) => from <= spell[0] && to >= spell[1];
  const localSpells = spellsOf(errors.slice(...surroundings), responses.slice(...surroundings));
  return localSpells.map((local) => shifted(local, surroundings[0])).find(containsSpell) ?? spell;
}
