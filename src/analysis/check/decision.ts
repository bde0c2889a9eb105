import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import type { Figure, Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import type { Bounds } from "./bounds.ts";
import type { VerdictWord } from "./check-report.ts";
import { type Estimate, estimateOf } from "./estimate.ts";
import type { Limit } from "./limit.ts";
import { alignedRunsOf } from "./merged-slice.ts";

/** The maximum or the minimum of a budget. */
export type Threshold = Pick<Limit, "max" | "min">;

/** Why a verdict does not simply follow from a confidence interval on one side of the limit. */
export type Reason =
  | { readonly kind: "endedEarly"; readonly run: Replication }
  | { readonly kind: "fewSamples"; readonly samplesMin: number }
  | { readonly kind: "noValue"; readonly seed: string }
  | { readonly kind: "insideInterval" | "exception" | "noException" }
  | { readonly kind: "needsSeeds"; readonly limit: Threshold; readonly estimate: Estimate }
  | { readonly kind: "outages"; readonly runs: number }
  | { readonly kind: "chance"; readonly farMisses: number }
  | { readonly kind: "unsettled" | "untested"; readonly why: string };

export interface LimitVerdict {
  readonly verdict: VerdictWord;
  readonly reasons: readonly Reason[];
}

const verdictOf = (verdict: VerdictWord, ...reasons: Reason[]): LimitVerdict => ({ verdict, reasons });

export const hasReason = ({ reasons }: LimitVerdict, kind: Reason["kind"]): boolean =>
  reasons.some((reason) => reason.kind === kind);

/** The verdict on a figure with these bounds. Undefined bounds mean that there are too few samples. */
export function decideByInterval(
  { max, min }: Threshold,
  { id, samplesMin }: Pick<Figure, "id" | "samplesMin">,
  bounds: Bounds | undefined,
  replications: readonly Replication[],
): LimitVerdict {
  const run = replications.find(({ complete }) => !complete);
  if (run !== undefined) return verdictOf("undecided", { kind: "endedEarly", run });
  if (bounds === undefined) {
    const seed = seedWithoutLevel(id, replications);
    return verdictOf(
      "no data",
      seed === undefined ? { kind: "fewSamples", samplesMin } : { kind: "noValue", seed },
    );
  }
  const { low, high } = bounds;
  if ((max !== undefined && low > max) || (min !== undefined && high < min)) return verdictOf("fail");
  if ((max === undefined || high <= max) && (min === undefined || low >= min)) return verdictOf("pass");
  return verdictOf("undecided", { kind: "insideInterval" });
}

/**
 * The verdict on one limit by what the runs measured. A limit of 0 or 100 % may be decided although it is inside the interval.
 *
 * @param figures the budget's figure in each replication
 */
export function decideLimit(
  limit: Threshold,
  figures: readonly Figure[],
  estimate: Estimate | undefined,
  replications: readonly Replication[],
  isLastLook: boolean,
): LimitVerdict {
  const [figure] = figures as [Figure, ...Figure[]];
  const byInterval = decideByInterval(limit, figure, estimate, replications);
  if (estimate === undefined || !hasReason(byInterval, "insideInterval")) return byInterval;
  if (isRefuted(limit, figure, estimate)) return verdictOf("fail", { kind: "exception" });
  const provable = provableLimit(limit, figure, estimate);
  if (isLastLook && decideByInterval(provable, figure, estimate, replications).verdict === "pass")
    return verdictOf("pass", { kind: "noException" });
  // A single run has no scatter to extrapolate.
  if (replications.length === 1) return byInterval;
  const farMisses = farMissesBesideEasyPasses(limit, figures);
  return verdictOf(
    "undecided",
    farMisses > 0 ? { kind: "chance", farMisses } : { kind: "needsSeeds", limit: provable, estimate },
  );
}

/**
 * Withholds a pass that holds only in a short run, because a backlog grows forever, or whose subject was not tested.
 *
 * @param isMaximum whether a figure that grows forever must miss the limit
 */
export function withholdUnproven(
  measured: LimitVerdict,
  figures: readonly Figure[],
  isMaximum: boolean,
): LimitVerdict {
  const lasting = inTheLongRun(measured, unsettledIn(figures), isMaximum);
  const why = figures[0]?.untested;
  // A miss stays a miss, and an open verdict may still become one.
  if (why === undefined || lasting.verdict === "fail") return lasting;
  return verdictOf(lasting.verdict === "pass" ? "no data" : lasting.verdict, { kind: "untested", why });
}

/** Withholds the pass of a budget with slices if runs had an outage beyond its limit. The average of all runs would hide it. */
export function withholdAfterOutages(
  measured: LimitVerdict,
  { max = Number.POSITIVE_INFINITY, min = Number.NEGATIVE_INFINITY }: Threshold,
  figures: readonly Figure[],
): LimitVerdict {
  if (measured.verdict !== "pass") return measured;
  const runs = alignedRunsOf(figures).filter(
    ({ outage }) => outage !== undefined && (outage > max || outage < min),
  ).length;
  return runs === 0 ? measured : verdictOf("undecided", { kind: "outages", runs });
}

function inTheLongRun(
  measured: LimitVerdict,
  unsettled: Figure["unsettled"],
  isMaximum: boolean,
): LimitVerdict {
  if (unsettled === undefined) return measured;
  const reason: Reason = { kind: "unsettled", why: unsettled.why };
  if (measured.verdict === "fail" || (unsettled.endless && isMaximum)) return verdictOf("fail", reason);
  return measured.verdict === "no data"
    ? verdictOf("no data", ...measured.reasons, reason)
    : verdictOf("undecided", reason);
}

/** Whether a limit of 0 or 100 % is missed for certain. One exception proves that for a mean or a share, but not for a quantile. */
const isRefuted = ({ max, min }: Threshold, { unit, take }: Figure, estimate: Estimate): boolean =>
  take === "mean" &&
  ((max === 0 && estimate.value > 0) || (unit === "share" && min === 1 && estimate.value < 1));

/** Runs without an exception must prove that exceptions are rarer than this share. */
const EXCEPTIONS_MAX = 0.001;

/**
 * The limit that is enough at the last look. No interval proves a share of 0 % or 100 %, so runs without any exception only have to prove
 * 0.1 % or 99.9 %. This holds for the limits in between, too; otherwise 100 % would be easier to pass than 99.99 %.
 */
function provableLimit(limit: Threshold, { unit }: Figure, estimate: Estimate): Threshold {
  const { max, min } = limit;
  if (unit !== "share") return limit;
  if (max !== undefined && estimate.value === 0) return { max: Math.max(max, EXCEPTIONS_MAX) };
  if (min !== undefined && estimate.value === 1) return { min: Math.min(min, 1 - EXCEPTIONS_MAX) };
  return limit;
}

/** A run is far from a limit if it uses more than this multiple of its budget, or less than its inverse. */
const CLEAR_BUDGET_FACTOR = 2;

/** Number of runs that miss a limit by far, if others meet it by far. Their mean then describes no run, and more seeds would not help. */
function farMissesBesideEasyPasses({ max, min }: Threshold, figures: readonly Figure[]): number {
  const used = figures.flatMap((figure) => {
    const { value, samples = 0 } =
      estimateOf([{ ...figure, better: max === undefined ? "more" : "less" }], 0.5) ?? {};
    if (value === undefined) return [];
    if (figure.unit !== "share") return [max === undefined ? (min ?? 0) / value : value / max];
    const [bad, allowed] = max === undefined ? [1 - value, 1 - (min ?? 0)] : [value, max];
    // A few losses are chance, however small the budget.
    return [bad * samples < REPORTED_MIN ? Math.min(1, bad / allowed) : bad / allowed];
  });
  const hasEasyPass = used.some((share) => share < 1 / CLEAR_BUDGET_FACTOR);
  return hasEasyPass ? used.filter((share) => share > CLEAR_BUDGET_FACTOR).length : 0;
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
