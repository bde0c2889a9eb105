/**
 * Divides a time series of requests into *spells*: periods with errors, each of which one error rate describes well.
 *
 *     errors   . . . . 8 9 7 9 . . . . . . 9 8 9 1 2 1 1 . .
 *     spells           [-----]             [---] [-----]
 *
 * The method is bottom-up segmentation. Each window begins as a segment of its own. The most similar neighbours are merged, until all
 * neighbours clearly differ.
 */
import { sum } from "d3-array";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "./loss-windows.ts";
import { LOSS_SHARES } from "./losses.ts";
import { isSignificant } from "./significance.ts";

/** A range of time windows; `to` is excluded. */
export type Spell = readonly [from: number, to: number];

export const sumIn = (counts: readonly number[], spell: Spell): number => sum(counts.slice(...spell));

/** A range without the windows at its ends whose count is zero. It must have another window. */
export function trimmed(counts: readonly number[], [from, to]: Spell): Spell {
  const countsInRange = counts.slice(from, to);
  return [from + countsInRange.findIndex(Boolean), from + countsInRange.findLastIndex(Boolean) + 1];
}

/** A range without the windows at its ends that have clearly less than half of its highest count, or none. @param k the scale, 1/k */
export function burstIn(counts: readonly number[], spell: Spell, k: number): Spell {
  const highest = Math.max(...counts.slice(...spell));
  const isQuiet = (count: number) => 2 * count < highest && isSignificant(count, highest, k);
  return trimmed(
    counts.map((count) => (isQuiet(count) ? 0 : count)),
    spell,
  );
}

/** The ranges of consecutive windows that meet a condition. */
export const spellsWhere = (isMet: readonly boolean[]): Spell[] =>
  isMet.flatMap((begins, from): Spell[] => {
    if (!begins || isMet[from - 1]) return [];
    const to = isMet.indexOf(false, from);
    return [[from, to < 0 ? isMet.length : to]];
  });

/** Neighbours stay apart only if one has this many times the error rate of the other. */
const RATE_RATIO_MIN = 4;
/** A peak that is shorter than this needs a higher ratio, because errors come in bursts. */
const SHORT_PEAK = { ms: 8000, ratioMin: 10 };
/** Below this log-likelihood ratio, two error rates may differ by chance. */
const EVIDENCE_MIN = 8;
/** In a series with few errors, a spell needs only this share of them. */
const NOTABLE_SHARE = 0.1;
/** From this number on, errors are not stray if their rate is that of an outage. */
const FREQUENT_MIN = 8;
/** An outage begins and ends within a window, so errors this close to it do not make a milder neighbour a spell [ms]. */
const EDGE_MS = 2000;

interface Segment {
  readonly from: number;
  readonly to: number;
  readonly errors: number;
  readonly requests: number;
}

/**
 * The spells in order of time, each from its first error to its last. Stray errors belong to none.
 *
 * @param errors simulated errors in each window
 * @param requests simulated requests in each window, including the errors
 */
export function spellsOf(errors: readonly number[], requests: readonly number[], windowMs: number): Spell[] {
  const errorsMin = Math.min(REPORTED_MIN, NOTABLE_SHARE * sum(errors));
  if (errorsMin === 0) return [];
  const windows = requests
    .map((count, w) => ({ from: w, to: w + 1, errors: errors[w] ?? 0, requests: count }))
    .filter((window) => window.requests > 0);
  const segments = mergeNeighbours(windows, (a, b) => mergeCost(a, b, errorsMin, windowMs));

  const notable = segments.filter((segment, i) => {
    const innerErrors = sumIn(errors, withoutEdges(segment, segments[i - 1], segments[i + 1], windowMs));
    const isOutage = innerErrors >= FREQUENT_MIN && rateOf(segment) >= LOSS_SHARES.some;
    return innerErrors >= errorsMin || isOutage;
  });
  const spells = notable.map((segment) => {
    const [from, to] = trimmed(errors, [segment.from, segment.to]);
    return { ...segment, from, to };
  });

  // Last, spells are joined if only a usual pause lies between them.
  const isFlawless = requests.map((count, w) => count > 0 && !errors[w]);
  const pauseCost = (a: Segment, b: Segment) =>
    isUsualPause(isFlawless, a, b) ? 0 : Number.POSITIVE_INFINITY;
  return mergeNeighbours(spells, pauseCost).map(({ from, to }) => [from, to]);
}

