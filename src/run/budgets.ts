import type { WorldSnapshot } from "../model/world-snapshot.ts";
import { REPORTED_MIN } from "../result/derived/loss-windows.ts";
import { maxSeedDifference } from "../result/derived/significance.ts";
import { figureHas } from "../result/figures/budget-figures.ts";
import {
  asksForGood,
  beyondIn,
  type Figure,
  type Observation,
  unansweredIn,
} from "../result/figures/figure.ts";
import { forLimit, hasCountedErrors, ignoredShare, withoutErrors } from "../result/figures/latency-errors.ts";
import { metricNotesOf } from "../result/figures/metric-notes.ts";
import { metricText } from "../result/figures/metric-text.ts";
import { unsettledIn } from "../result/figures/unsettled.ts";
import { decisive, judgeable, type Shown, worstIn } from "../result/figures/worst.ts";
import type { Goal, Result } from "../result/result.ts";
import type { Budget } from "../scenario/scenario.ts";
import { LogBinSum } from "../stats/log-bins.ts";
import { figuresOf, observed } from "./observe/observe.ts";

const MINUTE_MS = 60_000;
const WRITTEN_SHARE_MAX = 0.999999;

/** Each figure of a budget with its limit and its worst minute. */
export function goalsOf(
  budget: Budget,
  figures: readonly Figure[],
  world: WorldSnapshot,
  result: Result,
): Goal[] {
  const { severity, max = null, min = null } = budget;
  if (severity === "off" || (max === null && min === null)) return [];
  return figures.map((figure) => {
    const { better, value, inTime, few, between, isClose, unsettled, unsettledAbout, isKept } = verdictOn(
      figure,
      budget,
    );
    return {
      id: figure.id,
      figure: budget.figure,
      text: metricText(figure),
      ...metricNotesOf(figure),
      unit: figure.unit,
      value,
      max,
      min,
      severity,
      ...(inTime === undefined ? {} : { inTime }),
      ...errorsOf(budget, figure),
      ...(isClose || (between !== undefined && isWide(between)) ? { between } : {}),
      isKept,
      ...(isClose && { isTooClose: true as const }),
      ...(few === undefined ? {} : { fewSamples: few }),
      ...(figure.alone === undefined ? {} : { alone: figure.alone }),
      ...(figure.assumes && { assumes: figure.assumes }),
      ...(figure.hasStoppedQueue && { hasStoppedQueue: true as const }),
      ...(unsettled === undefined ? {} : { unsettled, unsettledAbout }),
      worst: worstOf({ ...byMinute(budget, figure, world, result), better }),
    };
  });
}

/** A budget of a run that was cut short. Its value would count open requests as errors, and time that was never simulated. */
export function withoutVerdict({ id, figure, text, unit, max, min, severity, errorsCountAsMs }: Goal): Goal {
  const goal = { id, figure, text, unit, value: null, max, min, severity, isKept: null, worst: null };
  return errorsCountAsMs === undefined ? goal : { ...goal, errorsCountAsMs };
}

/** How errors bear on the verdict on a latency. */
function errorsOf(budget: Budget, figure: Figure): Pick<Goal, "ignoredErrors" | "isMissedByErrors"> {
  const ignoredErrors = ignoredShare([figure]);
  const isMissedByErrors =
    hasCountedErrors([figure]) && isBeyondLimit(figure, budget) && isKeptWell(budget, withoutErrors(figure));
  return {
    ...(ignoredErrors !== undefined && { ignoredErrors }),
    ...(isMissedByErrors && { isMissedByErrors }),
  };
}

/** The verdict of a single run on a figure, with its reasons. */
export function verdictOn(figure: Figure, { max = null, min = null }: Limits) {
  const { better, value, isWithin, inTime } = decisiveSide(figure, max, min);
  const few = isWithin === true ? fewTrials(figure) : undefined;
  const between = otherSeeds(forLimit(figure, better));
  const isClose = isNearLimit(between, { max, min });
  const { why: unsettled, about: unsettledAbout = [] } = unsettledIn([figure]) ?? {};
  // A figure that would keep growing in a longer run gets no verdict.
  const isKept = isClose || (isWithin && (unsettled !== undefined || few !== undefined)) ? null : isWithin;
  // Figures are written with six digits, and a share below 1 must not become 1.
  const written =
    value !== null && figure.unit === "share" && value < 1 ? Math.min(value, WRITTEN_SHARE_MAX) : value;
  return { better, value: written, inTime, few, between, isClose, unsettled, unsettledAbout, isKept };
}

/**
 * The value that decides whether a figure meets its budget, and whether it does. With a maximum and a minimum, the missed limit decides.
 */
function decisiveSide(figure: Figure, max: number | null, min: number | null) {
  const side = (better: Figure["better"], isKept: (value: number) => boolean) => {
    const shown = judgeable(valuesBySlice(forLimit(figure, better)), figure);
    const found = decisive(shown, { ...figure, better });
    const value = found?.value ?? null;
    const isWithin = value === null ? null : isKept(value);
    return { better, value, isWithin, inTime: inTimeOf(figure, shown[found?.at ?? -1], max) };
  };
  const above = () => side("more", (value) => min === null || value >= min);
  if (max === null || (min !== null && above().isWithin === false)) return above();
  return side("less", (value) => value <= max);
}

/** Whether a run meets a budget that asks for a good figure, unlike a budget that requires high latencies. */
export function isKeptWell({ max, min }: Budget, figure: Figure): boolean {
  return (
    asksForGood(figure, { max, min }) && decisiveSide(figure, max ?? null, min ?? null).isWithin === true
  );
}

