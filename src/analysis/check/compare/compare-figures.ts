import type { ComparedFigure, Comparison } from "../../../result/compare/comparison.ts";
import type { Figure, Replication } from "../../../result/figures/figure.ts";
import { metricNotesOf } from "../../../result/figures/metric-notes.ts";
import { metricText } from "../../../result/figures/metric-text.ts";
import { tBeyond, tQuantile } from "../../../stats/student.ts";
import { jackknifeError } from "../bounds.ts";
import { type Jackknifed, jackknifed } from "../estimate.ts";
import { type MetricPair, metricPairs, type PairedRuns } from "./metric-pairs.ts";

/** Confidence of the intervals, and of the verdicts "better" and "worse" on all figures together. */
export const CONFIDENCE = 0.95;

interface Measured {
  figure: Figure;
  isBudget: boolean;
  a: Jackknifed;
  b: Jackknifed;
  paired: PairedDifference;
}

type ComparedFigures = Pick<Comparison, "figures" | "leftOut">;

/**
 * Compares all figures that both sides have, figures of budgets and standard figures. The most significant changes come first, and
 * among equally significant changes the largest.
 *
 * @param a replications in the order of seeds
 * @param b replications with the same seeds
 * @param whole whether all runs are complete; otherwise no figure is judged
 */
export function compareFigures(
  a: readonly Replication[],
  b: readonly Replication[],
  whole: boolean,
  misfits?: PairedRuns["misfits"],
): ComparedFigures {
  const leftOut: Comparison["leftOut"] = [];
  const measured: Measured[] = [];
  for (const pair of metricPairs({ a, b, misfits })) {
    const found = measure(pair);
    if ("why" in found) leftOut.push(found);
    else measured.push(found);
  }
  const adjusted = adjustedOf(measured);
  const figures = measured.map((measured, i) => compared(measured, adjusted[i] ?? Number.NaN, whole));
  const rank = (figure: ComparedFigure) => figure.p ?? 2;
  const size = ({ a, b, change }: ComparedFigure) =>
    change === 0 ? 0 : Math.abs(change) / Math.max(Math.abs(a), Math.abs(b));
  return { figures: figures.sort((x, y) => rank(x) - rank(y) || size(y) - size(x)), leftOut };
}

function measure({ isBudget, figure, a, b, why }: MetricPair): Measured | Comparison["leftOut"][number] {
  const notCompared = (why: string) => ({ id: figure.id, text: figure.text, why });
  if (why !== undefined) return notCompared(why);
  const inA = jackknifed(a);
  const inB = jackknifed(b);
  if (inA === undefined || inB === undefined) {
    const where = inA === undefined ? (inB === undefined ? "both" : "A") : "B";
    return figure.samplesMin > 1
      ? notCompared(`too few samples in ${where}, ${figure.samplesMin} needed`)
      : { ...notCompared(`no samples in ${where}`), hasNoSamples: true };
  }
  return {
    figure: { ...metricNotesOf(a[0] ?? {}), ...figure },
    isBudget,
    a: inA,
    b: inB,
    paired: pairedDifference(inA, inB, CONFIDENCE),
  };
}

function compared({ figure, a, b, paired }: Measured, pOfAll: number, whole: boolean): ComparedFigure {
  const { id, unit, better } = figure;
  const { change, low, high, p } = paired;
  return {
    id,
    text: metricText(figure),
    ...(figure.figure === undefined ? {} : { figure: figure.figure }),
    ...metricNotesOf(figure),
    unit,
    better,
    a: a.value,
    b: b.value,
    change,
    relative: change === 0 ? 0 : a.value === 0 ? null : change / Math.abs(a.value),
    low: finiteOrNull(low),
    high: finiteOrNull(high),
    p: finiteOrNull(p),
    pOfAll: finiteOrNull(pOfAll),
    move: moveOf(paired, pOfAll, better, whole),
    samples: { a: a.samples, b: b.samples },
  };
}

function moveOf(
  { change, error, p }: PairedDifference,
  pOfAll: number,
  better: Figure["better"],
  whole: boolean,
): ComparedFigure["move"] {
  if (!whole || Number.isNaN(p)) return "not judged";
  if (change === 0 && error === 0) return "same";
  const good = change > 0 === (better === "more");
  if (pOfAll <= 1 - CONFIDENCE) return good ? "better" : "worse";
  if (p <= 1 - CONFIDENCE) return good ? "perhaps better" : "perhaps worse";
  return "no change seen";
}

