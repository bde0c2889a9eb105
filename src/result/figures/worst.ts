import { least, max, sum } from "d3-array";
import { BEYOND_MIN, type Figure, sliceSpan } from "./figure.ts";

/** A part's value in a slice. */
export interface Shown {
  readonly part: string;
  readonly slice: number;
  /** NaN without a sample. */
  readonly value: number;
  readonly samples: number;
  /** Unanswered requests among the samples. */
  readonly unanswered?: number;
  /** Samples above the limit. */
  readonly beyond?: number;
}

/**
 * Values with enough samples to be judged. An outage leaves few samples, and must not hide for that: `BEYOND_MIN` are enough if they are above
 * the limit, or if all requests went unanswered.
 */
export function judgeable<S extends Shown>(
  shown: readonly S[],
  { samplesMin }: Pick<Figure, "samplesMin">,
): S[] {
  return shown.filter(
    ({ samples, value, unanswered = 0, beyond = 0 }) =>
      !Number.isNaN(value) &&
      (samples >= samplesMin || beyond >= BEYOND_MIN || (unanswered === samples && unanswered >= BEYOND_MIN)),
  );
}

/** The number under which a slice counts as bad. Two slices that overlap may show the same outage, so they count as one. */
export const countedSlice = (slice: number, overlap: Figure["overlap"]): number =>
  slice === overlap?.slice ? slice - 1 : slice;

/** The value that a limit applies to, and its index: the worst part's, in the worst slice after the ignored ones. Undefined if too few slices count. */
export function decisive(
  shown: readonly Shown[],
  { better, badSlices, overlap }: Pick<Figure, "better" | "badSlices" | "overlap">,
  valueAt: (i: number) => number = (i) => shown[i]?.value ?? Number.NaN,
): { value: number; at: number } | undefined {
  const sign = better === "less" ? 1 : -1;
  const worstOf = new Map<number, { value: number; at: number }>();
  shown.forEach(({ slice }, at) => {
    const value = valueAt(at);
    const counted = countedSlice(slice, overlap);
    const before = worstOf.get(counted);
    if (before === undefined || sign * value > sign * before.value) worstOf.set(counted, { value, at });
  });
  // If all slices might be bad, the budget could not fail. Then the overlapping slices count separately.
  if (overlap !== undefined && worstOf.size <= badSlices)
    return decisive(shown, { better, badSlices }, valueAt);
  return [...worstOf.values()].sort((a, b) => sign * (b.value - a.value) || a.at - b.at)[badSlices];
}

/** The worst part and time of a run. */
interface WorstSlice {
  value: number;
  fromMs: number;
  toMs: number;
  part: string;
}

/**
 * A slice with few samples may be the worst by chance. It counts if it is judged by itself, or if the quiet slices together are worse than all
 * others. The first and the last slice of a run may be quiet only because they are cut short.
 */
function worstWithEvidence(figure: Figure, shown: readonly Shown[]): Shown | undefined {
  const sign = figure.better === "less" ? 1 : -1;
  const worstOf = (some: readonly Shown[]) =>
    least(some, (a, b) => sign * (b.value - a.value) || a.slice - b.slice);
  const all = shown.filter(({ value }) => !Number.isNaN(value));
  const most = max(all, ({ samples }) => samples) ?? 0;
  const last = max(shown, ({ slice }) => slice);
  const judged = new Set(judgeable(all, figure));
  const isSure = (one: Shown) => one.samples >= most / 10 || judged.has(one);
  const worst = worstOf(all.filter(isSure));
  const quiet = all.filter((one) => !isSure(one) && one.slice !== 0 && one.slice !== last);
  const samples = sum(quiet, (one) => one.samples);
  if (worst === undefined || samples < BEYOND_MIN) return worst;
  const together = sum(quiet, (one) => one.value * one.samples) / samples;
  return sign * together > sign * worst.value ? worstOf(quiet) : worst;
}

/** The worst part and slice of a run, which shows where to look; `decisive` gives the value to judge. */
export function worstIn(figure: Figure, shown: readonly Shown[]): WorstSlice | undefined {
  const worst = worstWithEvidence(figure, shown);
  if (worst === undefined) return undefined;
  const { value, part, slice } = worst;
  const observation = figure.parts.find((candidate) => candidate.part === part)?.slices[slice];
  if (observation?.kind === "level" && observation.atMs !== undefined) {
    const { atMs } = observation;
    return { value, fromMs: atMs, toMs: atMs, part: observation.part ?? part };
  }
  return { value, ...sliceSpan(figure, slice), part };
}
