import { GRAB, OPEN } from "../../model/base/step.ts";
import type { Latencies, LatencyWindows } from "../../model/measure/latencies.ts";
import {
  BEGUN,
  COLUMN_ATTEMPTS,
  COLUMN_DEGRADED,
  COLUMN_FAILED,
  COLUMN_FULL,
  COLUMN_OFFERED,
  COLUMN_REFUSED,
  COLUMNS,
  FAILURES,
  OUTCOMES,
  REFUSERS,
  type RequestCounts,
} from "../../model/measure/step-counts.ts";
import type { WorldParams } from "../../model/parameters/world-params.ts";
import type { EdgeSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { LONG_MS } from "../../result/derived/loss-windows.ts";
import type { Quantiles, Result, Step, StepCounts as StepTotals } from "../../result/result.ts";
import { isSlow } from "../../scenario/patience.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../../scenario/windows.ts";
import type { Histogram } from "../../stats/histogram.ts";

/** Counts of an edge's requests. `entries` selects carriers, if each is counted by itself. */
export function countsOf({ counts }: EdgeSnapshot, entries?: readonly number[]): readonly RequestCounts[] {
  return ofEntries(counts, entries);
}

/** Latencies of an edge's requests. `entries` selects carriers, if each is counted by itself. */
export function latenciesOf({ latencies }: EdgeSnapshot, entries?: readonly number[]): readonly Latencies[] {
  return ofEntries(latencies, entries);
}

function ofEntries<T>(all: readonly T[], entries: readonly number[] | undefined): readonly T[] {
  return entries === undefined || all.length === 1 ? all : entries.map((entry) => all[entry] as T);
}

/** Creates a value for each step from its number. */
export function perStep<T>(steps: readonly Step[], make: (step: number) => T): Record<Step, T> {
  return Object.fromEntries(steps.map((name, step) => [name, make(step)])) as Record<Step, T>;
}

/** Number of simulated answers of each step that took longer than `LONG_MS`; 0 for requests that are slow by nature. */
export function longWaits({ client }: Latencies, { steps, scenario }: WorldParams): number[] {
  return steps.map((step, number) => {
    const times = client[number] as Histogram;
    return times.count === 0 || isSlow(scenario, step)
      ? 0
      : Math.round(times.count * (1 - times.shareUpTo(LONG_MS)));
  });
}

/** Simulated group members to whom a packet was never shown, since the start of the measured time. */
export function membersUnseen({ edges, params }: WorldSnapshot): number {
  const from = Math.floor(params.fromMs / STEP_WINDOW_MS);
  return edges.reduce((all, { unseen }) => unseen.subarray(from).reduce((sum, count) => sum + count, all), 0);
}

/**
 * How the requests of each step ended, multiplied by k.
 *
 * @param waited number of simulated answers that took long, by step
 * @param unseen number of simulated group members to whom a packet was not shown
 */
export function collectTotals(
  counts: RequestCounts,
  { waited, unseen }: { waited: readonly number[]; unseen: number },
  steps: readonly Step[],
  k: number,
): Result["totals"] {
  return perStep(steps, (step) => {
    const long = waited[step] as number;
    const column = (index: number) => k * counts.windows.total(step * COLUMNS + index);
    const offered = column(COLUMN_OFFERED);
    const answered = { full: column(COLUMN_FULL), degraded: column(COLUMN_DEGRADED) };
    const ended = answered.full + answered.degraded + column(COLUMN_REFUSED) + column(COLUMN_FAILED);
    const failed = countsByName(FAILURES, counts.failedBy, step, k);
    // Keeping a unit after its hold has expired gets a reply, though it counts as failed.
    const { lapsed } = failed;
    return {
      offered,
      // Users who got "later" send their open request again, so these are not counted again.
      ...repeatedRequests(step === OPEN ? 0 : k * (counts.offeredAgain[step] as number)),
      attempts: column(COLUMN_ATTEMPTS),
      answered,
      refused: countsByName(REFUSERS, counts.refusedBy, step, k),
      failed,
      // Rounded to whole requests, because sums are inexact if k is not a whole number.
      inFlight: k * Math.round((offered - ended) / k),
      ...(long > 0 ? { waited: k * long } : {}),
      ...(step === GRAB && unseen > 0 ? { unseen: k * unseen } : {}),
      outcomes: {
        ...countsByName(OUTCOMES, counts.outcomes, step, k),
        ...(lapsed === undefined ? {} : { lapsed }),
      },
    } satisfies StepTotals;
  });
}

const repeatedRequests = (count: number): { again?: number } => (count > 0 ? { again: count } : {});

/** Counts by name, without zeros. */
function countsByName(
  names: readonly string[],
  counts: Float64Array,
  step: number,
  k: number,
): Record<string, number> {
  const entries = names.map((name, i): [string, number] => [
    name,
    k * (counts[step * names.length + i] as number),
  ]);
  return Object.fromEntries(entries.filter(([, count]) => count > 0));
}

/** Counts of each step in windows, from the start of the measured time, multiplied by k. */
export function collectStepSeries(counts: RequestCounts, params: WorldParams): Result["series"]["steps"] {
  const { windowMs, windows } = counts.windows;
  const first = Math.floor(params.fromMs / windowMs);
  return perStep(params.steps, (step) => {
    const column = (index: number) =>
      Array.from({ length: Math.max(0, windows - first) }, (_, i) => {
        return params.k * counts.windows.at(step * COLUMNS + index, first + i);
      });
    const series = {
      offered: column(COLUMN_OFFERED),
      attempts: column(COLUMN_ATTEMPTS),
      full: column(COLUMN_FULL),
      degraded: column(COLUMN_DEGRADED),
      refused: column(COLUMN_REFUSED),
      failed: column(COLUMN_FAILED),
    };
    let level = 0;
    const inFlight = series.offered.map((offered, i) => {
      const ended =
        (series.full[i] as number) +
        (series.degraded[i] as number) +
        (series.refused[i] as number) +
        (series.failed[i] as number);
      level += Math.round((offered - ended) / params.k);
      return params.k * level;
    });
    return { ...series, inFlight };
  });
}

/**
 * Requests without an answer by the window in which they began, multiplied by k; only for steps that have any. Requests that are still open
 * count only in a complete run.
 */
export function collectUnanswered(
  counts: RequestCounts,
  params: WorldParams,
  isComplete: boolean,
): Record<string, number[]> {
  const { windowMs, windows } = counts.windows;
  const first = Math.floor(params.fromMs / windowMs);
  const entries = params.steps.map((name, step) => {
    const at = (column: number, i: number) => counts.windows.at(step * COLUMNS + column, first + i);
    const errorsAt = (i: number) =>
      isComplete
        ? at(COLUMN_OFFERED, i) - at(COLUMN_FULL + BEGUN, i) - at(COLUMN_DEGRADED + BEGUN, i)
        : at(COLUMN_REFUSED + BEGUN, i) + at(COLUMN_FAILED + BEGUN, i);
    const lost = Array.from(
      { length: Math.max(0, windows - first) },
      (_, i) => params.k * Math.max(0, errorsAt(i)),
    );
    return [name, lost] as const;
  });
  return Object.fromEntries(entries.filter(([, lost]) => lost.some((count) => count > 0)));
}

export function collectLatency(latencies: Latencies, steps: readonly Step[]): Result["latencyMs"] {
  return perStep(steps, (step) => ({
    client: quantilesOf(latencies.client[step] as Histogram),
    service: quantilesOf(latencies.service[step] as Histogram),
  }));
}

export function collectHistograms(latencies: Latencies, steps: readonly Step[]): Result["histograms"] {
  return perStep(steps, (step) => ({
    client: (latencies.client[step] as Histogram).toJSON(),
    service: (latencies.service[step] as Histogram).toJSON(),
  }));
}

/** The quantiles of a histogram; nulls if it is empty. */
export function quantilesOf(histogram: Histogram): Quantiles {
  const { count } = histogram;
  if (count === 0) return { count, mean: null, p50: null, p90: null, p99: null, p999: null, max: null };
  return {
    count,
    mean: histogram.mean,
    p50: histogram.quantile(0.5),
    p90: histogram.quantile(0.9),
    p99: histogram.quantile(0.99),
    p999: histogram.quantile(0.999),
    max: histogram.max,
  };
}

const SHARES = [0.5, 0.9, 0.95, 0.99, 0.999] as const;
const METRICS = ["P50Ms", "P90Ms", "P95Ms", "P99Ms", "P999Ms"] as const;

/**
 * Client and service latencies of each step over time, by the start of requests, and the number of their answers, multiplied by k.
 */
export function collectLatencySeries(
  latencies: Latencies,
  { steps, k, fromMs }: WorldParams,
  endedMs: number,
): Result["series"]["latency"] {
  const windows = Math.max(0, Math.ceil((endedMs - fromMs) / PART_WINDOW_MS));
  const numbers = Array.from({ length: windows }, (_, i) => i);
  return perStep(steps, (step) => {
    const client = inPartWindows(latencies.clientWindows[step] as LatencyWindows);
    const service = inPartWindows(latencies.serviceWindows[step] as LatencyWindows);
    return {
      answered: numbers.map((window) => k * client.count(window)),
      ...quantilesOver(numbers, "client", client),
      ...quantilesOver(numbers, "service", service),
      clientMeanMs: numbers.map((window) => client.mean(window)),
      serviceMeanMs: numbers.map((window) => service.mean(window)),
    };
  });
}

export function inPartWindows(kept: LatencyWindows): LatencyWindows {
  return kept.windowMs < PART_WINDOW_MS ? kept.widened(PART_WINDOW_MS / kept.windowMs) : kept;
}

function quantilesOver(
  numbers: readonly number[],
  clock: string,
  windows: LatencyWindows,
): Record<string, (number | null)[]> {
  const rows = numbers.map((window) => windows.quantiles(window, SHARES));
  return Object.fromEntries(
    METRICS.map((metric, i) => [`${clock}${metric}`, rows.map((row) => row[i] ?? null)]),
  );
}