/** The value that is compared with a budget's limits. */
export const comparedValue = ({ max, min }: Budget, figure: Figure): number | null =>
  decisiveSide(figure, max ?? null, min ?? null).value;

/** A run with too few samples for a verdict of its own still counts towards a pass of all seeds. */
export const withAnySamples = (budget: Budget, figure: Figure): Figure =>
  comparedValue(budget, figure) === null ? { ...figure, samplesMin: 1 } : figure;

/** The share of requests answered within a limit, if the quantile compared with it falls on requests without an answer. */
function inTimeOf({ take, parts }: Figure, shown: Shown | undefined, max: number | null): number | undefined {
  const { part, slice, samples, unanswered = 0 } = shown ?? { part: "", slice: 0, samples: 0 };
  if (max === null || take === "mean" || unanswered <= (1 - take) * samples) return undefined;
  const times = parts.find((candidate) => candidate.part === part)?.slices[slice];
  if (times?.kind !== "times") return undefined;
  const all = new LogBinSum(times.binsAnOctave);
  all.add(times);
  return all.shareUpTo(max);
}

/** The number of trials behind a share, if it is so small that the share may be chance; otherwise undefined. */
function fewTrials({ unit, parts }: Figure): number | undefined {
  const seen = parts.flatMap(({ slices }) => slices);
  if (
    unit !== "share" ||
    seen.some((observation) => observation.kind !== "ratio" || observation.whole !== observation.samples)
  )
    return undefined;
  const trials = seen.reduce((sum, { samples }) => sum + samples, 0);
  return trials < REPORTED_MIN ? Math.round(trials) : undefined;
}

/**
 * The range in which the figure of another seed lies, for a share of requests or a latency quantile. Undefined for several parts or slices:
 * their worst value depends less on chance.
 */
function otherSeeds({ unit, take, parts }: Figure): [number, number] | undefined {
  const [seen, ...others] = parts.flatMap(({ slices }) => slices);
  if (seen === undefined || others.length > 0 || seen.samples === 0) return undefined;
  const { samples } = seen;
  const around = (share: number): [number, number] => {
    const chance = maxSeedDifference(Math.min(share, 1 - share) * samples) / samples;
    return [Math.max(0, share - chance), Math.min(1, share + chance)];
  };
  if (seen.kind === "ratio")
    return unit === "share" && seen.whole === samples ? around(seen.part / samples) : undefined;
  if (seen.kind !== "times" || take === "mean") return undefined;
  const times = new LogBinSum(seen.binsAnOctave);
  times.add(seen);
  const [low, high] = around(take);
  return high < 1 ? [times.quantile(low), times.quantile(high)] : undefined;
}

type Limits = Readonly<Partial<Record<"max" | "min", number | null | undefined>>>;

const isNearLimit = (between: readonly [number, number] | undefined, { max, min }: Limits): boolean =>
  between !== undefined &&
  [max, min].some((limit) => typeof limit === "number" && between[0] < limit && limit < between[1]);

/** Whether a figure is too close to a limit for one run to tell. */
export const isTooClose = (figure: Figure, limits: Limits): boolean =>
  isNearLimit(otherSeeds(figure), limits);

export const isBeyondLimit = (figure: Figure, { max = null, min = null }: Limits): boolean =>
  decisiveSide(figure, max, min).isWithin === false;

/** Whether a run calls a goal missed. */
export const isMissed = (figure: Figure, limits: Limits): boolean =>
  isBeyondLimit(figure, limits) && !isTooClose(figure, limits);

/** Whether a range is too wide to be shown as a single figure. */
const isWide = ([low, high]: readonly [number, number]): boolean => high > 1.25 * low && low > 1;

/** The figure minute by minute if it covers at least two minutes; otherwise unchanged. */
function byMinute(budget: Budget, figure: Figure, world: WorldSnapshot, result: Result): Figure {
  const isWhole = figure.sliceMs === figure.toMs - figure.fromMs;
  if (!isWhole || figure.sliceMs < 2 * MINUTE_MS || !figureHas(budget, "period", "minute")) return figure;
  const sliced = { ...budget, slices: { each: MINUTE_MS, bad: 0 } } as Budget;
  const run = { world, result };
  return figuresOf(sliced, observed(sliced, run, figure), run).find(({ id }) => id === figure.id) ?? figure;
}

/** The value of every part in every slice. */
function valuesBySlice({ parts, take }: Figure): Shown[] {
  return parts.flatMap(({ part, slices }) =>
    slices.map((observation, slice) => ({
      part,
      slice,
      value: figureOf(observation, take),
      samples: observation.samples,
      unanswered: unansweredIn(observation),
      beyond: beyondIn(observation),
    })),
  );
}

/** The worst minute or moment; null if there is only one value for the whole run. */
function worstOf(figure: Figure): Goal["worst"] {
  const worst = worstIn(figure, judgeable(valuesBySlice(figure), figure));
  if (worst === undefined) return null;
  const isMoment = worst.fromMs === worst.toMs;
  if (!isMoment && figure.sliceMs === figure.toMs - figure.fromMs) return null;
  return { value: worst.value, atMs: worst.fromMs, part: worst.part };
}

export function figureOf(observation: Observation, take: Figure["take"]): number {
  switch (observation.kind) {
    case "level":
      return observation.value ?? Number.NaN;
    case "ratio":
      return observation.whole > 0 ? observation.part / observation.whole : Number.NaN;
    case "times": {
      const times = new LogBinSum(observation.binsAnOctave);
      times.add(observation);
      return take === "mean" ? times.mean : times.quantile(take);
    }
  }
}
