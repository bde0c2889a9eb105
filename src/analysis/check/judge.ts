import { max as greatest } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Figure, Observation, Replication } from "../../result/figures/figure.ts";
import {
  forLimit,
  hasCountedErrors,
  ignoredErrorsNote,
  MISSED_BY_ERRORS,
  withoutErrors,
} from "../../result/figures/latency-errors.ts";
import { metricNotesOf } from "../../result/figures/metric-notes.ts";
import { metricText } from "../../result/figures/metric-text.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { countedSlice, worstIn } from "../../result/figures/worst.ts";
import { percentText, wholeText } from "../../result/number-text.ts";
import { seedText } from "../../result/text/seed-text.ts";
import type { Bounds } from "./bounds.ts";
import type { Verdict, VerdictWord } from "./check-report.ts";
import { type Estimate, type EstimateOptions, estimateOf } from "./estimate.ts";
import { budgetFigures } from "./figures-of-runs.ts";
import type { Limit } from "./limit.ts";
import { alignedRunsOf, mergedSlicesOf } from "./merged-slice.ts";
import { openText, WITHIN } from "./settle.ts";

/** A budget of a scenario, and its index there. */
export interface PlacedBudget {
  budget: Limit;
  index: number;
}

/** One evaluation of the budgets. */
export interface Look extends EstimateOptions {
  /** The probability with which each bound may be wrong. */
  readonly alpha: number;
  /** Whether no more seeds may follow. */
  readonly isLast?: boolean;
}

const WORST_FIRST: readonly VerdictWord[] = ["fail", "undecided", "no data", "pass"];

/**
 * Judges a figure of a budget by all replications together. If the budget covers several parts or slices, the worst of them decides.
 * With a maximum and a minimum, the worse verdict counts.
 */
export function judge(
  { budget, index }: PlacedBudget,
  id: string,
  replications: readonly Replication[],
  look: Look,
): Verdict {
  const { max, min } = budget;
  const figures = budgetFigures(replications, id);
  const [figure] = figures as [Figure, ...Figure[]];
  const sides = [
    ...(max === undefined ? [] : [sideOf({ max }, "less", figures, replications, look)]),
    ...(min === undefined
      ? []
      : [
          sideOf(
            { min },
            "more",
            figures.map((own) => forLimit(own, "more")),
            replications,
            look,
          ),
        ]),
  ];
  const [{ better, estimate, margin, verdict, why, isDecidedByChance }] = sides.sort(
    (a, b) =>
      WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict) || (a.margin ?? 0) - (b.margin ?? 0),
  ) as [Side];
  const runsWithOutage = verdict === "pass" ? outageCount(figures, budget) : 0;
  const outages =
    runsWithOutage > 0 &&
    `${runsWithOutage} of ${figures.length} runs had an outage beyond the limit; the verdict is on the average run`;
  return {
    id,
    budget: index,
    text: metricText(figure),
    caseName: figure.caseName ?? figure.text,
    ...metricNotesOf(figure),
    unit: figure.unit,
    severity: budget.severity === "warn" ? "warn" : "error",
    verdict,
    why: [outages, why, noteOnErrors(verdict, budget, figures)].filter(Boolean).join("; ") || null,
    ...(runsWithOutage > 0 && { runsWithOutage }),
    ...(isDecidedByChance && { isDecidedByChance }),
    estimate: estimate?.value ?? null,
    low: finite(estimate?.low),
    high: finite(estimate?.high),
    max: max ?? null,
    min: min ?? null,
    margin,
    confidence: budget.confidence,
    samples: estimate?.samples ?? samplesOf(figures),
    samplesMin: figure.samplesMin,
    replications: replications.length,
    slices: {
      judged: estimate?.slicesJudged ?? 0,
      all: estimate?.slices ?? figure.parts[0]?.slices.length ?? 0,
      bad: badSlices(figures, max ?? null, min ?? null),
      allowed: figure.badSlices,
    },
    fromMs: figure.fromMs,
    toMs: figure.toMs,
    ...(figures.some(({ hasStoppedQueue }) => hasStoppedQueue) && { hasStoppedQueue: true as const }),
    worst: worstOf(replications, id, better),
  };
}

/** Number of runs that miss a limit because of an outage, and not by sampling noise. */
const outageCount = (figures: readonly Figure[], { max, min }: Limit): number =>
  alignedRunsOf(figures).filter(
    ({ outage }) => outage !== undefined && marginOf(outage, max ?? null, min ?? null) < 0,
  ).length;

