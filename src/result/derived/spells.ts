import { cumsum, greatest, pairs, range, sum } from "d3-array";

/** Windows of a series, without the last one. */
export type Spell = readonly [from: number, to: number];

/** Share of the unanswered requests that the main spells contain. Others are named only if they are close to one of them. */
const MAIN_LOSS_SHARE = 0.9;
/** A smaller share of the losses is stray, and prolongs no spell. */
const STRAY = 0.005;
/** A calm time beside a spell counts if it takes this part of the time from the first to the last. */
const CALM = 0.2;
/** Windows belong to a spell if their requests fare worse, on average, than at this part of its share of unanswered requests. */
const THRESHOLD_FACTOR = 2 / 3;
/** Spells are about as bad if one has this share of the losses of the other. */
const SIMILAR_LOSS_RATIO = 0.75;
/** Thresholds below this share are not tried. */
const LOWEST = 1e-9;

/**
 * The times in which nearly all requests without an answer were lost. Each begins and ends where the share of unanswered requests leaps, so
 * that one share describes all of it, and calm times between two spells belong to neither.
 */
export function spellsOf(lost: readonly number[], answered: readonly number[]): Spell[] {
  const shareIn = (spells: readonly Spell[]): number => {
    const failed = sumOf(lost, spells);
    return failed / (failed + sumOf(answered, spells));
  };
  /** Spells whose share is above a threshold. If these hold too few of the losses, the threshold is lowered. */
  const above = (threshold: number): Spell[] => {
    const all = highest(lost.map((failed, w) => failed - threshold * (failed + (answered[w] ?? 0))));
    const main = fewest(all, lost, MAIN_LOSS_SHARE * sum(lost));
    const notable = all.filter((spell) => main.includes(spell) || sumIn(lost, spell) >= STRAY * sum(lost));
    const found = withNeighbours(main, notable);
    return found.length > 0 || !(threshold > LOWEST) ? found : above(THRESHOLD_FACTOR * threshold);
  };
  const isLost = (count: number) => count > 0;
  let spells: Spell[] = [
    [Math.max(0, lost.findIndex(isLost)), lost.findLastIndex(isLost) + 1 || lost.length],
  ];
  for (;;) {
    const next = above(THRESHOLD_FACTOR * shareIn(spells));
    // Each round excludes calmer times, until these would be a part of the story, too.
    if (next.length === 0 || !(shareIn(next) > shareIn(spells))) break;
    spells = next;
  }
  const [first, ...others] = spells.flatMap((spell) => split(spell, lost, shareIn(spells), answered)) as [
    Spell,
    ...Spell[],
  ];
  if (others.length === 0) return inPhases(first, lost, answered);
  const all = [first, ...others];
  for (const [i, spell] of all.entries())
    all[i] = widened(spell, [all[i - 1]?.[1] ?? 0, all[i + 1]?.[0] ?? lost.length], lost, answered);
  return all;
}

/** A spell beside a worse one may be only the peak of a mild outage. So its edges are found anew within the time between its neighbours. */
function widened(spell: Spell, around: Spell, lost: readonly number[], answered: readonly number[]): Spell {
  if (sumIn(lost, spell) >= MAIN_LOSS_SHARE * sumIn(lost, around)) return spell;
  const [from] = around;
  const found = spellsOf(lost.slice(...around), answered.slice(...around))
    .map(([first, end]): Spell => [from + first, from + end])
    .find(([first, end]) => first <= spell[0] && end >= spell[1]);
  return found ?? spell;
}

/** A peak has this many times the share of unanswered requests of its spell. */
const PEAK = 2.5;

/** The part of a spell that has most of its losses, at a far higher share. The mean of the spell would hide that outage. */
export function worstPartOf(
  spell: Spell,
  lost: readonly number[],
  answered: readonly number[],
): Spell | undefined {
  const all = sumIn(lost, spell);
  const threshold = (PEAK * all) / (all + sumIn(answered, spell));
  return highest(lost.map((failed, w) => failed - threshold * (failed + (answered[w] ?? 0)))).find(
    (peak) => peak[0] >= spell[0] && peak[1] <= spell[1] && 2 * sumIn(lost, peak) > all,
  );
}

/** The start or end of a spell has only stray losses if it loses less than this part of the spell's share. */
const STRAY_THRESHOLD_FACTOR = 0.25;

/** Stray losses are left out only if the spell's share is this many times as high without them. Otherwise its first and last loss date it. */
const DILUTED = 1.1;

/** A spell without the stray losses at its start and end, which would stretch its time and dilute its share. It keeps nearly all losses. */
export function withoutStrays(spell: Spell, lost: readonly number[], answered: readonly number[]): Spell {
  const shareIn = (part: Spell) => sumIn(lost, part) / (sumIn(lost, part) + sumIn(answered, part));
  const narrowed = (whole: Spell): Spell => {
    const [from] = whole;
    const threshold = STRAY_THRESHOLD_FACTOR * shareIn(whole);
    const scores = range(...whole).map(
      (w) => (1 - threshold) * (lost[w] ?? 0) - threshold * (answered[w] ?? 0),
    );
    const parts = highest(scores).map(([first, end]): Spell => [from + first, from + end]);
    const main = greatest(parts, (part) => sumIn(lost, part)) ?? whole;
    const hasNearlyAll = sumIn(lost, main) >= MAIN_LOSS_SHARE * sumIn(lost, spell);
    return hasNearlyAll && shareIn(main) > DILUTED * shareIn(whole) ? narrowed(main) : whole;
  };
  return narrowed(spell);
}

/** Two phases differ if one loses this many times the share of the other. */
const PHASES_APART = 4;
/** Minimum number of windows of the milder phase, and its minimum part of the spell. */
const MILD = { windows: 20, part: 0.4 };

