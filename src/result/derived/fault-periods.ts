import { groups, max, median, min, sort, sum } from "d3-array";
import type { FaultPeriod, Incident, ObservedCount, Result, Step } from "../result.ts";
import { endMsOf } from "./end-of-fault.ts";
import { errorCountsOf } from "./error-rate.ts";
import { LOSS_WINDOW_MS } from "./loss-windows.ts";
import { maxSeedDifference } from "./significance.ts";
import { unansweredByWindow } from "./unanswered.ts";

/** One kind of impact on one request type or on reads, by the window in which the requests began. */
export interface ImpactSeries extends Pick<ObservedCount, "kind" | "of"> {
  readonly fromMs: number;
  readonly windowMs: number;
  readonly counts: readonly number[];
  /** All requests of each window. Without them, rates are per window instead of per request. */
  readonly totals?: readonly number[];
  /** The first window that counts for a fault at this time. Default: the window of that time. */
  readonly firstWindow?: (atMs: number) => number;
  /** By window: the rate that spikes and operators would cause without some faults that begin together. Default: 0. */
  readonly rateWithout?: (faults: readonly Incident[]) => (window: number) => number;
}

export const windowOf = ({ fromMs, windowMs }: ImpactSeries, ms: number, round = Math.floor): number =>
  Math.max(0, round((ms - fromMs) / windowMs));

export function firstWindowOf(series: ImpactSeries, atMs: number): number {
  const { length } = series.counts;
  return Number.isFinite(atMs)
    ? Math.min(length, series.firstWindow?.(atMs) ?? windowOf(series, atMs))
    : length;
}

export function errorSeries(result: Result, step: Step): ImpactSeries {
  const { fromMs, stepWindowMs: windowMs, partWindowMs, latency } = result.series;
  const { errors: counts, requests: totals } = errorCountsOf(result, step);
  const ended = unansweredByWindow(result, step);
  const series = { kind: "unanswered", of: step, fromMs, windowMs, counts, totals } as const;
  // A fault also hits the requests in progress, but not those that were already stuck.
  const firstWindow = (atMs: number) => {
    let first = windowOf(series, atMs);
    const usualMs = median(
      latency[step]?.clientP99Ms?.slice(0, Math.ceil((atMs - fromMs) / partWindowMs)) ?? [],
    );
    // If no request got a response, the first fault gets them all.
    const isFirst = result.incidents?.every((other) => other.atMs >= atMs);
    const earliest = windowOf(series, atMs - (usualMs ?? (isFirst ? Number.POSITIVE_INFINITY : 0)));
    const endedBefore = Math.round(sum(ended.slice(0, first)));
    while (first > earliest && Math.round(sum(counts.slice(0, first - 1))) >= endedBefore) first--;
    return first;
  };
  return { ...series, firstWindow };
}

/** Rates are compared in blocks of ten seconds. Returns their number of windows. */
export const blockLength = ({ windowMs }: ImpactSeries): number => Math.ceil(LOSS_WINDOW_MS / windowMs);

/** The sums of the block that begins with a window. Without requests it has no rate. */
export function blockAt(series: ImpactSeries, first: number, end = Number.POSITIVE_INFINITY) {
  const span = [Math.max(0, first), Math.min(end, first + blockLength(series))] as const;
  const counts = series.counts.slice(...span);
  const total = series.totals ? sum(series.totals.slice(...span)) : counts.length;
  return { count: sum(counts), total, rate: total > 0 ? sum(counts) / total : undefined };
}

type Block = ReturnType<typeof blockAt>;

export const blockBefore = (series: ImpactSeries, atMs: number): Block =>
  blockAt(series, firstWindowOf(series, atMs) - blockLength(series));

/** A share of requests has risen if it has doubled, or grown by this much. */
const RISE_MIN = 0.1;
/** Mobile networks alone can make up to this share of responses slow. */
const SLOW_SHARE_MIN = 0.02;

/** Whether a block's rate is clearly above the usual one, which was measured in a single block, too. */
export function isRaised(
  { kind, totals }: Pick<ImpactSeries, "kind" | "totals">,
  { count, total, rate = 0 }: Block,
  usual: number,
  k: number,
): boolean {
  if (kind === "slow" && rate <= SLOW_SHARE_MIN) return false;
  const isLarger = rate > 2 * usual || (totals !== undefined && rate > usual + RISE_MIN);
  const variance = 2 * usual * total * (totals ? 1 - usual : 1);
  return isLarger && count - usual * total > maxSeedDifference(variance, k);
}

