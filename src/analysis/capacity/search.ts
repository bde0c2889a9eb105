import { pairs, sort } from "d3-array";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import { crossing, isExcessKnown } from "../experiment/excess.ts";
import { SEEDS_MAX } from "../search/base-run.ts";
import { type Bracket, bracketOf } from "../search/limit/bracket.ts";
import { LIMIT_SEEDS, type NoLimit, searchLimit } from "../search/limit/search.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import type { Guess } from "./guess-limit.ts";
import { checkAt, PROOF_SEEDS, prove, TRIES } from "./proof.ts";
import type { Note } from "./trying.ts";

export interface Found {
  status: "found" | NoLimit;
  bracket?: Bracket;
  proven?: { x: number; seeds: number };
  /** The first value that misses a budget, if values between it and the limit meet all. */
  gap?: number;
  notes: Note[];
}

/** Minimum number of runs: both ends of the range with all seeds. */
export const RUNS_MIN = 2 * LIMIT_SEEDS;
/** Maximum number of runs to find the budget that fails next, and the precision of its limit, as a share. */
const STEPS_ON = 4;
const NEXT = 0.06;

/**
 * Finds the value at which the first budget fails, proves a value near it, and finds the budget that fails next.
 *
 * @param asked loads that the answer has to judge, in ascending order: today's, and the plan
 */
export async function search(
  tested: SearchRuns,
  endSeeds = LIMIT_SEEDS,
  guess?: Guess,
  asked: readonly number[] = [],
): Promise<Found> {
  const near = guess
    ? { bracket: bracketOf(tested, guess.good, guess.bad), badEnd: guess.bad, isTight: true }
    : await narrowLimit(tested, endSeeds, tested.spareRuns > 0 ? TRIES * SEEDS_MAX : PROOF_SEEDS);
  if (typeof near === "string") return noLimit(tested, near);
  // A guess keeps away from the edge at which a figure may leap.
  const proof = await prove(tested, near.bracket, guess ? false : undefined);
  const { proven, bracket: narrowed } = await withAsked(tested, near.bracket, proof, asked);
  const first = { ...near, bracket: narrowed };
  // The seeds of the proof may have moved the limit.
  const { good } = first.bracket;
  const isMoved = tested.values.some((x) => (x - good) * (x - (proven?.x ?? good)) <= 0 && !tested.holds(x));
  const moved = isMoved ? await narrowLimit(tested, endSeeds, 0) : first;
  const { bracket, badEnd, isTight } = typeof moved === "string" ? first : moved;
  await findNextFailure(tested, bracket, badEnd);
  const odd = furtherLimits(tested, bracket);
  const lucky = [...odd.again, ...(odd.gap === undefined ? [] : [odd.gap])];
  if (tested.affords(lucky, LIMIT_SEEDS)) await tested.test(lucky, LIMIT_SEEDS);
  // A single collapse decides the mean of a few runs, so the interval from their figures is far too narrow.
  const collapse = firstCollapse(tested, bracket, proven?.x);
  const ends = [bracket.low, bracket.high, ...(collapse ? [proven?.x ?? collapse.x] : [])];
  const [notBefore, notBeyond] = bracket.bad > bracket.good ? [Math.max, Math.min] : [Math.min, Math.max];
  const missed = tested.values.filter(
    (x) => notBefore(x, bracket.bad) === x && tested.breaks(x) && tested.isClear(x),
  );
  const possible = ends.map((x) => notBeyond(notBefore(x, proven?.x ?? x), ...missed));
  const widened = {
    ...bracket,
    low: Math.min(...possible, bracket.at),
    high: Math.max(...possible, bracket.at),
  };
  const { again, gap } = furtherLimits(tested, widened);
  return {
    status: "found",
    bracket: widened,
    // Beyond a gap, a value that passes promises nothing for those before it.
    ...(gap !== undefined ? { gap } : proven === undefined ? {} : { proven }),
    notes: [
      ...(collapse && !clusterShortageIn(tested.replications(collapse.x)).clusterShortage
        ? [
            {
              at: tested.span.text(collapse.x),
              text: `results vary widely: a budget is missed by far in ${collapse.runs} of ${collapse.of} runs`,
            },
          ]
        : []),
      ...(isTight ? [] : [{ text: "a larger --runs would come closer to the limit" }]),
      ...again
        .slice(0, collapse ? 0 : 1)
        .map((x) => ({ at: tested.span.text(x), text: "all budgets are met again, beyond the limit" })),
    ],
  };
}

/** Checks the asked loads that lie between the proven load and the missed one, so that the answer need not guess. */
async function withAsked(
  tested: SearchRuns,
  bracket: Bracket,
  proven: Found["proven"],
  asked: readonly number[],
) {
  const found = { bracket, proven };
  for (const x of asked.map((load) => tested.span.snap(load))) {
    const { good, bad, low } = found.bracket;
    if (good > bad || x <= (found.proven?.x ?? low) || x >= bad) continue;
    const proof = await checkAt(tested, x);
    if (proof?.passes) found.proven = { x, seeds: proof.seeds };
    if (x > good && tested.holds(x)) found.bracket = bracketOf(tested, x, bad);
    else if (x > good && tested.breaks(x)) found.bracket = bracketOf(tested, good, x);
  }
  return found;
}

/** A run has collapsed if it exceeds a limit by this logarithm. */
const COLLAPSE = Math.log(4);