/** Divides a spell into a bad phase and a long mild one, if it has both: their mean would describe neither. */
function inPhases([from, to]: Spell, lost: readonly number[], answered: readonly number[]): Spell[] {
  const [lostUpTo, answeredUpTo] = [lost, answered].map((counts) => [
    0,
    ...cumsum(counts.slice(from, to)),
  ]) as [number[], number[]];
  const phaseOf = (first: number, end: number) => {
    const [failed, good] = [lostUpTo, answeredUpTo].map((upTo) => (upTo[end] ?? 0) - (upTo[first] ?? 0)) as [
      number,
      number,
    ];
    return { failed, share: failed / (failed + good), windows: end - first };
  };
  const phasesAt = (w: number) => [phaseOf(0, w), phaseOf(w, to - from)] as const;
  // The border at which two shares fit the windows best, by least squares.
  const border = greatest(range(1, to - from), (w) =>
    sum(phasesAt(w), ({ failed, share }) => failed * share),
  );
  if (border === undefined) return [[from, to]];
  const [mild, bad] = phasesAt(border).toSorted((a, b) => a.share - b.share) as [
    ReturnType<typeof phaseOf>,
    ReturnType<typeof phaseOf>,
  ];
  const isApart =
    bad.share >= PHASES_APART * mild.share &&
    mild.windows >= Math.max(MILD.windows, MILD.part * (to - from)) &&
    Math.min(mild.failed, bad.failed) >= (1 - MAIN_LOSS_SHARE) * (lostUpTo.at(-1) ?? 0) &&
    // The mild phase has to lose requests all the time.
    2 * range(from, to).filter((w) => (lost[w] ?? 0) > 0).length > to - from + bad.windows;
  // Calm windows at the border belong to neither phase.
  return isApart
    ? [
        [from, lost.findLastIndex((count, w) => count > 0 && w < from + border) + 1],
        [lost.findIndex((count, w) => count > 0 && w >= from + border), to],
      ]
    : [[from, to]];
}

/** A time without losses is no chance if this many would have been expected in it. */
const EXPECTED_MIN = 20;

/** A gap without losses is busy if it should have had this share of the spell's losses. A busy gap splits a spell at half the usual length. */
const BUSY_GAP = 0.2;

/** Divides a spell at its longest time without any loss, if that is a good part of it, and both halves likewise. */
function split(
  [from, to]: Spell,
  lost: readonly number[],
  share: number,
  answered: readonly number[],
): Spell[] {
  const losses = range(from, to).filter((w) => (lost[w] ?? 0) > 0);
  const gaps = pairs(losses, (before, after): Spell => [before + 1, after]);
  const gap = greatest(gaps, ([first, end]) => end - first);
  if (gap === undefined) return [[from, to]];
  const expected = share * sumIn(answered, gap);
  const calm = expected >= BUSY_GAP * sumIn(lost, [from, to]) ? CALM / 2 : CALM;
  return expected >= EXPECTED_MIN && gap[1] - gap[0] >= calm * (to - from)
    ? [...split([from, gap[0]], lost, share, answered), ...split([gap[1], to], lost, share, answered)]
    : [[from, to]];
}

const sumIn = (counts: readonly number[], spell: Spell): number => sum(counts.slice(...spell));
const sumOf = (counts: readonly number[], spells: readonly Spell[]): number =>
  sum(spells, (spell) => sumIn(counts, spell));

/** The fewest spells that have at least this sum of counts, in their order; none if all of them have less. */
function fewest(spells: readonly Spell[], counts: readonly number[], least: number): Spell[] {
  const byCount = spells.toSorted((a, b) => sumIn(counts, b) - sumIn(counts, a));
  const enough = cumsum(byCount, (spell) => sumIn(counts, spell)).findIndex((sum) => sum >= least) + 1;
  // A reader would miss a spell that is about as bad as one that is named.
  const smallest = sumIn(counts, byCount[enough - 1] ?? [0, 0]);
  return enough === 0 ? [] : spells.filter((spell) => sumIn(counts, spell) >= SIMILAR_LOSS_RATIO * smallest);
}

/** The main spells, joined with all others that have little time between them. */
function withNeighbours(main: readonly Spell[], all: readonly Spell[]): Spell[] {
  const calm = CALM * ((main.at(-1)?.[1] ?? 0) - (main[0]?.[0] ?? 0));
  const isNear = ([from, to]: Spell, [otherFrom, otherTo]: Spell) =>
    from - otherTo < calm && otherFrom - to < calm;
  const found: Spell[] = [];
  for (const spell of all.filter((one) => main.some((other) => isNear(one, other)))) {
    const last = found.at(-1);
    if (last !== undefined && isNear(spell, last)) found.splice(-1, 1, [last[0], spell[1]]);
    else found.push(spell);
  }
  return found;
}

/** All maximal scoring subsequences: none can be extended or joined with a higher sum (Ruzzo and Tompa 1999). */
function highest(scores: readonly number[]): Spell[] {
  /** Spells so far, with the sums of all scores before and after them. */
  const found: { from: number; to: number; before: number; after: number }[] = [];
  let after = 0;
  for (const [w, score] of scores.entries()) {
    const before = after;
    after += score;
    if (score <= 0) continue;
    const last = { from: w, to: w + 1, before, after };
    for (;;) {
      const lower = found.findLastIndex((spell) => spell.before < last.before);
      const other = found[lower];
      if (other === undefined || other.after >= last.after) break;
      last.from = other.from;
      last.before = other.before;
      found.length = lower;
    }
    found.push(last);
  }
  return found.map(({ from, to }) => [from, to]);
}