/** The evidence that two neighbours have different error rates; Infinity if they differ so clearly that they must stay apart. */
function mergeCost(a: Segment, b: Segment, errorsMin: number, windowMs: number): number {
  const lengthMs = ({ from, to }: Segment) => (to - from) * windowMs;
  const [mild, severe] = rateOf(a) < rateOf(b) ? [a, b] : [b, a];
  const evidence = logLikelihood(a) + logLikelihood(b) - logLikelihood(merged(a, b));
  const ratioMin = lengthMs(severe) < SHORT_PEAK.ms ? SHORT_PEAK.ratioMin : RATE_RATIO_MIN;
  const areDistinct =
    evidence >= EVIDENCE_MIN &&
    severe.errors >= errorsMin &&
    rateOf(severe) >= ratioMin * rateOf(mild) &&
    lengthMs(mild) >= LOSS_WINDOW_MS;
  return areDistinct ? Number.POSITIVE_INFINITY : evidence;
}

/** A segment's windows, without `EDGE_MS` beside each neighbour that has a higher error rate. */
function withoutEdges(
  segment: Segment,
  previous: Segment | undefined,
  next: Segment | undefined,
  windowMs: number,
): Spell {
  const edgeWindowsAt = (neighbour: Segment | undefined) =>
    neighbour !== undefined && rateOf(neighbour) > rateOf(segment) ? Math.floor(EDGE_MS / windowMs) : 0;
  return [segment.from + edgeWindowsAt(previous), segment.to - edgeWindowsAt(next)];
}

/** A pause ends a spell only if it is this many times as long as the pauses among its errors. */
const PAUSE_RATIO_MIN = 6;

/**
 * Whether two spells are the same steady errors. Errors come in bursts, so they have longer pauses than their rate explains.
 *
 * @param isFlawless whether each window has requests, and no errors
 */
function isUsualPause(isFlawless: readonly boolean[], a: Segment, b: Segment): boolean {
  const pauses = [a, b].flatMap(({ from, to }) => spellsWhere(isFlawless.slice(from, to)));
  const longestFirst = pauses.map(([from, to]) => to - from).sort((x, y) => y - x);
  // The two longest pauses are skipped, because a stray error may have caused one in each spell.
  const usualPause = longestFirst[2] ?? 0;
  const ratio = rateOf(a) / rateOf(b);
  const haveSimilarRates = Math.max(ratio, 1 / ratio) < RATE_RATIO_MIN;
  return haveSimilarRates && b.from - a.to < PAUSE_RATIO_MIN * usualPause;
}

/** Merges two segments if each is the other's cheaper neighbour, until all costs are infinite. This nearest-neighbour chain takes linear time. */
function mergeNeighbours(
  segments: readonly Segment[],
  costOf: (a: Segment, b: Segment) => number,
): Segment[] {
  const done: Segment[] = [];
  const waiting = segments.toReversed();
  for (let current = waiting.pop(); current !== undefined; current = waiting.pop()) {
    const previous = done.at(-1);
    const next = waiting.at(-1);
    const cost = previous ? costOf(previous, current) : Number.POSITIVE_INFINITY;
    if (previous && Number.isFinite(cost) && (next === undefined || cost <= costOf(current, next))) {
      done.pop();
      // The segment before these two has a new neighbour, so it is examined again.
      waiting.push(merged(previous, current), ...done.splice(-1));
    } else done.push(current);
  }
  return done;
}

const merged = (a: Segment, b: Segment): Segment => ({
  from: a.from,
  to: b.to,
  errors: a.errors + b.errors,
  requests: a.requests + b.requests,
});

const rateOf = ({ errors, requests }: Segment): number => errors / requests;

/** The binomial log-likelihood of a segment's counts at its own error rate. */
function logLikelihood({ errors, requests }: Segment): number {
  const term = (count: number) => (count > 0 ? count * Math.log(count / requests) : 0);
  return term(errors) + term(requests - errors);
}