/** A pass states the errors that it ignores, and a miss that only errors cause names the key that leaves them out. */
function noteOnErrors(verdict: VerdictWord, { max }: Limit, figures: readonly Figure[]): string | null {
  if (max === undefined) return null;
  if (verdict === "pass") return ignoredErrorsNote(figures);
  if (verdict !== "fail" || !hasCountedErrors(figures)) return null;
  const isWithin = (some: readonly Figure[]) => (estimateOf(some, 0.5)?.value ?? Number.NaN) <= max;
  return !isWithin(figures) && isWithin(figures.map(withoutErrors)) ? MISSED_BY_ERRORS : null;
}

/** The verdict on one limit, the maximum or the minimum. */
interface Side {
  better: Figure["better"];
  estimate: Estimate | undefined;
  margin: number | null;
  verdict: VerdictWord;
  why: string | null;
  isDecidedByChance: boolean;
}

function sideOf(
  limit: Pick<Limit, "max" | "min">,
  better: Figure["better"],
  figures: readonly Figure[],
  replications: readonly Replication[],
  look: Look,
): Side {
  const { alpha } = look;
  const [figure] = figures as [Figure, ...Figure[]];
  const estimate = estimateOf(
    figures.map((figure) => ({ ...figure, better })),
    alpha,
    look,
  );
  const unsettled = unsettledIn(figures);
  const hasMargin = estimate !== undefined && unsettled === undefined;
  const margin = hasMargin ? marginOf(estimate.value, limit.max ?? null, limit.min ?? null) : null;
  const byInterval = decided(limit, figure, estimate, replications);
  const strict: Decided =
    byInterval === INSIDE_INTERVAL && isRefuted(limit, figure, estimate)
      ? { verdict: "fail", why: HAS_EXCEPTION }
      : byInterval;
  const provable = provableLimit(limit, figure, estimate);
  const isFlawless = look.isLast && decided(provable, figure, estimate, replications).verdict === "pass";
  const decision: Decided =
    strict === INSIDE_INTERVAL && isFlawless ? { verdict: "pass", why: NO_EXCEPTION } : strict;
  // A single run has no scatter to extrapolate.
  const isOpen = decision === INSIDE_INTERVAL && estimate !== undefined && replications.length > 1;
  const farMisses = isOpen ? farMissesText(limit, figures) : undefined;
  const seen = isOpen
    ? { ...decision, why: farMisses ?? whyOpen(provable, figure, estimate, replications.length, alpha) }
    : decision;
  const judged = unlessUntested(inTheLongRun(seen, unsettled, limit.max !== undefined), figure);
  const why =
    judged.verdict === "fail"
      ? notesOnMiss(
          judged.why ?? noteOnUnanswered(figures) ?? noteOnOldReleases(limit, figures, alpha),
          replications,
        )
      : (judged.why ?? missedAlone(figures));
  return {
    better,
    estimate,
    margin,
    ...judged,
    why,
    isDecidedByChance: farMisses !== undefined && judged.why === farMisses,
  };
}

/** The decision if the limit is inside the confidence interval. */
const INSIDE_INTERVAL: Readonly<Decided> = { verdict: "undecided", why: WITHIN };

const HAS_EXCEPTION = "the limit allows no exception, and at least one run had one";

/** Whether a limit of 0 or 100 % is missed for certain. One exception proves that for a mean or a share, but not for a quantile. */
const isRefuted = (
  { max, min }: Pick<Limit, "max" | "min">,
  { unit, take }: Figure,
  estimate: Estimate | undefined,
): boolean =>
  estimate !== undefined &&
  take === "mean" &&
  ((max === 0 && estimate.value > 0) || (unit === "share" && min === 1 && estimate.value < 1));

/** Runs without an exception must prove that exceptions are rarer than this share. */
const EXCEPTIONS_MAX = 0.001;

const NO_EXCEPTION = "rare exceptions are not ruled out, although no run had any";

/**
 * The limit that is enough at the last look. No interval proves a share of 0 % or 100 %, so runs without any exception only have to prove
 * 0.1 % or 99.9 %. This holds for the limits in between, too; otherwise 100 % would be easier to pass than 99.99 %.
 */
function provableLimit(
  limit: Pick<Limit, "max" | "min">,
  { unit }: Figure,
  estimate: Estimate | undefined,
): Pick<Limit, "max" | "min"> {
  const { max, min } = limit;
  if (unit !== "share") return limit;
  if (max !== undefined && estimate?.value === 0) return { max: Math.max(max, EXCEPTIONS_MAX) };
  if (min !== undefined && estimate?.value === 1) return { min: Math.min(min, 1 - EXCEPTIONS_MAX) };
  return limit;
}

/** Adds the default that may have caused a miss. */
function notesOnMiss(why: string | null, replications: readonly Replication[]): string | null {
  const ofDefault = replications
    .flatMap(({ caveats = [] }) => caveats)
    .find(({ kind }) => kind === "default");
  return [why, ofDefault?.text].filter(Boolean).join("; ") || null;
}

/** A run is far from a limit if it uses more than this multiple of its budget, or less than its inverse. */
const CLEAR_BUDGET_FACTOR = 2;