function finiteOrNull(x: number): number | null {
  return Number.isNaN(x) ? null : x;
}

/** The difference of a figure between A and B, over pairs of runs with the same seed. */
interface PairedDifference {
  /** B - A, over all replications together. */
  change: number;
  /** 0 if both sides are equal in every pair; NaN with one pair. */
  error: number;
  /** The interval, and how often chance alone makes a change at least this large; NaN with one pair. */
  low: number;
  high: number;
  p: number;
}

/**
 * The difference of two figures, with the jackknife's error over pairs of runs. Without pair i, the difference is B without i minus A
 * without i, so the effects of a seed on both sides cancel. For a mean this is exactly the paired t interval.
 *
 * The error of a share is at least that of McNemar's test: d trials with a changed outcome have a standard deviation of at least
 * sqrt(d), and d is at least the difference of the counts.
 *
 * @param confidence of the interval, 0..1
 */
function pairedDifference(a: Jackknifed, b: Jackknifed, confidence: number): PairedDifference {
  const change = b.value - a.value;
  const pairs = a.without.length;
  if (pairs < 2) return { change, error: Number.NaN, low: Number.NaN, high: Number.NaN, p: Number.NaN };
  const jackknife = jackknifeError(b.without.map((value, i) => value - (a.without[i] as number)));
  const error = Math.max(jackknife, discordantError(a, b));
  const half = tQuantile(0.5 + confidence / 2, pairs - 1) * error;
  // All pairs are equal, so there is no interval.
  const p = change === 0 ? 1 : tBeyond(change / error, pairs - 1);
  return { change, error, low: change - half, high: change + half, p };
}

/** The smallest possible standard error of the difference of two shares, from the trials with a changed outcome. */
function discordantError(a: Jackknifed, b: Jackknifed): number {
  let trials = 0;
  let discordant = 0;
  for (const [i, ofA] of a.trials.entries()) {
    const n = (ofA + (b.trials[i] ?? 0)) / 2;
    const apart = Math.abs((b.each[i] ?? 0) - (a.each[i] ?? 0));
    if (n === 0 || Number.isNaN(apart)) continue;
    trials += n;
    discordant += n * apart;
  }
  return trials === 0 ? 0 : Math.sqrt(discordant) / trials;
}

/**
 * Corrected p-values of all figures. Half of the risk is for figures of budgets. Otherwise three seeds could not show even a doubling
 * among about 40 standard figures.
 */
function adjustedOf(measured: readonly Measured[]): number[] {
  const count = measured.filter(({ isBudget }) => isBudget).length;
  const families = count === 0 || count === measured.length ? 1 : 2;
  const ofFamily = [true, false].map((family) =>
    holm(measured.map(({ isBudget, paired }) => (isBudget === family ? paired.p : Number.NaN))),
  );
  const adjusted = measured.map(({ isBudget }, i) =>
    Math.min(1, families * (ofFamily[isBudget ? 0 : 1]?.[i] ?? Number.NaN)),
  );
  // A budget may measure a standard figure. That is one hypothesis, and gets one verdict.
  const keys = measured.map(({ a, b, paired }) => JSON.stringify([a.each, b.each, paired.p]));
  return keys.map((key) => Math.min(...adjusted.filter((_, i) => keys[i] === key)));
}

/**
 * Holm's correction (1979) of several p-values. If every corrected value up to 0.05 is called a change, the risk of any wrong change is
 * at most 1 in 20, even if the figures depend on each other.
 *
 * @returns the values in the order given; NaN stays NaN
 */
export function holm(ps: readonly number[]): number[] {
  const known = ps.map((p, at) => ({ p, at })).filter(({ p }) => !Number.isNaN(p));
  const adjusted = ps.map(() => Number.NaN);
  let least = 0;
  for (const [i, { p, at }] of known.sort((x, y) => x.p - y.p || x.at - y.at).entries()) {
    least = Math.max(least, Math.min(1, (known.length - i) * p));
    adjusted[at] = least;
  }
  return adjusted;
}