/** The first window from a time on with which ten calm seconds begin, or else `limit`. */
export function calmWindow(
  series: ImpactSeries,
  ms: number,
  limit: number,
  usual: number,
  k: number,
): number {
  let window = Math.min(limit, windowOf(series, ms, Math.ceil));
  while (window < limit && isRaised(series, blockAt(series, window, limit), usual, k)) window++;
  return window;
}

export const faultEndMs = (result: Result, incident: Incident): number =>
  Math.min(endMsOf(result, incident) ?? Number.POSITIVE_INFINITY, result.clock.endedMs);

/** The rate without a fault: that before it, or that after it if the rate halves with its end. */
export function usualRate(series: ImpactSeries, atMs: number, untilMs: number): number {
  const before = blockBefore(series, atMs).rate;
  const after = blockAt(series, windowOf(series, untilMs, Math.ceil)).rate;
  const last = blockBefore(series, untilMs).rate ?? 0;
  // The traffic begins with the fault.
  if (before === undefined) return NORMAL_KINDS.includes(series.kind) ? (after ?? 0) : 0;
  return after !== undefined && 2 * after < last ? Math.min(before, after) : before;
}

/** By window up to `end`: what some faults that begin together added to the usual rate, and to that of spikes. */
export function addedCounts(
  series: ImpactSeries,
  faults: readonly Incident[],
  { first, end, usual, k }: { first: number; end: number; usual: number; k: number },
): number[] {
  const rateWithout = series.rateWithout?.(faults);
  return series.counts.slice(0, end).map((count, w) => {
    if (count === 0 || w < first) return 0;
    const rate = Math.max(usual, rateWithout?.(w) ?? 0);
    const block = blockAt(series, w - ((w - first) % blockLength(series)), end);
    const excess = count - rate * (series.totals?.[w] ?? 1);
    return isRaised(series, block, rate, k) ? k * Math.max(0, Math.round(excess / k)) : 0;
  });
}

/**
 * Cuts the run at the start of each of some faults, and counts each series in each period. See "The impact of a fault" in the README of `result`.
 *
 * @param faults members of `result.incidents`
 */
export function faultPeriods(
  result: Result,
  faults: readonly Incident[],
  all: readonly ImpactSeries[],
): FaultPeriod[] {
  const { incidents = [], clock, scale } = result;
  const startOf = ({ atMs }: Incident) => Math.max(atMs, clock.fromMs);
  const starts = groups(sort(faults, startOf), startOf);
  return starts.map(([fromMs, own], i) => {
    const nextMs = starts[i + 1]?.[0] ?? Number.POSITIVE_INFINITY;
    const begun = faults.filter((fault) => startOf(fault) <= fromMs);
    const lastEndMs = (some: readonly Incident[]) =>
      Math.max(fromMs, ...some.map((one) => faultEndMs(result, one)));
    const overMs = lastEndMs(begun);
    const listed = all.flatMap((series) => {
      const first = firstWindowOf(series, fromMs);
      const limit = firstWindowOf(series, nextMs);
      const usual = usualRate(series, fromMs, lastEndMs(own));
      const healthy = min(begun, (fault) => blockBefore(series, startOf(fault)).rate) ?? usual;
      const end = calmWindow(series, overMs, limit, healthy, scale.k);
      const calmMs =
        end > windowOf(series, overMs, Math.ceil) ? series.fromMs + end * series.windowMs : overMs;
      if (!NORMAL_KINDS.includes(series.kind)) return { series, first, limit, calmMs };
      const added = addedCounts(series, own, { first, end, usual, k: scale.k });
      return added.some(Boolean) ? { series: { ...series, counts: added }, first, limit, calmMs } : [];
    });
    const endMs = Math.min(nextMs, clock.endedMs, max(listed, ({ calmMs }) => calmMs) ?? overMs);
    const found = listed.flatMap(({ series, first, limit }) => {
      const { kind, of } = series;
      const counts = series.counts.slice(first, Math.min(limit, windowOf(series, endMs, Math.ceil)));
      const lastMs =
        series.fromMs + (first + counts.findLastIndex((count) => count > 0) + 1) * series.windowMs;
      const observed = {
        kind,
        ...(of && { of }),
        count: sum(counts),
        before: blockBefore(series, fromMs).count,
      };
      return observed.count > 0 ? { observed, lastMs } : [];
    });
    return {
      incidents: own.map((one) => incidents.indexOf(one)),
      fromMs,
      toMs: Math.min(
        endMs,
        Math.max(fromMs + result.series.stepWindowMs, ...found.map(({ lastMs }) => lastMs)),
      ),
      counts: found.map(({ observed }) => observed),
    };
  });
}

/** Healthy systems have these, too, so only what a fault added to them is listed. */
const NORMAL_KINDS: readonly ImpactSeries["kind"][] = ["slow", "degraded", "stale"];