/** If some runs meet a limit by far and others miss it by far, their mean describes no run, and more seeds are the wrong advice. */
function farMissesText(
  { max, min }: Pick<Limit, "max" | "min">,
  figures: readonly Figure[],
): string | undefined {
  const used = figures.flatMap((figure) => {
    const { value, samples = 0 } =
      estimateOf([{ ...figure, better: max === undefined ? "more" : "less" }], 0.5) ?? {};
    if (value === undefined) return [];
    if (figure.unit !== "share") return [max === undefined ? (min ?? 0) / value : value / max];
    const [bad, allowed] = max === undefined ? [1 - value, 1 - (min ?? 0)] : [value, max];
    // A few losses are chance, however small the budget.
    return [bad * samples < REPORTED_MIN ? Math.min(1, bad / allowed) : bad / allowed];
  });
  const missed = used.filter((share) => share > CLEAR_BUDGET_FACTOR).length;
  return missed > 0 && used.some((share) => share < 1 / CLEAR_BUDGET_FACTOR)
    ? `the result depends on chance: the budget is missed by far in ${missed} of ${figures.length} runs, and met easily in others`
    : undefined;
}

/** Why the verdict is open because of chance, and what would decide it. */
function whyOpen(
  { max, min }: Pick<Limit, "max" | "min">,
  { unit, fromMs, toMs }: Figure,
  estimate: Estimate,
  seeds: number,
  alpha: number,
): string {
  const isShare = unit === "share";
  const limit = max ?? min ?? Number.NaN;
  const open = { ...estimate, limit, seeds, alpha, isShare };
  return openText(open, (enough) => `--seeds ${enough}`, isShare ? toMs - fromMs : undefined);
}

/** A note if one kind of request misses the limit in most runs, although all kinds together meet it. */
function missedAlone(figures: readonly Figure[]): string | null {
  const steps = figures.flatMap(({ alone }) => alone?.step ?? []);
  const [step] = steps.sort((a, b) => countOf(steps, b) - countOf(steps, a));
  const runs = step === undefined ? 0 : countOf(steps, step);
  if (step === undefined || 2 * runs <= figures.length) return null;
  const values = figures.flatMap(({ alone }) => (alone?.step === step ? [alone.value] : []));
  const worst = figures[0]?.better === "less" ? Math.max(...values) : Math.min(...values);
  return `“${step}” requests alone miss the limit in ${runs < figures.length ? "at least " : ""}${runs} of ${figures.length} runs, at worst with ${percentText(worst)}. To judge each request type separately, add “judge: eachStep” to the budget`;
}

const countOf = (all: readonly string[], text: string): number =>
  all.filter((other) => other === text).length;

/** A note if the quantile of a latency falls on requests without an answer, which count as slower than any answer. */
function noteOnUnanswered(figures: readonly Figure[]): string | null {
  const worst = mergedSlicesOf(figures).map(({ samples, unanswered = 0 }) => unanswered / samples);
  const share = greatest(worst) ?? 0;
  const take = figures[0]?.take ?? "mean";
  if (share === 0 || (take !== "mean" && share <= 1 - take)) return null;
  return `${percentText(share)} of the requests${worst.length > 1 ? " in the worst time window" : ""} were errors, which count as too slow`;
}

/** A note if a limit is missed only because of requests without an answer in time, which releases before 0.7 left out. */
function noteOnOldReleases(
  { max, min }: Pick<Limit, "max" | "min">,
  figures: readonly Figure[],
  alpha: number,
): string | null {
  let unheard = 0;
  let unseen = 0;
  let all = 0;
  const without = (observation: Observation): Observation => {
    if (observation.kind !== "ratio") return observation;
    const left = observation.unheard ?? 0;
    unheard += left;
    unseen += observation.unseen ?? 0;
    all += observation.whole;
    const whole = observation.whole - left;
    return { ...observation, part: observation.part - (max === undefined ? 0 : left), whole, samples: whole };
  };
  const others = figures.map((figure) => ({
    ...figure,
    parts: figure.parts.map(({ part, slices }) => ({ part, slices: slices.map(without) })),
  }));
  if (unheard === 0) return null;
  const value = estimateOf(others, alpha)?.value;
  // Without any answer, releases before 0.7 had no data.
  const wasMissed =
    value !== undefined && ((max !== undefined && value > max) || (min !== undefined && value < min));
  if (wasMissed) return null;
  const included = [
    unheard > unseen &&
      `the ${percentText((unheard - unseen) / all)} of all requests that got no response before their clients gave up or the run ended`,
    unseen > 0 &&
      `${percentText(unseen / all)} for group members who were never shown their packet, and sent no request`,
  ];
  return `the errors include ${included.filter(Boolean).join(", and ")}`;
}

