import { min, mode, pairs } from "d3-array";

/** A period [ms from the start]. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** A value over a period. */
export interface PeriodValue extends Period {
  readonly value: number;
}

/** Largest difference between steps that count as equal, as a share of the step. */
const JITTER = 0.1;
/** Number of steps on each side of a row that determine its interval. */
const NEIGHBOURS = 3;

/**
 * The period that each row covers: usually until the next row. If rows are missing after it, it is as long as neighbouring periods,
 * because an interval may change within a table.
 *
 * @param atMs ascending, each moment once
 * @param isBefore whether a row covers the time before it
 * @param isCount whether the rows are counts, which have no row for an interval without requests
 */
export function rowPeriods(atMs: readonly number[], isBefore: boolean, isCount = false): Period[] {
  if (isBefore)
    return rowPeriods(atMs.map((at) => -at).reverse(), false, isCount)
      .map(({ from, to }) => ({ from: 0 - to, to: 0 - from }))
      .reverse();
  const steps = pairs(atMs, (a, b) => b - a);
  const gridMs = isCount ? gridOf(steps) : undefined;
  return atMs.map((from, i) => {
    const next = atMs[i + 1];
    const usual = intervalAt(steps, i) ?? gridMs;
    const isGap = next !== undefined && usual !== undefined && next - from > (1 + 2 * JITTER) * usual;
    // No sum, because a period has to end exactly where the next begins.
    if (next !== undefined && !isGap) return { from, to: next };
    return { from, to: from + (usual ?? steps.at(-1) ?? 0) };
  });
}

/** The interval of a table with missing rows: its most common step, if that repeats and all others are multiples of it. */
function gridOf(steps: readonly number[]): number | undefined {
  const shortest = min(steps) ?? 0;
  const isUsual = mode(steps) === shortest && steps.filter((step) => step === shortest).length >= NEIGHBOURS;
  return isUsual && steps.every((step) => step % shortest === 0) ? shortest : undefined;
}

/** The longest interval of the steps next to a row; undefined if they are irregular. */
function intervalAt(steps: readonly number[], i: number): number | undefined {
  const sides = [steps.slice(Math.max(0, i - NEIGHBOURS), i), steps.slice(i + 1, i + 1 + NEIGHBOURS)];
  const usual = sides.filter((side) => side.length > 0).map(usualOf);
  const isKnown = sides.flat().length > 1 && !usual.includes(undefined);
  return isKnown ? Math.max(...(usual as number[])) : undefined;
}

/** The length that most steps share; undefined if they differ. */
function usualOf(steps: readonly number[]): number | undefined {
  const isLike = (a: number) => (b: number) => Math.abs(a - b) <= JITTER * Math.min(a, b);
  return steps.find((step) => steps.filter(isLike(step)).length * 2 > steps.length);
}

/** Combines the values that several series have at the same time. Each series has its periods in order. */
export function combineSeries(
  all: readonly (readonly PeriodValue[])[],
  combine: (values: readonly number[]) => number,
): readonly PeriodValue[] {
  const [only = [], another] = all;
  if (another === undefined) return only;
  const ends = new Set(all.flatMap((series) => series.flatMap(({ from, to }) => [from, to])));
  const next = all.map(() => 0);
  return pairs([...ends].sort((a, b) => a - b)).flatMap(([from, to]): PeriodValue[] => {
    const values = all.flatMap((series, i) => {
      while ((series[next[i] ?? 0]?.to ?? Number.POSITIVE_INFINITY) <= from) next[i] = (next[i] ?? 0) + 1;
      const current = series[next[i] ?? 0];
      return current !== undefined && current.from <= from ? [current.value] : [];
    });
    return values.length === 0 ? [] : [{ from, to, value: combine(values) }];
  });
}
