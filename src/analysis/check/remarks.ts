import { greatest, max as largest, sum } from "d3-array";
import type { Figure, Observation, Replication } from "../../result/figures/figure.ts";
import { hasCountedErrors, withoutErrors } from "../../result/figures/latency-errors.ts";
import type { LimitVerdict, Threshold } from "./decision.ts";
import { estimateOf } from "./estimate.ts";
import { mergedSlicesOf } from "./merged-slice.ts";

/** A fact that helps to read a verdict, but does not change it. */
export type Remark =
  | { readonly kind: "missedAlone"; readonly step: string; readonly runs: number; readonly worst: number }
  | {
      readonly kind: "errorsAsSlow";
      readonly share: number;
      readonly isSliced: boolean;
      readonly isDeciding: boolean;
    }
  | { readonly kind: "noResponse"; readonly requestShare: number; readonly memberShare: number }
  | { readonly kind: "default"; readonly text: string }
  | { readonly kind: "missedByErrors" | "ignoredErrors" };

/** Remarks on the verdict on one limit. A verdict that has its reasons needs no further explanation. */
export function remarksOnLimit(
  { verdict, reasons }: LimitVerdict,
  limit: Threshold,
  figures: readonly Figure[],
  replications: readonly Replication[],
): Remark[] {
  const isExplained = reasons.length > 0;
  if (verdict !== "fail") return isExplained ? [] : missedAlone(figures);
  const explanation = isExplained ? undefined : (errorsAsSlow(figures) ?? noResponse(limit, figures));
  return [explanation, suspectDefault(replications)].filter((remark) => remark !== undefined);
}

/** A pass states the errors that it ignores, and a miss states whether only errors cause it. */
export function remarksOnErrors(
  { verdict }: LimitVerdict,
  { max }: Threshold,
  figures: readonly Figure[],
): Remark[] {
  if (max === undefined) return [];
  if (verdict === "pass") return [{ kind: "ignoredErrors" }];
  if (verdict !== "fail" || !hasCountedErrors(figures)) return [];
  const isWithin = (some: readonly Figure[]) => (estimateOf(some, 0.5)?.value ?? Number.NaN) <= max;
  return !isWithin(figures) && isWithin(figures.map(withoutErrors)) ? [{ kind: "missedByErrors" }] : [];
}

/** The default that may have caused a miss. */
function suspectDefault(replications: readonly Replication[]): Remark | undefined {
  const caveat = replications.flatMap(({ caveats = [] }) => caveats).find(({ kind }) => kind === "default");
  return caveat && { kind: "default", text: caveat.text };
}

/** The request type that misses the limit in most runs, although all types together meet it. */
function missedAlone(figures: readonly Figure[]): Remark[] {
  const byStep = Map.groupBy(
    figures.flatMap(({ alone }) => alone ?? []),
    ({ step }) => step,
  );
  const [step, misses = []] = greatest(byStep, ([, own]) => own.length) ?? [];
  if (step === undefined || 2 * misses.length <= figures.length) return [];
  const values = misses.map(({ value }) => value);
  const worst = figures[0]?.better === "less" ? Math.max(...values) : Math.min(...values);
  return [{ kind: "missedAlone", step, runs: misses.length, worst }];
}

/** The error rate, if the quantile of a latency falls on errors, which count as slower than any response. */
function errorsAsSlow(figures: readonly Figure[]): Remark | undefined {
  const slices = mergedSlicesOf(figures);
  const shares = slices.map(({ samples, unanswered = 0 }) => unanswered / samples);
  const share = largest(shares) ?? 0;
  const { take = "mean", badSlices = 0 } = figures[0] ?? {};
  if (share === 0 || (take !== "mean" && share <= 1 - take)) return undefined;
  const isDeciding = take !== "mean" && shares.filter((one) => one > 1 - take).length > badSlices;
  return { kind: "errorsAsSlow", share, isSliced: slices.length > 1, isDeciding };
}

/** The errors that no server would log, because nothing responded in time, if the limit is missed only because of these errors. */
function noResponse({ max, min }: Threshold, figures: readonly Figure[]): Remark | undefined {
  const ratios = figures
    .flatMap(({ parts }) => parts.flatMap(({ slices }) => slices))
    .filter((observation) => observation.kind === "ratio");
  const unheard = sum(ratios, (ratio) => ratio.unheard);
  if (unheard === 0) return undefined;
  const withoutUnheard = (observation: Observation): Observation => {
    if (observation.kind !== "ratio") return observation;
    const leftOut = observation.unheard ?? 0;
    const whole = observation.whole - leftOut;
    return {
      ...observation,
      part: observation.part - (max === undefined ? 0 : leftOut),
      whole,
      samples: whole,
    };
  };
  const others = figures.map((figure) => ({
    ...figure,
    parts: figure.parts.map(({ part, slices }) => ({ part, slices: slices.map(withoutUnheard) })),
  }));
  const value = estimateOf(others, 0.5)?.value;
  const isMissedAnyway =
    value !== undefined && ((max !== undefined && value > max) || (min !== undefined && value < min));
  if (isMissedAnyway) return undefined;
  const unseen = sum(ratios, (ratio) => ratio.unseen);
  const all = sum(ratios, ({ whole }) => whole);
  return { kind: "noResponse", requestShare: (unheard - unseen) / all, memberShare: unseen / all };
}