interface Decided {
  verdict: VerdictWord;
  why: string | null;
}

/** What was not tested does not pass. A miss stays a miss, and an open verdict may still become one. */
export function unlessUntested(seen: Decided, { untested }: Pick<Figure, "untested">): Decided {
  if (untested === undefined || seen.verdict === "fail") return seen;
  return { verdict: seen.verdict === "pass" ? "no data" : seen.verdict, why: untested };
}

/** Changes a verdict if a queue grows forever. Then no budget passes, because its figure is good only in a short run. */
export function inTheLongRun(seen: Decided, unsettled: Figure["unsettled"], hasMax: boolean): Decided {
  if (unsettled === undefined) return seen;
  const { why, endless } = unsettled;
  if (seen.verdict === "fail" || (endless && hasMax)) return { verdict: "fail", why };
  return seen.verdict === "no data" ? { ...seen, why: `${seen.why}; ${why}` } : { verdict: "undecided", why };
}

/** The verdict on a figure with these bounds. Undefined bounds mean that there are too few samples. */
export function decided(
  { max, min }: Pick<Limit, "max" | "min">,
  { id, samplesMin }: Pick<Figure, "id" | "samplesMin">,
  estimate: Bounds | undefined,
  replications: readonly Replication[],
): Decided {
  const broken = replications.find(({ complete }) => !complete);
  if (broken !== undefined) {
    const why = `${seedText(broken.seed)} ended early: ${broken.incompleteBecause.join("; ")}`;
    return { verdict: "undecided", why };
  }
  if (estimate === undefined) {
    const seed = seedWithoutLevel(id, replications);
    const few =
      samplesMin === 1
        ? "the metric has no samples"
        : `the metric needs at least ${wholeText(samplesMin)} samples`;
    const why =
      seed === undefined
        ? few
        : `the metric has no value in ${seedText(seed)}, so there is no mean of all runs`;
    return { verdict: "no data", why };
  }
  const { low, high } = estimate;
  if ((max !== undefined && low > max) || (min !== undefined && high < min))
    return { verdict: "fail", why: null };
  if ((max === undefined || high <= max) && (min === undefined || low >= min))
    return { verdict: "pass", why: null };
  return INSIDE_INTERVAL;
}

/**
 * The first seed whose run lacks a level that other runs have. A link without losses, for example, has no length of bursts. Then there
 * is no mean over all runs, and further runs do not help.
 */
export function seedWithoutLevel(id: string, replications: readonly Replication[]): string | undefined {
  const without = replications.filter(({ budgets }) =>
    budgets
      .filter((figure) => figure.id === id)
      .some(({ parts }) =>
        parts.some(({ slices }) => slices.some((slice) => slice.kind === "level" && slice.value === null)),
      ),
  );
  return without.length < replications.length ? without[0]?.seed : undefined;
}

export function marginOf(value: number, max: number | null, min: number | null): number {
  const excessShare = (limit: number, by: number) => (limit === 0 ? by : by / Math.abs(limit));
  const ofMax = max === null ? Number.POSITIVE_INFINITY : excessShare(max, max - value);
  const ofMin = min === null ? Number.POSITIVE_INFINITY : excessShare(min, value - min);
  return Math.min(ofMax, ofMin);
}

/** Number of slices in which the estimate of any part is beyond the limit. */
function badSlices(figures: readonly Figure[], max: number | null, min: number | null): number {
  const samplesMin = figures[0]?.samplesMin ?? 1;
  const bad = mergedSlicesOf(figures).filter(
    ({ value, samples }) =>
      samples >= samplesMin && ((max !== null && value > max) || (min !== null && value < min)),
  );
  return new Set(bad.map(({ slice }) => countedSlice(slice, figures[0]?.overlap))).size;
}

/** Number of simulated samples in the part and slice with the most samples. */
export function samplesOf(figures: readonly Figure[]): number {
  return greatest(mergedSlicesOf(figures), ({ samples }) => samples) ?? 0;
}

/** A bound for JSON; null if it is infinite or unknown. */
export function finite(x: number | undefined): number | null {
  return x !== undefined && Number.isFinite(x) ? x : null;
}

/** The worst replication with its worst part and slice. It helps to find the cause, but does not decide the verdict. */
export function worstOf(
  replications: readonly Replication[],
  id: string,
  better: Figure["better"],
): Verdict["worst"] {
  let worst: Verdict["worst"] = null;
  for (const { seed, budgets } of replications) {
    const figure = budgets.find((budget) => budget.id === id);
    const own = figure === undefined ? undefined : worstIn({ ...figure, better }, mergedSlicesOf([figure]));
    if (own === undefined) continue;
    const sign = better === "less" ? 1 : -1;
    if (worst === null || sign * own.value > sign * worst.value) worst = { seed, ...own };
  }
  return worst;
}
