/** The metrics of a database, or of the databases of sets. */
import { max, sum } from "d3-array";
import type { Observation } from "../../result/figures/figure.ts";
import { histogramTimes } from "../../result/figures/histogram-times.ts";
import { STALE_READS_METRIC } from "../../result/figures/metric-text.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { listText } from "../../result/text/listed.ts";
import { quantileText } from "../../result/text/quantile-text.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { spanInSeries } from "../../scenario/budgets/own-windows.ts";
import { readsAreNeverStale } from "../../scenario/storage-quorums.ts";
import { staleAges } from "../collect/collect-money.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import { databasesOf } from "../databases/database-budgets.ts";
import { type BudgetMeasurements, type ObservedRun, slicesOf } from "../observe/observed.ts";
import { stepNumbers } from "../observe/request-outcomes.ts";
import { observeLevels, replicaLagOf } from "./levels.ts";
import { level, type Measurements, ofWholeRun } from "./measurement.ts";
import { requestsText } from "./name-parts.ts";

export const OF_DATABASE: Measurements<"database"> = {
  rto: { measure: ofTotals("rtoMs", max), name: ({ of }) => `longest write outage (RTO) of ${of}` },
  rpo: { measure: ofTotals("rpoMs", max), name: ({ of }) => `period of lost writes (RPO) of ${of}` },
  lostWrites: {
    measure: ofTotals("lostWrites", sum),
    name: ({ of }) => `number of acknowledged writes that ${of} lost`,
  },
  staleReads: {
    measure: observeStaleReads,
    name: ({ of, steps }, _, result) =>
      `${STALE_READS_METRIC}${of ? ` of ${of}` : ""}${steps ? ` by ${requestsText(steps, result)}` : ""}`,
  },
  staleAge: {
    measure: observeStaleAge,
    name: ({ quantile }) => `${quantileText(quantile)} age of the data in stale reads`,
  },
  lag: {
    measure: (budget, run, span) => observeLevels(budget, run, span, replicaLagOf(budget)),
    name: ({ of, except }) =>
      `peak replication lag${of === undefined ? "" : ` of ${of}`}${except ? ` without ${listText(except, 3)}` : ""}`,
  },
};

/** Measures a total of each covered database or set, and combines them. */
function ofTotals(
  total: "rtoMs" | "rpoMs" | "lostWrites",
  combine: (values: number[]) => number | undefined,
) {
  return (
    budget: BudgetOn<"write outage" | "lost writes">,
    run: ObservedRun,
    span: Span,
  ): BudgetMeasurements => {
    const values = databasesOf(budget, run).flatMap((totals) => totals[total] ?? []);
    return ofWholeRun(span, level(values.length === 0 ? null : (combine(values) ?? null)));
  };
}

/** Share of reads that missed a write acknowledged before they began. */
function observeStaleReads(
  budget: BudgetOn<"stale reads", "share">,
  { world, result }: ObservedRun,
  whole: Span,
): BudgetMeasurements {
  const everything = budget.when === undefined && budget.slices === undefined;
  const span = spanInSeries(budget, whole, world.params);
  const { of = "", steps } = budget;
  const { parts } = result.series;
  const ofSteps = steps && collectDatabases(world, stepNumbers(steps, world)).find(({ name }) => name === of);
  const { reads, staleReads } = ofSteps?.totals ?? result.databases?.[of] ?? result.staleness;
  const series = ofSteps?.series ?? parts.databases?.[of] ?? parts.staleness?.all;
  const slices = everything
    ? [readsRatio(staleReads, reads, result)]
    : slicesOf(span, budget.slices?.each).map((slice) => readsIn(result, slice, series));
  const isImpossible = readsAreNeverStale(world.params.scenario);
  const isShorter = span.fromMs > whole.fromMs || span.toMs < Math.min(whole.toMs, world.params.toMs);
  return {
    span,
    isShortened: budget.when !== undefined && isShorter && span.fromMs < span.toMs,
    parts: [{ part: "", slices: isImpossible ? slices.map((seen) => ({ ...seen, isImpossible })) : slices }],
  };
}

function readsIn(
  result: Result,
  { fromMs, toMs }: Span,
  all?: Readonly<Record<string, readonly (number | null)[]>>,
): Observation {
  const { series } = result;
  const first = (fromMs - series.fromMs) / series.partWindowMs;
  const end = (toMs - series.fromMs) / series.partWindowMs;
  const sum = (values: readonly (number | null)[] = []) =>
    values
      .slice(Math.max(0, first), Math.max(0, end))
      .reduce<number>((total, value) => total + (value ?? 0), 0);
  return readsRatio(sum(all?.staleReads), sum(all?.reads), result);
}

function readsRatio(part: number, whole: number, { scale }: Result): Observation {
  return { kind: "ratio", part: part / scale.k, whole: whole / scale.k, samples: whole / scale.k };
}

/** Age of the data that stale reads returned, over the whole run. */
function observeStaleAge(
  { quantile }: BudgetOn<"stale reads", "quantile">,
  { world }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const ages = staleAges(world, collectDatabases(world));
  return {
    take: quantile,
    span,
    parts: [{ part: "", slices: [histogramTimes(ages.toJSON())] }],
  };
}
