import { max as greatest } from "d3-array";
import type { Figure, Replication } from "../../result/figures/figure.ts";
import { forLimit } from "../../result/figures/latency-errors.ts";
import { metricNotesOf } from "../../result/figures/metric-notes.ts";
import { metricText } from "../../result/figures/metric-text.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { countedSlice, worstIn } from "../../result/figures/worst.ts";
import type { Verdict, VerdictWord } from "./check-report.ts";
import { decideLimit, hasReason, type LimitVerdict, type Threshold, withholdUnproven } from "./decision.ts";
import { type Estimate, type EstimateOptions, estimateOf } from "./estimate.ts";
import { budgetFigures } from "./figures-of-runs.ts";
import type { Limit } from "./limit.ts";
import { alignedRunsOf, mergedSlicesOf } from "./merged-slice.ts";
import { type Remark, remarksOnErrors, remarksOnLimit } from "./remarks.ts";
import { whyText } from "./why-text.ts";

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
  const limits = [...(max === undefined ? [] : [{ max }]), ...(min === undefined ? [] : [{ min }])];
  const sides = limits.map((limit) => sideOf(limit, figures, replications, look));
  const [side] = sides.sort(
    (a, b) =>
      WORST_FIRST.indexOf(a.verdict) - WORST_FIRST.indexOf(b.verdict) || (a.margin ?? 0) - (b.margin ?? 0),
  ) as [Side];
  const { better, estimate, margin, verdict } = side;
  const runsWithOutage = verdict === "pass" ? outageCount(figures, budget) : 0;
  const outages: Remark[] = runsWithOutage > 0 ? [{ kind: "outages", runs: runsWithOutage }] : [];
  const facts = [...outages, ...side.reasons, ...side.remarks, ...remarksOnErrors(side, budget, figures)];
  const errors = side.remarks.find((remark) => remark.kind === "errorsAsSlow");
  return {
    id,
    budget: index,
    text: metricText(figure),
    caseName: figure.caseName ?? figure.text,
    ...metricNotesOf(figure),
    unit: figure.unit,
    severity: budget.severity === "warn" ? "warn" : "error",
    verdict,
    why: whyText(facts, figures, look.alpha),
    ...(runsWithOutage > 0 && { runsWithOutage }),
    ...(hasReason(side, "chance") && { isDecidedByChance: true as const }),
    ...(errors?.isDeciding && { decidingErrors: { share: errors.share, isSliced: errors.isSliced } }),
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

/** The verdict on one limit, the maximum or the minimum. */
interface Side extends LimitVerdict {
  readonly better: Figure["better"];
  readonly estimate: Estimate | undefined;
  readonly margin: number | null;
  readonly remarks: readonly Remark[];
}

function sideOf(
  limit: Threshold,
  measured: readonly Figure[],
  replications: readonly Replication[],
  look: Look,
): Side {
  const isMaximum = limit.max !== undefined;
  const better = isMaximum ? "less" : "more";
  const figures = isMaximum ? measured : measured.map((figure) => forLimit(figure, better));
  const estimate = estimateOf(
    figures.map((figure) => ({ ...figure, better })),
    look.alpha,
    look,
  );
  const hasMargin = estimate !== undefined && unsettledIn(figures) === undefined;
  const margin = hasMargin ? marginOf(estimate.value, limit.max ?? null, limit.min ?? null) : null;
  const byRuns = decideLimit(limit, figures, estimate, replications, look.isLast ?? false);
  const decision = withholdUnproven(byRuns, figures, isMaximum);
  return {
    ...decision,
    better,
    estimate,
    margin,
    remarks: remarksOnLimit(decision, limit, figures, replications),
  };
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