/** The first value between the proven one and the limit at which some runs collapse, while other runs meet all budgets. */
function firstCollapse(tested: SearchRuns, { good, bad }: Bracket, proven: number | undefined) {
  const values = bad > good ? tested.values : tested.values.reverse();
  for (const x of values.slice(values.indexOf(proven ?? Number.NaN) + 1, values.indexOf(bad) + 1)) {
    const worst = tested.replications(x).map((_, seed) =>
      Math.max(
        ...tested.binding
          .map((judged) => tested.ofSeed(judged, x, seed))
          .filter(isExcessKnown)
          .map(({ log }) => log),
      ),
    );
    const runs = worst.filter((log) => log > COLLAPSE).length;
    if (runs > 0 && worst.some((log) => log <= 0)) return { x, runs, of: worst.length };
  }
  return undefined;
}

/** Maximum number of values that are tried between two ends that miss different budgets. */
const STEPS_INSIDE = 8;
/** Maximum number of values that are tried between two ends that miss the same budgets. */
const STEPS_ALIKE = 3;

/** Looks for a value that meets all budgets between two ends that do not: a timeout or a pool may be too small or too large. */
export async function searchInside(tested: SearchRuns): Promise<number | undefined> {
  const { span } = tested;
  const missedByBoth = ([a, b]: [number, number]) =>
    tested.broken(a).filter(({ id }) => tested.broken(b).some((other) => other.id === id)).length;
  for (let step = 0; step < STEPS_INSIDE; step++) {
    const gaps = pairs(tested.values).filter((ends) => !ends.includes(span.middle(...ends)));
    const [gap] = sort(gaps, missedByBoth, ([low, high]) => low / high);
    if (gap === undefined || (step >= STEPS_ALIKE && missedByBoth(gap) > 0)) break;
    const middle = span.middle(...gap);
    if (!tested.affords([middle], LIMIT_SEEDS)) break;
    await tested.test([middle], 1);
    if (tested.holds(middle)) await tested.test([middle], LIMIT_SEEDS);
    if (tested.holds(middle)) return middle;
  }
  return undefined;
}

/** The limit between two close neighbours. */
async function narrowLimit(
  tested: SearchRuns,
  endSeeds: number,
  leftOver: number,
): Promise<{ bracket: Bracket; badEnd: number; isTight: boolean } | NoLimit> {
  const pair = await searchLimit(tested, LIMIT_SEEDS, leftOver, endSeeds);
  if (typeof pair === "string") return pair;
  const { good, bad, badEnd, isTight } = pair;
  const bracket = bracketOf(tested, good, bad);
  // Between two distant values a figure may be far from linear, which the interval from seeds does not cover.
  const whole = { low: Math.min(good, bad), high: Math.max(good, bad) };
  return { bracket: isTight ? bracket : { ...bracket, ...whole }, badEnd, isTight };
}

/** The result without a limit. If data are missing, notes say for which budgets, and at which end. */
function noLimit(tested: SearchRuns, status: NoLimit): Found {
  const { span, binding } = tested;
  const notes = [span.low, span.last].flatMap((x) => {
    const blank = binding.filter((judged) => !isExcessKnown(tested.reading(judged, x).excess));
    const ids = [...new Set(blank.map(({ limit }) => limit.id))].join(", ");
    if (ids === "") return [];
    return [
      {
        at: span.text(x),
        text: `there is too little data for ${ids}, or a run was cut short: try longer runs, or another range (--vary)`,
      },
    ];
  });
  return { status, notes: status === "no data" ? notes : [] };
}

/** Runs a few values beyond the limit, to find where the next budget fails. */
async function findNextFailure(tested: SearchRuns, { first, bad }: Bracket, end: number): Promise<void> {
  for (let step = 0; step < STEPS_ON; step++) {
    const others = tested.judged.filter(({ id }) => id !== first);
    const crossings = others.flatMap((judged) => breaksBetween(tested, judged.id, bad, end) ?? []);
    const [nearest] = crossings.sort((a, b) => Math.abs(a.good - bad) - Math.abs(b.good - bad));
    if (nearest === undefined || tested.span.areClose(nearest.good, nearest.bad, NEXT)) return;
    const middle = tested.span.middle(nearest.good, nearest.bad);
    if (!tested.affords([middle], 1)) return;
    await tested.test([middle], 1);
  }
}

/** The first two neighbouring values, towards the failing end, between which a budget fails. Values without data are skipped. */
export function breaksBetween(
  tested: SearchRuns,
  id: string,
  from: number,
  to: number,
): { good: number; bad: number; at: number } | undefined {
  const budget = tested.judged.find((judged) => judged.id === id);
  if (budget === undefined) return undefined;
  const way = Math.sign(to - from) || 1;
  const values = tested.values.filter((x) => (x - from) * way >= 0 && (to - x) * way >= 0);
  if (way < 0) values.reverse();
  const readings = values.map((x) => tested.reading(budget, x)).filter(({ excess }) => isExcessKnown(excess));
  for (const [i, bad] of readings.entries()) {
    const good = readings[i - 1];
    if (good === undefined || good.excess.plain > 0 || bad.excess.plain <= 0) continue;
    return { good: good.x, bad: bad.x, at: crossing(good, bad) };
  }
  return undefined;
}

/** A value within this factor of the limit is the limit to a reader. */
const NEAR = 1.05;

/** Values on the other side of the limit that unexpectedly pass, and the first that unexpectedly fails. Values within its interval are ignored. */
export function furtherLimits(tested: SearchRuns, { at, good, bad, low, high }: Bracket) {
  const least = Math.min(low, good, bad, at / NEAR);
  const most = Math.max(high, good, bad, at * NEAR);
  const below = tested.values.filter((x) => x < least);
  const above = tested.values.filter((x) => x > most);
  const [before, beyond] = bad > good ? [below, above] : [above, below];
  const sooner = before.filter((x) => tested.breaks(x));
  return { again: beyond.filter((x) => tested.holds(x)), gap: sooner.at(bad > good ? 0 : -1) };
}
